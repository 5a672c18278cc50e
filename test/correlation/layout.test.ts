// Which lines and logs of a correlation are open, and which are folded.
import {
  type LayoutOptions,
  layOutCorrelation,
  moreLinesText,
  otherLogsText,
} from '../../server/src/protocol/correlationLayout.ts';
import type { LogRow } from '../../server/src/protocol/logRows.ts';
import { hbaseLog } from '../support/clientLogs.ts';
import { correlateIn, type Question } from '../support/correlateIn.ts';
import { ensemble, type Files, follows, serverLog, starts } from '../support/diagnosis.ts';
import {
  accepts,
  dropsFollower,
  followerPauses,
  leaderFails,
  losesLeader,
  withCursor,
  zooCfg,
} from '../support/faults.ts';
import { pausedClient, sudo, syslog } from '../support/hostLogs.ts';
import { table } from '../support/table.ts';

async function layoutOf({ room, isLate, ...question }: Question & LayoutOptions): Promise<string> {
  const { answer, nameOf, placeOf } = await correlateIn(question);
  const layout = layOutCorrelation(answer, { ...(room && { room }), ...(isLate && { isLate }) });
  const rowText = ({ uri, status }: LogRow): string =>
    `${nameOf(uri)}${status ? ` (${status.split(' ', 2).join(' ')})` : ''}`;
  const parts = {
    lines: layout.lines.map((line) => `${placeOf(line)} ${line.source}`),
    folded: layout.foldedLines.map(placeOf),
    late: layout.lateLine ? [placeOf(layout.lateLine)] : [],
    best: layout.bestUnusual ? [placeOf(layout.bestUnusual)] : [],
    servers: layout.servers.map(rowText),
    quiet: layout.quietServers.map(({ name }) => name),
    absent: layout.absentServers.map(({ name }) => name),
    logs: layout.logs.map(rowText),
    'folded logs': layout.foldedLogs.map(rowText),
  };
  return Object.entries(parts)
    .flatMap(([name, items]) =>
      items.length > 0 ? `${name}: ${items.join(', ').replaceAll('/zookeeper.log', '')}` : [],
    )
    .join('\n');
}

const ODD = '10:02:00 WARN Plugin: <|>odd';
const odd = ensemble({ 1: [ODD] });
const follower = (myid: number, ...lines: string[]): Files => ({
  [`zk-${myid}/zookeeper.log`]: serverLog(myid, ...lines),
});
const ended = (myid: number): Files => follower(myid, starts('10:00:00'), follows('10:00:02'));
const later = (myid: number): Files => follower(myid, starts('10:04:00'), follows('10:04:02'));
const dayBefore = (myid: number): Files => ({
  [`zk-${myid}/zookeeper.log`]: serverLog(myid, starts('10:00:00'), follows('10:00:02')).replaceAll(
    '03-02',
    '03-01',
  ),
});
const apps = (count: number): Files =>
  Object.fromEntries(
    Array.from({ length: count }, (_, index) => [
      `app${index}/app.log`,
      hbaseLog('10:00:00 Up', '10:09:00 Down'),
    ]),
  );

table('among the servers of a correlation', layoutOf, [
  [
    'those whose logs start later share a row',
    { files: { ...odd, ...later(2), ...later(3), ...ended(4) } },
    `
servers: zk-2 (starts 2), zk-3 (starts 2), zk-4 (ends 1)
absent: server 2, server 3`,
  ],
  [
    'those whose logs have ended do, if they are as many',
    { files: { ...odd, ...later(2), ...later(3), ...ended(4), ...ended(5) } },
    `
servers: zk-2 (starts 2), zk-3 (starts 2), zk-4 (ends 1), zk-5 (ends 1)
absent: server 4, server 5`,
  ],
  [
    'one that is a day away is in a terminal',
    { files: { ...odd, ...dayBefore(2) } },
    'servers: zk-2 (ends 1), zk-3 (nothing logged)',
  ],
  [
    'it is folded in the pick',
    { files: { ...odd, ...dayBefore(2) }, room: 9 },
    `
servers: zk-3 (nothing logged)
folded logs: zk-2 (ends 1)`,
  ],
  [
    'server 10 comes after server 3',
    {
      files: {
        ...odd,
        ...follower(10, starts('10:00:00'), follows('10:00:02'), '10:02:00 WARN Plugin: near'),
      },
    },
    `
lines: zk-10:6 server 10
best: zk-10:6
servers: zk-2 (nothing logged), zk-3 (nothing logged), zk-10 (listed above)
quiet: server 2, server 3, server 10`,
  ],
]);

table('the logs of other programs', layoutOf, [
  [
    'are open up to three',
    { files: { ...odd, ...apps(3) } },
    `
servers: zk-2 (nothing logged), zk-3 (nothing logged)
quiet: server 2, server 3
logs: app0/app.log (nothing logged), app1/app.log (nothing logged), app2/app.log (nothing logged)`,
  ],
  [
    'are all folded from four',
    { files: { ...odd, ...apps(4) } },
    `
servers: zk-2 (nothing logged), zk-3 (nothing logged)
quiet: server 2, server 3
folded logs: app0/app.log (nothing logged), app1/app.log (nothing logged), app2/app.log (nothing logged), app3/app.log (nothing logged)`,
  ],
  [
    'are partly open without another server',
    { files: { ...follower(1, ODD), ...apps(4) } },
    `
logs: app0/app.log (nothing logged), app1/app.log (nothing logged), app2/app.log (nothing logged)
folded logs: app3/app.log (nothing logged)`,
  ],
]);

