import type { LogFile } from '../../files/logFile.ts';
import { LF } from '../../log/ascii.ts';
import type { HeaderFinder } from '../../log/format.ts';
import type { Span } from '../../log/instant.ts';
import { DAY_MS, ZONE_STEP_MS } from '../../protocol/units.ts';
import { type ByteSource, bytesAt } from '../../reading/source/byteSource.ts';
import { byteOrderMark } from '../../reading/text/lines.ts';
import { endOf, lastWordOf, type LineKey, lineKeyOf } from './lineKey.ts';

/** Longer lines are compared by their start. */
const MAX_LINE_BYTES = 1 << 20;

/** The lines that begin in a range of bytes. They are parsed on demand. */
export class Block {
  readonly lines: string[] = [];
  /** The offset of each line, and of the end of the last. */
  readonly offsets: number[] = [];
  /** Whether the last line has no line end, and so may be cut short. */
  readonly isCut: boolean;
  readonly #log: LogFile;
  readonly #bytes: Buffer;
  readonly #from: number;
  readonly #finder: HeaderFinder;
  readonly #keys: (LineKey | null)[] = [];
  readonly #indexes: Partial<Record<Property, Map<string | undefined, number>>> = {};
  /** The lines that are not yet in the index of keys, by their end. Lines of JSON are under ''. */
  #unindexed: Map<string, number[]> | undefined;

  private constructor(log: LogFile, bytes: Buffer, from: number, range: Span) {
    [this.#log, this.#bytes, this.#from, this.#finder] = [log, bytes, from, log.dialect.headerFinder()];
    const text = bytes.toString('latin1');
    let start = range.from === 0 ? 0 : text.indexOf('\n') + 1 || text.length;
    for (let end; start < text.length && from + start < range.to; start = end) {
      end = text.indexOf('\n', start) + 1 || text.length;
      this.lines.push(text.slice(start + byteOrderMark(bytes, start, end), end).trimEnd());
      this.offsets.push(from + start);
    }
    this.offsets.push(from + start);
    this.isCut = bytes[start - 1] !== LF;
  }

  /** Rejects with an I/O error. */
  static async read(log: LogFile, source: ByteSource, range: Span): Promise<Block> {
    const from = Math.max(0, Math.min(source.size, range.from) - 1);
    const length = range.to - from;
    for (let extra = 1 << 10; ; extra *= 32) {
      const bytes = await bytesAt(source, from, length + extra);
      const isInLine = range.from > 0 && !bytes.subarray(0, length).includes(LF);
      if (
        isInLine ||
        bytes.length < length + extra ||
        bytes.includes(LF, length - 1) ||
        extra >= MAX_LINE_BYTES
      )
        return new Block(log, bytes, from, range);
    }
  }

  /** Identifies a line. Undefined unless a dated record of this log begins there. */
  keyAt(index: number): LineKey | undefined {
    if (this.#keys[index] === undefined) {
      const line = this.lines[index] ?? '';
      const offset = (this.offsets[index] ?? 0) - this.#from;
      const start = offset + byteOrderMark(this.#bytes, offset, this.#bytes.length);
      const stamp = line === '' ? NaN : this.#finder.stampAt(this.#bytes, start, start + line.length);
      this.#keys[index] = Number.isFinite(stamp) ? lineKeyOf(line, stamp) : null;
    }
    return this.#keys[index] ?? undefined;
  }

  /** Returns what a line is looked up by. */
  valueAt(index: number, property: Property): string | undefined {
    const line = this.lines[index] ?? '';
    if (property === 'word') return lastWordOf(line);
    const key = this.keyAt(index)?.key;
    if (property === 'key' || key === undefined) return key;
    const { dialect } = this.#log;
    const [record] = dialect.read({ firstLine: 0, lines: [line], offsets: [0] }, dialect.memory?.(), 'row');
    return record && `${record.stamp % ZONE_STEP_MS} ${record.message}`;
  }

  /** Finds the first line with a value. */
  indexOf(value: string | undefined, property: Property): number | undefined {
    if (value === undefined) return undefined;
    const isNew = !this.#indexes[property];
    const firstLines = (this.#indexes[property] ??= new Map<string | undefined, number>());
    for (const index of property === 'key' ? this.#takeLinesLike(value) : isNew ? this.lines.keys() : []) {
      const own = this.valueAt(index, property);
      firstLines.set(own, Math.min(index, firstLines.get(own) ?? index));
    }
    return firstLines.get(value);
  }

  /** Returns the lines that may have a key, each only once. Most blocks are asked for a few keys. */
  #takeLinesLike(key: string): number[] {
    const unindexed = (this.#unindexed ??= Map.groupBy(this.lines.keys(), (index) => {
      const line = this.lines[index] ?? '';
      return line.startsWith('{') || line.endsWith('}') ? '' : endOf(line);
    }));
    // A syslog line without a text ends with its header.
    return (key.endsWith(' ') ? [...unindexed.keys()] : ['', endOf(key)]).flatMap((end) => {
      const lines = unindexed.get(end) ?? [];
      unindexed.delete(end);
      return lines;
    });
  }
}

