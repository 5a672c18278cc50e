import { cached } from '../../log/cached.ts';
import { lastTimeOf } from '../../workspace/clients/repeats.ts';
import { isMisdated } from '../clocks/doubtfulLines.ts';
import type { Cluster } from '../cluster.ts';
import { periodBegunBy, periodsBegunIn } from '../state/roles/periods.ts';
import { addressesOf, failedAttempts } from './attempts.ts';
import type { ClientEvent } from './clientLogs.ts';
import { type Disruption, expiryOf, type KnownOutage } from './disruption.ts';
import { serverOfEvent } from './findDisruptions.ts';
import { findWrongPort } from './wrongPort.ts';

/** How exactly the start of an outage is known, in ms. */
const OUTAGE_SLACK_MS = 2_000;
/** A client notices the loss of its server within this time. */
const MAX_NOTICE_MS = 60_000;
/** A JVM remembers for this long that a name did not resolve. */
const MIN_UNRESOLVED_MS = 10_000;

/** Finds the outages that explain a disruption. */
export const findCausingOutages = (disruption: Disruption, cluster: Cluster): KnownOutage[] =>
  outlastsOutages(disruption, cluster) ? [] : findOutagesHit(disruption, cluster);

/** Whether a client that an outage hit lost its session, although it had a server to go to for most of the time. */
export const outlastsOutages = cached((disruption: Disruption, cluster: Cluster): boolean => {
  const { outcome, events, outages, end } = disruption;
  const hit = findOutagesHit(disruption, cluster);
  if (hit.length > 0 && lackedOnlyNames(disruption, cluster)) return true;
  if (outcome !== 'expired' || !events[0] || hit.length === 0) return false;
  const from = events[0].at;
  const to = Math.min(
    end?.at ?? disruption.to,
    events.find(({ kind }) => kind.startsWith('expir'))?.at ?? Infinity,
  );
  const spans = outages
    .map((outage) => ({
      from: outage.from,
      to: hit.includes(outage) ? outage.to : Math.min(outage.to, outage.from + outage.noWritesMs),
    }))
    .sort((a, b) => a.from - b.from);
  let [coveredMs, reached]: [number, number] = [0, from];
  for (const span of spans) {
    const until = Math.min(span.to, to);
    coveredMs += Math.max(0, until - Math.max(reached, span.from));
    reached = Math.max(reached, until);
  }
  return coveredMs + OUTAGE_SLACK_MS < (to - from) / 2;
});

/** Whether a client spent most of a disruption failing to resolve names, while ZooKeeper was serving. */
export const lackedOnlyNames = cached((disruption: Disruption, { span }: Cluster): boolean => {
  const { events, outages, from } = disruption;
  const to = events.find(({ kind }) => kind.startsWith('expir'))?.at ?? disruption.end?.at ?? disruption.to;
  const since = Math.max(
    from,
    ...outages.map((outage) => (outage.from < to ? outage.from + outage.noWritesMs : from)),
  );
  const attempts = failedAttempts(disruption).filter(
    (attempt) => attempt.at <= to && lastTimeOf(attempt) > since,
  );
  // The name of a container that is down does not resolve either.
  const down = outages.filter((outage) => outage.from < to && outage.to > (since + to) / 2);
  const hosts = addressesOf(attempts);
  return (
    span !== undefined &&
    span.from < from &&
    to - since > Math.max(since - from, MIN_UNRESOLVED_MS) &&
    attempts.every(({ how }) => how === 'unresolved') &&
    (hosts.length > down.length || hosts.some((host) => /^[^.:]*[a-z][.:]/.test(host)))
  );
});

/**
 * Whether a client found its connection closed only well after a lost quorum was back. The servers closed their
 * connections at once, so the client itself may have stalled. A server that stalled closes them as it returns.
 */
function isNoticedLate({ kind, wasConnected, at }: ClientEvent, outage: KnownOutage): boolean {
  const { from, to, noWritesMs, server } = outage;
  const closedBy = from + Math.max(noWritesMs, server.timeoutMs) + OUTAGE_SLACK_MS;
  const isClose = wasConnected && kind === 'connection-closed';
  // A member that runs standalone accepts clients during its outage, and closes their connections when it ends.
  if (periodsBegunIn(server, 'standalone', outage).length > 0) return false;
  return isClose && noWritesMs > 0 && closedBy < at && at < to - OUTAGE_SLACK_MS;
}

/** Whether an outage had closed a client's connection well before the client noticed. */
export const wasNoticedLate = ({ events: [loss], outages }: Disruption): boolean =>
  loss !== undefined && outages.some((outage) => isNoticedLate(loss, outage));

/** Finds the outages that cost the client its connection, or that it had no time to recover from. */
const findOutagesHit = cached((disruption: Disruption, cluster: Cluster): KnownOutage[] => {
  const { events, server, from, reset, tickMs, timeoutMs = 0 } = disruption;
  if (findWrongPort(disruption, cluster) || isMisdated(disruption, cluster)) return [];
  const expiry = expiryOf(disruption);
  // A session that expired while a process still ran was not lost by its end.
  const outages = disruption.outages.filter(
    (outage) =>
      !expiry || expiry.at > outage.from || periodBegunBy(outage.server, outage.from)?.role !== 'down',
  );
  const losses = events.filter(
    ({ kind, wasConnected }, index) => index === 0 || (wasConnected && kind === 'connection-closed'),
  );
  if (events.length > 0)
    return outages.filter((outage) =>
      losses.some((event) => {
        const isDuring =
          event.at >= outage.from - OUTAGE_SLACK_MS - event.resolutionMs && event.at <= outage.to;
        // A client of a single server cannot reconnect while that server is down.
        const isOverBefore =
          cluster.size <= 1 &&
          event.at < outage.from &&
          events.at(-1)?.kind === 'established' &&
          disruption.to < outage.to - OUTAGE_SLACK_MS;
        if (!isDuring || isOverBefore) return false;
        const target = serverOfEvent(event, cluster);
        if (target) return target === outage.server;
        // An outage ends the connections that it affects as it begins, or while it stops the writes.
        const lateMs = event.at - outage.from - outage.noWritesMs - outage.server.timeoutMs;
        if (event.wasConnected && lateMs > (timeoutMs || MAX_NOTICE_MS)) return false;
        if (isNoticedLate(event, outage)) return false;
        // One server that has long been out does not explain a failure at an unknown address.
        return outage.noWritesMs > 0 || cluster.size <= 1 || from - outage.from <= MAX_NOTICE_MS;
      }),
    );
  if (!expiry) return [];
  return outages.filter((outage) =>
    reset && (outage.noWritesMs > 0 || outage.server === reset.server)
      ? true
      : outage.server === server && Math.abs(outage.from - from) <= timeoutMs / 3 + tickMs,
  );
});
