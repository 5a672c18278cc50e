import { locationsInOtherLogs } from '../../../server/src/features/correlate/locationsInOtherLogs.ts';
import { timeOfQuotedLine } from '../../../server/src/features/correlate/quotedTime.ts';
import type { KeyLine } from '../../../server/src/protocol/correlation.ts';
import { formatDelta } from '../../../server/src/protocol/spans.ts';
import { gcLogUntil } from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { ensemble, type Files, runs, serverLog } from '../../support/diagnosis.ts';
import { dropsFollower, followerPauses, leaderFails, withCursor, zooCfg } from '../../support/faults.ts';
import { pausedClient } from '../../support/hostLogs.ts';
import { table } from '../../support/table.ts';

/** Lists the lines that explain a moment, the most important first. A star marks a key line. */
async function rankedLines(question: Question): Promise<string> {
  const { answer, placeOf } = await correlateIn(question);
  const { highlights = [], keyLines = [] } = answer;
  const cause = keyLines.filter((line) => !highlights.includes(line));
  const ranked: KeyLine[] = [...cause, ...highlights];
  return ranked
    .map((line) => {
      const { deltaMs, myid, level, count, title, brief } = line;
      const parts = [
        keyLines.includes(line) && '*',
        formatDelta(deltaMs),
        placeOf(line),
        myid && `#${myid}`,
        level,
        count > 1 && `${count}×`,
        brief ? `(${brief})` : title,
      ];
      return parts.filter(Boolean).join(' ');
    })
    .join('\n');
}

const fsync = (time: string, ms: number, cursor = ''): string =>
  `${time} WARN FileTxnLog: ${cursor}fsync-ing the write ahead log in SyncThread:1 took ${ms}ms which will adversely effect operation latency.`;
const hostPause = (time: string, ms: number): string =>
  `${time} WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately ${ms}ms`;
const refuses = (time: string): string =>
  `${time} WARN RateLogger: Too many connections from /10.4.1.7 - max is 60`;
const gcPause = (end: string, ms: number): string =>
  `[2026-03-02T${end}+0000][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) ${ms}.000ms\n`;
const ODD = '10:02:00 WARN Plugin: <|>odd';
const beside = (lines: { 2?: string[]; 3?: string[] }, others: Files = {}): Question => ({
  files: { ...ensemble({ 1: [ODD], ...lines }), ...others },
});

table('without a finding, the key lines', rankedLines, [
  [
    'rank what has a finding of its own above a slow disk',
    beside({ 2: [refuses('10:02:00.100')], 3: [fsync('10:02:03', 900)] }),
    `
* +0.100 s zk-2/zookeeper.log:6 #2 WARN server 2 refused clients (too many connections)
* +3.000 s zk-3/zookeeper.log:6 #3 WARN fsync on server 3 took 0.9 s`,
  ],
  [
    'rank a disk that took a second above a nearer one',
    beside({ 2: [fsync('10:02:00.100', 999)], 3: [fsync('10:02:03', 1000)] }),
    `
* +3.000 s zk-3/zookeeper.log:6 #3 WARN fsync on server 3 took 1 s
* +0.100 s zk-2/zookeeper.log:6 #2 WARN fsync on server 2 took 0.999 s`,
  ],
  [
    'rank equal troubles by distance',
    beside({ 2: [fsync('10:01:57', 500)], 3: [fsync('10:02:01', 500)] }),
    `
* +1.000 s zk-3/zookeeper.log:6 #3 WARN fsync on server 3 took 0.5 s
* −3.000 s zk-2/zookeeper.log:6 #2 WARN fsync on server 2 took 0.5 s`,
  ],
  [
    "have the nearest of a server's equal troubles",
    beside({ 2: [fsync('10:01:56', 500), fsync('10:01:59', 600), fsync('10:02:02', 700)] }),
    '* −1.000 s zk-2/zookeeper.log:7 #2 WARN 3× fsync on server 2 took 0.5 s to 0.7 s (3 times)',
  ],
  [
    'have a pause of a second, but no shorter one',
    beside({ 2: [hostPause('10:01:58', 999)], 3: [hostPause('10:01:57', 1000)] }),
    '* −4.000 s zk-3/zookeeper.log:6 #3 WARN server 3 paused or froze for 1 s',
  ],
  [
    'have a short GC pause only if it covers the line',
    beside({}, { 'zk-2/gc.log': gcPause('10:02:00.100', 600), 'zk-3/gc.log': gcPause('10:01:59.900', 600) }),
    '* −0.500 s zk-2/gc.log:1 #2 WARN server 2 paused for 0.6 s',
  ],
  [
    'have a long GC pause that is over',
    beside({}, { 'zk-2/gc.log': gcPause('10:01:58.000', 1000) }),
    '* −3.000 s zk-2/gc.log:1 #2 WARN server 2 paused for 1 s',
  ],
  [
    'have the longest pause of a server whose log shows no role',
    {
      files: {
        'zk-1/zookeeper.log': serverLog(1, ODD),
        'zk-2/gc.log':
          gcPause('10:01:57.000', 1100) + gcPause('10:01:59.500', 1500) + gcPause('10:02:02.000', 1200),
      },
    },
    '* −2.000 s zk-2/gc.log:2 WARN zk-2 paused for 1.5 s',
  ],
  [
    'rank the pause of its own server first, for a line with a duration',
    {
      files: {
        ...ensemble({ 1: [fsync('10:02:00', 900, '<|>')] }),
        'zk-1/gc.log': gcPause('10:01:59.900', 700),
        'zk-2/gc.log': gcPause('10:01:59.990', 700),
      },
    },
    `
* −0.800 s zk-1/gc.log:1 #1 WARN a pause on server 1 covers 0.7 s of the reported 0.9 s
* −0.710 s zk-2/gc.log:1 #2 WARN a pause on server 2 covers 0.7 s of the reported 0.9 s`,
  ],
  [
    'are only from open logs, if those are searched',
    {
      ...beside({ 2: [fsync('10:01:57', 500)], 3: [fsync('10:02:01', 500)] }),
      scope: 'open',
      open: ['zk-2/zookeeper.log'],
    },
    '* −3.000 s zk-2/zookeeper.log:6 #2 WARN fsync on server 2 took 0.5 s',
  ],
]);

