import { LRUCache } from 'lru-cache';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { Yielder } from '../../reading/yielder.ts';
import { Flows } from './flows.ts';
import { FrameReader } from './frames.ts';
import type { PacketLayout } from './layout.ts';
import type { PacketIndex } from './packetIndex.ts';
import { LinePrinter } from './packetLine.ts';
import { Segment } from './segment.ts';

/** How many printed blocks are cached (3 MB). Most queries are about the same moment as the previous one. */
const MAX_CACHED_BLOCKS = 32;

/** Returns the text of a block from elsewhere, or else from `print`. */
export type KeepBlock = (block: number, print: () => Promise<Uint8Array>) => Promise<Uint8Array>;

/** Prints the blocks of one capture, and keeps the connection state for the next block. */
export class PacketPrinter {
  readonly index: PacketIndex;
  /** The length of every line. */
  readonly lineBytes: number;
  readonly #trackingStarts: Uint32Array;
  readonly #keep: KeepBlock;
  readonly #printed = new LRUCache<number, Promise<Uint8Array>>({ max: MAX_CACHED_BLOCKS });
  #lastPrint: Promise<unknown> = Promise.resolve();
  /** The state of all connections, tracked from block `first` up to but excluding block `next`. */
  #tracked = { flows: new Flows(), first: 0, next: 0 };
  readonly #segment = new Segment();
  /** Reused for each block. */
  #bytes = new Uint8Array(0);

  constructor(
    index: PacketIndex,
    { lineBytes, trackingWindowBytes }: PacketLayout,
    keep: KeepBlock = (_, print) => print(),
  ) {
    this.#keep = keep;
    this.index = index;
    this.lineBytes = lineBytes;
    this.#trackingStarts = trackingStarts(index, trackingWindowBytes);
  }

  /**
   * Prints a block; `raw` is the capture. Rejects with an I/O error, and when the file has changed
   * since it was indexed.
   */
  print(raw: ByteSource, block: number): Promise<Uint8Array> {
    const printed = this.#printed.get(block);
    // Retry a failed print, because the caller that started it may have closed the file since.
    return printed ? printed.catch(() => this.#enqueue(raw, block)) : this.#enqueue(raw, block);
  }

  #enqueue(raw: ByteSource, block: number): Promise<Uint8Array> {
    // Blocks are printed sequentially, because each continues from the previous connection state.
    const printing = this.#lastPrint.then(() => this.#keep(block, () => this.#printNow(raw, block)));
    this.#lastPrint = printing.catch(() => {
      this.#printed.delete(block);
      this.#tracked = { flows: new Flows(), first: 0, next: 0 };
    });
    this.#printed.set(block, printing);
    return printing;
  }

  async #printNow(raw: ByteSource, block: number): Promise<Uint8Array> {
    const first = this.#trackingStarts[block] ?? 0;
    const canContinue = this.#tracked.first === first && this.#tracked.next <= block;
    if (!canContinue) this.#tracked = { flows: new Flows(), first, next: first };
    const text = new Uint8Array(this.#packetsIn(block) * this.lineBytes);
    const tracked = this.#tracked;
    const yielder = new Yielder();
    for (; tracked.next <= block; tracked.next++) {
      const printer = tracked.next === block ? new LinePrinter(text, this.lineBytes) : undefined;
      await this.#walk(raw, tracked.next, tracked.flows, printer);
      await yielder.yieldIfDue();
    }
    return text;
  }

  #packetsIn(block: number): number {
    const { packets } = this.index;
    return (packets[block + 1] ?? 0) - (packets[block] ?? 0);
  }

  async #walk(raw: ByteSource, block: number, flows: Flows, printer: LinePrinter | undefined): Promise<void> {
    const { starts, ends, sections } = this.index;
    const section = sections[block];
    if (!section) return;
    const start = starts[block] ?? 0;
    const size = (ends[block] ?? 0) - start;
    if (this.#bytes.length < size) this.#bytes = new Uint8Array(size * 2);
    const bytes = this.#bytes;
    if ((await raw.read(bytes.subarray(0, size), start)) < size) throw new Error(FILE_CHANGED);
    const view = new DataView(bytes.buffer, 0, size);
    const frame = new FrameReader(section);
    const segment = this.#segment;
    let count = 0;
    for (let at = 0; at < size;) {
      const next = frame.read(view, at, size);
      if (next <= at || next > size) throw new Error(FILE_CHANGED);
      at = next;
      if (frame.content !== 'packet') continue;
      count++;
      if (segment.read(bytes, frame.start, frame.end, frame.size, frame.link)) {
        const flow = flows.flowOf(bytes, segment);
        const message = flow.process(bytes, segment, frame);
        printer?.printSegment(frame, segment, flow, message, bytes);
      } else printer?.printOther(frame);
    }
    if (count !== this.#packetsIn(block)) throw new Error(FILE_CHANGED);
  }
}

/**
 * Returns, for each block, the block from which connections are tracked to print it. That is the start of the
 * previous tracking window. A line is thus the same whichever block is read first, and no query has to read
 * the whole file.
 */
function trackingStarts({ count, starts }: PacketIndex, trackingWindowBytes: number): Uint32Array {
  const startBlocks = new Uint32Array(count);
  let first = 0;
  for (let block = 0; block < count; block++) {
    const windowStart = (Math.floor((starts[block] ?? 0) / trackingWindowBytes) - 1) * trackingWindowBytes;
    while ((starts[first] ?? 0) < windowStart) first++;
    startBlocks[block] = first;
  }
  return startBlocks;
}

const FILE_CHANGED = 'the file changed while it was being read';
