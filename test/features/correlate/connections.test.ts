// A connection is one thing, whichever of its lines a correlation starts from.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { captureOf } from '../../support/captureFile.ts';
import { correlateIn } from '../../support/correlateIn.ts';
import { type AnyFiles, ensemble, type Files, follows, runs } from '../../support/diagnosis.ts';
import { zooCfg } from '../../support/faults.ts';
import { accepts, goodbye, JOINS, losesLeader, markOf, timesOut, withThreads } from '../../support/marks.ts';
import { table } from '../../support/table.ts';

const LEADER = '10.0.0.3:2888';

/** Lists the marks that a connection gives, each with the time and the start of its line. */
async function marksOf(files: AnyFiles): Promise<string> {
  const { answer, nameOf } = await correlateIn({ files });
  const timeOf = (at: number): string => new Date(at).toISOString().slice(11, 23);
  const marks = answer.logs.flatMap(({ uri, marked }) =>
    marked?.rule === 'connection'
      ? `${nameOf(uri)} ${timeOf(marked.instant)} ${marked.text.slice(0, 32).trim()}${marked.isOtherEnd ? ' (other end)' : ''}`
      : [],
  );
  return [`from ${timeOf(answer.pivot.instant)}`, ...marks.sort()].join('\n');
}

/** The logs of an ensemble, on the day of {@link captureOf}. */
const logsOf = (lines: Parameters<typeof ensemble>[0]): Files =>
  Object.fromEntries(
    Object.entries({ ...withThreads(ensemble(lines)), 'zk-1/zoo.cfg': zooCfg() }).map(([name, text]) => [
      name,
      text.replaceAll('2026-03-02', '2026-12-18'),
    ]),
  );

/** Server 1 is dropped at 10:01:00. Server 2 is dropped 7 s earlier, while server 1 has its trouble. */
const BOTH_LOST = logsOf({
  1: [losesLeader('10:01:00.500'), follows('10:01:02')],
  2: [losesLeader('10:00:53.000'), follows('10:00:55')],
  3: [
    ...JOINS,
    goodbye('10:00:53.010', 2),
    timesOut('10:01:00.000', 1),
    goodbye('10:01:00.001', 1),
    accepts('10:01:02.100', 1, 4001),
  ],
});

/** The leader's samples of a socket, by their time. The one at `cursorAt` is the start. */
const samples = (peer: string, totals: Readonly<Record<string, number>>, cursorAt = ''): string =>
  Object.entries(totals)
    .map(([time, total]) => {
      const second = Date.parse(`2026-12-18T${time}Z`) / 1000;
      return `${time === cursorAt ? '<|>' : ''}tcp,LocalAddr=${LEADER},PeerAddr=${peer},Hostname=zk-3 RetransTotal=${total} ${second}\n`;
    })
    .join('');

const RISING = { '10:00:50': 0, '10:00:51': 1, '10:00:52': 2, '10:00:53': 3, '10:01:04': 4 };
const withSamples = (logs: Files, text: string): Files => ({ ...logs, 'zk-3/tcpmon.txt': text });
const { 'zk-3/zookeeper.log': _, ...WITHOUT_LEADER } = BOTH_LOST;

const LOSS = `zk-1/zookeeper.log 10:01:00.500 Exception when following the lea (other end)
zk-3/zookeeper.log 10:01:00.000 Unexpected exception causing shu`;

table('a tcpmon row marks', marksOf, [
  [
    'the loss of its connection, and not a nearer one',
    withSamples(BOTH_LOST, samples('10.0.0.1:4000', RISING, '10:00:53')),
    `from 10:00:53.000\n${LOSS}`,
  ],
  [
    'the same while its socket lingers',
    withSamples(BOTH_LOST, samples('10.0.0.1:4000', RISING, '10:01:04')),
    `from 10:01:04.000\n${LOSS}`,
  ],
  [
    "the follower's loss without the leader's log",
    withSamples(WITHOUT_LEADER, samples('10.0.0.1:4000', RISING, '10:01:04')),
    'from 10:01:04.000\nzk-1/zookeeper.log 10:01:00.500 Exception when following the lea (other end)',
  ],
  [
    'the start of a connection that was not lost',
    withSamples(BOTH_LOST, samples('10.0.0.1:4001', { '10:01:09': 0, '10:01:10': 0 }, '10:01:10')),
    `
from 10:01:10.000
zk-1/zookeeper.log 10:01:02.000 FOLLOWING
zk-3/zookeeper.log 10:01:02.100 Follower sid: 1 : info : 10.0.0.`,
  ],
  [
    'no line of a connection that no server logged',
    withSamples(BOTH_LOST, samples('10.0.9.9:4000', RISING, '10:00:53')),
    'from 10:00:53.000',
  ],
]);

const onGoodbye = {
  ...BOTH_LOST,
  'zk-3/zookeeper.log': BOTH_LOST['zk-3/zookeeper.log']!.replace('GOODBYE /10.0.0.1', '<|>$&'),
};
const firstTrouble = async (times: string[]): Promise<string> => {
  const totals = Object.fromEntries(['10:00:01', ...times].map((time, index) => [time, index]));
  return (
    /tcpmon\.txt (\S+)/.exec(await marksOf(withSamples(onGoodbye, samples('10.0.0.1:4000', totals))))?.[1] ??
    'none'
  );
};

