import { t } from '#translate';
import { type LogFile, readingProblem, type Unusable } from '../files/logFile.ts';
import { cached } from '../log/cached.ts';
import type { Clock } from '../log/clock.ts';
import type { Stamp } from '../log/instant.ts';
import { portPattern } from '../log/ports.ts';
import type { LogRecord } from '../log/record.ts';
import type { LogHits } from '../protocol/correlation.ts';
import { type StampWindow, readAround, type Neighbourhood } from '../reading/around/neighbourhood.ts';
import { ProbedHeaders } from '../reading/around/probedHeaders.ts';
import { readAroundUnindexed } from '../reading/around/readAroundUnindexed.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { withCoveringRow } from './coveringRow.ts';
import { describeAnswer, emptyAnswer, type LogAnswer, toLogHits } from './logAnswer.ts';
import type { SkippedArchives, CorrelationQuery } from './query.ts';

/**
 * Queries one log for its records around the pivot. Rejects only with the signal's reason: any other failure
 * is reported in the answer.
 */
export async function queryLog(
  datedLog: DatedLog,
  query: CorrelationQuery,
  control: TaskControl = {},
  skippedArchives: SkippedArchives = new Map(),
): Promise<LogHits> {
  const { log, clock } = datedLog;
  if (log.dialect.timeBase === 'uptime' || log.dialect.timeBase === 'none') {
    const explanation =
      clock.undated === undefined
        ? noTimeText(log.dialect.timeBase)
        : t('has only uptimes, no dates; {0}', clock.undated);
    return toLogHits(datedLog, emptyAnswer('no-time', explanation));
  }
  const skipped = skippedArchives.get(log.uri);
  if (skipped) return toLogHits(datedLog, emptyAnswer(skipped.landing, skipped.explanation));
  control.signal?.throwIfAborted();
  try {
    return toLogHits(datedLog, await findRecordsAround(datedLog, query, control));
  } catch (error) {
    control.signal?.throwIfAborted();
    return toLogHits(datedLog, emptyAnswer('unreadable', t('cannot be read: {0}', readingProblem(error))));
  }
}

const noTimeText = (timeBase: 'uptime' | 'none'): string =>
  timeBase === 'uptime'
    ? t('has only uptimes, no dates; no other log shows when this JVM started')
    : t('has no timestamps');

async function findRecordsAround(
  datedLog: DatedLog,
  query: CorrelationQuery,
  control: TaskControl,
): Promise<LogAnswer> {
  const { log, clock } = datedLog;
  const stampWindow = stampWindowOf(clock, query);
  const probed =
    query.provisional && isWorthProbing(log) ? await probeUnindexed(log, stampWindow, control) : undefined;
  const address = log.decoded?.samples && query.ports && portPattern(query.ports);
  const records = probed ?? (await readThroughIndex(log, { ...stampWindow, address }, control));
  const damage = damageText(log, probed ? (probed.notes ?? []) : await log.decoded?.notes(control));
  if (!records) return emptyAnswer('no-time', [t('no line has a date'), ...damage].join(t('; ')));
  if (records.before === undefined && records.after === undefined) {
    // The index of a capture also counts non-TCP packets, which do not become records.
    if (log.recognition.format.id === 'capture')
      return emptyAnswer('no-time', [t('no TCP packets near this time'), ...damage].join(t('; ')));
    return emptyAnswer('unreadable', t('cannot be read: the file was truncated during reading'));
  }
  if (records.isNarrowed) damage.push(t('too many sockets, so only those on the quorum ports were searched'));
  const answer = describeAnswer(datedLog, query, stampWindow, records, damage);
  if (probed) answer.provisional = true;
  return probed ? answer : withCoveringRow(answer, datedLog, stampWindow, records, control);
}