table('with a finding, the key lines', rankedLines, [
  [
    'begin with its cause, and end with the steps that follow',
    { files: leaderFails, time: '10:02:05' },
    `
* −5.000 s zk-3/zookeeper.log:6 #3 ERROR server 3 ran out of disk space
* −4.490 s zk-2/zookeeper.log:6 #2 WARN 2× servers 1 and 2 lost the connection to the leader
* −4.500 s zk-1/zookeeper.log:6 #1 WARN servers 1 and 2 lost the connection to the leader
* +5.000 s zk-2/zookeeper.log:9 #2 INFO (server 2 became the leader)`,
  ],
  [
    'leave out the line itself',
    { files: withCursor(leaderFails, 'zk-3/zookeeper.log', 'Severe') },
    `
* +0.500 s zk-1/zookeeper.log:6 #1 WARN 2× servers 1 and 2 lost the connection to the leader
* +10.0 s zk-2/zookeeper.log:9 #2 INFO (server 2 became the leader)`,
  ],
  [
    'have a pause and both ends of the lost connection',
    { files: followerPauses, time: '10:01:55' },
    `
* −15.0 s zk-1/gc.log:1 #1 ERROR server 1 paused for 20 s
* −5.000 s zk-3/zookeeper.log:7 #3 ERROR server 3 (leader) timed out waiting for server 1
* +5.100 s zk-1/zookeeper.log:6 #1 WARN server 1 lost the connection to the leader (server 3)
* +7.000 s zk-1/zookeeper.log:9 #1 INFO (server 1 rejoined)`,
  ],
  [
    "have a client's pause",
    { files: withCursor(pausedClient, 'shop1/orders/orders.log', 'Unable') },
    `
* −20.9 s shop1/orders/gc.log:1 the client paused 20 s for GC
* −14.9 s zk-3/zookeeper.log:7 #3 INFO the servers expired the session
* −0.890 s shop1/orders/orders.log:5 the client lost its connection
* ±0 shop1/orders/orders.log:6 the client learned of the expiry`,
  ],
]);

async function pausesAt(question: Question): Promise<string> {
  const { answer, placeOf } = await correlateIn(question);
  return answer
    .still!.map(
      ({ node, myid, cause, words, at }) =>
        `${node} #${myid} ${cause} · ${words} · ${at ? placeOf(at) : 'no line'}`,
    )
    .join('\n');
}

const { 'zk-1/gc.log': _, ...withoutGcLog } = followerPauses;

