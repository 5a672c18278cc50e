import type { Columns, CompactContext, CompactSpan } from '../../log/compact.ts';
import { stampOf } from './headerFinder.ts';
import { partPositions } from './line.ts';

/** The time of a packet in UTC, with its fraction of a second. */
const TIME = /^[\d-]{10}T[\d:]{8}(\.\d{6})Z/;

/** Replaces the UTC timestamp of each packet with its local time of day. */
export const compactPackets = (
  lines: readonly string[],
  { formatTime, isNarrow }: CompactContext,
): CompactSpan[][] =>
  lines.map((line) => {
    const [time, fraction = ''] = TIME.exec(line) ?? [];
    const stamp = stampOf(line);
    if (time === undefined || Number.isNaN(stamp)) return [];
    return [
      { start: 0, end: 0, text: formatTime(stamp, isNarrow ? fraction.slice(0, 4) : fraction) },
      { start: 0, end: time.length },
      ...(isNarrow ? narrowSpans(line) : []),
    ];
  });

/** The last number of an address, and its port. */
const HOST_END = /(?<![\da-f])([\da-f]{1,4})\]?(:\d{1,5})$/;

/** Leaves what tells the two ends apart, the flags and the rest: `06:46:23.807 …131>114 [P.] retransmission`. */
function narrowSpans(line: string): CompactSpan[] {
  const { from, to, flags, window } = partPositions(line);
  if (!from || !to || !flags || !window) return [];
  const [source, target] = [from, to].map((columns) => HOST_END.exec(line.slice(...columns)));
  if (!source || !target) return [];
  const isOneHost = source[1] === target[1];
  const keptOf = (
    [start, end]: readonly [number, number],
    { index, 1: host = '', 2: port = '' }: RegExpExecArray,
  ): Columns =>
    isOneHost
      ? { start: end - port.length, end }
      : { start: start + index, end: start + index + host.length };
  const first = keptOf(from, source);
  const second = keptOf(to, target);
  const rest = line.length - line.slice(window[1]).trimStart().length;
  return [
    { start: from[0], end: first.start, text: '…' },
    { start: first.end, end: second.start, text: '>' },
    { start: second.end, end: flags[0] - 1, text: ' ' },
    { start: flags[1] + 1, end: rest, text: ' ' },
  ];
}
