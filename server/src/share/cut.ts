// Decides which times go into a zip.
import { findIncidents } from '../incidents/incidents.ts';
import type { Clock } from '../log/clock.ts';
import { type Span, stamp } from '../log/instant.ts';
import { BANNER_MS } from '../log/tolerances.ts';
import { startOf } from '../protocol/findingVerdict.ts';
import type { ListedFinding } from '../protocol/incidents.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../protocol/units.ts';
import type { TimeIndex } from '../reading/indexing/timeIndex.ts';
import { bytesOfBlocks } from '../reading/records/block.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../workspace/snapshot.ts';

/** The times that go into a zip. */
export interface Cut {
  /** Of the text logs. Undefined takes them whole. */
  readonly logs: readonly Span[] | undefined;
  /** Of captures and tcpmon data. */
  readonly traffic: readonly Span[];
  /** In these times, the unknown records of other programs keep their timestamps. */
  readonly activity: readonly Span[];
  /** Whether tcpmon's samples of clients' sockets go in, which show whether a server froze. */
  readonly hasClientSockets: boolean;
}

/** Logs compress to less than an eighth, so this much text fits into 25 MB. */
const MAX_WHOLE_BYTES = 200e6;
/** Of larger logs, the findings get the widest margin that keeps the text below this size. */
const MAX_CUT_BYTES = 30e6;
const MARGINS_MS = [DAY_MS, 6 * HOUR_MS, HOUR_MS, 10 * MINUTE_MS, MINUTE_MS];
const TRAFFIC_MARGIN_MS = MINUTE_MS;
const WIDE_TRAFFIC_MARGIN_MS = 5 * MINUTE_MS;
/** Of a longer finding, only the start and the end are taken. */
const MAX_FINDING_MS = 10 * MINUTE_MS;
/** Only the latest findings get their traffic. */
const MAX_TRAFFIC_PERIODS = 20;

/**
 * Lists the cuts to try: the usual one, and a wider one for when that loses a finding. `instants` are those that the
 * zip is about if there is no finding. Rejects with an I/O error or the signal's reason.
 */
export async function cutsFor(
  findings: readonly ListedFinding[],
  instants: readonly number[],
  logs: readonly DatedLog[],
  snapshot: Snapshot,
  control: TaskControl,
): Promise<[usual: Cut, wider: Cut]> {
  const moments =
    findings.length > 0 ? findings.flatMap(momentsOf) : instants.map((at) => ({ from: at, to: at }));
  const choices = await logChoices(moments, logs, snapshot, control);
  const traffic = (margin: number): Span[] => widened(moments, margin).slice(-MAX_TRAFFIC_PERIODS);
  return [
    { logs: choices.usual, traffic: traffic(TRAFFIC_MARGIN_MS), activity: [], hasClientSockets: false },
    {
      logs: choices.wider,
      traffic: traffic(WIDE_TRAFFIC_MARGIN_MS),
      activity: widened(moments, WIDE_TRAFFIC_MARGIN_MS),
      hasClientSockets: true,
    },
  ];
}

function momentsOf(finding: ListedFinding): Span[] {
  const { from, to } = finding;
  if (to - from <= MAX_FINDING_MS) return [{ from, to }];
  const instants = [from, startOf(finding), to, ...finding.lines.map(({ instant }) => instant)];
  return instants.map((at) => ({ from: at, to: at }));
}

/** Adds a margin to some spans, and joins those that then overlap. */
function widened(spans: readonly Span[], margin: number): Span[] {
  const joined: { from: number; to: number }[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (last && from - margin <= last.to) last.to = Math.max(last.to, to + margin);
    else joined.push({ from: from - margin, to: to + margin });
  }
  return joined;
}

async function logChoices(
  moments: readonly Span[],
  logs: readonly DatedLog[],
  snapshot: Snapshot,
  control: TaskControl,
): Promise<Record<'usual' | 'wider', Cut['logs']>> {
  const indexed: { timeIndex: TimeIndex; clock: Clock }[] = [];
  for (const { log, clock } of logs) indexed.push({ timeIndex: await log.timeIndex(control), clock });
  const sizeOf = (periods: Cut['logs']): number =>
    indexed
      .flatMap(({ timeIndex, clock }) =>
        blocksIn(timeIndex, clock, periods).map((block) => bytesOfBlocks(timeIndex, block)),
      )
      .reduce((sum, bytes) => sum + bytes, 0);
  if (sizeOf(undefined) <= MAX_WHOLE_BYTES) return { usual: undefined, wider: undefined };
  const starts = await lastStartsBefore(moments, snapshot, control);
  const choices = MARGINS_MS.map((margin) => [...widened(moments, margin), ...starts]);
  const widestWithin = (bytes: number): Cut['logs'] =>
    choices.find((periods) => sizeOf(periods) <= bytes) ?? choices.at(-1);
  return { usual: widestWithin(MAX_CUT_BYTES), wider: widestWithin(MAX_WHOLE_BYTES) };
}

/** Finds when each server last started and last took a role. Those lines have its id, version, settings and leader. */
async function lastStartsBefore(
  moments: readonly Span[],
  snapshot: Snapshot,
  control: TaskControl,
): Promise<Span[]> {
  const starts: Span[] = [];
  for (const ensemble of await snapshot.ensembles(control.signal))
    for (const { periods } of (await findIncidents(ensemble, control)).cluster.servers)
      for (const moment of moments) {
        const earlier = periods.filter(({ from }) => from < moment.from);
        const start = earlier.findLast(({ role }) => role === 'starting') ?? earlier[0];
        for (const { from } of [start ?? [], earlier.slice(-1)].flat()) starts.push({ from, to: from });
      }
  return widened(starts, BANNER_MS + MINUTE_MS);
}

/** Lists the blocks of a log that overlap some periods. A log without dates is taken whole. */
export function blocksIn({ count, min, max }: TimeIndex, clock: Clock, periods: Cut['logs']): number[] {
  const all = Array.from({ length: count }, (_, block) => block);
  if (!periods || clock.undated !== undefined) return all;
  return all.filter((block) => {
    const first = min[block] ?? Infinity;
    if (!Number.isFinite(first)) return false;
    const from = clock.toInstant(stamp(first));
    const to = clock.toInstant(stamp(max[block] ?? first));
    return periods.some((period) => period.from <= to && period.to >= from);
  });
}
