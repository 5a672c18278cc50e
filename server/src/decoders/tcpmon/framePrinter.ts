import { SECOND_MS } from '../../protocol/units.ts';
import type { Yielder } from '../../reading/yielder.ts';
import type { ChangeLines } from './changeLines.ts';
import { HostPrinter, InterfacePrinter } from './counterPrinters.ts';
import type { FrameKind, FrameParts, MeasuredFrame } from './frameParts.ts';
import type { ItemPrinter, TextSize } from './itemPrinter.ts';
import { MeasureKernel, ROW_WORDS } from './measureKernel.ts';
import { LENGTH_DELIMITED, MalformedError, ProtobufReader, tagOf, VARINT } from './protobufReader.ts';
import { SocketPrinter } from './socketPrinter.ts';
import { bytesOf, escapeControls } from './tags.ts';
import type { TextBuffer } from './textBuffer.ts';

/** The range of valid timestamps. The export writes ten digits, which cover 2001-09-09 to 2286-11-20. */
const FIRST_SECOND = 1_000_000_000;
const LAST_SECOND = 9_999_999_999;
/** The bytes that end each line: a space, ten digits and a line feed. */
const SUFFIX_BYTES = 12;
const SECOND_TAG = tagOf(1, VARINT);
const ITEM_TAG = tagOf(3, LENGTH_DELIMITED);

export const isPlausibleSecond = (second: number): boolean => second >= FIRST_SECOND && second <= LAST_SECOND;

/**
 * Prints the frames of one host as tcpmon exports them, or measures that text without printing it. A frame is
 * a `Metric` of tcpmon's proto/tcpmon.proto. Its `kind` is 1 for sockets, 2 for interfaces and 3 for the
 * host.
 */
export class FramePrinter {
  readonly #printers: Readonly<Record<FrameKind, ItemPrinter>>;
  readonly #hostTag: Uint8Array;
  /** The text size of a host, and of an unnamed interface, when all counters are 0. */
  readonly #emptyHost: TextSize;
  readonly #emptyInterface: TextSize;
  #kernel: MeasureKernel | undefined;

  constructor(hostname: string) {
    this.#hostTag = bytesOf(`,Hostname=${escapeControls(hostname)}`);
    const hosts = new HostPrinter(hostname);
    const interfaces = new InterfacePrinter(hostname);
    this.#emptyHost = hosts.measure(new ProtobufReader(new Uint8Array()), 0, SUFFIX_BYTES);
    this.#emptyInterface = interfaces.measure(new ProtobufReader(new Uint8Array()), 0, SUFFIX_BYTES);
    this.#printers = { 1: new SocketPrinter(hostname), 2: interfaces, 3: hosts };
  }

  /** Returns a WebAssembly buffer from which frames are measured without a copy. Invalidates the last one. */
  inputBuffer(bytes: number): Uint8Array {
    return this.#loadedKernel.inputBuffer(bytes);
  }

  /**
   * Measures frames with the WebAssembly fast path, up to the first that it cannot handle. Returns the number
   * of bytes consumed.
   */
  measureOrdinary(
    bytes: Uint8Array,
    parts: FrameParts,
    visit: (body: number, measured: MeasuredFrame) => void,
  ): number {
    return this.#loadedKernel.measureFrames(bytes, parts, visit);
  }

