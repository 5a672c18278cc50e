// The role that a correlation gives each server.
import { formatDelta } from '../../server/src/protocol/spans.ts';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import type { MemberAt } from '../../server/src/protocol/member.ts';
import { correlateIn } from '../support/correlateIn.ts';
import { ensemble, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { followerPauses, leaderFails, looks, losesLeader } from '../support/faults.ts';
import { LogFolder } from '../support/logFolder.ts';
import { table } from '../support/table.ts';
import { createWorkspace } from '../support/workspace.ts';

function roleText({ role, state, unsynced, epoch, note, turns = [] }: Partial<MemberAt> = {}): string {
  const changes = turns.map(
    (turn) => `→ ${turn.role}${turn.epoch ? ` in ${turn.epoch}` : ''} ${formatDelta(turn.deltaMs)}`,
  );
  const parts = [
    role ?? state ?? 'unknown',
    unsynced && 'unsynced',
    epoch && `in ${epoch}`,
    note && `(${note})`,
    ...changes,
  ];
  return parts.filter(Boolean).join(' ');
}

type Moment = readonly [files: Files, time: string];

const ofServer = (myid: number, logs: readonly { member?: MemberAt }[]): string =>
  roleText(logs.find(({ member }) => member?.myid === myid)?.member);
const roleOf =
  (myid: number) =>
  async ([files, time]: Moment): Promise<string> =>
    ofServer(myid, (await correlateIn({ files, time })).answer.logs);

const { 'zk-1/gc.log': _, ...followerFreezes } = followerPauses;
const flaps = Array.from({ length: 8 }, (_unused, index) => [
  looks(`10:02:0${index}.500`),
  `10:02:0${index}.600 INFO QuorumPeer: FOLLOWING`,
]).flat();
const endsEarly = serverLog(1, starts('10:00:00'), follows('10:00:02'), runs('10:00:30'));

table("a follower's role", roleOf(1), [
  ['has its epoch', [ensemble(), '10:02:00'], 'following in 1'],
  [
    'is followed by the changes in the window',
    [ensemble(), '10:00:00.300'],
    'starting → starting −0.300 s → looking +0.100 s → following in 1 +1.700 s',
  ],
  ['has no change at the start of the window', [ensemble(), '10:00:07'], 'following in 1'],
  [
    'has a change at the end of the window',
    [leaderFails, '10:02:05'],
    'looking → looking −4.500 s → following in 2 +5.000 s',
  ],
  [
    'has ten changes at most',
    [ensemble({ 1: flaps }), '10:02:04'],
    'following unsynced → looking −3.500 s → following −3.400 s → looking −2.500 s → following −2.400 s → looking −1.500 s → following −1.400 s → looking −0.500 s → following −0.400 s → looking +0.500 s → following +0.600 s',
  ],
  ['is unknown before the logs', [ensemble(), '09:59:00'], 'unknown'],
  ['is unknown after the logs', [ensemble(), '10:06:00'], 'unknown'],
  ['is paused during a GC', [followerPauses, '10:01:52'], 'paused (previously follower)'],
  [
    'does not resume after the pause',
    [followerPauses, '10:01:58'],
    'paused (previously follower) → looking +2.100 s → following in 1 +4.000 s',
  ],
  [
    'is unavailable while its process is silent',
    [followerFreezes, '10:01:52'],
    'unavailable (previously follower)',
  ],
  [
    'is lost when the leader drops it, after its own log has ended',
    [{ ...followerFreezes, 'zk-1/zookeeper.log': endsEarly }, '10:02:30'],
    'unavailable (previously follower)',
  ],
  [
    'is not new where its log begins',
    [
      { ...ensemble(), 'zk-1/zookeeper.log': serverLog(1, runs('10:02:00'), losesLeader('10:03:00')) },
      '10:01:58',
    ],
    'unknown',
  ],
]);

const leaderIsCutOff = ensemble({
  1: [losesLeader('10:01:00'), leads('10:01:02', 2)],
  2: [losesLeader('10:01:00'), follows('10:01:02')],
  3: [
    '10:02:00 INFO Leader: Shutdown called. For the reason Not sufficient followers synced',
    looks('10:02:00'),
    follows('10:02:02'),
  ],
});

table("a leader's role", roleOf(3), [
  ['ends with its process', [leaderFails, '10:01:58'], 'leading in 1 → down +2.000 s'],
  [
    'is down until its next start',
    [leaderFails, '10:02:57'],
    'down (killed, stopped or crashed (nothing logged until the next start)) → starting +3.000 s → looking +3.400 s → following in 2 +5.000 s',
  ],
  ['is over once its followers have left', [leaderIsCutOff, '10:01:30'], 'unavailable (previously leader)'],
]);

/** Correlates before the incidents are found, when only a server's own log counts. */
async function provisionalRole([files, time]: Moment): Promise<string> {
  const snapshot = await createWorkspace(new LogFolder(files)).snapshot();
  return ofServer(1, (await correlate(snapshot, { time: `2026-03-02 ${time}`, provisional: false })).logs);
}

table("before the analysis, a follower's role", provisionalRole, [
  [
    'is the last that it logged',
    [followerPauses, '10:01:58'],
    'following in 1 → looking +2.100 s → following in 1 +4.000 s',
  ],
  [
    'is unknown before its log',
    [ensemble(), '09:59:58'],
    'unknown → starting +2.000 s → looking +2.400 s → following in 1 +4.000 s',
  ],
]);

const withFirstLog = (files: Files, ...lines: string[]): Files => ({
  ...files,
  'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), ...lines),
});
const droppedAfterItsLog = withFirstLog(followerFreezes, runs('10:00:30'));

table("after a follower's log has ended, its role", roleOf(1), [
  ['lasts until the leader drops it', [droppedAfterItsLog, '10:01:00'], 'following in 1'],
  [
    'is what the leader shows after that',
    [droppedAfterItsLog, '10:02:30'],
    'unavailable (previously follower)',
  ],
]);

table('around its pause, a follower', roleOf(1), [
  [
    'is no longer paused when the GC ends',
    [followerPauses, '10:02:00.050'],
    'unavailable (previously follower) → looking +0.050 s → following in 1 +1.950 s',
  ],
  ['is paused from its first moment', [followerPauses, '10:01:40.000'], 'paused (previously follower)'],
  ['is paused before the leader has noticed', [followerPauses, '10:01:42'], 'paused (previously follower)'],
]);
