import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import { javaConnects, kafkaLog } from '../../support/clientLogs.ts';
import {
  type AnyFiles,
  diagnose,
  ensemble,
  follows,
  leads,
  serverLog,
  starts,
} from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { randomFrom } from '../../support/noisyLogs.mjs';
import { runCli } from '../../support/terminal.ts';
import { snapshotIn } from './support.ts';

const START = Date.parse('2026-03-02T10:00:00Z');
const timeAt = (ms: number): string => new Date(START + ms).toISOString().slice(11, 23);
const fsync = (ms: number): string =>
  `WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;

type Messages = Record<string, readonly [search: RegExp, write: (number: number) => string]>;

const OF_SERVERS: Messages = {
  'fsync-slow': [/fsync-ing/, fsync],
  'session-expired': [
    /Expiring session/,
    (id) => `INFO ZooKeeperServer: Expiring session 0x1000000${id}0000, timeout of 6000ms exceeded`,
  ],
  'peer-unreachable': [
    /Cannot open channel/,
    () =>
      'WARN QuorumCnxManager: Cannot open channel to 3 at election address /10.0.0.3:3888\njava.net.ConnectException: Connection refused',
  ],
  'leader-lost-learner/timeout': [
    /Read timed out/,
    () =>
      'ERROR LearnerHandler: Unexpected exception in LearnerHandler:\njava.net.SocketTimeoutException: Read timed out',
  ],
  'leader-lost-learner': [
    /EOFException/,
    () => 'ERROR LearnerHandler: Unexpected exception in LearnerHandler:\njava.io.EOFException',
  ],
  'too-many-connections': [
    /Too many connections/,
    () => 'WARN NIOServerCnxnFactory: Too many connections from /10.0.0.7 - max is 60',
  ],
  'disk-full': [
    /Purge failed/,
    () =>
      'WARN PurgeTask: Purge failed\njava.io.IOException: No space left on device\nCaused by: java.io.IOException: No space left on device',
  ],
};
const OF_CLIENTS: Messages = {
  'client-timeout': [
    /not heard/,
    (ms) => `Client session timed out, have not heard from server in ${ms}ms for session id 0x0`,
  ],
  'client-refused': [/Socket error/, () => 'Socket error occurred: zk1/10.0.0.1:2181: Connection refused'],
  'client-disk-full': [/Append failed/, () => 'Append failed\njava.io.IOException: No space left on device'],
};

/** Returns random records, and files that have them with rotations, compression, a copy and an overlap. */
function collect(seed: number): { records: string[]; files: AnyFiles; texts: Record<string, string> } {
  const random = randomFrom(seed);
  const records: string[] = [];
  const texts: Record<string, string> = {};
  for (const myid of [0, 1, 2]) {
    const messages = Object.values(myid ? OF_SERVERS : OF_CLIENTS);
    let at = 10_000 + myid;
    const own = Array.from({ length: 120 }, (_, index) => {
      at += 3 * (1 + random(random(3) ? 60 : 3_000));
      const text = messages[random(messages.length)]?.[1](1_000 + ((index * 37) % 120) * 3 + myid);
      return myid ? serverLog(myid, `${timeAt(at)} ${text}`) : kafkaLog(`${timeAt(at)} ${text}`);
    });
    records.push(...own);
    const head = myid
      ? serverLog(myid, starts('10:00:00'), (myid === 1 ? leads : follows)('10:00:02'))
      : kafkaLog(javaConnects('10:00:05'));
    const [name, first, second] = [
      myid ? `zk-${myid}/zookeeper` : 'app/server',
      20 + random(30),
      70 + random(30),
    ];
    texts[`${name}.log.2${random(2) ? '.gz' : ''}`] = head + own.slice(0, first).join('');
    texts[`${name}.log.1`] = own.slice(first, second).join('');
    texts[`${name}.log`] = own.slice(second - 15 * random(2)).join('');
    if (random(2)) texts[`${name}.out`] = head + own.slice(0, 30 + random(90)).join('');
    if (random(2)) texts[`${name} (1).log`] = texts[`${name}.log`] ?? '';
  }
  const files = Object.entries(texts).map(
    ([name, text]) => [name, name.endsWith('.gz') ? gzipSync(text) : text] as const,
  );
  return { records, texts, files: Object.fromEntries(files) };
}

const instantOf = (record = ''): number => Date.parse(`${/2026-.{18}/.exec(record)?.[0].replace(',', '.')}Z`);
const durationOf = (record: string): number => Number(/(?:took|server in) (\d+)ms/.exec(record)?.[1] ?? 0);

describe('the counted log lines', () => {
  for (const seed of [1, 2, 3, 4])
    it(`equal a plain recount, with rotations and copies (seed ${seed})`, async () => {
      const { records, files, texts } = collect(seed);
      const { logLines = [] } = await diagnose(files, ['--zone', 'UTC']);
      assert.equal(logLines.find(({ id }) => id === 'start-attempts')?.count, 2);
      for (const [id, [search]] of Object.entries({ ...OF_SERVERS, ...OF_CLIENTS })) {
        const found = records.filter((record) => search.test(record)).sort();
        const worst = found.toSorted((a, b) => durationOf(a) - durationOf(b)).at(-1) ?? '';
        const {
          count,
          from,
          to,
          worstMs = 0,
          atLeast,
          line,
        } = logLines.find((row) => row.id === id) ?? assert.fail(id);
        assert.deepEqual(
          [id, count, from, to, worstMs, atLeast],
          [id, found.length, instantOf(found[0]), instantOf(found.at(-1)), durationOf(worst), undefined],
        );
        const name = /(?:zk-\d|app)\/[^/!#?]+/.exec(decodeURIComponent(line.uri))?.[0] ?? '';
        assert.ok(worst.split('\n').includes(texts[name]?.split('\n')[line.line - 1] ?? '?'), id);
      }
    });

  it('open as exactly those lines in All Logs', async () => {
    const { files } = collect(7);
    const snapshot = await snapshotIn(new LogFolder(files));
    for (const counted of (await diagnose(files)).logLines ?? []) {
      const { rows } = await allLogs(snapshot, { filter: { counted } });
      assert.equal(
        rows.reduce((sum, { flood }) => sum + (flood?.count ?? 1), 0),
        counted.count,
        counted.id,
      );
    }
  });

  it('name no writer of a log that several servers share', async () => {
    const lines = [1, 2, 1, 2].map((myid, at) =>
      serverLog(myid, starts(`10:0${at}:00`), `10:0${at}:30 ${fsync(2_000)}`),
    );
    const { logLines = [] } = await diagnose({ 'zookeeper.out': lines.join('') });
    assert.equal(logLines[0]?.count, 4);
    assert.match(logLines[0].loggedBy, /^$|1 and 2/);
  });

  it('are marked if a limit left some out, but not in a period after those', async () => {
    const files = ensemble({
      1: Array.from(
        { length: 6_000 },
        (_, index) => `${timeAt(60_000 + 10 * index)} ${OF_SERVERS['too-many-connections']?.[1](0)}`,
      ),
    });
    assert.match(await textOf(files, '--all'), /\nToo many connections \| ≥ 5\d{3} /);
    assert.match(
      await textOf(files, '--all', '--from', '2026-03-02T10:01:50Z'),
      /\nToo many connections \| 1000 /,
    );
  });
});

async function textOf(files: AnyFiles, ...options: string[]): Promise<string> {
  const { out } = await runCli(['incidents', '.', '--zone', 'UTC', ...options], {
    cwd: new LogFolder(files).path,
  });
  return out.replace(/(?<=\S) {2,}/g, ' | ');
}

describe('a long answer', () => {
  const stalls = (count: number): string[] =>
    ['10:01', '10:02', '10:03', '10:04']
      .slice(0, count)
      .flatMap((time) => [
        `${time}:00 ${fsync(15_000)}`,
        `${time}:00.100 INFO QuorumPeer: LOOKING`,
        follows(`${time}:01`),
      ]);
  const followers = (count: number): AnyFiles => {
    const { 'zk-3/zookeeper.log': _, ...files } = ensemble({ 1: stalls(count) });
    return files;
  };
  const run = (
    hour: number,
  ): string => `${hour}:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