table('the first trouble of a connection is', firstTrouble, [
  ['the start of a backoff', ['10:00:18', '10:00:21', '10:00:23', '10:00:30', '10:00:49'], '10:00:18.000'],
  ['no earlier single retransmission', ['10:00:20', '10:00:38', '10:00:51', '10:00:52'], '10:00:51.000'],
]);

const CAPTURE = Buffer.from(
  captureOf(`
    10:00:20.000000 ${LEADER} > 10.0.0.1:4000 [P.] seq 1 PING 0x1
    10:00:20.300000 ${LEADER} > 10.0.0.1:4000 [P.] seq 1 PING 0x1
    10:00:50.000000 ${LEADER} > 10.0.0.1:4000 [P.] seq 21 PING 0x1
    10:00:50.300000 ${LEADER} > 10.0.0.1:4000 [P.] seq 21 PING 0x1
    10:00:53.000000 ${LEADER} > 10.0.0.1:4000 [P.] seq 21 PING 0x1
    10:01:00.002000 ${LEADER} > 10.0.0.1:4000 [F.] seq 41`),
);
const row = (number: number, time: string, port = 4000): Files => ({
  'notes.md': `# Packets\n\n\`\`\`\n<|>${number}\t${time}\t10.0.0.3\t10.0.0.1\tTCP\t66\t2888 → ${port} [FIN, ACK] Seq=41 Ack=1 Len=0\n\`\`\`\n`,
});
const BOTH_ENDS = `${LOSS} (other end)`;

table('a row from Wireshark', marksOf, [
  [
    'is dated by its connection',
    { ...BOTH_LOST, ...row(9, '10:01:00.002') },
    `from 10:01:00.002\n${BOTH_ENDS}`,
  ],
  [
    'marks the first trouble in a capture, but no stray retransmission',
    { ...BOTH_LOST, ...row(9, '10:01:00.002'), 'zk-3/quorum.pcap': CAPTURE },
    `
from 10:01:00.002
zk-1/zookeeper.log 10:01:00.500 Exception when following the lea (other end)
zk-3/quorum.pcap 10:00:50.300 10.0.0.3:2888 > 10.0.0.1:4000 [P
zk-3/zookeeper.log 10:01:00.000 Unexpected exception causing shu (other end)`,
  ],
  [
    'is the packet with its number, in any time zone',
    { ...BOTH_LOST, ...row(5, '18:00:53.000'), 'zk-3/quorum.pcap': CAPTURE },
    `from 10:00:53.000\n${LOSS}`,
  ],
  [
    "starts at the leader's line, if it has no time of day",
    { ...BOTH_LOST, ...row(9, '1537.069') },
    'from 10:01:00.000\nzk-1/zookeeper.log 10:01:00.500 Exception when following the lea (other end)',
  ],
]);

it("a follower that failed to connect marks no leader's line about another follower", async () => {
  const files = ensemble({
    1: [
      losesLeader('10:01:00.000'),
      follows('10:01:01'),
      losesLeader('10:01:11.000', 'SocketTimeoutException: connect timed out'),
    ],
    2: [losesLeader('10:01:10.900')],
    3: [
      ...JOINS,
      timesOut('10:01:00.001', 1),
      goodbye('10:01:00.002', 1),
      runs('10:01:08'),
      timesOut('10:01:10.901', 2),
      goodbye('10:01:10.902', 2),
      runs('10:01:30'),
    ],
  });
  assert.match(
    await markOf(files, 'zk-1/zookeeper.log connect timed out', 'zk-3/zookeeper.log'),
    /^server 3 · −3\.0 s \| 10:01:08,000/,
  );
});

/** Server 1 loses three connections in a row. `aheadS` is a step of its clock just before. */
function threeLosses(gapMs: number, acceptMs: number, aheadS: number): Files {
  const time = (ms: number): string =>
    new Date(Date.parse('2026-03-02T10:01:00Z') + ms).toISOString().slice(11, 23);
  const losses = [0, 1, 2].map((index) => ({ at: index * gapMs, port: 4000 + index }));
  return ensemble({
    1: [
      ...['10:00:57', '10:00:58', '10:00:59'].map(runs),
      ...losses.flatMap(({ at }) => [
        losesLeader(time(at + 1000 * aheadS), 'SocketException: Connection reset'),
        follows(time(at + 2 + 1000 * aheadS)),
      ]),
    ],
    3: [
      ...JOINS,
      ...losses.flatMap(({ at, port }) => [
        goodbye(time(at), 1, port),
        accepts(time(at + acceptMs), 1, port + 1),
      ]),
    ],
  });
}

async function otherEndsOfThree(files: Files): Promise<string> {
  const marks: string[] = [];
  for (const port of [4000, 4001, 4002])
    marks.push(await markOf(files, `zk-3/zookeeper.log GOODBYE /10.0.0.1:${port}`, 'zk-1/zookeeper.log'));
  return marks.map((mark) => /about server 3.*\| (\S+)/.exec(mark)?.[1]).join(' ');
}

table('three losses of one link stay three', otherEndsOfThree, [
  ['within seconds', threeLosses(3_000, 50, 0), '10:01:00,000 10:01:03,000 10:01:06,000'],
  [
    'if the leader accepts each just before its loss',
    threeLosses(300, 250, 0),
    '10:01:00,000 10:01:00,300 10:01:00,600',
  ],
  [
    "after a step of the follower's clock",
    threeLosses(3_000, 50, 40),
    '10:01:40,000 10:01:43,000 10:01:46,000',
  ],
  ['after that clock was set back', threeLosses(3_000, 50, -40), '10:00:20,000 10:00:23,000 10:00:26,000'],
]);
