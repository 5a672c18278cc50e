import { t } from '#translate';
import { type CountedLog, LogMessages } from '../../facts/routine/logMessages.ts';
import { countedTable, countWholeLog, tablesBefore } from '../../facts/routine/tables.ts';
import { isFromExcerpts, type LogFile, readingProblem } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import { hasMeasurements } from '../../log/format.ts';
import { takeWithin } from '../../log/runningTotals.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { HOUR_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { rotationSets } from '../../workspace/rotation/rotation.ts';
import { shortList } from '../../workspace/skippedFiles.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { limitRawSamples } from '../allLogs/rawSamples.ts';
import { allDatedLogs, hasDates, originalLogs } from '../allLogs/sources.ts';

/** One for each thread that may count. */
const CONCURRENCY = 4;

/** How much an answer waits for: of logs with messages, and again of GC logs, captures and tcpmon data. */
const MAX_QUICK_BYTES = 16 << 20;
/** A byte of a transaction log takes as long to count as this many bytes of text. */
const TRANSACTIONS_RATIO = 4;
/** The same for a byte of raw tcpmon data. */
const RAW_SAMPLES_RATIO = 100;
/** Opening a file takes as long as counting this much text. */
const BYTES_PER_FILE = 32 << 10;
/** How much of a server's own log is compared for one moment. The rules have read all of it. */
const SERVER_PART = { lengthMs: 600_000, maxBytes: 512 << 10 };
/** Any other log is limited only by its share of {@link MAX_QUICK_BYTES}. */
const OTHER_PART = { lengthMs: Infinity, maxBytes: Infinity };

/** `quick` leaves out large GC logs, captures and tcpmon data, for rows that only add to another answer. */
export type Scope = 'all' | 'quick';

/** Whether so little is left to read that an answer may include what is unusual without being asked. */
export async function isQuickToFind(snapshot: Snapshot): Promise<boolean> {
  if (countedLogs(snapshot).size > 0) return true;
  let bytes = 0;
  for (const log of [...snapshot.logs, ...snapshot.otherLogs]) {
    if (!log.dialect.describesState && !hasMeasurements(log.dialect)) bytes += await bytesToCount(log);
    if (bytes > MAX_QUICK_BYTES) return false;
  }
  return true;
}

/** Estimates the work that is left to count a log's messages, in bytes of text. */
async function bytesToCount(log: LogFile): Promise<number> {
  if (countedTable(log)) return 0;
  // Most of a transaction log can be preallocated zeros.
  const usedBytes = await log.decoded?.transactions?.usedBytes().catch(() => 0);
  return usedBytes === undefined ? log.size : usedBytes * TRANSACTIONS_RATIO;
}

/** Estimates how much text a GC log, a capture or tcpmon data has. */
const textBytesOf = ({ size, decoded }: LogFile): number => size * (decoded?.samples ? RAW_SAMPLES_RATIO : 1);

/** Finds the GC logs, captures and tcpmon data that are not quick to count. The smallest ones count first. */
function slowMeasurements(logs: readonly DatedLog[]): Set<DatedLog> {
  const uncounted = logs
    .filter(({ log }) => hasMeasurements(log.dialect) && !countedTable(log))
    .sort((a, b) => textBytesOf(a.log) - textBytesOf(b.log));
  const quick = takeWithin(uncounted, MAX_QUICK_BYTES, ({ log }) => textBytesOf(log));
  return new Set(uncounted.slice(quick.length));
}

interface CountedLogs {
  readonly logs: LogMessages[];
  /** Those of which only a part was counted. */
  readonly partial?: ReadonlySet<LogMessages>;
  readonly notes: string[];
}

/** The counts that a snapshot already has. Those of `all` serve every scope. */
const countedLogs = cached((_snapshot: Snapshot) => new Map<Scope, CountedLogs>());

/** Counts the messages of every log in the scope. A log's rotated files are one baseline. */
export async function countLogs(
  snapshot: Snapshot,
  scope: Scope,
  { signal, progress }: TaskControl,
): Promise<CountedLogs> {
  const known = countedLogs(snapshot).get('all') ?? countedLogs(snapshot).get(scope);
  if (known) return known;
  const all = originalLogs(await allDatedLogs(snapshot, { signal }), snapshot).filter(
    ({ log }) => !log.dialect.describesState,
  );
  const nameOf = ({ log }: DatedLog): string => snapshot.nameOf(log.uri);
  const notes = all
    .filter((dated) => !hasDates(dated))
    .map((dated) => t('{0}: skipped: its records have no dates', nameOf(dated)));
  if (all.some(({ log }) => isFromExcerpts(log)))
    notes.push(t('Excerpts were not compared, because they do not show what is usual.'));
  const { logs: comparable, notes: rawNotes } = await limitRawSamples(
    all.filter((file) => hasDates(file) && !isFromExcerpts(file.log)),
    undefined,
    { signal },
  );
  if (rawNotes.length > 0)
    notes.push(t('The raw tcpmon data is too large to compare. Correlate and the timeline read it.'));
  const slow = scope === 'quick' ? slowMeasurements(comparable) : new Set<DatedLog>();
  if (slow.size > 0)
    notes.push(
      t(
        'These large files are compared only when you ask for Unusual: {0}.',
        shortList([...slow].map(nameOf)),
      ),
    );
  const dated = comparable.filter((file) => !slow.has(file)).sort((a, b) => b.log.size - a.log.size);
  const result = { logs: await countWhole(dated, snapshot, notes, { signal, progress }), notes };
  countedLogs(snapshot).set(slow.size > 0 ? 'quick' : 'all', result);
  return result;
}

