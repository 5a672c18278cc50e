import { FIRST_SESSION, javaConnects, kafkaLog, SECOND_SESSION } from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import {
  type AnyFiles,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../../support/diagnosis.ts';
import {
  followerPauses,
  leaderFails,
  looks,
  losesLeader,
  twoEnsembles,
  withCursor,
  zooCfg,
} from '../../support/faults.ts';
import { timesOut } from '../../support/hostLogs.ts';
import { table } from '../../support/table.ts';
import { transactionLog } from '../../support/transactionLog.ts';

/** Returns whether writes were possible, the sentences, and the line that the state's row leads to. */
async function stateAt(question: Question): Promise<string> {
  const { answer, placeOf } = await correlateIn(question);
  const { writes, resumed, title, details, at, clients } = answer.state!;
  const witnesses = clients && `lost: ${clients.lost.join()}; others: ${clients.others.join()}`;
  return [resumed ? 'resumed' : writes, title, details, at && placeOf(at), witnesses]
    .filter(Boolean)
    .join(' | ');
}

const without = (files: Files, ...names: string[]): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !names.includes(name)));
const standalone: Files = {
  'zookeeper.log': serverLog(
    0,
    '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
    '10:00:00.100 INFO ZooKeeperServerMain: Starting server',
    '10:00:00.500 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
    runs('10:02:00'),
    runs('10:05:00'),
  ),
};

table('while ZooKeeper serves, its state', stateAt, [
  [
    'counts the servers, and names the leader',
    { files: ensemble(), time: '10:02:00' },
    'yes | ZooKeeper kept its quorum. | 3 servers were available. The leader was server 3. | zk-3/zookeeper.log:4',
  ],
  [
    'does not count the first election as a stop',
    { files: ensemble(), time: '10:00:10' },
    'yes | ZooKeeper had a quorum at this time. | 3 servers were available. The leader was server 3. | zk-3/zookeeper.log:4',
  ],
  [
    'is only about the moment if the logs end in the window',
    { files: ensemble(), time: '10:04:58' },
    'yes | ZooKeeper had a quorum at this time. | 3 servers were available. The leader was server 3. | zk-3/zookeeper.log:4',
  ],
  [
    'leaves it to the finding to name the server that is out',
    { files: followerPauses, time: '10:01:55' },
    'yes | ZooKeeper kept its quorum. | The leader was server 3. | zk-3/zookeeper.log:4',
  ],
  [
    'names a server that was out a little earlier',
    { files: followerPauses, time: '10:02:25' },
    'yes | ZooKeeper kept its quorum. | Out around this time: server 1. The leader was server 3. | zk-3/zookeeper.log:4',
  ],
  [
    'names a server whose role is unknown',
    {
      files: {
        ...ensemble(),
        'zk-2/zookeeper.log': serverLog(2, starts('10:00:00').replace(/.*LOOKING/, runs('10:00:01'))),
      },
      time: '10:02:00',
    },
    'yes | ZooKeeper kept its quorum. | State unknown: server 2. The leader was server 3. | zk-3/zookeeper.log:4',
  ],
  [
    "is known from a follower's log alone",
    { files: without(ensemble(), 'zk-2/zookeeper.log', 'zk-3/zookeeper.log'), time: '10:02:00' },
    'yes | ZooKeeper kept its quorum. | zk-1/zookeeper.log:4',
  ],
  [
    'speaks of no quorum for a standalone server',
    { files: standalone, time: '10:02:00' },
    'yes | The standalone ZooKeeper server was running. | zookeeper.log:2',
  ],
  [
    'also at the end of its log',
    { files: standalone, time: '10:04:58' },
    'yes | The standalone ZooKeeper server was running at this time. | zookeeper.log:2',
  ],
]);

const stops = (time: string): string =>
  `${time} INFO QuorumPeer: shutting down\n${time}.100 ERROR ServiceUtils: Exiting JVM with code 1`;
const twoDown = ensemble({
  1: [losesLeader('10:02:00.500', 'java.io.EOFException'), follows('10:03:02')],
  2: [stops('10:02:00'), starts('10:03:00'), follows('10:03:02')],
  3: [stops('10:02:00'), starts('10:03:00'), leads('10:03:02', 2)],
});

table('around a stop of writes, the state', stateAt, [
  [
    'says that it is about to begin',
    { files: leaderFails, time: '10:01:57' },
    'no | ZooKeeper stopped accepting writes 3 s later. | Down in that period: server 3. | zk-3/zookeeper.log:8',
  ],
  [
    'gives no delay of a few milliseconds',
    { files: leaderFails, time: '10:01:59.980' },
    'no | ZooKeeper stopped accepting writes at this time. | Server 3 was down. | zk-3/zookeeper.log:8',
  ],
  [
    'names the server that is down',
    { files: leaderFails, time: '10:02:05' },
    'no | ZooKeeper accepted no writes at this time. | Server 3 was down. | zk-2/zookeeper.log:6',
  ],
  [
    'names several',
    { files: twoDown, time: '10:02:30' },
    'no | ZooKeeper accepted no writes at this time. | Servers 2 and 3 were down. | zk-1/zookeeper.log:6',
  ],
  [
    'covers only a part of a minute',
    { files: leaderFails, time: '10:02' },
    'no | ZooKeeper accepted no writes for a part of this time. | Server 3 was down. | zk-3/zookeeper.log:8',
  ],
  [
    'says that it is over',
    { files: leaderFails, time: '10:02:30' },
    'resumed | ZooKeeper had a quorum at this time. | Out around this time: server 3. The leader was server 2. A period without writes ended 19.7 s earlier. Down in that period: server 3. | zk-1/zookeeper.log:9',
  ],
  [
    'forgets it after half a minute',
    { files: leaderFails, time: '10:02:45' },
    'yes | ZooKeeper kept its quorum. | Out around this time: server 3. The leader was server 2. | zk-2/zookeeper.log:9',
  ],
  [
    'is a stop during the first election',
    { files: ensemble(), time: '10:00:01' },
    'no | ZooKeeper accepted no writes at this time. | zk-1/zookeeper.log:3',
  ],
  [
    'is about the nearer of two',
    {
      files: ensemble({
        1: [looks('10:02:00'), follows('10:02:02'), looks('10:02:20'), follows('10:02:22')],
        2: [looks('10:02:00'), follows('10:02:02'), looks('10:02:20'), follows('10:02:22')],
        3: [looks('10:02:00'), leads('10:02:02', 2), looks('10:02:20'), leads('10:02:22', 3)],
      }),
      time: '10:02:17',
    },
    'no | ZooKeeper stopped accepting writes 3 s later. | zk-1/zookeeper.log:9',
  ],
]);

