// Finds the outages of a cluster and builds its history, once. No rule is asked for that.
import { cachedAsync } from '../../../log/cached.ts';
import type { Span } from '../../../log/instant.ts';
import type { Cluster } from '../../cluster.ts';
import { noteGaps } from '../../gaps/noteGaps.ts';
import { findAllOutages } from '../outages/allOutages.ts';
import { isWait } from '../outages/joining.ts';
import type { ServerOutage } from '../outages/outages.ts';
import { buildHistory } from './buildHistory.ts';
import type { History } from './history.ts';

export const WHOLE_TIME: Span = { from: -Infinity, to: Infinity };

/** The limit on outages that are dated and diagnosed. An unstable cluster has thousands. */
const MAX_OUTAGES = 2_000;
/** Outages this close to a span may belong to an incident inside it. */
const OUTAGE_MARGIN_MS = 300_000;

/** All outages of a cluster, the notes on them, and the history in which the `latest` are dated. */
export const stateOf = cachedAsync(async (cluster: Cluster) => {
  const { outages, notes } = await findAllOutages(cluster);
  await noteGaps(cluster, outages);
  const latest = await buildHistory(selectOutages(WHOLE_TIME, outages).selected, outages, cluster);
  return { outages, notes, latest };
});

export const historyOf = async (cluster: Cluster): Promise<History> =>
  (await stateOf(cluster)).latest.history;

/**
 * Chooses the outages to analyse for a span. `count` is the number in the span, and `omitted` are the oldest
 * of them, beyond the limit. Waits to join do not count, because diagnosis may yet dismiss them.
 */
export function selectOutages(
  requestedSpan: Span,
  allOutages: readonly ServerOutage[],
): { selected: ServerOutage[]; omitted: ServerOutage[]; count: number } {
  const near = (marginMs: number): ServerOutage[] =>
    allOutages.filter(
      ({ from, to }) => to >= requestedSpan.from - marginMs && from <= requestedSpan.to + marginMs,
    );
  const inside = near(0).filter((outage) => !isWait(outage));
  const omitted = inside.slice(0, -MAX_OUTAGES);
  const selected =
    omitted.length > 0 ? [...inside.slice(-MAX_OUTAGES), ...near(0).filter(isWait)] : near(OUTAGE_MARGIN_MS);
  return { selected, omitted, count: inside.length };
}
