// Why each log has its marked line.
import {
  FIRST_SESSION,
  gcLogUntil,
  hbaseLog,
  javaConnects,
  kafkaLog,
  serversWithSessions,
} from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { ensemble, type Files, follows, runs, starts } from '../../support/diagnosis.ts';
import {
  accepts,
  dropsFollower,
  followerPauses,
  leaderFails,
  losesLeader,
  withCursor,
  zooCfg,
} from '../../support/faults.ts';
import { pausedClient, reconnects, timesOut } from '../../support/hostLogs.ts';
import { table } from '../../support/table.ts';

/** Lists the logs in their order, without those that only have their nearest record marked. */
async function marksOf(question: Question): Promise<string> {
  const { answer, placeOf } = await correlateIn(question);
  return answer.logs
    .flatMap(({ uri, marked }) =>
      marked && marked.rule !== 'nearest'
        ? `${placeOf({ uri, ...marked })} ${marked.rule}${marked.isOtherEnd ? ', other end' : ''}`
        : [],
    )
    .join('\n');
}

const diskFull = (time: string): string =>
  `${time} ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1\njava.io.IOException: No space left on device`;
const outSince = (time: string): Files =>
  ensemble({ 1: [diskFull(time), starts('10:04:00'), follows('10:04:02')] });

table('the line of a cause is marked', marksOf, [
  [
    'in its log, and a warning in the others',
    { files: leaderFails, time: '10:02:03' },
    `
zk-2/zookeeper.log:6 warning
zk-1/zookeeper.log:6 warning
zk-3/zookeeper.log:6 cause`,
  ],
  ['up to a minute away', { files: outSince('10:01:00'), time: '10:02:00' }, 'zk-1/zookeeper.log:6 cause'],
  ['not further away', { files: outSince('10:01:00'), time: '10:02:01' }, ''],
  [
    'anywhere in the window',
    { files: outSince('10:01:00'), time: '10:03:00', windowMs: 130_000 },
    'zk-1/zookeeper.log:6 cause',
  ],
  [
    'after the other end',
    { files: withCursor(followerPauses, 'zk-3/zookeeper.log', 'Unexpected') },
    `
zk-1/zookeeper.log:6 connection, other end
zk-1/gc.log:1 cause`,
  ],
]);

const about = (time: string, level: string, id = FIRST_SESSION): string =>
  `${time} ${level} Plugin: Request of session ${id} is slow`;
const fromSession = (...lines: string[]): Question => ({
  files: ensemble({ 1: [`${about('10:02:00', 'INFO')}<|>`], 2: lines }),
});

table('a line about the same session is marked', marksOf, [
  [
    'before a nearer warning',
    fromSession('10:02:00 WARN Plugin: odd', about('10:02:02', 'INFO')),
    'zk-2/zookeeper.log:7 session',
  ],
  [
    'a warning first',
    fromSession(about('10:02:01', 'INFO'), about('10:02:03', 'WARN')),
    'zk-2/zookeeper.log:7 session',
  ],
  ['not for a longer id', fromSession(about('10:02:01', 'INFO', `${FIRST_SESSION}f`)), ''],
]);

const CLIENT = 'shop1/orders/orders.log';
const closedByClient = `10:02:00.010 WARN NIOServerCnxn: Unable to read additional data from client sessionid ${FIRST_SESSION}, likely client has closed socket`;
const movesOn = (cursor = ''): Files => ({
  ...serversWithSessions({ 1: [closedByClient + cursor] }),
  [CLIENT]: kafkaLog(javaConnects('10:01:00'), timesOut('10:02:00', 4_000), reconnects('10:02:01')),
});

table("a session's other end", marksOf, [
  [
    "is the expiry, from the client's timeout",
    { files: withCursor(pausedClient, CLIENT, 'Client session timed') },
    `
zk-3/zookeeper.log:7 session, other end
shop1/orders/gc.log:1 cause`,
  ],
  [
    "is the client's news of it, from the expiry",
    { files: withCursor(pausedClient, 'zk-3/zookeeper.log', 'Expiring') },
    `
shop1/orders/orders.log:6 session, other end
shop1/orders/gc.log:1 cause`,
  ],
  [
    "is the server's error, if the session survives",
    { files: withCursor(movesOn(), CLIENT, 'Client session timed') },
    'zk-1/zookeeper.log:7 session, other end',
  ],
  [
    "is the client's timeout, from that error",
    { files: movesOn('<|>') },
    'shop1/orders/orders.log:5 session, other end',
  ],
  [
    "is only related, from another program's line",
    { files: { ...pausedClient, 'shop1/web/web.log': hbaseLog('10:00:00 Up', '10:02:21 <|>Page failed') } },
    `
shop1/orders/gc.log:1 cause
zk-3/zookeeper.log:7 session
shop1/orders/orders.log:6 session`,
  ],
]);

