import { describe, it } from 'node:test';
import {
  checkCausesWhenPadded,
  checkDiagnosis,
  checkNoDiagnosis,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { listens, refusals, vote } from '../support/peerLines.ts';

const onlyServer1 = (...lines: readonly string[]): Files => ({
  'zk-1/myid': '1',
  'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), ...lines),
});

describe('peers that refuse connections', () => {
  const restarted = (...laterLines: readonly string[]): Files => ({
    ...onlyServer1(follows('10:00:02'), runs('10:00:30'), starts('10:01:00'), ...refusals('10:01')),
    'zk-2/zookeeper.log': serverLog(
      2,
      starts('10:00:00'),
      listens('10:00:00', '10.0.0.2:3888'),
      follows('10:00:02'),
      runs('10:00:30'),
      ...laterLines,
    ),
    'zk-3/zookeeper.log': serverLog(
      3,
      starts('10:00:00'),
      listens('10:00:00', '10.0.0.3:3888'),
      leads('10:00:02'),
      runs('10:00:30'),
      ...laterLines,
    ),
  });
  const expected = { certainty: 'likely', servers: [2, 3], evidence: /Connection refused/ } as const;

  it('are probably down if their logs have ended, and then prove no quorum', () =>
    checkDiagnosis('ended/peers-down', restarted(), {
      ...expected,
      words: /not running on servers 2 and 3(?!.*(?:quorum was kept|kept its quorum))/,
      fix: /Start servers 2 and 3/,
    }));

  it('are not down if their logs go on', () =>
    checkNoDiagnosis('ended/peers-down', restarted(runs('10:02:00'))));

  const joinsAfter = (firstVote: string): Files =>
    onlyServer1(...refusals('10:00'), ...refusals('10:01'), firstVote, follows('10:02:01'));

  it('were probably not started yet if one then votes in round 1', () =>
    checkDiagnosis('ended/peers-down', joinsAfter(vote('10:02:00', 2)), {
      ...expected,
      words: /joined after 2 min/,
    }));

  it('were running if one then turns out to lead', () =>
    checkNoDiagnosis('ended/peers-down', joinsAfter(vote('10:02:00', 2, { state: 'LEADING' }))));

  const listeningOn = (addressOf: (myid: number) => string): Files =>
    Object.fromEntries(
      [1, 2, 3].map((myid) => [
        `zk-${myid}/zookeeper.log`,
        serverLog(
          myid,
          starts('10:00:00'),
          listens('10:00:00', addressOf(myid)),
          ...(myid === 1 ? refusals('10:00', addressOf) : []),
          runs('10:01:00'),
        ),
      ]),
    );

  it('are probably in other containers if they listen on that loopback address', () =>
    checkDiagnosis(
      'bind-address/separate-loopbacks',
      listeningOn((myid) => `127.0.0.1:388${myid}`),
      { ...expected, servers: [1], words: /its own container/ },
    ));

  it('are not blamed on containers if they have addresses of their own', () =>
    checkNoDiagnosis(
      'bind-address/separate-loopbacks',
      listeningOn((myid) => `10.0.0.${myid}:3888`),
    ));
});

describe('votes of server 2, whose quorum port refuses connections,', () => {
  const comingFrom = (ip: string): Files =>
    onlyServer1(
      ...refusals('10:00'),
      `10:01:00 INFO QuorumCnxManager: Received connection request from /${ip}:41000`,
      ...[10, 20, 30].flatMap((second) => [
        vote(`10:01:${second}`, 2),
        `10:01:${second + 1} INFO QuorumPeer: FOLLOWING`,
        `10:01:${second + 2} WARN Learner: Unexpected exception, tries=0, connecting to /10.0.0.2:2888\njava.net.ConnectException: Connection refused`,
        `10:01:${second + 5} INFO QuorumPeer: LOOKING`,
      ]),
    );

  it('show a wrong myid if they come from the address of server 3', () =>
    checkDiagnosis('config-mismatch/peer-myid', comingFrom('10.0.0.3'), {
      certainty: 'likely',
      servers: [3],
      words: /10\.0\.0\.3 is listed as server 3, but votes as server 2/,
      evidence: /Received connection request/,
    }));

  it('show no wrong myid if they come from an unlisted address', () =>
    checkNoDiagnosis('config-mismatch/peer-myid', comingFrom('10.9.9.9')));

  it('show that the earlier refusals on its election port are over, in a short log as in a large one', async () => {
    await checkNoDiagnosis('unreachable-port/refused', comingFrom('10.9.9.9'));
    await checkCausesWhenPadded(comingFrom('10.9.9.9'), ['unknown/not-joined possible']);
  });
});

describe('a broken election connection with a huge id', () => {
  const withId = (id: number): Files =>
    ensemble({
      1: [
        '10:01:00 INFO QuorumCnxManager: Received connection request from /10.0.7.7:41000',
        `10:01:00.002 WARN QuorumCnxManager: Connection broken for id ${id}, my id = 1`,
      ],
    });

  it('comes from a client if the id is the start of a connect request', () =>
    checkDiagnosis('config-mismatch/client-on-election-port', withId(193_273_528_320), {
      certainty: 'proven',
      words: /election port of server 1.*10\.0\.7\.7/,
      evidence: /Connection broken/,
    }));

  it('does not otherwise', () =>
    checkNoDiagnosis('config-mismatch/client-on-election-port', withId(369_295_617_000)));
});
