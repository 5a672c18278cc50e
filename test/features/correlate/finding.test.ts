// Which finding a line belongs to.
import {
  FIRST_SESSION,
  gcLogUntil,
  hbaseLog,
  javaConnects,
  kafkaLog,
  SECOND_SESSION,
  serversWithSessions,
} from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { ensemble, type Files, follows, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { followerPauses, leaderFails, losesLeader, twoEnsembles, withCursor } from '../../support/faults.ts';
import { pausedClient, reconnects, timesOut } from '../../support/hostLogs.ts';
import { table } from '../../support/table.ts';

const timeOf = (ms: number): string => new Date(ms).toISOString().slice(11, 19);

/** Returns the finding's type, cause and start, its row in the list of incidents, and the other findings. */
async function findingAt(question: Question): Promise<string> {
  const { incident, nearestFinding } = (await correlateIn(question)).answer;
  if (!incident) return nearestFinding ? `none, the nearest is from ${timeOf(nearestFinding.from)}` : 'none';
  const { findingType, cause, from, listedAs, alsoSeen, dataLoss } = incident;
  const row =
    listedAs &&
    `listed as the ${listedAs.is} of ${timeOf(listedAs.began)}${'at' in listedAs ? ', with a page of its own' : ''}`;
  const others = alsoSeen.map(({ id }) => `also ${id}`);
  return [`${findingType} ${cause.id} from ${timeOf(from)}`, row, ...others, dataLoss && 'data lost']
    .filter(Boolean)
    .join('; ');
}

/** Correlates from a line of a program that has no ZooKeeper client. */
const fromProgram = (files: Files, time: string, host = 'web1'): Question => ({
  files: {
    ...files,
    [`${host}/web/web.log`]: hbaseLog('10:00:00 Up', `${time} <|>Page failed`, '10:30:00 Down'),
  },
});

table('around an outage, the finding', findingAt, [
  ['is the outage while it lasts', fromProgram(leaderFails, '10:02:30'), 'incident disk/full from 10:02:00'],
  [
    'is the outage up to a timeout before it',
    fromProgram(leaderFails, '10:01:50'),
    'incident disk/full from 10:02:00',
  ],
  ['is none before that', fromProgram(leaderFails, '10:01:49'), 'none, the nearest is from 10:02:00'],
  [
    'is the outage for ten seconds after it',
    fromProgram(leaderFails, '10:03:12'),
    'incident disk/full from 10:02:00',
  ],
  ['is none after that', fromProgram(leaderFails, '10:03:13'), 'none, the nearest is from 10:02:00'],
  [
    'is the outage for a minute that it begins in',
    { files: followerPauses, time: '10:01' },
    'incident jvm-pause/gc from 10:01:40',
  ],
  [
    'has no other beside it that was over before it began',
    {
      files: ensemble({
        1: [losesLeader('10:01:00', 'java.io.EOFException'), follows('10:01:02')],
        2: [losesLeader('10:01:09', 'java.io.EOFException'), follows('10:01:11')],
      }),
      time: '10:01:10',
    },
    'incident unknown/lost-connection from 10:01:09',
  ],
  [
    'is that of the ensemble that has one',
    { files: twoEnsembles(ensemble(), leaderFails), time: '10:02:05' },
    'incident disk/full from 10:02:00',
  ],
]);

const diskFull = (time: string): string =>
  `${time} ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1\njava.io.IOException: No space left on device`;

/** Server 1 is out from 10:00:30 to 10:04:02, and server 2 pauses from 10:02:40 to 10:03:00. */
const twoOutages = (lines: { 1?: string; 3?: string } = {}): Files => ({
  ...ensemble({
    1: [diskFull('10:00:30'), lines[1] ?? [], starts('10:04:00'), follows('10:04:02')].flat(),
    2: [losesLeader('10:03:00.100', 'java.io.EOFException'), follows('10:03:01')],
    3: [lines[3] ?? []].flat(),
  }),
  'zk-2/gc.log': gcLogUntil('10:03:00'),
});

table('with two outages, the finding', findingAt, [
  ['is the only one at that time', fromProgram(twoOutages(), '10:02:00'), 'incident disk/full from 10:00:30'],
  [
    'is the one about to begin, if the other is old',
    fromProgram(twoOutages(), '10:02:35'),
    'incident jvm-pause/gc from 10:02:40; also disk/full',
  ],
  [
    'is the later one, while both last',
    fromProgram(twoOutages(), '10:02:50'),
    'incident jvm-pause/gc from 10:02:40; also disk/full',
  ],
  [
    'is the one that cites the line',
    { files: withCursor(twoOutages(), 'zk-1/zookeeper.log', 'Severe') },
    'incident disk/full from 10:00:30',
  ],
]);

const refuses = (time: string, cursor = ''): string =>
  `${time} WARN RateLogger: ${cursor}Too many connections from /10.4.1.7 - max is 60`;
const floods = (minute: string, cursor = ''): string[] => [
  refuses(`${minute}:00`),
  refuses(`${minute}:02`, cursor),
  refuses(`${minute}:04`),
];
const long = (...lines: string[]): Files => ({
  ...ensemble(),
  'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), ...lines, runs('11:00:00')),
});

table('around a problem, the finding', findingAt, [
  [
    'is the problem on a repeat of its line',
    { files: long(...floods('10:01', '<|>')) },
    'occurrence connection-limit/per-host from 10:01:00; listed as the problem of 10:01:00',
  ],
  [
    'is the occurrence at that time',
    { files: long(...floods('10:01', '<|>'), ...floods('10:40')) },
    'occurrence connection-limit/per-host from 10:01:00; listed as the problem of 10:01:00',
  ],
  [
    'is the last occurrence at its time',
    { files: long(...floods('10:01'), ...floods('10:40', '<|>')) },
    'occurrence connection-limit/per-host from 10:40:00; listed as the problem of 10:01:00, with a page of its own',
  ],
  [
    'is none between its occurrences',
    { files: long(...floods('10:01'), ...floods('10:40')), time: '10:20:00' },
    'none, the nearest is from 10:01:00',
  ],
  [
    'is the problem on its line, although a server is out',
    { files: twoOutages({ 3: refuses('10:01:00', '<|>') }) },
    'occurrence connection-limit/per-host from 10:01:00; listed as the problem of 10:01:00; also disk/full',
  ],
  [
    'is a fresh outage on another line',
    fromProgram(twoOutages({ 3: refuses('10:01:00') }), '10:01:00'),
    'incident disk/full from 10:00:30; also connection-limit/per-host',
  ],
  [
    'is the problem beside an old outage',
    fromProgram(twoOutages({ 3: refuses('10:02:00') }), '10:02:00'),
    'occurrence connection-limit/per-host from 10:02:00; listed as the problem of 10:02:00; also disk/full',
  ],
  [
    'is the old outage on a line of its server',
    { files: twoOutages({ 1: '10:02:00 INFO Plugin: <|>odd', 3: refuses('10:02:00') }) },
    'incident disk/full from 10:00:30; also connection-limit/per-host',
  ],
]);

table("around a client's expiry, the finding", findingAt, [
  [
    'is the reason on its own line',
    { files: withCursor(pausedClient, 'shop1/orders/orders.log', 'Unable') },
    'disruption client-gc/pause from 10:02:00; listed as the problem of 10:02:00',
  ],
  [
    "is the reason on the server's line",
    { files: withCursor(pausedClient, 'zk-3/zookeeper.log', 'Expiring') },
    'disruption client-gc/pause from 10:02:00; listed as the problem of 10:02:00',
  ],
  [
    'is the expiry for a program on its host',
    fromProgram(pausedClient, '10:02:25', 'shop1'),
    'disruption client-gc/pause from 10:02:00; listed as the problem of 10:02:00',
  ],
  [
    'is the expiry for another host, as it happens',
    fromProgram(pausedClient, '10:02:10'),
    'disruption client-gc/pause from 10:02:00; listed as the problem of 10:02:00',
  ],
  [
    'is only the nearest for another host, a little later',
    fromProgram(pausedClient, '10:04:00'),
    'none, the nearest is from 10:02:00',
  ],
  ['is not even that, much later', fromProgram(pausedClient, '10:10:00'), 'none'],
  [
    'stays the nearest for its own host',
    fromProgram(pausedClient, '10:10:00', 'shop1'),
    'none, the nearest is from 10:02:00',
  ],
  [
    'stays the nearest for a time',
    { files: pausedClient, time: '10:10:00' },
    'none, the nearest is from 10:02:00',
  ],
]);

const closed = (time: string, id = FIRST_SESSION): string =>
  `${time} Unable to read additional data from server sessionid ${id}, likely server has closed socket, closing socket connection and attempting reconnect`;
const refused = (time: string): string =>
  `${time} Session ${FIRST_SESSION} for server zk1/10.0.0.1:2181, unexpected error, closing socket connection and attempting reconnect\njava.net.ConnectException: Connection refused`;
const client = (...lines: string[]): Files => ({
  'shop1/orders/orders.log': kafkaLog(javaConnects('10:01:00'), ...lines, '10:30:00 Idle'),
});
const serverOneFails = serversWithSessions({
  1: [diskFull('10:02:00'), starts('10:02:20'), follows('10:02:22')],
});
const keepsFailing = [
  timesOut('10:02:00', 4000),
  ...['10:02:30', '10:03:00', '10:03:30', '10:04:00'].map(refused),
  reconnects('10:04:30'),
];

table("around a client's lost connection, the finding", findingAt, [
  [
    'is its own, and leads to the outage behind it',
    { files: { ...serverOneFails, ...client(`${closed('10:02:00.200')}<|>`, reconnects('10:02:01')) } },
    'disruption quorum-lost/session from 10:02:00; listed as the incident of 10:02:00',
  ],
  [
    'is its own while the servers are well',
    {
      files: {
        ...serversWithSessions(),
        ...client(`${timesOut('10:02:00', 4000)}<|>`, reconnects('10:02:01')),
      },
    },
    'disruption server-paused/session from 10:01:56; listed as the problem of 10:01:56',
  ],
  [
    'is a problem of the servers, if its own is a guess',
    {
      files: {
        ...serversWithSessions({
          1: [
            '10:02:00 WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 9000ms which will adversely effect operation latency.',
          ],
        }),
        ...client(`${closed('10:02:00.200')}<|>`, reconnects('10:02:01')),
      },
    },
    'occurrence unknown/stall from 10:02:00; listed as the problem of 10:02:00; also unknown/session',
  ],
  [
    'explains a line of its host while it lasts',
    fromProgram({ ...serversWithSessions(), ...client(...keepsFailing) }, '10:03:45', 'shop1'),
    'disruption unreachable-port/client-refused from 10:01:56; listed as the problem of 10:01:56',
  ],
  [
    'explains a line of another host while it lasts',
    fromProgram({ ...serversWithSessions(), ...client(...keepsFailing) }, '10:03:45'),
    'disruption unreachable-port/client-refused from 10:01:56; listed as the problem of 10:01:56',
  ],
]);

/** Server 1 is out from 10:02:15, and so is the newest trouble of the ensemble. */
const withFreshOutage = (lines: { 2?: string[]; 3?: string[] } = {}): Files =>
  serversWithSessions({ ...lines, 1: [diskFull('10:02:15'), starts('10:02:50'), follows('10:02:52')] });
const fsync = (time: string, cursor = ''): string =>
  `${time} WARN FileTxnLog: ${cursor}fsync-ing the write ahead log in SyncThread:2 took 3000ms which will adversely effect operation latency.`;
const slowDisk = (cursorAt: number): string[] =>
  [10, 14, 18, 22, 26, 30, 34].map((second) => fsync(`10:02:${second}`, second === cursorAt ? '<|>' : ''));
const expiry = `10:02:06 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`;
const pausedBesideOutage = { ...pausedClient, ...withFreshOutage({ 3: [expiry] }) };

table('beside a fresh outage, the finding', findingAt, [
  [
    'is the problem whose line is asked about',
    { files: withFreshOutage({ 2: slowDisk(34) }) },
    'occurrence disk/slow-fsync from 10:02:10; listed as the problem of 10:02:10; also disk/full',
  ],
  [
    'is that problem on a line that it does not quote',
    { files: withFreshOutage({ 2: slowDisk(22) }) },
    'occurrence disk/slow-fsync from 10:02:10; listed as the problem of 10:02:10; also disk/full',
  ],
  [
    'is the outage on another line of that server',
    { files: withFreshOutage({ 2: [...slowDisk(0), '10:02:35 WARN Plugin: <|>odd'] }) },
    'incident disk/full from 10:02:15; also disk/slow-fsync',
  ],
  [
    "is a client's expiry for a program on its host",
    fromProgram(pausedBesideOutage, '10:02:25', 'shop1'),
    'disruption client-gc/pause from 10:02:00; listed as the problem of 10:02:00; also disk/full',
  ],
  [
    'is the outage for another host',
    fromProgram(pausedBesideOutage, '10:02:25'),
    'incident disk/full from 10:02:15; also client-gc/pause',
  ],
  [
    "is the outage for a server's host",
    fromProgram(pausedBesideOutage, '10:02:25', 'zk-2'),
    'incident disk/full from 10:02:15; also client-gc/pause',
  ],
  [
    "is the expiry on the server's line about it",
    { files: withCursor(pausedBesideOutage, 'zk-3/zookeeper.log', 'Expiring') },
    'disruption client-gc/pause from 10:02:00; listed as the problem of 10:02:00; also disk/full',
  ],
]);

const pausedBeforeOutage = (leaderLine: string): Files => ({
  ...followerPauses,
  ...ensemble({ 2: [diskFull('10:01:49'), starts('10:02:50'), follows('10:02:52')] }),
  'zk-1/zookeeper.log': followerPauses['zk-1/zookeeper.log']!,
  'zk-3/zookeeper.log': followerPauses['zk-3/zookeeper.log']!.replace(leaderLine, `<|>${leaderLine}`),
});

table("on a leader's line about a follower, the finding", findingAt, [
  [
    "is that follower's outage",
    { files: pausedBeforeOutage('Unexpected') },
    'incident jvm-pause/gc from 10:01:40; also disk/full',
  ],
]);

const request = (time: string, cursor = ''): string =>
  `${time} ${cursor}Failed\norg.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /orders`;
const denied = (cursor = ''): Files =>
  client(request('10:02:20'), request('10:02:22', cursor), request('10:02:24'));

table("around a client's failed requests, the finding", findingAt, [
  [
    'is those on their line, beside an outage',
    { files: { ...withFreshOutage(), ...denied('<|>') } },
    'occurrence auth/client-no-permission from 10:02:20; listed as the problem of 10:02:20; also disk/full',
  ],
  [
    'is those for a program on its host, beside an outage',
    fromProgram({ ...withFreshOutage(), ...denied() }, '10:02:25', 'shop1'),
    'occurrence auth/client-no-permission from 10:02:20; listed as the problem of 10:02:20; also disk/full',
  ],
  [
    'is the outage for another host',
    fromProgram({ ...withFreshOutage(), ...denied() }, '10:02:25'),
    'incident disk/full from 10:02:15; also auth/client-no-permission',
  ],
]);

const ofSecond = (line: string): string => line.replaceAll(FIRST_SESSION, SECOND_SESSION);
const twoClients = (second: string, cursor: 'first' | 'second'): Files => {
  const loses = (time: string, hasCursor: boolean): string[] => [
    timesOut(time, 4000) + (hasCursor ? '<|>' : ''),
    reconnects(`${time.slice(0, -1)}5`),
  ];
  return {
    ...serversWithSessions(),
    ...client(...loses('10:04:00', cursor === 'first')),
    'shop2/carts/carts.log': kafkaLog(
      ...[javaConnects('10:03:00'), ...loses(second, cursor === 'second'), '10:30:00 Idle'].map(ofSecond),
    ),
  };
};

async function titleAt(question: Question): Promise<string> {
  const { title, listedAs } = (await correlateIn(question)).answer.incident!;
  return `${title}, listed from ${listedAs ? timeOf(listedAs.began) : 'nowhere'}`;
}

table("a client's lost connection", titleAt, [
  [
    'names another that was lost with it',
    { files: twoClients('10:04:01', 'first') },
    'No answer from the server · carts on shop2 and orders on shop1, listed from 10:03:56',
  ],
  [
    'does so from either side',
    { files: twoClients('10:04:01', 'second') },
    'No answer from the server · carts on shop2 and orders on shop1, listed from 10:03:56',
  ],
  [
    'names none that was lost before',
    { files: twoClients('10:03:30', 'first') },
    'No answer from the server · orders on shop1, listed from 10:03:56',
  ],
  [
    'names none that was lost later',
    { files: twoClients('10:03:30', 'second') },
    'No answer from the server · carts on shop2, listed from 10:03:26',
  ],
]);

const outForLong = serversWithSessions({ 2: [diskFull('10:01:05')] });
const keepsRequesting = {
  ...serversWithSessions(),
  ...client(...['10:02:00', '10:02:40', '10:03:20', '10:04:00'].map((time) => request(time))),
};

table("while a client's requests keep failing, the finding", findingAt, [
  [
    'is none for another host',
    fromProgram(keepsRequesting, '10:03:05'),
    'none, the nearest is from 10:02:00',
  ],
  [
    'is those for their own host',
    fromProgram(keepsRequesting, '10:03:20', 'shop1'),
    'occurrence auth/client-no-permission from 10:02:00; listed as the problem of 10:02:00',
  ],
  [
    'is those at first, beside an old outage',
    fromProgram({ ...outForLong, ...denied() }, '10:02:25'),
    'occurrence auth/client-no-permission from 10:02:20; listed as the problem of 10:02:20; also disk/full',
  ],
]);

const onServerHost = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name.replace('shop1', 'zk-2'), text]));

