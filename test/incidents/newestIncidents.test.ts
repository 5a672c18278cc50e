import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { incidents } from '../../server/src/features/incidents/incidents.ts';
import { isSlowToAnalyse, newestIncidents } from '../../server/src/features/incidents/newestIncidents.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { LogFolder } from '../support/logFolder.ts';
import { createWorkspace } from '../support/workspace.ts';

const START = Date.parse('2023-10-01T00:00:00+08:00');
/** Minutes at which server 2 pauses and drops out. */
const DROPOUTS = [100, 1_500, 2_800];

function line(second: number, level: string, source: string, message: string): string {
  const time = new Date(START + (second + 8 * 3_600) * 1000).toISOString().slice(0, 19).replace('T', ' ');
  return `${time},000 [myid:2] - ${level}  [main:${source}@7] - ${message}\n`;
}

const joins = (second: number): string =>
  line(second, 'INFO', 'QuorumPeer', 'FOLLOWING') +
  line(second, 'INFO', 'Learner', 'Learner received UPTODATE message');

const dropsOut = (second: number): string =>
  line(
    second,
    'WARN',
    'JvmPauseMonitor$JVMMonitor',
    'Detected pause in JVM or host machine (eg GC): pause of approximately 14000 ms, total pause: info level: 1, warn level: 0',
  ) +
  line(second, 'WARN', 'Follower', 'Exception when following the leader') +
  joins(second + 2);

/** The log for a range of minutes, with one routine line per minute and the dropouts in that range. */
function logOfMinutes(from: number, to: number): string {
  return Array.from({ length: to - from }, (_, index) => {
    const minute = from + index;
    const routineLine = line(
      60 * minute,
      'INFO',
      'NIOServerCnxn',
      'Processing ruok command from /10.0.0.9:40000',
    );
    return (
      (minute === 0 ? joins(0) : '') +
      routineLine +
      (DROPOUTS.includes(minute) ? dropsOut(60 * minute + 30) : '')
    );
  }).join('');
}

const snapshotOf = (files: Record<string, string | Uint8Array>): Promise<Snapshot> =>
  createWorkspace(new LogFolder(files)).snapshot(undefined);

/** Returns the minutes of the incidents that are found if only the log from `fromMinute` on is read. */
async function newestMinutes(snapshot: Snapshot, fromMinute: number): Promise<number[] | undefined> {
  const newest = await newestIncidents(snapshot, {}, logOfMinutes(fromMinute, 3_000).length);
  return newest?.incidents.map(({ from }) => Math.floor((from - START) / 60_000));
}

describe('the newest incidents', () => {
  it('have the same texts as in the full analysis, and do not affect its result', async () => {
    const snapshot = await snapshotOf({ 'zk-2/zookeeper.log': logOfMinutes(0, 3_000) });
    const newest = await newestIncidents(snapshot, {}, logOfMinutes(1_000, 3_000).length);
    const all = (await incidents(snapshot)).incidents;
    assert.equal(all.length, 3);
    assert.deepEqual(newest, {
      incidents: all.slice(1).map(({ from, kind, title, words }) => ({ from, kind, title, words })),
      zoneOffsetMinutes: 480,
    });
    assert.equal(all[2]?.cause.at?.line, logOfMinutes(0, 2_800).split('\n').length);
  });

  it('leave out an incident whose cause may precede the part that was read', async () => {
    const snapshot = await snapshotOf({ 'zk-2/zookeeper.log': logOfMinutes(0, 3_000) });
    assert.deepEqual(await newestMinutes(snapshot, 1_498), [2_800]);
    assert.deepEqual(await newestMinutes(snapshot, 1_490), [1_500, 2_800]);
  });

  it('are also found in a rotated file, but no compressed file is extracted', async () => {
    const snapshot = await snapshotOf({
      'zk-2/zookeeper.log': logOfMinutes(2_900, 3_000),
      'zk-2/zookeeper.log.1': logOfMinutes(2_000, 2_900),
      'zk-2/zookeeper.log.2.gz': gzipSync(logOfMinutes(0, 2_000)),
    });
    assert.deepEqual(await newestMinutes(snapshot, 0), [2_800]);
    assert.equal(snapshot.logs.find(({ compressed }) => compressed)?.compressed?.isUnpacked(), false);
  });

  it('are unavailable if the newest log of a server is compressed', async () => {
    const snapshot = await snapshotOf({ 'zk-2/zookeeper.log.gz': gzipSync(logOfMinutes(0, 3_000)) });
    assert.equal(await newestMinutes(snapshot, 0), undefined);
  });

  it('are not previewed if the logs are small enough to analyse quickly', async () => {
    assert.equal(isSlowToAnalyse(await snapshotOf({ 'zk-2/zookeeper.log': logOfMinutes(0, 3_000) })), false);
  });
});
