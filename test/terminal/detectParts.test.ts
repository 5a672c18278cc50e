import assert from 'node:assert/strict';
import { it } from 'node:test';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

it('log-lens detect lists the separate logs that are interleaved in one file', async () => {
  const first = zookeeperLine('10:32:31,666', 'Read timed out', 'WARN');
  const second = zookeeperLine('10:32:31,700', 'Shutting down');
  const pause = '[7.885s][info][gc] GC(0) Pause Young (Allocation Failure) 17M->4M(61M) 10.881ms\n';
  const folder = new LogFolder({
    'compose.log': `zk1  | ${first}zk2  | ${second}zk1  | ${pause}`,
    'alone.log': first,
  });
  const { out } = await runCli(['detect', 'compose.log', 'alone.log'], { cwd: folder.path });
  assert.deepEqual(out.match(/.* logs in one file.*/g), ['  3 logs in one file: zk1, zk1/gc, zk2']);
});
