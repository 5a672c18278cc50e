import type { Dialect, Purpose, Section } from '../../log/format.ts';
import type { LogRecord } from '../../log/record.ts';
import type { TimeIndex } from '../indexing/timeIndex.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { isPrinted, type PrintedText } from '../source/printedText.ts';
import { yieldToOthers } from '../yielder.ts';
import {
  type Block,
  bytesOfBlocks,
  readRun,
  roomForBlocks,
  type BlockRun,
  sectionOf,
  changeLinesOf,
} from './block.ts';
import { takeMemory, returnMemory, type BlockMemory, SLOT_BYTES } from './slots.ts';

/** A head line: its block, and its index among that block's heads. */
export interface HeaderPosition {
  readonly index: number;
  readonly head: number;
  /** True when the head is counted among those of the block that {@link Blocks.changeLinesAt} keeps. */
  readonly sieved: boolean;
}

/** How many heads are decoded between yields: a few milliseconds of work. */
const SLICE = 500;
/** How many lines are checked for changes between yields: also a few milliseconds. */
const SIEVED = 4_000;

/** A log of which blocks are read. */
interface LogBytes {
  readonly source: ByteSource;
  readonly dialect: Dialect;
  readonly timeIndex: TimeIndex;
  readonly signal: AbortSignal | undefined;
}

/** Reads blocks of a file for `use`, and frees their memory afterwards. */
export async function withBlocks<Result>(
  log: LogBytes,
  use: (blocks: Blocks) => Promise<Result>,
): Promise<Result> {
  const blocks = new Blocks(log);
  try {
    return await use(blocks);
  } finally {
    blocks.release();
  }
}

/** Reads the blocks that one answer needs, each once. */
export class Blocks {
  readonly dialect: Dialect;
  readonly timeIndex: TimeIndex;
  readonly #source: ByteSource;
  readonly #printed: PrintedText | undefined;
  readonly #read = new Map<number, Block>();
  readonly #sieved = new Map<number, Block>();
  readonly #memory: BlockMemory[] = [];
  readonly #signal: AbortSignal | undefined;

  constructor({ source, dialect, timeIndex, signal }: LogBytes) {
    this.#source = source;
    this.#printed = isPrinted(source) ? source : undefined;
    this.#signal = signal;
    this.dialect = dialect;
    this.timeIndex = timeIndex;
  }

  /** Reads a block. Rejects with the signal's reason or an I/O error. */
  async at(index: number): Promise<Block> {
    const block = this.#read.get(index);
    if (block) return block;
    await this.#readRun({ from: index, to: index + 1 });
    return this.at(index);
  }

