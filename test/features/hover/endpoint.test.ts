import { captureOf } from '../../support/captureFile.ts';
import { type AnyFiles, serverLog } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { table } from '../../support/table.ts';

const LEADER = '10.0.0.3:2888';
const LEARNER = '10.0.0.1:4000';
const AT = Date.parse('2026-03-02T10:01:00Z') / 1000;

/** The tcpmon lines of a socket. `values` has the fields, such as `Cwnd=1 Rto=200`, by seconds from 10:01:00. */
const socket = (local: string, peer: string, values: Readonly<Record<number, string>>): string =>
  Object.entries(values)
    .sort(([a], [b]) => Number(a) - Number(b))
    .flatMap(([second, fields]) =>
      fields
        .split(' ')
        .map(
          (field) =>
            `tcp,LocalAddr=${local},PeerAddr=${peer},Hostname=h${local.split(':')[0]!.at(-1)},Process=cmd:java;pid:1;fd:5 ${field} ${AT + Number(second)}\n`,
        ),
    )
    .join('');

/** The counter of retransmissions in the seconds up to 10:01:00. */
const totals = (...counts: number[]): Record<number, string> =>
  Object.fromEntries(counts.map((count, index) => [index + 1 - counts.length, `RetransTotal=${count}`]));

const goodbye = (end: string): AnyFiles => ({
  'zk-3/zookeeper.log': serverLog(3, `10:01:00 WARN LearnerHandler: ******* GOODBYE /<|>${end} ********`),
});

/** Hovers over an endpoint at 10:01:00, and keeps the title and the rows whose labels match. */
const rowsAbout =
  (end: string, labels: RegExp) =>
  async (data: AnyFiles): Promise<string> =>
    (await hoverIn({ ...goodbye(end), ...data }))
      .split('\n')
      .filter((row) => labels.test(row))
      .join('\n');

const atLeader = (values: Readonly<Record<number, string>>): AnyFiles => ({
  'zk-3/tcpmon.txt': socket(LEADER, LEARNER, values),
});

table("an endpoint's hover shows the sample", rowsAbout(LEARNER, /^At 10\.0\.0\.3/), [
  [
    'with every value',
    atLeader({ 0: 'State="TCP_ESTABLISHED" Rto=408 Rtt=1.5 Cwnd=1 SendQ=96 RecvQ=12 Lastrcv=3000' }),
    'At 10.0.0.3 | ESTABLISHED · rto 0.408 s · rtt 1.5 ms · cwnd 1 · 96 bytes unacknowledged · 12 bytes unread · last data received 3 s earlier, at 10:01:00',
  ],
  [
    'without an empty receive queue',
    atLeader({ 0: 'RecvQ=0 Cwnd=10' }),
    'At 10.0.0.3 | cwnd 10, at 10:01:00',
  ],
  ['without values', atLeader(totals(1)), 'At 10.0.0.3 | no values reported, at 10:01:00'],
  [
    'that is the last before the line',
    atLeader({ [-3]: 'Cwnd=3', [-1]: 'Cwnd=2', 1: 'Cwnd=1' }),
    'At 10.0.0.3 | cwnd 2, at 10:00:59',
  ],
  ['and its age', atLeader({ [-2]: 'Cwnd=2' }), 'At 10.0.0.3 | cwnd 2, sampled at 10:00:58 (2 s earlier)'],
  [
    'after the line, if there is none before',
    atLeader({ 2: 'Cwnd=2', 3: 'Cwnd=3' }),
    'At 10.0.0.3 | cwnd 2, at 10:01:02 (2 s later)',
  ],
]);

