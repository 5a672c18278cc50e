import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { messageOf } from '../../server/src/facts/messages/logMessage.ts';
import { findTroubles, TROUBLE_KINDS } from '../../server/src/facts/messages/troubleMessage.ts';
import { readOnce } from '../../server/src/files/passResults.ts';
import { rowsOf } from '../../server/src/passes/scanTable.ts';
import { datedLogOf } from '../support/datedLog.ts';

/** Checks what `findTroubles` finds in a log, formatted as `second: category (server, duration, count)`. */
async function checkTroubles(log: string, expected: string): Promise<void> {
  const dated = await datedLogOf(log.trimStart());
  const { table } = await readOnce(dated.log, 'scanLog');
  const troubles = findTroubles(rowsOf(table, TROUBLE_KINDS).map((row) => messageOf(row, dated)));
  const rows = troubles.map(({ category, learnerId, ms, count, at }) => {
    const more = [learnerId && `server ${learnerId}`, ms && `${ms} ms`, count > 1 && `${count} ×`].filter(
      Boolean,
    );
    return `${new Date(at).toISOString().slice(17, 23)}: ${category}${more.length > 0 ? ` (${more.join(', ')})` : ''}\n`;
  });
  assert.equal(`\n${rows.join('')}`, expected);
}

describe('the timeouts, disconnects and stalls found in a log', () => {
  it('name the learner that the leader dropped, by its thread or by the following line', () =>
    checkTroubles(
      `
2026-12-18 09:20:01,000 [myid:2] - INFO  [LearnerHandler-/10.66.0.13:59130:LearnerHandler@510] - Follower sid: 3 : info : 10.66.0.13:2888:3888:participant
2026-12-18 09:20:02,163 [myid:2] - WARN  [QuorumPeer[myid=2](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled):LearnerHandler@1078] - Closing connection to peer due to transaction timeout.
2026-12-18 09:20:02,164 [myid:2] - INFO  [QuorumPeer[myid=2](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled):LearnerHandler@1159] - Synchronously closing socket to learner 1.
2026-12-18 09:20:09,165 [myid:2] - ERROR [LearnerHandler-/10.66.0.13:59130:LearnerHandler@719] - Unexpected exception in LearnerHandler: 
java.net.SocketTimeoutException: Read timed out
`,
      `
02.163: learner-silence (server 1)
09.165: learner-silence (server 3)
`,
    ));

  it('distinguish records that have the same first line by their exception', () =>
    checkTroubles(
      `
2026-12-18 09:20:01,000 [myid:2] - WARN  [QuorumPeer:Follower@130] - Exception when following the leader
java.net.SocketTimeoutException: Read timed out
	at java.base/sun.nio.ch.NioSocketImpl.timedRead(NioSocketImpl.java:288)
2026-12-18 09:20:02,000 [myid:2] - WARN  [QuorumPeer:Follower@130] - Exception when following the leader
java.net.SocketTimeoutException: Read timed out
	at java.base/sun.nio.ch.NioSocketImpl.timedRead(NioSocketImpl.java:288)
2026-12-18 09:20:03,000 [myid:2] - WARN  [QuorumPeer:Follower@130] - Exception when following the leader
2026-12-18 09:20:04,000 [myid:2] - WARN  [QuorumPeer:Follower@130] - Exception when following the leader
2026-12-18 09:20:05,000 [myid:2] - WARN  [QuorumPeer:Follower@130] - Exception when following the leader
java.net.SocketTimeoutException: Read timed out
2026-12-18 09:20:06,000 [myid:2] - INFO  [QuorumPeer:Follower@130] - shutdown Follower
`,
      `
01.000: leader-silence
02.000: leader-silence
03.000: leader-hung-up
04.000: leader-hung-up
05.000: leader-silence
`,
    ));

  it('count sessions that expire together, and give the duration of an fsync', () =>
    checkTroubles(
      `
2026-12-18 09:20:01,000 [myid:2] - INFO  [SessionTracker:ZooKeeperServer@632] - Expiring session 0x100001b03550001, timeout of 12000ms exceeded
2026-12-18 09:20:01,100 [myid:2] - INFO  [SessionTracker:ZooKeeperServer@632] - Expiring session 0x100001b03550002, timeout of 12000ms exceeded
2026-12-18 09:20:01,200 [myid:2] - INFO  [SessionTracker:ZooKeeperServer@632] - Expiring session 0x100001b03550003, timeout of 12000ms exceeded
2026-12-18 09:20:05,000 [myid:2] - WARN  [SyncThread:2:FileTxnLog@394] - fsync-ing the write ahead log in SyncThread:2 took 1402ms which will adversely effect operation latency. File size is 67108880 bytes. See the ZooKeeper troubleshooting guide
`,
      `
01.000: sessions-expired (12000 ms, 3 ×)
05.000: disk-slow (1402 ms)
`,
    ));
});
