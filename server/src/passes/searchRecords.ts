import { CR, LF, TAB } from '../log/ascii.ts';
import { cached } from '../log/cached.ts';
import type { Dialect, Section } from '../log/format.ts';
import { type Stamp, stamp } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import { REPLACEMENT_CHARACTER } from '../reading/records/block.ts';
import { type BufferedBytes, type FoundLine, findText } from '../reading/search/findText.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { lineDecoder } from '../reading/text/encodings.ts';
import { byteOrderMark, lineEnd } from '../reading/text/lines.ts';
import { withoutColours } from '../reading/text/withoutColours.ts';
import { type TaskControl, yieldToOthers } from '../reading/yielder.ts';

/** Which lines of a log to find. */
export interface WantedLines {
  /** ASCII texts. Each wanted line contains one. */
  readonly texts: readonly string[];
  /** How many lines after the header line its record also needs. */
  readonly continuationLines: number;
  /**
   * The byte at which to start, and the 0-based number of the line that begins there. If `line` is omitted,
   * `byte` may be in the middle of a line, which then counts as line 0.
   */
  readonly from?: { readonly byte: number; readonly line?: number };
  /** Where to stop. No text that starts there or later is found. */
  readonly to?: number;
  /**
   * Whether `texts[index]` may also occur below a record's header line, as in a stack trace. For such a match,
   * `visit` gets the header line.
   */
  readonly isInTrace?: (index: number) => boolean;
}

/**
 * Finds lines by texts, in order, and decodes only the records that `visit` asks for. `visit` gets the same
 * object for each line, and can return false to end the search soon. Returns the byte and line where the
 * search ended. Rejects with the signal's reason or an I/O error.
 */
export async function searchRecords(
  file: ByteSource,
  dialect: Dialect,
  wanted: WantedLines,
  visit: (found: FoundHeader) => unknown,
  control: TaskControl = {},
): Promise<{ readonly byte: number; readonly line: number }> {
  const { texts, continuationLines, from = { byte: 0, line: 0 }, to = file.size, isInTrace } = wanted;
  const { byte, line: firstLine } = from;
  const source = dialect.isColoured ? withoutColours(file) : file;
  const found = new FoundHeader(source, dialect, continuationLines);
  let lastLine = -1;
  let visited = 0;
  const { to: end, lineEnds } = await findText(
    source,
    needlesOf(texts),
    async (lines, around) => {
      let isWanted = true;
      for (const hit of lines) {
        // A line longer than a chunk comes in parts.
        if (hit.line === lastLine) continue;
        lastLine = hit.line;
        if (!found.moveTo(hit, (firstLine ?? 0) + hit.line, around)) await found.load();
        if (
          isInTrace &&
          hit.needles.some(isInTrace) &&
          Number.isNaN(found.stamp()) &&
          !(await found.moveToHeader(byte))
        )
          continue;
        if (visit(found) === false) isWanted = false;
        if (++visited % LINES_PER_YIELD === 0) await yieldToOthers();
      }
      return isWanted;
    },
    control,
    { from: byte, to, omitsBytes: true, ...(firstLine !== undefined && { beginsLine: true }) },
  );
  return { byte: end, line: (firstLine ?? 0) + lineEnds };
}

/** The same array of texts gives the same needles, for which a search need not be prepared again. */
const needlesOf = cached((texts: readonly string[]): Uint8Array[] =>
  texts.map((text) => encoder.encode(text)),
);

/** How many bytes of a record are examined. */
const MAX_RECORD_BYTES = 16 << 10;
/** How many lines are visited between yields: a few milliseconds. */
const LINES_PER_YIELD = 200;

/**
 * How many records per text are cached to recognise repeats. A message has only a few kinds of exceptions.
 */
const MAX_CACHED = 4;
/** The length of the timestamp, if headers have a fixed shape. */
const STAMP_BYTES = 23;

/** A cached record, with the bytes of its lines after the timestamp. */
interface CachedRecord {
  readonly record: LogRecord;
  readonly bytes: Uint8Array;
  /** Whether another record starts directly after them. */
  readonly endsAtNextRecord: boolean;
}

