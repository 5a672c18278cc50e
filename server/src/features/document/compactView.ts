import { type Columns, type CompactSpan, keepOnly } from '../../log/compact.ts';
import { findTerminalCodes, withoutTerminalCodes } from '../../log/copiedText.ts';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import type { LogRecord } from '../../log/record.ts';
import { offsetMinutes as offsetOfZone } from '../../log/zone.ts';
import type { CompactParams, CompactRange } from '../../protocol/compactView.ts';
import { DAY_MS } from '../../protocol/units.ts';
import type { LearnerAt } from '../../workspace/nodes/learnerConnections.ts';
import { journalColumns, recordColumns, syslogColumns } from './keptColumns.ts';
import { mayHavePeerThread, withPeer } from './threadPeer.ts';

/** The most lines in one answer. */
const MAX_LINES = 1_000;
/** How many earlier lines are read for the date of the previous record, and how many at each end of the file for its hosts. */
const CONTEXT_LINES = 50;

/** What is known about a file besides its lines. */
interface FileFacts {
  /** These read the logs that share the file. */
  readonly parts?: readonly Dialect[];
  /** True if they are from several servers, so that each line has to show its source. */
  readonly isShared?: boolean | undefined;
  readonly learnerAt?: LearnerAt | undefined;
}

/** Says how to draw some lines so that time, level and message are in view. Reads only nearby lines, and the ends. */
export function compactView(
  source: LineSource,
  dialect: Dialect,
  { fromLine, toLine, offsetMinutes, isNarrow = false }: Omit<CompactParams, 'uri'>,
  { parts = [], isShared = false, learnerAt }: FileFacts = {},
): CompactRange[] {
  const firstLine = Math.max(0, fromLine - CONTEXT_LINES);
  const endLine = Math.min(source.lineCount, toLine, fromLine + MAX_LINES);
  if (endLine <= firstLine) return [];
  const written = source.lines(firstLine, endLine);
  const lines = written.map(withoutTerminalCodes);
  const context = {
    linesAbove: (count: number) => source.lines(Math.max(0, firstLine - count), firstLine),
    formatTime: (ms: number, fraction = '') => timeOfDay(ms, fraction, offsetMinutes),
    isNarrow,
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
    // The first record is compared with the last, so it keeps its date in a log of several days.
    let previous = firstLine === 0 ? lastRecord(source, reader) : undefined;
    for (const record of recordsIn(lines, firstLine, reader)) {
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
      const named = withPeer(hidden, line, record, learnerAt);
      const dayOf = ({ stamp }: LogRecord): number =>
        hasAddedTime(named) ? localDay(stamp, offsetMinutes) : writtenDay(stamp, reader);
      const day = dayOf(record);
      const isNewDay = previous !== undefined && Math.abs(day - dayOf(previous)) > 0;
      spans[index] = isNewDay ? withDate(named, day) : named;
      if (Number.isFinite(day)) previous = record;
    }
  }
  return spans
    .map((onLine, index) => withColourCodes(onLine, written[index] ?? ''))
    .flatMap((onLine, index) => onLine.map((span) => ({ ...span, line: firstLine + index })))
    .filter(({ line }) => line >= fromLine);
}

function recordsIn(lines: readonly string[], firstLine: number, reader: Dialect): LogRecord[] {
  // A row is cheaper to read, but has no thread.
  const purpose = lines.some(mayHavePeerThread) ? undefined : 'row';
  return reader.read({ firstLine, lines, offsets: lines.map(() => 0) }, undefined, purpose);
}

/** Finds the last dated record of a document. A long stack trace may follow it. */
function lastRecord(source: LineSource, reader: Dialect): LogRecord | undefined {
  for (const count of [CONTEXT_LINES, MAX_LINES]) {
    const firstLine = Math.max(0, source.lineCount - count);
    const lines = source.lines(firstLine, source.lineCount).map(withoutTerminalCodes);
    const last = recordsIn(lines, firstLine, reader).findLast(({ stamp }) => Number.isFinite(stamp));
    if (last) return last;
  }
  return undefined;
}

/** Whether a line begins with a time that is converted from UTC, and so is not part of its text. */
const hasAddedTime = ([first]: readonly CompactSpan[]): boolean =>
  first?.start === 0 && /^\d\d:\d\d:\d\d/.test(first.text ?? '');

/** Shows the date of a line: the one that it has, or the local one before an added time. */
function withDate(spans: readonly CompactSpan[], day: number): CompactSpan[] {
  if (!hasAddedTime(spans)) return spans.filter(({ start }) => start > 0);
  const date = new Date(day * DAY_MS).toISOString().slice(0, 10);
  return spans.map((span, index) => (index === 0 ? { ...span, text: `${date} ${span.text}` } : span));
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

function timeOfDay(ms: number, fraction: string, offsetMinutes: number | undefined): string {
  const time = new Date(ms + (offsetMinutes ?? 0) * 60_000).toISOString().slice(11, 19) + fraction;
  return offsetMinutes === undefined ? `${time} UTC` : time;
}

const localDay = (ms: number, offsetMinutes = 0): number =>
  Math.floor((ms + offsetMinutes * 60_000) / DAY_MS);

/** Numbers the date that a record's line shows. NaN if it shows none. */
function writtenDay(stamp: LogRecord['stamp'], { timeBase, writtenOffset }: Dialect): number {
  if (!Number.isFinite(stamp) || (timeBase !== 'local' && !writtenOffset)) return NaN;
  return Math.floor((stamp + (writtenOffset ? offsetOfZone(writtenOffset, stamp) * 60_000 : 0)) / DAY_MS);
}
