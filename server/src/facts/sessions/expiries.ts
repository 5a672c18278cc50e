import { instant, type Instant, type Interval, shift } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { parseSessionId } from '../../zookeeper/ids.ts';
import { type Cluster, type Server, troublesBetween } from '../cluster.ts';
import { recordsInSpan } from '../messages/messagesInBlocks.ts';
import { sampledSpans } from '../messages/scannedRows.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { logsThatMayOverlap } from '../pauses/logSilences.ts';
import { periodBegunBy } from '../state/roles/periods.ts';
import { expiriesOf } from './steadyExpiries.ts';

/** Many sessions that expired at nearly the same time. */
export interface ExpiryBurst extends Interval {
  readonly count: number;
  /** The server that expired the first of them: the leader. */
  readonly server: Server;
  readonly first: TroubleMessage;
}

/** The minimum size of a burst. Fewer expired sessions are routine. */
const MIN_SESSIONS = 10;
/** Longest time between two expiries of a burst, in ms. */
const GAP_MS = 2_000;

/** Finds the bursts of expiries, ignoring those that belong to a steady background rate. */
export function expiryBursts({ servers }: Cluster): ExpiryBurst[] {
  const all = servers
    .flatMap((server) => expiriesOf(server).unusual.map((trouble) => ({ server, trouble })))
    .sort((a, b) => a.trouble.at - b.trouble.at);
  const bursts: { from: Instant; to: Instant; count: number; server: Server; first: TroubleMessage }[] = [];
  for (const { server, trouble } of all) {
    const last = bursts.at(-1);
    const count = trouble.count;
    if (last && trouble.at - last.to <= GAP_MS) {
      last.to = instant(Math.max(last.to, trouble.at));
      last.count += count;
    } else bursts.push({ from: trouble.at, to: trouble.at, count, server, first: trouble });
  }
  return bursts.filter(({ count }) => count >= MIN_SESSIONS);
}

/** The expiries that a server logged in one second. */
interface LoggedExpiries {
  readonly server: Server;
  readonly trouble: TroubleMessage;
}

const loggedExpiriesIn = ({ servers }: Cluster, { from, to }: Interval): LoggedExpiries[] =>
  servers.flatMap((server) =>
    troublesBetween(server, { from, to: shift(to, GAP_MS) })
      .filter(({ category }) => category === 'sessions-expired')
      .map((trouble) => ({ server, trouble })),
  );

const countLines = (expiries: readonly LoggedExpiries[]): number =>
  expiries.reduce((sum, { trouble }) => sum + trouble.count, 0);

/** Counts the expiries that were logged in a span or just after it, whether or not they took effect. */
export const countLoggedExpiries = (cluster: Cluster, span: Interval): number =>
  countLines(loggedExpiriesIn(cluster, span));

const hasTakenEffect = ({ trouble }: LoggedExpiries): boolean => trouble.tookEffect === 'yes';

/** Counts the expiries in a span or just after it that took effect. */
export const countEffectiveExpiries = (cluster: Cluster, span: Interval): number =>
  countLines(loggedExpiriesIn(cluster, span).filter(hasTakenEffect));

export interface ExpiredCount {
  readonly count: number;
  /** True if a leader logged further expiries as it lost its quorum, or its log begins too late to have all. */
  readonly mayBeMore: boolean;
}

/**
 * Counts each session once that expired in some spans, or just after them, if its expiry took effect. Those of the
 * spans in `except` do not count.
 */
export async function countExpired(
  cluster: Cluster,
  spans: readonly Interval[],
  except: readonly Interval[] = [],
): Promise<ExpiredCount> {
  const logged = new Map(
    spans.flatMap((span) => loggedExpiriesIn(cluster, span)).map((expiries) => [expiries.trouble, expiries]),
  );
  for (const { trouble } of except.flatMap((span) => loggedExpiriesIn(cluster, span))) logged.delete(trouble);
  const all = [...logged.values()];
  const committed = all.filter(hasTakenEffect);
  return {
    count: countLines(committed) - (await countRepeats(committed)),
    mayBeMore:
      all.some(({ trouble }) => trouble.tookEffect === 'unknown') ||
      committed.some(({ server }) => spans.some((span) => beginsAsLeaderIn(span, server))),
  };
}

const beginsAsLeaderIn = ({ from, to }: Interval, { periods: [first] }: Server): boolean =>
  first?.role === 'leading' && from < first.from && first.from <= to;

/** The lines of one {@link LoggedExpiries} come within this time of the first, in ms. */
const MERGED_MS = 1_000;

/** Counts the sessions that a later leader expired again, because the process of the first one ended too soon. */
async function countRepeats(expiries: readonly LoggedExpiries[]): Promise<number> {
  const terms = [
    ...Map.groupBy(expiries, ({ server, trouble }) => periodBegunBy(server, trouble.at)).values(),
  ];
  if (terms.length < 2) return 0;
  const ids: bigint[] = [];
  for (const term of terms) {
    const [first] = term;
    const last = term.at(-1);
    if (!first || !last) continue;
    const span = { from: first.trouble.at, to: shift(last.trouble.at, MERGED_MS) };
    for (const id of await expiredIdsIn(first.server, span)) ids.push(id);
  }
  return ids.length - new Set(ids).size;
}

/**
 * Whether a count of expiries may be too low, because only a sample of the expiries in the span was read.
 */
export const isExpiryCountPartial = ({ servers }: Cluster, { from, to }: Interval): boolean =>
  servers.some(({ logs }) =>
    sampledSpans(logs, 'session-expired').some((span) => span.from <= to + GAP_MS && span.to >= from),
  );

export const sessionIdOf = ({ fields }: Pick<LogRecord, 'fields'>): bigint | undefined =>
  parseSessionId(String(fields['sessionId']));

/** Reads the sessions that a server expired in a span. Its scan table has only one for each second. */
export async function expiredIdsIn(server: Server, span: Interval): Promise<bigint[]> {
  const ids = new Set<bigint>();
  for (const datedLog of logsThatMayOverlap(server.logs, span)) {
    const found = await recordsInSpan(datedLog, ['session-expired'], span).catch((error: unknown) =>
      server.omissions?.onUnreadable(datedLog.log)(error),
    );
    for (const record of found?.records ?? []) {
      const at = datedLog.clock.toInstant(record.stamp);
      const id = record.kind === 'session-expired' && sessionIdOf(record);
      if (id && span.from <= at && at <= span.to) ids.add(id);
    }
  }
  return [...ids];
}
