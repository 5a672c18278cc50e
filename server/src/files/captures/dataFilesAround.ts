import type { Clock } from '../../log/clock.ts';
import type { Span } from '../../log/instant.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { LogFile } from '../logFile.ts';
import { dataFileNumber } from './captureMembers.ts';
import { orBackupUri } from './dataFileUris.ts';

interface LogWithClock {
  readonly log: LogFile;
  readonly clock: Clock;
}

/** A backup or folder with less data is read as a whole. */
const MAX_WHOLE_BYTES = 256 << 10;
/** A second may be split between two data files, and a change shows only beside the second before. */
const DATA_FILE_MARGIN_MS = 2_000;
/** Of many data files, one in this many is read first, to find the part that matters. */
const STRIDE = 12;
/** How much raw tcpmon data is decoded as a whole. It gives up to 700 times as much text. */
const MAX_RAW_BYTES = 4 << 20;

/** Whether the raw tcpmon data among some logs can be decoded in seconds. */
export const fitsRawSamples = (logs: readonly LogFile[]): boolean =>
  logs.reduce((sum, { decoded, size }) => sum + (decoded?.samples ? size : 0), 0) <= MAX_RAW_BYTES;

/**
 * Replaces each tcpmon backup, and each folder of data files, with the data files that may have samples in a
 * span of time. If none does, it keeps the nearest. Other logs stay. Rejects with the signal's reason.
 *
 * No question indexes a whole backup. Resolve the URIs of these data files with `findLogOrDataFile`.
 */
export async function withDataFilesAround<Dated extends LogWithClock>(
  logs: readonly Dated[],
  span: Span,
  control: TaskControl = {},
): Promise<readonly Dated[]> {
  const raw = logs.filter(({ log }) => log.decoded?.samples);
  if (raw.length === 0) return logs;
  const replacements = new Map<Dated, Dated[]>();
  for (const recording of Map.groupBy(raw, ({ log }) => recordingOf(log)).values()) {
    if (recording.reduce((sum, { log }) => sum + log.size, 0) <= MAX_WHOLE_BYTES) continue;
    try {
      const chosen = await chooseFiles(recording, span, control);
      for (const dated of recording) replacements.set(dated, dated === recording[0] ? chosen : []);
    } catch {
      // The caller reads these logs next, and reports the error.
      control.signal?.throwIfAborted();
    }
  }
  return logs.flatMap((dated) => replacements.get(dated) ?? dated);
}

/** Returns a key that the data files of one host share: the URI of their backup or folder. */
export function recordingOf({ uri, decoded }: LogFile): string {
  const backup = orBackupUri(uri);
  const isLoose = backup === uri && decoded?.samples && dataFileNumber(uri) !== undefined;
  return isLoose ? uri.slice(0, uri.lastIndexOf('/')) : backup;
}

async function chooseFiles<Dated extends LogWithClock>(
  recording: readonly Dated[],
  span: Span,
  control: TaskControl,
): Promise<Dated[]> {
  const all = recording.flatMap((dated) => dated.log.dataFiles?.map((log) => ({ ...dated, log })) ?? dated);
  const numberOf = ({ log }: Dated): number => dataFileNumber(log.uri) ?? 0;
  let files = [...new Map(all.map((dated) => [dated.log.uri, dated])).values()]
    .filter(({ log }) => log.size > 0)
    .sort((a, b) => numberOf(a) - numberOf(b));
  if (files.length <= 1) return files;
  if (files.length > 4 * STRIDE) {
    const near = await areNear(
      files.filter((_, at) => at % STRIDE === 0),
      span,
      control,
    );
    files = files.slice(near.indexOf(true) * STRIDE, (near.lastIndexOf(true) + 1) * STRIDE + 1);
  }
  const near = await areNear(files, span, control);
  return files.filter((_, at) => near[at]);
}

/** Says of each data file whether the time from its start to the next one's is in or nearest to a span. */
async function areNear(
  files: readonly LogWithClock[],
  { from, to }: Span,
  control: TaskControl,
): Promise<boolean[]> {
  const starts: (number | undefined)[] = [];
  for (const { log, clock } of files) {
    const [start] = (await log.decoded?.samples?.firstStamps(control)) ?? [];
    starts.push(start && clock.toInstant(start));
  }
  const distances = spansOfFiles(starts).map((span) => Math.max(0, span.from - to, from - span.to));
  const limit = Math.max(DATA_FILE_MARGIN_MS, Math.min(...distances));
  return distances.map((distance) => distance <= limit);
}

/**
 * Estimates the time that consecutive data files cover, from when each begins. A file ends where the next
 * one begins. If that is earlier than usual, the clock may have been set back, so its span is widened.
 */
function spansOfFiles(starts: readonly (number | undefined)[]): Span[] {
  const known = starts.filter((start) => start !== undefined);
  const lengths = known.slice(1).map((start, at) => Math.abs(start - (known[at] ?? 0)));
  const usual = lengths.sort((a, b) => a - b)[lengths.length >> 1] ?? 0;
  let position = 0;
  return starts.map((start) => {
    if (start === undefined)
      return { from: known[position - 1] ?? -Infinity, to: known[position] ?? Infinity };
    const next = known[++position] ?? Infinity;
    return { from: Math.min(start, next - usual), to: Math.max(next, start + usual) };
  });
}

/** Finds a log by its URI, which may be that of a data file in a backup. */
export function findLogOrDataFile<Dated extends { readonly log: LogFile }>(
  logs: readonly Dated[],
  uri: string,
): Dated | undefined {
  const backupUri = orBackupUri(uri);
  const dated = logs.find(({ log }) => log.uri === uri || log.uri === backupUri);
  if (!dated || dated.log.uri === uri) return dated;
  const log = dated.log.dataFiles?.find((file) => file.uri === uri);
  return log && { ...dated, log };
}
