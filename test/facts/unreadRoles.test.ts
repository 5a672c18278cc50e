import assert from 'node:assert/strict';
import { it } from 'node:test';
import { clusterOfRoles } from '../../server/src/facts/readCluster.ts';
import { clusterTimeline } from '../../server/src/facts/state/history/clusterTimeline.ts';
import { historyOfRoles } from '../../server/src/facts/state/history/history.ts';
import { follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { createWorkspace } from '../support/workspace.ts';

/** Generates routine lines from 10:01 to 11:00, with `perSecond` in each second. */
function routine(perSecond: number): string[] {
  return Array.from({ length: 3_540 }, (_, second) => {
    const time = new Date(Date.UTC(2026, 2, 2, 10, 1, second)).toISOString().slice(11, 19);
    return Array<string>(perSecond).fill(runs(time)).join('\n');
  });
}

it('the quorum is not reported as lost if only the middle of the leader’s log is unread', async () => {
  const follower = (myid: number): string =>
    serverLog(
      myid,
      starts('10:00:00'),
      follows('10:00:02'),
      '10:00:03 WARN Follower: Got zxid 0x100000001 expected 0x1',
      ...routine(1),
    );
  const folder = new LogFolder({
    'zk-1/zookeeper.log': follower(1),
    'zk-2/zookeeper.log': follower(2),
    'zk-3/zookeeper.log': serverLog(3, starts('10:00:00'), leads('10:00:02'), ...routine(200)),
  });
  const ensemble = await (await createWorkspace(folder).snapshot(undefined)).ensemble();
  assert.equal(ensemble.partlyReadLogs.length, 1);
  assert.deepEqual(
    clusterTimeline(historyOfRoles(clusterOfRoles(ensemble))).map(({ state }) => state),
    ['no-leader', 'led'],
  );
});
