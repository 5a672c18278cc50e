import type { Cluster, Server } from '../cluster.ts';
import { lineOfRole } from '../evidence.ts';
import { loggingClassOf } from '../messages/stackTrace.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { excerptFrom, type ExcerptRecord, recordsOfServer } from './excerptRecords.ts';

/** Two consecutive steps of one thread that are much further apart than usual. */
export interface SlowStep {
  readonly before: ExcerptRecord;
  readonly after: ExcerptRecord;
  readonly ms: number;
}

/** Steps that one thread logs in this order, without waiting for a peer. Each matches `Class: message`. */
const SEQUENCES: readonly (readonly RegExp[])[] = [
  [
    /: Exception when (?:following|observing) the leader|^Leader: Shutting down/,
    /: Disconnected from leader/,
    /: [Ss]hutdown (?:called|Follower|Observer)/,
    /^(?:Learner|Follower|Observer)ZooKeeperServer: Shutting down/,
    /^ZooKeeperServer: shutting down/,
    /^RequestThrottler: Shutting down/,
    /^SessionTrackerImpl: Shutting down/,
    /^(?:Leader|Follower|Observer)RequestProcessor: Shutting down/,
    /^PrepRequestProcessor: Shutting down/,
    /^ProposalRequestProcessor: Shutting down/,
    /^CommitProcessor: Shutting down/,
    /: shutdown of request processor complete/,
    /^SyncRequestProcessor: Shutting down/,
    /: Peer state changed: looking/,
    /: PeerState set to LOOKING/,
    /: LOOKING$/,
    /: New election/,
  ],
  [/: (?:FOLLOWING|LEADING|OBSERVING)$/, /: Created server with/, /LEADER ELECTION TOOK/],
  [/: Reading configuration from/, /: autopurge\.snapRetainCount/, /: Starting (?:quorum peer|server)/],
];

const MIN_SLOW_STEP_MS = 10_000;
/** Lines that are further apart may be from different events, unless other steps were slow too. */
const MAX_SINGLE_GAP_MS = 300_000;
const MAX_SLOW_STEP_MS = 3_600_000;

const stepOf = (record: ExcerptRecord): string => `${loggingClassOf(record)}: ${record.message}`;

const positionIn = (sequence: readonly RegExp[], record: ExcerptRecord): number =>
  sequence.findIndex((step) => step.test(stepOf(record)));

const isStep = (record: ExcerptRecord): boolean =>
  SEQUENCES.some((sequence) => positionIn(sequence, record) >= 0);

const gapsIn = (records: readonly ExcerptRecord[], minMs = MIN_SLOW_STEP_MS): SlowStep[] =>
  records
    .flatMap((after, index) => {
      const before = records[index - 1];
      return before ? { before, after, ms: after.at - before.at } : [];
    })
    .filter(({ ms }) => ms >= minMs && ms <= MAX_SLOW_STEP_MS);

const isInOrder = ({ before, after }: SlowStep): boolean =>
  SEQUENCES.some(
    (sequence) =>
      positionIn(sequence, before) >= 0 && positionIn(sequence, after) > positionIn(sequence, before),
  );

/** After these steps, a thread may wait for the disk or for a socket to close. */
const MAY_WAIT = /^SyncRequestProcessor: |processor complete|: LOOKING$|: Exception when |^Leader: /;

/** Finds the steps of one process that took at least `minMs`, although they needed nothing but the CPU. */
export const stepsWithoutWait = (records: readonly ExcerptRecord[], minMs: number): SlowStep[] =>
  [...Map.groupBy(records, ({ fields }) => fields['thread']).values()]
    .flatMap((ofThread) => gapsIn(ofThread, minMs))
    .filter((step) => isInOrder(step) && !MAY_WAIT.test(stepOf(step.before)));

/** Finds the slow steps in a short excerpt, in time order. */
export const slowStepsOf = async (server: Server, cluster: Cluster): Promise<SlowStep[]> =>
  slowStepsIn(await recordsOfServer(server, cluster));

/** Finds the slow steps with which a role ended, in a log of any size. */
export async function slowStepsAt(outage: ServerOutage, cluster: Cluster): Promise<SlowStep[]> {
  const { server, nextRole, from, to } = outage;
  const records = await recordsOfServer(server, cluster);
  if (records.length > 0 || nextRole.role !== 'looking' || to - from < 2 * MIN_SLOW_STEP_MS)
    return slowStepsIn(records);
  return slowStepsIn(
    await excerptFrom(server, await lineOfRole(nextRole, cluster), ({ message }) =>
      /^(?:New election|Reading configuration from)/.test(message),
    ),
  );
}

function slowStepsIn(all: readonly ExcerptRecord[]): SlowStep[] {
  const threads = Map.groupBy(all, ({ fields }) => fields['thread']);
  // The threads of the next process have the same names.
  const spansStart = ({ before, after }: SlowStep): boolean =>
    all.some(({ kind, at }) => kind === 'process-started' && before.at < at && at <= after.at);
  const slow = [...threads.values()]
    .flatMap((records) => gapsIn(records.filter(isStep)))
    .filter((step) => isInOrder(step) && !spansStart(step))
    .sort((a, b) => a.before.at - b.before.at);
  const last = slow.at(-1)?.after;
  if (!last || slow.length < 2) return slow.filter(({ ms }) => ms <= MAX_SINGLE_GAP_MS);
  if (SEQUENCES.some((sequence) => positionIn(sequence, last) === sequence.length - 1)) return slow;
  // A patched build has steps of its own.
  return [
    ...slow,
    ...gapsIn(threads.get(last.fields['thread']) ?? []).filter(
      ({ before, after }) => before === last && !after.kind,
    ),
  ];
}
