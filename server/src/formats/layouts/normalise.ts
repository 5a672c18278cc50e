import type { Level } from '../../log/record.ts';
import { formatOffset } from '../../log/zone.ts';
import { lookUp } from '../lookUp.ts';
import type { LogCollector, UnwrappedLine } from './collector.ts';
import type { ParsedDate } from './dates.ts';
import type { Layout, LineParts, PartColumns } from './layout.ts';

/** A part of a normalised line, and its position in the original line. */
interface NormalisedPiece {
  readonly start: number;
  readonly end: number;
  /** Maps a range within this piece to columns of the original line. */
  readonly originalColumns: (start: number, end: number) => PartColumns;
}

/** A line converted to ZooKeeper's default layout, with the original positions of its parts. */
export interface NormalisedLine {
  readonly text: string;
  /** The timestamp in ms. NaN if the line does not start a record. */
  readonly stamp: number;
  readonly pieces: readonly NormalisedPiece[];
  /** The source of the line, if a collector's prefix names it. */
  readonly source: string;
}

/** Converts the lines of one log to ZooKeeper's default layout. */
export interface LineNormaliser {
  /** A description of the original layout, for display. */
  readonly description: string;
  readonly normalise: (line: string) => NormalisedLine;
  /** Absent for a paste, whose lines may have any prefix. */
  readonly unwrap?: LogCollector;
  /** Whether the lines differ from the default layout only by a prefix that names their source. */
  readonly hasDefaultLayout?: boolean;
  /** Whether the dates come from a collector that writes no year. */
  readonly isYearless?: boolean;
  /** Reads only the timestamp of a line. */
  readonly stampOn: (line: string) => number;
  /** Reads only the level of a header line. */
  readonly levelOn: (line: string) => Level;
  /**
   * The UTC offset that timestamps are written with, or that a collector's dates imply. If set, timestamps
   * are true time.
   */
  readonly writtenOffset: string | undefined;
  /** Whether the whole line is needed to read its timestamp, as in JSON. */
  readonly needsWholeLines: boolean;
}

/** A line in ZooKeeper's default layout needs no rewriting. */
export const DEFAULT_HEADER =
  /^[\d-]{10}[ T][\d:]{8},\d{3} \[myid:\d{0,19}\] - [A-Z]{4,5} {1,2}\[.{1,200}?@\d{1,5}\] - /;

/** Finds the level at which a class prints a message, for layouts that leave it out. */
export type UsualLevel = (className: string, message: string) => Level;

/** Creates the normaliser for a layout. `usualOffset` is the log's UTC offset in minutes, if it is known. */
export const createNormaliser = (
  collector: LogCollector,
  layout: Layout,
  usualOffset: number | undefined,
  { needsWholeLines, usualLevel }: { readonly needsWholeLines: boolean; readonly usualLevel: UsualLevel },
): LineNormaliser => {
  const stampOf = ({ wall, offset }: ParsedDate, collectedAt: number | undefined): number =>
    usualOffset === undefined
      ? wall
      : wall - (offset ?? offsetOfLine(wall, collectedAt, usualOffset) ?? 0) * 60_000;
  return {
    description: layout.description,
    unwrap: collector,
    needsWholeLines: needsWholeLines || layout.needsWholeLines,
    writtenOffset: usualOffset === undefined ? undefined : formatOffset(usualOffset),
    normalise(line) {
      const unwrapped = collector(line);
      const { text, source, collectedAt } = unwrapped;
      const parts = layout.partsOf(text);
      if (!parts)
        return { text, stamp: NaN, pieces: [pieceOf(unwrapped, { start: 0, end: text.length }, 0)], source };
      const stamp = stampOf(parts, collectedAt);
      return normaliseHeader(unwrapped, parts, stamp, usualLevel);
    },
    levelOn(line) {
      const { text } = collector(line);
      const word = layout.levelOn(text);
      return word === undefined ? levelOf(text, layout.partsOf(text), usualLevel) : parseLevel(word);
    },
    stampOn(line) {
      const { text, collectedAt } = collector(line);
      const date = layout.dateOn(text);
      return date ? stampOf(date, collectedAt) : NaN;
    },
  };
};

/** Creates the piece for a span that is copied unchanged to column `at` of the normalised line. */
const pieceOf = ({ columnOf }: UnwrappedLine, { start, end }: PartColumns, at: number): NormalisedPiece => ({
  start: at,
  end: at + end - start,
  originalColumns: (from, to) => ({ start: columnOf(start + from - at), end: columnOf(start + to - at) }),
});

