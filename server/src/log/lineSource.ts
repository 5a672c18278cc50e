import type { Dialect } from './format.ts';
import type { Stamp } from './instant.ts';
import type { LogRecord } from './record.ts';
import type { Token } from './token.ts';

/** The lines of an open document, independent of how the editor stores them. */
export interface LineSource {
  readonly lineCount: number;
  /** The length of the document in UTF-16 units, if known. */
  readonly length?: number;
  /** Returns the lines `[from, to)` without line breaks. */
  lines(from: number, to: number): string[];
}

/** Where a record begins and ends, and when it was written. */
export type RecordSpan = Pick<LogRecord, 'line' | 'endLine' | 'stamp'>;

/** A record with its neighbours in the file. */
export interface RecordWithNeighbours {
  readonly record: RecordSpan;
  readonly previous: RecordSpan | undefined;
  readonly next: RecordSpan | undefined;
}

/** The number of lines first read on each side of a line. More are read if its record is longer. */
const CONTEXT_LINES = 200;
/**
 * Replaces {@link CONTEXT_LINES} if headers have a fixed shape, because parsing can then start at any line.
 */
const MIN_CONTEXT_LINES = 12;

/**
 * Finds the record that contains a line of an open log. Returns undefined if no record starts at or above it.
 */
export function recordAtLine(
  source: LineSource,
  dialect: Dialect,
  line: number,
): RecordWithNeighbours | undefined {
  for (let contextLines = dialect.headerShape ? MIN_CONTEXT_LINES : CONTEXT_LINES; ; contextLines *= 8) {
    const from = Math.max(0, line - contextLines);
    const to = Math.min(source.lineCount, line + contextLines);
    const records = recordSpans(source.lines(from, to), from, dialect);
    const index = records.findLastIndex((record) => record.line <= line && line <= record.endLine);
    const record = records[index];
    const isEndKnown =
      records[index + 1] !== undefined || to === source.lineCount || contextLines >= CONTEXT_LINES;
    if (record && isEndKnown && (index > 0 || from === 0))
      return { record, previous: records[index - 1], next: records[index + 1] };
    if (from === 0 && !record) return undefined;
  }
}

/** Finds the records that start on these lines. `firstLine` is the number of the first one in the file. */
function recordSpans(lines: readonly string[], firstLine: number, dialect: Dialect): RecordSpan[] {
  const heads = dialect.headerFinder(firstLine);
  const records: { line: number; endLine: number; stamp: Stamp }[] = [];
  lines.forEach((text, index) => {
    const line = firstLine + index;
    const bytes = encoder.encode(text);
    const stamp = heads.stampAt(bytes, 0, bytes.length);
    const current = records.at(-1);
    if (!Number.isNaN(stamp)) records.push({ line, endLine: line, stamp });
    else if (current) current.endLine = line;
  });
  return records;
}

const encoder = new TextEncoder();

/** Finds the token at a position in an open log. Columns count UTF-16 units. */
export function tokenAt(
  source: LineSource,
  dialect: Dialect,
  position: { readonly line: number; readonly character: number },
): { token: Token; recordContext: RecordWithNeighbours | undefined } | undefined {
  const recordContext = recordAtLine(source, dialect, position.line);
  const first = recordContext?.record.line ?? position.line;
  const lines = source.lines(first, (recordContext?.record.endLine ?? position.line) + 1);
  const index = position.line - first;
  const containsPosition = ({ start, end }: Token): boolean =>
    start <= position.character && position.character < end;
  const token =
    dialect.ids?.(lines[index] ?? '').find(containsPosition) ??
    dialect.tokens(lines, index, first).find(containsPosition);
  return token && { token, recordContext };
}
