import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { randomInt, seeded } from '../log/random.ts';
import { FIRST_SESSION, hbaseLog, serversWithSessions } from '../support/clientLogs.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  leads,
} from '../support/diagnosis.ts';
import { accepts, dropsFollower, followerPauses, looks, losesLeader } from '../support/faults.ts';

/** Formats a number of ms after 10:01:00. */
const at = (ms: number): string => new Date(Date.UTC(2026, 2, 2, 10, 1) + ms).toISOString().slice(11, 23);

const SHUTDOWN = [
  'INFO Follower: shutdown called',
  'INFO ZooKeeperServer: shutting down',
  'INFO FollowerRequestProcessor: Shutting down',
  'INFO CommitProcessor: Shutting down',
  'INFO FinalRequestProcessor: shutdown of request processor complete',
  'INFO QuorumPeer: LOOKING',
];

/** The leader drops server 1 at 10:01:00. That server notices it 2 s later, and shuts down with some gaps. */
function dropout(gapsMs: readonly number[], ...otherLines: string[]): Files {
  let ms = 2_000;
  const steps = SHUTDOWN.map((step, index) => `${at((ms += gapsMs[index] ?? 1))} ${step}`);
  const own = [
    `${at(2_000)} WARN Follower: Exception when following the leader\njava.io.EOFException`,
    ...steps,
  ];
  const timeout = `${at(0)} ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open
java.net.SocketTimeoutException: Read timed out`;
  return ensemble({
    1: [...[...own, ...otherLines].sort(), follows('10:01:50')],
    3: [accepts(1), timeout, dropsFollower(at(1), 1)],
  });
}

const withCommands = (files: Files, ...commands: string[]): Files => ({
  ...files,
  'zk-1/secure': commands
    .map(
      (command, index) =>
        `Mar  2 10:00:${20 + index} zk-1 sudo:    admin : TTY=pts/1 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/${command}\n`,
    )
    .join(''),
});

const QUOTA = 'systemctl set-property zookeeper CPUQuota=2%';
const SLOW = [1, 3_000, 5_000, 2_000];

/** Gives the lines of server 1 during its shutdown to several threads, in turns. */
function inThreads(files: Files, threads: readonly string[]): Files {
  let count = 0;
  const log = files['zk-1/zookeeper.log']?.replaceAll(
    '[main:NIOServerCnxn',
    () => `[${threads[count++ % threads.length]}:NIOServerCnxn`,
  );
  return { ...files, 'zk-1/zookeeper.log': log ?? '' };
}

const probe = (ms: number): string =>
  `${at(ms)} INFO NIOServerCnxn: Processing ruok command from /10.0.0.9:40000`;

