// The judge of the lab's stories is itself tested: for each kind of statement, a changed answer must fail.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  judgeCorrelation,
  type Judgement,
  judgeIncidents,
  judgeOtherEnd,
  KINDS,
} from '../../scripts/lab/chaos/judge/judge.mjs';

const END = 120_000;
const FAULT = { from: 30_000, to: 50_000 };
const zk1 = { node: 'zk1', myid: 1 };
const zk2 = { node: 'zk2', myid: 2 };
const zk3 = { node: 'zk3', myid: 3 };
const zk4 = { node: 'zk4', myid: 4 };

const command = (line: number, at: number, text: string, role = 'decoy'): object => ({
  host: 'zk1',
  file: 'cron',
  line,
  at,
  text,
  role,
  fault: 0,
});
const cronLine = (line: number): object => ({ uri: 'file:///logs/zk1/cron', line });
const precededBy = (line: number): object => ({ precededBy: [{ lines: [cronLine(line)] }] });
const client = (host: string, fields: object): object => ({
  host,
  disconnectedAt: [],
  lostSessionAt: [],
  freezes: [],
  ...fields,
});

/** From second 30 to 50, a job makes the firewall of the follower zk1 drop the packets of the leader zk3. */
const TRUTH = {
  bootedAt: 0,
  start: 5_000,
  end: END,
  faults: [{ name: 'firewall-rule', servers: ['zk1'], peer: 'zk3', ...FAULT, isOpen: false }],
  commands: [
    command(1, 10_000, 'heartbeat'),
    command(2, 27_000, 'report'),
    command(3, 29_500, 'heartbeat'),
    command(4, 30_000, 'fw-sync', 'fault'),
  ],
  gaps: { zk1: [FAULT], zk2: [], zk3: [], any: [] },
  modeChanges: {
    zk1: [
      { at: 0, mode: 'follower' },
      { at: 35_000, mode: 'out' },
      { at: 50_000, mode: 'follower' },
    ],
    zk2: [{ at: 0, mode: 'follower' }],
    zk3: [{ at: 0, mode: 'leader' }],
  },
  members: [
    { host: 'zk1', seenAt: 35_500, goneAt: 36_000 },
    { host: 'zk1', seenAt: 35_500, goneAt: 36_000 },
    { host: 'zk2', seenAt: END },
  ],
  clients: [
    client('zk1', { disconnectedAt: [33_000], lostSessionAt: [50_500] }),
    client('zk2', { disconnectedAt: [33_000] }),
    client('app1', {}),
  ],
  disturbances: [{ sender: 'zk3', receiver: 'zk1', effect: 'dropped-by-receiver', ...FAULT }],
  steps: [],
  hasCaptures: true,
  uncollected: [],
};

/** The same, but the rule is still there when the logs are collected. */
const LASTING = {
  ...TRUTH,
  faults: [{ ...TRUTH.faults[0], to: END, isOpen: true }],
  gaps: { ...TRUTH.gaps, zk1: [{ from: FAULT.from, to: END }] },
  modeChanges: { ...TRUTH.modeChanges, zk1: TRUTH.modeChanges.zk1.slice(0, 2) },
};

const CAUSE = { id: 'network/one-way', certainty: 'proven', servers: [zk1] };
const LOST = { from: zk3, to: zk1, outcome: 'lost', lostAt: 35_000 };
const RIGHT = {
  ...FAULT,
  title: 'Packet loss',
  words: '',
  first: zk1,
  cause: CAUSE,
  outages: [{ ...zk1, ...FAULT }],
  longestOutage: { atLeastMs: 20_000, atMostMs: 20_000 },
  noWrites: { atLeastMs: 0, atMostMs: 0 },
  verdict: { state: { writes: 'yes' } },
  sessionsExpired: 2,
  affectedClients: [{ name: 'agent on zk1', lostSession: true }],
  traffic: [LOST, { from: zk1, to: zk3, outcome: 'delivered', lostAt: 35_000 }],
  lines: [],
  ...precededBy(4),
};