table("an endpoint's hover counts retransmissions", rowsAbout(LEARNER, /retransmi|^New connection/i), [
  ['not without a counter', atLeader({ 0: 'Cwnd=1' }), 'Retransmitted | not reported'],
  [
    'not from one sample',
    atLeader(totals(7)),
    'Retransmitted | 7 since the connection opened (only one sample)',
  ],
  ['not from zeros', atLeader(totals(0, 0)), 'Retransmitted | 0 in every sample (none, or not reported)'],
  [
    'not from an unchanged counter',
    atLeader(totals(7, 7)),
    'Retransmitted | none in these samples; 7 since the connection opened',
  ],
  [
    'once',
    atLeader(totals(7, 8, 8)),
    `
Address 10.0.0.1:4000 · 1 TCP retransmission
Retransmitted | 1 segment (7 → 8): 10:00:58–10:00:59 +1`,
  ],
  [
    'across a sample without the counter',
    atLeader({ ...totals(7, 0, 10), [-1]: 'Cwnd=1' }),
    `
Address 10.0.0.1:4000 · 3 TCP retransmissions
Retransmitted | 3 segments (7 → 10): 10:00:58–10:01:00 +3`,
  ],
  [
    'up to twelve times',
    atLeader(totals(...Array(13).keys())),
    `
Address 10.0.0.1:4000 · 12 TCP retransmissions
Retransmitted | 12 segments (0 → 12): 10:00:48–10:00:49 +1, 10:00:49–10:00:50 +1, 10:00:50–10:00:51 +1, 10:00:51–10:00:52 +1, 10:00:52–10:00:53 +1, 10:00:53–10:00:54 +1, 10:00:54–10:00:55 +1, 10:00:55–10:00:56 +1, 10:00:56–10:00:57 +1, 10:00:57–10:00:58 +1, 10:00:58–10:00:59 +1, 10:00:59–10:01:00 +1`,
  ],
  [
    'and how many more times',
    atLeader(totals(...Array(15).keys())),
    `
Address 10.0.0.1:4000 · 14 TCP retransmissions
Retransmitted | 14 segments (0 → 14): 10:00:46–10:00:47 +1, 10:00:47–10:00:48 +1, 10:00:48–10:00:49 +1, 10:00:49–10:00:50 +1, 10:00:50–10:00:51 +1, 10:00:51–10:00:52 +1, 10:00:52–10:00:53 +1, 10:00:53–10:00:54 +1, 10:00:54–10:00:55 +1, 10:00:55–10:00:56 +1, 10:00:56–10:00:57 +1, 10:00:57–10:00:58 +1 and 2 more`,
  ],
  [
    'across new connections',
    atLeader(totals(7, 0, 2, 1)),
    `
Address 10.0.0.1:4000 · 2 TCP retransmissions
Retransmitted | 2 segments (7 → 1): 10:00:58–10:00:59 +2
New connection | the counter was reset at 10:00:58, 10:01:00`,
  ],
]);

const OTHER_SOCKET = socket('10.0.0.1:22', '10.0.9.9:5000', totals(0));

