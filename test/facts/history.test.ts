import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { rules } from '../../server/src/diagnosis/rules/index.ts';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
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
import { vote } from '../support/peerLines.ts';
import { snapshotOf } from '../support/recordedRuns.ts';
import { dropsOut, logsWith } from '../support/recurringDropouts.ts';

const CONFIG = `tickTime=2000\nsyncLimit=5\n${[1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}`;
const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';

const losesLeader = (time: string, exception = TIMED_OUT): string =>
  `${time} WARN Follower: Exception when following the leader\n${exception}\n${time}.010 INFO QuorumPeer: LOOKING`;
const dropsServer1 = (time: string): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler:\n${TIMED_OUT}\n${time}.001 INFO LearnerHandler: Synchronously closing socket to learner 1.`;
const losesLearner = (time: string): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler:\njava.io.EOFException`;
const acceptsServer1 = (time: string): string =>
  `${time} INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant`;
const firstWrite = (time: string, epoch: number): string =>
  `${time}.500 WARN Follower: Got zxid 0x${epoch}00000001 expected 0x1`;

/** The files of one server, from the election of server 3 on. */
const filesOf = (myid: number, ...lines: readonly string[]): Files => ({
  [`zk-${myid}/zoo.cfg`]: CONFIG,
  [`zk-${myid}/zookeeper.log`]: serverLog(
    myid,
    starts('10:00:00'),
    ...[1, 2, 3].map((id) => vote('10:00:01', id, { leader: 3, epoch: 0, zxid: '0x0' })),
    ...(myid === 3
      ? [leads('10:00:02'), acceptsServer1('10:00:02.250')]
      : [follows('10:00:02'), firstWrite('10:00:02', 1)]),
    ...lines,
  ),
});

const wordsOf = async (files: Files): Promise<string> =>
  (await diagnose(files)).incidents.map(({ words }) => words).join('\n');

describe("the leader's log", () => {
  const twice = filesOf(
    3,
    dropsServer1('10:01:00'),
    acceptsServer1('10:01:05'),
    dropsServer1('10:03:00'),
    acceptsServer1('10:03:20'),
    runs('10:05:00'),
  );
  const BOTH =
    /^.*rejoined after about 15 s\. ZooKeeper kept its quorum.*\n.*rejoined after about 30 s\. ZooKeeper kept its quorum.*$/;

  it('alone shows each dropout and rejoin', async () => assert.match(await wordsOf(twice), BOTH));

  it('continues a log that was copied during an outage', async () =>
    assert.match(await wordsOf({ ...twice, ...filesOf(1, losesLeader('10:01:00')) }), BOTH));

  it('outranks a queued vote that arrives just after the join', async () =>
    assert.match(
      await wordsOf(
        filesOf(
          3,
          dropsServer1('10:01:00'),
          acceptsServer1('10:01:05'),
          vote('10:01:05.200', 1),
          runs('10:05:00'),
        ),
      ),
      /Server \d+ rejoined/,
    ));

  it('shows that a dropped server runs only if it votes', async () => {
    assert.match(await wordsOf(filesOf(3, dropsServer1('10:01:00'), runs('10:05:00'))), /still unresponsive/);
    assert.match(
      await wordsOf(filesOf(3, dropsServer1('10:01:00'), vote('10:04:50', 1), runs('10:05:00'))),
      /still outside the quorum/,
    );
  });
});

