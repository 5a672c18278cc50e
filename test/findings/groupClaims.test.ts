import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { javaConnects, kafkaLog } from '../support/clientLogs.ts';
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
import { dropsOut, logsWith, syslog, timeAt } from '../support/recurringDropouts.ts';

const firstWords = async (files: Files): Promise<string> => (await diagnose(files)).summary[0]?.words ?? '';

const fsync = (seconds: number, ms: number): string =>
  `${timeAt(seconds)} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;
const gc = (time: string, name: string, ms: number): string =>
  `[2026-03-02T${time}.000+0000][info][gc] GC(1) Pause ${name} (Allocation Failure) 900M->400M(1024M) ${ms}.000ms\n`;
const dropsLearner = (time: string, myid: number): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out
${time}.001 INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`;
const losesLeader = (time: string, exception = 'java.io.EOFException'): string =>
  `${time}.100 WARN Follower: Exception when following the leader\n${exception}\n${time}.110 INFO QuorumPeer: LOOKING`;

/** Server 1 notices 5 s late that the leader dropped it, and then logs `lines`. */
const stalled = (...lines: readonly string[]): Files =>
  ensemble({ 1: [losesLeader('10:01:15'), ...lines], 3: [dropsLearner('10:01:10', 1)] });

describe('repeated stalls in fsync', () => {
  const times = [300, 900, 1_300];
  const stalls = (at: number): string[] => [
    runs(timeAt(at - 8)),
    runs(timeAt(at - 4)),
    losesLeader(timeAt(at)),
    fsync(at + 1, 14_000),
    follows(timeAt(at + 2)),
  ];
  const drops = times.map((at) => dropsLearner(timeAt(at - 1), 1));
  const logs = {
    ...logsWith(times.flatMap(stalls), 3_600),
    'zk-3/zookeeper.log': serverLog(3, starts(timeAt(0)), leads(timeAt(2)), ...drops, runs(timeAt(3_600))),
    'zk-1/zoo.cfg': 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\n',
  };
  const fixWithJobAt = async (jobTimes: readonly number[]): Promise<string> => {
    const jobs = jobTimes.map((at) => [at - 14, 'CRON[7]: (root) CMD (/opt/ops/backup)'] as const);
    const { recurrences } = await diagnose({ ...logs, 'zk-1/messages': syslog(jobs) });
    return recurrences[0]?.cause.fix ?? '';
  };

  it('begin with the job that ran before each, and do not ask to look for one', async () => {
    const fix = await fixWithJobAt(times);
    assert.match(fix, /^Check what “cron: \/opt\/ops\/backup” does\. It ran before each of them\./);
    assert.doesNotMatch(fix, /such as a job/);
  });

  it('ask to look for a job if none ran before each', async () =>
    assert.match(await fixWithJobAt([300]), /^Check what else uses the disk.*such as a job/));
});

describe('slow fsyncs between unexplained dropouts', () => {
  const lines = [300, 900, 1_300, 2_400].flatMap((at) => [
    fsync(at - 120, 1_200),
    dropsOut(at),
    fsync(at + 90, 1_300),
  ]);

  it('come first, even if one of them is an incident', async () => {
    const { summary, recurrences } = await diagnose(
      logsWith([...lines, fsync(3_000, 14_000), dropsOut(3_000)], 3_600),
    );
    assert.match(summary[0]?.words ?? '', /^The disk of server 1 is probably slow\. 9 fsyncs/);
    assert.match(recurrences[0]?.cause.fix ?? '', /^The disk of server 1/);
  });

  it('come later if all are far below the timeout', async () => {
    assert.match(await firstWords(logsWith(lines, 3_600)), /^Server 1 dropped out 4 times/);
  });
});

