import type { Cluster, Server } from '../incidents/cluster.ts';
import { findIncidents } from '../incidents/incidents.ts';
import { BUSIEST_SESSION, HEAP_AFTER_GC, SENT_AGAIN, TRANSACTIONS } from '../log/measure.ts';
import type { Chart } from '../protocol/charts.ts';
import { packTimes } from '../protocol/packedTimes.ts';
import type { Pace } from '../reading/lines.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { measuredIn } from '../workspace/measured.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { silenceChart } from './silenceChart.ts';

/** Answers `logLens/charts`: heaps, transactions, packets sent again, the fields that the user chose, and silence on the wire. Rejects with the signal's reason. */
export async function charts(snapshot: Snapshot, pace: Pace = {}): Promise<Chart[]> {
  const { cluster } = await findIncidents(snapshot, pace);
  const found: Chart[] = [];
  for (const name of new Set([
    HEAP_AFTER_GC,
    TRANSACTIONS,
    BUSIEST_SESSION,
    SENT_AGAIN,
    ...snapshot.settings.charted,
  ])) {
    const chart = await chartOf(name, cluster, pace);
    if (chart.lines.length + chart.leftOut.length > 0) found.push(chart);
  }
  const silence = await silenceChart(cluster, pace);
  return silence.lines.length + silence.leftOut.length > 0 ? [...found, silence] : found;
}

/** One value of all servers; without lines where no log reports it. */
async function chartOf(name: string, cluster: Cluster, pace: Pace): Promise<Chart> {
  const chart: Chart = { name, unit: '', isSum: true, lines: [], leftOut: [] };
  const { servers, span } = cluster;
  if (!span) return chart;
  for (const server of servers) {
    const values: { readonly at: number; readonly value: number; readonly of?: string }[] = [];
    for (const { log, clock } of logsOf(server, cluster)) {
      const measured = await measuredIn(log, name, pace);
      if (measured === 'too-large') {
        if (!chart.leftOut.includes(server.node)) chart.leftOut.push(server.node);
      } else if (measured) {
        chart.unit = measured.unit;
        chart.isSum = measured.kind !== 'level';
        for (const one of measured.values) values.push({ ...one, at: clock.toInstant(one.at) });
      }
    }
    const shown = values.filter(({ at }) => at >= span.from && at <= span.to).sort((a, b) => a.at - b.at);
    if (shown.length === 0) continue;
    const times = shown.map(({ at }) => at);
    chart.lines.push({
      node: server.node,
      times: packTimes(times, span.from),
      values: shown.map(({ value }) => value),
      ...(shown[0]?.of !== undefined && { names: shown.map(({ of = '' }) => of) }),
    });
  }
  return chart;
}

/** The logs of a server that have dates; of GC logs only those of its own process. */
const logsOf = (server: Server, { logs, ensemble }: Cluster): readonly DatedLog[] =>
  [
    ...server.gcLogs,
    ...logs.filter(
      ({ log }) => !log.dialect.hasPauses && ensemble.memberOf(log.uri)?.node.name === server.node,
    ),
  ].filter(({ log }) => log.dialect.face === 'local' || log.dialect.face === 'utc');
