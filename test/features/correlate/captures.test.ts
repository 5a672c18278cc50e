// What a packet capture adds to a correlation.
import { formatDelta } from '../../../server/src/protocol/spans.ts';
import { captureOf } from '../../support/captureFile.ts';
import { gcLogUntil } from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { ensemble, type Files, follows } from '../../support/diagnosis.ts';
import { accepts, dropsFollower, losesLeader, zooCfg } from '../../support/faults.ts';
import { table } from '../../support/table.ts';

const LEADER = '10.0.0.3:2888';
const FIRST = '10.0.0.1:4000';
const SECOND = '10.0.0.2:4000';

/** Adds a capture on the leader's host to some logs, and moves them to its day. */
function withCapture(logs: Files, ...packets: string[][]): Question {
  const moved = Object.entries({ ...logs, 'zk-1/zoo.cfg': zooCfg() }).map(
    ([name, text]) => [name, text.replaceAll('2026-03-02', '2026-12-18')] as const,
  );
  const capture = Buffer.from(captureOf(packets.flat().sort().join('\n')));
  return { files: { ...Object.fromEntries(moved), 'zk-3/quorum.pcap': capture } };
}

const exchange = (time: string, follower: string, seq = 1): string[] => [
  `${time}.000100 ${LEADER} > ${follower} [P.] seq ${seq} ack ${seq} PING 0x1`,
  `${time}.000400 ${follower} > ${LEADER} [P.] seq ${seq} ack ${seq + 20} PING 0x1`,
];
const unanswered = [
  ...exchange('10:01:54', FIRST),
  ...['01:55', '01:56', '01:58', '02:02', '02:10'].map(
    (time) => `10:${time}.000400 ${LEADER} > ${FIRST} [P.] seq 21 ack 21 PING 0x1`,
  ),
];
const leaderSilentTo = (follower: string): string[] => [
  `10:01:53.000001 ${LEADER} > ${follower} [P.] seq 1 PING 0x1`,
  `10:01:55.000001 ${follower} > ${LEADER} [P.] seq 1 REQUEST session 0x1`,
  `10:01:55.000100 ${LEADER} > ${follower} [.] seq 21`,
  `10:02:02.500001 ${LEADER} > ${follower} [P.] seq 21 PING 0x1`,
];
const onlyAcknowledged = [
  ...exchange('10:01:53', FIRST),
  ...[54, 55, 56, 57, 58, 59].flatMap((second, index) => [
    `10:01:${second}.000100 ${LEADER} > ${FIRST} [P.] seq ${21 + 20 * index} ack 21 PING 0x1`,
    `10:01:${second}.000400 ${FIRST} > ${LEADER} [.] seq 21 ack ${41 + 20 * index}`,
  ]),
  `10:02:02.000400 ${FIRST} > ${LEADER} [P.] seq 21 ack 141 PING 0x1`,
];
const odd = ensemble({ 2: ['10:02:00 WARN Plugin: <|>odd'] });
const pausedFor9s = { ...odd, 'zk-1/gc.log': gcLogUntil('10:02:02').replace('20000.000', '8900.000') };

/** Lists what the packets show, and the key lines and the marked line of the capture. */
async function packetsIn(question: Question): Promise<string> {
  const { answer, placeOf } = await correlateIn(question);
  const isCaptured = ({ uri }: { readonly uri: string }): boolean => uri.includes('.pcap');
  const { uri, marked } = answer.logs.find(isCaptured) ?? {};
  return [
    ...(answer.packets ?? []).map(({ kind }) => kind),
    ...answer
      .keyLines!.filter(isCaptured)
      .map((line) => `${formatDelta(line.deltaMs)} ${placeOf(line)} on ${line.node}: ${line.brief}`),
    uri && marked ? `marked: ${placeOf({ uri, ...marked })}, ${marked.rule}` : 'not searched',
  ].join('\n');
}

table('beside quiet server logs, a capture', packetsIn, [
  [
    'shows the first retransmission to a silent host',
    withCapture(odd, unanswered),
    `
link-cut-or-host-gone
−4.000 s zk-3/quorum.pcap:4 on zk-3: 4 TCP retransmissions to server 1, unanswered
marked: zk-3/quorum.pcap:4, cause`,
  ],
  [
    'shows the last data of a frozen leader',
    withCapture(odd, leaderSilentTo(FIRST), leaderSilentTo(SECOND)),
    `
process-stopped
process-stopped
−7.000 s zk-3/quorum.pcap:1 on zk-3: No data from server 3 for 9.5 s, only TCP ACKs
−7.000 s zk-3/quorum.pcap:2 on zk-3: No data from server 3 for 9.5 s, only TCP ACKs
marked: zk-3/quorum.pcap:1, cause`,
  ],
  [
    'blames no follower that only acknowledges',
    withCapture(odd, onlyAcknowledged),
    'marked: zk-3/quorum.pcap:14, nearest',
  ],
  [
    'shows that follower as stopped, if its GC log has the pause',
    withCapture(pausedFor9s, onlyAcknowledged),
    `
process-stopped
−7.000 s zk-3/quorum.pcap:2 on zk-3: No data from server 1 for 9 s, only TCP ACKs
marked: zk-3/quorum.pcap:2, cause`,
  ],
  [
    'is not changed by a pause that was over',
    withCapture({ ...odd, 'zk-1/gc.log': gcLogUntil('10:01:00') }, onlyAcknowledged),
    'marked: zk-3/quorum.pcap:14, nearest',
  ],
  [
    'is no key line if only other logs are open',
    { ...withCapture(odd, unanswered), scope: 'open', open: ['zk-1/zookeeper.log'] },
    'not searched',
  ],
]);

const dropped = (leaderCursor: string, followerCursor: string): Files =>
  ensemble({
    1: [losesLeader('10:02:00.010', `java.io.EOFException${followerCursor}`), follows('10:02:02')],
    3: [accepts(1), dropsFollower('10:02:00', 1) + leaderCursor],
  });
const repeatsOnce = (time: string, follower: string): string[] => [
  ...exchange(time, follower),
  `${time}.300000 ${LEADER} > ${follower} [P.] seq 1 ack 1 PING 0x1`,
];
const twoRetransmissions = [repeatsOnce('10:01:57', FIRST), repeatsOnce('10:01:59', SECOND)];

table('from a lost connection, a capture', packetsIn, [
  [
    "has that connection's retransmission marked, and not a nearer one",
    withCapture(dropped('<|>', ''), ...twoRetransmissions),
    'marked: zk-3/quorum.pcap:3, connection',
  ],
  [
    "has it marked from the follower's line too",
    withCapture(dropped('', '<|>'), ...twoRetransmissions),
    'marked: zk-3/quorum.pcap:3, connection',
  ],
  [
    "has its last packet marked, and not another connection's retransmission",
    withCapture(dropped('<|>', ''), exchange('10:01:57', FIRST), repeatsOnce('10:01:59', SECOND)),
    'marked: zk-3/quorum.pcap:2, connection',
  ],
]);