/** Each server has a transaction for every second from 10:10:00 to 10:10:19, after its log has ended. */
const transactionsOf = (...myids: number[]): AnyFiles => {
  const rows = Array.from(
    { length: 20 },
    (_, second) =>
      `2026-03-02T10:10:${String(second).padStart(2, '0')}.500Z ${FIRST_SESSION} 0x1 ${0x100000001 + second} setData /a`,
  );
  return Object.fromEntries(
    myids.map((myid) => [`zk-${myid}/version-2/log.100000001`, transactionLog(rows.join('\n'))]),
  );
};
const probes = (minute: string): string[] =>
  Array.from({ length: 40 }, (_, index) => runs(`${minute}:${10 + index}`));
const configured = { ...ensemble(), 'zk-1/zoo.cfg': zooCfg() };

table('where the server logs show nothing, the state', stateAt, [
  [
    'says that they end earlier',
    { files: ensemble(), time: '10:07:00' },
    "unknown | ZooKeeper's state is unknown. | The server logs end 2 min earlier.",
  ],
  [
    'says that they begin later',
    { files: ensemble(), time: '09:58:00' },
    "unknown | ZooKeeper's state is unknown. | The server logs begin 2 min later.",
  ],
  [
    'says that they end within the time',
    { files: ensemble(), time: '10:04/10:06' },
    'unknown | ZooKeeper had a quorum for at least a part of this time. | The server logs do not cover all of it.',
  ],
  [
    'comes from the transactions of a majority',
    { files: { ...configured, ...transactionsOf(1, 2) }, time: '10:10:10' },
    'yes | ZooKeeper had a quorum at this time. | A majority of the servers logged its transactions. | zk-2/version-2/log.100000001:11',
  ],
  [
    'does not come from those of one server',
    { files: { ...configured, ...transactionsOf(1) }, time: '10:10:10' },
    "unknown | ZooKeeper's state is unknown. | The server logs end 5 min 10 s earlier. Transactions were logged around this time. | zk-1/version-2/log.100000001:6",
  ],
  [
    'does not come from transactions that have ended',
    { files: { ...configured, ...transactionsOf(1, 2) }, time: '10:10:23' },
    "unknown | ZooKeeper's state is unknown. | The server logs end 5 min 23 s earlier. Transactions were logged around this time. | zk-2/version-2/log.100000001:19",
  ],
  [
    'says what the clients saw',
    {
      files: {
        'billing/app.log': kafkaLog(
          javaConnects('10:01:00'),
          `${timesOut('10:02:00', 4000)}<|>`,
          '10:03:00 Idle',
        ),
        'reports/app.log': kafkaLog(javaConnects('10:01:00', SECOND_SESSION), '10:03:00 Idle'),
      },
    },
    'unknown | Only billing lost its connection. | reports logged no loss. The lost connection was to “10.0.0.1:2181”, and a fault of that server is not ruled out. No server log covers this time. | billing/app.log:5 | lost: billing; others: reports',
  ],
  [
    'is unknown after a clock was set back',
    {
      files: withCursor(
        ensemble({ 1: [...probes('10:03'), '10:01:00 WARN Plugin: odd', ...probes('10:01')] }),
        'zk-1/zookeeper.log',
        'odd',
      ),
    },
    "unknown | ZooKeeper's state is unknown. | The clock of this log was set back before this line, so its true time is unknown.",
  ],
]);

table('with two ensembles, the state', stateAt, [
  [
    'is that of each at a quiet time',
    { files: twoEnsembles(ensemble(), ensemble()), time: '10:02:00' },
    'yes | prod · ZooKeeper kept its quorum. test · ZooKeeper kept its quorum.',
  ],
  [
    'is unknown if they differ',
    {
      files: twoEnsembles(ensemble(), {
        'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02')),
      }),
      time: '10:02:00',
    },
    "unknown | prod · ZooKeeper kept its quorum. test · ZooKeeper's state is unknown.",
  ],
  [
    'is that of the one with a finding',
    { files: twoEnsembles(ensemble(), leaderFails), time: '10:02:05' },
    'no | test · ZooKeeper accepted no writes at this time. | Server 3 was down. | test/zk-2/zookeeper.log:6',
  ],
  [
    "is that of the line's own",
    { files: twoEnsembles(ensemble({ 1: ['10:02:05 WARN Plugin: <|>odd'] }), leaderFails) },
    'yes | ZooKeeper kept its quorum. | 3 servers were available. The leader was server 3. | prod/zk-3/zookeeper.log:4',
  ],
]);