const QUARTER_HOUR_MINUTES = 15;

/**
 * Returns the UTC offset in minutes of local time `wall`, given the true time `collectedAt` of the same
 * moment. It is rounded to a quarter of an hour, as time zones are.
 */
export const offsetBetween = (wall: number, collectedAt: number): number =>
  Math.round((wall - collectedAt) / 60_000 / QUARTER_HOUR_MINUTES) * QUARTER_HOUR_MINUTES;

/**
 * The maximum delay from writing a line to collecting it, if that line alone is to prove a new UTC offset, as
 * after a daylight saving change.
 */
const MAX_COLLECTOR_DELAY_MS = 5_000;
const HOUR_MINUTES = 60;

/**
 * Returns the UTC offset of a line collected at `collectedAt`. It is the usual offset, unless the line proves
 * one that differs by an hour.
 */
export function offsetOfLine(
  wall: number,
  collectedAt: number | undefined,
  usual: number | undefined,
): number | undefined {
  if (collectedAt === undefined || usual === undefined) return usual;
  const offset = offsetBetween(wall, collectedAt);
  const delay = collectedAt - (wall - offset * 60_000);
  return Math.abs(offset - usual) === HOUR_MINUTES && Math.abs(delay) <= MAX_COLLECTOR_DELAY_MS
    ? offset
    : usual;
}

/**
 * Rewrites a header line in the default layout:
 * `2023-05-17 03:14:02,118 [myid:2] - INFO [main:QuorumPeer@1281] - LOOKING`.
 */
function normaliseHeader(
  unwrapped: UnwrappedLine,
  parts: LineParts,
  stamp: number,
  usualLevel: UsualLevel,
): NormalisedLine {
  const line = unwrapped.text;
  const pieces: NormalisedPiece[] = [];
  let text = '';
  const add = (span: PartColumns | undefined, replacement?: string): void => {
    const start = text.length;
    text += replacement ?? (span ? line.slice(span.start, span.end) : '');
    if (!span) return;
    const piece = pieceOf(unwrapped, span, start);
    // Replacement text of a different length maps to the whole original span.
    pieces.push(
      piece.end === text.length
        ? piece
        : { start, end: text.length, originalColumns: () => piece.originalColumns(start, piece.end) },
    );
  };
  const { date, myid, level, thread, className, sourceLine, message } = parts;
  add(date, new Date(stamp).toISOString().slice(0, 23).replace('T', ' ').replace('.', ','));
  if (myid) {
    text += ' ';
    add(myid);
  }
  text += ' - ';
  add(level, levelOf(line, parts, usualLevel));
  text += ' [';
  add(thread);
  text += ':';
  add(className, className ? undefined : '?');
  text += '@';
  add(sourceLine, sourceLine ? undefined : '?');
  text += '] - ';
  add(message);
  return { text, stamp, pieces, source: unwrapped.source };
}

/** Returns the line's level, or else the usual level of its message. */
function levelOf(line: string, parts: LineParts | undefined, usualLevel: UsualLevel): Level {
  const textOf = (span: PartColumns | undefined): string => (span ? line.slice(span.start, span.end) : '?');
  return parts?.level
    ? parseLevel(textOf(parts.level))
    : usualLevel(textOf(parts?.className), textOf(parts?.message));
}

const LEVELS: Readonly<Record<string, Level>> = {
  FATAL: 'FATAL',
  SEVERE: 'ERROR',
  ERROR: 'ERROR',
  WARNING: 'WARN',
  WARN: 'WARN',
  DEBUG: 'DEBUG',
  TRACE: 'TRACE',
};

const parseLevel = (word: string): Level => lookUp(LEVELS, word.toUpperCase()) ?? 'INFO';

/**
 * Maps a range of a normalised line to the original line. Undefined for text that only the normalised line
 * has.
 */
export function toOriginalColumns(
  { pieces }: NormalisedLine,
  start: number,
  end: number,
): PartColumns | undefined {
  const first = pieces.find((piece) => start >= piece.start && start < piece.end);
  const last = pieces.find((piece) => end > piece.start && end <= piece.end);
  if (!first || !last) return undefined;
  const from = first.originalColumns(start, first.end).start;
  const to = last.originalColumns(last.start, end).end;
  return from < to ? { start: from, end: to } : undefined;
}
