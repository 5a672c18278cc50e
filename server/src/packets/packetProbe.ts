import { GUARD_MS, placeBetween } from '../reading/around/probe.ts';
import { type ProbedHead, ProbedHeads } from '../reading/around/probedHeads.ts';
import { type ByteSource, subSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { CUT_OFF, FrameReader, type CaptureSection } from './frames.ts';
import { type PacketLayout, layoutOf } from './layout.ts';
import { endOfValidFrame, CHAIN } from './nextFrames.ts';
import { BLOCK_BYTES, indexPackets, type PacketIndex } from './packetIndex.ts';
import type { FirstSection } from './sections.ts';

/** The first block of a file ends within this many bytes, however long its last packet is. */
const START_BYTES = 6 * BLOCK_BYTES;
/** A chain of frames this long is not a chance match, because no packet is large enough to contain it. */
const CHAIN_BYTES = 64 << 10;
/**
 * How many bytes are read before and after an offset: enough for a packet that starts before it, and the next
 * header.
 */
const LEAD_BYTES = 2 * CHAIN_BYTES;
const TAIL_BYTES = CHAIN_BYTES + 4096;
/** For a larger part, reading the whole file is just as good. */
const MAX_BYTES = 64 << 20;

/** A part of a capture, with the same blocks as in the full index. Its packets are counted from 0. */
export interface ProbedPart {
  readonly index: PacketIndex;
  readonly layout: PacketLayout;
}

/**
 * Indexes only the part of a capture with the packets between two times, plus the nearest ones around them.
 * Undefined if that cannot be done reliably: after damage, if packets go far back in time, or if another
 * section starts. Rejects with an I/O error or the signal's reason.
 */
export async function probePackets(
  source: ByteSource,
  first: FirstSection,
  { from, to }: { readonly from: number; readonly to: number },
  control: TaskControl = {},
): Promise<ProbedPart | undefined> {
  const beginning = subSource(source, 0, START_BYTES);
  const start = await indexPackets(beginning, first, control);
  const [section] = start.sections;
  if (!section) return undefined;
  const layout = await layoutOf(source, start);
  const probe = new PacketProbe(source, section, start.starts[0] ?? 0, control);
  try {
    const part = await probe.partAround(from, to, layout.stretchBytes);
    if (part.end - part.start > MAX_BYTES) return undefined;
    const bytes = subSource(source, 0, part.end);
    const index = await indexPackets(bytes, { ...first, section, start: part.start }, control);
    const isKnown = index.isDescribed && index.sections.every((other) => other === section);
    return isKnown ? { index, layout } : undefined;
  } catch (error) {
    if (error instanceof Uncertain) return undefined;
    throw error;
  }
}

/** Thrown if the result cannot be known without reading the whole file. */
class Uncertain extends Error {}

/** Finds packets by time in a file that is not indexed. */
class PacketProbe {
  readonly #source: ByteSource;
  readonly #frame: FrameReader;
  /** Where the first packet begins. */
  readonly #first: number;
  readonly #control: TaskControl;
  readonly #met = new ProbedHeads();
  readonly #bytes = new Uint8Array(LEAD_BYTES + TAIL_BYTES);

  constructor(source: ByteSource, section: CaptureSection, first: number, control: TaskControl) {
    this.#source = source;
    this.#frame = new FrameReader(section);
    this.#first = first;
    this.#control = control;
  }

  /** Finds the bytes with the packets of a span, those around it, and all that is needed to print them. */
  async partAround(from: number, to: number, stretchBytes: number): Promise<{ start: number; end: number }> {
    const first = await this.#packetFrom(this.#first);
    const last = await this.#packetFrom(this.#source.size - CHAIN_BYTES);
    if (first && last && last.stamp < first.stamp - GUARD_MS) throw new Uncertain();
    // If the span has no packets, the nearest ones are needed, and they can be just as much out of order.
    const before = (await this.#around(from - GUARD_MS)).low;
    const start = before && (await this.#around(before.stamp - GUARD_MS)).low;
    const after = (await this.#around(to + GUARD_MS)).high;
    const end = after && (await this.#around(after.stamp + GUARD_MS)).high;
    const stretch = Math.floor((start?.offset ?? 0) / stretchBytes) * stretchBytes;
    const followed = await this.#packetFrom(stretch - stretchBytes);
    return { start: followed?.offset ?? this.#first, end: end?.offset ?? this.#source.size };
  }

  /**
   * Finds two packets at most a block apart: the first is earlier than `target`, and the second is not.
   * Undefined means the start or end of the file.
   */
  async #around(target: number): Promise<{ low: ProbedHead | undefined; high: ProbedHead | undefined }> {
    let { low, high } = this.#met.around(target);
    const { size } = this.#source;
    let [start, end] = [low?.offset ?? this.#first, high?.offset ?? size];
    for (let step = 0; end - start > BLOCK_BYTES; step++) {
      const place = placeBetween(low, high && { ...high, offset: end }, size, target, step);
      const packet = await this.#packetFrom(place);
      const isInOrder =
        !packet ||
        (packet.stamp >= (low?.stamp ?? -Infinity) - GUARD_MS &&
          packet.stamp <= (high?.stamp ?? Infinity) + GUARD_MS);
      if (!isInOrder) throw new Uncertain();
      if (packet && packet.stamp < target) [low, start] = [packet, packet.offset];
      else [high, end] = [packet, place];
    }
    return { low, high };
  }

  /** Finds the first packet that starts at or after an offset. Undefined if there is none. */
  async #packetFrom(place: number): Promise<ProbedHead | undefined> {
    this.#control.signal?.throwIfAborted();
    const position = Math.max(this.#first, place - LEAD_BYTES);
    const filled = await this.#source.read(this.#bytes, position);
    const view = new DataView(this.#bytes.buffer, 0, filled);
    const frame = this.#frame;
    const isLast = position + filled >= this.#source.size;
    for (let at = position === this.#first ? 0 : this.#chainTo(view, place - position); at < filled;) {
      const next = frame.read(view, at, filled);
      // The last packet of a file may be truncated.
      if (isLast && (next === CUT_OFF || next > filled)) return undefined;
      if (next < 0 || frame.content === 'section' || frame.content === 'interface') throw new Uncertain();
      if (position + at >= place && frame.content === 'packet') {
        const packet = { offset: position + at, stamp: frame.seconds * 1000 + frame.micros / 1000 };
        if (Number.isNaN(packet.stamp)) throw new Uncertain();
        this.#met.add(packet);
        return packet;
      }
      at = next;
    }
    if (!isLast) throw new Uncertain();
    return undefined;
  }

  /**
   * Finds the start of a chain of frames that reaches `end` and is long enough to rule out a chance match.
   */
  #chainTo(view: DataView, end: number): number {
    for (let from = 0; from + CHAIN_BYTES <= end; from++) {
      let [at, before, count] = [from, NaN, 0];
      for (; at >= 0 && at < end; count++) {
        at = endOfValidFrame(this.#frame, view, at, before);
        if (this.#frame.content === 'packet') before = this.#frame.seconds;
        else if (count === 0) break;
      }
      if (at >= end && count >= CHAIN) return from;
    }
    throw new Uncertain();
  }
}
