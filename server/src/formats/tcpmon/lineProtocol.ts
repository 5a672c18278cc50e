import { EQUALS, SPACE, matchesAt } from '../../log/ascii.ts';
import { NO_STAMP, type Stamp } from '../../log/instant.ts';
import { epochAt, epochOf, type Precision, precisionOf, textEnd } from './epoch.ts';
import type { Measurement, NameValue } from './sample.ts';

// Parses InfluxDB line protocol, in which tcpmon exports its samples: `measurement,tags fields timestamp`.

/** How the line of each measurement starts in one dialect, including its first tag. */
export type LinePrefixes = readonly (readonly [Measurement, string])[];

/** The end of a line: where its fields start, and its timestamp. */
export interface LineEnd {
  /** The column of the space before the fields. */
  readonly fieldSpace: number;
  readonly stamp: Stamp;
  readonly stampStart: number;
  readonly stampEnd: number;
}

/** The parts of a line: measurement and tags, fields, timestamp. */
export interface ProtocolParts extends LineEnd {
  readonly measurement: Measurement;
  /**
   * The column of the measurement. It is not 0 after a byte order mark, a grep file name or a progress bar.
   */
  readonly start: number;
}

/**
 * Parses a line from the right, because host names may contain unescaped spaces, commas and equals signs.
 * Undefined if the line has no measurement, no field, or a timestamp of unknown length.
 */
export function parseParts(line: string, linePrefixes: LinePrefixes): ProtocolParts | undefined {
  const end = parseLineEnd(line);
  const opening = end && findMeasurement(line, end.fieldSpace, linePrefixes);
  return opening && { ...opening, ...end };
}

/** Parses the field and timestamp at the end of a line. Undefined if they are missing. */
export function parseLineEnd(line: string): LineEnd | undefined {
  const end = line.endsWith('\r') ? line.length - 1 : line.length;
  const stampSpace = line.lastIndexOf(' ', end - 1);
  if (stampSpace < 1 || !precisionOf(end - stampSpace - 1)) return undefined;
  const stamp = epochOf(line.slice(stampSpace + 1, end));
  if (Number.isNaN(stamp)) return undefined;
  const fieldSpace = line.lastIndexOf(' ', stampSpace - 1);
  if (fieldSpace < 0) return undefined;
  const equals = line.indexOf('=', fieldSpace);
  if (equals < 0 || equals > stampSpace) return undefined;
  return { fieldSpace, stamp, stampStart: stampSpace + 1, stampEnd: end };
}

/** Finds the measurement of a line; undefined when none begins before column `before`. */
export function findMeasurement(
  line: string,
  before: number,
  linePrefixes: LinePrefixes,
): { measurement: Measurement; start: number } | undefined {
  for (const [measurement, opening] of linePrefixes) {
    if (line.startsWith(opening) && opening.length <= before) return { measurement, start: 0 };
  }
  let first: { measurement: Measurement; start: number } | undefined;
  for (const [measurement, opening] of linePrefixes) {
    const start = line.indexOf(opening);
    if (start < 0 || start + opening.length > before) continue;
    if (!first || start < first.start) first = { measurement, start };
  }
  return first;
}

/**
 * Creates a function that reads only the timestamp, from bytes. It accepts the same lines as
 * {@link parseParts}.
 */
export function lineProtocolStampFinder(
  linePrefixes: LinePrefixes,
): (bytes: Uint8Array, start: number, end: number, precision: Precision) => Stamp {
  const wanted = linePrefixes.map(([, opening]) => new TextEncoder().encode(opening));
  return (bytes, start, lineEnd, precision) => {
    const end = textEnd(bytes, start, lineEnd);
    const space = fieldSpaceAt(bytes, start, end, precision);
    if (space < start || !hasLinePrefix(bytes, start, space, wanted)) return NO_STAMP;
    return epochAt(bytes, end - precision, precision);
  };
}

/** Returns the position of the space before a field that is followed by a timestamp up to `end`, or -1. */
export function fieldSpaceAt(bytes: Uint8Array, start: number, end: number, precision: Precision): number {
  const first = end - precision;
  if (first - 2 < start || bytes[first - 1] !== SPACE) return -1;
  if (Number.isNaN(epochAt(bytes, first, precision))) return -1;
  let hasEquals = false;
  let at = first - 2;
  while (at >= start && bytes[at] !== SPACE) {
    if (bytes[at] === EQUALS) hasEquals = true;
    at--;
  }
  return hasEquals && at >= start ? at : -1;
}

function hasLinePrefix(
  bytes: Uint8Array,
  start: number,
  before: number,
  linePrefixes: readonly Uint8Array[],
): boolean {
  for (let at = start; at < before; at++) {
    for (const opening of linePrefixes) {
      if (at + opening.length <= before && matchesAt(bytes, at, opening)) return true;
    }
  }
  return false;
}

/**
 * Parses the unescaped tags `names`, which appear in this order between `at` and `end`. Empty if the line is
 * damaged.
 */
export function tagsInOrder(
  line: string,
  at: number,
  end: number,
  names: readonly string[],
  separator = ',',
): NameValue[] {
  const tags: NameValue[] = [];
  let start = at;
  for (const [i, name] of names.entries()) {
    const next = names[i + 1];
    if (!line.startsWith(`${name}=`, start)) return [];
    const stop = next === undefined ? end : line.indexOf(`${separator}${next}=`, start);
    if (stop < 0 || stop > end) return [];
    tags.push({ name, value: line.slice(start + name.length + 1, stop), start, end: stop });
    start = stop + 1;
  }
  return tags;
}

/** Parses the comma-separated fields between `start` and `end`. */
export function valuesIn(line: string, start: number, end: number): NameValue[] {
  const values: NameValue[] = [];
  let equals = line.indexOf('=', start);
  for (let at = start; at < end;) {
    const comma = line.indexOf(',', at);
    const stop = comma < 0 || comma > end ? end : comma;
    // Once no equals sign is left, do not search again from every comma.
    if (equals >= 0 && equals < at) equals = line.indexOf('=', at);
    if (equals > at && equals < stop) {
      const value = line.slice(equals + 1, stop);
      values.push({ name: line.slice(at, equals), value, start: at, end: stop });
    }
    at = stop + 1;
  }
  return values;
}

/** Reads the tags of a line between two columns. */
export type TagReader = (
  line: string,
  measurement: Measurement,
  start: number,
  end: number,
) => readonly NameValue[];

/** Caches `read`: it returns the same array while the tags are unchanged, as on the 53 lines of a socket. */
export function cachingTags(read: TagReader): TagReader {
  let text = '';
  let tags: readonly NameValue[] = [];
  return (line, measurement, start, end) => {
    const wanted = line.slice(0, end);
    if (wanted !== text) {
      text = wanted;
      tags = read(line, measurement, start, end);
    }
    return tags;
  };
}