table("an endpoint's hover has both ends", rowsAbout(LEARNER, /^(?:Connection|At|No samples)/), [
  [
    'although one host has no data',
    atLeader(totals(0)),
    `
Connection | 10.0.0.1:4000 ↔ 10.0.0.3:2888
At 10.0.0.1 | no tcpmon export from this host covers this time
At 10.0.0.3 | no values reported, at 10:01:00
No samples | 10:00:00–10:00:59, 10:01:01–10:01:10`,
  ],
  [
    'although one export lacks the socket',
    { ...atLeader(totals(0)), 'zk-1/tcpmon.txt': OTHER_SOCKET },
    `
Connection | 10.0.0.1:4000 ↔ 10.0.0.3:2888
At 10.0.0.1 | socket not found in zk-1/tcpmon.txt
At 10.0.0.3 | no values reported, at 10:01:00
No samples | 10:00:00–10:00:59, 10:01:01–10:01:10`,
  ],
  [
    'the one that retransmitted first',
    { ...atLeader(totals(0, 1)), 'zk-1/tcpmon.txt': socket(LEARNER, LEADER, totals(0, 0)) },
    `
Connection | 10.0.0.1:4000 ↔ 10.0.0.3:2888
At 10.0.0.3 | no values reported, at 10:01:00
No samples | 10:00:00–10:00:58, 10:01:01–10:01:10
At 10.0.0.1 | no values reported, at 10:01:00
No samples | 10:00:00–10:00:58, 10:01:01–10:01:10`,
  ],
  [
    'with the seconds in which nothing was exported',
    {
      'zk-3/tcpmon.txt':
        socket(LEADER, LEARNER, { [-60]: 'Cwnd=1', [-58]: 'Cwnd=1', 10: 'Cwnd=1' }) +
        socket('10.0.0.3:22', '10.0.9.9:5000', { 0: 'Cwnd=1' }),
    },
    `
Connection | 10.0.0.1:4000 ↔ 10.0.0.3:2888
At 10.0.0.1 | no tcpmon export from this host covers this time
At 10.0.0.3 | cwnd 1, sampled at 10:00:02 (58 s earlier)
No samples | 10:00:01, 10:00:03–10:00:59, 10:01:01–10:01:09`,
  ],
  [
    'from the files of one host together',
    {
      'zk-3/b.txt': socket(LEADER, LEARNER, { [-61]: 'Cwnd=9', [-1]: 'Cwnd=1' }),
      'zk-3/a.txt': socket(LEADER, LEARNER, { 0: 'Cwnd=2', 11: 'Cwnd=9' }),
    },
    `
Connection | 10.0.0.1:4000 ↔ 10.0.0.3:2888
At 10.0.0.1 | no tcpmon export from this host covers this time
At 10.0.0.3 | cwnd 2, at 10:01:00
No samples | 10:00:00–10:00:58, 10:01:01–10:01:10`,
  ],
]);

const LISTENER = socket('*:22', '*:*', totals(0)).replace('h*', 'h1');

table("an endpoint's hover knows the host of an export", rowsAbout(LEARNER, /^At 10\.0\.0\.1/), [
  [
    'by any of its sockets',
    { ...atLeader(totals(0)), 'zk-1/tcpmon.txt': LISTENER + OTHER_SOCKET },
    'At 10.0.0.1 | socket not found in zk-1/tcpmon.txt',
  ],
  [
    'not by the peer of a socket',
    {
      ...atLeader(totals(0)),
      'zk-1/tcpmon.txt': LISTENER + socket('10.0.9.9:5000', '10.0.0.1:22', totals(0)),
    },
    'At 10.0.0.1 | no tcpmon export from this host covers this time',
  ],
]);

table("an endpoint's hover reads", rowsAbout(LEARNER, /^At 10\.0\.0\.3/), [
  [
    'the first second of its window',
    atLeader({ [-60]: 'Cwnd=1' }),
    'At 10.0.0.3 | cwnd 1, sampled at 10:00:00 (1 min earlier)',
  ],
  [
    'the last second of its window',
    atLeader({ 10: 'Cwnd=1' }),
    'At 10.0.0.3 | cwnd 1, at 10:01:10 (10 s later)',
  ],
]);

table("an endpoint's hover tells the ends on one host apart", rowsAbout('127.0.0.1:4000', /^At|loopback/), [
  [
    'by their ports',
    { 'tcpmon.txt': socket('127.0.0.1:2888', '127.0.0.1:4000', { 0: 'Cwnd=1' }) },
    `
Address | this host (loopback)
At 127.0.0.1:4000 | socket not found in tcpmon.txt
At 127.0.0.1:2888 | cwnd 1, at 10:01:00
This is a loopback address. The same address in another host's logs refers to a different socket.`,
  ],
]);

