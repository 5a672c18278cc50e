// What does not prove that a server served: a role without a quorum, a connection, and a quiet log.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
import { diagnose, ensemble, type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { snapshotOf } from '../support/recordedRuns.ts';

const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const SERVERS = [1, 2, 3].map((myid) => `server.${myid}=10.0.0.${myid}:2888:3888\n`).join('');
const CONFIG = { 'zk-3/zoo.cfg': `tickTime=2000\ninitLimit=10\nsyncLimit=5\n${SERVERS}` };

const connects = (time: string): string =>
  `${time} INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant`;
const timesOut = (time: string): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}
${time} INFO LearnerHandler: Synchronously closing socket to learner 1.
${time} WARN LearnerHandler: ******* GOODBYE /10.0.0.1:41001 ********`;
const losesLeader = (time: string, method = 'readPacket'): string =>
  `${time} WARN Follower: Exception when following the leader\n${TIMED_OUT}
\tat org.apache.zookeeper.server.quorum.Learner.${method}(Learner.java:353)`;

/** The leader loses server 1, whose log is missing, at 10:01:10, and then logs `lines`. */
function seenByLeader(...lines: readonly string[]): Files {
  const leaderLines = [connects('10:00:02.100'), timesOut('10:01:10'), ...lines];
  const { 'zk-1/zookeeper.log': _own, ...others } = ensemble({ 3: leaderLines });
  return { ...others, ...CONFIG };
}

async function availableAt(time: string, files: Files): Promise<(number | undefined)[]> {
  const { history } = await findIncidents(await snapshotOf(files));
  const { states } = history.at(Date.parse(`2026-03-02T${time}`));
  return states.flatMap(({ server, serving }) => (serving === 'yes' ? [server.myid] : [])).sort();
}

describe('a connection to the leader', () => {
  it('is no return if the leader gives up on it after initLimit', async () => {
    const retrying = (lostAt: string): Files =>
      seenByLeader(connects('10:01:11'), timesOut(lostAt), connects('10:02:00'));
    assert.equal((await diagnose(retrying('10:01:31.010'))).incidents.length, 1);
    assert.equal((await diagnose(retrying('10:01:50'))).incidents.length, 2);
  });

  it('is only the earliest time of a return that needs a snapshot', async () => {
    const sendsSnapshot =
      '10:01:20.010 INFO LearnerHandler: Sending snapshot last zxid of peer is 0x0 zxid of leader is 0x100000005';
    const files = seenByLeader(connects('10:01:20'), sendsSnapshot);
    assert.match((await diagnose(files)).incidents[0]?.words ?? '', /at least 20 s/);
    assert.deepEqual(await availableAt('10:01:30', files), [2, 3]);
    assert.deepEqual(await availableAt('10:01:50', files), [1, 2, 3]);
    assert.deepEqual(await availableAt('10:01:30', seenByLeader(connects('10:01:20'))), [1, 2, 3]);
  });

  it('is only the earliest time of a return whose sync begins late', async () => {
    const wordsWith = async (time: string): Promise<string> => {
      const syncs = `${time} INFO LearnerHandler: Synchronizing with Learner sid: 1 maxCommittedLog=0x100000005 minCommittedLog=0x100000001 lastProcessedZxid=0x100000005 peerLastZxid=0x100000003`;
      return (await diagnose(seenByLeader(connects('10:01:20'), syncs))).incidents[0]?.words ?? '';
    };
    assert.match(await wordsWith('10:01:25'), /at least 20 s/);
    assert.match(await wordsWith('10:01:20.010'), /rejoined after about 20 s/);
  });
});

describe('a follower whose log is quiet', () => {
  const files = {
    ...ensemble(),
    'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02')),
  };
  const { 'zk-3/zookeeper.log': _leader, ...followers } = files as Files;

  it("is available only as long as its leader's log would show its loss", async () => {
    assert.deepEqual(await availableAt('10:03:00', files), [1, 2, 3]);
    assert.deepEqual(await availableAt('10:03:00', followers), [2]);
  });
});

describe('a leader that waits long for its quorum', () => {
  it('has not returned on the line of its election', async () => {
    const rejoins = [starts('10:01:05'), follows('10:01:19')];
    const leads = `10:01:10 INFO QuorumPeer: LEADING
10:01:19.200 INFO Leader: Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x200000000`;
    const closed = '10:01:00 WARN Follower: Exception when following the leader\njava.io.EOFException';
    const follower = [closed, '10:01:00.100 INFO QuorumPeer: LOOKING', ...rejoins.slice(1)];
    const { incidents } = await diagnose(
      ensemble({ 1: follower, 2: follower, 3: [runs('10:00:59.900'), starts('10:01:05'), leads] }),
    );
    const line = incidents[0]?.lines.find(({ text }) => text === 'LEADING');
    assert.deepEqual(
      [line?.role, line?.title],
      [undefined, 'server 3 won an election, and had a quorum 9.2 s later'],
    );
  });
});

describe('a timeout in a log of warnings', () => {
  const countWith = async (method: string): Promise<number> => {
    const log = serverLog(1, losesLeader('10:01:10'), losesLeader('10:01:40', method));
    return (await diagnose({ 'zk-1/zookeeper.log': log })).incidents.length;
  };

  it('is no further dropout if the server had not rejoined', async () => {
    assert.equal(await countWith('registerWithLeader'), 1);
    assert.equal(await countWith('readPacket'), 2);
  });
});

describe('a follower that times out long after its leader did', () => {
  it("is out from the leader's timeout, and was cut off", async () => {
    const follower = [runs('10:01:20'), losesLeader('10:01:45'), '10:01:45.100 INFO QuorumPeer: LOOKING'];
    const files = ensemble({
      1: [...follower, follows('10:02:00')],
      3: [connects('10:00:02.100'), timesOut('10:01:10'), connects('10:02:00.100')],
    });
    const { incidents } = await diagnose({ ...files, ...CONFIG });
    assert.deepEqual(
      incidents.map(({ from, cause }) => [new Date(from).toISOString().slice(11, 19), cause.id]),
      [['10:01:00', 'network/timeout']],
    );
  });
});

describe('a leader whose log begins during an outage', () => {
  it('gives only a lower bound for the expired sessions', async () => {
    const expires = `10:01:15 INFO LeaderSessionTracker: Committing global session 0x200000a1b2c0009
10:01:16 INFO ZooKeeperServer: Expiring session 0x100000a1b2c0001, timeout of 6000ms exceeded`;
    const follower = [losesLeader('10:01:10'), '10:01:10.100 INFO QuorumPeer: LOOKING', follows('10:01:30')];
    const leader = serverLog(3, expires, connects('10:01:30.100'), runs('10:05:00'));
    const { incidents } = await diagnose({ ...ensemble({ 1: follower }), 'zk-3/zookeeper.log': leader });
    assert.deepEqual([incidents[0]?.sessionsExpired, incidents[0]?.sessionsExpiredAtLeast], [1, true]);
  });
});
