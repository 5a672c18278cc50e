import { cachedOrigins } from '../files/archives/cachedOrigins.ts';
import { toLineOfLog } from '../files/excerpts/documentLines.ts';
import { findOriginal } from '../files/excerpts/findOriginal.ts';
import type { Origins } from '../files/exports/exports.ts';
import { isLog, type LogFile, orGenericLog, type Unusable } from '../files/logFile.ts';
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
 * the converted copy of an export, or the original that notes quote. Rejects if the file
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
    (await resolveExportLine(snapshot, file, { line }, control)) ?? {
      log: await partAt(file, line, control),
      line,
    }
  );
}

/** Messages on one line that were collected within this time, in ms, count as one moment. */
const MAX_BATCH_MS = 5_000;

/**
 * Maps a place in an export to its converted log. Undefined for other files, and if messages of different times
 * share the line and no `character` selects one. Rejects if the file cannot be read.
 */
export async function resolveExportLine(
  snapshot: Snapshot,
  file: LogFile | Unusable,
  { line, character }: { readonly line: number; readonly character?: number | undefined },
  control?: TaskControl,
): Promise<LineOfLog | undefined> {
  const found = file.convertedUri === undefined ? undefined : snapshot.findAny(file.convertedUri);
  const converted = found && orGenericLog(found);
  if (!converted || !isLog(converted) || !file.read) return undefined;
  const origins =
    knownOrigins.get(file) ??
    (await cachedOrigins({ ...file, read: file.read.bind(file) }, snapshot.context.reader, control));
  knownOrigins.set(file, origins);
  const times =
    character === undefined ? origins.times.filter((_, index) => origins.lines[index] === line) : [];
  if (origins.lines.length === 0 || times.some((time) => Math.abs(time - (times[0] ?? time)) > MAX_BATCH_MS))
    return undefined;
  return resolveLine(snapshot, converted, indexAt(origins, { line, column: character ?? 0 }), control);
}

interface Place {
  readonly line: number;
  readonly column: number;
}

const byPlace = (a: Place, b: Place): number => a.line - b.line || a.column - b.column;

/** Finds the last message that begins at or before a place, or else the first one on its line or in the file. */
function indexAt({ lines, columns }: Origins, place: Place): number {
  let before: (Place & { readonly index: number }) | undefined;
  let after: typeof before;
  for (const [index, line] of lines.entries()) {
    const origin = { index, line, column: columns[index] ?? 0 };
    if (byPlace(origin, place) > 0) {
      if (!after || byPlace(origin, after) < 0) after = origin;
    } else if (!before || byPlace(origin, before) > 0) before = origin;
  }
  const onLine = [before, after].find((origin) => origin?.line === place.line);
  return (onLine ?? before ?? after)?.index ?? 0;
}

/** Finding the origins reads the whole file. */
const knownOrigins = new WeakMap<LogFile | Unusable, Origins>();
