import { t } from '@vscode/l10n';
import type { LogFile } from '../../files/logFile.ts';
import { runOnce } from '../../files/runOnce.ts';
import { type Clock, localClock } from '../../log/clock.ts';
import { type Fold, foldsBetween, mayFold } from '../../log/folds.ts';
import type { Stamp } from '../../log/instant.ts';
import { StepSearch } from '../../passes/clockSteps.ts';
import { buildTimeIndex, type TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { eachLine } from '../../reading/text/lines.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { type FoldTransition, unfoldedDialect } from './unfoldedDialect.ts';

/**
 * A log up to this size is indexed on demand. The repeated hour of a larger one is resolved only after its
 * index is built.
 */
const SMALL_BYTES = 8 << 20;

interface CacheEntry {
  readonly zone: string;
  readonly log: Promise<LogFile | undefined>;
}

const cache = new WeakMap<LogFile, CacheEntry>();

/**
 * Resolves ambiguous local times in logs that span the hour that repeats when daylight saving time ends.
 *
 * Such an hour is called a fold. If the record order separates the two occurrences, the log is replaced by
 * one whose stamps are true time. Otherwise the first occurrence is assumed. {@link LogFile.folds} reports
 * either case. A large log that is not yet indexed is left unchanged unless `readAll` is set.
 *
 * If the result is not `logs` itself, the caller must recompute `clocks`. Rejects with the signal's reason.
 */
export async function resolveRepeatedHours(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  control: TaskControl & { readonly readAll?: boolean } = {},
): Promise<readonly LogFile[]> {
  const replacements = new Map<LogFile, LogFile>();
  for (const log of logs) {
    const zone = clocks.get(log.uri)?.zone.name;
    if (log.dialect.timeBase !== 'local' || log.folds || zone === undefined || !mayFold(zone)) continue;
    const unfolded = await unfoldedLog(log, zone, control);
    if (unfolded) replacements.set(log, unfolded);
  }
  return replacements.size === 0 ? logs : logs.map((log) => replacements.get(log) ?? log);
}

async function unfoldedLog(
  log: LogFile,
  zone: string,
  { readAll = false, ...control }: TaskControl & { readonly readAll?: boolean },
): Promise<LogFile | undefined> {
  const cachedEntry = cache.get(log);
  if (cachedEntry?.zone === zone) return cachedEntry.log;
  const isDeferred = !readAll && log.size > SMALL_BYTES;
  const { timeIndexIfBuilt } = log;
  const timeIndex = isDeferred && timeIndexIfBuilt ? timeIndexIfBuilt() : await tryTimeIndex(log, control);
  if (!timeIndex?.range) return undefined;
  const folds = foldsBetween(zone, timeIndex.range.min, timeIndex.range.max);
  const result =
    folds.length === 0 ? Promise.resolve(undefined) : unfoldAt(log, zone, timeIndex, folds, control);
  cache.set(log, { zone, log: result });
  result.catch(() => cache.delete(log));
  return result;
}

const tryTimeIndex = (log: LogFile, control: TaskControl): Promise<TimeIndex | undefined> =>
  log.timeIndex(control).catch(() => {
    control.signal?.throwIfAborted();
    return undefined;
  });

async function unfoldAt(
  log: LogFile,
  zone: string,
  timeIndex: TimeIndex,
  folds: readonly Fold[],
  control: TaskControl,
): Promise<LogFile | undefined> {
  const transitions: FoldTransition[] = [];
  const unresolved: Fold[] = [];
  for (const fold of folds) {
    const { line, records } = await findTransition(log, timeIndex, fold, control);
    if (line !== undefined) transitions.push({ fold, line });
    else if (records > 0) unresolved.push(fold);
  }
  const unresolvedNotes = unresolved.map(({ from, to }) =>
    t(
      '{0} to {1} occurs twice in this time zone and the record order does not resolve it, so the first occurrence is assumed',
      formatStamp(from),
      formatStamp(to),
    ),
  );
  const reason = [
    ...transitions.map(({ fold, line }) =>
      t('{0} occurs a second time at line {1} (the clocks went back)', formatStamp(fold.from), line + 1),
    ),
    ...unresolvedNotes,
  ].join(t('; '));
  if (reason === '') return undefined;
  if (transitions.length === 0) return { ...log, folds: { note: reason, isResolved: false } };
  const dialect = unfoldedDialect(
    log.dialect,
    localClock({ name: zone, reason, assumed: false }),
    transitions,
  );
  const buildIndex = runOnce((at) =>
    log.read((source) => buildTimeIndex(source, dialect.headerFinder(), at)),
  );
  return {
    ...log,
    dialect,
    folds: { note: reason, isResolved: true },
    timeIndex: buildIndex,
    timeIndexIfBuilt: buildIndex.done,
  };
}

/** Formats a stamp as `2023-11-05 01:00`. */
const formatStamp = (at: Stamp): string => new Date(at).toISOString().slice(0, 16).replace('T', ' ');

/** Finds the line on which the repeated hour starts again, and counts the records with ambiguous times. */
async function findTransition(
  log: LogFile,
  { count, offsets, lines, min, max }: TimeIndex,
  { from, to }: Fold,
  control: TaskControl,
): Promise<{ line: number | undefined; records: number }> {
  const blocks = Array.from({ length: count }, (_, block) => block).filter(
    (block) => (min[block] ?? Infinity) < to + MARGIN_MS && (max[block] ?? -Infinity) >= from - MARGIN_MS,
  );
  const [first, last] = [blocks[0], blocks.at(-1)];
  if (first === undefined || last === undefined) return { line: undefined, records: 0 };
  const search = new StepSearch();
  let line = lines[first] ?? 0;
  let records = 0;
  await log.read(async (source) => {
    const headerFinder = log.dialect.headerFinder(line);
    await eachLine(
      source,
      (bytes, start, end, offset) => {
        const lineStamp = headerFinder.stampAt(bytes, start, end);
        if (Number.isFinite(lineStamp)) {
          search.add(lineStamp, line, offset);
          if (lineStamp >= from && lineStamp < to) records++;
        }
        line++;
      },
      { ...control, from: offsets[first] ?? 0, to: offsets[last + 1] ?? source.size },
    );
  });
  const steps = search
    .finish()
    .filter(
      (step) => step.from >= from && step.from < to + SLACK_MS && step.to >= from - SLACK_MS && step.to < to,
    );
  const [only] = steps;
  return { line: steps.length === 1 ? only?.line : undefined, records };
}

/** How far around the repeated hour the log is read, in case the clock was set back slightly late. */
const MARGIN_MS = 60_000;
/** How far outside the repeated hour a backward step may start or end. */
const SLACK_MS = 2_000;
