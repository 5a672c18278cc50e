import type { Location, Position } from 'vscode-languageserver-types';
import type { LogFile } from '../files/logFile.ts';
import { searchLog } from '../files/searchLog.ts';
import { LF } from '../log/ascii.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { type FoundLine, MAX_FOUND_LINE_BYTES } from '../reading/search/findText.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { mentionsOn, type SearchTarget } from './searchTarget.ts';

/** The number of logs searched concurrently. */
const CONCURRENCY = 4;
/** The maximum number of results. */
export const MAX_REFERENCES = 20_000;
/** How long to work before yielding to other requests. */
const WORK_MS = 8;

/**
 * Orders logs for a search, and leaves out binary ones. Socket samples come last, because they mention a
 * connection many times a second and could use up the result limit.
 */
export function logsToSearch(logs: readonly LogFile[]): LogFile[] {
  const texts = logs.filter(({ decoded }) => !decoded);
  const hasSocketSamples = ({ dialect }: LogFile): boolean => dialect.connections?.reader !== undefined;
  return [...texts.filter((log) => !hasSocketSamples(log)), ...texts.filter(hasSocketSamples)];
}

/**
 * Returns the decoded binary logs that may mention a session, a transaction or a znode. An editor shows their
 * matches in slices.
 */
export const decodedLogsToSearch = (logs: readonly LogFile[], { id, path }: SearchTarget): LogFile[] =>
  logs.filter(({ decoded, dialect }) =>
    path === undefined ? id !== undefined && decoded && dialect.ids !== undefined : decoded?.transactions,
  );

/**
 * Finds every mention of a search target in the logs, in any spelling.  `report` receives the matches as they
 * are found. The result has the first {@link MAX_REFERENCES}, in log order. `onSkipped` gets the logs that
 * are unreadable, or not covered in full. Rejects with the signal's reason.
 */
export async function findReferences(
  logs: readonly LogFile[],
  target: SearchTarget,
  report: (batch: Location[]) => void = () => undefined,
  { onSkipped, ...control }: TaskControl & { readonly onSkipped?: (uri: string) => void } = {},
): Promise<Location[]> {
  const needles = target.spellings.map((spelling) => encoder.encode(spelling));
  // Small numbers are printed by coincidence too often to be looked up by their bytes.
  const indexKey = target.id !== undefined && target.id >> 32n !== 0n ? target.id : target.endpoint;
  const bytesRead = new Map<LogFile, number>();
  let count = 0;
  const byLog = await mapConcurrently(logs, CONCURRENCY, async (log) => {
    const locations: Location[] = [];
    if (target.id !== undefined && !log.dialect.ids) return locations;
    const progress = (bytes: number): void => {
      bytesRead.set(log, bytes);
      control.progress?.([...bytesRead.values()].reduce((sum, size) => sum + size, 0));
    };
    const collect = async (lines: readonly FoundLine[]): Promise<boolean> => {
      if (count > MAX_REFERENCES) {
        onSkipped?.(log.uri);
        return false;
      }
      const batchLocations = await locationsOn(log, lines, target, locations.at(-1)?.range.start);
      count += batchLocations.length;
      for (const location of batchLocations) locations.push(location);
      if (batchLocations.length > 0) report(batchLocations);
      return true;
    };
    try {
      await searchLog(log, needles, collect, { ...control, progress }, indexKey);
    } catch (error) {
      control.signal?.throwIfAborted();
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      onSkipped?.(log.uri);
    }
    return locations;
  });
  const all = byLog.flat();
  for (const { uri } of all.splice(MAX_REFERENCES)) onSkipped?.(uri);
  return all;
}

async function locationsOn(
  log: LogFile,
  lines: readonly FoundLine[],
  target: SearchTarget,
  last: Position | undefined,
): Promise<Location[]> {
  // Notes are also searched as text, where the columns are those of the document.
  const ownTarget = log.quoted ? { ...target, findBareNumbers: undefined } : target;
  const locations: Location[] = [];
  let previous = last;
  let workStart = performance.now();
  for (const hit of lines) {
    const text = hit.bytes
      ? decodeLine(hit.bytes, hit.offset)
      : await log.read((source) => readWholeLine(source, hit));
    if (!text) continue;
    if (log.isOwn?.(text.line) === false) continue;
    const columns = hit.matchOffsets.map((offset) => text.columnOf(offset));
    for (const { start, end } of mentionsOn(text.line, log.dialect, ownTarget, columns)) {
      const { line } = hit;
      // A line at the end of a chunk may be reported in two parts, with the same match in both.
      const isRepeated = previous?.line === line && previous.character >= start;
      if (isRepeated) continue;
      previous = { line, character: start };
      locations.push({
        uri: log.uri,
        range: { start: { line, character: start }, end: { line, character: end } },
      });
    }
    if (performance.now() - workStart < WORK_MS) continue;
    await new Promise((resolve) => setImmediate(resolve));
    workStart = performance.now();
  }
  return locations;
}

interface LineText {
  readonly line: string;
  /** Converts a byte offset in the source to a UTF-16 column. */
  columnOf(offset: number): number;
}

function decodeLine(bytes: Uint8Array, lineOffset: number): LineText {
  const line = decoder.decode(bytes);
  const isSingleByte = line.length === bytes.length;
  return {
    line: line.replace(/\r$/, ''),
    columnOf: (offset) =>
      isSingleByte ? offset - lineOffset : decoder.decode(bytes.subarray(0, offset - lineOffset)).length,
  };
}

/** Reads the whole of a partly reported line. Returns undefined if it is too long. */
async function readWholeLine(
  source: ByteSource,
  { offset, matchOffsets }: FoundLine,
): Promise<LineText | undefined> {
  const before = (matchOffsets.at(-1) ?? offset) - offset;
  if (before >= MAX_FOUND_LINE_BYTES) return undefined;
  for (let size = before + TYPICAL_TAIL_BYTES; ; size += MAX_FOUND_LINE_BYTES) {
    const bytes = new Uint8Array(size);
    const all = bytes.subarray(0, await source.read(bytes, offset));
    const lineFeed = all.indexOf(LF, before);
    if (lineFeed < 0 && all.length === size && size < 2 * MAX_FOUND_LINE_BYTES) continue;
    return decodeLine(lineFeed < 0 ? all : all.subarray(0, lineFeed), offset);
  }
}

/** Most lines end within this many bytes after a match. */
const TYPICAL_TAIL_BYTES = 2048;
const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });

/** Moves a location to its mention on the editor's line. The columns differ if that was decoded as GBK, for example. */
export function alignedWithLine(
  location: Location,
  text: string | undefined,
  target: SearchTarget,
): Location {
  if (text === undefined || !/\P{ASCII}/u.test(text)) return location;
  const { line, character } = location.range.start;
  const distance = ({ start }: { readonly start: number }): number => Math.abs(start - character);
  const [nearest] = (target.findInNotes?.(text) ?? []).toSorted((a, b) => distance(a) - distance(b));
  if (!nearest || nearest.end - nearest.start !== location.range.end.character - character) return location;
  return {
    ...location,
    range: { start: { line, character: nearest.start }, end: { line, character: nearest.end } },
  };
}