table("an endpoint's hover says why it has no samples", rowsAbout(LEARNER, /^Connection|skipped|omits/), [
  ['without data', {}, 'Connection | no tcpmon data or packet capture for this connection'],
  [
    'with data of another time',
    atLeader({ [-61]: 'Cwnd=1' }),
    'Connection | no tcpmon export covers 10:00:00 to 10:01:10 UTC',
  ],
  [
    'with data around that time',
    atLeader({ [-61]: 'Cwnd=1', 11: 'Cwnd=1' }),
    'Connection | no tcpmon export covers 10:00:00 to 10:01:10 UTC',
  ],
  [
    'with data of other sockets',
    Object.fromEntries(
      [4, 5, 6, 7].map((host) => [
        `h${host}/tcpmon.txt`,
        socket(`10.0.0.${host}:22`, '10.0.9.9:5000', totals(0)),
      ]),
    ),
    `
Connection | not found in h4/tcpmon.txt, h5/tcpmon.txt, h6/tcpmon.txt and 1 more from 10:00:00 to 10:01:10 UTC
Before 2023-10-19, tcpmon ran ss -4, which omits Java’s dual-stack sockets, including ZooKeeper’s.`,
  ],
]);

/** The leader's export of connections to some clients, each with these counters. */
const toClients = (count: number, ...counts: number[]): AnyFiles => ({
  'zk-3/tcpmon.txt': Array.from({ length: count }, (_, index) =>
    socket(LEADER, `10.0.5.5:${5000 + index}`, totals(...counts)),
  ).join(''),
});

table(
  'the hover on a port with several connections',
  rowsAbout(LEADER, /^(?:Connections|Retransmitted|Others|Hover|From.*:50(?:00|11|12):|From 10\.0\.5)/),
  [
    [
      'counts them',
      toClients(2, 1, 1),
      `
Connections | 2 recorded from 10:00:00 to 10:01:10 UTC
Retransmitted | none in the recorded samples
Hover over the peer address of a connection to see its details.`,
    ],
    [
      'lists twelve with retransmissions',
      toClients(12, 1, 2),
      `
Connections | 12 recorded from 10:00:00 to 10:01:10 UTC
From 10.0.0.3:2888 | to 10.0.5.5:5000: 1 segment (1 → 2): 10:00:59–10:01:00 +1
From 10.0.0.3:2888 | to 10.0.5.5:5011: 1 segment (1 → 2): 10:00:59–10:01:00 +1
Hover over the peer address of a connection to see its details.`,
    ],
    [
      'counts the other ones with retransmissions',
      toClients(14, 1, 2),
      `
Connections | 14 recorded from 10:00:00 to 10:01:10 UTC
From 10.0.0.3:2888 | to 10.0.5.5:5000: 1 segment (1 → 2): 10:00:59–10:01:00 +1
From 10.0.0.3:2888 | to 10.0.5.5:5011: 1 segment (1 → 2): 10:00:59–10:01:00 +1
Others | 2 more with retransmissions
Hover over the peer address of a connection to see its details.`,
    ],
    [
      'says how many it did not check',
      toClients(203, 1),
      `
Connections | checked 200 from 10:00:00 to 10:01:10 UTC; at least 3 more were not checked
Retransmitted | none in the recorded samples of the checked connections
Hover over the peer address of a connection to see its details.`,
    ],
    [
      "includes the client's retransmissions",
      { ...toClients(2, 1, 1), 'app/tcpmon.txt': socket('10.0.5.5:5001', LEADER, totals(0, 3)) },
      `
Connections | 2 recorded from 10:00:00 to 10:01:10 UTC
From 10.0.5.5:5001 | to 10.0.0.3:2888: 3 segments (0 → 3): 10:00:59–10:01:00 +3
Hover over the peer address of a connection to see its details.`,
    ],
  ],
);

table(
  "an endpoint's Wireshark filter",
  ([data, settings]: [AnyFiles, object]) =>
    hoverIn({ ...goodbye(LEARNER), ...data }, { settings }).then((text) => text.split('\n').at(-1)!),
  [
    [
      'has the other end of its only connection',
      [atLeader(totals(0)), { zones: { '*': 'UTC' } }],
      'Wireshark filter: tcp.port == 2888 && tcp.port == 4000 && ip.addr == 10.0.0.3 && ip.addr == 10.0.0.1 && frame.time_epoch >= 1772445600.000 && frame.time_epoch <= 1772445670.000',
    ],
    [
      'says that the time zone is assumed',
      [{}, {}],
      'Wireshark filter (assuming time zone America/New_York): tcp.port == 4000 && ip.addr == 10.0.0.1 && frame.time_epoch >= 1772463600.000 && frame.time_epoch <= 1772463670.000',
    ],
  ],
);

