import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { causeWindow } from '../../server/src/correlation/window/causeWindow.ts';
import { instant } from '../../server/src/log/instant.ts';
import {
  awaitedUris,
  type CorrelateParams,
  type Correlation,
} from '../../server/src/protocol/correlation.ts';
import { ServerLog } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { correlateAt } from '../support/workspace.ts';

const CONFIG = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\n';
const TRACE =
  'java.net.SocketTimeoutException: Read timed out\n\tat java.net.SocketInputStream.socketRead0(Native Method)\n';
const HANDLER = 'LearnerHandler-/10.255.0.141:41168:LearnerHandler';
const SHUTDOWN = 'Unexpected exception causing shutdown while sock still open';

/** The log of server 9, which leads from long before the added lines. `suffix` is appended to it. */
const leaderLog = (addLines: (log: ServerLog) => ServerLog, suffix = ''): string =>
  addLines(new ServerLog(9, '10.255.0.143:2181').peer('10:00:00,000', 'QuorumPeer', 'LEADING')).text + suffix;

/**
 * The log of server 8, which follows from 10:32:00. Unless `synchronised`, it rejoins at 10:32:11 and never
 * finishes that sync.
 */
const followerLog = (synchronised: boolean): ServerLog => {
  const log = new ServerLog(8, '10.255.0.141:2181').peer('10:00:00,500', 'QuorumPeer', 'LOOKING');
  log.peer('10:32:00,000', 'QuorumPeer', 'FOLLOWING');
  // This shows that the server logs the end of a sync, so a later sync without the message is unfinished.
  log.peer('10:32:00,100', 'Learner', 'Learner received UPTODATE message');
  if (synchronised) return log;
  return log.peer('10:32:10,000', 'QuorumPeer', 'LOOKING').peer('10:32:11,000', 'QuorumPeer', 'FOLLOWING');
};

async function windowOf(
  files: Record<string, string>,
  name: string,
  line: number,
  params: Partial<CorrelateParams> = {},
): Promise<{ back: number; ahead: number } & Pick<Correlation['window'], 'reason' | 'notes'>> {
  const { pivot, window } = await correlateAt(new LogFolder(files), name, line, params);
  const { reason, notes } = window;
  return {
    back: pivot.instant - window.from,
    ahead: window.to - pivot.instant,
    reason,
    ...(notes ? { notes } : {}),
  };
}

const losesLearner = (log: ServerLog): ServerLog => log.line('10:32:31,666', HANDLER, SHUTDOWN, 'ERROR');
const NODE_9 = 'node9/zookeeper.log';

