import { t } from '#translate';
import { readingProblem } from '../../files/logFile.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { countBelow } from '../../log/bisect.ts';
import { stamp } from '../../log/instant.ts';
import { offsetMinutes } from '../../log/zone.ts';
import { asciiPunctuation } from '../../protocol/asciiPunctuation.ts';
import { isSearch, type MergedLog, type MergedParams, type MergedRow } from '../../protocol/merged.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { foldFloods } from './floods.ts';
import { mergedRecords } from './mergedRecords.ts';
import { withFilter } from './recordFilter.ts';
import { RowBuilder } from './rows.ts';
import { type MergeSource, mergeSources, serverLabel } from './sources.ts';
import { searchUndatedText } from './undatedText.ts';

/** When an answer is long enough. A block of the time index has 32 KiB. */
const LIMITS = {
  rows: 50_000,
  /** Logs of up to this many blocks in total are read whole. */
  wholeBlocks: 1_024,
  /** In larger logs, reading stops at these rows unless the filter is a search: at first, and to continue. */
  firstRows: 80,
  moreRows: 2_000,
  /** It also stops after parsing this many records. */
  parsed: 200_000,
  /** The blocks in the first step outwards. Steps grow while they find few rows. */
  stepBlocks: 32,
};
const MAX_STEP_BLOCKS = 512;
const FEW_ROWS = 2_000;
/** A message that comes less often keeps its rows, so that one sees what came just before an event. */
export const MAX_FLOOD_GAP_MS = 5_000;
const MAX_MESSAGES = 300;

/**
 * Answers `logLens/merged`. It reads outwards from an instant, in steps, until the logs end or the answer is
 * long enough. `progress` receives a share from 0 to 1. Rejects with `CannotAnswer` or the signal's reason.
 */
export async function allLogs(
  snapshot: Snapshot,
  { filter: options, at, side, covers, defersRawData }: MergedParams,
  { signal, progress, onSources }: TaskControl & { onSources?: (sources: MergeSource[]) => void } = {},
  limits = LIMITS,
): Promise<MergedLog> {
  const { sources, notes } = await mergeSources(snapshot, { signal, defersRawData });
  const noteSkipped = (uri: string, reason: string): void =>
    void notes.push(t('{0} was skipped: {1}.', snapshot.nameOf(uri), reason));
  for (const { uri, reason } of listUnreadFiles(snapshot))
    if (!sources.some(({ log }) => log.uri === uri)) noteSkipped(uri, reason);
  const onUnreadable = ({ log }: MergeSource, error: unknown): void =>
    noteSkipped(log.uri, readingProblem(error));
  const zone = mostCommonZone(await snapshot.ensemble(signal));

  const onStaleFilter = (note: string): void => void notes.unshift(note);

  return withFilter({ ...options, onStaleFilter }, sources, snapshot, async (filter) => {
    const starts = blockStarts(sources.filter((source) => filter.includes(source)));
    const readsAll = starts.length <= limits.wholeBlocks || isSearch(options);
    const rowsOfPart = (side ?? options.level) ? limits.moreRows : limits.firstRows;
    const wantedRows = readsAll ? limits.rows : rowsOfPart;
    const origin = at ?? starts.at(-1) ?? 0;
    let from = origin;
    let to = origin;
    let rows: MergedRow[] = [];
    const builder = new RowBuilder(sources, filter.grep, options.grep);
    const read = (start: number, end: number): Promise<MergedRow[]> => {
      const span = { from: start, to: justBefore(end), leadsIn: true };
      const batches = mergedRecords(sources, span, filter, { signal, onUnreadable });
      return builder.rowsOf(options.hidesRoutine ? foldFloods(batches, filter, MAX_FLOOD_GAP_MS) : batches);
    };
    const goesBack = (): boolean => side !== 'later' && from > -Infinity;
    const goesOn = (): boolean => side !== 'earlier' && to < Infinity;
    const isEnough = (): boolean =>
      covers && (from > covers.from || to <= covers.to)
        ? rows.length >= limits.rows
        : rows.length >= wantedRows || (!readsAll && filter.counts.parsed >= limits.parsed);
    for (let step = limits.stepBlocks; (goesBack() || goesOn()) && !isEnough();) {
      const first = countBelow(starts, from) - step;
      const stepBack = first > 0 ? (starts[first] ?? from) : -Infinity;
      const start = goesBack() ? stepBack : from;
      const end = goesOn() ? (starts[countBelow(starts, to + 1) + step] ?? Infinity) : to;
      const countBefore = rows.length;
      if (from === to) rows = await read(start, end);
      else
        rows = (start < from ? await read(start, from) : []).concat(
          rows,
          to < end ? await read(to, end) : [],
        );
      [from, to] = [start, end];
      if (readsAll)
        progress?.((countBelow(starts, to) - countBelow(starts, from)) / Math.max(1, starts.length));
      if ((readsAll || options.level) && rows.length - countBefore < FEW_ROWS)
        step = Math.min(MAX_STEP_BLOCKS, 2 * step);
    }
    const undated = await searchUndatedText(snapshot, sources, filter, { signal });
    onSources?.(sources);
    return {
      sources: await mapConcurrently(sources, 1, async (source) => ({
        uri: source.log.uri,
        name: asciiPunctuation(snapshot.nameOf(source.log.uri)),
        server: serverLabel(source, snapshot),
        ...(source.program !== undefined && { program: source.program }),
        hasWholeSeconds: source.log.dialect.resolution >= 1000,
        ...(source.isDeferred ? { records: 0, isDeferred: true as const } : await extentOf(source)),
        isServerLog: source.log.dialect.catalogue !== undefined,
      })),
      rows,
      ...(from > -Infinity && { from }),
      ...(to < Infinity && { to }),
      total: filter.counts.parsed + filter.counts.skipped,
      zoneOffsetMinutes: offsetMinutes(zone, origin),
      notes: [...new Set([...undated.notes, ...notes])].map(asciiPunctuation),
      messages: Array.from(builder.messages.totals(), ([template, count]) => ({ template, count }))
        .sort((a, b) => b.count - a.count)
        .slice(0, MAX_MESSAGES),
      undated: undated.matches,
    };
  });
}

/** Counts the records of a log, and the lines that are complete. Its last line may be half written. */
export async function extentOf({ log, timeIndex }: MergeSource): Promise<{ records: number; lines: number }> {
  const { recordCounts, offsets, lines, count } = timeIndex;
  const readEnd = (): Promise<Buffer> => log.read((source) => bytesAt(source, (offsets[count] ?? 0) - 1, 1));
  const end = (log.decoded ?? log.compressed) ? '\n' : await readEnd().then(String, () => '\n');
  return {
    records: recordCounts.reduce((sum, records) => sum + records, 0),
    lines: (lines[count] ?? 0) - Number(end !== '\n'),
  };
}

/** Returns the largest number below an instant, so that consecutive steps share no record. */
const justBefore = (at: number): number => (at === Infinity ? at : at - (Math.abs(at) * Number.EPSILON) / 2);

/** Returns the instant at which each block of some logs begins, in order. */
const blockStarts = (sources: readonly MergeSource[]): Float64Array =>
  Float64Array.from(
    sources.flatMap(({ timeIndex, clock }) =>
      Array.from(timeIndex.min.filter(Number.isFinite), (min) => clock.toInstant(stamp(min))),
    ),
  ).sort();