const stillOut = (...steps: object[]): object => ({
  open: true,
  to: END,
  outages: [{ ...zk1, from: FAULT.from, to: END, open: true }],
  longestOutage: { atLeastMs: END - FAULT.from },
  cause: { ...CAUSE, steps: steps.map((step) => ({ words: '', ...step })) },
});
const STILL_FROZEN = { ...LASTING, faults: [{ ...LASTING.faults[0], name: 'freeze' }] };
const frozen = (pause: object): object => ({
  ...stillOut(),
  outages: [{ ...zk1, from: FAULT.from, to: END, open: true, pause }],
  cause: { ...CAUSE, id: 'frozen/process', steps: [{ words: '', servers: [zk1] }] },
});
const withModes = (...later: object[]): object => ({
  ...TRUTH,
  modeChanges: { ...TRUTH.modeChanges, zk1: [...TRUTH.modeChanges.zk1.slice(0, 2), ...later] },
});
const withCause = (change: object): object => ({ cause: { ...CAUSE, ...change } });
const noWrites = (atLeastMs: number, atMostMs: number): object => ({
  verdict: {},
  noWrites: { atLeastMs, atMostMs },
});
const withGap = (from: number, to: number): object => ({
  ...TRUTH,
  gaps: { ...TRUTH.gaps, any: [{ from, to }] },
});
const withStep = (ms: number): object => ({ ...TRUTH, steps: [{ host: 'zk1', at: 40_000, ms }] });
/** The follower zk2 was killed, and is back only at `until`. */
const afterKill = (until: number): object => ({
  ...TRUTH,
  faults: [{ name: 'kill', servers: ['zk2'], from: 3_000, to: 6_000 }, ...TRUTH.faults],
  commands: TRUTH.commands.map((line) => ({ ...line, fault: 1 })),
  modeChanges: {
    ...TRUTH.modeChanges,
    zk2: [
      { at: 0, mode: 'out' },
      { at: until, mode: 'follower' },
    ],
  },
});
/** The same fault, but as one that cuts every link of some servers. */
const cuttingOff = (...servers: string[]): object => ({
  ...TRUTH,
  faults: [{ ...TRUTH.faults[0], name: 'uplink', servers }],
  disturbances: [
    ...TRUTH.disturbances,
    ...servers.map((sender) => ({ sender, receiver: 'zk2', effect: 'lost', ...FAULT })),
    { sender: 'zk3', receiver: 'zk4', effect: 'lost', ...FAULT },
  ],
});
const onUplink = (cutOff: object[], quorum: object[]): object =>
  withCause({ id: 'network/timeout', sides: { cutOff, quorum } });
const KILLED = { id: 'ended/killed', certainty: 'likely', servers: [zk2] };
const BUG = { id: 'internal-error/following', certainty: 'proven', servers: [zk1] };
const cutOff = (host: string): object => ({
  alsoSeen: [
    { id: 'client-link/cut', certainty: 'likely', servers: [], words: `Cut off · agent on ${host}` },
  ],
});
/** The client on zk1 learns only at second 100 that its session is lost. */
const learningLate = (connectedAt: number[]): object => ({
  ...TRUTH,
  members: [{ host: 'app1', seenAt: 35_500, goneAt: 36_000 }],
  clients: [client('zk1', { disconnectedAt: [33_000], connectedAt, lostSessionAt: [100_000] })],
});
const WITHOUT_END = { endUnknown: true, sessionsExpired: 1 };
const answerWith = (...incidents: object[]): object => ({
  incidents,
  problems: [],
  span: { from: 0, to: END },
});

/** Lists what is not right, as `VERDICT KIND`. */
const faultsIn = (judgements: Judgement[]): string[] => [
  ...new Set(
    judgements.filter(({ verdict }) => verdict !== 'right').map(({ verdict, kind }) => `${verdict} ${kind}`),
  ),
];

