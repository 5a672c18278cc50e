import type { TcpSegment } from '../../log/connection.ts';
import { type Instant, type Interval, stamp } from '../../log/instant.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import { yieldToOthers } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

/** A TCP segment in a packet capture, with its time and its 0-based line in the decoded text. */
export interface DatedSegment extends TcpSegment {
  readonly at: Instant;
  readonly line: number;
  /** The text of that line. */
  readonly text: string;
}

/** The maximum bytes of text that one query reads: about 300,000 packets. */
const MAX_BYTES = 48 << 20;

/** Whether a capture has more packets in a window than {@link readSegments} reads. Rejects with an I/O error. */
export async function isTooDense({ log, clock }: DatedLog, { from, to }: Interval): Promise<boolean> {
  const timeIndex = await log.timeIndex();
  const first = clock.toStamp(from);
  const last = clock.toStamp(to);
  const sizes = blocksWhere(timeIndex, (min, max) => min <= last && max >= first).map(
    (block) => (timeIndex.offsets[block + 1] ?? 0) - (timeIndex.offsets[block] ?? 0),
  );
  return sizes.reduce((sum, size) => sum + size, 0) > MAX_BYTES;
}

/**
 * Reads the segments of a capture in a window, in file order, filtered by `isWanted`. Rejects with an
 * I/O error.
 */
export async function readSegments(
  { log, clock }: DatedLog,
  { from, to }: Interval,
  isWanted: (segment: TcpSegment) => boolean,
): Promise<DatedSegment[]> {
  const { dialect } = log;
  const parseSegment = dialect.connections?.segment;
  if (!parseSegment) return [];
  const timeIndex = await log.timeIndex();
  const first = clock.toStamp(from);
  const last = clock.toStamp(to);
  const segments: DatedSegment[] = [];
  await log.read(async (source) => {
    let remaining = MAX_BYTES;
    for (const block of blocksWhere(timeIndex, (min, max) => min <= last && max >= first)) {
      const offset = timeIndex.offsets[block] ?? 0;
      const bytes = new Uint8Array((timeIndex.offsets[block + 1] ?? offset) - offset);
      remaining -= bytes.length;
      if (remaining < 0) break;
      const text = decoder.decode(bytes.subarray(0, await source.read(bytes, offset)));
      const finder = dialect.headerFinder(timeIndex.lines[block]);
      let start = 0;
      text.split('\n').forEach((line, index) => {
        const at = finder.stampAt(bytes, start, start + line.length);
        start += line.length + 1;
        if (!(at >= first && at <= last)) return;
        const segment = parseSegment(line);
        if (!segment || !isWanted(segment)) return;
        const { from: sender, to: receiver, bytes: length, hasZeroWindow, isRetransmission, ends } = segment;
        // The fields are listed because spreading tens of thousands of segments takes longer than reading
        // them.
        segments.push({
          from: sender,
          to: receiver,
          bytes: length,
          hasZeroWindow,
          isRetransmission,
          opens: segment.opens,
          ends,
          at: clock.toInstant(stamp(at)),
          line: (timeIndex.lines[block] ?? 0) + index,
          text: line,
        });
      });
      await yieldToOthers();
    }
  });
  return segments;
}

/** Decoded captures are ASCII, so string offsets equal byte offsets. */
const decoder = new TextDecoder('latin1');