/** Converts the query to the log's own clock. */
const stampWindowOf = (
  clock: Clock,
  { pivot, window, maxPerLog, kinds }: CorrelationQuery,
): StampWindow & { readonly stamp: Stamp } => ({
  stamp: clock.toStamp(pivot),
  from: clock.toStamp(window.from),
  to: clock.toStamp(window.to),
  limit: maxPerLog,
  toInstant: (stamp) => clock.toInstant(stamp),
  kinds,
});

/** Below this size, reading the whole log is as fast as probing it. */
const LARGE_BYTES = 8 << 20;

/**
 * Whether a log is worth probing: searching it by time without an index. That holds for a large log that is
 * not indexed yet. A compressed log gains nothing, since it must be decompressed anyway.
 */
export const isWorthProbing = (log: LogFile): boolean =>
  log.timeIndexIfBuilt !== undefined && !log.timeIndexIfBuilt() && !log.compressed && log.size >= LARGE_BYTES;

/** The records that a probe found, with notes on any corruption there. */
interface ProbeResult extends Neighbourhood {
  readonly notes?: readonly string[];
}

function probeUnindexed(
  log: LogFile,
  stampWindow: StampWindow,
  control: TaskControl,
): Promise<ProbeResult | undefined> {
  return log.decoded
    ? probeBinaryFile(log, stampWindow, control)
    : log.read((source) =>
        readAroundUnindexed(source, log.dialect, stampWindow, probedHeadersOf(log), control.signal),
      );
}

/**
 * Reads the part of a decoded binary file around a time. Its records are identified by byte offset, since its
 * lines have not been counted.
 */
async function probeBinaryFile(
  log: LogFile,
  stampWindow: StampWindow,
  control: TaskControl,
): Promise<ProbeResult | undefined> {
  const part = await log.decoded?.partAround?.(stampWindow, control);
  if (!part?.timeIndex.range) return undefined;
  const records = await part.read((source) =>
    readAround(source, log.dialect, part.timeIndex, stampWindow, control.signal),
  );
  const withFileOffset = (record: LogRecord): LogRecord => ({
    ...record,
    byteOffset: part.positionOf(record.byteOffset),
  });
  return {
    ...records,
    nearest: records.nearest && withFileOffset(records.nearest),
    hits: records.hits.map(withFileOffset),
    notes: part.notes,
  };
}

/** Reads around a time through the index. Returns undefined if no record has a timestamp. */
async function readThroughIndex(
  log: LogFile,
  stampWindow: StampWindow,
  control: TaskControl,
): Promise<Neighbourhood | undefined> {
  const timeIndex = await log.timeIndex(control);
  if (!timeIndex.range) return undefined;
  return log.read((source) => readAround(source, log.dialect, timeIndex, stampWindow, control.signal));
}

const probedHeadersOf = cached(() => new ProbedHeaders());

/** Describes the damage to a file. Empty if the file is intact. */
function damageText(log: LogFile, notes: readonly string[] = []): string[] {
  const problem = log.compressed?.problem();
  if (problem !== undefined) return [t('only partly read: {0}', problem)];
  const [first, ...more] = notes;
  if (first === undefined) return [];
  return [more.length > 0 ? t('corrupt: {0}, and {1} more', first, more.length) : t('corrupt: {0}', first)];
}

/** Builds the answer for a file that is a log by its language or name, but cannot be read. */
export function unreadableLogHits({ uri, reason }: Unusable): LogHits {
  return {
    uri,
    format: 'unknown',
    zone: { name: 'UTC', reason: t('unknown'), assumed: true },
    offsetMs: 0,
    landing: 'unreadable',
    explanation: t('cannot be read: {0}', reason),
    hits: [],
    more: 0,
  };
}

/** Sorts logs by their distance from the pivot. Logs without a nearest record come last, ordered by URI. */
export function byDistanceFromPivot(a: LogHits, b: LogHits): number {
  const distance = (log: LogHits): number => (log.nearest ? Math.abs(log.nearest.deltaMs) : Infinity);
  const first = distance(a);
  const second = distance(b);
  if (first !== second) return first - second;
  if (a.uri === b.uri) return 0;
  return a.uri < b.uri ? -1 : 1;
}
