import type { Known } from '../../log/known.ts';
import { EXITING_MS } from '../../log/tolerances.ts';
import { truncated } from '../../protocol/truncated.ts';
import { statesFailure } from '../../zookeeper/exceptions/failure.ts';
import { HOST_FAILURES } from '../../zookeeper/exceptions/hostFailures.ts';
import { type LogMessage, loggedText, type MessageKind, type ScannedKind } from './logMessage.ts';

/**
 * The type of trouble that a message reports. `silence` is a timeout waiting for a learner or the leader;
 * `hung-up` is a closed connection to one of them; `paused` is a pause of the server's own process.
 */
export type TroubleCategory =
  | 'learner-silence'
  | 'learner-hung-up'
  | 'leader-silence'
  | 'leader-hung-up'
  | 'paused'
  | 'disk-full'
  | 'disk-failed'
  | 'disk-slow'
  | 'out-of-memory'
  | 'failed'
  | 'zxids-used-up'
  | 'too-many-clients'
  | 'sessions-expired';

/** A message that reports a lost connection, a pause or a failure. Its `text` includes its exception. */
export interface TroubleMessage extends LogMessage {
  readonly category: TroubleCategory;
  /** The id of the learner that it is about. */
  readonly learnerId: number | undefined;
  /** The address of that learner, if its id is not logged. */
  readonly address: string | undefined;
  /** Set if that learner left a write unacknowledged. It may have answered pings meanwhile. */
  readonly lacksAck: true | undefined;
  /** When that learner had connected again, if the message is about its previous connection. */
  readonly replacedAt?: LogMessage['at'];
  /** For expiries: whether they took effect. */
  readonly tookEffect?: Known;
  /** The duration up to this message, or the timeout that expired, if logged. */
  readonly ms: number | undefined;
}

const { diskFull, diskError, readOnly, outOfMemory } = HOST_FAILURES;

function failureCategory(message: LogMessage): TroubleCategory {
  const text = loggedText(message);
  if (statesFailure(text, diskFull)) return 'disk-full';
  if (statesFailure(text, outOfMemory)) return 'out-of-memory';
  return statesFailure(text, diskError, readOnly) ? 'disk-failed' : 'failed';
}

const timedOut = ({ exceptions: [first] }: LogMessage): boolean =>
  first?.message.includes('Read timed out') === true;

/** The categories of errors that can end a process. */
export const FATAL_CATEGORIES: ReadonlySet<TroubleCategory> = new Set([
  'failed',
  'disk-failed',
  'disk-full',
  'out-of-memory',
]);

/** Whether a failure was logged just before this exit, so that the exit need not be reported as another. */
function hasJustFailed({ at }: LogMessage, earlierTroubles: readonly TroubleMessage[]): boolean {
  const last = earlierTroubles.findLast(
    (trouble) => FATAL_CATEGORIES.has(trouble.category) || at - trouble.at > EXITING_MS,
  );
  return last !== undefined && Math.abs(at - last.at) <= EXITING_MS;
}

type Categorizer = (
  message: LogMessage,
  earlierTroubles: readonly TroubleMessage[],
) => TroubleCategory | undefined;

/** For each kind of message, a function that finds its category, or undefined if it is no trouble. */
const CATEGORIZERS: { readonly [Kind in MessageKind]?: Kind extends ScannedKind ? Categorizer : never } = {
  'leader-lost-learner': (message) => (timedOut(message) ? 'learner-silence' : 'learner-hung-up'),
  'learner-transaction-timeout': () => 'learner-silence',
  'learner-lost-leader': (message) => {
    if (statesFailure(loggedText(message), diskFull)) return 'disk-full';
    return timedOut(message) ? 'leader-silence' : 'leader-hung-up';
  },
  'leader-gave-up': ({ fields }) =>
    String(fields['reason']).includes('rolled over') ? 'zxids-used-up' : undefined,
  'election-listener-failed': ({ text }) =>
    text.startsWith("As I'm leaving the listener thread") ? 'failed' : undefined,
  'jvm-exiting': (message, earlierTroubles) =>
    message.fields['code'] === 0 || hasJustFailed(message, earlierTroubles) ? undefined : 'failed',
  'jvm-paused': () => 'paused',
  'fsync-slow': () => 'disk-slow',
  'too-many-connections': () => 'too-many-clients',
  'too-many-connections-of-client': () => 'too-many-clients',
  'session-expired': () => 'sessions-expired',
  'commit-mismatch': failureCategory,
  'critical-thread-died': failureCategory,
  'database-unreadable': failureCategory,
  'start-failed': failureCategory,
  'truncating-failed': failureCategory,
  'unexpected-packet-from-leader': failureCategory,
  'unrecoverable-error': failureCategory,
};