table(
  "an endpoint's hover in VS Code",
  ([files, settings]: [AnyFiles, object]) => hoverIn(files, { settings, isVsCode: true }),
  [
    [
      'names its server, and links to the filter',
      [
        {
          ...goodbye('10.0.0.1:3888'),
          'zk-3/zoo.cfg': 'server.1=10.0.0.1:2888:3888\nserver.3=10.0.0.3:2888:3888\n',
        },
        { zones: { '*': 'UTC' } },
      ],
      `
Address 10.0.0.1:3888 · Copy Wireshark filter
Belongs to | server 1
Port | 3888: the usual leader election port
Connection | no tcpmon data or packet capture for this connection
Your ensemble may use other ports. Check zoo.cfg.`,
    ],
    [
      'says that the time zone of the filter is assumed',
      [goodbye(LEARNER), {}],
      `
Address 10.0.0.1:4000
Port | 4000
Connection | no tcpmon data or packet capture for this connection
Copy Wireshark filter (assuming time zone America/New_York)`,
    ],
  ],
);

/** Hovers over the learner at 10:01:00 on the day of {@link captureOf}. */
async function packetRows(packets: string): Promise<string> {
  const log = String(goodbye(LEARNER)['zk-3/zookeeper.log']).replace('2026-03-02', '2026-12-18');
  const capture = captureOf(
    packets.replaceAll('→', `${LEADER} > ${LEARNER}`).replaceAll('←', `${LEARNER} > ${LEADER}`),
  );
  const text = await hoverIn({ 'zk-3/zookeeper.log': log, 'zk-3/quorum.pcap': Buffer.from(capture) });
  return text
    .split('\n')
    .filter((row) => /retransmi|^(?:Packets|Closed|Connection)/.test(row))
    .join('\n');
}

table("an endpoint's hover says from a capture", packetRows, [
  [
    'that data flowed both ways',
    `10:00:59.800000 → [P.] seq 1 PING 0x1
     10:00:59.810000 ← [P.] seq 1 PING 0x1
     10:00:59.820000 → [.] seq 21
     10:01:00.300000 → [P.] seq 21 PING 0x1`,
    `
Packets from 10.0.0.1:4000 | last data 0.19 s earlier, at 10:00:59.810 UTC · no data captured in the next 10 s
Packets from 10.0.0.3:2888 | last data 0.2 s earlier, at 10:00:59.800 UTC · next data 0.3 s later`,
  ],
  [
    'that only the kernel of one side answered',
    `10:00:55.000000 → [P.] seq 1 PING 0x1
     10:00:55.010000 ← [P.] seq 1 PING 0x1
     10:00:56.000000 → [P.] seq 21 PING 0x1
     10:00:56.010000 ← [.] seq 21
     10:01:00.100000 → [F.] seq 41`,
    `
Packets from 10.0.0.1:4000 | last data 4.99 s earlier, at 10:00:55.010 UTC · TCP ACKs since then: 1 · no data captured in the next 10 s
Packets from 10.0.0.3:2888 | last data 4 s earlier, at 10:00:56.000 UTC · no data captured in the next 10 s
Closed | by 10.0.0.3:2888 (FIN at 10:01:00.100 UTC)`,
  ],
  [
    'that one side sent nothing',
    `10:00:58.000000 → [P.] seq 1 PING 0x1
     10:00:58.500000 → [P.] seq 1 PING 0x1
     10:00:59.500000 → [P.] seq 1 PING 0x1`,
    `
Address 10.0.0.1:4000 · 2 TCP retransmissions
Packets from 10.0.0.1:4000 | no data captured in the previous 20 s · no data captured in the next 10 s
Packets from 10.0.0.3:2888 | last data 2 s earlier, at 10:00:58.000 UTC · no data captured in the next 10 s · 2 retransmitted`,
  ],
]);