const broken = (time: string, peer: number, own: number): string =>
  `${time} WARN QuorumCnxManager$RecvWorker: Connection broken for id ${peer}, my id = ${own}\njava.io.EOFException`;
const unreachable = (time: string, peer: number): string =>
  `${time} WARN QuorumCnxManager: Cannot open channel to ${peer} at election address /10.0.0.${peer}:3888\njava.net.ConnectException: Connection refused`;
const fromElection = (...lines: string[]): Question => ({
  files: ensemble({ 1: [`${unreachable('10:02:00', 2)}<|>`], 2: lines }),
});

table("an election connection's other end", marksOf, [
  [
    'is the broken connection, and not what follows from it',
    fromElection(broken('10:01:59.500', 1, 2), unreachable('10:01:59.900', 1)),
    'zk-2/zookeeper.log:6 connection, other end',
  ],
  [
    'is not one that broke earlier',
    fromElection(broken('10:01:40', 1, 2), unreachable('10:01:50', 1), unreachable('10:01:59.900', 1)),
    'zk-2/zookeeper.log:10 connection, other end',
  ],
  [
    'is the nearest of two',
    fromElection(broken('10:01:59.500', 1, 2), broken('10:02:00.100', 1, 2)),
    'zk-2/zookeeper.log:8 connection, other end',
  ],
  ['is no line about a third server', fromElection(broken('10:02:00', 3, 2)), 'zk-2/zookeeper.log:6 warning'],
]);

const socket = (local: string, second: number, total: number): string =>
  `tcp,LocalAddr=10.0.0.3:2888,PeerAddr=${local},Hostname=zk-3,Process=cmd:java;pid:1;fd:5 RetransTotal=${total} ${Date.parse('2026-03-02T10:02:00Z') / 1000 + second}\n`;
const bothDropped = (cursor: 1 | 2): Files => ({
  ...ensemble({
    1: [losesLeader('10:02:00.010'), follows('10:02:02')],
    2: [losesLeader('10:02:00.020'), follows('10:02:02')],
    3: [
      accepts(1),
      accepts(2),
      ...([1, 2] as const).map((myid) => dropsFollower('10:02:00', myid) + (myid === cursor ? '<|>' : '')),
    ],
  }),
  'zk-1/zoo.cfg': zooCfg(),
});

table("a leader's goodbye", marksOf, [
  [
    'has the follower that it names as its other end',
    { files: bothDropped(2) },
    `
zk-2/zookeeper.log:6 connection, other end
zk-1/zookeeper.log:6 cause`,
  ],
  [
    "has the first retransmission on that follower's connection marked",
    {
      files: {
        ...bothDropped(1),
        'zk-3/tcpmon.txt': [-4, -3, -2, -1]
          .map(
            (second) =>
              socket('10.0.0.2:4000', second, second + 4) +
              socket('10.0.0.1:4000', second, Math.max(0, second + 3)),
          )
          .join(''),
      },
    },
    `
zk-1/zookeeper.log:6 connection, other end
zk-2/zookeeper.log:6 warning
zk-3/tcpmon.txt:6 connection`,
  ],
]);

const SMALL_GC =
  '[2026-03-02T10:02:00.000+0000][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 2.000ms\n';
const withClient = (gcLog: string, lines: { 1?: string[] }, clientLine = '10:03:00 Idle'): Files => ({
  ...serversWithSessions(lines),
  [CLIENT]: kafkaLog(javaConnects('10:01:00'), clientLine),
  'shop1/orders/gc.log': gcLog,
});

async function gcLogsOf(files: Files): Promise<string> {
  const { answer, nameOf } = await correlateIn({ files });
  return answer.gc!.flatMap(({ logs }) => logs.map(nameOf)).join() || 'none';
}

table("a client's GC log has a verdict", gcLogsOf, [
  [
    'if it paused',
    withClient(gcLogUntil('10:02:01'), { 1: ['10:02:00 WARN Plugin: <|>odd'] }),
    'shop1/orders/gc.log',
  ],
  ['not otherwise', withClient(SMALL_GC, { 1: [`${runs('10:02:00')}<|>`] }), 'none'],
  [
    "always from that client's line",
    withClient(SMALL_GC, {}, '10:02:00 <|>Order failed'),
    'shop1/orders/gc.log',
  ],
]);

async function besideProbes(lines: string[]): Promise<string> {
  const { answer } = await correlateIn({
    files: ensemble({ 1: ['10:02:00 WARN Plugin: <|>odd'], 2: lines }),
  });
  const { marked, routine } = answer.logs.find(({ node }) => node === 'zk-2')!;
  return `${marked?.text.split(' ')[0]}${routine ? ', past routine' : ''}`;
}

table('the nearest record that is no probe is marked', besideProbes, [
  [
    'on either side',
    ['10:01:56 INFO Plugin: far', runs('10:02:00'), '10:02:01 INFO Plugin: near'],
    'near, past routine',
  ],
  ['as it is, if the probes are further away', ['10:02:00 INFO Plugin: near', runs('10:02:01')], 'near'],
]);