describe("in a follower's log", () => {
  const TIMES = ['10:01:00', '10:01:20', '10:01:40'];

  it('votes with the same data are one outage, whose length is a lower bound', async () =>
    assert.match(
      await wordsOf(filesOf(2, ...TIMES.map((time) => vote(time, 1, { round: 2 })), runs('10:05:00'))),
      /^.*outside the quorum for at least 40 s.*$/,
    ));

  it('votes with newer data are separate outages, even in the same round', async () => {
    const votes = TIMES.map((time, index) => vote(time, 1, { round: 2, zxid: `0x10000001${index}` }));
    assert.equal((await diagnose(filesOf(2, ...votes, runs('10:05:00')))).incidents.length, 3);
  });

  const afterElection = (time: string): Files =>
    filesOf(
      2,
      losesLeader('10:01:00'),
      ...[2, 3].map((id) => vote('10:01:01', id, { leader: 3, round: 2 })),
      follows('10:01:02'),
      firstWrite('10:01:02', 2),
      vote(time, 1, { round: 2 }),
      runs('14:00:00'),
    );

  it('a late vote belongs to the election before it', async () =>
    assert.match(await wordsOf(afterElection('10:01:05')), /^.*Servers 1 and 2 lost the leader.*$/));

  it("a delayed vote from the leader's own election is no outage", async () =>
    assert.equal(
      await wordsOf(filesOf(2, vote('10:00:09', 3, { epoch: 0, zxid: '0x0' }), runs('10:05:00'))),
      '',
    ));

  it('a vote from an old epoch shows an absence since the next one began', async () =>
    assert.match(await wordsOf(afterElection('13:01:05')), /\nServer 1 was absent.*at least 3 h/));

  const findsConnectionClosed = (lastLine: string): Files =>
    filesOf(
      1,
      runs(lastLine),
      losesLeader('10:02:00', 'java.io.EOFException'),
      vote('10:02:00.020', 1, { round: 2 }),
      vote('10:02:00.030', 3, { state: 'LEADING' }),
      follows('10:02:01'),
      runs('10:05:00'),
    );

  it('a closed connection after a silence has an unknown start, also in the timeline', async () => {
    const snapshot = await snapshotOf(findsConnectionClosed('10:00:30'));
    const [incident] = (await incidents(snapshot)).incidents;
    assert.match(incident?.words ?? '', /may have been out since its previous log line/);
    assert.equal(incident?.outages[0]?.startUnknown, true);
    const unknown = (await timeline(snapshot))?.lanes[0]?.roles.filter(({ role }) => role === 'unknown');
    assert.deepEqual(
      unknown?.map(({ from, to }) => to - from),
      [90_000],
    );
  });

  it('a closed connection has a known start if it logged just before', async () =>
    assert.match(await wordsOf(findsConnectionClosed('10:01:57')), /rejoined after 1\.3 s/));
});

it('a leader that lost power led until its followers last heard it, not only until its last record', async () => {
  const files = {
    ...filesOf(1, losesLeader('10:02:00'), follows('10:02:01'), runs('10:05:00')),
    ...filesOf(2, losesLeader('10:02:00'), leads('10:02:01', 2), runs('10:05:00')),
    ...filesOf(3, starts('10:03:00'), follows('10:03:01')),
  };
  const [, , election] = (await nodes(await snapshotOf(files))).cluster.stretches;
  assert.equal(election && Math.round((election.to - election.from) / 1_000), 11);
});

it('a follower that lost power counts as down once the leader has missed it', async () => {
  const files = {
    ...filesOf(1, starts('10:03:00'), follows('10:03:01')),
    ...filesOf(
      2,
      losesLeader('10:02:00', 'java.io.EOFException'),
      '10:02:00.020 WARN QuorumCnxManager: Connection broken for id 3, my id = 2',
      leads('10:03:01', 2),
      runs('10:05:00'),
    ),
    ...filesOf(3, dropsServer1('10:01:00'), runs('10:02:00'), starts('10:04:00'), follows('10:04:01')),
  };
  assert.match(
    await wordsOf(files),
    /kept its quorum at first.*\n.*while server 1 was down.*The quorum was lost/,
  );
});

it('an outage is dated with the syncLimit of its own run', async () => {
  const startsWith = (time: string, syncLimit: number): string =>
    starts(time).replace(
      '\n',
      `\n${time}.100 INFO QuorumPeer: tickTime set to 2000\n${time}.100 INFO QuorumPeer: syncLimit set to ${syncLimit}\n`,
    );
  const log = serverLog(
    1,
    startsWith('10:00:00', 2),
    follows('10:00:02'),
    losesLeader('10:01:00'),
    follows('10:01:02'),
    runs('10:02:59'),
    startsWith('10:03:00', 15),
    follows('10:03:02'),
  );
  assert.match(await wordsOf({ ...ensemble(), 'zk-1/zookeeper.log': log }), /rejoined after about 6 s/);
});

it('an error in one rule is reported, and the others still answer', async (context) => {
  const rule = rules.find(({ id }) => id === 'disk/slow-fsync');
  context.mock.method(rule as Required<(typeof rules)[number]>, 'whyDown', () => {
    throw new TypeError('broken');
  });
  const answer = await incidents(
    await snapshotOf(ensemble({ 1: [starts('10:01:00'), follows('10:01:02')] })),
  );
  assert.deepEqual(answer.omissions, [
    'The check for disk/slow-fsync failed, so that cause may be missing: “broken”.',
  ]);
  assert.equal(answer.incidents[0]?.cause.id, 'ended/unclear');
});

it('the leaders are the same before and after hundreds of dropouts are diagnosed', async () => {
  const snapshot = await snapshotOf(
    logsWith(
      Array.from({ length: 260 }, (_, index) => dropsOut(60 + 30 * index)),
      9_000,
    ),
  );
  const { cluster } = await nodes(snapshot);
  assert.equal(cluster.stretches.at(-1)?.details, 'epoch 1 · 2 to 3 of 3 available · until the logs end');
  await incidents(snapshot);
  assert.deepEqual((await nodes(snapshot)).cluster, cluster);
});