  /** Reads blocks, given in file order; neighbours are read together. Rejects as {@link at} does. */
  async readAll(indices: readonly number[]): Promise<[index: number, block: Block][]> {
    const missing = indices.filter((index) => !this.#read.has(index));
    for (let at = 0; at < missing.length;) {
      const from = missing[at] ?? 0;
      let to = from + 1;
      while (missing[++at] === to && bytesOfBlocks(this.timeIndex, from, to + 1) <= SLOT_BYTES) to++;
      await this.#readRun({ from, to });
    }
    return indices.map((index) => [index, this.#read.get(index) as Block]);
  }

  /**
   * Reads a block, but keeps only the heads that may show a change. See {@link Dialect.mayMatter}. Rejects as
   * {@link at} does.
   */
  async changeLinesAt(index: number): Promise<Block> {
    const before = this.#sieved.get(index);
    if (before) return before;
    this.#signal?.throwIfAborted();
    const kept = this.#read.get(index);
    const printed = kept ? undefined : await this.#printed?.changeLines(index, this.dialect);
    const block = printed ?? (kept ? changeLinesOf(kept, this.dialect) : await this.#readSieved(index));
    this.#sieved.set(index, block);
    return block;
  }

  /** Reads the timestamps of a block's heads, each at least once. Rejects as {@link at} does. */
  async stampsAt(index: number): Promise<Iterable<number>> {
    this.#signal?.throwIfAborted();
    return this.#printed?.stampsIn(index) ?? (await this.at(index)).stamps;
  }

  /**
   * Chooses the heads that must be decoded to show changes, plus the first `minLines` of each group of
   * samples. Takes sieved heads in file order, and returns all of them if the dialect cannot choose. Yields
   * while it works.
   */
  async changing<Head extends HeaderPosition>(
    places: readonly Head[],
    minLines: number,
  ): Promise<readonly Head[]> {
    const sieve = this.dialect.sieve?.(minLines);
    if (!sieve || !places.every((place) => place.sieved)) return places;
    for (const [at, { index, head }] of places.entries()) {
      const block = this.#sieved.get(index);
      if (!block) return places;
      const start = block.starts[head] ?? 0;
      const next = block.starts[head + 1] ?? block.bytes.length;
      sieve.see(block.bytes, start, next - 1, block.stamps[head] ?? NaN);
      if (at % SIEVED === SIEVED - 1) await yieldToOthers();
    }
    const needed = sieve.needed();
    return places.filter((_, at) => needed[at] === 1);
  }

  /** Frees the memory of the blocks. */
  release(): void {
    this.#memory.forEach(returnMemory);
    this.#memory.length = 0;
    this.#read.clear();
  }

  async #readRun(run: BlockRun): Promise<void> {
    this.#signal?.throwIfAborted();
    const memory = takeMemory(roomForBlocks(this.timeIndex, run.from, run.to));
    this.#memory.push(memory);
    const blocks = await readRun(this.#source, this.dialect, this.timeIndex, run, memory);
    blocks.forEach((block, at) => this.#read.set(run.from + at, block));
  }

  async #readSieved(index: number): Promise<Block> {
    const run = { from: index, to: index + 1 };
    const memory = takeMemory(roomForBlocks(this.timeIndex, index));
    try {
      const [whole] = await readRun(this.#source, this.dialect, this.timeIndex, run, memory);
      return changeLinesOf(whole as Block, this.dialect);
    } finally {
      returnMemory(memory);
    }
  }

  /** All blocks read so far, in file order. */
  get read(): [index: number, block: Block][] {
    return [...this.#read].sort(([a], [b]) => a - b);
  }

  /**
   * Decodes the records at these heads, given in file order, from blocks that were already read. `purpose` is
   * passed to {@link Dialect.read}. Yields while it works.
   *
   * Consecutive heads are read together, even across blocks, because a dialect may learn more about a line
   * from its neighbours.
   */
  async decode(places: readonly HeaderPosition[], purpose?: Purpose): Promise<LogRecord[]> {
    const records: LogRecord[] = [];
    const memory = this.dialect.memory?.();
    let atOnce = 0;
    for (let from = 0; from < places.length;) {
      let to = from + 1;
      while (to - from < SLICE && to < places.length && this.#follows(places[to - 1], places[to])) to++;
      const run = places.slice(from, to);
      for (const record of this.dialect.read(this.#section(run), memory, purpose)) records.push(record);
      atOnce += to - from;
      if (atOnce >= SLICE) {
        atOnce = 0;
        await yieldToOthers();
      }
      from = to;
    }
    return records;
  }

  #follows(before: HeaderPosition | undefined, place: HeaderPosition | undefined): boolean {
    if (!before || !place || before.sieved || place.sieved) return false;
    if (before.index === place.index) return place.head === before.head + 1;
    const last = (this.#read.get(before.index)?.starts.length ?? 0) - 1;
    return place.index === before.index + 1 && place.head === 0 && before.head === last;
  }

  #section(run: readonly HeaderPosition[]): Section {
    const parts: Required<Section>[] = [];
    for (let from = 0; from < run.length;) {
      const first = run[from];
      const block = first && (first.sieved ? this.#sieved : this.#read).get(first.index);
      if (!first || !block) break;
      let to = from;
      while (!first.sieved && run[to + 1]?.index === first.index) to++;
      parts.push(sectionOfHeads(block, first.head, run[to]?.head ?? 0));
      from = to + 1;
    }
    // With the timestamps, a dialect whose heads have a fixed shape need not parse them again.
    const { firstLine, lines, offsets, stamps } =
      parts.length === 1 ? (parts[0] as Required<Section>) : joined(parts);
    return this.dialect.headerShape ? { firstLine, lines, offsets, stamps } : { firstLine, lines, offsets };
  }
}

/** Decodes the lines of a block from one head to another, with the lines that belong to them. */
function sectionOfHeads(block: Block, from: number, to: number): Required<Section> {
  const { starts, headLines } = block;
  const start = starts[from] ?? 0;
  const end = starts[to + 1] ?? block.bytes.length;
  const firstHeadLine = headLines[from] ?? 0;
  const offset = block.offsets?.[from] ?? block.offset + start;
  const bytes = block.bytes.subarray(start, end);
  const { firstLine, lines, offsets } = sectionOf(bytes, offset, block.firstLine + firstHeadLine);
  const stamps: number[] = [];
  for (let line = 0; line < lines.length; line++) stamps.push(NaN);
  for (let head = from; head <= to; head++)
    stamps[(headLines[head] ?? 0) - firstHeadLine] = block.stamps[head] ?? NaN;
  return { firstLine, lines, offsets, stamps };
}

/** Joins sections that follow each other. */
const joined = (parts: readonly Required<Section>[]): Required<Section> => ({
  firstLine: parts[0]?.firstLine ?? 0,
  lines: parts.flatMap(({ lines }) => lines),
  offsets: parts.flatMap(({ offsets }) => Array.from(offsets)),
  stamps: parts.flatMap(({ stamps }) => Array.from(stamps)),
});
