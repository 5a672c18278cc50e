import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  runs,
  serverLog,
} from '../support/diagnosis.ts';
import { zooCfg } from '../support/faults.ts';

const EXPIRED = '0x100000a1b2c0001';
const MOVING = '0x300000a1b2c0001';

const kazooLog = (...lines: readonly string[]): string =>
  lines.map((line) => `2026-03-02 ${line.replace(/ (\w+) /, ' $1 kazoo.client: ')}\n`).join('');

/** A client of server 1 finds its connection closed 3 s after the leader has expired its session. */
const CLIENT = kazooLog(
  '10:00:10,000 INFO Connecting to 10.0.0.1(10.0.0.1):2181, use_ssl: False',
  '10:00:10,050 INFO Zookeeper connection established, state: CONNECTED',
  '10:01:09,000 WARNING Connection dropped: socket connection broken',
  '10:01:09,001 WARNING Transition to CONNECTING',
  '10:01:09,002 INFO Connecting to 10.0.0.2(10.0.0.2):2181, use_ssl: False',
  '10:01:09,060 WARNING Session has expired',
);

const asksFor = (time: string): string => `${time} INFO Learner: Revalidating client: ${MOVING}`;

function logsWith(onServer2: readonly string[], onLeader: readonly string[] = []): Files {
  const servers = ensemble({
    1: [asksFor('10:01:03')],
    2: [
      ...onServer2,
      `10:01:09.055 INFO ZooKeeperServer: Invalid session ${EXPIRED} for client /10.0.0.7:40002, probably expired`,
    ],
    3: [
      `10:00:10.040 INFO LeaderSessionTracker: Committing global session ${EXPIRED}`,
      ...onLeader,
      `10:01:06 INFO ZooKeeperServer: Expiring session ${EXPIRED}, timeout of 6000ms exceeded`,
      `10:01:06.010 WARN NIOServerCnxn: Unable to read additional data from client sessionid ${MOVING}, likely client has closed socket`,
    ],
  });
  return { ...servers, 'app/agent.log': CLIENT };
}

const causesIn = async (files: Files): Promise<string[]> =>
  (await diagnose(files)).problems.map(({ cause }) => cause.id);

describe('a client that finds its connection closed long after the expiry', () => {
  it('is not taken for frozen if the leader had lost its server, whose log is missing', async () => {
    const loses = `10:01:08 ERROR LearnerHandler: Unexpected exception in LearnerHandler: 
java.net.SocketTimeoutException: Read timed out
10:01:08 INFO LearnerHandler: Synchronously closing socket to learner 1.`;
    const files = logsWith([]);
    const leaderLog = files['zk-3/zookeeper.log']?.replace(/^(?=.*10:05:00)/m, serverLog(3, loses)) ?? '';
    const lateLog = serverLog(1, follows('10:02:00'), runs('10:05:00'));
    const causes = await causesIn({
      ...files,
      'zk-3/zoo.cfg': zooCfg(),
      'zk-1/zookeeper.log': lateLog,
      'zk-3/zookeeper.log': leaderLog,
    });
    assert.ok(!causes.includes('client-frozen/late'), causes.join());
  });
});

describe('a leader that stalls for less than the timeout', () => {
  const stalled = logsWith([asksFor('10:01:04.500')]);

  it('is suspected instead of the client whose session it expired', () =>
    checkDiagnosis('server-paused/session', stalled, {
      certainty: 'possible',
      servers: [3],
      words: /server 3 \(leader\) did not answer/,
      evidence: /Unable to read additional data/,
      fix: /CPU throttling/,
    }));

  it('does not count as working meanwhile', async () => {
    const { problems } = await diagnose(stalled);
    assert.deepEqual(
      problems.map(({ verdict }) => verdict?.state),
      [undefined],
    );
  });

  it('is not suspected if the first follower took the other client', async () =>
    assert.deepEqual(await causesIn(logsWith([])), ['client-frozen/late']));

  it('is not suspected if it logged while its followers waited', async () =>
    assert.deepEqual(await causesIn(logsWith([asksFor('10:01:04.500')], [runs('10:01:04')])), [
      'client-frozen/late',
    ]));
});
