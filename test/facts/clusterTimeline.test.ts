import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { ServerLog } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';

/**
 * Builds the timeline from lines such as `10:00:05 7 QuorumPeer: LEADING`: time, server, class and message.
 */
async function timelineOf(lines: string, voters = 3): Promise<string[]> {
  const logs = new Map<string, ServerLog>();
  for (const line of lines.trim().split('\n')) {
    const [, time = '', id = '', name = '', message = ''] = /^\s*(\S+) (\d+) (\w+): (.*)$/.exec(line) ?? [];
    const log = logs.get(id) ?? new ServerLog(Number(id), `10.0.0.${id}:2181`);
    logs.set(id, log.peer(`${time},000`, name, message));
  }
  const files = [...logs].map(([id, log]) => [`node${id}/zookeeper.log`, log.text] as const);
  const servers = Array.from(
    { length: voters },
    (_, index) => `server.${index + 1}=10.0.0.${index + 1}:2888:3888\n`,
  );
  const folder = new LogFolder(new Map([...files, ['zoo.cfg', servers.join('')]]));
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [folder.uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] },
  });
  const snapshot = await workspace.snapshot();
  const { stretches } = (await nodes(snapshot)).cluster;
  const timeOfDay = (ms: number): string => new Date(ms).toISOString().slice(11, 19);
  return stretches.map(
    ({ from, to, title, details }) => `${timeOfDay(from)}–${timeOfDay(to)} ${title}: ${details}`,
  );
}

/** Server 3 leads epoch 1 from 10:00:02 on, and 1 and 2 follow it. */
const FIRST_ELECTION = `
10:00:00 1 QuorumPeer: LOOKING
10:00:00 2 QuorumPeer: LOOKING
10:00:00 3 QuorumPeer: LOOKING
10:00:01 1 QuorumPeer: FOLLOWING
10:00:01 2 QuorumPeer: FOLLOWING
10:00:01 3 QuorumPeer: LEADING
10:00:02 3 Leader: Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x100000000
10:00:02 3 QuorumPeer: Peer state changed: leading - broadcast
10:00:02 1 Learner: Learner received UPTODATE message
10:00:02 2 Learner: Learner received UPTODATE message`;

describe('the cluster timeline', () => {
  it('shows a leader while a majority follows it', async () => {
    assert.deepEqual(
      await timelineOf(`${FIRST_ELECTION}
10:05:00 1 Follower: Exception when following the leader
10:05:00 1 QuorumPeer: LOOKING
10:05:03 1 QuorumPeer: FOLLOWING
10:05:04 1 Learner: Learner received UPTODATE message
10:10:00 3 FileTxnLog: Creating new log file: log.100000001`),
      [
        '10:00:00–10:00:02 No leader yet: the servers were starting',
        '10:00:02–10:10:00 Leader: server 3: epoch 1 · 2 to 3 of 3 available · until the logs end',
      ],
    );
  });

  it('ends a leadership when the followers leave, whatever the frozen leader logs', async () => {
    assert.deepEqual(
      await timelineOf(`${FIRST_ELECTION}
10:05:00 1 Follower: Exception when following the leader
10:05:01 2 Follower: Exception when following the leader
10:05:02 1 QuorumPeer: FOLLOWING
10:05:02 2 QuorumPeer: LEADING
10:05:03 2 Leader: Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x200000000
10:05:03 2 QuorumPeer: Peer state changed: leading - broadcast
10:05:03 1 Learner: Learner received UPTODATE message
10:06:00 3 Leader: Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]
10:06:00 3 QuorumPeer: LOOKING
10:06:01 3 QuorumPeer: FOLLOWING
10:06:02 3 Learner: Learner received UPTODATE message
10:10:00 2 FileTxnLog: Creating new log file: log.200000001`),
      [
        '10:00:00–10:00:02 No leader yet: the servers were starting',
        '10:00:02–10:05:01 Leader: server 3: epoch 1 · 2 to 3 of 3 available · until it lost its followers',
        '10:05:01–10:05:03 No leader: server 3 was out of the quorum',
        '10:05:03–10:10:00 Leader: server 2: epoch 2 · 2 to 3 of 3 available · until the logs end',
      ],
    );
  });

  it('shows no quorum once the leader steps down, although frozen followers notice later', async () => {
    assert.deepEqual(
      await timelineOf(`${FIRST_ELECTION}
10:05:00 3 Leader: Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]
10:05:00 3 QuorumPeer: LOOKING
10:05:30 1 Follower: Exception when following the leader
10:05:30 2 Follower: Exception when following the leader
10:05:31 1 QuorumPeer: FOLLOWING
10:05:31 2 QuorumPeer: FOLLOWING
10:05:31 3 QuorumPeer: LEADING
10:05:32 3 Leader: Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x200000000
10:05:32 3 QuorumPeer: Peer state changed: leading - broadcast
10:05:32 1 Learner: Learner received UPTODATE message
10:05:32 2 Learner: Learner received UPTODATE message
10:10:00 3 FileTxnLog: Creating new log file: log.200000001`),
      [
        '10:00:00–10:00:02 No leader yet: the servers were starting',
        '10:00:02–10:05:00 Leader: server 3: epoch 1 · 3 of 3 available · until it stepped down',
        '10:05:00–10:05:30 No quorum: servers 1 and 2 were out of the quorum',
        '10:05:30–10:05:32 No leader: leader election',
        '10:05:32–10:10:00 Leader: server 3: epoch 2 · 3 of 3 available · until the logs end',
      ],
    );
  });

  it('infers a leader without a log from its follower, and shows an unknown state when that follower loses it', async () => {
    const followerLines = `
10:00:00 1 QuorumPeer: FOLLOWING
10:00:01 1 Learner: Learner received UPTODATE message
10:00:01 1 Follower: Got zxid 0x700000001 expected 0x1
10:05:00 1 Follower: Exception when following the leader
10:05:00 1 QuorumPeer: LOOKING
10:05:30 1 QuorumPeer: FOLLOWING
10:05:31 1 Learner: Learner received UPTODATE message
10:05:31 1 Follower: Got zxid 0x800000001 expected 0x1
10:09:00 1 FileTxnLog: Creating new log file: log.800000001`;
    assert.deepEqual(await timelineOf(followerLines, 5), [
      '10:00:01–10:05:00 Leader: unknown server: epoch 7 · servers: 1 available, 4 without logs',
      '10:05:00–10:05:31 Unknown: the logs show no leader, and do not rule one out',
      '10:05:31–10:09:00 Leader: unknown server: epoch 8 · servers: 1 available, 4 without logs · until the logs end',
    ]);
  });

  it('ignores the election that servers begin while they are being shut down', async () => {
    assert.deepEqual(
      await timelineOf(`${FIRST_ELECTION}
10:05:00 3 Leader: Shutdown called. For the reason shutdown Leader!
10:05:00 3 QuorumPeer: LOOKING
10:05:00 1 Follower: Exception when following the leader
10:05:00 1 QuorumPeer: LOOKING
10:05:01 1 FileTxnLog: x`),
      [
        '10:00:00–10:00:02 No leader yet: the servers were starting',
        '10:00:02–10:05:00 Leader: server 3: epoch 1 · 3 of 3 available · until shutdown',
      ],
    );
  });
});