it('a leader that was replaced before the other logs begin does not show that the quorum was kept', async () => {
  const files = {
    ...filesOf(
      3,
      runs('10:01:59'),
      '10:02:00 INFO QuorumPeer: LOOKING',
      follows('10:02:01'),
      runs('10:05:00'),
    ),
    'zk-2/zookeeper.log': serverLog(2, leads('10:01:58', 2), runs('10:05:00')),
  };
  assert.match(await wordsOf(files), /^Server 3 \(leader\).*do not show whether the quorum was kept/);
});

describe('a leader that loses a follower, while the state of the other is unknown,', () => {
  const noWritesWith = async (...lines: readonly string[]): Promise<unknown> =>
    (await diagnose(filesOf(3, dropsServer1('10:01:00'), ...lines, runs('10:05:00')))).incidents[0]?.noWrites;

  it('may have had no quorum for a timeout before it steps down', async () =>
    assert.deepEqual(
      await noWritesWith(
        losesLearner('10:01:00.500'),
        '10:01:01 INFO QuorumPeer: LOOKING',
        leads('10:01:10', 2),
        acceptsServer1('10:01:10.100'),
      ),
      { atLeastMs: 9_200, atMostMs: 20_200 },
    ));

  it('had a quorum if it goes on leading', async () =>
    assert.deepEqual(await noWritesWith(acceptsServer1('10:01:10')), { atLeastMs: 0, atMostMs: 0 }));
});

describe('a server whose log ends in a sync', () => {
  const wordsIfEndedAt = (time: string): Promise<string> =>
    wordsOf({
      ...filesOf(2, runs('10:05:00')),
      ...filesOf(
        3,
        `${time} WARN QuorumCnxManager: Connection broken for id 1, my id = 3`,
        losesLearner(`${time}.001`),
        runs('10:05:00'),
      ),
      'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), '10:00:02.300 INFO QuorumPeer: FOLLOWING'),
    });

  it('had joined if its process ends later', async () =>
    assert.match(await wordsIfEndedAt('10:00:17'), /^Server 1 (?:probably )?stopped or crashed/));

  it('had not joined if its process ends at once', async () =>
    assert.match(await wordsIfEndedAt('10:00:04'), /^Server 1 did not join/));
});

describe('a log that begins while its server leads', () => {
  const hasServed = async (reason: string): Promise<boolean> => {
    const snapshot = await snapshotOf({
      'zk-3/zoo.cfg': CONFIG,
      'zk-3/zookeeper.log': serverLog(
        3,
        runs('10:00:00'),
        `10:00:15 INFO Leader: Shutdown called. For the reason ${reason}, only synced with sids: [ [3] ]`,
        '10:00:15.010 INFO QuorumPeer: LOOKING',
        runs('10:01:00'),
      ),
    });
    return (await findIncidents(snapshot)).history.phases.some(({ writes }) => writes === 'yes');
  };

  it('shows writes if the leader then loses its quorum', async () =>
    assert.equal(await hasServed('Not sufficient followers synced'), true));

  it('shows none if the leader never had one', async () =>
    assert.equal(await hasServed('Waiting for a quorum of followers'), false));
});

describe('a leader that loses both followers at once after a silence, with only its own log,', () => {
  const loses = (time: string, exception: string): string =>
    `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler:\n${exception}`;
  const wordsWith = (first: string, second: string): Promise<string> =>
    wordsOf(
      filesOf(
        3,
        runs('10:00:30'),
        loses('10:01:00', first),
        '10:01:00.001 INFO LearnerHandler: Synchronously closing socket to learner 1.',
        loses('10:01:00.002', second),
        '10:01:01 INFO Leader: Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]',
        '10:01:01.010 INFO QuorumPeer: LOOKING',
        follows('10:01:05'),
        runs('10:05:00'),
      ),
    );
  const CLOSED = 'java.io.EOFException';

  it('froze if one times out while the other has closed its connection', async () =>
    assert.match(await wordsWith(TIMED_OUT, CLOSED), /^Server 3 \(leader\) logged nothing/));

  it('may have been cut off if both time out', async () =>
    assert.doesNotMatch(await wordsWith(TIMED_OUT, TIMED_OUT), /Server 3 \(leader\) probably paused/));

  it('did not freeze if both close their connections', async () =>
    assert.doesNotMatch(await wordsWith(CLOSED, CLOSED), /froze/));
});

it('a server whose log ends while it starts is not called down', async () => {
  const words = await wordsOf({
    ...filesOf(3, losesLearner('10:01:00'), runs('10:01:31')),
    ...filesOf(1, runs('10:00:59'), '10:01:30 INFO QuorumPeerConfig: Reading configuration from: zoo.cfg'),
  });
  assert.match(words, /still outside the quorum/);
});