describe('the correlation window of a line that reports a timeout', () => {
  it("reaches back by its server's tickTime × syncLimit, and forward as usual", async () => {
    const files = {
      [NODE_9]: leaderLog(losesLearner, TRACE),
      'node9/zoo.cfg': CONFIG,
      'node8/zookeeper.log': followerLog(true).text,
    };
    assert.deepEqual(await windowOf(files, NODE_9, 1), {
      back: 10_000,
      ahead: 5_000,
      reason: '10 s before: tickTime 2000 × syncLimit 5',
    });
    // A line of the stack trace gives the same window.
    assert.equal((await windowOf(files, NODE_9, 3)).back, 10_000);
  });

  it("is not that of the learner's next connection", async () => {
    const follower = followerLog(true)
      .peer('10:32:31,700', 'QuorumPeer', 'LOOKING')
      .peer('10:32:31,900', 'QuorumPeer', 'FOLLOWING');
    const files = {
      [NODE_9]: leaderLog(losesLearner, TRACE),
      'node9/zoo.cfg': CONFIG,
      'node8/zoo.cfg': 'server.8=10.255.0.141:2888:3888\n',
      'node8/zookeeper.log': follower.text,
    };
    assert.equal((await windowOf(files, NODE_9, 1)).back, 10_000);
  });

  it('reaches back by tickTime × initLimit if the learner was still joining', async () => {
    const files = {
      [NODE_9]: leaderLog(losesLearner, TRACE),
      'node9/zoo.cfg': CONFIG,
      'node8/zoo.cfg': 'server.8=10.255.0.141:2888:3888\n',
      'node8/zookeeper.log': followerLog(false).text,
    };
    assert.deepEqual(await windowOf(files, NODE_9, 1), {
      back: 20_000,
      ahead: 5_000,
      reason: '20 s before: tickTime 2000 × initLimit 10, during the initial sync',
    });
    const own = followerLog(false).peer(
      '10:32:31,000',
      'Follower',
      'Exception when following the leader',
      'WARN',
    );
    const joining = { 'node8/zookeeper.log': own.text + TRACE, 'node8/zoo.cfg': CONFIG };
    assert.match((await windowOf(joining, 'node8/zookeeper.log', 5)).reason, /^20 s before: .* initLimit 10/);
  });

  it('states its assumption if the logs do not show whether the learner had synced', async () => {
    const files = { [NODE_9]: leaderLog(losesLearner, TRACE), 'node9/zoo.cfg': CONFIG };
    const { back, reason, notes } = await windowOf(files, NODE_9, 1);
    assert.deepEqual([back, reason], [10_000, '10 s before: tickTime 2000 × syncLimit 5']);
    assert.match(
      notes?.[0] ?? '',
      /assuming .* finished syncing, which the logs do not show; .* initLimit 10 = 20 s/,
    );
  });

  it('assumes a timeout if the line only reports a closed connection', async () => {
    const logsWith = (exception: string): Record<string, string> => ({
      'node8/zookeeper.log':
        followerLog(true).peer('10:32:31,687', 'Follower', 'Exception when following the leader', 'WARN')
          .text + exception,
      'node8/zoo.cfg': CONFIG,
    });
    const assumedReason =
      '10 s before: tickTime 2000 × syncLimit 5, assuming a timeout closed the connection';
    for (const exception of ['', 'java.io.EOFException\n', 'java.net.SocketException: Connection reset\n'])
      assert.equal((await windowOf(logsWith(exception), 'node8/zookeeper.log', 3)).reason, assumedReason);
    const other = 'java.io.IOException: Leaders epoch, 3 is less than accepted epoch, 4\n';
    assert.equal((await windowOf(logsWith(other), 'node8/zookeeper.log', 3)).reason, '±5 s');
  });

  it('has the usual width if tickTime or a limit is unknown, and says which', async () => {
    const files = {
      [NODE_9]: leaderLog(losesLearner, TRACE),
      'node9/zoo.cfg': 'tickTime=2000\ninitLimit=10\n',
    };
    const { back, ahead, reason, notes } = await windowOf(files, NODE_9, 1);
    assert.deepEqual([back, ahead, reason], [5_000, 5_000, '±5 s: syncLimit unknown for node9']);
    assert.match(notes?.[0] ?? '', /this is a timeout, but its length is unknown without zoo\.cfg/);
  });

  it("falls back to the other servers' timing with a note, and uses the larger value if its server has two", async () => {
    const others = {
      [NODE_9]: leaderLog(losesLearner, TRACE),
      'node8/zoo.cfg': CONFIG,
      'node8/zookeeper.log': followerLog(true).text,
    };
    const assumed = await windowOf(others, NODE_9, 1);
    assert.equal(assumed.reason, '10 s before: tickTime 2000 × syncLimit 5');
    assert.deepEqual(assumed.notes, [
      'assuming the same tickTime as on node8',
      'assuming the same syncLimit as on node8',
    ]);
    const two = {
      [NODE_9]: leaderLog(
        (log) => losesLearner(log.line('10:00:01,000', 'main:QuorumPeer', 'syncLimit set to 15')),
        TRACE,
      ),
      'node9/zoo.cfg': CONFIG,
      'node8/zookeeper.log': followerLog(true).text,
    };
    const longer = await windowOf(two, NODE_9, 2);
    assert.equal(longer.reason, '30 s before: tickTime 2000 × syncLimit 15');
    assert.match(
      longer.notes?.[0] ?? '',
      /node9 has several values for syncLimit \(5 and 15\); using the largest/,
    );
  });

  it('reaches back by the session timeout plus one tick', async () => {
    const text = leaderLog((log) =>
      log.line(
        '10:32:31,666',
        'SessionTracker:ZooKeeperServer',
        'Expiring session 0x80000af480856bb, timeout of 4000ms exceeded',
      ),
    );
    const answer = await windowOf({ [NODE_9]: text, 'node9/zoo.cfg': CONFIG }, NODE_9, 1);
    assert.deepEqual(
      [answer.back, answer.reason],
      [6_000, '6 s before: session timeout 4 s, plus up to one tick (2000 ms)'],
    );
    const alone = await windowOf({ [NODE_9]: text }, NODE_9, 1);
    assert.deepEqual([alone.back, alone.reason], [4_000, '4 s before: session timeout 4 s']);
    assert.match(alone.notes?.[0] ?? '', /tickTime is unknown/);
  });

  it('begins with the stall that a slow ping, a slow fsync or a JVM pause reports', async () => {
    const logWithWarning = (source: string, message: string): string =>
      leaderLog((log) => log.line('10:32:31,666', source, message, 'WARN'));
    const ping = logWithWarning(
      'QuorumPeer[myid=9](plain=10.255.0.143:2181)(secure=disabled):Follower',
      'Follower ping() takes 12876',
    );
    assert.deepEqual(await windowOf({ [NODE_9]: ping }, NODE_9, 1), {
      back: 17_876,
      ahead: 5_000,
      reason: '±5 s around the reported duration of 12.9 s',
    });
    const fsync = logWithWarning(
      'SyncThread:9:FileTxnLog',
      'fsync-ing the write ahead log in SyncThread:9 took 2300ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide',
    );
    assert.equal(
      (await windowOf({ [NODE_9]: fsync }, NODE_9, 1)).reason,
      '±5 s around the reported duration of 2.3 s',
    );
  });

  it('keeps a width that was requested', async () => {
    const files = { [NODE_9]: leaderLog(losesLearner, TRACE), 'node9/zoo.cfg': CONFIG };
    const { back, ahead, reason } = await windowOf(files, NODE_9, 1, { windowMs: 3_000 });
    assert.deepEqual([back, ahead, reason], [3_000, 3_000, '±3 s']);
  });

  it('provisionally has the usual width while the servers are being identified', () => {
    const options = { halfWidthMs: 5_000, isUserWidth: false, ensemble: undefined, isPending: true };
    const at = instant(Date.parse('2023-10-24T02:32:31.666Z'));
    const uri = 'file:///node9/zookeeper.log';
    const quorum = causeWindow({ instant: at, uri, timeout: { kind: 'quorum', silent: 'learner' } }, options);
    assert.deepEqual(quorum, {
      from: at - 5_000,
      to: at + 5_000,
      reason: "±5 s: still searching the logs for this server's timeout setting",
      provisional: true,
    });
    const session = causeWindow({ instant: at, uri, timeout: { kind: 'session', ms: 4_000 } }, options);
    assert.deepEqual([session.from, session.provisional], [at - 4_000, true]);
    const answer = { logs: [], pivot: { uri }, window: quorum, pending: [] } as unknown as Correlation;
    assert.deepEqual(awaitedUris(answer), [uri]);
  });

  it('includes the time that a leader waited before giving up, and is unchanged for other lines', async () => {
    const gaveUp = (reason: string): string =>
      leaderLog((log) => log.peer('10:32:31,666', 'Leader', `Shutdown called. For the reason ${reason}`));
    const files = (reason: string): Record<string, string> => ({
      [NODE_9]: gaveUp(reason),
      'node9/zoo.cfg': CONFIG,
    });
    assert.match(
      (await windowOf(files('Not sufficient followers synced, only synced with sids: [ 9 ]'), NODE_9, 1))
        .reason,
      /^12 s before: tickTime 2000 × syncLimit 5, plus up to one tick \(2000 ms\)$/,
    );
    assert.match(
      (await windowOf(files('Waiting for a quorum of followers, only synced with sids: [ 9 ]'), NODE_9, 1))
        .reason,
      /^20 s before: tickTime 2000 × initLimit 10/,
    );
    assert.equal((await windowOf(files('Unexpected internal error'), NODE_9, 1)).reason, '±5 s');
    assert.equal((await windowOf(files('x'), NODE_9, 0)).reason, '±5 s');
  });
});
