import { LRUCache } from 'lru-cache';
import { lastIndexAtMost } from '../../log/bisect.ts';
import type { Dialect } from '../../log/format.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import type { Block } from '../../reading/records/block.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { asLatin1, type PrintedText } from '../../reading/source/printedText.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { BufferedReader } from '../unpack/bufferedReader.ts';
import type { CaptureIndex } from './captureIndex.ts';
import { ChangeLines } from './changeLines.ts';
import type { FrameKind } from './frameParts.ts';
import { FramePrinter } from './framePrinter.ts';
import { TextBuffer } from './textBuffer.ts';

/** How many printed blocks are cached. Readers ask for parts of one block, then for the next. */
const MAX_CACHED_BLOCKS = 8;

/** Opens a decompressed data file by its `IndexedFile.file`. Rejects with an I/O error. */
export type OpenDataFile = (file: number) => Promise<ByteSource>;

/**
 * Prints raw data as the text that tcpmon exports, block by block as it is read. Reading rejects with an
 * I/O error, and when the data files have changed since they were indexed.
 */
export class ExportText implements PrintedText {
  readonly size: number;
  readonly #index: CaptureIndex;
  readonly #open: OpenDataFile;
  readonly #printer: FramePrinter;
  readonly #yielder: Yielder;
  readonly #printed = new LRUCache<number, Promise<Uint8Array>>({ max: MAX_CACHED_BLOCKS });

  constructor(index: CaptureIndex, hostname: string, open: OpenDataFile, control: TaskControl = {}) {
    this.#index = index;
    this.#open = open;
    this.#printer = new FramePrinter(hostname);
    this.#yielder = new Yielder(control);
    this.size = index.timeIndex.offsets[index.timeIndex.count] ?? 0;
  }

  async read(into: Uint8Array, position: number): Promise<number> {
    const { offsets, count } = this.#index.timeIndex;
    const end = Math.min(position + into.length, this.size);
    let block = lastIndexAtMost(offsets, count, position);
    for (let at = position; at < end; block++) {
      const bytes = await this.#block(block);
      const start = at - (offsets[block] ?? 0);
      const part = bytes.subarray(start, start + end - at);
      into.set(part, at - position);
      at += part.length;
      await this.#yielder.yieldIfDue();
    }
    return Math.max(0, end - position);
  }

  stampsIn(block: number): number[] {
    const stamps: number[] = [];
    for (const { second } of this.#partsOf(block)) stamps.push(second * SECOND_MS);
    return stamps;
  }

  async changeLines(block: number, dialect: Dialect): Promise<Block> {
    const { offsets, lines } = this.#index.timeIndex;
    const changes = new ChangeLines(dialect);
    await this.#eachPart(block, (bytes, kind, second) =>
      this.#printer.printChanges(bytes, kind, second, changes, this.#yielder),
    );
    const offset = offsets[block] ?? 0;
    if (changes.size !== (offsets[block + 1] ?? 0) - offset) throw new Error(FILE_CHANGED);
    return changes.toBlock(offset, lines[block] ?? 0);
  }

  async withAddress(blocks: readonly number[], address: RegExp): Promise<number[]> {
    const chosen: number[] = [];
    let current: { readonly file: number; readonly reader: BufferedReader } | undefined;
    for (const block of blocks) {
      for (const { file, kind, from, to, beginsFrame } of this.#partsOf(block)) {
        if (kind === 1 && !beginsFrame) {
          if (current?.file !== file) current = { file, reader: new BufferedReader(await this.#open(file)) };
          current.reader.position = from;
          if (!address.test(asLatin1(await current.reader.peek(to - from)))) continue;
        }
        chosen.push(block);
        break;
      }
      await this.#yielder.yieldIfDue();
    }
    return chosen;
  }

  #block(block: number): Promise<Uint8Array> {
    const printed = this.#printed.get(block);
    if (printed) return printed;
    const printing = this.#print(block);
    printing.catch(() => this.#printed.delete(block));
    this.#printed.set(block, printing);
    return printing;
  }

  async #print(block: number): Promise<Uint8Array> {
    const { offsets } = this.#index.timeIndex;
    const size = (offsets[block + 1] ?? 0) - (offsets[block] ?? 0);
    const text = new TextBuffer(size);
    await this.#eachPart(block, (bytes, kind, second) =>
      this.#printer.print(bytes, kind, second, text, this.#yielder),
    );
    if (text.length !== size) throw new Error(FILE_CHANGED);
    return text.bytes;
  }

  /**
   * Reads the raw items (sockets, interfaces or host counters) that a block of text is printed from, frame by
   * frame.
   */
  async #eachPart(
    block: number,
    visit: (bytes: Uint8Array, kind: FrameKind, second: number) => Promise<void>,
  ): Promise<void> {
    let raw: ByteSource | undefined;
    for (const { file, kind, second, from, to } of this.#partsOf(block)) {
      raw ??= await this.#open(file);
      const bytes = new Uint8Array(to - from);
      const read = await raw.read(bytes, from);
      if (read < bytes.length) throw new Error('the file was truncated while it was being read');
      await visit(bytes, kind, second);
    }
  }

  /**
   * Lists the byte range of each frame that belongs to a block. The first and the last frame may be shared
   * with the adjacent blocks.
   */
  *#partsOf(globalBlock: number): Generator<FramePart> {
    const { files, firstBlocks } = this.#index;
    const fileIndex = lastIndexAtMost(firstBlocks, files.length, globalBlock);
    const indexed = files[fileIndex];
    if (!indexed) return;
    const { frames, blocks } = indexed.index;
    const block = globalBlock - (firstBlocks[fileIndex] ?? 0);
    const isLast = block + 1 === blocks.count;
    const last = isLast ? frames.count - 1 : (blocks.frames[block + 1] ?? 0);
    const first = blocks.frames[block] ?? 0;
    for (let frame = first; frame <= last; frame++) {
      const from = frame === first ? (blocks.starts[block] ?? 0) : (frames.starts[frame] ?? 0);
      const to = isLast || frame < last ? (frames.ends[frame] ?? 0) : (blocks.starts[block + 1] ?? 0);
      if (to <= from) continue;
      yield {
        file: indexed.file,
        kind: frames.kinds[frame] ?? 1,
        second: frames.seconds[frame] ?? 0,
        from,
        to,
        beginsFrame: from === frames.starts[frame],
      };
    }
  }
}

/** Items of one frame, at `[from, to)` of a data file. */
interface FramePart {
  readonly file: number;
  readonly kind: FrameKind;
  readonly second: number;
  readonly from: number;
  readonly to: number;
  readonly beginsFrame: boolean;
}

const FILE_CHANGED = 'the file changed while it was being read';