it('the line that begins a slow sync is not called the rejoin', async () => {
  const { incidents: found } = await diagnose({
    ...filesOf(3, dropsServer1('10:01:00'), runs('10:05:00')),
    ...filesOf(
      1,
      losesLeader('10:01:00'),
      '10:01:01 INFO QuorumPeer: FOLLOWING',
      '10:01:04 INFO Learner: Learner received UPTODATE message',
      runs('10:05:00'),
    ),
  });
  assert.equal(found[0]?.lines.at(-1)?.title, 'server 1 found the leader, and joined 3 s later');
});

describe('one side of a lost connection', () => {
  const timesOut = [losesLeader('10:01:00'), vote('10:01:00.020', 1, { round: 2 })];
  const elects2 = (time: string, zxid = '0x100000005'): string[] => [
    ...[2, 1].map((id) => vote(`${time}.030`, id, { leader: 2, round: 2, zxid })),
    follows(time).replace(`${time} `, `${time}.100 `),
    runs('10:02:00'),
  ];
  const BLAMES_LEADER = /Server 3 \(leader\) stopped responding/;

  it('blames the leader if another follower lost it too', async () =>
    assert.match(await wordsOf(filesOf(1, ...timesOut, ...elects2('10:01:01'))), BLAMES_LEADER));

  it('does not blame a leader that another server went on following', async () => {
    const answers = ['00.030', '06', '13'].map((at) =>
      vote(`10:01:${at}`, 2, { state: 'FOLLOWING', leader: 3 }),
    );
    assert.doesNotMatch(
      await wordsOf(filesOf(1, ...timesOut, ...answers, ...elects2('10:01:20'))),
      BLAMES_LEADER,
    );
  });

  it('does not blame the leader if no server answered, and writes went on', async () =>
    assert.doesNotMatch(
      await wordsOf(filesOf(1, ...timesOut, ...elects2('10:01:20', '0x100000090'))),
      BLAMES_LEADER,
    ));

  it('gives no duration if the learner hung up, perhaps after a timeout', async () => {
    const hangsUp = dropsServer1('10:01:00').replace(TIMED_OUT, 'java.io.EOFException');
    const words = await wordsOf(filesOf(3, hangsUp, acceptsServer1('10:01:00.030'), runs('10:02:00')));
    assert.match(words, /The duration is unknown/);
  });

  it('takes no closed election connection for the end of a leader that answers at once', async () => {
    const words = await wordsOf(
      filesOf(
        1,
        losesLeader('10:01:00', 'java.net.SocketException: Connection reset'),
        '10:01:00.011 WARN QuorumCnxManager: Connection broken for id 3, my id = 1',
        vote('10:01:00.020', 1, { round: 2 }),
        vote('10:01:00.030', 3, { state: 'LEADING' }),
        vote('10:01:00.031', 2, { state: 'FOLLOWING', leader: 3 }),
        follows('10:01:01'),
        runs('10:02:00'),
      ),
    );
    assert.match(words, /^Server 1 /);
    assert.doesNotMatch(words, /stopped or crashed/);
  });
});

describe('a silent log', () => {
  const leader = filesOf(3, dropsServer1('10:01:00'), runs('10:03:00'));
  const others = { ...leader, ...filesOf(2, runs('10:03:00')) };

  it('shows no election', async () => {
    const words = await wordsOf({
      ...filesOf(1, runs('10:00:50')),
      ...filesOf(2, starts('10:02:00'), follows('10:02:02')),
      ...filesOf(
        3,
        dropsServer1('10:01:00'),
        '10:01:58 INFO QuorumPeer: LOOKING',
        leads('10:02:02', 2),
        runs('10:03:00'),
      ),
    });
    assert.match(words, /^Server 1 stopped responding/m);
    assert.doesNotMatch(words, /Server 1 was running/);
  });

  it('does not hide that a member ran standalone until its next start', async () => {
    const standalone = [
      '10:01:01 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
      '10:01:01.100 WARN QuorumPeerMain: Either no config or no quorum defined in config, running in standalone mode',
      '10:01:01.200 INFO ZooKeeperServerMain: Starting server',
    ];
    const member = filesOf(1, runs('10:00:50'), ...standalone, starts('10:02:00'), follows('10:02:02'));
    assert.match(await wordsOf({ ...others, ...member }), /Server 1 started in standalone mode/);
  });

  it('shows no freeze if it begins as the leader times out', async () => {
    const log = serverLog(
      1,
      '10:01:00.700 INFO Follower: shutdown Follower',
      '10:01:00.710 INFO QuorumPeer: LOOKING',
      follows('10:01:20'),
    );
    const words = await wordsOf({ ...others, 'zk-1/zookeeper.log': log });
    assert.match(words, /^Server 1 /);
    assert.doesNotMatch(words, /froze/);
  });
});
