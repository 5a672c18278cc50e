// Judges the number of expired sessions against the ephemeral znodes that vanished.
import { freezeBefore } from './clients.mjs';
import {
  absent,
  check,
  contains,
  formatSpan,
  isAlone,
  LONG_TIMEOUT_MS,
  overlaps,
  SLACK_MS,
  widened,
} from './facts.mjs';

/** The sessions that may have expired in a span, or as its late effect before the next fault. */
function mostExpired(span, truth) {
  const { members, strays = [], faults, disturbances } = truth;
  const freeze = freezeBefore(span, truth);
  const untilNext = [...faults, ...disturbances].map(({ from }) => from - span.to).filter((ms) => ms > 0);
  const reach = widened(
    span,
    SLACK_MS,
    Math.max(SLACK_MS, Math.min(LONG_TIMEOUT_MS + SLACK_MS, ...untilNext)),
  );
  const gone = members.filter(
    ({ host, seenAt, goneAt }) =>
      goneAt &&
      (overlaps({ from: seenAt, to: goneAt }, reach) ||
        (freeze?.servers.includes(host) && contains(freeze, goneAt))),
  );
  // The lab cannot look while no server answers, so it may have missed the last expiries.
  const unseen = members.filter(
    ({ seenAt, goneAt }) => !goneAt && seenAt < Math.min(span.to, truth.end - SLACK_MS),
  );
  return gone.length + unseen.length + strays.filter((at) => contains(reach, at)).length;
}

/** The sessions that surely expired in a span. */
const leastExpired = (span, { members }) =>
  members.filter(({ seenAt, goneAt }) => goneAt && seenAt > span.from && goneAt < span.to).length;

/** @type {import('./facts.mjs').Judge} */
export const sessions = {
  *stated(finding, context) {
    const count = finding.sessionsExpired;
    // The finding about one session says nothing about the others.
    const isBound = finding.sessionsExpiredAtLeast || finding.kind === 'session-disrupted';
    if (!count) return;
    const most = mostExpired(finding, context.truth);
    const least = isBound || !isAlone(finding, context) ? 0 : leastExpired(finding, context.truth);
    const statement = `${isBound ? 'at least ' : ''}${count} sessions expired, ${formatSpan(finding)}`;
    yield check(
      least <= count && count <= most,
      statement,
      count > most ? `at most ${most} did` : `${least} did`,
    );
  },

  *expected(findings, truth, within) {
    for (const finding of findings.filter((any) => any.outages?.length > 0 && overlaps(any, within))) {
      const least = leastExpired(finding, truth);
      const isCounted = findings.some((other) => other.sessionsExpired > 0 && overlaps(other, finding));
      if (least > 0 && !isCounted) yield absent(`${least} sessions expired, ${formatSpan(finding)}`);
    }
  },
};