table("with a client on a server's host, the finding", findingAt, [
  [
    'for another program there is the outage',
    fromProgram(onServerHost(pausedBesideOutage), '10:02:25', 'zk-2'),
    'incident disk/full from 10:02:15; also client-gc/pause',
  ],
]);

const twoProblems = (cursorAt: string): Question =>
  fromProgram(ensemble({ 1: [refuses('10:02:04')], 2: slowDisk(0) }), cursorAt);

table('between two problems, the finding', findingAt, [
  [
    'is the first, if that is nearer',
    twoProblems('10:02:06'),
    'occurrence connection-limit/per-host from 10:02:04; listed as the problem of 10:02:04; also disk/slow-fsync',
  ],
  [
    'is the second, if that is nearer',
    twoProblems('10:02:09'),
    'occurrence disk/slow-fsync from 10:02:10; listed as the problem of 10:02:10; also connection-limit/per-host',
  ],
]);

const pausedInOutage = {
  ...pausedClient,
  ...serversWithSessions({ 2: [diskFull('10:02:04'), starts('10:02:50'), follows('10:02:52')], 3: [expiry] }),
};

table('in an outage that did not cause an expiry, the finding', findingAt, [
  [
    "is the client's pause on the expiry",
    { files: withCursor(pausedInOutage, 'zk-3/zookeeper.log', 'Expiring') },
    'disruption client-gc/pause from 10:02:00; listed as the problem of 10:02:00; also disk/full',
  ],
  [
    'is the outage on its own line',
    { files: withCursor(pausedInOutage, 'zk-2/zookeeper.log', 'Severe') },
    'incident disk/full from 10:02:04; also client-gc/pause',
  ],
]);

