import type { Cluster, Server } from '../../facts/cluster.ts';
import { clientText, withClientAddresses } from '../../facts/storage/writes.ts';
import { withDataFilesAround } from '../../files/captures/dataFilesAround.ts';
import { readMeasureSeries } from '../../files/measureSeries.ts';
import { type Span, stamp } from '../../log/instant.ts';
import { TRANSACTIONS } from '../../log/measure.ts';
import type { Chart, ChartLine } from '../../protocol/charts.ts';
import { joinCovered } from '../../protocol/coverage.ts';
import { packTimes } from '../../protocol/packedTimes.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { timeOfLog } from './axis.ts';

interface ChartPoint {
  readonly at: number;
  readonly value: number;
  readonly bySession?: ReadonlyMap<string, number>;
}

/** The logs of one server that report the measure, and what has been read of them. */
interface Series {
  readonly node: string;
  readonly logs: readonly DatedLog[];
  /** The points of the data files that were read ahead, by URI. */
  readonly readAhead: Map<string, ChartPoint[]>;
  readonly covered: Span[];
  points: readonly ChartPoint[];
  line: ChartLine | undefined;
}

/** Builds the chart of one measure for all servers. Its methods reject with the signal's reason. */
export class MeasureChart {
  readonly #chart: Chart;
  readonly #cluster: Cluster;
  readonly #span: Span;
  readonly #series: readonly Series[];
  readonly #onChange: (chart: Chart) => void;

  /** `onChange` gets each state of the chart. The last has no lines if no log reports the measure. */
  constructor(name: string, cluster: Cluster, span: Span, onChange: (chart: Chart) => void) {
    const byNode = Map.groupBy(cluster.logs, ({ log }) => cluster.ensemble.memberOf(log.uri)?.node.name);
    this.#chart = { name, unit: '', isSum: true, lines: [], covered: [], leftOut: [] };
    this.#cluster = cluster;
    this.#span = span;
    this.#onChange = onChange;
    this.#series = cluster.servers.map((server) => ({
      node: server.node,
      logs: logsOf(server, byNode.get(server.node) ?? []).filter(({ log }) => log.dialect.measure?.(name)),
      readAhead: new Map(),
      covered: [],
      points: [],
      line: undefined,
    }));
  }

  /** Draws the values in tcpmon's data files around a time, ahead of {@link readAll}. */
  async readAround(span: Span, control: TaskControl): Promise<void> {
    for (const series of this.#series) {
      const raw = series.logs.filter(({ log }) => log.decoded?.samples);
      if (raw.length === 0) continue;
      for (const file of await withDataFilesAround(raw, span, control))
        series.readAhead.set(file.log.uri, await this.#read(file, series, control));
      this.#draw(series, [...series.readAhead.values()].flat());
      this.#report(0);
    }
  }

  /** Reads all logs, and replaces the lines server by server. */
  async readAll(control: TaskControl): Promise<void> {
    const yielder = new Yielder(control);
    const totalBytes = this.#series.flatMap(({ logs }) => logs).reduce((sum, { log }) => sum + log.size, 1);
    let bytesDone = 0;
    for (const series of this.#series) {
      const points: ChartPoint[][] = [];
      for (const dated of series.logs) {
        await yielder.yieldIfDue();
        const { size } = dated.log;
        const progress = (bytes: number): void =>
          this.#report((bytesDone + Math.min(bytes, size)) / totalBytes);
        progress(0);
        points.push(await this.#read(dated, series, { ...control, progress }));
        bytesDone += size;
      }
      this.#draw(series, points.flat());
    }
    this.#onChange(await this.#withClients());
  }

  async #read(dated: DatedLog, { node, covered }: Series, control: TaskControl): Promise<ChartPoint[]> {
    const { log, clock } = dated;
    const chart = this.#chart;
    const measured = await readMeasureSeries(log, chart.name, control);
    if (!measured) return [];
    if (measured === 'too-large') {
      if (!chart.leftOut.includes(node)) chart.leftOut.push(node);
      return [];
    }
    const sampled = measured.sampled?.map(({ from, to }) => ({
      from: clock.toInstant(stamp(from)),
      to: clock.toInstant(stamp(to)),
    }));
    for (const range of sampled ?? timeOfLog(dated, await log.timeIndex({ signal: control.signal })))
      covered.push(range);
    chart.unit = measured.unit;
    chart.isSum = measured.kind !== 'level';
    return measured.values.map((sample) => ({ ...sample, at: clock.toInstant(sample.at) }));
  }

  #draw(series: Series, all: readonly ChartPoint[]): void {
    const { from, to } = this.#span;
    const points = all.filter(({ at }) => at >= from && at <= to).sort((a, b) => a.at - b.at);
    const times = points.map(({ at }) => at);
    const values = points.map(({ value }) => value);
    series.points = points;
    series.line =
      points.length > 0 ? { node: series.node, times: packTimes(times, from), values } : undefined;
  }

  #report(shareRead: number): void {
    const lines = this.#series.flatMap(({ line }) => line ?? []);
    this.#onChange({ ...this.#chart, lines, percentRead: Math.floor(100 * shareRead) });
  }

  /** Returns the chart with the shares of its busiest clients, if the measure has any. */
  async #withClients(): Promise<Chart> {
    const sessions = busiestSessions(this.#series.flatMap(({ points }) => points));
    const busiest = await withClientAddresses(sessions, this.#cluster);
    const lines = this.#series.flatMap(({ line, points }) => {
      if (!line) return [];
      const shares = busiest.map(({ session }) =>
        points.map(({ bySession }) => bySession?.get(session) ?? 0),
      );
      return shares.length > 0 ? { ...line, shares } : line;
    });
    // Every server stores the same transactions.
    const isShared = this.#chart.name === TRANSACTIONS;
    const covered = this.#series.flatMap(({ node, covered: ranges }) =>
      joinCovered(ranges).map((range) => (isShared ? range : { ...range, node })),
    );
    return {
      ...this.#chart,
      lines,
      covered,
      ...(busiest.length > 0 && { clients: busiest.map(clientText) }),
    };
  }
}

/** The maximum number of clients with their own colour. */
const MAX_CLIENTS = 4;

/** Finds the sessions with the highest one-second peak, so that a short burst outranks steady work. */
function busiestSessions(values: readonly ChartPoint[]): { readonly session: string }[] {
  const peaks = new Map<string, number>();
  for (const { bySession } of values)
    for (const [session, share] of bySession ?? [])
      peaks.set(session, Math.max(share, peaks.get(session) ?? 0));
  return [...peaks]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_CLIENTS)
    .map(([session]) => ({ session }));
}

/** Returns a server's logs that have dates. GC logs of other processes are left out. */
const logsOf = (server: Server, logs: readonly DatedLog[]): readonly DatedLog[] =>
  [...server.gcLogs, ...logs.filter(({ log }) => !log.dialect.hasPauses)].filter(
    ({ log }) => log.dialect.timeBase === 'local' || log.dialect.timeBase === 'utc',
  );