/** The kinds that show which learner a leader lost. */
const LEARNER_KINDS: readonly ScannedKind[] = [
  'process-started',
  'role-leading',
  'learner-connected',
  'learner-socket-closing',
  'learner-goodbye',
];

/** The kinds that {@link findTroubles} needs. */
export const TROUBLE_KINDS: readonly string[] = [...Object.keys(CATEGORIZERS), ...LEARNER_KINDS];

/** Finds the trouble among the messages of one log, which are in file order. */
export function findTroubles(messages: readonly LogMessage[]): TroubleMessage[] {
  const troubles: TroubleMessage[] = [];
  /** The learner that each thread serves. Some layouts leave out the thread. */
  const learners = new Map<unknown, number>();
  const lastConnects = new Map<number | undefined, LogMessage>();
  let lastExpiry = -1;
  for (const message of messages) {
    const { kind, fields, at, count } = message;
    const { thread, peerMyid } = fields;
    if (kind === 'process-started' || kind === 'role-leading') learners.clear();
    if (kind === 'learner-connected' && typeof peerMyid === 'number' && thread !== undefined) {
      learners.set(thread, peerMyid);
      lastConnects.set(peerMyid, message);
    }
    if (kind === 'learner-socket-closing' || kind === 'learner-goodbye') identifyLearner(troubles, message);
    const category = kind && CATEGORIZERS[kind]?.(message, troubles);
    if (!category) continue;
    // Merge the expiries of one second, which may be split because a log is searched in parts.
    const expiry = category === 'sessions-expired' ? troubles[lastExpiry] : undefined;
    if (expiry && at >= expiry.at && at - expiry.at < 1_000) {
      troubles[lastExpiry] = { ...expiry, count: expiry.count + count };
      continue;
    }
    if (category === 'sessions-expired') lastExpiry = troubles.length;
    const trouble = troubleOf(category, message, learners.get(thread));
    const connect = lastConnects.get(trouble.learnerId);
    troubles.push(
      connect && connect.fields['thread'] !== thread ? { ...trouble, replacedAt: connect.at } : trouble,
    );
  }
  return troubles;
}

/** The maximum length of a text. The warning about a slow fsync must fit. */
const MAX_TEXT = 240;

function troubleOf(
  category: TroubleCategory,
  message: LogMessage,
  learner: number | undefined,
): TroubleMessage {
  const { uri, line, byteOffset, at, kind, level, fields, exceptions, count } = message;
  const { address, durationMs, timeoutMs } = fields;
  const isAboutLearner = category === 'learner-silence' || category === 'learner-hung-up';
  const ms = durationMs ?? timeoutMs;
  const text = loggedText(message);
  return {
    uri,
    line,
    byteOffset,
    at,
    kind,
    level,
    text: truncated(text, MAX_TEXT),
    fields,
    exceptions,
    count,
    category,
    learnerId: isAboutLearner ? learner : undefined,
    address: isAboutLearner && learner === undefined && typeof address === 'string' ? address : undefined,
    lacksAck: kind === 'learner-transaction-timeout' || undefined,
    ms: typeof ms === 'number' ? ms : undefined,
  };
}

/** The most learners that a leader is expected to drop at the same moment. */
const MAX_AT_ONCE = 8;

/**
 * Adds a learner's id or address to the earlier message about its loss. The leader logs these a few lines
 * after the loss, and may drop several learners at once.
 */
function identifyLearner(
  troubles: TroubleMessage[],
  { at, fields: { peerMyid, address } }: LogMessage,
): void {
  for (let index = Math.max(0, troubles.length - MAX_AT_ONCE); index < troubles.length; index++) {
    const loss = troubles[index];
    if (!loss?.category.startsWith('learner-') || loss.learnerId !== undefined || at - loss.at > 1_000)
      continue;
    if (loss.address !== undefined && address !== undefined && loss.address !== address) continue;
    troubles[index] =
      typeof peerMyid === 'number' ? { ...loss, learnerId: peerMyid } : { ...loss, address: String(address) };
    return;
  }
}