const threeOutages = ensemble({
  1: [
    diskFull('10:01:00'),
    starts('10:01:10'),
    follows('10:01:12'),
    diskFull('10:03:00'),
    starts('10:03:10'),
    follows('10:03:12'),
  ],
  2: [diskFull('10:02:00'), starts('10:02:10'), follows('10:02:12')],
});

table('among several outages, the finding', findingAt, [
  [
    'is the one that has just ended',
    fromProgram(threeOutages, '10:02:20'),
    'incident disk/full from 10:02:00',
  ],
  ['is the one about to begin', fromProgram(threeOutages, '10:01:55'), 'incident disk/full from 10:02:00'],
]);

const startsEmpty = serverLog(
  0,
  '10:00:00 INFO ZooKeeperServerMain: Starting server',
  '10:00:00.100 INFO ZooKeeperServer: Server environment:zookeeper.version=3.5.6-c11b7e26, built on 10/08/2019 20:18 GMT',
  '10:00:00.200 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
  '10:00:00.300 WARN FileTxnSnapLog: No snapshot found, but there are log entries. This should only be allowed during upgrading.',
  refuses('10:00:02', '<|>'),
  runs('10:05:00'),
);

table('just after data was lost, the finding', findingAt, [
  [
    'of another line warns of it',
    { files: { 'zookeeper.log': startsEmpty } },
    'occurrence connection-limit/per-host from 10:00:02; listed as the problem of 10:00:02; also data-damaged/logs-ignored; data lost',
  ],
]);
