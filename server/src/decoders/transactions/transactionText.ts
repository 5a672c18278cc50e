import { LRUCache } from 'lru-cache';
import { lastIndexAtMost } from '../../log/bisect.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { entryAt } from './entry.ts';
import { TransactionPrinter } from './printTransaction.ts';
import { TextWriter } from './textWriter.ts';
import type { TransactionIndex } from './transactionIndex.ts';

/** How many printed blocks are cached (1 MB). Most queries are about the same moment as the previous one. */
const MAX_CACHED_BLOCKS = 32;

/** Prints the blocks of one transaction log, one line per transaction. */
export class TransactionBlocks {
  readonly index: TransactionIndex;
  readonly #printed = new LRUCache<number, Uint8Array>({ max: MAX_CACHED_BLOCKS });

  constructor(index: TransactionIndex) {
    this.index = index;
  }

  /**
   * Decodes a block to text. `raw` is the binary transaction log. Rejects with an I/O error, or if the file
   * has changed since it was indexed.
   */
  async print(raw: ByteSource, block: number): Promise<Uint8Array> {
    const cached = this.#printed.get(block);
    if (cached) return cached;
    const { timeIndex, starts, ends, lastLine } = this.index;
    const [start = 0, end = 0] = [starts[block], ends[block]];
    const bytes = Buffer.alloc(end - start);
    await raw.read(bytes, start);
    const out = new TextWriter();
    const printer = new TransactionPrinter(out);
    for (let at = 0; at < bytes.length;) {
      const entry = entryAt(bytes, at);
      if (entry.kind !== 'complete') throw new Error(FILE_CHANGED);
      printer.print(bytes, entry);
      at = entry.to + 1;
    }
    if (block === timeIndex.count - 1) out.text(lastLine);
    const text = out.take();
    if (text.length !== (timeIndex.offsets[block + 1] ?? 0) - (timeIndex.offsets[block] ?? 0))
      throw new Error(FILE_CHANGED);
    this.#printed.set(block, text);
    return text;
  }
}

const FILE_CHANGED = 'the file changed while it was being read';

/**
 * A transaction log as text, printed block by block as it is read. Reading rejects as
 * {@link TransactionBlocks.print} does.
 */
export class TransactionText implements ByteSource {
  readonly size: number;
  readonly #raw: ByteSource;
  readonly #blocks: TransactionBlocks;

  constructor(raw: ByteSource, blocks: TransactionBlocks) {
    this.#raw = raw;
    this.#blocks = blocks;
    const { count, offsets } = blocks.index.timeIndex;
    this.size = offsets[count] ?? 0;
  }

  async read(into: Uint8Array, position: number): Promise<number> {
    const { count, offsets } = this.#blocks.index.timeIndex;
    const end = Math.min(position + into.length, this.size);
    let block = lastIndexAtMost(offsets, count, position);
    for (let at = position; at < end; block++) {
      const text = await this.#blocks.print(this.#raw, block);
      const start = at - (offsets[block] ?? 0);
      const part = text.subarray(start, start + end - at);
      into.set(part, at - position);
      at += part.length;
    }
    return Math.max(0, end - position);
  }
}