table('a pause is worded by what shows it', pausesAt, [
  [
    'a GC log',
    { files: followerPauses, time: '10:01:55' },
    'zk-1 #1 gc · server 1 paused for 20 s: Full GC (Allocation Failure) · zk-1/gc.log:1',
  ],
  [
    'the pause monitor',
    { files: ensemble({ 1: [hostPause('10:02:00', 4000)] }), time: '10:01:58' },
    'zk-1 #1 process · server 1 paused or froze for 4 s: reported in its own log · zk-1/zookeeper.log:6',
  ],
  [
    'silence',
    { files: withoutGcLog, time: '10:01:55' },
    'zk-1 #1 process · server 1 did not respond for 19.6 s: its log is silent, and server 3 timed out waiting for it · no line',
  ],
]);

/** Lists where other editors offer to go. They cannot show `binary.log`. */
async function locationsFrom(question: Question): Promise<string> {
  const { answer, placeOf } = await correlateIn(question);
  const locations = locationsInOtherLogs(answer, (uri) => !uri.endsWith('binary.log'));
  return locations.map(({ uri, range }) => placeOf({ uri, line: range.start.line })).join(' ');
}

table('other editors go to', locationsFrom, [
  [
    'the other end, the cause, and the rest',
    { files: withCursor(followerPauses, 'zk-3/zookeeper.log', 'Unexpected') },
    'zk-1/zookeeper.log:6 zk-1/gc.log:1',
  ],
  ['no line that is far away', beside({ 2: [runs('10:02:01')] }), 'zk-2/zookeeper.log:6'],
  ['no file that they cannot show', beside({}, { 'zk-2/binary.log': gcLogUntil('10:02:01') }), ''],
]);

const wireshark = (time: string, port = 4000): string =>
  `12\t1.5\t${time}\t10.0.0.3\t10.0.0.1\tTCP\t66\t2888 → ${port} [FIN, ACK] Seq=1`;

/** Correlates in notes from the leader's goodbye at 18:02:00 +08:00, above some rows from a capture. */
async function quotedPacket(rows: string[]): Promise<string> {
  const goodbye = serverLog(3, dropsFollower('18:02:00', 1));
  const files = { 'notes.md': `# Notes\n\n\`\`\`\n<|>${goodbye}\`\`\`\n\n${rows.join('\n')}\n` };
  const { answer, placeOf } = await correlateIn({
    files,
    settings: { zones: [{ pattern: '*', value: '+08:00' }] },
  });
  const packets = answer.keyLines!.filter(({ line, uri }) => uri.endsWith('notes.md') && line > 5);
  return (
    packets
      .map((packet) => `${formatDelta(packet.deltaMs)} ${placeOf(packet)} ${packet.title} | ${packet.text}`)
      .join('\n') || 'none'
  );
}

table('a packet that was pasted into notes', quotedPacket, [
  [
    'is found by its time in UTC',
    [wireshark('10:02:00.250')],
    '+0.250 s notes.md:7 a packet of this connection, matched by port and time of day | 12 1.5 10:02:00.250 10.0.0.3 10.0.0.1 TCP 66 2888 → 4000 [FIN, ACK] Seq=1',
  ],
  [
    "is found by its time in the log's zone",
    [`  ${wireshark('18:01:59.000')}`],
    '−1.000 s notes.md:7 a packet of this connection, matched by port and time of day | 12 1.5 18:01:59.000 10.0.0.3 10.0.0.1 TCP 66 2888 → 4000 [FIN, ACK] Seq=1',
  ],
  [
    'is found in the form of tcpdump',
    ['18:02:01.500000 IP 10.0.0.3.2888 > 10.0.0.1.4000: Flags [F.], seq 1, length 0'],
    '+1.500 s notes.md:7 a packet of this connection, matched by port and time of day | 18:02:01.500000 IP 10.0.0.3.2888 > 10.0.0.1.4000: Flags [F.], seq 1, length 0',
  ],
  [
    'is the nearest of several',
    [wireshark('10:01:58.000'), wireshark('10:02:00.250'), wireshark('10:02:01.000')],
    '+0.250 s notes.md:8 a packet of this connection, matched by port and time of day | 12 1.5 10:02:00.250 10.0.0.3 10.0.0.1 TCP 66 2888 → 4000 [FIN, ACK] Seq=1',
  ],
  [
    'is found on its date',
    [wireshark('2026-03-02 10:02:00.250')],
    '+0.250 s notes.md:7 a packet of this connection, matched by port and time of day | 12 1.5 2026-03-02 10:02:00.250 10.0.0.3 10.0.0.1 TCP 66 2888 → 4000 [FIN, ACK] Seq=1',
  ],
  ['is not found on another date', [wireshark('2026-03-03 10:02:00.250')], 'none'],
  ['is not found outside the window', [wireshark('10:01:00.000'), wireshark('10:02:06.000')], 'none'],
  ['is not found on another connection', [wireshark('10:02:00.250', 4001)], 'none'],
  ['is no sentence', ['At 10:02:00.250 we lost 10.0.0.1:4000.'], 'none'],
]);