/** What the answer says, its change to the right answer, the verdicts, and the truth if it is another. */
type Row = readonly [string, object, string[], object?];

const ROWS: Readonly<Record<string, readonly Row[]>> = {
  cause: [
    ['another cause', withCause({ id: 'frozen/process' }), ['false cause', 'absent cause']],
    ['another server', withCause({ servers: [zk2] }), ['false cause', 'absent cause']],
    ['a suspect', withCause({ id: 'frozen/process', certainty: 'possible' }), ['absent cause']],
    ['a bug that was hit', { alsoSeen: [BUG] }, [], { ...TRUTH, defects: [{ host: 'zk1', at: 45_000 }] }],
    [
      'a bug of another server',
      { alsoSeen: [BUG] },
      ['false cause'],
      { ...TRUTH, defects: [{ host: 'zk2', at: 45_000 }] },
    ],
    ['a repair before the real one', withCause({ fixedAt: 38_000 }), ['false cause']],
    ['the kill of a server that is still starting', { alsoSeen: [KILLED] }, [], afterKill(30_800)],
    ['the kill of a server that is back', { alsoSeen: [KILLED] }, ['false cause'], afterKill(25_000)],
    ['an earlier kill as the cause', { cause: KILLED }, ['false cause', 'absent cause'], afterKill(30_800)],
  ],
  sides: [
    ['both servers of a rack', onUplink([zk1, zk4], [zk2, zk3]), [], cuttingOff('zk1', 'zk4')],
    ['one server of a rack', onUplink([zk1], [zk2, zk3]), ['absent sides'], cuttingOff('zk1', 'zk4')],
    [
      'a server on the wrong side',
      onUplink([zk1, zk2], [zk3, zk4]),
      ['false sides', 'absent sides'],
      cuttingOff('zk1', 'zk4'),
    ],
  ],
  writes: [
    ['a stop that is too short for a gap', { ...noWrites(800, 800), noWritesMs: 800 }, [], afterKill(30_800)],
    [
      'a short stop with a majority',
      { ...noWrites(800, 800), noWritesMs: 800 },
      ['false writes'],
      afterKill(25_000),
    ],
    [
      'a long stop without a gap',
      { ...noWrites(9_000, 9_000), noWritesMs: 9_000 },
      ['false writes'],
      afterKill(30_800),
    ],
    ['an invented stop of writes', noWrites(9_000, 9_000), ['false writes']],
    ['a wide bound', noWrites(0, 20_000), []],
    ['a quorum during a gap', {}, ['false writes', 'absent writes'], withGap(30_000, 45_000)],
    [
      'too short a stop',
      { ...noWrites(2_000, 2_000), noWritesMs: 2_000 },
      ['false writes'],
      withGap(30_000, 45_000),
    ],
  ],
  outages: [
    ['an invented outage', { outages: [...RIGHT.outages, { ...zk2, ...FAULT }] }, ['false outages']],
    ['an early return', { outages: [{ ...zk1, from: 30_000, to: 40_000 }] }, ['false outages']],
    ['too long an outage', { longestOutage: { atLeastMs: 40_000 } }, ['false outages']],
    ['too short an outage', { longestOutage: { atLeastMs: 0, atMostMs: 2_000 } }, ['false outages']],
    ['wide bounds', { longestOutage: { atLeastMs: 1_000, atMostMs: 60_000 } }, []],
    [
      '"still out" of a server that rejoined',
      { outages: [{ ...zk1, ...FAULT, open: true }] },
      ['false outages'],
    ],
    [
      'a line that shows no return',
      { lines: [{ uri: '', role: 'end', instant: 40_000 }] },
      ['false outages'],
    ],
    ['an exact length of a freeze that goes on', frozen({ ms: 5_000 }), ['false outages'], STILL_FROZEN],
    ['a lower bound for it', frozen({ ms: 5_000, atLeast: true }), [], STILL_FROZEN],
    [
      'the time of a standalone member',
      { longestOutage: { atLeastMs: 40_000 } },
      [],
      withModes({ at: 50_000, mode: 'standalone' }, { at: 70_000, mode: 'follower' }),
    ],
    ['a follower as the leader', { firstWasLeader: true }, ['false outages']],
    ['too long an election', { failedElectionMs: 42_000 }, ['false outages']],
    [
      'an end on a stepped clock',
      { to: 90_000, outages: [{ ...zk1, from: 30_000, to: 90_000 }] },
      [],
      withStep(40_000),
    ],
    [
      'a duration across a clock step',
      { to: 90_000, outages: [{ ...zk1, from: 30_000, to: 90_000 }], longestOutage: { atLeastMs: 60_000 } },
      ['false outages'],
      withStep(40_000),
    ],
  ],
  sessions: [
    ['too many expiries', { sessionsExpired: 3 }, ['false sessions']],
    ['too few expiries', { sessionsExpired: 1 }, ['false sessions']],
    ['a lower bound', { sessionsExpired: 1, sessionsExpiredAtLeast: true }, []],
    [
      'the expiries of the next fault',
      { sessionsExpired: 3 },
      ['false sessions'],
      {
        ...TRUTH,
        faults: [...TRUTH.faults, { name: 'client-freeze', servers: ['zk2'], from: 53_000, to: 65_000 }],
        members: [...TRUTH.members, { host: 'zk2', seenAt: 58_500, goneAt: 59_000 }],
      },
    ],
    [
      'a session that was out of sight until the end',
      { sessionsExpired: 3 },
      [],
      { ...TRUTH, members: [...TRUTH.members, { host: 'zk2', seenAt: 32_000 }] },
    ],
    ['no count', { sessionsExpired: 0 }, ['absent sessions']],
    ['a session that had no znode', { sessionsExpired: 3 }, [], { ...TRUTH, strays: [40_000] }],
  ],
  clients: [
    [
      'a lost session that was kept',
      { affectedClients: [{ name: 'agent on zk2', lostSession: true }] },
      ['false clients', 'absent clients'],
    ],
    [
      'a lost connection that was kept',
      { affectedClients: [...RIGHT.affectedClients, { name: 'agent on app1' }] },
      ['false clients'],
    ],
    [
      'a guess at a server that had no fault',
      { alsoSeen: [{ id: 'server-paused/session', certainty: 'possible', servers: [zk2] }] },
      ['false clients'],
      { ...TRUTH, faults: [{ ...TRUTH.faults[0], peer: 'zk1' }] },
    ],
    ['another finding about a client that was cut off', cutOff('zk1'), []],
    ['another finding about a client that was not', cutOff('app1'), ['false clients']],
    ['a session that was lost without a return', WITHOUT_END, [], learningLate([])],
    ['a session that was lost after a return', WITHOUT_END, ['false clients'], learningLate([60_000])],
    [
      'a freeze of a running client',
      { alsoSeen: [{ id: 'client-frozen/late', certainty: 'likely', servers: [] }] },
      ['false clients'],
    ],
  ],
  before: [
    ['a decoy instead of the fault', precededBy(2), ['false before', 'absent before']],
    [
      'a decoy, if the fault has no line',
      precededBy(2),
      ['coincidence before'],
      { ...TRUTH, commands: TRUTH.commands.slice(0, 3) },
    ],
    ['a regular job', precededBy(3), ['false before'], { ...TRUTH, commands: TRUTH.commands.slice(0, 3) }],
    ['a regular job as new', { unusual: [{ kind: 'new', lines: [cronLine(3)] }] }, ['false before']],
    [
      'the fault only as an unusual row',
      { precededBy: [], unusual: [{ kind: 'new', lines: [cronLine(4)] }] },
      [],
    ],
  ],
  traffic: [
    [
      'a loss in the other direction',
      { traffic: [LOST, { ...LOST, from: zk1, to: zk3 }] },
      ['false traffic'],
    ],
    [
      'a delivery of dropped packets',
      { traffic: [{ ...LOST, outcome: 'delivered' }] },
      ['false traffic', 'absent traffic'],
    ],
    ['a receiver that did not read', { traffic: [LOST, { ...LOST, outcome: 'unread' }] }, ['false traffic']],
    ['a delay of dropped packets', { traffic: [{ ...LOST, outcome: 'late' }] }, ['false traffic']],
  ],
  steps: [
    ['a test that fails until the repair', stillOut({ verifies: 'serving', servers: [zk1] }), [], LASTING],
    [
      'a test that passes already',
      stillOut({ servers: [zk1] }, { verifies: 'serving', servers: [zk3] }),
      ['false steps'],
      LASTING,
    ],
    ['no step for the server that is out', stillOut({ servers: [zk3] }), ['absent steps'], LASTING],
  ],
};

