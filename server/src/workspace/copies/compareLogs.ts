import { myidOn } from '../../files/serversInFile.ts';
import { printedText } from '../../files/logFile.ts';
import type { Span } from '../../log/instant.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import { Yielder } from '../../reading/yielder.ts';
import { type LineKey } from './lineKey.ts';
import { type Block, type Extent, LogLines, type Position, type Property, timeIn } from './logLines.ts';

/** Which records of one log are also in another. */
export interface Comparison {
  /** Their byte ranges, ascending. */
  readonly repeated: readonly Span[];
  /** How many different dated lines they have, up to {@link MANY_LINES}. */
  readonly sharedLines: number;
  /** Whether one of those states a myid. */
  readonly hasMyid: boolean;
  /** Whether the other log has the lines of all the time that both cover. */
  readonly isContained: boolean;
}

export const MANY_LINES = 10;
/** A log of up to this size is one block, so the order of its lines does not matter. */
export const MAX_SMALL_BYTES = 1 << 20;
const BLOCK_BYTES = 32 << 10;
/** The share of lines that may be missing. A syslog drops some under load. */
const MAX_MISSING = { file: 0.01, syslog: 0.05 };
/** With more lines missing at the end, two logs have diverged, as those of a cloned machine do. */
const MAX_MISSING_AT_END = 2;
/** Logs with the same bytes are compared at every so many blocks. */
const STRIDE = 32;
const TRACE_LINE = /^\s|Caused by|\wException\b/;

export const isSmall = ({ bytes }: Extent): boolean => bytes.to - bytes.from <= MAX_SMALL_BYTES;

export const linesOf = (extent: Extent): LogLines =>
  new LogLines(extent, isSmall(extent) ? MAX_SMALL_BYTES : BLOCK_BYTES);

/** Says what two logs are compared by. A server may write its console in another layout than its file. */
export const propertiesOf = ({ log: a }: Extent, { log: b }: Extent): readonly Exclude<Property, 'word'>[] =>
  a.dialect.catalogue && b.dialect.catalogue && a.dialect.name !== b.dialect.name
    ? ['key', 'message']
    : ['key'];

/**
 * Looks up each record of a log in another, with little memory. It gives up after `maxMissing` records that
 * the other lacks, unless they are rare. Rejects with an I/O error.
 */
export const compareLogs = (log: Extent, other: Extent, maxMissing = Infinity): Promise<Comparison> =>
  new Walk(linesOf(log), linesOf(other)).run(maxMissing);

class Walk {
  readonly #own: LogLines;
  readonly #other: LogLines;
  readonly #repeated: { from: number; to: number }[] = [];
  readonly #shared = new Set<string>();
  /** The programs of a syslog that wrote repeated lines. The lines of others are not expected. */
  readonly #tags = new Set<string | undefined>();
  /** The last line that was found. A copy usually goes on with the next one, which saves parsing both. */
  #cursor: Position | undefined;
  /** Whether the current record is repeated so far. */
  #isRepeat = false;
  #isInOtherLog = false;
  #found = 0;
  #missing = 0;
  #missingAtEnd = 0;
  /** Lines of the other log's first or last second. They are missing only if it has lines on both sides. */
  #missingAtEdge = 0;