  get #loadedKernel(): MeasureKernel {
    if (!this.#kernel) {
      this.#kernel = new MeasureKernel(this.#hostTag.length, SUFFIX_BYTES);
      this.#kernel.setEmptySizes(this.#emptyHost, this.#emptyInterface);
    }
    return this.#kernel;
  }

  /**
   * Checks every field of a frame's body, and measures its items into `parts`. Rejects with {@link
   * MalformedError} when the body is damaged, or with the signal's reason.
   */
  async measure(body: Uint8Array, parts: FrameParts, yielder: Yielder): Promise<MeasuredFrame> {
    try {
      const reader = new ProtobufReader(body);
      const { kind, start, end } = contentOf(reader);
      const second =
        (kind === 1 ? await this.#measureSockets(reader, start, end, parts, yielder) : undefined) ??
        (kind === 3 ? this.#measureHost(body, start, end, parts) : undefined) ??
        (await this.#measureItems(reader, kind, start, end, parts, yielder));
      if (!isPlausibleSecond(second)) throw new MalformedError('it has no time');
      return { kind, second, start: parts.offsets[0] ?? end, end };
    } catch (error) {
      yielder.throwIfAborted();
      // The errors of the protobuf runtime have no class of their own.
      throw error instanceof MalformedError ? error : new MalformedError('it is no message of tcpmon');
    }
  }

  /**
   * Measures a frame of sockets and returns its second; undefined when the kernel cannot read the frame's own
   * fields.
   */
  async #measureSockets(
    reader: ProtobufReader,
    start: number,
    end: number,
    parts: FrameParts,
    yielder: Yielder,
  ): Promise<number | undefined> {
    const kernel = this.#loadedKernel;
    parts.beginFrame();
    for (let from = start; from < end;) {
      const count = kernel.measureSockets(reader.body, from, end, parts.filled, from > start);
      if (count < 0) return undefined;
      const { rows } = kernel;
      for (let row = 0; row < count * ROW_WORDS; row += ROW_WORDS)
        parts.addPart(from + (rows[row] ?? 0), rows[row + 1] ?? 0, rows[row + 2] ?? 0);
      from = kernel.stoppedAt;
      if (kernel.stoppedAtUnusualSocket) {
        reader.pos = from;
        reader.uint32();
        parts.addItem(from, this.#printers[1].measure(reader, reader.nestedEnd(end), SUFFIX_BYTES));
        from = reader.pos;
      }
      await yielder.yieldIfDue();
    }
    return kernel.second;
  }

  /** Measures a frame of a host and returns its second; undefined when the kernel cannot. */
  #measureHost(body: Uint8Array, start: number, end: number, parts: FrameParts): number | undefined {
    const extraBytes = this.#loadedKernel.measureHost(body, start, end);
    if (extraBytes < 0) return undefined;
    const { lines, bytes } = this.#emptyHost;
    parts.beginFrame();
    parts.addItem(start, { lines, bytes: bytes + extraBytes });
    return this.#loadedKernel.second;
  }

  async #measureItems(
    reader: ProtobufReader,
    kind: FrameKind,
    start: number,
    end: number,
    parts: FrameParts,
    yielder: Yielder,
  ): Promise<number> {
    const printer = this.#printers[kind];
    parts.beginFrame();
    reader.pos = start;
    let second = 0;
    for (let items = 0; reader.pos < end;) {
      const offset = reader.pos;
      const tag = reader.uint32();
      if (tag === SECOND_TAG) second = Number(reader.int64AsBigInt());
      else if (tag === ITEM_TAG && kind !== 3) {
        parts.addItem(offset, printer.measure(reader, reader.nestedEnd(end), SUFFIX_BYTES));
        if ((++items & 255) === 0) await yielder.yieldIfDue();
      } else reader.skipField(tag, end);
    }
    reader.checkEnd(end);
    if (kind === 3) {
      reader.pos = start;
      parts.addItem(start, printer.measure(reader, end, SUFFIX_BYTES));
    }
    return second;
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

/**
 * Finds the content field of a Metric, and returns its kind and its position in the body. If there are
 * several, the last one counts.
 */
function contentOf(reader: ProtobufReader): { kind: FrameKind; start: number; end: number } {
  let content: { kind: FrameKind; start: number; end: number } | undefined;
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const field = tag >>> 3;
    if ((tag & 7) === LENGTH_DELIMITED && field >= 1 && field <= 3) {
      const end = reader.nestedEnd(reader.len);
      content = { kind: field as FrameKind, start: reader.pos, end };
      reader.pos = end;
    } else reader.skipField(tag, reader.len);
  }
  reader.checkEnd(reader.len);
  if (!content) throw new MalformedError('it holds nothing');
  return content;
}
