import { type Columns, type CompactSpan, keepOnly } from '../../log/compact.ts';
import { findTerminalCodes, withoutTerminalCodes } from '../../log/copiedText.ts';
import type { Dialect } from '../../log/format.ts';
import type { LogRecord } from '../../log/record.ts';
import { offsetMinutes as offsetOfZone } from '../../log/zone.ts';
import type { CompactParams, CompactRange } from '../../protocol/compactView.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { journalColumns, recordColumns, syslogColumns } from './keptColumns.ts';
import type { LineSource } from './lineSource.ts';

/** The most lines in one answer. */
const MAX_LINES = 1_000;
/** How many earlier lines are read for the date of the previous record, and how many at each end of the file for its hosts. */
const CONTEXT_LINES = 50;

/**
 * Says how to draw some lines so that time, level and message are in view. Reads only nearby lines.
 * `parts` read the logs that share the file. `isShared` is true if they are from several servers, so
 * that each line has to show its source.
 */
export function compactView(
  source: LineSource,
  dialect: Dialect,
  { fromLine, toLine, offsetMinutes }: Omit<CompactParams, 'uri'>,
  parts: readonly Dialect[] = [],
  isShared = false,
): CompactRange[] {
  const firstLine = Math.max(0, fromLine - CONTEXT_LINES);
  const endLine = Math.min(source.lineCount, toLine, fromLine + MAX_LINES);
  if (endLine <= firstLine) return [];
  const written = source.lines(firstLine, endLine);
  const lines = written.map(withoutTerminalCodes);
  const context = {
    linesAbove: (count: number) => source.lines(Math.max(0, firstLine - count), firstLine),
    formatTime: (ms: number) => timeOfDay(ms, offsetMinutes),
  };
  const inSyslog = syslogColumns(lines, [
    source.lines(0, CONTEXT_LINES),
    source.lines(Math.max(0, source.lineCount - CONTEXT_LINES), source.lineCount),
  ]);
  const spans: CompactSpan[][] = lines.map((line, index) => keepOnly(line, inSyslog[index] ?? []));
  const isAlone = parts.length === 0;
  for (const reader of isAlone ? [dialect] : parts) {
    const own = reader.compact?.(lines, context) ?? [];
    for (const index of lines.keys()) if (own[index]?.length) spans[index] = own[index];
    let previousDay = NaN;
    for (const record of reader.read({ firstLine, lines, offsets: lines.map(() => 0) }, undefined, 'row')) {
      const index = record.line - firstLine;
      const line = lines[index] ?? '';
      const [first, ...rest] =
        reader.clients && reader.timeBase === 'utc' ? keepOnly(line, journalColumns(line)) : [];
      // The journal's own format has a Unix time.
      if (first)
        own[index] = spans[index] = [{ ...first, text: `${context.formatTime(record.stamp)}  ` }, ...rest];
      // The journal of one server needs nothing of the syslog's header.
      const isDone = own[index]?.length || (inSyslog[index] && (!isAlone || reader.clients));
      const hidden = isDone
        ? (spans[index] ?? [])
        : keepOnly(line, recordColumns(line, record, reader, isShared));
      // The first record of a new day keeps its date.
      const day = writtenDay(record, reader);
      spans[index] = Math.abs(day - previousDay) > 0 ? hidden.filter(({ start }) => start > 0) : hidden;
      if (Number.isFinite(day)) previousDay = day;
    }
  }
  return spans
    .map((onLine, index) => withColourCodes(onLine, written[index] ?? ''))
    .flatMap((onLine, index) => onLine.map((span) => ({ ...span, line: firstLine + index })))
    .filter(({ line }) => line >= fromLine);
}

/** Moves spans from a line without colour codes to the line as it was written, and hides the remaining codes. */
function withColourCodes(spans: readonly CompactSpan[], written: string): readonly CompactSpan[] {
  const codes = findTerminalCodes(written);
  if (codes.length === 0) return spans;
  const writtenColumn = (column: number): number =>
    codes.reduce((moved, { start, end }) => (start <= moved ? moved + end - start : moved), column);
  const moved = spans.map((span) => ({
    ...span,
    start: writtenColumn(span.start),
    end: writtenColumn(span.end),
  }));
  const isHidden = (code: Columns): boolean =>
    moved.some(({ start, end, isDimmed }) => !isDimmed && start <= code.start && code.end <= end);
  return [...moved, ...codes.filter((code) => !isHidden(code))].sort((a, b) => a.start - b.start);
}

function timeOfDay(ms: number, offsetMinutes: number | undefined): string {
  const time = new Date(ms + (offsetMinutes ?? 0) * 60_000).toISOString().slice(11, 19);
  return offsetMinutes === undefined ? `${time} UTC` : time;
}

/** Numbers the date that a record's line shows. NaN if it shows none. */
function writtenDay({ stamp }: LogRecord, { timeBase, writtenOffset }: Dialect): number {
  if (!Number.isFinite(stamp) || (timeBase !== 'local' && !writtenOffset)) return NaN;
  return Math.floor((stamp + (writtenOffset ? offsetOfZone(writtenOffset, stamp) * 60_000 : 0)) / DAY_MS);
}
