import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { LogFolder } from '../support/logFolder.ts';

const SAMPLE = join(import.meta.dirname, '..', '..', 'samples', 'generated');

/** Returns the time and description of each incident in the logs at `path`, followed by the notes. */
async function incidentsFrom(path: string, zone = 'UTC'): Promise<string> {
  const { snapshot } = await openPaths([path], {
    ...DEFAULT_SETTINGS,
    zones: [{ pattern: '*', value: zone }],
  });
  const answer = await incidents(snapshot);
  const rows = answer.incidents.map(
    ({ from, words }) => `${new Date(from).toISOString().slice(11, 19)} ${words}\n`,
  );
  return `\n${rows.join('')}${answer.notes.join('\n')}\n`;
}

const vote = (ownState: string, sid: number, state: string, leader: number, round: number): string =>
  `- INFO  [WorkerReceiver[myid=2]:FastLeaderElection$Messenger$WorkerReceiver@391] - Notification: my state:${ownState}; n.sid:${sid}, n.state:${state}, n.leader:${leader}, n.round:0x${round}, n.peerEpoch:0x1, n.zxid:0x100000014, message format version:0x2, n.config version:0x0`;
const quorumPeerLine = (message: string, level = 'INFO '): string =>
  `- ${level} [QuorumPeer[myid=2](plain=10.1.0.2:2181)(secure=disabled):${message}`;

/** The log of server 2, which follows server 3. */
const followerLog = (...lines: readonly (readonly [time: string, line: string])[]): string =>
  [
    ['10:00:00', quorumPeerLine('QuorumPeer@1455] - LOOKING')],
    ['10:00:00', vote('LOOKING', 3, 'LEADING', 3, 1)],
    ['10:00:00', quorumPeerLine('QuorumPeer@1537] - FOLLOWING')],
    ['10:00:01', quorumPeerLine('Learner@721] - Learner received UPTODATE message')],
    ...lines,
    ['10:05:00', quorumPeerLine('Learner@721] - Committing')],
  ]
    .map(([time, line]) => `2026-12-18 ${time},000 [myid:2] ${line}\n`)
    .join('');