const closes = (time: string, myid: number): string =>
  `${time} INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`;
const lostBy = (leader: string[], first: string[] = [], second: string[] = []): Question => ({
  files: {
    ...ensemble({ 1: first, 2: second, 3: [accepts(1), accepts(2), ...leader] }),
    'zk-1/zoo.cfg': zooCfg(),
  },
});
const dropsOut = (time: string, ...lines: string[]): string[] => [
  losesLeader(`${time}.010`, 'java.io.EOFException'),
  ...lines,
  follows(`${time.slice(0, -1)}2`),
];

async function otherEndsOf(question: Question): Promise<string> {
  const ends = (await marksOf(question)).split('\n').filter((mark) => mark.endsWith('other end'));
  return (
    ends
      .map((mark) => mark.split(' ')[0])
      .sort()
      .join(' ') || 'none'
  );
}

const beforeGoodbye = (line: string): Question =>
  lostBy([`10:02:00 ${line}<|>`, dropsFollower('10:02:00.001', 1)], dropsOut('10:02:00'));

table("the follower's loss is the other end of the leader's", otherEndsOf, [
  [
    'timeout for an ACK',
    beforeGoodbye('WARN LearnerHandler: Closing connection to peer due to transaction timeout.'),
    'zk-1/zookeeper.log:6',
  ],
  [
    'failed write',
    beforeGoodbye('ERROR LearnerHandler: Exception while sending packets in LearnerHandler'),
    'zk-1/zookeeper.log:6',
  ],
  [
    'closing of that socket, beside another',
    lostBy(
      [
        `${closes('10:02:00', 1)}<|>`,
        dropsFollower('10:02:00.001', 1),
        closes('10:02:00.002', 2),
        dropsFollower('10:02:00.003', 2),
      ],
      dropsOut('10:02:00'),
      dropsOut('10:02:00'),
    ),
    'zk-1/zookeeper.log:6',
  ],
  [
    'second goodbye to it within a minute',
    lostBy(
      [
        dropsFollower('10:02:00', 1),
        accepts(1).replace('10:00', '10:02'),
        `${dropsFollower('10:02:30', 1).replace(':4000', ':4002')}<|>`,
      ],
      [...dropsOut('10:02:00'), ...dropsOut('10:02:30')],
    ),
    'zk-1/zookeeper.log:11',
  ],
]);

const afterLoss = (line: string): Question =>
  lostBy([dropsFollower('10:02:00', 1)], dropsOut('10:02:00', `10:02:00.020 ${line}<|>`));

table("the leader's goodbye is the other end of the follower's", otherEndsOf, [
  [
    'failed write',
    afterLoss('WARN SendAckRequestProcessor: Closing connection to leader, exception during packet send'),
    'zk-3/zookeeper.log:8',
  ],
  [
    'disconnection',
    afterLoss(
      'INFO Follower: Disconnected from leader (with address: /10.0.0.3:2888). Was connected for 118000ms. Sync state: true',
    ),
    'zk-3/zookeeper.log:8',
  ],
  ['shutdown', afterLoss('INFO Follower: shutdown Follower'), 'zk-3/zookeeper.log:8'],
]);

table('a lost connection is not the other end of', otherEndsOf, [
  ['another warning at that time', afterLoss('WARN Plugin: odd'), 'none'],
  [
    'a timeout half a minute later',
    lostBy(
      [
        dropsFollower('10:02:00', 1),
        '10:02:30 WARN LearnerHandler: <|>Closing connection to peer due to transaction timeout.',
      ],
      dropsOut('10:02:00'),
    ),
    'none',
  ],
]);

const fromWorker = (message: string): Question => ({
  files: ensemble({
    1: [`10:02:00 WARN QuorumCnxManager$SendWorker: <|>${message}`],
    2: [broken('10:02:00.100', 1, 2)],
  }),
});

table('a broken election connection is the other end of', otherEndsOf, [
  [
    'a vote that failed',
    fromWorker('Exception when using channel: for id 2 my id = 1'),
    'zk-2/zookeeper.log:6',
  ],
  [
    'an interrupted sender',
    fromWorker('Interrupting SendWorker thread from RecvWorker. sid: 2. myId: 1'),
    'zk-2/zookeeper.log:6',
  ],
  ['a sender that ends', fromWorker('Send worker leaving thread id 2 my id = 1'), 'zk-2/zookeeper.log:6'],
  ['no line that names no server', fromWorker('Send worker leaving thread'), 'none'],
]);

table('a pause is marked', marksOf, [
  [
    'however long before it ends',
    {
      files: {
        ...ensemble({ 2: ['10:02:00 WARN Plugin: <|>odd'] }),
        'zk-1/gc.log': gcLogUntil('10:03:30').replace('20000.000', '100000.000'),
      },
    },
    'zk-1/gc.log:1 cause',
  ],
]);
