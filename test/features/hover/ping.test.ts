// Whose GC log the hover on a slow ping reads.
import { type Files, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { table } from '../../support/table.ts';

const ping = (myid: number): string =>
  `2026-03-02 10:01:00,500 [myid:] - WARN  [QuorumPeer[myid=${myid}](plain=10.0.0.${myid}:2181)(secure=disabled):Follower@1] - <|>Follower ping() takes 468\n`;
const GC_LOG = [
  ['10:00:00.000', 5],
  ['10:01:00.490', 450],
  ['10:02:00.000', 5],
]
  .map(
    ([end, ms]) =>
      `[2026-03-02T${end}+0000][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) ${ms}.000ms\n`,
  )
  .join('');
const logOf = (myid: number): Files => ({
  [`zk-${myid}/zookeeper.log`]: serverLog(myid, runs('10:00:00'), runs('10:02:00')),
});
const quoting = (myid: number): Files => ({
  'notes.md': `# Notes\n\n\`\`\`\n${ping(myid)}\`\`\`\n`,
  ...logOf(1),
  ...logOf(2),
  'zk-1/gc.log': GC_LOG,
});

const titleOf = async (files: Files): Promise<string> => (await hoverIn(files)).split('\n')[0]!;

table('a slow ping', titleOf, [
  [
    "is covered by its server's pause",
    { 'zk-1/zookeeper.log': ping(1), 'zk-1/gc.log': GC_LOG },
    'Ping took 468 ms · covered by a GC pause',
  ],
  [
    "is not covered by another server's",
    { 'zk-2/zookeeper.log': ping(2), ...logOf(1), 'zk-1/gc.log': GC_LOG },
    'Ping took 468 ms · no GC data for this time',
  ],
  [
    'in notes has the pause of the server that it names',
    quoting(1),
    'Ping took 468 ms · covered by a GC pause',
  ],
  ['in notes has no pause of another', quoting(2), 'Ping took 468 ms · no GC data for this time'],
]);

const twoServers = (myid: number): Files => ({
  'zk-1/zookeeper.log': serverLog(1, starts('10:00:00')) + ping(myid) + serverLog(1, runs('10:02:00')),
  'zk-1/gc.log': GC_LOG,
  ...logOf(2),
});

table("in a server's log, a slow ping", titleOf, [
  ["has that server's pause", twoServers(1), 'Ping took 468 ms · covered by a GC pause'],
  [
    'has it also without a myid',
    {
      ...twoServers(1),
      'zk-1/zookeeper.log': twoServers(1)['zk-1/zookeeper.log']!.replace(
        /QuorumPeer\[myid=1\]\S+:Follower/,
        'main:Follower',
      ),
    },
    'Ping took 468 ms · covered by a GC pause',
  ],
  ['does not if it names another server', twoServers(2), 'Ping took 468 ms · no GC data for this time'],
]);

const pausedByMonitor = {
  'zk-1/zookeeper.log':
    ping(1) +
    serverLog(
      1,
      '10:01:00.510 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 1100ms',
    ),
};

table(
  'a pause that covers a slow ping',
  async (settings: object) => (await hoverIn(pausedByMonitor, { settings })).split('\n')[0]!,
  [
    [
      'is certain in a known time zone',
      { zones: { '*': 'UTC' } },
      'Ping took 468 ms · covered by a JVM pause',
    ],
    ['is probable in an assumed one', {}, 'Ping took 468 ms · probably covered by a JVM pause'],
  ],
);
