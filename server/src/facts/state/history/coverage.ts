// A healthy server may log nothing for hours, so the end of a log is not the end of what it proves.
import { type Interval, type Span, shift } from '../../../log/instant.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import { type Server, isServing, periodAt, troublesBetween } from '../../cluster.ts';
import { periodsEndingAfter } from '../roles/periods.ts';

/** The tolerance for clock differences and for the time that servers take to notice an event, in ms. */
export const STATE_TOLERANCE_MS = 2_000;

/** A server that is looking for a leader logs and votes at least this often, in ms. */
export const MAX_VOTE_GAP_MS = 70_000;

/** Gives each server with a complete log its {@link Server.quietUntil}, which `knownEnds` may have already. */
export const withQuietEnds = (
  servers: readonly Server[],
  knownEnds?: ReadonlyMap<Server, number>,
): Server[] =>
  servers.map((server) =>
    server.coverage === 'complete'
      ? { ...server, quietUntil: knownEnds?.get(server) ?? quietUntil(server, servers) }
      : server,
  );

/** Finds the first event in other logs that a server would have logged too, if its log went on. */
function quietUntil(server: Server, servers: readonly Server[]): number {
  const last = server.periods.at(-1);
  if (!last) return -Infinity;
  const isMissed = (other: Server, period: RolePeriod): boolean => {
    if (period.startsAtLastRecord) return !isNoticed(period, other, servers);
    if (period.from <= last.to + (isServing(period) ? STATE_TOLERANCE_MS : server.pingMs / 2)) return false;
    if (isServing(period)) return !period.beganBefore;
    const lost = periodAt(other, shift(period.from, -1));
    if (!lost || !isServing(lost)) return false;
    // A paused follower notices its dropout long after the leader logged it.
    return last.role === 'leading'
      ? !hasLostLearner(server, other, { from: lost.from, to: period.from })
      : lost.role === 'leading';
  };
  const missedAt = servers.flatMap(
    (other) => periodsEndingAfter(other, last.to).find((period) => isMissed(other, period))?.from ?? [],
  );
  // The log was cut. It may also lack events from the time before the other logs begin.
  const untilMissed = { from: last.to, to: Math.min(...missedAt) };
  if (missedAt.length > 0 && unwatchedMs(untilMissed, servers, () => true) > server.timeoutMs) return last.to;
  const mayBeQuiet = isServing(last) || last.role === 'down' || last.role === 'unknown';
  return Math.max(last.to, Math.min(mayBeQuiet ? Infinity : last.to + MAX_VOTE_GAP_MS, ...missedAt));
}

/** Whether any log shows the loss of a server that was down. If none does, the others were gone too. */
const isNoticed = (down: RolePeriod, server: Server, servers: readonly Server[]): boolean => {
  const lost = periodAt(server, shift(down.from, -1));
  return !lost || !isServing(lost) || servers.some((other) => hasLostLearner(other, server, down));
};

const hasLostLearner = (leader: Server, { myid }: Server, span: Interval): boolean =>
  troublesBetween(leader, span).some(
    ({ category, learnerId }) => category.startsWith('learner-') && (learnerId ?? myid) === myid,
  );

/** Whether the only logs of a span are of a leader that was replaced. It may have missed who joined the next one. */
export const isSeenOnlyByFormerLeader = (span: Span, servers: readonly Server[]): boolean =>
  servers.length > 0 &&
  servers.every((server) => {
    const roles = periodsEndingAfter(server, span.from, span.to).filter(isServing);
    return roles[0]?.role === 'leading' && roles.at(-1)?.role === 'following';
  });

/** For how long in a span none of the servers' logs shows a period that passes `isWatching`, in ms. */
export function unwatchedMs(
  span: Span,
  servers: readonly Server[],
  isWatching: (period: RolePeriod) => boolean,
): number {
  const watched = servers.flatMap((server) =>
    periodsEndingAfter(server, Math.min(span.from, (server.periods.at(-1)?.to ?? 0) - 1), span.to)
      .filter(isWatching)
      .map((period) => ({
        from: period.from,
        to: period === server.periods.at(-1) ? (server.quietUntil ?? period.to) : period.to,
      })),
  );
  let sum = 0;
  let at = span.from;
  for (const { from, to } of watched.sort((a, b) => a.from - b.from))
    [sum, at] = [sum + Math.max(0, from - at), Math.max(at, to)];
  return sum + Math.max(0, span.to - at);
}