describe('the cause of a dropout', () => {
  it('is the longest pause before the server rejoined', async () => {
    const titleWith = async (end: string): Promise<string | undefined> => {
      const log = gc('10:00:01', 'Young', 5) + gc('10:01:15', 'Young', 15_000) + gc(end, 'Full', 25_000);
      return (await diagnose({ ...stalled(follows('10:01:42')), 'zk-1/gc.log': log })).incidents[0]?.title;
    };
    assert.equal(await titleWith('10:01:41'), 'Full GC 25 s · server 1');
    assert.equal(await titleWith('10:02:10'), 'Young GC 15 s · server 1');
  });

  it('is not replaced by failed attempts to rejoin, unless they last', async () => {
    const causeAfter = async (count: number): Promise<string | undefined> => {
      const attempts = Array.from({ length: count }, (_, index) => 76 + 4 * index).flatMap((at) => [
        `${timeAt(at)} INFO QuorumPeer: FOLLOWING`,
        losesLeader(timeAt(at + 2), 'java.lang.NullPointerException'),
      ]);
      return (await diagnose(stalled(...attempts, follows(timeAt(76 + 4 * count))))).incidents[0]?.cause.id;
    };
    assert.equal(await causeAfter(3), 'frozen/process');
    assert.equal(await causeAfter(15), 'internal-error/following');
  });
});

describe('a sentence about a group', () => {
  it('names only the addresses that all its members have', async () => {
    const refused = (port: number, index: number): string[] => {
      const [lost, tried, back] = [0, 1, 3].map((seconds) => timeAt(300 * (index + 1) + seconds));
      return [
        `${lost} Unable to read additional data from server sessionid 0x100007a1b2c0010, likely server has closed socket`,
        `${tried} Opening socket connection to server zk1/10.0.0.1:${port}.`,
        `${tried} Socket error occurred: zk1/10.0.0.1:${port}: Connection refused`,
        `${back} Session establishment complete on server zk1/10.0.0.1:${port}, session id = 0x100007a1b2c0010, negotiated timeout = 6000`,
      ];
    };
    const log = kafkaLog(
      javaConnects('10:01:00', '0x100007a1b2c0010'),
      ...[2181, 2181, 2181, 2281].flatMap(refused),
    );
    const { problems } = await diagnose({ 'mq1/server.log': log });
    assert.deepEqual(
      problems.map(({ words, count }) => [/:(2\d81)/.exec(words)?.[1], count]),
      [
        ['2181', 3],
        ['2281', 1],
      ],
    );
  });

  it('names every limit that was reached', async () => {
    const refusal = (limit: number): string[] => [
      `10:02:00 WARN NIOServerCnxnFactory: Too many connections from /10.0.0.9 - max is ${limit}`,
    ];
    assert.match(
      await firstWords(ensemble({ 1: refusal(60), 2: refusal(200) })),
      /maxClientCnxns \(60\/200\)/,
    );
  });

  it("does not give all servers the length of one's fsync", async () => {
    const stalls = (ms: number): string[] => [losesLeader('10:01:13'), fsync(75, ms), follows('10:01:17')];
    assert.match(
      await firstWords(
        ensemble({
          1: stalls(14_000),
          2: stalls(12_000),
          3: [dropsLearner('10:01:12', 1), dropsLearner('10:01:13', 2)],
        }),
      ),
      /^Servers 1 and 2 stalled in fsync, server 1 for 14 s/,
    );
  });
});

describe('a claim of absence', () => {
  it('needs a GC log that did not end long before', async () => {
    const busy = Array.from({ length: 200 }, (_, index) => gc(timeAt(index + 1), 'Young', 5)).join('');
    const files = {
      ...logsWith([losesLeader('10:50:15'), follows('10:50:16')], 3_600),
      'zk-3/zookeeper.log': serverLog(
        3,
        starts('10:00:00'),
        leads('10:00:02'),
        dropsLearner('10:50:10', 1),
        runs('11:00:00'),
      ),
    };
    const suspectsWith = async (gcLog: string): Promise<string> =>
      (await diagnose({ ...files, 'zk-1/gc.log': gcLog })).incidents[0]?.words ?? '';
    assert.match(await suspectsWith(busy), /its host, a GC pause, a blocked/);
    assert.match(await suspectsWith(busy + gc('10:55:00', 'Young', 5)), /its host, a blocked/);
  });

  it('is not made about writes long before the other logs begin', async () => {
    const failed = `09:45:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
09:45:00.003 ERROR QuorumPeerMain: Invalid config, exiting abnormally
java.lang.IllegalArgumentException: myid file is missing`;
    const files = ensemble();
    const { incidents } = await diagnose({
      ...files,
      'zk-1/zookeeper.log': serverLog(1, failed) + (files['zk-1/zookeeper.log'] ?? ''),
    });
    assert.deepEqual([incidents[0]?.quorumUnknown, incidents[0]?.noWritesMs], [true, 0]);
  });
});