/** A cursor on a line that contains one or more of the search texts. */
export class FoundHeader {
  /** 0-based. */
  line = 0;
  /** The byte offset in the log at which the line begins. */
  offset = 0;
  /** The texts on it, as indices, in order. */
  texts: readonly number[] = [];
  readonly #source: ByteSource;
  readonly #dialect: Dialect;
  readonly #continuationLines: number;
  /** The last few records for each text. Logs repeat many messages. */
  readonly #recent = new Map<number, CachedRecord[]>();
  #bytes: Uint8Array = new Uint8Array(0);
  #bufferOffset = 0;
  /** Decodes the lines that are not UTF-8. It is made once for each buffer that has one. */
  #codePage: { readonly offset: number; readonly decode: (line: Uint8Array) => string } | undefined;
  #loaded: BufferedBytes | undefined;

  constructor(source: ByteSource, dialect: Dialect, continuationLines: number) {
    this.#source = source;
    this.#dialect = dialect;
    this.#continuationLines = continuationLines;
  }

  /**
   * Moves to another line. Returns whether its record is in the buffered bytes. If not, it must be loaded.
   */
  moveTo({ offset, needles }: FoundLine, line: number, { bytes, offset: from }: BufferedBytes): boolean {
    this.line = line;
    this.offset = offset;
    this.texts = needles;
    const loaded = this.#loaded;
    return (
      this.#setBuffer(bytes, from) || (loaded !== undefined && this.#setBuffer(loaded.bytes, loaded.offset))
    );
  }

  #setBuffer(bytes: Uint8Array, from: number): boolean {
    const { offset } = this;
    this.#bytes = bytes;
    this.#bufferOffset = from;
    return offset >= from && Math.min(this.#source.size, offset + MAX_RECORD_BYTES) <= from + bytes.length;
  }

