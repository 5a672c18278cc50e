// Gives the search for clients what a program printed, without a collector's wrapping and other programs' lines.
import { LF } from '../log/ascii.ts';
import type { Dialect, HeaderFinder } from '../log/format.ts';
import {
  readSyslogLine,
  syslogEntriesIn,
  type SyslogLine,
  syslogMessage,
  withTabs,
} from '../log/syslogHeader.ts';
import type { UnwrappedLine } from '../log/wrapping.ts';
import { type ByteSource, bytesAt } from '../reading/source/byteSource.ts';
import { decodeLines } from '../reading/text/encodings.ts';

/** How many bytes are read for a line and those below it. */
export const MAX_BYTES = 4_096;
/** An exception begins within this many bytes below its message. */
const MAX_BLANK_BYTES = 256;
/** How many bytes of other programs may interrupt a record. */
const MAX_INTERLEAVED_BYTES = 256 << 10;
export const LEADING_TIME = /^.{0,40}\d\d:\d\d:\d\d/;

/** Some unwrapped lines of one program. */
export interface OwnText {
  readonly text: string;
  /** For each of them, how many lines of the file it is below the first. */
  readonly distances: readonly number[];
  /** False if the bytes ended first. */
  readonly isComplete: boolean;
}

/** Converts a number of a program's own lines to lines of its file. */
export const distanceIn = (own: OwnText | undefined, lines: number): number =>
  own ? (own.distances[lines] ?? 0) : lines;

/** A line as the reader of clients takes it. */
export interface PrintedLine {
  readonly text: string;
  readonly entry: SyslogLine | undefined;
  readonly own: OwnText | undefined;
  /** What follows it, as bytes and as text. */
  readonly rest: Buffer;
  readonly below: () => string;
  readonly linesToException: () => number;
}

/** Unwraps a line in the log of a whole host, whose dialect keeps the headers. */
function withoutSyslogHeader(line: string): Pick<UnwrappedLine, 'text' | 'source'> {
  const parts = readSyslogLine(line);
  return parts
    ? { text: withTabs(parts.text), source: `${parts.host} ${parts.tag}` }
    : { text: line, source: '' };
}

/** Reads the lines of one log in a file. */
export class OwnLines {
  readonly #source: ByteSource;
  readonly #prefix: Dialect['prefix'];
  readonly #finder: HeaderFinder;
  readonly #unwrap: typeof withoutSyslogHeader;

  constructor(source: ByteSource, dialect: Dialect) {
    this.#source = source;
    this.#prefix = dialect.prefix;
    this.#finder = dialect.headerFinder();
    this.#unwrap = dialect.unwrap ?? withoutSyslogHeader;
  }

  /** Whether a chunk shows that the line at `from` is another log's. */
  isOtherAt(chunk: Buffer, from: number): boolean {
    if (from < 0 || !this.#finder.isFromOtherLog) return false;
    if (this.#prefix?.isAt(chunk, from) === false) return true;
    const end = chunk.indexOf(LF, from);
    return end >= 0 && this.#finder.isFromOtherLog(chunk, from, end);
  }

  /** Returns a record with the first line of the next. Undefined unless the chunk has all of that. */
  recordIn(chunk: Buffer, from: number): OwnText | undefined {
    const own = from < 0 ? undefined : this.#textAt(chunk, from, true);
    return own?.isComplete ? own : undefined;
  }

  /** Reads such a record, or else {@link MAX_BYTES} of records. Rejects with an I/O error. */
  async read(offset: number, isOneRecord: boolean): Promise<OwnText> {
    return this.#textAt(await bytesAt(this.#source, offset, MAX_INTERLEAVED_BYTES), 0, isOneRecord);
  }

  /** Describes the line `raw`, with which `bytes` begin. `exported` are its entries in `journalctl -o export`. */
  printed(
    raw: string,
    bytes: Buffer,
    record: OwnText | undefined,
    exported: readonly SyslogLine[] | undefined,
  ): PrintedLine {
    const entry = exported?.[0] ?? readSyslogLine(raw);
    const own = record ?? (entry && !exported ? this.#textAt(bytes, 0, true) : undefined);
    const all = own ? Buffer.from(own.text) : bytes;
    const end = lineEnd(all, 0);
    const rest = all.subarray(end + 1);
    // A collector may have put a whole stack trace into one record of JSON.
    const isJoined = own && raw.endsWith('}') && this.#unwrap(raw).text.includes('\n');
    const first = own && !isJoined ? all.toString('utf8', 0, end).trimEnd() : raw;
    return {
      text: entry ? syslogMessage(entry) : first,
      entry,
      own,
      rest,
      below: () => (exported ? textsBelow(exported) : textOf(rest, 0, rest.length)),
      linesToException: () => (isJoined ? 0 : linesToException(rest, exported !== undefined)),
    };
  }

  #textAt(bytes: Buffer, from: number, isOneRecord: boolean): OwnText {
    const distances: number[] = [];
    let text = '';
    let writer: string | undefined;
    for (let start = from, end: number, distance = 0; start < bytes.length; start = end + 1, distance++) {
      end = lineEnd(bytes, start);
      if (this.#finder.isFromOtherLog?.(bytes, start, end)) continue;
      const { text: own, source } = this.#unwrap(textOf(bytes, start, end).trimEnd());
      writer ??= source;
      if (source !== writer && source !== '') continue;
      text += `${own}\n`;
      distances.push(distance);
      const isLast = text.length >= MAX_BYTES || (isOneRecord && distance > 0 && LEADING_TIME.test(own));
      if (isLast) return { text, distances, isComplete: end < bytes.length };
    }
    return { text, distances, isComplete: false };
  }
}

/** Counts the lines from a message to its exception, which is the first text in `below`. */
function linesToException(below: Buffer, isExported: boolean): number {
  const text = below.toString('latin1', 0, isExported ? below.length : MAX_BLANK_BYTES);
  return text.slice(0, text.search(isExported ? /^MESSAGE=/m : /\S/)).split('\n').length;
}

/** Reads some entries of `journalctl -o export`, from the one that has a field at `offset`. */
export async function exportedEntriesAt(source: ByteSource, offset: number): Promise<SyslogLine[]> {
  const from = Math.max(0, offset - MAX_BYTES);
  const bytes = await bytesAt(source, from, 3 * MAX_BYTES);
  return syslogEntriesIn(bytes.toString('utf8', Math.max(0, bytes.lastIndexOf('\n\n', offset - from))));
}

/** Returns what the writer of the first entry printed directly below it, up to its next timestamp. */
function textsBelow([writer, ...entries]: readonly SyslogLine[]): string {
  let below = '';
  for (const { host, tag, text } of entries) {
    if (host !== writer?.host || tag !== writer.tag || LEADING_TIME.test(text)) break;
    below += `${withTabs(text)}\n`;
  }
  return below;
}

/** Decodes some lines. At the end of the buffer, a character may be cut, which would look like another encoding. */
export function textOf(bytes: Buffer, start: number, end: number): string {
  let whole = end;
  while (end === bytes.length && whole > start && (bytes[whole - 1] ?? 0) > MAX_ASCII) whole--;
  return decodeLines(bytes.subarray(start, whole)) + bytes.toString('utf8', whole, end);
}

const MAX_ASCII = 0x7f;

export function lineEnd(bytes: Uint8Array, from: number): number {
  const lineFeed = bytes.indexOf(LF, from);
  return lineFeed < 0 ? bytes.length : lineFeed;
}
