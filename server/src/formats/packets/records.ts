import type { TcpSegment } from '../../log/connection.ts';
import type { Purpose, Section } from '../../log/format.ts';
import type { Fields, FieldValue, Level, LogRecord } from '../../log/record.ts';
import { stampOf } from './headerFinder.ts';
import { type SegmentLine, parseLine } from './line.ts';

/** The names of flags, in the order in which records list them. */
const FLAGS = [
  ['S', 'SYN'],
  ['.', 'ACK'],
  ['F', 'FIN'],
  ['R', 'RST'],
  ['P', 'PSH'],
] as const;

/**
 * Reads a record from each TCP segment line. For the purpose `row` (an entry in a list), fields are left out.
 */
export function recordsOf(
  { lines, firstLine, offsets, stamps }: Section,
  _memory?: object,
  purpose?: Purpose,
): LogRecord[] {
  const records: LogRecord[] = [];
  lines.forEach((text, index) => {
    const stamp = (stamps?.[index] as LogRecord['stamp'] | undefined) ?? stampOf(text);
    if (Number.isNaN(stamp)) return;
    const line = firstLine + index;
    const byteOffset = offsets[index] ?? 0;
    const isRow = purpose === 'row';
    const segment = isRow ? undefined : parseLine(text);
    const trouble = isRow ? troubleOn(text) : segment;
    const level = trouble && levelOf(trouble);
    const fields = segment ? fieldsOf(segment) : {};
    const message = messageOf(text);
    const kind = 'packet';
    // No object spread: a busy second has thousands of records, and spreading would dominate the time.
    records.push(
      level
        ? { line, endLine: line, byteOffset, stamp, level, kind, message, fields }
        : {
            line,
            endLine: line,
            byteOffset,
            stamp,
            detail: trouble !== undefined,
            kind,
            message,
            fields,
          },
    );
  });
  return records;
}

/** The properties that determine a segment's level. */
type TroubleSigns = Pick<SegmentLine, 'flags' | 'window' | 'isRetransmission'>;

/** Parses only as much of a line as a list row needs. */
function troubleOn(text: string): TroubleSigns | undefined {
  const match = SEGMENT.exec(text);
  return match
    ? { flags: match[3] ?? '', window: Number(match[5]), isRetransmission: match[6] !== undefined }
    : undefined;
}

/** Returns the line without its time, and with runs of spaces collapsed. */
const messageOf = (text: string): string =>
  text
    .slice(text.indexOf(' ') + 1)
    .trimEnd()
    .replace(/ {2,}/g, ' ');

/** Returns WARN for trouble, INFO for the start or end of a connection, and undefined for other segments. */
function levelOf({ flags, window, isRetransmission }: TroubleSigns): Level | undefined {
  if (isRetransmission || flags.includes('R') || window === 0) return 'WARN';
  return /[SF]/.test(flags) ? 'INFO' : undefined;
}

function fieldsOf(line: SegmentLine): Fields {
  const fields: Record<string, FieldValue> = {
    from: line.from,
    to: line.to,
    flags: flagNames(line.flags).join(','),
    bytes: line.length,
    window: line.window,
  };
  if (line.isRetransmission) fields['retransmission'] = true;
  if (line.message !== undefined) fields['packet'] = line.message;
  if (line.zxid !== undefined) fields['zxid'] = line.zxid;
  if (line.session !== undefined) fields['sessionId'] = line.session;
  return fields;
}

/** Expands flags to their names: `S.` gives `SYN`, `ACK`. */
export const flagNames = (flags: string): string[] =>
  FLAGS.filter(([letter]) => flags !== 'none' && flags.includes(letter)).map(([, name]) => name);

/**
 * Matches a segment's addresses, flags, length, window and retransmission mark. The rest is not parsed,
 * because a query reads tens of thousands of lines.
 */
const SEGMENT = /^\S+ (\S+) +> (\S+) +\[([^\]]+)\] +length (\d+) +win (\d+)( +retransmission)?/;

/**
 * Parses the segment on a line, for queries about its connection. Undefined for the second copy of a packet
 * that was captured twice.
 */
export function segmentOn(text: string): TcpSegment | undefined {
  const match = SEGMENT.exec(text);
  if (!match || text.includes(' duplicate', match[0].length)) return undefined;
  const [, from = '', to = '', flags = '', length, window, retransmission] = match;
  const isReset = flags.includes('R');
  return {
    from,
    to,
    bytes: Number(length),
    // A reset always has window 0, which does not mean a full buffer.
    hasZeroWindow: window === '0' && !isReset,
    isRetransmission: retransmission !== undefined,
    opens: flags.includes('S'),
    ends: endingFlagIn(flags),
  };
}

function endingFlagIn(flags: string): TcpSegment['ends'] {
  if (flags.includes('R')) return 'RST';
  return flags.includes('F') ? 'FIN' : undefined;
}
