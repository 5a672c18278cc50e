import type { Span } from '../../log/instant.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { FrameReader } from './frames.ts';
import type { PacketIndex } from './packetIndex.ts';
import { Segment } from './segment.ts';

/** A TCP segment of a capture. The object is reused for the next segment, so it must not be kept. */
export interface CapturedSegment {
  readonly block: number;
  /** The 0-based number of its packet, which is also its line. */
  readonly packet: number;
  readonly frame: FrameReader;
  readonly segment: Segment;
  /** The buffer that the offsets in `frame` and `segment` refer to. */
  readonly bytes: Uint8Array;
}

/**
 * Reads the TCP segments of a capture in file order. `visit` returns true to skip the rest of a block.
 * With `span`, only the blocks that overlap it are read. Rejects with an I/O error or the signal's reason.
 */
export async function eachSegment(
  raw: ByteSource,
  { starts, ends, sections, count, packets, min, max }: PacketIndex,
  visit: (captured: CapturedSegment) => boolean,
  { span, ...control }: TaskControl & { readonly span?: Span } = {},
): Promise<void> {
  const segment = new Segment();
  const yielder = new Yielder(control);
  let bytes = new Uint8Array(0);
  for (let block = 0; block < count; block++) {
    const [start = 0, end = 0, section] = [starts[block], ends[block], sections[block]];
    if (!section || (span && ((min[block] ?? 0) > span.to || (max[block] ?? 0) < span.from))) continue;
    if (bytes.length < end - start) bytes = new Uint8Array(end - start);
    const bytesRead = await raw.read(bytes.subarray(0, end - start), start);
    const view = new DataView(bytes.buffer, 0, bytesRead);
    const frame = new FrameReader(section);
    const captured = { block, frame, segment, bytes, packet: (packets[block] ?? 0) - 1 };
    for (let at = 0; at < bytesRead;) {
      const next = frame.read(view, at, bytesRead);
      if (next <= at) break;
      at = next;
      if (frame.content !== 'packet') continue;
      captured.packet++;
      const isTcp = segment.read(bytes, frame.start, frame.end, frame.size, frame.link);
      if (isTcp && visit(captured)) break;
    }
    await yielder.yieldIfDue();
  }
}

/** Whether any of the indexed packets is a TCP segment. Rejects with an I/O error. */
export async function hasTcp(raw: ByteSource, index: PacketIndex): Promise<boolean> {
  let isFound = false;
  await eachSegment(raw, index, () => (isFound = true));
  return isFound;
}