describe('a server with too little CPU', () => {
  it('is named from slow steps and the command that set its quota', () =>
    checkDiagnosis('cpu-starved/throttled', withCommands(dropout(SLOW), QUOTA), {
      certainty: 'likely',
      servers: [1],
      words:
        /Server 1 probably got too little CPU time\. It needed 5 s for a step .* limited it to 2% of one core/,
      evidence: /CPUQuota=2%/,
      command: /nr_throttled/,
    }));

  it('is not named if that quota was lifted, is large, or is that of another unit', async () => {
    for (const commands of [
      [QUOTA, 'systemctl set-property zookeeper CPUQuota='],
      ['systemctl set-property zookeeper CPUQuota=400%'],
      ['systemctl set-property backup CPUQuota=2%'],
    ])
      await checkNoDiagnosis('cpu-starved/throttled', withCommands(dropout(SLOW), ...commands));
  });

  it('is suspected if its quota was set just as it stalled, and not if that was later', async () => {
    const wordsWith = async (stalledAtMs: number): Promise<string> => {
      const [lostAt, resumedAt] = [at(stalledAtMs + 10_000), at(stalledAtMs + 14_000)];
      const electedAt = at(stalledAtMs + 10_500);
      const files = ensemble({
        1: [losesLeader(lostAt), follows(electedAt)],
        2: [losesLeader(lostAt), leads(electedAt, 2)],
        3: [
          accepts(1),
          accepts(2),
          probe(stalledAtMs),
          dropsFollower(resumedAt, 1),
          looks(resumedAt),
          follows(at(stalledAtMs + 15_000)),
        ],
      });
      const secure = withCommands({}, QUOTA)['zk-1/secure']?.replace('zk-1', 'zk-3') ?? '';
      return (await diagnose({ ...files, 'zk-3/secure': secure })).incidents[0]?.words ?? '';
    };
    // The command runs 40 s before 10:01:00.
    assert.match(await wordsWith(-40_000), /limited it to 2% of one core/);
    assert.doesNotMatch(await wordsWith(-48_000), /limited it/);
  });

  it('is only a possible cause with one sign, and the first step tests it', async () => {
    const { incidents } = await diagnose(dropout(SLOW));
    assert.notEqual(incidents[0]?.cause.id, 'cpu-starved/throttled');
    assert.match(incidents[0]?.words ?? '', /It may have had too little CPU time/);
    assert.match(incidents[0]?.cause.steps?.[0]?.command ?? '', /nr_throttled/);
  });

  it('is named from slow steps and bursts at any one phase, and not if the phases differ', async () => {
    const random = seeded(159);
    for (let trial = 0; trial < 5; trial++) {
      const phase = randomInt(random, 0, 99);
      const periods = Array.from(
        { length: 8 },
        (_, index) => 14_000 + 2_000 * index + 100 * randomInt(random, 0, 9),
      );
      const causeOf = async (times: number[]): Promise<string | undefined> => {
        const files = inThreads(dropout(SLOW, ...times.map(probe)), [
          'NIOWorker-1',
          'SyncThread',
          'WorkerSender',
        ]);
        return (await diagnose(files)).incidents[0]?.cause.id;
      };
      assert.equal(await causeOf(periods.map((ms) => ms + phase)), 'cpu-starved/throttled');
      assert.notEqual(await causeOf(periods.map((ms, index) => ms + 23 * index)), 'cpu-starved/throttled');
    }
  });

  it('is named if it stalls again just after a freeze, and a command set its quota', async () => {
    const frozenThen = (gapMs: number): Files => dropout([1, 1, 1, 1, 1, gapMs], probe(-10_000));
    const random = seeded(1591);
    for (let trial = 0; trial < 3; trial++) {
      const { incidents } = await diagnose(withCommands(frozenThen(randomInt(random, 3_000, 9_000)), QUOTA));
      assert.equal(incidents[0]?.cause.id, 'cpu-starved/throttled');
      assert.match(incidents[0].words, /resumed for only a moment/);
    }
    await checkNoDiagnosis('cpu-starved/throttled', frozenThen(5_000));
    await checkNoDiagnosis('cpu-starved/throttled', withCommands(frozenThen(1_000), QUOTA));
  });

  it('is suspected by a client that it did not answer, if a command set its quota', async () => {
    const client = hbaseLog(
      `10:01:00.000 Session establishment complete on server zk-1/10.0.0.1:2181, session id = ${FIRST_SESSION}, negotiated timeout = 6000`,
      `10:02:00.000 Client session timed out, have not heard from server in 4001ms for session id ${FIRST_SESSION}`,
      '10:02:00.500 Opening socket connection to server zk-2/10.0.0.2:2181.',
      `10:02:00.510 Session establishment complete on server zk-2/10.0.0.2:2181, session id = ${FIRST_SESSION}, negotiated timeout = 6000`,
    );
    const files = { ...serversWithSessions(), 'app/client.log': client };
    const [problem] = (await diagnose(withCommands(files, QUOTA))).problems;
    assert.match(problem?.words ?? '', /It may have had too little CPU time/);
    assert.doesNotMatch((await diagnose(files)).problems[0]?.words ?? '', /CPU time/);
  });

  it('is not suspected for the regular lines of one thread', async () => {
    const times = Array.from({ length: 10 }, (_, index) => 5_000 + 2_000 * index);
    const { incidents } = await diagnose(dropout([], ...times.map(probe)));
    assert.doesNotMatch(incidents[0]?.words ?? '', /CPU time/);
  });
});

describe('a slow fsync', () => {
  const withFsync = (endMs: number, lengthMs: number, gapsMs: number[] = []): Files =>
    dropout(
      gapsMs,
      probe(-1_000),
      `${at(endMs)} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took ${lengthMs}ms which will adversely effect operation latency.`,
    );
  const causeOf = async (files: Files): Promise<string> => {
    const [incident] = (await diagnose(files)).incidents;
    assert.ok(incident);
    const movesData = incident.cause.steps?.some(({ words }) => /faster volume/.test(words));
    return `${incident.cause.id} ${incident.cause.certainty}${movesData ? ', moves data' : ''}`;
  };

  it('is proven if it began when the leader last heard from the server', async () =>
    assert.equal(await causeOf(withFsync(1_900, 12_000)), 'disk/slow-fsync proven, moves data'));

  it('is only possible if it began later', async () =>
    assert.equal(await causeOf(withFsync(6_000, 12_000)), 'disk/slow-fsync possible'));

  it('is only possible if other work was as slow', async () =>
    assert.equal(await causeOf(withFsync(1_900, 12_000, SLOW)), 'disk/slow-fsync possible'));
});

describe('a GC that got almost no CPU time', () => {
  const causeOf = async (kind: string, userS: number): Promise<string> => {
    const prefix = '[2026-03-02T10:02:00.000+0000][120.000s][info]';
    const gcLog = `${prefix}[gc] GC(3) Pause ${kind} (Allocation Failure) 900M->100M(1000M) 20000.000ms
${prefix}[gc,cpu] GC(3) User=${userS.toFixed(2)}s Sys=0.00s Real=20.00s
`;
    const [incident] = (await diagnose({ ...followerPauses, 'zk-1/gc.log': gcLog })).incidents;
    assert.match(incident?.words ?? '', /^Server 1 paused for 20 s/);
    return `${incident?.cause.id} ${incident?.cause.certainty}`;
  };

  it('is only a possible cause, unless it was a full GC', async () => {
    assert.equal(await causeOf('Young', 0.02), 'jvm-pause/gc possible');
    assert.equal(await causeOf('Young', 19), 'jvm-pause/gc proven');
    assert.equal(await causeOf('Full', 0.02), 'jvm-pause/gc proven');
  });
});
