import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { ClocksAnswer } from '../../server/src/protocol/clocks.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { runCli } from '../support/terminal.ts';

const cwd = join(import.meta.dirname, '../fixtures/incidents/clocks-off');
const run = (command: string, ...more: string[]): ReturnType<typeof runCli> =>
  runCli([command, '.', '--zone', 'UTC', ...more], { cwd });

const AT = ['--at', 'zk-2/zookeeper.log:17'];

/** Returns the correction applied to server 4's clock and the error that remains, in tenths of a second. */
async function offsetsOfServer4(...flags: string[]): Promise<number[]> {
  const { logs } = JSON.parse((await run('correlate', ...AT, '--json', ...flags)).out) as Correlation;
  const { offsetMs = NaN, clockAheadMs = 0 } =
    logs.find(({ uri }) => uri.endsWith('zk-4/zookeeper.log')) ?? {};
  return [offsetMs, clockAheadMs].map((ms) => Math.round(ms / 100));
}

describe('a clock offset that was measured from the logs', () => {
  it('is reported once by every command, as corrected or not', async () => {
    const commands = [
      ['incidents'],
      ['nodes'],
      ['sessions'],
      ['correlate', ...AT],
      ['merge', '--from', '18:35:44'],
    ];
    for (const [command = '', ...more] of commands)
      for (const [flags, state] of [
        [[], 'corrected'],
        [['--no-clock-correction'], 'not corrected'],
      ] as const) {
        const { out, err } = await run(command, ...more, ...flags);
        const notes = `${out}${err}`.match(/The clock of server 4 .*/g);
        assert.deepEqual(notes, [`The clock of server 4 is 47.5 s behind server 3 (${state}).`], command);
      }
  });

  it('is applied once, and not on top of a configured offset', async () => {
    assert.deepEqual(await offsetsOfServer4(), [-475, 0]);
    assert.deepEqual(await offsetsOfServer4('--no-clock-correction'), [0, -475]);
    assert.deepEqual(await offsetsOfServer4('--offset', 'zk-4=-47.5s'), [-475, 0]);
    assert.deepEqual(await offsetsOfServer4('--offset', 'zk-4=-40s'), [-400, -75]);
  });

  it('is shown as measured by the clocks command', async () => {
    const { nodes } = JSON.parse((await run('clocks', '--json')).out) as ClocksAnswer;
    const { offsetMs, correctedMs = 0, words } = nodes.find(({ myid }) => myid === 4) ?? {};
    assert.deepEqual([offsetMs, Math.round(correctedMs / 100)], [0, -475]);
    assert.match(words ?? '', /^47\.5 s behind/);
  });

  it('is not applied by the records command', async () => {
    assert.equal((await run('records')).out, (await run('records', '--no-clock-correction')).out);
  });
});
