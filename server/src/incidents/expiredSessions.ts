import { instant, type Instant, type Interval, shift } from '../log/instant.ts';
import type { Pace } from '../reading/lines.ts';
import { type Cluster, type DatedTrouble, type Server, troublesBetween } from './cluster.ts';
import { type FoundStandstill, standstillsIn } from './standstills.ts';

/** Many sessions that expired at nearly the same time. */
export interface ExpiredSessions extends Interval {
  readonly count: number;
  /** Who expired most of them: the leader. */
  readonly server: Server;
  readonly first: DatedTrouble;
  /** The standstill of the leader behind it, where there was one: it counted too slowly then, and heard nobody. */
  readonly standstill?: FoundStandstill;
}

/** Bursts that are looked at: the latest. */
export const MOST_BURSTS = 500;
/** Fewer are everyday life. */
const LEAST = 10;
/** Longest time between two of them, in ms. */
const GAP_MS = 2_000;
/** How exactly the moment is known from which on nothing was heard of a session, in ms. */
const SLACK_MS = 2_000;

/** Finds where many sessions expired at once although every server served: then their clients were at fault. */
export async function expiredAlone(
  cluster: Cluster,
  incidents: readonly Interval[],
  pace: Pace = {},
): Promise<ExpiredSessions[]> {
  const alone = burstsIn(cluster).filter(({ from, to, first }) => {
    // A session expires when its timeout has passed since the last word of its client.
    const lost = from - (first.ms ?? 0);
    return !incidents.some((one) => lost <= one.to + SLACK_MS && to >= one.from);
  });
  const explained: ExpiredSessions[] = [];
  for (const one of alone.slice(-MOST_BURSTS)) {
    const before = { from: shift(one.from, -SLACK_MS), to: one.from };
    const [standstill] = (await standstillsIn(cluster, before, pace)).filter(
      ({ server, to }) => server === one.server && to > before.from,
    );
    explained.push(standstill ? { ...one, standstill } : one);
  }
  return explained;
}

/** Counts the sessions that expired in a span, or as its aftermath. */
export function countExpired({ servers }: Cluster, { from, to }: Interval): number {
  let count = 0;
  for (const server of servers)
    for (const one of troublesBetween(server, { from, to: shift(to, GAP_MS) }))
      if (one.is === 'sessions-expired') count += one.count ?? 1;
  return count;
}

function burstsIn({ servers }: Cluster): ExpiredSessions[] {
  const all = servers
    .flatMap((server) =>
      server.troubles.filter(({ is }) => is === 'sessions-expired').map((trouble) => ({ server, trouble })),
    )
    .sort((a, b) => a.trouble.at - b.trouble.at);
  const bursts: { from: Instant; to: Instant; count: number; server: Server; first: DatedTrouble }[] = [];
  for (const { server, trouble } of all) {
    const last = bursts.at(-1);
    const count = trouble.count ?? 1;
    if (last && trouble.at - last.to <= GAP_MS) {
      last.to = instant(Math.max(last.to, trouble.at));
      last.count += count;
    } else bursts.push({ from: trouble.at, to: trouble.at, count, server, first: trouble });
  }
  return bursts.filter(({ count }) => count >= LEAST);
}