${hour}:00:01 INFO ZooKeeperServerMain: Starting server
${hour}:00:02 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181`;

  it('explains one fault, and counts the rest', async () => {
    const text = await textOf(followers(4));
    assert.match(
      text,
      /^4 incidents.*\n\n#1–4 \| Server 1 .* 4 times.*about every 60 s[^]*Evidence.*fsync-ing[^]*What to do/,
    );
    assert.match(text, /\nLast line \| servers 1 and 2: 10:05:00 \(follower\)/);
    assert.doesNotMatch(text, /^Log lines/m);
    assert.match(
      await textOf(followers(4), '--all'),
      /\nSlow fsync \| 4 \| 10:01:00 \| 10:04:00 \| 15 s \| server 1 \| zk-1.zookeeper.log:18\n/,
    );
  });

  it('gives a past stop a bound, and says what clients logged afterwards', async () => {
    const text = await textOf({
      'zk/zookeeper.log': serverLog(0, ...[10, 12, 14, 16, 19].map(run)),
      'app/server.log': kafkaLog(
        javaConnects('19:01:00'),
        `20:00:00 ${OF_CLIENTS['client-refused']?.[1](0)}`,
      ),
    });
    assert.match(text, /^#1–4 [^]*Longest outage: at most [23] h/m);
    assert.match(text, /Afterwards \| Clients logged a refused connection 1×, last at 20:00:00/);
    assert.doesNotMatch(text, /in total/);
  });

  it('is not given for three findings, or with --all', async () => {
    assert.doesNotMatch(await textOf(followers(3)), /^Last line/m);
    assert.match(await textOf(followers(4), '--all'), /^#4 [^]*^Log lines/m);
  });
});

it('an answer with a problem does not begin with a count of no incidents', async () => {
  assert.match(await textOf(ensemble({ 1: [`10:01:00 ${fsync(8_000)}`] })), /^1 problem · 3 servers/);
  assert.match(await textOf(ensemble()), /^0 incidents/);
});