const flooded = { ...ensemble({ 1: [refuses('10:01:00'), refuses('10:01:05')] }), 'zk-1/zoo.cfg': zooCfg() };

async function timeOfLine([files, name, line]: [Files, string, number]): Promise<string> {
  const { snapshot, answer, nameOf } = await correlateIn({ files, time: '10:00' });
  const { uri } = answer.logs[0]!;
  const at = await timeOfQuotedLine({ uri: uri.replace(nameOf(uri), name), line: line - 1 }, snapshot);
  return at === undefined ? 'none' : new Date(at).toISOString();
}

table('the time of a line that an answer quotes', timeOfLine, [
  ['is that of evidence', [flooded, 'zk-1/zookeeper.log', 6], '2026-03-02T10:01:00.000Z'],
  ['is unknown for other lines', [flooded, 'zk-1/zoo.cfg', 2], 'none'],
]);

async function gcVerdictsAt(question: Question): Promise<string> {
  const { gc = [] } = (await correlateIn(question)).answer;
  return gc.map(({ node, words }) => `${node}: ${words}`).join('\n');
}

const shortPauses = gcPause('10:00:10.000', 2) + gcPause('10:04:00.000', 2);

table('a GC log without a pause', gcVerdictsAt, [
  [
    'rules out a freeze only if its server logged something',
    beside({ 2: [runs('10:02:01')] }, { 'zk-2/gc.log': shortPauses, 'zk-3/gc.log': shortPauses }),
    `
zk-1: no GC log found for this server
zk-2: no pause over 50 ms within ±5 s
zk-3: no pause over 50 ms within ±5 s; the server logged too little to rule out a short freeze`,
  ],
]);

const withoutRole = (gcLog: string): Question => ({
  files: { 'zk-1/zookeeper.log': serverLog(1, ODD), 'zk-2/gc.log': gcLog },
});

table('of several pauses, the key lines', rankedLines, [
  [
    'have the one that covers the line, and not a longer one',
    beside(
      {},
      {
        'zk-2/gc.log':
          gcPause('10:01:58.000', 2000) + gcPause('10:02:00.100', 600) + gcPause('10:02:03.000', 1500),
      },
    ),
    '* −0.500 s zk-2/gc.log:2 #2 WARN server 2 paused for 0.6 s',
  ],
  [
    'have one for each server',
    beside(
      {},
      { 'zk-2/gc.log': gcPause('10:01:58.000', 2000), 'zk-3/gc.log': gcPause('10:02:03.000', 1500) },
    ),
    `
* −4.000 s zk-2/gc.log:1 #2 ERROR server 2 paused for 2 s
* +1.500 s zk-3/gc.log:1 #3 WARN server 3 paused for 1.5 s`,
  ],
  [
    'have one of a whole second, also without a role',
    withoutRole(gcPause('10:01:59.000', 1000)),
    '* −2.000 s zk-2/gc.log:1 WARN zk-2 paused for 1 s',
  ],
]);

table('of many troubles', rankedLines, [
  [
    'the five most important are key lines',
    beside({
      2: [fsync('10:01:57', 500), refuses('10:01:58'), hostPause('10:02:04', 1200)],
      3: [fsync('10:01:56', 1500), refuses('10:02:01'), hostPause('10:02:03', 1100)],
    }),
    `
* −2.000 s zk-2/zookeeper.log:7 #2 WARN server 2 refused clients (too many connections)
* +1.900 s zk-3/zookeeper.log:8 #3 WARN server 3 paused or froze for 1.1 s
* +2.800 s zk-2/zookeeper.log:8 #2 WARN server 2 paused or froze for 1.2 s
* −4.000 s zk-3/zookeeper.log:6 #3 WARN fsync on server 3 took 1.5 s
* −3.000 s zk-2/zookeeper.log:6 #2 WARN fsync on server 2 took 0.5 s
+1.000 s zk-3/zookeeper.log:7 #3 WARN server 3 refused clients (too many connections)`,
  ],
]);
