import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { serverLog } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';

/** Two servers take turns to log `n100` to `n599`, which is more than one batch. */
function merge(options: string): ReturnType<typeof runCli> {
  const logOf = (myid: number): string =>
    serverLog(
      myid,
      ...Array.from({ length: 250 }, (_, index) => 99 + myid + 2 * index).map(
        (n) => `10:00:00.${n} INFO QuorumPeer: n${n}`,
      ),
    );
  const { path } = new LogFolder({ 'zk-1/zookeeper.log': logOf(1), 'zk-2/zookeeper.log': logOf(2) });
  return runCli(['merge', '.', '--zone', 'UTC', ...options.split(' ')], { cwd: path });
}

describe('the records around a match of merge', () => {
  for (const [options, expected] of [
    ['--grep n100|n599 -C 1', 'n100 n101 -- n598 n599'],
    ['--grep n200|n201|n204 -C1', 'n199 n200 n201 n202 n203 n204 n205'],
    ['--grep n295|n300 -B 3', 'n292 n293 n294 n295 -- n297 n298 n299 n300'],
    ['--grep n299 --context=2 -B0', 'n299 n300 n301'],
    ['--grep n200|n202 -A 0', 'n200 -- n202'],
    ['--grep n200 -C 1 --server 1 --hide n202', 'n198 n200 n204'],
    ['--grep n100|n599 -C 1 --json', 'n100 n101 n598 n599'],
  ] as const)
    it(options, async () => {
      const { out, err, code } = await merge(options);
      assert.equal(out.match(/\bn\d{3}\b|^--$/gm)?.join(' '), expected);
      assert.equal(err, `log-lens: ${501 - expected.split('n').length} of 500 records hidden\n`);
      assert.equal(code, 0);
    });

  for (const [options, message, exitCode] of [
    ['--grep nowhere -C 1', /500 of 500 records hidden/, 1],
    ['--grep n200 -C x', /-C x: expected a number/, 2],
    ['-C 1', /need --grep/, 2],
  ] as const)
    it(`${options} prints nothing`, async () => {
      const { out, err, code } = await merge(options);
      assert.match(err, message);
      assert.deepEqual([out, code], ['', exitCode]);
    });
});
