import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Incident } from '../../server/src/protocol/incidents.ts';
import { diagnose, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { vote } from '../support/peerLines.ts';

const CONFIG = `tickTime=2000\nsyncLimit=5\n${[1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}`;
const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const CLOSED = 'java.io.EOFException';

const losesLeader = (time: string): string =>
  `${time} WARN Follower: Exception when following the leader\n${TIMED_OUT}\n${time}.010 INFO QuorumPeer: LOOKING`;
const losesLearner = (time: string, id: number, exception: string): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler:\n${exception}\n${time} INFO LearnerHandler: Synchronously closing socket to learner ${id}.`;
const seesEndOfServer1 = (time: string, myid: number): string =>
  `${time} WARN QuorumCnxManager: Connection broken for id 1, my id = ${myid}\n${CLOSED}`;
const stepsDown = (time: string): string =>
  `${time} INFO Leader: Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]\n${time}.010 INFO QuorumPeer: LOOKING`;

/** The files of one server, from the election of server 3 on. */
const filesOf = (myid: number, ...lines: readonly string[]): Files => ({
  [`zk-${myid}/zoo.cfg`]: CONFIG,
  [`zk-${myid}/zookeeper.log`]: serverLog(
    myid,
    starts('10:00:00'),
    ...[1, 2, 3].map((id) => vote('10:00:01', id, { leader: 3, epoch: 0, zxid: '0x0' })),
    ...(myid === 3
      ? [
          leads('10:00:02'),
          ...[1, 2].map(
            (id) =>
              `10:00:02.250 INFO LearnerHandler: Follower sid: ${id} : info : 10.0.0.${id}:2888:3888:participant`,
          ),
        ]
      : [follows('10:00:02')]),
    ...lines,
  ).replaceAll(/\[main(?=:LearnerHandler@100\] - Follower sid: (\d))/g, '[LearnerHandler-$1'),
});

const lastIncident = async (files: Files): Promise<Incident | undefined> =>
  (await diagnose(files)).incidents.at(-1);

describe('a quiet leader whose last follower times out', () => {
  const leaderSeesClose = (time: string): Files =>
    filesOf(
      3,
      seesEndOfServer1('10:00:50', 3),
      losesLearner('10:00:50.001', 1, CLOSED),
      losesLearner(time, 2, CLOSED),
      vote(time, 2, { leader: 2, epoch: 1, zxid: '0x100000001' }),
      stepsDown(time.startsWith('10:01:00') ? '10:01:01' : '10:01:06'),
      leads('10:01:07', 2),
      '10:01:07.210 INFO LearnerHandler: Follower sid: 2 : info : 10.0.0.2:2888:3888:participant',
      runs('10:01:30'),
    );
  const follower = filesOf(2, losesLeader('10:01:00'), follows('10:01:07'), runs('10:01:30'));

  it('was running if it sees the connection close at once', async () => {
    const incident = await lastIncident({ ...leaderSeesClose('10:01:00.002'), ...follower });
    assert.doesNotMatch(incident?.words ?? 'froze', /froze|logged nothing/);
  });

  it('may have frozen if it sees that seconds later', async () => {
    const incident = await lastIncident({ ...leaderSeesClose('10:01:05'), ...follower });
    assert.match(incident?.words ?? '', /Server 3 \(leader\) logged nothing/);
  });

  it("may have had no quorum before that, if the follower's log is missing", async () => {
    const noWrites = (await lastIncident(leaderSeesClose('10:01:00.002')))?.noWrites;
    assert.ok(noWrites && noWrites.atMostMs > noWrites.atLeastMs + 5_000);
  });
});

describe('a leader and one follower time out, and the other follower was stopped', () => {
  const wordsIfLeaderLogs = async (lossOfServer1: string, replyAt = '10:01:04'): Promise<string> =>
    (
      await lastIncident({
        ...filesOf(1, runs('10:00:55')),
        ...filesOf(
          2,
          seesEndOfServer1('10:00:56', 2),
          losesLeader('10:01:00'),
          vote(replyAt, 3, { leader: 3, epoch: 1, zxid: '0x100000001' }),
          '10:01:04.200 INFO QuorumPeer: FOLLOWING',
          '10:01:04.210 WARN Learner: Unexpected exception, tries=0, remaining init limit=20000, connecting to /10.0.0.3:2888\njava.net.ConnectException: Connection refused',
          '10:01:05.300 INFO Learner: Learner received UPTODATE message',
          runs('10:02:00'),
        ),
        ...filesOf(
          3,
          runs('10:00:54'),
          lossOfServer1,
          losesLearner('10:01:00.002', 2, TIMED_OUT),
          stepsDown('10:01:02'),
          seesEndOfServer1('10:01:04', 3),
          leads('10:01:05', 2),
          runs('10:02:00'),
        ),
      })
    )?.words ?? '';
  const closesServer1 = losesLearner('10:00:56', 1, CLOSED);

  it('the leader was cut off if it timed out on that follower too', async () =>
    assert.match(
      await wordsIfLeaderLogs(losesLearner('10:01:00.001', 1, TIMED_OUT)),
      /Server 3 \(leader\) was probably cut off from its followers/,
    ));

  it('only the link was cut if the leader saw that follower end', async () =>
    assert.match(await wordsIfLeaderLogs(closesServer1), /Server 2 was probably cut off from server 3/));

  it('votes still passed only if the answer came at once', async () =>
    assert.match(await wordsIfLeaderLogs(closesServer1, '10:01:00.020'), /votes still passed/));
});

describe('a silent follower whose leader restarts', () => {
  const wordsIfNoticedAt = async (time: string): Promise<string> => {
    const closed = (at: string): string => losesLeader(at).replace(TIMED_OUT, CLOSED);
    const { incidents } = await diagnose({
      ...filesOf(1, runs('10:00:50'), closed(time), follows('10:01:09'), runs('10:02:00')),
      ...filesOf(2, closed('10:01:00'), follows('10:01:04'), runs('10:02:00')),
      ...filesOf(3, runs('10:01:00'), starts('10:01:02'), leads('10:01:04', 2), runs('10:02:00')),
    });
    return incidents.map(({ words }) => words).join(' ');
  };

  it('may have been out for longer if it notices late', async () =>
    assert.match(await wordsIfNoticedAt('10:01:08'), /may have been out since its previous log line/));

  it('is dated exactly if it notices at once', async () =>
    assert.doesNotMatch(await wordsIfNoticedAt('10:01:00'), /may have been out/));
});

describe("a follower whose log ends after a dropout, and its leader's log before that,", () => {
  const wordsAfter = async (...lines: readonly string[]): Promise<string> =>
    (
      await lastIncident({
        ...filesOf(1, losesLeader('10:01:00'), ...lines),
        ...filesOf(2, runs('10:01:04')),
        ...filesOf(3),
      })
    )?.words ?? '';

  it('may have rejoined if it had begun to sync', async () =>
    assert.match(await wordsAfter('10:01:00.100 INFO QuorumPeer: FOLLOWING'), /logs end too soon/));

  it('is still outside if it looks for a leader until the logs end', async () =>
    assert.match(await wordsAfter(runs('10:01:04')), /still outside the quorum/));
});
