import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { gcLogUntil } from '../support/clientLogs.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

async function correlate(time: string, files: Files): Promise<Correlation> {
  const args = ['correlate', '.', '--json', '--zone', 'UTC', '--at', `2026-03-02T${time}Z`];
  return JSON.parse((await runCli(args, { cwd: new LogFolder(files).path })).out) as Correlation;
}

const frozenAt = async (time: string, files: Files): Promise<(number | undefined)[] | undefined> =>
  (await correlate(time, files)).still?.map(({ myid }) => myid);

const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';

const dropsLearner = (time: string, myid: number, exception = TIMED_OUT): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${exception}
${time}.001 INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`;

const losesLeader = (time: string, exception = 'java.io.EOFException'): string =>
  `${time} WARN Follower: Exception when following the leader\n${exception}\n${time}.010 INFO QuorumPeer: LOOKING`;

/** Logs in which the leader drops server 1 at 10:01:10, and server 1 notices at 10:01:15. */
const dropped = (before: readonly string[] = [], exception?: string): Files =>
  ensemble({
    1: [...before, losesLeader('10:01:15', exception), follows('10:01:16')],
    3: [dropsLearner('10:01:10', 1)],
  });

const gcLine = (time: string, text: string): string => `[2026-03-02T${time}+0000][info][gc] ${text}\n`;
const fullGc = (end: string, ms: number): string =>
  gcLine(end, `GC(7) Pause Full (Allocation Failure) 900M->400M(1024M) ${ms}.000ms`);
const gcLog = (...lines: readonly string[]): string =>
  [gcLine('10:00:00.000', 'Using G1'), fullGc('10:00:30.000', 5), ...lines, fullGc('10:04:59.000', 5)].join(
    '',
  );

describe('a server that drops out', () => {
  const longGc = gcLog(fullGc('10:01:15.000', 15_000));

  it('was paused by a long GC in its own GC log, but not by one in the log of another JVM', async () => {
    await checkDiagnosis(
      'jvm-pause/gc',
      { ...dropped(), 'zk-1/gc-kafka01.log': longGc },
      { certainty: 'proven', servers: [1], words: /paused for 15 s \(Full GC\)/, evidence: /Full GC/ },
    );
    await checkNoDiagnosis('jvm-pause/gc', { ...dropped(), 'zk-1/kafkaServer-gc.log': longGc });
  });

  it('was paused for the sum of two GCs in a row', () => {
    const young = gcLine(
      '10:01:06.000',
      'GC(6) Pause Young (Allocation Failure) 900M->900M(1024M) 6000.000ms',
    );
    return checkDiagnosis(
      'jvm-pause/gc',
      { ...dropped(), 'zk-1/gc.log': gcLog(young, fullGc('10:01:15.000', 9_000)) },
      { certainty: 'proven', words: /paused for 15 s/, evidence: /Full GC/ },
    );
  });

  it('may have paused even if the GC log of another JVM shows no pause', async () => {
    const { gc } = await correlate('10:03:00', { ...dropped(), 'zk-1/kafkaServer-gc.log': gcLog() });
    assert.equal(gc?.find(({ node }) => node === 'zk-1')?.verdict, 'unknown');
  });

  it('was paused by an allocation stall only if that hit a thread such as QuorumPeer', async () => {
    const stalled = (thread: string): Files => ({
      ...dropped(),
      'zk-1/gc.log': gcLog(gcLine('10:01:15.000', `Allocation Stall (${thread}) 15000.000ms`)),
    });
    await checkDiagnosis('jvm-pause/gc', stalled('QuorumPeer[myid=1](plain=0.0.0.0:2181)(secure=disabled)'), {
      certainty: 'proven',
      words: /allocation stall of the thread “QuorumPeer\[myid=1\]/,
      evidence: /Allocation Stall/,
      fix: /ZGC keeps up/,
    });
    await checkNoDiagnosis('jvm-pause/gc', stalled('qtp1-31'));
  });

  it('was paused by a GC that only JvmPauseMonitor reports', async () => {
    const monitored = (gc: string): Files =>
      dropped([
        `10:01:14.990 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 14000 ms, total pause: info level: 0, warn level: 1 \n${gc}`,
      ]);
    await checkDiagnosis(
      'jvm-pause/gc',
      monitored("GC pool 'Copy' had collection(s): count=1 time=13900ms"),
      {
        certainty: 'proven',
        words: /paused for 14 s/,
        evidence: /Detected pause/,
      },
    );
    await checkNoDiagnosis('jvm-pause/gc', monitored('No GCs detected'));
  });

  it('may have paused if its GC log begins only later', async () => {
    const expected = { certainty: 'possible', evidence: /Read timed out/ } as const;
    const later = gcLine('10:03:00.000', 'Using G1') + fullGc('10:04:00.000', 5);
    await checkDiagnosis(
      'frozen/process',
      { ...dropped(), 'zk-1/gc.log': later },
      { ...expected, words: /its host, a GC pause, a blocked/ },
    );
    await checkDiagnosis(
      'frozen/process',
      { ...dropped(), 'zk-1/gc.log': gcLog() },
      { ...expected, words: /its host, a blocked/ },
    );
  });

  it('is said to have logged nothing if only its silence shows a freeze', async () => {
    await checkDiagnosis('frozen/process', dropped(), {
      certainty: 'possible',
      servers: [1],
      words: /logged nothing for 14\.5 s, while others waited for it\..* Possible causes: a freeze/,
      evidence: /Read timed out/,
    });
    const { still, gc } = await correlate('10:01:10', dropped());
    assert.match(still?.[0]?.words ?? '', /^server 1 did not respond for/);
    assert.match(gc?.[0]?.words ?? '', /^did not respond for/);
  });

  it('did not freeze if it logged while the leader waited, or timed out itself', async () => {
    await checkNoDiagnosis('frozen/process', dropped([runs('10:01:09')]));
    assert.deepEqual(await frozenAt('10:01:10', dropped([runs('10:01:09')])), []);
    assert.deepEqual(await frozenAt('10:01:10', dropped([], TIMED_OUT)), []);
    const lossy = ensemble({
      1: [losesLeader('10:01:24', TIMED_OUT), follows('10:01:25')],
      3: [dropsLearner('10:01:10', 1)],
    });
    await checkNoDiagnosis('frozen/process', lossy);
  });

  it('froze with its leader if commands had queued up, but not if a script polls it quickly', async () => {
    const polledAgainAt = (time: string): Files =>
      ensemble({
        1: [losesLeader('10:01:10', TIMED_OUT), runs('10:01:10.100'), runs(time), follows('10:01:12')],
        3: [dropsLearner('10:01:10', 1)],
      });
    assert.deepEqual((await frozenAt('10:01:05', polledAgainAt('10:01:10.110')))?.length, 2);
    await checkNoDiagnosis('frozen/process', polledAgainAt('10:01:10.350'));
  });

  it('did not freeze while it received a snapshot', async () => {
    const syncing = ensemble({
      1: [
        losesLeader('10:00:48'),
        '10:00:49 INFO QuorumPeer: FOLLOWING',
        '10:00:50 INFO Learner: Getting a snapshot from leader 0x100000200',
        losesLeader('10:01:15'),
        follows('10:01:16'),
      ],
      3: [dropsLearner('10:01:10', 1)],
    });
    assert.deepEqual(await frozenAt('10:01:10', syncing), []);
  });

  it('does not imply a leader freeze if the clients of a busy leader fall silent with it', async () => {
    const everySecond = (from: number, count: number): string[] =>
      Array.from({ length: count }, (_, index) =>
        runs(new Date(Date.UTC(2026, 2, 2, 10, 0, from + index)).toISOString().slice(11, 19)),
      );
    const busy = ensemble({
      1: [losesLeader('10:01:15'), follows('10:01:16')],
      3: [...everySecond(3, 57), dropsLearner('10:01:10', 1), ...everySecond(71, 200)],
    });
    assert.deepEqual(await frozenAt('10:01:10', busy), [1]);
  });

  it('does not imply a leader freeze if the leader kept another follower', async () => {
    const cut = ensemble({ 1: [losesLeader('10:01:10', TIMED_OUT), follows('10:01:30')] });
    assert.deepEqual(await frozenAt('10:01:10', cut), []);
  });
});

describe('a connection to the quorum port that ends', () => {
  const titles = async (myid: number): Promise<string> => {
    const files = ensemble({ 3: [dropsLearner('10:01:10', myid, 'java.io.EOFException')] });
    return ((await correlate('10:01:11', files)).highlights ?? []).map(({ title }) => title).join('\n');
  };

  it('counts as a lost learner only if the connection came from a learner', async () => {
    assert.match(await titles(1), /lost its connection to server 1/);
    assert.doesNotMatch(await titles(0), /lost its connection/);
  });
});

describe('slow pings', () => {
  /** A ping payload with two session ids. Their halves are swapped, so their Java hash codes collide. */
  const sessions = Buffer.from('0100000102000002' + '00007530' + '0200000201000001' + '00007530', 'hex');
  const slow = (ms: number): Files =>
    dropped([
      `10:01:14.900 WARN Learner: Learner ping writePacket() takes 0ms, data len: 24, view: 0ms, data: ${sessions.toString('base64')}`,
      `10:01:14.950 WARN Follower: Follower ping() takes ${ms}`,
    ]);

  it('explain why a follower dropped out, unless a GC made them slow', async () => {
    await checkDiagnosis('slow-ping/follower', slow(14_000), {
      certainty: 'likely',
      servers: [1],
      words: /slow ping replies \(up to 14 s\).* 2 of its session ids have colliding hash codes/,
      evidence: /ping\(\) takes 14000/,
      fix: /hash code/,
    });
    await checkNoDiagnosis('slow-ping/follower', slow(3));
    await checkNoDiagnosis('slow-ping/follower', {
      ...slow(400),
      'zk-1/gc.log': gcLog(fullGc('10:01:14.940', 380)),
    });
  });

  it('do not explain why several followers lose the leader at once', async () => {
    const lost = '10:01:15 WARN Follower: Exception when following the leader\njava.io.EOFException';
    const slowOne = {
      'zk-1/zookeeper.log': serverLog(1, '10:01:14.950 WARN Follower: Follower ping() takes 900', lost),
    };
    await checkDiagnosis('slow-ping/follower', slowOne, {
      certainty: 'possible',
      servers: [1],
      words: /slow ping/,
      evidence: /takes 900/,
    });
    await checkNoDiagnosis('slow-ping/follower', { ...slowOne, 'zk-2/zookeeper.log': serverLog(2, lost) });
  });
});

describe('pauses that cause no outage', () => {
  const reported = (times: readonly string[], gc = 'No GCs detected'): Files =>
    ensemble({
      2: times.map(
        (time) =>
          `${time} INFO JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 1200 ms, total pause: info level: 1, warn level: 0 \n${gc}`,
      ),
    });
  const frequent = ['10:02:10', '10:02:13', '10:02:15', '10:02:19', '10:02:22', '10:02:24'];
  const inGc = "GC pool 'G1 Young Generation' had collection(s): count=1 time=1150ms";

  it('may be CPU starvation if they are frequent and no GC ran', async () => {
    await checkDiagnosis('cpu-starved/short-pauses', reported(frequent), {
      certainty: 'possible',
      servers: [2],
      words: /froze 6 times without a GC.*too little CPU/,
      evidence: /Detected pause/,
    });
    await checkNoDiagnosis('cpu-starved/short-pauses', reported(frequent, inGc));
    const infrequent = ['10:00:40', '10:01:30', '10:02:20', '10:03:10', '10:04:00', '10:04:50'];
    await checkNoDiagnosis('cpu-starved/short-pauses', reported(infrequent));
  });

  it('are a GC problem if they are frequent or long', async () => {
    const expected = { certainty: 'proven', servers: [2] } as const;
    await checkDiagnosis('jvm-pause/without-outage', reported(frequent, inGc), {
      ...expected,
      words: /GC paused server 2 6 times/,
      evidence: /Detected pause/,
    });
    const once = (ms: number): Files => ({ ...ensemble(), 'zk-2/gc.log': gcLog(fullGc('10:02:00.000', ms)) });
    await checkDiagnosis('jvm-pause/without-outage', once(6_000), {
      ...expected,
      words: /A GC paused server 2 for 6 s/,
      evidence: /Full GC/,
    });
    await checkNoDiagnosis('jvm-pause/without-outage', once(900));
    const withOutage = { ...dropped(), 'zk-1/gc.log': gcLog(fullGc('10:01:15.000', 15_000)) };
    await checkNoDiagnosis('jvm-pause/without-outage', withOutage);
  });
});

describe('servers whose logs are silent together', () => {
  const poll = (time: string, port: number): string =>
    `${time} INFO NIOServerCnxn: Processing srvr command from /10.0.0.9:${port}`;
  /** All servers log at 10:00:50, and then nothing until every timeout fires at 10:01:15. */
  const allSilent = (queued: readonly string[]): Files =>
    ensemble({
      1: [poll('10:00:50', 1), losesLeader('10:01:15', TIMED_OUT), ...queued, follows('10:01:16')],
      2: [poll('10:00:50', 1), losesLeader('10:01:15', TIMED_OUT), follows('10:01:16')],
      3: [
        poll('10:00:50', 1),
        dropsLearner('10:01:15', 1),
        dropsLearner('10:01:15', 2).replaceAll('10:01:15.001', '10:01:15.002'),
        '10:01:15.400 INFO QuorumPeer: LOOKING',
        leads('10:01:16', 2),
      ],
    });

  it('froze if monitoring commands had queued up', async () => {
    const files = allSilent([poll('10:01:15.050', 2), poll('10:01:15.060', 3)]);
    await checkDiagnosis('frozen/process', files, {
      certainty: 'likely',
      words:
        /^Server 3 \(leader\) and servers 1 and 2 probably paused or froze for up to about 25 s.* no writes were possible for 26\.3 s/,
      evidence: /srvr/,
      fix: /^Find what servers 1, 2 and 3 share/,
    });
  });

  it('are not reported as frozen if no monitoring commands had queued up', () =>
    checkNoDiagnosis('frozen/process', allSilent([poll('10:01:15.050', 2)])));

  it('do not include a quiet leader that dropped the frozen follower in time', () =>
    checkDiagnosis(
      'frozen/process',
      ensemble({
        1: [poll('10:00:50', 1), losesLeader('10:01:40'), follows('10:01:41')],
        3: [poll('10:00:50', 1), dropsLearner('10:01:00', 1), poll('10:01:40.050', 2)],
      }),
      {
        certainty: 'possible',
        servers: [1],
        words: /^Server 1 logged nothing .* ZooKeeper kept its quorum/,
        evidence: /srvr/,
      },
    ));

  it('froze if a third server timed out long before, even if the leader keeps its role', () =>
    checkDiagnosis(
      'frozen/process',
      ensemble({
        1: [poll('10:00:50', 1), losesLeader('10:01:15'), follows('10:01:16')],
        2: [losesLeader('10:01:00', TIMED_OUT), follows('10:01:16')],
        3: [poll('10:00:50', 1), dropsLearner('10:01:15', 1)],
      }),
      {
        certainty: 'likely',
        words:
          /^Server 3 \(leader\) and server 1 probably paused or froze for up to about 24\.5 s.* possible for 25\.8 s/,
        evidence: /timed out/,
      },
    ));
});

it('two fsyncs are a possible disk stall if one outlasts the timeout, but a single one may be a freeze', async () => {
  const fsync = (time: string, ms: number): string =>
    `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:3 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;
  const long = fsync('10:01:30', 14_000);
  await checkDiagnosis('disk/slow-fsync', ensemble({ 3: [long, fsync('10:01:40', 4_000)] }), {
    certainty: 'possible',
    words: /2 fsyncs on server 3 took 1 s or more, the longest 14 s/,
    evidence: /14000ms/,
  });
  await checkNoDiagnosis('disk/slow-fsync', ensemble({ 3: [long] }));
});

describe('a leader that pauses for longer than the timeout', () => {
  const at = (ms: number): string => new Date(Date.UTC(2026, 2, 2, 10, 2) + ms).toISOString().slice(11, 23);

  it('is not cut off, however late it steps down', async () => {
    for (const lateMs of [500, 2_900, 3_500, 4_900, 5_500, 9_000]) {
      const files = ensemble({
        1: [losesLeader('10:01:59', TIMED_OUT), follows('10:02:00')],
        2: [losesLeader('10:01:59', TIMED_OUT), leads('10:02:00', 2)],
        3: [
          runs('10:01:39'),
          `10:02:00.010 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}`,
          '10:02:00.011 INFO LearnerHandler: Synchronously closing socket to learner 1.',
          `${at(lateMs)} INFO QuorumPeer: LOOKING`,
          follows('10:02:10'),
        ],
      });
      const { incidents, problems } = await diagnose({ ...files, 'zk-3/gc.log': gcLogUntil('10:02:00') });
      assert.deepEqual(
        [...incidents, ...problems].map(({ cause }) => cause.id),
        ['jvm-pause/gc'],
        `${lateMs} ms late`,
      );
    }
  });
});
