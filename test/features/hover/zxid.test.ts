import { ensemble, type Files, follows, leads, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { table } from '../../support/table.ts';
import { findIncidents } from '../../../server/src/incidents/incidents.ts';
import { findEpoch, formatMember } from '../../../server/src/features/hover/epoch.ts';
import { formatTime } from '../../../server/src/log/zone.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { createWorkspace } from '../../support/workspace.ts';

const CONFIG = [1, 2, 3].map((myid) => `server.${myid}=10.0.0.${myid}:2888:3888\n`).join('');
const mentions = (zxid: string, time = '10:04:00'): string =>
  `${time} INFO FileTxnSnapLog: Snapshotting: <|>${zxid} to /data/snapshot`;
const syncs = (time: string, zxid: string, role = 'FOLLOWING'): string =>
  `${time} INFO QuorumPeer: ${role}
${time}.100 INFO Learner: Getting a diff from the leader ${zxid}
${time}.200 WARN Follower: Got zxid ${zxid} expected 0x1
${time}.300 INFO Learner: Learner received UPTODATE message`;
const alone = (...lines: string[]): Files => ({ 'zk-1/zookeeper.log': serverLog(1, ...lines) });
const looks = (time: string): string => `${time} INFO QuorumPeer: LOOKING`;

table('the hover on a zxid', hoverIn, [
  [
    'has its parts, and the leader of its epoch',
    {
      ...ensemble({ 1: [mentions('0x1000000ff')] }),
      'zk-1/zoo.cfg': CONFIG,
    },
    `
zxid 0x1000000ff · epoch 1, counter 255
Epoch | 1 (0x1)
Counter | 255 (0xff)
Leader | 3 · 10.0.0.3 · zk-3
Epoch started | 2026-03-02 10:00:02.200 UTC (leader available, 0.2 s after its election)
Epoch last seen | 2026-03-02 10:05:00.000 UTC`,
  ],
  [
    'explains zero',
    ensemble({ 1: [mentions('0x0')] }),
    `
zxid 0x0 · epoch 0, counter 0
Epoch | 0 (0x0)
Counter | 0 (0x0)
Nothing has been committed yet.`,
  ],
  [
    'explains a special value',
    ensemble({ 1: [mentions('0xffffffffffffffff')] }),
    `
zxid 0xffffffffffffffff
The value -1 means no transaction.`,
  ],
  [
    'explains the other special value',
    ensemble({ 1: [mentions('0xfffffffffffffffe')] }),
    `
zxid 0xfffffffffffffffe
The value -2 means that the request has no transaction header yet.`,
  ],
]);

const epochRows = async (files: Files): Promise<string> =>
  (await hoverIn(files)).split('\n').slice(3).join('\n');

table("a zxid's epoch", epochRows, [
  [
    'is not confused with the next',
    alone(
      starts('10:00:00'),
      leads('10:00:02'),
      looks('10:01:00'),
      leads('10:01:02', 2),
      mentions('0x100000001'),
    ),
    `
Leader | 1 · zk-1
Epoch started | 2026-03-02 10:00:02.200 UTC (leader available, 0.2 s after its election)
Epoch last seen | 2026-03-02 10:01:00.000 UTC`,
  ],
  [
    'began before the log of its leader',
    {
      ...alone(
        runs('10:00:00'),
        '10:01:00 INFO Leader: Shutdown called. For the reason Not sufficient followers synced',
        looks('10:01:00'),
        mentions('0x300000001'),
      ),
      'zk-2/zookeeper.log': serverLog(
        2,
        starts('10:00:10'),
        syncs('10:00:12', '0x300000001'),
        looks('10:01:00'),
      ),
    },
    `
Leader | 1 · zk-1
Epoch started | before 2026-03-02 10:00:00.000 UTC, when the leader's log begins
Epoch last seen | 2026-03-02 10:01:00.000 UTC`,
  ],
  [
    'has two leaders if the logs contradict each other',
    {
      ...alone(starts('10:00:00'), leads('10:02:02'), mentions('0x100000001')),
      'zk-2/zookeeper.log': serverLog(2, starts('10:00:00'), leads('10:00:02'), runs('10:01:00')),
    },
    `
Leader | 2 · zk-2
Epoch started | 2026-03-02 10:00:02.200 UTC (leader available, 0.2 s after its election)
Epoch last seen | 2026-03-02 10:01:00.000 UTC
Leader | 1 · zk-1
Epoch started | 2026-03-02 10:02:02.200 UTC (leader available, 0.2 s after its election)
Epoch last seen | 2026-03-02 10:04:00.000 UTC`,
  ],
  [
    'starts no later than its first follower',
    {
      ...alone(starts('10:00:00'), syncs('10:00:30', '0x300000001'), mentions('0x300000002')),
      'zk-2/zookeeper.log': serverLog(
        2,
        starts('10:00:00'),
        syncs('10:00:02', '0x300000001'),
        runs('10:05:00'),
      ),
    },
    `
Leader | unknown: the leader's log for this epoch is missing
Epoch started | 2026-03-02 10:00:02.300 UTC or earlier`,
  ],
  [
    'starts no later than its first observer',
    alone(starts('10:00:00'), syncs('10:00:30', '0x300000001', 'OBSERVING'), mentions('0x300000002')),
    `
Leader | unknown: the leader's log for this epoch is missing
Epoch started | 2026-03-02 10:00:30.300 UTC or earlier`,
  ],
  [
    'is unknown without roles',
    alone(runs('10:00:00'), mentions('0x300000002')),
    'Epoch started | unknown: the logs mention no epoch',
  ],
  [
    'is unknown outside the only one',
    ensemble({ 1: [mentions('0x700000001')] }),
    'Epoch started | unknown: the logs only cover epoch 1',
  ],
  [
    'is unknown outside those of the logs',
    alone(
      starts('10:00:00'),
      leads('10:00:02', 2),
      looks('10:01:00'),
      leads('10:01:02', 4),
      mentions('0x700000001'),
    ),
    'Epoch started | unknown: not in the logs, which cover epochs 2 to 4',
  ],
]);

/** Describes the leader of epoch 1, once the incidents have been found. */
async function leaderAfterAnalysis(files: Files): Promise<string> {
  const snapshot = await createWorkspace(new LogFolder(files), {
    zones: [{ pattern: '*', value: 'UTC' }],
  }).snapshot();
  const { history } = await findIncidents(snapshot);
  const { leaders } = findEpoch(await snapshot.ensemble(), 1, history);
  return leaders.map(({ member, to }) => `${formatMember(member)} until ${formatTime(to, 'UTC')}`).join();
}

const dropsOut = (time: string): string =>
  `${time} WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out\n${looks(time)}`;

table('with the history of the ensemble, an epoch', leaderAfterAnalysis, [
  ['lasts while its leader leads', ensemble(), '3 · zk-3 until 10:05:00.000 UTC'],
  [
    'ends when its followers leave, although its leader notices later',
    ensemble({
      1: [dropsOut('10:01:00'), leads('10:01:02', 2)],
      2: [dropsOut('10:01:00'), follows('10:01:02')],
      3: [
        '10:02:00 INFO Leader: Shutdown called. For the reason Not sufficient followers synced',
        looks('10:02:00'),
        follows('10:02:02'),
      ],
    }),
    '3 · zk-3 until 10:00:50.500 UTC',
  ],
]);
