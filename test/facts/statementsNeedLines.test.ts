// Statements that need a line which shows them: expired sessions, rejoins, elections, durations and the quorum.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Incident } from '../../server/src/protocol/incidents.ts';
import {
  diagnose,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';

async function onlyIncident(files: Files): Promise<Incident> {
  const { incidents } = await diagnose(files);
  assert.equal(incidents.length, 1, incidents.map(({ words }) => words).join('\n'));
  return incidents[0] as Incident;
}

const timesOut = (time: string): string =>
  `${time} WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out`;
const looks = (time: string): string => `${time} INFO QuorumPeer: LOOKING`;
const expires = (time: string, ...sessions: number[]): string[] =>
  sessions.map(
    (session) =>
      `${time} INFO ZooKeeperServer: Expiring session 0x100000a4c1e000${session}, timeout of 6000ms exceeded`,
  );
const connects = (time: string, myid = 1): string =>
  `${time} INFO LearnerHandler: Follower sid: ${myid} : info : 10.0.0.${myid}:2888:3888:participant`;
const dropsLearner = (time: string): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out`;
const vote = (time: string, myid: number, zxid: string, epoch: number): string =>
  `${time} INFO FastLeaderElection: Notification: my state:LEADING; n.sid:${myid}, n.state:LOOKING, n.leader:${myid}, n.round:0x2, n.peerEpoch:0x${epoch}, n.zxid:${zxid}, message format version:0x2, n.config version:0x0`;

describe('expired sessions', () => {
  /** Server 3 is cut off at 10:01:00, and server 2 takes over. */
  const cutOff = (byOldLeader: string[], byNewLeader: string[]): Files =>
    ensemble({
      1: [timesOut('10:01:10'), looks('10:01:10.100'), follows('10:01:11')],
      2: [timesOut('10:01:10'), looks('10:01:10.100'), leads('10:01:11', 2), ...byNewLeader],
      3: [...byOldLeader, looks('10:01:11'), follows('10:01:30')],
    });

  it('are not counted if the leader logged them as it lost its quorum', async () => {
    const { words, sessionsExpired, sessionsExpiredAtLeast } = await onlyIncident(
      cutOff(expires('10:01:06', 1, 2, 3), []),
    );
    assert.deepEqual([sessionsExpired, sessionsExpiredAtLeast], [0, true]);
    assert.doesNotMatch(words, /expired/);
  });

  it('are not counted if the logs end before the leader notices that it has no quorum', async () => {
    const log = (myid: number, ...lines: string[]): string =>
      serverLog(myid, starts('10:00:00'), (myid === 3 ? leads : follows)('10:00:02'), ...lines);
    const { incidents } = await diagnose({
      'zk-1/zookeeper.log': log(1, timesOut('10:01:10'), looks('10:01:10.100'), runs('10:01:12')),
      'zk-2/zookeeper.log': log(2, timesOut('10:01:10'), looks('10:01:10.100'), runs('10:01:12')),
      'zk-3/zookeeper.log': log(3, ...expires('10:01:06', 1, 2, 3)),
    });
    assert.deepEqual(
      incidents.map(({ sessionsExpired, sessionsExpiredAtLeast }) => [
        sessionsExpired,
        sessionsExpiredAtLeast,
      ]),
      [[0, true]],
    );
  });

  it('are known not to have taken effect if the leader then truncates its log', async () => {
    const files = ensemble({
      1: [timesOut('10:01:10'), looks('10:01:10.100'), follows('10:01:11')],
      2: [timesOut('10:01:10'), looks('10:01:10.100'), leads('10:01:11', 2)],
      3: [
        ...expires('10:01:06', 1, 2, 3),
        looks('10:01:11'),
        follows('10:01:30'),
        '10:01:30.500 WARN Learner: Truncating log to get in sync with the leader 0x100000018',
      ],
    });
    const { sessionsExpired, sessionsExpiredAtLeast } = await onlyIncident(files);
    assert.deepEqual([sessionsExpired, sessionsExpiredAtLeast], [0, undefined]);
  });

  it('are counted if the same leader wins the next election', async () => {
    const files = ensemble({
      1: [timesOut('10:01:10'), looks('10:01:10.100'), follows('10:01:30')],
      2: [timesOut('10:01:10'), looks('10:01:10.100'), follows('10:01:30')],
      3: [...expires('10:01:06', 1, 2, 3), looks('10:01:11'), leads('10:01:30', 2)],
    });
    assert.equal((await onlyIncident(files)).sessionsExpired, 3);
  });

  it('are counted if the next leader expires them', async () => {
    const both = await onlyIncident(cutOff(expires('10:01:06', 1, 2, 3), expires('10:01:18', 1, 2)));
    assert.deepEqual(both.clientImpact, ['Meanwhile, 2 or more client sessions expired.']);
    const onlyNew = await onlyIncident(cutOff([], expires('10:01:18', 1, 2)));
    assert.deepEqual(onlyNew.clientImpact, ['Meanwhile, 2 client sessions expired.']);
  });

  it('are counted once if two leaders expire them', async () => {
    const files = ensemble({
      1: [timesOut('10:01:10'), looks('10:01:10.100'), follows('10:01:11')],
      2: [
        timesOut('10:01:10'),
        looks('10:01:10.100'),
        leads('10:01:11', 2),
        ...expires('10:01:14', 1, 2),
        runs('10:01:15'),
        starts('10:01:16'),
        leads('10:01:17', 3),
        ...expires('10:01:24', 2, 3),
      ],
      3: [looks('10:01:11'), follows('10:01:30')],
    });
    assert.equal((await diagnose(files)).incidents[0]?.sessionsExpired, 3);
  });
});

it('a log that begins with the votes of the first election shows no dropout', async () => {
  const firstVote = (myid: number): string =>
    vote('10:00:01.900', myid, '0x0', 0).replace('LEADING', 'LOOKING').replace('round:0x2', 'round:0x1');
  const log = serverLog(1, firstVote(2), firstVote(3), follows('10:00:02.200'), runs('10:05:00'));
  assert.deepEqual((await diagnose({ 'zk-1/zookeeper.log': log })).incidents, []);
});

describe('a long election', () => {
  /** Server 1 loses its leader at 10:01:00, and follows again at 10:01:46. */
  const lostAt = (lookingAt: string): Files =>
    ensemble({
      1: [
        '10:01:00 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 14000 ms, total pause: info level: 1, warn level: 1',
        '10:01:00 WARN Follower: Exception when following the leader\njava.io.EOFException',
        looks(lookingAt),
        follows('10:01:46'),
      ],
    });

  it('is stated only for the time after LOOKING', async () => {
    assert.match((await onlyIncident(lostAt('10:01:01'))).words, /found no leader for 45 s/);
    assert.doesNotMatch((await onlyIncident(lostAt('10:01:45'))).words, /found no leader/);
  });

  it('makes no leader of a winner that got no quorum', async () => {
    const { lines } = await onlyIncident(
      ensemble({
        1: [timesOut('10:01:10'), looks('10:01:10.100'), follows('10:01:23')],
        2: [timesOut('10:01:10'), looks('10:01:10.100'), leads('10:01:23', 2)],
        3: [looks('10:01:11'), '10:01:12 INFO QuorumPeer: LEADING', looks('10:01:22'), follows('10:01:30')],
      }),
    );
    assert.deepEqual(
      lines.flatMap(({ title = '' }) => (/leader$|an election$/.test(title) ? title : [])).slice(-2),
      ['server 3 won an election', 'server 2 became the leader'],
    );
  });
});

describe('a rejoin', () => {
  it('is not concluded from a vote as the logs end', async () => {
    const { open, lines } = await onlyIncident({
      'zk-1/zookeeper.log': serverLog(
        1,
        starts('10:00:00'),
        follows('10:00:02'),
        timesOut('10:01:10'),
        looks('10:01:10.100'),
        runs('10:01:40'),
      ),
      'zk-2/zookeeper.log': serverLog(
        2,
        starts('10:00:00'),
        follows('10:00:02'),
        vote('10:01:44', 1, '0x100000005', 1),
        runs('10:01:45'),
      ),
      'zk-3/zookeeper.log': serverLog(3, starts('10:00:00'), leads('10:00:02'), runs('10:01:40')),
    });
    assert.equal(open, true);
    assert.ok(!lines.some(({ title }) => title?.includes('rejoined')));
  });

  /** Server 1 drops out at 10:01:10, and its leader logs its return 30 s later. */
  const rejoinsAt = (ownTime: string): Files =>
    ensemble({
      1: [
        timesOut('10:01:10'),
        looks('10:01:10.100'),
        follows(ownTime),
        `${ownTime}.400 WARN Follower: Got zxid 0x100000009 expected 0x1`,
      ],
      3: [connects('10:00:02.250'), dropsLearner('10:01:10'), connects('10:01:40.100')],
    });

  it("is dated by the leader's clock if the server's own stepped during the outage", async () => {
    assert.match((await onlyIncident(rejoinsAt('10:01:40'))).words, /rejoined after at least 30\.3 s/);
    for (const ownTime of ['10:00:50', '10:01:20', '10:02:20'])
      assert.match((await onlyIncident(rejoinsAt(ownTime))).words, /outside the quorum for at least 30\.1 s/);
  });

  it('is taken from the other logs after the clock was set back before the dropout', async () => {
    const handled = serverLog(
      3,
      connects('10:00:02.250'),
      dropsLearner('10:01:10'),
      connects('10:01:40.100'),
    );
    const { incidents, notes } = await diagnose({
      ...ensemble({
        1: [
          runs('10:01:05'),
          timesOut('10:00:30'),
          looks('10:00:30.100'),
          ...['10:00:35', '10:00:40', '10:00:45'].map(runs),
          follows('10:01:00'),
        ],
      }),
      'zk-3/zookeeper.log': [
        serverLog(3, starts('10:00:00'), leads('10:00:02')),
        handled.replaceAll('[main:', '[LearnerHandler-/10.0.0.1:4001:'),
        serverLog(3, runs('10:05:00')),
      ].join(''),
    });
    assert.deepEqual(
      incidents.map(({ from, to }) => [from, to].map((at) => new Date(at).toISOString().slice(11, 19))),
      [['10:01:05', '10:01:40']],
    );
    assert.match(
      notes.join(' '),
      /The clock of server 1 stepped back by at least 35 s shortly before its log ends/,
    );
  });

  it('is not denied if only the log of the leader shows it', async () => {
    const { incidents } = await diagnose(
      ensemble({ 1: [runs('10:00:58'), starts('10:01:00')], 3: [connects('10:01:05')] }),
    );
    assert.deepEqual(
      incidents.map(({ open }) => open),
      [undefined],
    );
  });
});

describe('a server whose log lacks its join', () => {
  it('has joined if the leader logged its connection just after the election began', async () => {
    const { incidents } = await diagnose({
      ...ensemble({ 3: [connects('10:00:02.250')] }),
      'zk-1/zookeeper.log': serverLog(1, starts('10:00:01'), runs('10:05:00')),
    });
    assert.deepEqual(incidents, []);
  });
});

describe('the quorum', () => {
  it('was not lost while the leader kept a follower, whatever the votes with its myid say', async () => {
    const votes = ['10:01:10', '10:01:20', '10:01:40', '10:02:10'].map((time) => vote(time, 1, '0x0', 0));
    const { incidents } = await diagnose({
      'zk-3/zookeeper.log': [
        serverLog(3, starts('10:00:00'), leads('10:00:02')),
        serverLog(3, connects('10:00:03', 1)).replace('[main:', '[LearnerHandler-/10.0.0.1:4001:'),
        serverLog(3, connects('10:00:03', 2), dropsLearner('10:01:05')).replaceAll(
          '[main:',
          '[LearnerHandler-/10.0.0.2:4002:',
        ),
        serverLog(3, ...votes, runs('10:02:30')),
      ].join(''),
    });
    assert.deepEqual(
      incidents.map(({ kind, outages }) => [kind, outages.map(({ myid }) => myid)]),
      [['follower-lost', [2]]],
    );
  });
});
