import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const line = (time: string, source: string, message: string, level = 'INFO '): string =>
  `2023-10-24 10:${time},000 [myid:] - ${level} [${source}@7] - ${message}\n`;

const fsync = (time: string, ms: number): string =>
  line(
    time,
    'SyncThread:0:FileTxnLog',
    `fsync-ing the write ahead log in SyncThread:0 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`,
    'WARN ',
  );

const FULL_GC =
  '[2023-10-24T10:05:30.000+0000][330.000s][info][gc] GC(1) Pause Full (Allocation Failure) 900M->800M(999M) 20000.000ms\n';

/** Returns the incident descriptions for a standalone server that logs `lines` after its start. */
async function descriptionsOf(
  lines: readonly string[],
  otherFiles: Record<string, string> = {},
): Promise<string[]> {
  const log = [
    line('00:00', 'main:QuorumPeerConfig', 'Reading configuration from: zoo.cfg'),
    line('00:01', 'main:ZooKeeperServerMain', 'Starting server'),
    line(
      '00:02',
      'ProcessThread(sid:0 cport:2181)::PrepRequestProcessor',
      'PrepRequestProcessor (sid:0) started',
    ),
    ...lines,
    line('09:00', 'NIOWorkerThread-1:NIOServerCnxn', 'Processing srvr command from /127.0.0.1:4711'),
  ];
  const { path } = new LogFolder({ 'solo/zookeeper.log': log.join(''), ...otherFiles });
  const { out } = await runCli(['incidents', path, '--zone', 'UTC', '--json']);
  return (JSON.parse(out) as IncidentsAnswer).incidents.map(({ words }) => words);
}

describe('a standalone server keeps its role but is unavailable', () => {
  it('while its disk stalls', async () => {
    assert.deepEqual(await descriptionsOf([fsync('02:00', 1_500), fsync('05:30', 30_000)]), [
      'The server stalled for 30 s in fsync. The cause is not proven. Possible causes: a slow disk, or a process or host that was paused, suspended or short of CPU. The incident was over after 30 s.',
    ]);
  });

  it('during a long GC pause, and the fsync that the pause delays is not a second incident', async () => {
    assert.deepEqual(await descriptionsOf([fsync('05:30', 20_010)], { 'solo/gc.log': FULL_GC }), [
      'The server paused for 20 s (Full GC).',
    ]);
  });
});
