import { captureOf } from '../../support/captureFile.ts';
import { type AnyFiles, serverLog } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { table } from '../../support/table.ts';

const LEADER = '10.0.0.3:2888';
const LEARNER = '10.0.0.1:4000';
const AT = Date.parse('2026-03-02T10:01:00Z') / 1000;

/** The tcpmon lines of a socket. `values` has the fields, such as `SendQ=1 RecvQ=2`, by seconds from 10:01:00. */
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

const FROM_LEADER = /^(?:server 3 →|Retransmitted)/;
const SENT = 'server 3 → the follower';

table("an endpoint's hover shows the queues", rowsAbout(LEARNER, /→/), [
  [
    'of the sender and of the receiver',
    atLeader({ 0: 'State="TCP_ESTABLISHED" SendQ=96 RecvQ=12' }),
    `
the follower → server 3 | 12 bytes unread
${SENT} | 96 bytes unacknowledged`,
  ],
  [
    'not if they are empty',
    atLeader({ 0: 'RecvQ=0 SendQ=0' }),
    `
the follower → server 3 | no tcpmon data from this host covers this time
${SENT} | sampled at 10:01:00`,
  ],
]);

table("an endpoint's hover takes the sample", rowsAbout(LEARNER, FROM_LEADER), [
  [
    'that is the last before the line',
    atLeader({ [-3]: 'SendQ=3', [-1]: 'SendQ=2', 1: 'SendQ=9' }),
    `${SENT} | 2 bytes unacknowledged`,
  ],
  [
    'after the line, if there is none before',
    atLeader({ 2: 'SendQ=2', 3: 'SendQ=3' }),
    `${SENT} | 2 bytes unacknowledged`,
  ],
  ['of the first second of its window', atLeader({ [-60]: 'SendQ=0' }), `${SENT} | sampled at 10:00:00`],
  ['of the last second of its window', atLeader({ 10: 'SendQ=0' }), `${SENT} | sampled at 10:01:10`],
  [
    'from the files of one host together',
    {
      'zk-3/b.txt': socket(LEADER, LEARNER, { [-61]: 'RetransTotal=0', [-1]: 'RetransTotal=1' }),
      'zk-3/a.txt': socket(LEADER, LEARNER, { 0: 'RetransTotal=2', 11: 'RetransTotal=9' }),
    },
    `${SENT} | 1 TCP retransmission\nRetransmitted | at 10:01:00`,
  ],
]);

table("an endpoint's hover counts retransmissions", rowsAbout(LEARNER, FROM_LEADER), [
  ['not from one sample', atLeader(totals(7)), `${SENT} | RetransTotal 7`],
  ['not from an unchanged counter', atLeader(totals(7, 7)), `${SENT} | RetransTotal 7 in all 2 samples`],
  ['once', atLeader(totals(7, 8, 8)), `${SENT} | 1 TCP retransmission\nRetransmitted | at 10:00:59`],
  [
    'with the gaps between them',
    atLeader(totals(0, 1, 1, 1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 4)),
    `${SENT} | 4 TCP retransmissions\nRetransmitted | at 10:00:48, then after 3 s, 2 s, 7 s`,
  ],
  [
    'without an exact time after a missing sample',
    atLeader({ ...totals(7, 0, 9, 10), [-2]: 'SendQ=0' }),
    `${SENT} | 3 TCP retransmissions\nRetransmitted | by 10:00:59, then after about 1 s`,
  ],
  [
    'and how many more times',
    atLeader(totals(...Array(15).keys())),
    `${SENT} | 14 TCP retransmissions\nRetransmitted | at 10:00:47, then after ${'1 s, '.repeat(8)}5 more`,
  ],
  [
    'across new connections',
    atLeader(totals(7, 0, 2, 1)),
    `${SENT} | 2 TCP retransmissions\nRetransmitted | at 10:00:59`,
  ],
  [
    'not after the loss',
    atLeader({ [-1]: 'RetransTotal=0', 0: 'RetransTotal=1', 1: 'RetransTotal=2' }),
    `${SENT} | 1 TCP retransmission\nRetransmitted | at 10:01:00`,
  ],
]);

const OTHER_SOCKET = socket('10.0.0.1:22', '10.0.9.9:5000', totals(0));
const LISTENER = socket('*:22', '*:*', totals(0)).replace('h*', 'h1');

table("an endpoint's hover knows the host of an export", rowsAbout(LEARNER, /^the follower →/), [
  [
    'by any of its sockets',
    { ...atLeader(totals(0)), 'zk-1/tcpmon.txt': LISTENER + OTHER_SOCKET },
    'the follower → server 3 | socket not found in zk-1/tcpmon.txt',
  ],
  [
    'not by the peer of a socket',
    {
      ...atLeader(totals(0)),
      'zk-1/tcpmon.txt': LISTENER + socket('10.0.9.9:5000', '10.0.0.1:22', totals(0)),
    },
    'the follower → server 3 | no tcpmon data from this host covers this time',
  ],
]);