describe('the judge of a mark', () => {
  const pair = { to: ['zk3/zookeeper/zookeeper.log:20', 'zk3/zookeeper/zookeeper.log:31'], isNamed: true };
  const log = (host: string, marked?: object): object => ({
    uri: `file:///logs/${host}/zookeeper/zookeeper.log`,
    marked,
  });
  const rows: [name: string, logs: object[], isNamed: boolean, verdicts: string[]][] = [
    ['the other end', [log('zk3', { line: 31, isOtherEnd: true }), log('zk2', { line: 5 })], true, ['right']],
    ['another line of that log', [log('zk3', { line: 25 })], true, ['false']],
    ['no mark in that log', [log('zk3')], true, ['absent']],
    ['an end in a third log', [log('zk2', { line: 5, isOtherEnd: true })], true, ['false', 'absent']],
    ['the nearest line, if no id is logged', [log('zk3', { line: 25 })], false, []],
    ['a wrong end, if no id is logged', [log('zk3', { line: 25, isOtherEnd: true })], false, ['false']],
  ];
  for (const [name, logs, isNamed, verdicts] of rows)
    it(`judges ${name} as ${verdicts.join() || 'no statement'}`, () =>
      assert.deepEqual(
        judgeOtherEnd({ logs }, { ...pair, isNamed }).map(({ verdict }) => verdict),
        verdicts,
      ));

  it('judges both servers from a packet', () => {
    const to = ['zk2/zookeeper/zookeeper.log:7', ...pair.to];
    const judgements = judgeOtherEnd(
      { logs: [log('zk2', { line: 7 }), log('zk3', { line: 25 })] },
      { ...pair, to },
    );
    assert.deepEqual(
      judgements.map(({ verdict }) => verdict),
      ['right', 'false'],
    );
  });
});

