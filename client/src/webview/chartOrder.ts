import { type Chart, type IncidentCause, isNetworkFault } from '#protocol';

/**
 * The charts that say nothing about the network. All others show retransmissions, silence or a socket's
 * field.
 */
const NON_NETWORK_CHARTS: ReadonlySet<string> = new Set(['heap-after-gc', 'transactions']);

/** Puts the network's charts first for a network fault, because a small window shows only the first charts. */
export const orderCharts = <Item extends Pick<Chart, 'name'>>(
  charts: readonly Item[],
  cause: Pick<IncidentCause, 'kind'> | undefined,
): readonly Item[] =>
  cause && isNetworkFault(cause)
    ? charts.toSorted(
        (a, b) => Number(NON_NETWORK_CHARTS.has(a.name)) - Number(NON_NETWORK_CHARTS.has(b.name)),
      )
    : charts;