table("an endpoint's hover tells the ends on one host apart", rowsAbout('127.0.0.1:4000', /→|loopback/), [
  [
    'by their ports',
    { 'tcpmon.txt': socket('127.0.0.1:2888', '127.0.0.1:4000', totals(0)) },
    `
the follower → server 3 | socket not found in tcpmon.txt
${SENT} | RetransTotal 0
This is a loopback address. The same address in another host's logs refers to a different socket.`,
  ],
]);

table("an endpoint's hover says why it has no samples", rowsAbout(LEARNER, /^Connection|skipped|omits/), [
  ['without data', {}, 'Connection | no tcpmon data or packet capture for this connection'],
  [
    'with data of another time',
    atLeader({ [-61]: 'SendQ=1' }),
    'Connection | no tcpmon export covers 10:00:00 to 10:01:10',
  ],
  [
    'with data around that time',
    atLeader({ [-61]: 'SendQ=1', 11: 'SendQ=1' }),
    'Connection | no tcpmon export covers 10:00:00 to 10:01:10',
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
Connection | not found in h4/tcpmon.txt, h5/tcpmon.txt, h6/tcpmon.txt and 1 more from 10:00:00 to 10:01:10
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
  rowsAbout(LEADER, /^(?:Connections|Retransmitted|Others|Hover|From.*:50(?:00|03|04):|From 10\.0\.5)/),
  [
    [
      'counts them',
      toClients(2, 1, 1),
      `
Connections | 2 recorded from 10:00:00 to 10:01:10
Retransmitted | none recorded
Hover over the peer address of a connection to see its details.`,
    ],
    [
      'lists four with retransmissions',
      toClients(4, 1, 2),
      `
Connections | 4 recorded from 10:00:00 to 10:01:10
From 10.0.0.3:2888 | to 10.0.5.5:5000: 1 TCP retransmission
From 10.0.0.3:2888 | to 10.0.5.5:5003: 1 TCP retransmission
Hover over the peer address of a connection to see its details.`,
    ],
    [
      'counts the other ones with retransmissions',
      toClients(6, 1, 2),
      `
Connections | 6 recorded from 10:00:00 to 10:01:10
From 10.0.0.3:2888 | to 10.0.5.5:5000: 1 TCP retransmission
From 10.0.0.3:2888 | to 10.0.5.5:5003: 1 TCP retransmission
Others | 2 more with retransmissions
Hover over the peer address of a connection to see its details.`,
    ],
    [
      'says how many it did not check',
      toClients(203, 1),
      `
Connections | checked 200 from 10:00:00 to 10:01:10; at least 3 more were not checked
Retransmitted | none recorded
Hover over the peer address of a connection to see its details.`,
    ],
    [
      "includes the client's retransmissions",
      { ...toClients(2, 1, 1), 'app/tcpmon.txt': socket('10.0.5.5:5001', LEADER, totals(0, 3)) },
      `
Connections | 2 recorded from 10:00:00 to 10:01:10
From 10.0.5.5:5001 | to 10.0.0.3:2888: 3 TCP retransmissions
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
          'zk-3/zookeeper.log': serverLog(
            3,
            '10:01:00 WARN QuorumCnxManager: Cannot open channel to 1 at election address /<|>10.0.0.1:3888',
          ),
          'zk-3/zoo.cfg': 'server.1=10.0.0.1:2888:3888\nserver.3=10.0.0.3:2888:3888\n',
        },
        { zones: { '*': 'UTC' } },
      ],
      `
Address 10.0.0.1:3888
Belongs to | server 1
Port | 3888: the usual leader election port
Connection | no tcpmon data or packet capture for this connection
Your ensemble may use other ports. Check zoo.cfg.
References · Copy Wireshark filter`,
    ],
    [
      'says that the time zone of the filter is assumed',
      [goodbye(LEARNER), {}],
      `
A follower's connection to the leader
Connection | no tcpmon data or packet capture for this connection
Logged | server 3 lost the connection at 10:01:00.000
References · Copy Wireshark filter (assuming time zone America/New_York)`,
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
    .filter((row) => /→|^(?:Retransmitted|Closed|Connection)/.test(row))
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
the follower → server 3 | last data at 10:00:59.810
${SENT} | last data at 10:00:59.800`,
  ],
  [
    'that only the kernel of one side answered',
    `10:00:55.000000 → [P.] seq 1 PING 0x1
     10:00:55.010000 ← [P.] seq 1 PING 0x1
     10:00:56.000000 → [P.] seq 21 PING 0x1
     10:00:56.010000 ← [.] seq 21
     10:01:00.100000 → [F.] seq 41`,
    `
the follower → server 3 | last data at 10:00:55.010 · only ACKs until 10:00:56.010
${SENT} | last data at 10:00:56.000
Closed by | server 3: FIN at 10:01:00.100`,
  ],
  [
    'that one side sent nothing',
    `10:00:58.000000 → [P.] seq 1 PING 0x1
     10:00:58.500000 → [P.] seq 1 PING 0x1
     10:00:59.500000 → [P.] seq 1 PING 0x1`,
    `
${SENT} | 2 TCP retransmissions · last data at 10:00:58.000
Retransmitted | at 10:00:58.500, then after 1 s
the follower → server 3 | no packet captured`,
  ],
]);