describe('the judge of a story', () => {
  it('finds each kind but the sides and the steps right in the right answer', () => {
    const judgements = judgeIncidents(answerWith(RIGHT), TRUTH);
    assert.deepEqual(faultsIn(judgements), []);
    assert.deepEqual(new Set([...judgements.map(({ kind }) => kind), 'sides', 'steps']), new Set(KINDS));
  });

  for (const kind of KINDS) {
    const rows = ROWS[kind] ?? [];
    it(`has a test in which ${kind} is false`, () =>
      assert.ok(rows.some(([, , verdicts]) => verdicts.includes(`false ${kind}`))));
    for (const [name, change, verdicts, truth = TRUTH] of rows)
      it(`${kind}: judges ${name} as ${verdicts.join(' and ') || 'right'}`, () =>
        assert.deepEqual(faultsIn(judgeIncidents(answerWith({ ...RIGHT, ...change }), truth)), verdicts));
  }

  it('rejects "no incident" if a server dropped out', () =>
    assert.ok(faultsIn(judgeIncidents(answerWith(), TRUTH)).includes('false writes')));

  it('rejects a finding or a failed link in a story without a fault', () => {
    const healthy = {
      ...TRUTH,
      faults: [],
      commands: [],
      clients: [],
      modeChanges: { zk3: TRUTH.modeChanges.zk3 },
    };
    const problem = { ...FAULT, cause: { id: 'unknown/stall', servers: [] }, title: '', lines: [] };
    const logLines = [{ id: 'leader-lost-learner' }];
    assert.deepEqual(faultsIn(judgeIncidents(answerWith(), healthy)), []);
    assert.deepEqual(faultsIn(judgeIncidents(answerWith(problem), healthy)), ['false writes']);
    assert.deepEqual(faultsIn(judgeIncidents({ ...answerWith(), logLines }, healthy)), ['false outages']);
  });

  it('rejects advice that starts from a harmless job', () => {
    const steps = [{ words: 'Cron ran “heartbeat” came shortly before, so start there.' }];
    const recurrences = [
      { inCommon: [{ subject: 'cron ran “heartbeat”', at: cronLine(3) }], cause: { steps } },
    ];
    assert.deepEqual(faultsIn(judgeIncidents({ ...answerWith(RIGHT), recurrences }, TRUTH)), [
      'false before',
    ]);
  });
});

