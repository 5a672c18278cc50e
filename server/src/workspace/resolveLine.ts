import { lineOrderOf } from '../files/archives/exports.ts';
import { findOriginal } from '../files/excerpts/findOriginal.ts';
import { isLog, type LogFile } from '../files/logFile.ts';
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
    const original = await findOriginal(excerpt, line, snapshot.logs, control);
    return original ? { ...original, isCopy: true } : { log: excerpt, line };
  }
  const reversed = file.convertedUri === undefined ? undefined : snapshot.find(file.convertedUri);
  if (!reversed || !isLog(reversed)) return { log: await partAt(file, line, control), line };
  const order = orders.get(file) ?? (await file.read((source) => lineOrderOf(source, control)));
  orders.set(file, order);
  // Editors show an empty line after the last one.
  const reversedLine = order.indexOf(line === order.length ? line - 1 : line);
  return resolveLine(snapshot, reversed, Math.max(0, reversedLine), control);
}

/** Caches the order of each log's lines, because finding it reads the whole log. */
const orders = new WeakMap<LogFile, readonly number[]>();
