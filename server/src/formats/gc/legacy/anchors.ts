import { OPEN_BRACKET, SPACE } from '../../../log/ascii.ts';
import type { Anchor } from '../../../log/format.ts';
import { stamp } from '../../../log/instant.ts';
import { StampReader } from '../stamps.ts';

const LETTER_T = 0x54;
/** Length of `2016-08-30 20:35:29`. */
const DATE_LENGTH = 19;
/** Longer than any heading of a rotated file. */
const MAX_HEADING_LENGTH = 512;

/**
 * The first and last line that rotation writes into a file (`gcLogFileStream`, JDK 7u2 to 8). It has a local
 * date in whole seconds, and no uptime.
 */
const ROTATION_HEADING =
  /^(?<day>\d{4}-\d\d-\d\d) (?<time>\d\d:\d\d:\d\d) GC log (?<what>file created|file has reached|rotation request has been received)/;

const reader = new StampReader();
const decoder = new TextDecoder('latin1');

/**
 * Reads a wall-clock time by which the log's uptimes can be dated. It comes from a line with both date and
 * uptime, a rotation heading, or Zing's start time.
 */
export function anchorAt(bytes: Uint8Array, start: number, end: number): Anchor | undefined {
  const separator = bytes[start + 10];
  if (separator === SPACE && end - start > DATE_LENGTH) return headingAnchor(bytes, start, end);
  if (separator !== LETTER_T && bytes[start + 11] !== LETTER_T) return zingStartAnchor(bytes, start, end);
  if (!reader.readPrefix(bytes, start, end)) return undefined;
  const { date, uptime, offsetMinutes } = reader;
  if (Number.isNaN(date) || Number.isNaN(uptime)) return undefined;
  const timeBase = Number.isNaN(offsetMinutes) ? 'local' : 'utc';
  return { wall: stamp(date), timeBase, resolution: 1, stamp: stamp(uptime), position: 'before' };
}

/**
 * Matches the JVM's start time, in one of the first lines of Azul Zing:
 * `0.092: [GCHH : start time ms : 1698214219967 ]`.
 */
const ZING_START = /^GCHH *: *start time ms *: *(\d{13}) *\]/;
const LETTER_H = 0x48;

function zingStartAnchor(bytes: Uint8Array, start: number, end: number): Anchor | undefined {
  if (!reader.readPrefix(bytes, start, end)) return undefined;
  const { position, uptime } = reader;
  if (bytes[position] !== OPEN_BRACKET || bytes[position + 3] !== LETTER_H || Number.isNaN(uptime))
    return undefined;
  const text = decoder.decode(bytes.subarray(position + 1, Math.min(end, position + MAX_HEADING_LENGTH)));
  const startTime = ZING_START.exec(text)?.[1];
  if (startTime === undefined) return undefined;
  return {
    wall: stamp(Number(startTime)),
    timeBase: 'utc',
    resolution: 1,
    stamp: stamp(uptime),
    position: 'before',
  };
}

function headingAnchor(bytes: Uint8Array, start: number, end: number): Anchor | undefined {
  const text = decoder.decode(bytes.subarray(start, Math.min(end, start + MAX_HEADING_LENGTH)));
  const { day, time, what } = ROTATION_HEADING.exec(text)?.groups ?? {};
  if (day === undefined || time === undefined) return undefined;
  const wall = stamp(Date.parse(`${day}T${time}Z`));
  if (Number.isNaN(wall)) return undefined;
  return {
    wall,
    timeBase: 'local',
    resolution: 1000,
    position: what === 'file created' ? 'before' : 'after',
  };
}
