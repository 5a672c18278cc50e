import type { Dialect, HeaderFinder, Purpose, Section } from '../log/format.ts';
import { NO_STAMP } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import type { SourcePrefix } from '../log/wrapping.ts';

/** Whether a line belongs to a particular log in a shared file. */
export type IsOwn = ((line: string) => boolean) & { readonly prefix?: SourcePrefix };

/**
 * Wraps a dialect so that it parses only the lines that `isOwn` accepts, and ignores the rest of the file.
 */
export function ownLinesOnly(dialect: Dialect, isOwn: IsOwn): Dialect {
  const { sessions, dayOrders } = dialect;
  const base = { ...dialect };
  // Lines of other logs may start the same way.
  delete base.hasUniformHeaders;
  return {
    ...base,
    ...(isOwn.prefix && { prefix: isOwn.prefix }),
    ...(dayOrders && {
      dayOrders: dayOrders.map((order) => ({ ...order, dialect: ownLinesOnly(order.dialect, isOwn) })),
    }),
    headerFinder: (firstLine) => ownHeaderFinder(dialect.headerFinder(firstLine), isOwn),
    read: (section, memory, purpose) => readOwn(dialect, isOwn, section, memory, purpose),
    tokens: (lines, index, firstLine) =>
      isOwn(lines[index] ?? '') ? dialect.tokens(lines, index, firstLine) : [],
    ids: (line) => (isOwn(line) ? (dialect.ids?.(line) ?? []) : []),
    clues: (lines) => dialect.clues?.(lines.filter(isOwn)) ?? [],
    ...(sessions && {
      sessions: { ...sessions, parseLine: (line) => (isOwn(line) ? sessions.parseLine(line) : undefined) },
    }),
    stepAt: (bytes, start, end) =>
      isOwnAt(isOwn, bytes, start, end) ? (dialect.stepAt?.(bytes, start, end) ?? 0) : 0,
  };
}

const ownHeaderFinder = (finder: HeaderFinder, isOwn: IsOwn): HeaderFinder => ({
  stampAt: (bytes, start, end) =>
    isOwnAt(isOwn, bytes, start, end) ? finder.stampAt(bytes, start, end) : NO_STAMP,
  isFromOtherLog: (bytes, start, end) => !isOwnAt(isOwn, bytes, start, end),
});

const decoder = new TextDecoder();
const isOwnAt = (isOwn: IsOwn, bytes: Uint8Array, start: number, end: number): boolean =>
  isOwn.prefix?.isAt(bytes, start) ?? isOwn(start === end ? '' : decoder.decode(bytes.subarray(start, end)));

function readOwn(
  dialect: Dialect,
  isOwn: IsOwn,
  { firstLine, lines, offsets }: Section,
  memory: object | undefined,
  purpose: Purpose | undefined,
): LogRecord[] {
  // Parse the log's own lines as a section without gaps, then restore their line numbers.
  const ownIndices = lines.flatMap((line, index) => (isOwn(line) ? [index] : []));
  const section = {
    firstLine: 0,
    lines: ownIndices.map((index) => lines[index] ?? ''),
    offsets: ownIndices.map((index) => offsets[index] ?? 0),
  };
  const lineOf = (index: number): number => firstLine + (ownIndices[index] ?? 0);
  return dialect
    .read(section, memory, purpose)
    .map((record) => ({ ...record, line: lineOf(record.line), endLine: lineOf(record.endLine) }));
}
