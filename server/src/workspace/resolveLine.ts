import { lineOrderOf } from '../files/archives/exports.ts';
import { toLineOfLog } from '../files/excerpts/documentLines.ts';
import { findOriginal } from '../files/excerpts/findOriginal.ts';
import { isLog, type LogFile, type Unusable } from '../files/logFile.ts';
import { partAt } from '../files/partAt.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { Snapshot } from './snapshot.ts';

/** A 0-based line of a log. */
export interface LineOfLog {
  readonly log: LogFile;
  readonly line: number;
  /** True if the requested line was a quotation in Markdown notes, and this is the original. */
  readonly isCopy?: true;
}

/**
 * Maps a line of a file to the log that is analysed in its place. That is one of several logs in the file,
 * the converted copy of an export or newest-first log, or the original that notes quote. Rejects if the file
 * cannot be read.
 */
export async function resolveLine(
  snapshot: Snapshot,
  file: LogFile,
  line: number,
  control?: TaskControl,
): Promise<LineOfLog> {
  if (file.quoted) {
    const excerpt = await partAt(file, line, control);
    const ownLine = toLineOfLog(excerpt, line);
    const original = await findOriginal(excerpt, ownLine, snapshot.logs, control);
    return original ? { ...original, isCopy: true } : { log: excerpt, line: ownLine };
  }
  return (
    (await resolveExportLine(snapshot, file, line, control)) ?? {
      log: await partAt(file, line, control),
      line,
    }
  );
}

/**
 * Maps a line of an export to its converted log. Undefined for other files, and if messages share the line.
 * Rejects if the file cannot be read.
 */
export async function resolveExportLine(
  snapshot: Snapshot,
  file: LogFile | Unusable,
  line: number,
  control?: TaskControl,
): Promise<LineOfLog | undefined> {
  const converted = file.convertedUri === undefined ? undefined : snapshot.findAny(file.convertedUri);
  if (!converted || !isLog(converted) || !file.read) return undefined;
  const order = orders.get(file) ?? (await file.read((source) => lineOrderOf(source, control)));
  orders.set(file, order);
  if (order.length === 0) return undefined;
  // A line belongs to the last message that begins on or above it, and a header to the first.
  const first = order.reduce((min, origin) => Math.min(min, origin));
  const start = order.reduce((last, origin) => (origin <= line && origin > last ? origin : last), first);
  return resolveLine(snapshot, converted, order.indexOf(start), control);
}

/** Caches the order of each export's lines, because finding it reads the whole file. */
const orders = new WeakMap<LogFile | Unusable, readonly number[]>();