  constructor(own: LogLines, other: LogLines) {
    [this.#own, this.#other] = [own, other];
  }

  async run(maxMissing: number): Promise<Comparison> {
    const yielder = new Yielder();
    const { span } = this.#other.extent;
    const last = await this.#own.blockBefore(span.to + 2000);
    const isFewMissing = (): boolean =>
      this.#missing <= this.#found * (this.#tags.has(undefined) ? MAX_MISSING.file : MAX_MISSING.syslog);
    for (let number = await this.#own.blockBefore(span.from); number < this.#own.count; number++) {
      if ((number > last && !this.#isRepeat) || (this.#missing > maxMissing && !isFewMissing())) break;
      const block = await this.#own.block(number);
      for (let index = 0; index < block.lines.length; index++) {
        if (!this.#follows(block, index)) {
          await this.#lookUp(block, index);
          await yielder.yieldIfDue();
        }
        if (this.#isRepeat) this.#mark(block.offsets[index] ?? 0, block.offsets[index + 1] ?? 0);
      }
      number = await this.#skipEqualBytes(block, number);
    }
    return {
      repeated: this.#repeated.filter(({ from, to }) => to > from),
      sharedLines: this.#shared.size,
      hasMyid: [...this.#shared].some((key) => Number(myidOn(key)) > 0),
      isContained: isFewMissing() && this.#missingAtEnd <= MAX_MISSING_AT_END,
    };
  }

  #mark(from: number, to: number): void {
    const last = this.#repeated.at(-1);
    if (last && last.to >= from) last.to = to;
    else this.#repeated.push({ from, to });
  }

  /** Whether a line is the other log's next one, apart from a prefix. If so, the cursor moves on. */
  #follows(block: Block, index: number): boolean {
    const cursor = this.#cursor;
    const [line = '', next] = [block.lines[index], cursor?.block.lines[cursor.index + 1]];
    if (!cursor || next === undefined || !this.#isRepeat) return false;
    const isCut = block.isCut && index === block.lines.length - 1;
    const isSame =
      line === next ||
      (next !== '' && line.slice(-next.length) === next) ||
      (isCut && next.startsWith(line)) ||
      (line.startsWith('{') && printedText(line) === next);
    if (!isSame) return false;
    cursor.index++;
    this.#count(this.#shared.size < MANY_LINES ? block.keyAt(index) : undefined);
    return true;
  }

  #count(line: LineKey | undefined): void {
    this.#found++;
    this.#missingAtEnd = 0;
    if (!line) return;
    this.#tags.add(line.syslog?.tag);
    if (this.#shared.size < MANY_LINES) this.#shared.add(line.key);
  }

  async #lookUp(block: Block, index: number): Promise<void> {
    const line = block.keyAt(index);
    if (!line) return this.#lookUpUndated(block, index);
    this.#isInOtherLog = false;
    const { syslog, isBare } = line;
    const isExpected = !syslog || this.#tags.has(syslog.tag);
    if (isBare && !this.#other.extent.isSyslog && this.#own.extent.isSyslog) {
      this.#isRepeat = isExpected && (await this.#hasWord(block, index));
      return;
    }
    for (const property of propertiesOf(this.#own.extent, this.#other.extent)) {
      const position = await this.#find(line, block.valueAt(index, property), property);
      if (!position) continue;
      if (position.number + position.index > 0) this.#missing += this.#missingAtEdge;
      this.#missingAtEdge = 0;
      [this.#cursor, this.#isRepeat] = [position, true];
      this.#count(line);
      return;
    }
    this.#isRepeat = false;
    const { extent } = this.#other;
    const at = timeIn(extent, line.at);
    if (!isExpected || at < extent.span.from || at > extent.span.to) return;
    if (at === extent.span.from || at === extent.span.to) this.#missingAtEdge++;
    else {
      this.#missing++;
      this.#missingAtEnd++;
    }
  }

  /** Looks near the cursor first, which also works after a clock was set back. */
  async #find({ at }: LineKey, value: string | undefined, property: Property): Promise<Position | undefined> {
    return (await this.#findNearby(value, property)) ?? this.#other.find(at, value, property);
  }

  async #findNearby(value: string | undefined, property: Property): Promise<Position | undefined> {
    if (!this.#cursor) return undefined;
    const { number: first, index: last } = this.#cursor;
    // The next few lines are tried before a block is parsed whole.
    for (const isQuick of [true, false])
      for (let number = first; number < Math.min(first + 2, this.#other.count); number++) {
        const block = number === first ? this.#cursor.block : await this.#other.block(number);
        const next = number === first ? last + 1 : 0;
        const index = isQuick
          ? [next, next + 1].find((at) => at < block.lines.length && block.valueAt(at, property) === value)
          : block.indexOf(value, property);
        if (index !== undefined && value !== undefined) return { block, number, index };
      }
    return undefined;
  }

  async #hasWord(block: Block, index: number): Promise<boolean> {
    const word = block.valueAt(index, 'word');
    const position = word === '' ? undefined : await this.#findNearby(word, 'word');
    const cursor = this.#cursor;
    if (position && position.index === (position.number === cursor?.number ? cursor.index + 1 : 0))
      this.#cursor = position;
    return word === '' || position !== undefined;
  }

  /** Keeps a record that has a line of its own, such as the JVM's output on the console. */
  async #lookUpUndated(block: Block, index: number): Promise<void> {
    if (!this.#isRepeat) return;
    const text = block.lines[index] ?? '';
    const isOwn = this.#own.extent.log.isOwn?.(text) !== false;
    // In a syslog, each line shows whose it is.
    this.#isInOtherLog = !isOwn || (this.#isInOtherLog && this.#tags.has(undefined));
    if (this.#isInOtherLog || (await this.#hasWord(block, index))) return;
    // grep also finds the lines of stack traces without their record, which may be far away.
    if (isSmall(this.#own.extent) && !isSmall(this.#other.extent) && TRACE_LINE.test(text)) return;
    let header = index;
    while (header > 0 && !block.keyAt(header)) header--;
    const last = this.#repeated.at(-1);
    if (last) last.to = Math.max(last.from, block.offsets[header] ?? 0);
    this.#isRepeat = false;
  }

  /** Skips ahead while both logs have the same bytes at the same distance. Returns the last block skipped. */
  async #skipEqualBytes({ lines, offsets }: Block, first: number): Promise<number> {
    const [cursor, end = 0] = [this.#cursor, offsets.at(-1)];
    if (
      !cursor ||
      first % STRIDE !== 0 ||
      !this.#isRepeat ||
      cursor.block.lines[cursor.index] !== lines.at(-1)
    )
      return first;
    const distance = (cursor.block.offsets[cursor.index + 1] ?? 0) - end;
    const read = ({ extent }: LogLines, from: number): Promise<Buffer> =>
      extent.log.read((source) => bytesAt(source, Math.min(from, source.size), BLOCK_BYTES));
    let number = first;
    for (; number + STRIDE + 1 < this.#own.count; number += STRIDE) {
      const from = this.#own.extent.bytes.from + (number + STRIDE + 0.5) * BLOCK_BYTES;
      if (!(await read(this.#own, from)).equals(await read(this.#other, from + distance))) break;
    }
    if (number === first) return first;
    const to = (await this.#own.block(number + 1)).offsets[0] ?? end;
    this.#mark(end, to);
    const otherNumber = Math.floor((to + distance - this.#other.extent.bytes.from) / this.#other.blockBytes);
    const block = await this.#other.block(otherNumber);
    this.#cursor = { block, number: otherNumber, index: block.offsets.indexOf(to + distance) - 1 };
    return number;
  }
}
