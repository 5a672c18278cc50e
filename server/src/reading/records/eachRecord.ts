import { CR, LF } from '../../log/ascii.ts';
import type { Dialect } from '../../log/format.ts';
import type { LogRecord } from '../../log/record.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { byteOrderMark, countEmptyLines, MAX_LINE_BYTES } from '../text/lines.ts';
import { REPLACEMENT_CHARACTER, sectionOf } from './block.ts';

/** A batch of records ends at the first header line after this many bytes. */
const BATCH_BYTES = 256 * 1024;
/** The maximum size of records with one timestamp that are kept in the same batch. */
const MAX_SAME_STAMP_BYTES = 4 << 20;

/**
 * Reads all records of a byte stream in file order, in batches, with constant memory. The stream starts at
 * the 0-based line `firstLine` of its file. A batch ends at the first header line after `batchBytes`. Rejects
 * with the signal's reason or the stream's error.
 */
export async function* eachRecord(
  chunks: AsyncIterable<Uint8Array>,
  dialect: Dialect,
  signal?: AbortSignal,
  firstLine = 0,
  batchBytes = BATCH_BYTES,
): AsyncGenerator<LogRecord[]> {
  let batch: Batch | undefined;
  let emptyLines = 0;
  for await (const chunk of chunks) {
    signal?.throwIfAborted();
    const skipped = batch ? 0 : countEmptyLines(chunk);
    emptyLines += skipped;
    if (skipped === chunk.length) continue;
    batch ??= new Batch(dialect, { line: firstLine + emptyLines, offset: emptyLines }, batchBytes);
    batch.add(chunk.subarray(skipped));
    for (let records = batch.takeFull(); records; records = batch.takeFull()) yield records;
  }
  yield batch?.takeRest() ?? [];
}

/** Small enough that the garbage collector frees chunks soon. */
const CHUNK_BYTES = 256 * 1024;

/** Reads a source in chunks of 256 KiB, or another size. */
export async function* chunksOf(source: ByteSource, chunkBytes = CHUNK_BYTES): AsyncGenerator<Uint8Array> {
  for (let position = 0; position < source.size;) {
    const chunk = new Uint8Array(Math.min(chunkBytes, source.size - position));
    const read = await source.read(chunk, position);
    if (read === 0) return;
    position += read;
    yield chunk.subarray(0, read);
  }
}

/** Collects bytes until they are decoded to records. */
class Batch {
  readonly #dialect: Dialect;
  readonly #finder;
  readonly #memory: object | undefined;
  readonly #batchBytes: number;
  /** How many context lines before and after the batch are decoded with it. */
  readonly #contextLines: number;
  /** The first `#filled` of these bytes are the batch. `#endOffset` is the file offset of their end. */
  #bytes: Uint8Array;
  #filled = 0;
  #endOffset: number;
  #line: number;
  /** For each line that the finder has seen: its start in the batch, its file offset, and its timestamp. */
  #starts: number[] = [];
  #offsets: number[] = [];
  #stamps: number[] = [];
  /** `#scanned` is the total length of those lines. There is no line feed between it and `#searched`. */
  #scanned = 0;
  #searched = 0;
  /** Where the next line begins in the file. */
  #nextLineOffset: number;
  /** The first line whose records were not returned yet, and the first line of the next batch, if known. */
  #batchStart = 0;
  #nextBatchStart: number | undefined;
  /** The timestamp of the last record seen. */
  #lastStamp = NaN;

  constructor(
    dialect: Dialect,
    start: { readonly line: number; readonly offset: number },
    batchBytes: number,
  ) {
    this.#dialect = dialect;
    this.#batchBytes = batchBytes;
    this.#contextLines = dialect.linesAround ?? 0;
    this.#bytes = new Uint8Array(4 * batchBytes);
    this.#line = start.line;
    this.#endOffset = start.offset;
    this.#nextLineOffset = start.offset;
    this.#finder = dialect.headerFinder(start.line);
    this.#memory = dialect.memory?.();
  }