describe('the judge of a client that was frozen', () => {
  const truth = {
    ...TRUTH,
    faults: [{ name: 'client-freeze', servers: ['zk1'], ...FAULT }],
    commands: [command(1, 49_900, 'kill -CONT 70', 'repair'), command(2, 49_800, 'report')],
    gaps: { ...TRUTH.gaps, zk1: [] },
    modeChanges: { ...TRUTH.modeChanges, zk1: TRUTH.modeChanges.zk2 },
    clients: [client('zk1', { lostSessionAt: [50_500] }), client('zk2', { lostSessionAt: [50_500] })],
    disturbances: [],
  };
  const onResuming = {
    from: 50_000,
    to: 50_500,
    kind: 'session-disrupted',
    cause: { id: 'client-frozen/late', certainty: 'possible', servers: [] },
    clients: [{ name: 'agent on zk1', lostSession: true }],
    sessionsExpired: 1,
    lines: [],
    ...precededBy(1),
  };
  const falseIn = (change: object): string[] =>
    faultsIn(judgeIncidents(answerWith({ ...onResuming, ...change }), truth)).filter((verdict) =>
      verdict.startsWith('false'),
    );

  it('accepts the expiry during the freeze, and the command that ended it', () =>
    assert.deepEqual(falseIn({}), []));

  it('rejects more expiries than it had', () =>
    assert.deepEqual(falseIn({ sessionsExpired: 3 }), ['false sessions']));

  it('rejects another command', () => assert.deepEqual(falseIn(precededBy(2)), ['false before']));

  it('rejects both for another client', () =>
    assert.deepEqual(falseIn({ clients: [{ name: 'agent on zk2', lostSession: true }] }), [
      'false sessions',
      'false before',
    ]));
});

describe('the judge of Correlate', () => {
  const judge = (correlation: object, truth: object = TRUTH): string[] =>
    faultsIn(judgeCorrelation(correlation, { at: 35_000, fault: TRUTH.faults[0] }, answerWith(RIGHT), truth));

  it('accepts the right finding', () =>
    assert.deepEqual(judge({ incident: RIGHT, state: { writes: 'yes' } }), []));

  it('rejects a changed finding', () =>
    assert.deepEqual(judge({ incident: { ...RIGHT, sessionsExpired: 6 } }), ['false sessions']));

  it('misses the cause without a finding', () => assert.ok(judge({}).includes('absent cause')));

  it('rejects a quorum while writes had stopped', () =>
    assert.ok(judge({ state: { writes: 'yes' } }, withGap(25_000, 45_000)).includes('false writes')));
});
