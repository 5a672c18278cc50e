// The text of a correlation in a terminal, and the Markdown of Copy Evidence.
import { gzipSync } from 'node:zlib';
import type { EvidenceFormat } from '../../../server/src/features/correlate/summary.ts';
import { evidenceToShare } from '../../../server/src/features/correlate/evidence.ts';
import { gcLogUntil, hbaseLog } from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { ensemble, type Files, follows, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { followerPauses, leaderFails, withCursor } from '../../support/faults.ts';
import { pausedClient, sudo, syslog } from '../../support/hostLogs.ts';
import { uptimeGcLog } from '../../support/lines.ts';
import { table } from '../../support/table.ts';

const textAs =
  (format: EvidenceFormat, all?: boolean) =>
  async (question: Question): Promise<string> => {
    const { answer, snapshot, nameOf } = await correlateIn(question);
    const text = await evidenceToShare(answer, snapshot, format, nameOf, all);
    return text.replaceAll(/ {2,}/g, '  ').replaceAll(/ *\n+/g, '\n').trim();
  };

/** Leaves out the words of a finding, and its advice. Other tests check those. */
const withoutFinding = (text: string): string =>
  text
    .replace(/(?<=^What happened\n)[^]*?(?=^In time order)/m, '…\n')
    .replace(/\n *(?:What to do|Next time)[^]*/, '\n…');

const odd = (lines: { 2?: string[]; 3?: string[] } = {}): Files =>
  ensemble({ ...lines, 1: ['10:02:00 WARN Plugin: <|>odd'] });
const atGoodbye = withCursor(followerPauses, 'zk-3/zookeeper.log', 'Unexpected');
const apps = (count: number): Files =>
  Object.fromEntries(
    Array.from({ length: count }, (_, index) => [
      `app${index}/app.log`,
      hbaseLog('10:00:00 Up', `10:02:0${index} Step ${index}`, '10:09:00 Down'),
    ]),
  );

table('without a finding, a terminal', textAs('text'), [
  [
    'shows the line, the state and every server',
    {
      files: odd({
        2: ['10:02:01 ERROR Plugin: failed for /10.0.0.3:2888\njava.io.IOException: Broken'],
        3: [runs('10:01:59')],
      }),
    },
    `
Around 2026-03-02 10:02:00.000 UTC on 1 · zk-1 · follower · zk-1/zookeeper.log:6 (±5 s)
  time zone UTC set by you for "*"
  odd
What happened
  ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.
At this moment
  server 2  zk-2 · follower  +1.000 s  failed for /10.0.0.3:2888 · java.io.IOException: Broken  (zk-2/zookeeper.log:6)
  server 3  zk-3 · leader  only routine  (zk-3/zookeeper.log:6)`,
  ],
  [
    'names the nearest finding',
    { files: leaderFails, time: '10:04:00' },
    `
Around 2026-03-02 10:04:00.000 UTC (±5 s)
  time zone UTC used by all logs
  2026-03-02 10:04:00
What happened
  ZooKeeper kept its quorum. 3 servers were available. The leader was server 2.
  Nearest finding: Disk full · server 3, from 2026-03-02 10:02:00.000 UTC.
At this moment
  server 1  zk-1 · follower  nothing logged from 1 min 50 s before to 1 min after  (zk-1/zookeeper.log)
  server 2  zk-2 · leader  nothing logged from 1 min 50 s before to 1 min after  (zk-2/zookeeper.log)
  server 3  zk-3 · follower  nothing logged from 57.7 s before to 1 min after  (zk-3/zookeeper.log)`,
  ],
  [
    'folds many other logs, but names those without times',
    { files: { ...odd(), ...apps(4), 'other/gc.log': uptimeGcLog } },
    `
Around 2026-03-02 10:02:00.000 UTC on 1 · zk-1 · follower · zk-1/zookeeper.log:6 (±5 s)
  time zone UTC set by you for "*"
  odd
What happened
  ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.
In time order
  ±0  app0 app.log  Step 0  (app0/app.log:2)
At this moment
  server 2  zk-2 · follower  nothing logged from 1 min 58 s before to 3 min after  (zk-2/zookeeper.log)
  server 3  zk-3 · leader  nothing logged from 1 min 58 s before to 3 min after  (zk-3/zookeeper.log)
  … 5 other logs (--all lists them)
  other/gc.log: has only uptimes, no dates; no nearby server log shows when this JVM started`,
  ],
  [
    'says which time zone it assumed, and counts the changes',
    {
      files: {
        ...odd({ 2: ['10:02:01 WARN Plugin: late'] }),
        ...syslog('zk-2', [sudo('10:01:30.000', 'sysctl -w vm.swappiness=1')]),
      },
      settings: { zones: [{ pattern: '**/zk-1/*', value: 'UTC' }] },
    },
    `
Around 2026-03-02 10:02:00.000 UTC on 1 · zk-1 · follower · zk-1/zookeeper.log:6 (±5 s)
  time zone UTC set by you for "**/zk-1/*"
  odd
What happened
  ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.
In time order
  −30.0 s  zk-2  sudo ops: sysctl -w vm.swappiness=1  (zk-2/syslog:3)
  … Changes on all hosts (2) (--all lists them)
At this moment
  server 2  zk-2 · follower  +1.000 s  late  (time zone UTC assumed · zk-2/zookeeper.log:6)
  server 3  zk-3 · leader  nothing logged from 1 min 58 s before to 3 min after  (time zone UTC assumed · zk-3/zookeeper.log)
  … 1 other log (--all lists them)`,
  ],
  [
    'says above which line the first entry is',
    { files: { 'zk-1/zookeeper.log': `<|>Starting\n${serverLog(1, runs('10:00:00'), runs('10:00:01'))}` } },
    `
Around 2026-03-02 10:00:00.000 UTC on 1 · zk-1 · zk-1/zookeeper.log:2 (±5 s)
  time zone UTC set by you for "*"
  line 1 is above the first entry with a date, so that entry is used
  Processing ruok command from /10.0.0.9:40000
What happened
  ZooKeeper's state is unknown.`,
  ],
]);

table(
  'with a finding, a terminal',
  async (question: Question) => withoutFinding(await textAs('text')(question)),
  [
    [
      'lists its lines, and the servers',
      { files: atGoodbye },
      `
Around 2026-03-02 10:01:50.000 UTC on 3 · 10.0.0.3 · leader · zk-3/zookeeper.log:7 (10 s before: tickTime 2000 × syncLimit 5)
  time zone UTC set by you for "*"
  assuming the same tickTime as on zk-1
  assuming the same syncLimit as on zk-1
  assuming that the follower had finished syncing, which the logs do not show; during the initial sync the timeout is tickTime 2000 × initLimit 10 = 20 s
  Unexpected exception causing shutdown while sock still open · java.net.SocketTimeoutException: Read timed out
What happened
…
In time order
  −10.0 s  server 1  GC(3) Pause Full (Allocation Failure) 900M->800M(1000M) 20000.000ms  (server 1 paused for 20 s · zk-1/gc.log:1)
At this moment
  server 1  zk-1 · paused  +10.1 s  Exception when following the leader · java.io.EOFException  (about server 3 · zk-1/zookeeper.log:6)
  server 2  zk-2 · follower  nothing logged from 1 min 48 s before to 3 min 10 s after  (zk-2/zookeeper.log)
  … 1 other log (--all lists them)
…`,
    ],
    [
      'shows how the roles change',
      { files: leaderFails, time: '10:02:08' },
      `
Around 2026-03-02 10:02:08.000 UTC (±5 s)
  time zone UTC used by all logs
  2026-03-02 10:02:08
What happened
…
In time order
  −8.000 s  server 3  Severe unrecoverable error, from thread : SyncThread:3 · java.io.IOException: No space left on device  (server 3 ran out of disk space · zk-3/zookeeper.log:6)
  −7.500 s  server 1  Exception when following the leader · java.io.EOFException  (servers 1 and 2 lost the connection to the leader · zk-1/zookeeper.log:6)
  −7.490 s  server 2  Exception when following the leader · java.io.EOFException  (servers 1 and 2 lost the connection to the leader · zk-2/zookeeper.log:6)
  +2.000 s  server 2  LEADING  (server 2 became the leader · zk-2/zookeeper.log:9)
At this moment
  server 1  zk-1 · looking → follower  nothing else stands out  (zk-1/zookeeper.log:9)
…`,
    ],
    [
      'gives times of day for a minute',
      { files: leaderFails, time: '10:02' },
      `
Around 2026-03-02 10:02 UTC (1 min ±5 s)
  time zone UTC used by all logs
What happened
…
In time order
  10:02:00  server 3  Severe unrecoverable error, from thread : SyncThread:3 · java.io.IOException: No space left on device  (server 3 ran out of disk space · zk-3/zookeeper.log:6)
  10:02:00  server 1  Exception when following the leader · java.io.EOFException  (servers 1 and 2 lost the connection to the leader · zk-1/zookeeper.log:6)
  10:02:10  server 2  LEADING  (server 2 became the leader · zk-2/zookeeper.log:9)
  10:03:02  server 3  FOLLOWING  (server 3 rejoined · zk-3/zookeeper.log:11)
At this moment
  server 2  zk-2 · unavailable → leader  +0.510 s  Exception when following the leader · java.io.EOFException  (zk-2/zookeeper.log:6)
…`,
    ],
    [
      'marks the line about the same session',
      { files: withCursor(pausedClient, 'shop1/orders/orders.log', 'Unable') },
      `
Around 2026-03-02 10:02:20.900 UTC on shop1/orders/orders.log:6 (21.4 s before: back to when the client last heard from a server)
  time zone UTC set by you for "*"
  Unable to reconnect to ZooKeeper service, session 0x100007a1b2c0001 (orders on shop1) has expired (org.apache.zookeeper.ClientCnxn)
What happened
…
In time order
  −20.9 s  orders on shop1  GC(3) Pause Full (Allocation Failure) 900M->800M(1000M) 20000.000ms  (the client paused 20 s for GC · shop1/orders/gc.log:1)
  −0.890 s  orders on shop1  Client session timed out, have not heard from server in 20500ms for session id 0x100007a1b2c0001 (orders on shop1)  (the client lost its connection · shop1/orders/orders.log:5)
At this moment
  server 3  zk-3 · leader  −14.9 s  Expiring session 0x100007a1b2c0001 (orders on shop1), timeout of 6000ms exceeded  (same session · zk-3/zookeeper.log:7)
  server 1  zk-1 · follower  nothing logged from 1 min 21 s before to 39.1 s after  (zk-1/zookeeper.log)
  server 2  zk-2 · follower  nothing logged from 1 min 21 s before to 39.1 s after  (zk-2/zookeeper.log)
  … 1 other log (--all lists them)
…`,
    ],
  ],
);

table(
  'with --all, a terminal',
  async (question: Question) =>
    (await textAs('text', true)(question)).replace(
      /(?<=^What happened\n)[^]*?(?=^GC pauses by|^\d · )/m,
      '…\n',
    ),
  [
    [
      'lists the lines of each log',
      { files: withCursor(followerPauses, 'zk-1/zookeeper.log', 'Exception when') },
      `
Around 2026-03-02 10:02:00.100 UTC on 1 · 10.0.0.1 · looking · zk-1/zookeeper.log:6 (10 s before: tickTime 2000 × syncLimit 5, assuming a timeout closed the connection)
  time zone UTC set by you for "*"
  Exception when following the leader · java.io.EOFException
What happened
…
GC pauses by server
  zk-1  20 s Full GC (Allocation Failure), ended 0.1 s before
  zk-2  no GC log found for this server
  zk-3  no GC log found for this server
3 · 10.0.0.3 · leader · zk-3/zookeeper.log:7  −10.1 s
  time zone UTC set by you for "*"
1 · 10.0.0.1 · looking · zk-1/gc.log:1  0.1 s before
  time zone UTC from the log's timestamps
  server 1 becomes looking ±0, follower +1.900 s
  −0.100 s  10:02:00.000 UTC  1  Full GC (Allocation Failure) 20.000 s, 900 MB → 800 MB of 1000 MB
  +0.800 s  10:02:00.900 UTC  2  Young GC (Allocation Failure) 3.0 ms, 900 MB → 800 MB of 1000 MB
2 · 10.0.0.2 · follower · zk-2/zookeeper.log:5  nothing logged from 1 min 58 s before to 3 min after
  time zone UTC set by you for "*"`,
    ],
    [
      'counts those beyond the limit, and lists role changes once for each server',
      { files: { ...leaderFails, 'zk-2/gc.log': gcLogUntil('10:00:30') }, time: '10:02:09', maxPerLog: 1 },
      `
Around 2026-03-02 10:02:09.000 UTC (±5 s)
  time zone UTC set by you for "*"
  2026-03-02 10:02:09
What happened
…
GC pauses by server
  zk-1  no GC log found for this server
  zk-2  no GC log covers this time: gc.log ends 1 min 38 s earlier
  zk-3  no GC log found for this server
1 · zk-1 · looking · zk-1/zookeeper.log:9  1 s after
  time zone UTC set by you for "*"
  server 1 becomes follower +1.000 s
  +1.000 s  10:02:10.000 UTC  9  INFO  FOLLOWING
  and 1 more in the window
2 · zk-2 · looking · zk-2/zookeeper.log:9  1 s after
  time zone UTC set by you for "*"
  server 2 becomes leader +1.000 s
  +1.000 s  10:02:10.000 UTC  9  INFO  LEADING
  and 1 more in the window
3 · zk-3 · down · zk-3/zookeeper.log:6  nothing logged from 9 s before to 51 s after
  time zone UTC set by you for "*"
2 · zk-2 · looking · zk-2/gc.log:2  ends 1 min 38 s earlier (10:00:30 UTC)
  time zone UTC from the log's timestamps`,
    ],
    [
      'names another time zone, and a corrected clock',
      {
        files: {
          ...odd(),
          'zk-2/zookeeper.log': serverLog(
            2,
            starts('11:00:00'),
            follows('11:00:02'),
            '11:02:03 WARN Plugin: late',
          ),
        },
        settings: {
          zones: [
            { pattern: '**/zk-2/*', value: '+01:00' },
            { pattern: '*', value: 'UTC' },
          ],
          offsets: [{ pattern: '**/zk-2/*', value: 2000 }],
        },
      },
      `
Around 2026-03-02 10:02:00.000 UTC on 1 · zk-1 · follower · zk-1/zookeeper.log:6 (±5 s)
  time zone UTC set by you for "*"
  odd
What happened
…
GC pauses by server
  zk-1  no GC log found for this server
  zk-2  no GC log found for this server
  zk-3  no GC log found for this server
2 · zk-2 · follower · zk-2/zookeeper.log:6  1 s after
  time zone +01:00 set by you for "**/zk-2/*", clock corrected by −2.000 s; times shown in UTC
  +1.000 s  10:02:01.000 UTC  6  WARN  late
3 · zk-3 · leader · zk-3/zookeeper.log:5  nothing logged from 1 min 58 s before to 3 min after
  time zone UTC set by you for "*"`,
    ],
  ],
);

table('Copy Evidence', textAs('markdown'), [
  [
    'has a table of the servers if nothing happened',
    { files: odd({ 2: ['10:02:01 WARN Plugin: two  spaces\njava.io.IOException: Broken'] }) },
    `
### Around 2026-03-02 10:02:00.000 UTC on 1 · zk-1 · follower · zk-1/zookeeper.log:6 (±5 s)
- time zone UTC set by you for "\\*"
\`odd\`
#### What happened
- ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.
#### At this moment
| Where |  | Time | Log text |  |
| --- | --- | --- | --- | --- |
| server 2 | zk-2 · follower | +1.000 s | \`two  spaces\` \`java.io.IOException: Broken\` | (zk-2/zookeeper.log:6) |
| server 3 | zk-3 · leader |  | nothing logged from 1 min 58 s before to 3 min after | (zk-3/zookeeper.log) |`,
  ],
  [
    'quotes the key lines without a finding',
    {
      files: odd({
        2: [
          '10:01:59 WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:2 took 1200ms which will adversely effect operation latency.',
        ],
      }),
    },
    `
### Around 2026-03-02 10:02:00.000 UTC
| Time | Event | Line | Log text |
| --- | --- | --- | --- |
| 10:01:59.000 UTC | fsync on server 2 took 1.2 s | \`zk-2/zookeeper.log:6\` | \`fsync-ing the write ahead log in SyncThread:2 took 1200ms which will adversely effect operation latency.\` |
| 10:02:00.000 UTC |  | \`zk-1/zookeeper.log:6\` | \`odd\` |
- ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.
- time zone UTC set by you for "\\*"`,
  ],
  [
    'masks a secret, and says so',
    { files: ensemble({ 1: ['10:02:00 WARN Plugin: <|>login with password=hunter2-violet'] }) },
    `
### Around 2026-03-02 10:02:00.000 UTC on 1 · zk-1 · follower · zk-1/zookeeper.log:6 (±5 s)
- time zone UTC set by you for "\\*"
\`login with password=***\`
#### What happened
- ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.
#### At this moment
- server 2&nbsp;&nbsp;zk-2 · follower&nbsp;&nbsp;nothing logged from 1 min 58 s before to 3 min after&nbsp;&nbsp;(zk-2/zookeeper.log)
- server 3&nbsp;&nbsp;zk-3 · leader&nbsp;&nbsp;nothing logged from 1 min 58 s before to 3 min after&nbsp;&nbsp;(zk-3/zookeeper.log)
Possible secrets were replaced by \\*\\*\\*. The logs themselves are unchanged.`,
  ],
]);

/** Keeps the title, the omissions, the quoted places and the notes of a ticket. */
async function ticketOf(question: Question): Promise<string> {
  const lines = (await textAs('markdown')(question)).split('\n');
  return lines
    .filter((line) => /^(?:###|Incomplete: |\| |- )/.test(line))
    .map((line) => line.replace(/^(\| \w* \| [\d:.]+ UTC \|).*?( `\S+:\d+` \|).*/, '$1$2'))
    .join('\n');
}

table('Copy Evidence with a finding', ticketOf, [
  [
    'quotes its lines in time order, and notes the clocks and unusable logs',
    {
      files: {
        ...followerPauses,
        'zk-2/zookeeper.log': serverLog(
          2,
          starts('10:00:00'),
          follows('10:00:02'),
          '10:01:51 WARN Plugin: <|>odd',
          runs('10:05:00'),
        ),
        'other/gc.log': uptimeGcLog,
        'old.zip': 'PK\u0003\u0004 broken',
      },
      settings: { offsets: [{ pattern: '**/zk-3/*', value: 200 }] },
    },
    `
### 2026-03-02 10:01:40.000 UTC · Full GC 20 s · server 1
Incomplete: Not read in full: old.zip.
|  | Time | Event | Line | Log text |
| --- | --- | --- | --- | --- |
| cause | 10:01:40.000 UTC | \`zk-1/gc.log:1\` |
| effect | 10:01:49.800 UTC | \`zk-3/zookeeper.log:7\` |
|  | 10:01:51.000 UTC | \`zk-2/zookeeper.log:6\` |
|  | 10:02:00.100 UTC | \`zk-1/zookeeper.log:6\` |
| end | 10:02:02.000 UTC | \`zk-1/zookeeper.log:9\` |
- The leader was server 3.
- time zone UTC set by you for "\\*"
- zk-3/zookeeper.log: time zone UTC set by you for "\\*", clock corrected by −0.200 s
- zk-1/gc.log: time zone UTC from the log's timestamps
- other/gc.log: has only uptimes, no dates; no nearby server log shows when this JVM started
- old.zip: the zip directory is corrupt or truncated, so files may be missing`,
  ],
]);

async function rowAbout([question, text]: [Question, string]): Promise<string> {
  const rows = (await textAs('text')(question)).split('\n');
  return rows.findLast((row) => row.includes(text))?.trim() ?? 'none';
}

table('a row in a terminal', rowAbout, [
  [
    'does not repeat the assumed time zone of the heading',
    [{ files: odd({ 2: ['10:02:01 WARN Plugin: late'] }), settings: { zones: [] } }, 'late'],
    'server 2  zk-2 · follower  +1.000 s  late  (zk-2/zookeeper.log:6)',
  ],
]);

table('a log that cannot be read is named', rowAbout, [
  [
    'if it is open, and ends after its gzip header',
    [
      {
        files: {
          ...odd(),
          'zk-4/zookeeper.log.gz': gzipSync(serverLog(4, starts('10:00:00'))).subarray(0, 10),
        },
        open: ['zk-4/zookeeper.log.gz'],
      },
      'zk-4',
    ],
    'cannot be read: the gzip data is truncated  (zk-4/zookeeper.log.gz)',
  ],
]);
