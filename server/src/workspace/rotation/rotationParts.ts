import { firstStampOf } from '../../files/archives/archivedLog.ts';
import type { LogFile } from '../../files/logFile.ts';
import { cachedByArguments } from '../../log/cached.ts';
import type { Clock } from '../../log/clock.ts';
import type { Instant } from '../../log/instant.ts';
import { MAX_DISORDER_MS } from '../../log/tolerances.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { rotationStem } from '../nodes/nodeNames.ts';
import { byRotation, nameOf, rotationNumber, rotationSets } from './rotation.ts';

/** A log with its clock. */
export interface LogWithClock {
  readonly log: LogFile;
  readonly clock: Clock;
}

/** One file of a rotated log, and when it was written. */
export interface RotatedFile<T extends LogWithClock = LogWithClock> {
  readonly datedLog: T;
  /** Without its folder. */
  readonly name: string;
  /** The time of its first record, or of its earliest if the whole file has been read. */
  readonly from: Instant;
  /** The time of its latest record. Undefined until the whole file has been read. */
  readonly to: Instant | undefined;
}

/** The files of one rotated log, oldest first. */
export interface RotatedLog<T extends LogWithClock = LogWithClock> {
  /** The name of the active file: `zookeeper.log`. */
  readonly name: string;
  readonly parts: readonly RotatedFile<T>[];
}

/**
 * Finds the rotated logs that have two or more parts, and sorts the parts by time.
 *
 * Names only show which files belong together. RollingFile gives the oldest file the highest number, log4j 2
 * may give it to the newest, and a JVM's GC log reuses its numbers. Files that mostly overlap in time, such
 * as several servers' logs in one folder, are not parts of one log whatever their names.
 *
 * No log is decompressed or read to its end for this. While any part is unread, the names must confirm the
 * order. Unreadable and undated logs are left out.
 */
export async function rotatedLogs<T extends LogWithClock>(items: readonly T[]): Promise<RotatedLog<T>[]> {
  const logs = await mapConcurrently(setsAmong(items), CONCURRENCY, inOrder);
  return logs.filter((log) => log !== undefined) as RotatedLog<T>[];
}

/** How many sets are sorted concurrently. Each may have to read files. */
const CONCURRENCY = 4;

const setsAmong = cachedByArguments(
  (items: readonly LogWithClock[]): readonly (readonly LogWithClock[])[] => {
    const timedItems = items.filter(
      ({ log: { dialect } }) => dialect.timeBase === 'local' || dialect.timeBase === 'utc',
    );
    return rotationSets(timedItems, ({ log }) => log).flatMap(splitByFormat);
  },
);

const splitByFormat = <T extends LogWithClock>(set: readonly T[]): T[][] =>
  [...Map.groupBy(set, ({ log }) => log.recognition.format.id).values()].filter((group) => group.length > 1);

/** The cached result for each set, and which of its logs had been read at the time. */
const orderCache = new WeakMap<
  readonly LogWithClock[],
  { readonly read: string; readonly log: RotatedLog | undefined }
>();

async function inOrder(set: readonly LogWithClock[]): Promise<RotatedLog | undefined> {
  const read = set.map(({ log }) => isRead(log)).join();
  const cachedEntry = orderCache.get(set);
  if (cachedEntry?.read === read) return cachedEntry.log;
  const parts = await Promise.all(set.map(partOf));
  const log = rotatedLogOf(parts.filter((part) => typeof part === 'object'));
  if (!parts.includes('unreadable')) orderCache.set(set, { read, log });
  return log;
}

function rotatedLogOf(all: readonly RotatedFile[]): RotatedLog | undefined {
  const [first] = all;
  if (!first) return undefined;
  const parts = all.toSorted(
    (a, b) => a.from - b.from || (a.to ?? a.from) - (b.to ?? b.from) || (a.name < b.name ? 1 : -1),
  );
  const name = rotationStem(first.name);
  // Without a log extension, allow no overlap, because the number may identify a host instead of a rotation:
  // `10.0.0.7` and `10.0.0.8`, or `zk.1` and `zk.2`.
  const maxOverlapMs = /\.(?:log|out|txt)$/i.test(name) ? undefined : 0;
  if (parts.length < 2 || !/[a-z]/i.test(name) || !areConsecutive(parts, maxOverlapMs)) return undefined;
  if (parts.some(({ to }) => to === undefined) && !namesConfirmOrder(parts)) return undefined;
  return { name, parts };
}

/** Whether the file names confirm the order. First records alone prove little while some ends are unknown. */
function namesConfirmOrder(parts: readonly RotatedFile[]): boolean {
  const byName = byRotation(parts, ({ datedLog }) => datedLog.log);
  return byName?.every((part, index) => part === parts[index]) ?? false;
}

/**
 * Whether each part begins where the previous one ends. They may overlap by `maxOverlapMs`, or by default by
 * half of the shorter.
 */
function areConsecutive(parts: readonly RotatedFile[], maxOverlapMs: number | undefined): boolean {
  return parts.every((part, index) => {
    const before = parts[index - 1];
    if (!before) return true;
    const lengths = [before, part].flatMap(({ from, to }) => (to === undefined ? [] : [to - from]));
    return partOverlapMs(before, part) <= Math.max(MAX_DISORDER_MS, maxOverlapMs ?? Math.min(...lengths) / 2);
  });
}

/** Returns how long two consecutive parts overlap, in ms. Negative if there is a gap. */
export function partOverlapMs(before: RotatedFile, after: RotatedFile): number {
  return Math.min(before.to ?? before.from, after.to ?? Infinity) - after.from;
}

const isRead = (log: LogFile): boolean =>
  log.compressed
    ? log.compressed.isUnpacked()
    : !log.timeIndexIfBuilt || log.timeIndexIfBuilt() !== undefined;

async function partOf(datedLog: LogWithClock): Promise<RotatedFile | 'undated' | 'unreadable'> {
  const { log, clock } = datedLog;
  const name = nameOf(log);
  try {
    if (isRead(log)) {
      const { range } = await log.timeIndex();
      if (!range) return 'undated';
      return { datedLog, name, from: clock.toInstant(range.min), to: clock.toInstant(range.max) };
    }
    const first = await firstStampOf(log);
    return first === undefined ? 'undated' : { datedLog, name, from: clock.toInstant(first), to: undefined };
  } catch {
    // The error is reported by requests about that log.
    return 'unreadable';
  }
}

/**
 * Returns the missing file names between two consecutive parts, if higher numbers mean older files. Empty if
 * the names do not show it.
 */
export function missingBetween(
  { name, parts }: RotatedLog,
  before: RotatedFile,
  after: RotatedFile,
): string[] {
  const numbers = parts.map((part) => rotationNumber(name, part.name));
  const isDescending = numbers.every(
    (number, index) => number >= 0 && (index === 0 || number < (numbers[index - 1] ?? 0)),
  );
  if (!isDescending) return [];
  const from = rotationNumber(name, after.name) + 1;
  const to = rotationNumber(name, before.name);
  return Array.from({ length: Math.max(0, to - from) }, (_, index) => `${name}.${to - 1 - index}`);
}
