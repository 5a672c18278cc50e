import { instant, type Instant, type Interval, shift } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { parseSessionId } from '../../zookeeper/ids.ts';
import { type Cluster, type Server, troublesBetween } from '../cluster.ts';
import { recordsInSpan } from '../messages/messagesInBlocks.ts';
import { sampledSpans } from '../messages/scannedRows.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { logsThatMayOverlap } from '../pauses/logSilences.ts';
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

/** Counts the sessions that expired in a span, or just after it. */
export function countExpired({ servers }: Cluster, { from, to }: Interval): number {
  let count = 0;
  for (const server of servers)
    for (const trouble of troublesBetween(server, { from, to: shift(to, GAP_MS) }))
      if (trouble.category === 'sessions-expired') count += trouble.count;
  return count;
}

/**
 * Whether {@link countExpired} may be too low, because only a sample of the expiries in the span was read.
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