  /**
   * Moves from a later line of a record to its header line. Returns false if none is near, at or after the
   * byte `first`.
   */
  async moveToHeader(first: number): Promise<boolean> {
    const limit = Math.max(first, this.offset - MAX_RECORD_BYTES);
    if (this.#bufferOffset > limit) await this.load(limit);
    while (this.offset > limit) {
      const end = this.offset - this.#bufferOffset - 1;
      const lineFeed = end > 0 ? this.#bytes.lastIndexOf(LF, end - 1) : -1;
      this.offset = this.#bufferOffset + lineFeed + 1;
      this.line--;
      if (this.offset >= limit && !Number.isNaN(this.stamp())) return true;
    }
    return false;
  }

  /** Reads the bytes of the record, and enough for the next few. */
  async load(from = this.offset): Promise<void> {
    const bytes = new Uint8Array(Math.min(this.#source.size, this.offset + 2 * MAX_RECORD_BYTES) - from);
    this.#bytes = bytes.subarray(0, await this.#source.read(bytes, from));
    this.#bufferOffset = from;
    this.#loaded = { bytes: this.#bytes, offset: from };
  }

  /** Returns the line's timestamp. NaN if it does not start a record. */
  stamp(): Stamp {
    const start = this.offset - this.#bufferOffset;
    const lineFeed = this.#bytes.indexOf(LF, start);
    const end = lineFeed < 0 ? this.#bytes.length : lineFeed;
    const textStart = start + byteOrderMark(this.#bytes, start, end);
    return stamp(this.#dialect.headerFinder(this.line).stampAt(this.#bytes, textStart, end));
  }

  /** Whether a server began a record on this line in another layout. Ask only if it has no {@link stamp}. */
  isUnparsedHeader(): boolean {
    const start = this.offset - this.#bufferOffset;
    const end = lineEnd(this.#bytes, start);
    if (this.#dialect.headerFinder(this.line).isFromOtherLog?.(this.#bytes, start, end)) return false;
    return this.#dialect.catalogue?.writerOfHeader(this.#bytes.subarray(start, end)) === 'server';
  }

  /** Decodes the record that starts on this line, if there is one. */
  record(): LogRecord | undefined {
    const position = this.offset - this.#bufferOffset;
    const [text = -1] = this.texts;
    const recent = this.#recent.get(text) ?? [];
    for (const cachedRecord of recent)
      if (this.#isRepeatOf(cachedRecord, position)) return this.#copyToThisLine(cachedRecord.record);
    const section = this.#linesAt(position, this.line);
    const [record] = this.#dialect.read(section, undefined, 'table');
    if (record?.line !== this.line) return undefined;
    if (this.#dialect.headerShape && !this.#dialect.restamp)
      this.#recent.set(text, [
        {
          record,
          bytes: this.#bytes.slice(position + STAMP_BYTES, section.end),
          endsAtNextRecord: section.lines.length <= this.#continuationLines,
        },
        ...recent.slice(0, MAX_CACHED - 1),
      ]);
    return record;
  }

  /** Copies a cached record to this line. */
  #copyToThisLine(record: LogRecord): LogRecord {
    // Assigning to a copy is faster than overriding in the object literal.
    const copy: { -readonly [Key in keyof LogRecord]: LogRecord[Key] } = { ...record };
    copy.line = this.line;
    copy.endLine += this.line - record.line;
    copy.byteOffset = this.offset;
    copy.stamp = this.stamp();
    return copy;
  }

  /** Whether the lines at `position` equal a cached record's, apart from the timestamp. */
  #isRepeatOf({ bytes, endsAtNextRecord }: CachedRecord, position: number): boolean {
    const end = position + STAMP_BYTES + bytes.length;
    if (this.#bytes[end - 2] !== bytes[bytes.length - 2]) return false;
    if (Buffer.compare(this.#bytes.subarray(position + STAMP_BYTES, end), bytes) !== 0) return false;
    return (
      !endsAtNextRecord ||
      !Number.isNaN(this.#dialect.headerFinder().stampAt(this.#bytes, end, this.#bytes.length))
    );
  }

  /** The lines of the record that begins at `position`, as many as are needed, and where they end. */
  #linesAt(position: number, line: number): Section & { readonly end: number } {
    const bytes = this.#bytes;
    const lines: string[] = [];
    const offsets: number[] = [];
    const finder = this.#dialect.headerFinder(line);
    const stamps: number[] = [];
    const limit = Math.min(bytes.length, position + MAX_RECORD_BYTES);
    let start = position;
    for (let lineCount = 0; start < limit && lineCount <= this.#continuationLines;) {
      const lineFeed = bytes.indexOf(LF, start);
      const next = lineFeed < 0 || lineFeed > limit ? limit : lineFeed;
      const end = next > start && bytes[next - 1] === CR ? next - 1 : next;
      // In a file that several servers share, another server's lines may interrupt the record. They do not count.
      if (finder.isFromOtherLog?.(bytes, start, end) !== true) lineCount++;
      else if (lineCount === 0) break;
      // Stack frames are not needed.
      const isFrame = lineCount > 1 && bytes[start] === TAB && this.#dialect.headerShape;
      const at = isFrame ? NaN : finder.stampAt(bytes, start + byteOrderMark(bytes, start, end), end);
      const isNextRecord = stamps.length > 0 && !Number.isNaN(at);
      if (isNextRecord) break;
      stamps.push(at);
      lines.push(isFrame ? '' : this.#decode(bytes.subarray(start, end)));
      offsets.push(this.#bufferOffset + start);
      start = next + 1;
    }
    // With the timestamps, a dialect whose headers have a fixed shape need not parse them again.
    return { firstLine: line, lines, offsets, end: start, ...(this.#dialect.headerShape && { stamps }) };
  }

  #decode(line: Uint8Array): string {
    const text = decoder.decode(line);
    if (!text.includes(REPLACEMENT_CHARACTER)) return text;
    if (this.#codePage?.offset !== this.#bufferOffset)
      this.#codePage = { offset: this.#bufferOffset, decode: lineDecoder(this.#bytes) };
    return this.#codePage.decode(line);
  }
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