/** `message` is the parsed time and message, which stay the same in another layout. `word` is the last word. */
export type Property = 'key' | 'message' | 'word';

/** A line in the block with this number. */
export interface Position {
  readonly block: Block;
  readonly number: number;
  index: number;
}

/** Where a log's dated lines are. */
export interface Extent {
  readonly log: LogFile;
  /** From the first dated line to the end of the text. */
  readonly bytes: Span;
  /** The earliest and the latest written time among the sampled lines. */
  readonly span: Span;
  readonly isSyslog: boolean;
}

/** Moves a written time into the year that a log without years has for that day. */
export function timeIn({ log, span }: Pick<Extent, 'log' | 'span'>, at: number): number {
  if (!log.dialect.isYearless) return at;
  const year = new Date(span.from - DAY_MS).getUTCFullYear();
  const moved = new Date(at).setUTCFullYear(year);
  return moved < span.from - DAY_MS ? new Date(at).setUTCFullYear(year + 1) : moved;
}

/** How many bytes are searched for a line among those of one second, and for any dated line. */
const MAX_SEARCHED_BYTES = 512 << 10;
const MAX_KEPT_BLOCKS = 20;

/** Finds lines in a log by bisecting its blocks. The methods reject with an I/O error. */
export class LogLines {
  readonly extent: Extent;
  readonly count: number;
  readonly blockBytes: number;
  readonly #blocks = new Map<number, Block>();
  readonly #starts = new Map<number, number>();

  constructor(extent: Extent, blockBytes: number) {
    [this.extent, this.blockBytes] = [extent, blockBytes];
    this.count = Math.ceil((extent.bytes.to - extent.bytes.from) / blockBytes);
  }

  async block(number: number): Promise<Block> {
    const { log, bytes } = this.extent;
    const from = bytes.from + number * this.blockBytes;
    const range = { from, to: Math.min(bytes.to, from + this.blockBytes) };
    const block = this.#blocks.get(number) ?? (await log.read((source) => Block.read(log, source, range)));
    this.#blocks.set(number, block);
    if (this.#blocks.size > MAX_KEPT_BLOCKS) this.#blocks.delete(this.#blocks.keys().next().value ?? 0);
    return block;
  }

  /** Finds the last block that begins before a written time, or else the first. */
  async blockBefore(at: number): Promise<number> {
    let low = 0;
    let high = this.count - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if ((await this.#startOf(middle)) < timeIn(this.extent, at)) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** Finds a line that was written at this time. */
  async find(at: number, value: string | undefined, property: Property): Promise<Position | undefined> {
    const first = await this.blockBefore(at);
    for (let number = first; number < this.#searchEnd(first); number++) {
      // Threads write their lines slightly out of order.
      if (number > first && (await this.#startOf(number)) > timeIn(this.extent, at) + 1000) break;
      const block = await this.block(number);
      const index = block.indexOf(value, property);
      if (index !== undefined) return { block, number, index };
    }
    return undefined;
  }

  #searchEnd(first: number): number {
    return Math.min(this.count, first + MAX_SEARCHED_BYTES / this.blockBytes);
  }

  async #startOf(first: number): Promise<number> {
    let start = this.#starts.get(first);
    for (let number = first; start === undefined && number < this.#searchEnd(first); number++) {
      const block = await this.block(number);
      const key = block.keyAt(block.lines.findIndex((_, index) => block.keyAt(index)));
      start = key && timeIn(this.extent, key.at);
    }
    this.#starts.set(first, start ?? Infinity);
    return start ?? Infinity;
  }
}