describe('the analysis of a single log', () => {
  it("finds the outages of a follower in its leader's log", async () => {
    assert.equal(
      await incidentsFrom(join(SAMPLE, 'zk-9-node-143', 'zookeeper.log')),
      `
14:17:38 Server 8 stopped responding to server 9, which timed out after 10 s. Server 8 rejoined after about 13 s. ZooKeeper kept its quorum. Cause unknown. The log of server 8 is missing.
14:42:07 Server 8 stopped responding to server 9, which timed out after 10 s. Server 8 rejoined after about 13 s. ZooKeeper kept its quorum. Cause unknown. The log of server 8 is missing.
No log found for servers 2, 3, 7 and 8. Outages there are inferred from the other logs, which rarely show the cause.
`,
    );
  });

  it('finds the GC pause of a server that has only a GC log', async () => {
    const sample = (path: string): string => readFileSync(join(SAMPLE, path), 'utf8');
    const paused = { 'zk-8/gc.log': sample('zk-8-node-141/gc.log.0.current') };
    const leader = {
      'zk-9/zookeeper.log': sample('zk-9-node-143/zookeeper.log'),
      'zk-9/zoo.cfg': sample('zk-9-node-143/zoo.cfg'),
    };
    assert.equal(
      await incidentsFrom(new LogFolder({ ...paused, ...leader }).path, '+08:00'),
      `
06:17:38 Server 8 paused for 12.9 s (Full GC). Server 8 rejoined as soon as it resumed. ZooKeeper kept its quorum.
06:42:07 Server 8 stopped responding to server 9, which timed out after 10 s. Server 8 rejoined after about 13 s. ZooKeeper kept its quorum. Cause unknown. The log of server 8 is missing.
No log found for servers 2, 3, 7 and 8. Outages there are inferred from the other logs, which rarely show the cause.
`,
    );
    assert.equal(
      await incidentsFrom(new LogFolder(paused).path),
      `
06:17:38 The JVM paused for 12.9 s (Full GC).
No ZooKeeper server log found. These incidents are based on GC logs alone.
`,
    );
  });

  it('describes the pauses of a GC log alone, and says nothing of ZooKeeper', async () => {
    const gcLog = (ms: number): string =>
      `[2026-03-02T10:00:20.000+0000][900.000s][info][gc] GC(7) Pause Full (Allocation Failure) 510M->505M(512M) ${ms}.000ms\n`;
    assert.match(
      await incidentsFrom(new LogFolder({ 'shop/gc.log': gcLog(3_000) }).path),
      /^\nThe longest GC pause of the JVM took 3 s, from 2026-03-02 10:00:17\.000 UTC\.\n/,
    );
    const { path } = new LogFolder({ 'shop/gc.log': gcLog(12_000), 'cart/gc.log': gcLog(15_000) });
    assert.match(await incidentsFrom(path), /^\n10:00:05 cart and shop paused for up to 15 s \(GC\)\.\n/);
    const answer = await incidents((await openPaths([path], DEFAULT_SETTINGS)).snapshot);
    for (const { words, effect, cause } of answer.incidents)
      assert.doesNotMatch(`${words} ${effect} ${cause.fix}`, /quorum|voter|srvr|znode|restart/i);
  });

  it('distinguishes a lost leader from a follower that was cut off', async () => {
    const silence =
      'Follower@128] - Exception when following the leader\njava.net.SocketTimeoutException: Read timed out';
    const folder = new LogFolder({
      'lost/zookeeper.log': followerLog(
        ['10:01:00', quorumPeerLine(silence, 'WARN ')],
        ['10:01:00', quorumPeerLine('QuorumPeer@1455] - LOOKING')],
        ['10:01:00', vote('LOOKING', 2, 'LOOKING', 2, 2)],
        ['10:01:01', vote('LOOKING', 4, 'LOOKING', 4, 2)],
        ['10:01:02', quorumPeerLine('QuorumPeer@1537] - FOLLOWING')],
        ['10:01:03', quorumPeerLine('Learner@721] - Learner received UPTODATE message')],
      ),
      'alone/zookeeper.log': followerLog(
        ['10:01:00', quorumPeerLine(silence, 'WARN ')],
        ['10:01:00', quorumPeerLine('QuorumPeer@1455] - LOOKING')],
        ['10:01:00', vote('LOOKING', 2, 'LOOKING', 2, 2)],
        ['10:01:01', vote('LOOKING', 3, 'LEADING', 3, 1)],
        ['10:01:02', quorumPeerLine('QuorumPeer@1537] - FOLLOWING')],
        ['10:01:03', quorumPeerLine('Learner@721] - Learner received UPTODATE message')],
      ),
    });
    assert.equal(
      await incidentsFrom(join(folder.path, 'lost')),
      `
10:00:50 Server 3 (leader) stopped responding to server 2, which timed out. Server 2 lost the leader. Server 3 is still unresponsive when the logs end. No writes were possible for at least 3 s. Cause unknown.
No log found for servers 3 and 4. Outages there are inferred from the other logs, which rarely show the cause.
`,
    );
    assert.equal(
      await incidentsFrom(join(folder.path, 'alone')),
      `
10:00:50 Server 2 lost the connection to server 3, which remained the leader. Server 2 rejoined after at least 3 s. ZooKeeper kept its quorum. Cause unknown.
No log found for server 3. Outages there are inferred from the other logs, which rarely show the cause.
`,
    );
  });

  it('does not report a log as missing just because it shows no role', async () => {
    const folder = new LogFolder({
      'zk-2/zookeeper.log': followerLog(['10:02:00', vote('FOLLOWING', 4, 'FOLLOWING', 3, 1)]),
      'zk-4/zookeeper.log':
        '2026-12-18 10:04:00,000 [myid:4] - INFO  [NIOWorkerThread-2:NIOServerCnxn@517] - Processing srvr command from /10.1.0.50:49360\n',
    });
    assert.equal(
      await incidentsFrom(folder.path),
      `
No log found for server 3. Outages there are inferred from the other logs, which rarely show the cause.
The logs of server 4 show no role, so incidents there may be missing. Add older logs that include the last election.
No outage of server 2 found between 2026-12-18 10:00:00.000 UTC and 2026-12-18 10:05:00.000 UTC. Counted in the server logs: starts 0, elections 1, expired sessions 0, errors 0.
`,
    );
  });

  it('finds a dead process by the connections that closed with it', async () => {
    const broken =
      '- WARN  [RecvWorker:4:QuorumCnxManager$RecvWorker@1402] - Connection broken for id 4, my id = 2';
    const folder = new LogFolder({
      'zookeeper.log': followerLog(
        ['10:02:00', vote('FOLLOWING', 4, 'FOLLOWING', 3, 1)],
        ['10:02:30', broken.replace('id 4', 'id 5135603447292250000')],
        ['10:03:00', broken],
        ['10:03:20', vote('FOLLOWING', 4, 'LOOKING', 4, 1)],
      ),
    });
    assert.equal(
      await incidentsFrom(folder.path),
      `
10:03:00 Server 4 probably stopped or crashed. Server 4 was outside the quorum for at least 20 s. ZooKeeper kept its quorum.
No log found for servers 3 and 4. Outages there are inferred from the other logs, which rarely show the cause.
`,
    );
  });
});