  /** Adds the next bytes. Call it when {@link takeFull} has found no more line ends. */
  add(bytes: Uint8Array): void {
    this.#endOffset += bytes.length;
    const isTooLong = this.#filled - this.#scanned >= MAX_LINE_BYTES;
    const lineFeed = isTooLong ? bytes.indexOf(LF) : 0;
    const chunk = lineFeed < 0 ? bytes.subarray(bytes.length) : bytes.subarray(lineFeed);
    const filled = this.#filled + chunk.length;
    if (filled > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(filled, 2 * this.#bytes.length));
      larger.set(this.#bytes.subarray(0, this.#filled));
      this.#bytes = larger;
    }
    this.#bytes.set(chunk, this.#filled);
    this.#filled = filled;
  }

  /** Decodes a full batch; undefined until there is one. */
  takeFull(): LogRecord[] | undefined {
    const filled = this.#bytes.subarray(0, this.#filled);
    for (;;) {
      const lineFeed = filled.indexOf(LF, this.#searched);
      if (lineFeed < 0) {
        this.#searched = this.#filled;
        return undefined;
      }
      const start = this.#scanned;
      const stamp = this.#addLine(start, lineFeed, lineFeed + 1);
      const size = start - (this.#starts[this.#batchStart] ?? 0);
      const isFull =
        size >= this.#batchBytes && !(size < MAX_SAME_STAMP_BYTES && this.#belongsWithPrevious(stamp));
      if (isFull && !Number.isNaN(stamp)) this.#nextBatchStart ??= this.#starts.length - 1;
      if (!Number.isNaN(stamp)) this.#lastStamp = stamp;
      if (
        this.#nextBatchStart === undefined ||
        this.#starts.length - this.#nextBatchStart <= this.#contextLines
      )
        continue;
      const records = this.#recordsUpTo(this.#nextBatchStart, this.#nextBatchStart + this.#contextLines);
      this.#forgetBefore(this.#nextBatchStart);
      return records;
    }
  }

  /**
   * Whether a record must stay in the same batch as the previous one. A dialect with memory, such as
   * tcpmon's, compares each second's samples with the previous second's.
   */
  #belongsWithPrevious(stamp: number): boolean {
    return this.#memory !== undefined && stamp === this.#lastStamp;
  }

  takeRest(): LogRecord[] {
    if (this.#scanned < this.#filled) this.#addLine(this.#scanned, this.#filled, this.#filled);
    return this.#recordsUpTo(this.#starts.length, this.#starts.length);
  }

  /** Finds the timestamp of the line `[start, lineFeed)`. The next line starts at `next`. */
  #addLine(start: number, lineFeed: number, next: number): number {
    const textStart = start + byteOrderMark(this.#bytes, start, lineFeed);
    const end = lineFeed > textStart && this.#bytes[lineFeed - 1] === CR ? lineFeed - 1 : lineFeed;
    const stamp = this.#finder.stampAt(this.#bytes, textStart, end);
    this.#starts.push(start);
    this.#offsets.push(this.#nextLineOffset);
    this.#stamps.push(stamp);
    this.#nextLineOffset = this.#endOffset - (this.#filled - next);
    this.#scanned = next;
    this.#searched = next;
    return stamp;
  }

  /**
   * Returns the records that start on the lines `[#batchStart, next)`, decoded with all lines seen up to
   * `end`.
   */
  #recordsUpTo(next: number, end: number): LogRecord[] {
    const starts = this.#starts.slice(0, end);
    const lines = linesOf(this.#bytes.subarray(0, this.#starts[end] ?? this.#scanned), starts);
    const offsets = this.#offsets.slice(0, end);
    const stamps = this.#stamps.slice(0, end);
    const section = { firstLine: this.#line, lines, offsets, stamps };
    const records = this.#dialect.read(section, this.#memory);
    if (this.#contextLines === 0) return records;
    const from = this.#line + this.#batchStart;
    const to = this.#line + next;
    return records.filter(({ line }) => line >= from && line < to);
  }

  /** Drops the lines before `next`, except for its context lines, and starts the next batch there. */
  #forgetBefore(next: number): void {
    let kept = Math.max(0, next - this.#contextLines);
    while (Number.isNaN(this.#stamps[kept])) kept++;
    const bytes = this.#starts[kept] ?? 0;
    this.#bytes.copyWithin(0, bytes, this.#filled);
    this.#filled -= bytes;
    this.#scanned -= bytes;
    this.#searched = this.#scanned;
    this.#line += kept;
    this.#starts = this.#starts.slice(kept).map((start) => start - bytes);
    this.#offsets = this.#offsets.slice(kept);
    this.#stamps = this.#stamps.slice(kept);
    this.#batchStart = next - kept;
    this.#nextBatchStart = undefined;
  }
}

/** A longer batch is decoded line by line, since no string could hold it. */
const MAX_TEXT_BYTES = 1 << 28;

/** Decodes the lines that begin at `starts`, without line ends and byte order marks. */
function linesOf(bytes: Uint8Array, starts: readonly number[]): readonly string[] {
  const text = bytes.length > MAX_TEXT_BYTES ? undefined : decoder.decode(bytes);
  if (text === undefined || text.includes(REPLACEMENT_CHARACTER)) return sectionOf(bytes, 0, 0).lines;
  const lines: string[] = [];
  if (text.length === bytes.length) {
    // One column per byte, so the byte offsets also give the line starts.
    for (let index = 0; index < starts.length; index++) {
      const next = starts[index + 1];
      const lineFeed = next === undefined ? lineFeedBefore(text) : next - 1;
      lines.push(lineAt(text, starts[index] ?? 0, lineFeed));
    }
    return lines;
  }
  for (let start = 0; start < text.length;) {
    const lineFeed = text.indexOf('\n', start);
    const end = lineFeed < 0 ? text.length : lineFeed;
    lines.push(lineAt(text, start, end));
    start = end + 1;
  }
  return lines;
}

const lineFeedBefore = (text: string): number => (text.endsWith('\n') ? text.length - 1 : text.length);

function lineAt(text: string, start: number, lineFeed: number): string {
  const end = lineFeed > start && text.charCodeAt(lineFeed - 1) === CR ? lineFeed - 1 : lineFeed;
  return text.slice(text.charCodeAt(start) === BYTE_ORDER_MARK && start < end ? start + 1 : start, end);
}

const BYTE_ORDER_MARK = 0xfeff;
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