/**
 * Counts the messages that lead up to an instant, in bounded time: small logs in full, and a part of each large one.
 * Measurements are left to the key lines, and the reports of other days to Unusual. Rejects with the signal's reason.
 */
export async function countLogsBefore(
  end: number,
  snapshot: Snapshot,
  { signal }: TaskControl,
): Promise<CountedLogs> {
  const comparable = originalLogs(await allDatedLogs(snapshot, { signal }), snapshot).filter((dated) => {
    const { log, clock } = dated;
    const { day } = log.dialect;
    if (day && (clock.toInstant(day.from) > end || clock.toInstant(day.to) < end - HOUR_MS)) return false;
    return (
      hasDates(dated) && !log.dialect.describesState && !hasMeasurements(log.dialect) && !isFromExcerpts(log)
    );
  });
  const large = await findLargeSeries(comparable);
  const notes: string[] = [];
  const inPart = new Set(large.flatMap(({ files }) => files));
  const whole = await countWhole(
    comparable.filter((file) => !inPart.has(file)),
    snapshot,
    notes,
    { signal },
  );
  const onUnreadable = (error: unknown, { log }: DatedLog): void =>
    void notes.push(t('{0} was skipped: {1}.', snapshot.nameOf(log.uri), readingProblem(error)));
  const parts = await mapConcurrently(large, 1, ({ files, lengthMs, maxBytes }) =>
    tablesBefore(
      files,
      end,
      { lengthMs, maxBytes: Math.min(maxBytes, MAX_QUICK_BYTES / large.length) },
      { onUnreadable, signal },
    ),
  );
  const cuts = parts.map(({ cutMs }) => cutMs).filter(Number.isFinite);
  if (cuts.length > 0)
    notes.push(
      t(
        'Large logs compared only in part: {0}, for at least {1} back. Unusual reads them in full.',
        cuts.length,
        formatSpan(Math.min(...cuts)),
      ),
    );
  const partial = await mapConcurrently(parts, 1, ({ tables }) => new LogMessages(tables));
  return { logs: [...whole, ...partial], partial: new Set(partial), notes };
}

/** The files of one log, the work to count them all, and how much of them is compared if that is too much. */
interface SizedSeries {
  readonly files: DatedLog[];
  readonly bytes: number;
  readonly lengthMs: number;
  readonly maxBytes: number;
}

/** Finds the logs that are too large to count in full, by themselves or after all smaller ones. */
async function findLargeSeries(logs: readonly DatedLog[]): Promise<SizedSeries[]> {
  const all: SizedSeries[] = [];
  for (const files of seriesOf(logs, ({ log }) => log)) {
    let bytes = 0;
    for (const { log } of files) {
      const uncounted = await bytesToCount(log);
      if (uncounted > 0) bytes += Math.max(uncounted, BYTES_PER_FILE);
    }
    const isServerLog = files[0]?.log.dialect.catalogue !== undefined;
    all.push({ files, bytes, ...(isServerLog ? SERVER_PART : OTHER_PART) });
  }
  all.sort((a, b) => a.bytes - b.bytes);
  const candidates = all.filter(({ bytes, maxBytes }) => bytes <= maxBytes);
  const small = new Set(takeWithin(candidates, MAX_QUICK_BYTES, ({ bytes }) => bytes));
  return all.filter((series) => !small.has(series));
}

/** Groups the files of each rotated log. Every other file is a group of its own. */
function seriesOf<File>(files: readonly File[], logOf: (file: File) => LogFile): File[][] {
  const sets = rotationSets(files, logOf);
  const rotated = new Set(sets.flat());
  return [...sets, ...files.filter((file) => !rotated.has(file)).map((file) => [file])];
}

/** Counts every record of some logs, and adds to `notes` what it could not. */
async function countWhole(
  dated: readonly DatedLog[],
  snapshot: Snapshot,
  notes: string[],
  { signal, progress }: TaskControl,
): Promise<LogMessages[]> {
  const nameOf = ({ log }: DatedLog): string => snapshot.nameOf(log.uri);
  const totalBytes = dated.reduce((sum, { log }) => sum + log.size, 0);
  let doneBytes = 0;
  const counted = await mapConcurrently(dated, CONCURRENCY, async (file): Promise<CountedLog | []> => {
    let reported = 0;
    const report = (bytes: number): void => {
      const gained = Math.max(0, Math.min(bytes, file.log.size) - reported);
      reported += gained;
      doneBytes += gained;
      progress?.(doneBytes / totalBytes);
    };
    try {
      return await countWholeLog(file, { signal, progress: report });
    } catch (error) {
      signal?.throwIfAborted();
      notes.push(t('{0} was skipped: {1}.', nameOf(file), readingProblem(error)));
      return [];
    } finally {
      report(file.log.size);
    }
  });
  const files = counted.flat().sort((a, b) => (a.dated.log.uri < b.dated.log.uri ? -1 : 1));
  for (const { dated: file, table } of files)
    if (table.uncounted > 0)
      notes.push(
        t(
          '{0} has too many different messages, so {1} of its records were not compared.',
          nameOf(file),
          table.uncounted,
        ),
      );
  return mapConcurrently(
    seriesOf(files, (file) => file.dated.log),
    1,
    (set) => new LogMessages(set),
  );
}
