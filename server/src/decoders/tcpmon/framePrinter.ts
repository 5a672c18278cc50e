import { SECOND_MS } from '../../protocol/units.ts';
import type { Yielder } from '../../reading/yielder.ts';
import type { ChangeLines } from './changeLines.ts';
import { HostPrinter, InterfacePrinter } from './counterPrinters.ts';
import { ITEM_TAG, readItems } from './frameItems.ts';
import type { FrameKind, FrameParts, MeasuredFrame } from './frameParts.ts';
import type { ItemPrinter } from './itemPrinter.ts';
import { ProtobufReader } from './protobufReader.ts';
import { SocketPrinter } from './socketPrinter.ts';
import { bytesOf } from './tags.ts';
import type { TextBuffer } from './textBuffer.ts';

/** The bytes that end each line: a space, ten digits and a line feed. */
const SUFFIX_BYTES = 12;

/** Prints the frames of one host as tcpmon exports them, or measures that text without printing it. */
export class FramePrinter {
  readonly #printers: Readonly<Record<FrameKind, ItemPrinter>>;

  constructor(hostname: string) {
    this.#printers = {
      1: new SocketPrinter(hostname),
      2: new InterfacePrinter(hostname),
      3: new HostPrinter(hostname),
    };
  }

  /** Checks every field of a frame's body, and measures its items into `parts`. Rejects as {@link readItems}. */
  async measure(body: Uint8Array, parts: FrameParts, yielder: Yielder): Promise<MeasuredFrame> {
    parts.beginFrame();
    const { kind, second, end } = await readItems(body, yielder, (reader, itemEnd, itemKind, offset) => {
      parts.addItem(offset, this.#printers[itemKind].measure(reader, itemEnd, SUFFIX_BYTES));
    });
    parts.commitFrame();
    return { kind, second, start: parts.offsets[0] ?? end, end };
  }

  /**
   * Prints the items in `bytes`, which start at an item. Rejects as {@link measure} does if they have changed
   * since they were measured.
   */
  async print(
    bytes: Uint8Array,
    kind: FrameKind,
    second: number,
    into: TextBuffer,
    yielder: Yielder,
  ): Promise<void> {
    const suffix = bytesOf(` ${second}\n`);
    const printer = this.#printers[kind];
    await eachItem(bytes, kind, yielder, (reader, end) => {
      printer.print(reader, end, suffix, into);
    });
  }

  /** Prints the lines that may show a change, and counts the others. Rejects as {@link print}. */
  async printChanges(
    bytes: Uint8Array,
    kind: FrameKind,
    second: number,
    into: ChangeLines,
    yielder: Yielder,
  ): Promise<void> {
    const suffix = bytesOf(` ${second}\n`);
    const printer = this.#printers[kind];
    await eachItem(bytes, kind, yielder, (reader, end) => {
      printer.printChanges(reader, end, suffix, second * SECOND_MS, into);
    });
  }
}

/**
 * Visits each item in `bytes`, which start at an item. Each item extends from the reader's position to `end`.
 */
async function eachItem(
  bytes: Uint8Array,
  kind: FrameKind,
  yielder: Yielder,
  visit: (reader: ProtobufReader, end: number) => void,
): Promise<void> {
  const reader = new ProtobufReader(bytes);
  if (kind === 3) {
    visit(reader, bytes.length);
    return;
  }
  for (let items = 1; reader.pos < bytes.length; items++) {
    const tag = reader.uint32();
    if (tag === ITEM_TAG) visit(reader, reader.nestedEnd(reader.len));
    else reader.skipField(tag, reader.len);
    if ((items & 15) === 0) await yielder.yieldIfDue();
  }
}
