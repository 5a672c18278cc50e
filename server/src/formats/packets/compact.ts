import type { CompactContext, CompactSpan } from '../../log/compact.ts';
import { stampOf } from './headerFinder.ts';

/** The time of a packet in UTC, with its fraction of a second. */
const TIME = /^[\d-]{10}T[\d:]{8}(\.\d{6})Z/;

/** Replaces the UTC timestamp of each packet with its local time of day. */
export const compactPackets = (lines: readonly string[], { formatTime }: CompactContext): CompactSpan[][] =>
  lines.map((line) => {
    const [time, fraction] = TIME.exec(line) ?? [];
    const stamp = stampOf(line);
    if (time === undefined || Number.isNaN(stamp)) return [];
    return [
      { start: 0, end: 0, text: formatTime(stamp, fraction) },
      { start: 0, end: time.length },
    ];
  });
