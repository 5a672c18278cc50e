import { type Chart, type IncidentCause, isNetworkFault } from '#protocol';

/** The charts unrelated to the network. All others show retransmissions, silences or a socket metric. */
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