const atFailure = withCursor(leaderFails, 'zk-1/zookeeper.log', 'Exception when');
const changed = {
  ...atFailure,
  ...syslog('zk-3', [
    sudo('10:01:00.000', 'sysctl -w vm.swappiness=1'),
    sudo('10:01:58.000', 'fallocate -l 90G /data/big'),
  ]),
};

table('the lines of a correlation', layoutOf, [
  [
    'are all open in a terminal',
    { files: changed },
    `
lines: zk-3/syslog:3 zk-3, zk-3/syslog:4 zk-3, zk-3:6 server 3, zk-2:6 server 2, zk-2:9 server 2
best: zk-3/syslog:4
servers: zk-2 (listed above), zk-3 (listed above)
quiet: server 2, server 3
folded logs: zk-3/syslog (listed above)`,
  ],
  [
    'give way to the servers in a small pick',
    { files: changed, room: 3 },
    `
lines: zk-3/syslog:4 zk-3, zk-3:6 server 3
folded: zk-3/syslog:3, zk-2:9
best: zk-3/syslog:4
servers: zk-2, zk-3 (listed above)
folded logs: zk-3/syslog (listed above)`,
  ],
  [
    'fill a larger pick',
    { files: changed, room: 5 },
    `
lines: zk-3/syslog:3 zk-3, zk-3/syslog:4 zk-3, zk-3:6 server 3, zk-2:6 server 2
folded: zk-2:9
best: zk-3/syslog:4
servers: zk-2 (listed above), zk-3 (listed above)
quiet: server 2, server 3
folded logs: zk-3/syslog (listed above)`,
  ],
  [
    'keep a row free for an unusual line that comes late',
    { files: changed, room: 4, isLate: true },
    `
lines: zk-3:6 server 3, zk-2:6 server 2
folded: zk-2:9
late: zk-3/syslog:3
servers: zk-2 (listed above), zk-3 (listed above)
quiet: server 2, server 3
logs: zk-3/syslog`,
  ],
  [
    'leave the other end to its server',
    { files: withCursor(pausedClient, 'shop1/orders/orders.log', 'Unable'), room: 9 },
    `
lines: shop1/orders/gc.log:1 orders on shop1, shop1/orders/orders.log:5 orders on shop1
servers: zk-1 (nothing logged), zk-2 (nothing logged), zk-3
quiet: server 1, server 2
folded logs: shop1/orders/gc.log (listed above)`,
  ],
]);

table('a fold', (count: number) => `${moreLinesText(count)}, ${otherLogsText(count)}`, [
  ['of one', 1, '1 more line, 1 other log'],
  ['of two', 2, '2 more lines, 2 other logs'],
]);

const leaderTimesOut = (time: string, myid: number): string[] => [
  `${time}.000 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out`,
  dropsFollower(`${time}.001`, myid),
];
const bothTimeOut = {
  ...ensemble({
    1: [losesLeader('10:02:00.010', 'java.io.EOFException'), follows('10:02:04')],
    2: [losesLeader('10:02:02.010', 'java.io.EOFException<|>'), follows('10:02:04')],
    3: [accepts(1), accepts(2), ...leaderTimesOut('10:02:00', 1), ...leaderTimesOut('10:02:02', 2)],
  }),
  'zk-1/zoo.cfg': zooCfg(),
};
const slowDisk = (time: string): string =>
  `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:2 took 1200ms which will adversely effect operation latency.`;
const oneEvent = ensemble({
  1: [ODD],
  2: [slowDisk('10:02:01'), '10:02:01.050 WARN RateLogger: Too many connections from /10.4.1.7 - max is 60'],
});

table('a line that adds nothing is folded:', layoutOf, [
  [
    "the leader's error about another follower",
    { files: bothTimeOut },
    `
lines: zk-1:6 server 1, zk-2:9 server 2
folded: zk-3:8
servers: zk-1 (listed above), zk-3`,
  ],
  [
    'in a small list, one that was logged together with another',
    { files: oneEvent, room: 9 },
    `
lines: zk-2:7 server 2
folded: zk-2:6
servers: zk-2 (listed above), zk-3 (nothing logged)
quiet: server 2, server 3`,
  ],
  [
    'but not in a terminal',
    { files: oneEvent },
    `
lines: zk-2:6 server 2, zk-2:7 server 2
servers: zk-2 (listed above), zk-3 (nothing logged)
quiet: server 2, server 3`,
  ],
]);

table('the lines that a small list keeps', layoutOf, [
  [
    "are the cause's, and then another server's",
    { files: leaderFails, time: '10:02:05', room: 3 },
    `
lines: zk-3:6 server 3, zk-2:6 server 2
folded: zk-2:9
servers: zk-1, zk-2 (listed above), zk-3 (listed above)
quiet: server 2, server 3`,
  ],
  [
    'have the cause, however far away',
    { files: followerPauses, time: '10:02:05', room: 3 },
    `
lines: zk-1/gc.log:1 server 1, zk-3:7 server 3
folded: zk-1:9
servers: zk-1, zk-2 (nothing logged), zk-3 (nothing logged)
quiet: server 2, server 3
folded logs: zk-1/gc.log (listed above)`,
  ],
  [
    'have no cause from a log that is not open',
    { files: leaderFails, time: '10:02:05', scope: 'open', open: ['zk-1/zookeeper.log'] },
    `
lines: zk-1:6 server 1
servers: zk-1 (listed above)`,
  ],
]);

table('servers that logged near the line', layoutOf, [
  [
    'share no row, although their logs end before it',
    {
      files: {
        ...odd,
        ...follower(2, starts('10:00:00'), follows('10:00:02'), '10:01:58 INFO Plugin: last'),
        ...follower(3, starts('10:00:00'), follows('10:00:02'), '10:01:59 INFO Plugin: last'),
      },
    },
    'servers: zk-2, zk-3',
  ],
]);
