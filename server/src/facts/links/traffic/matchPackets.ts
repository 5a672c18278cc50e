// Finds the packets of one capture in another. Offload splits and merges them, so they are matched by their bytes.
import { firstIndexWhere } from '../../../log/bisect.ts';
import { sequenceDiff } from '../../../log/connection.ts';
import { addTo } from '../../../log/lists.ts';
import { type ByEnd, byEnd, type End } from './direction.ts';
import type { Capture, Packet } from './readCaptures.ts';

/** A sent packet, and its arrival if the receiver's capture has it. */
export interface Transit {
  readonly sent: Packet;
  readonly arrived: Packet | undefined;
  /** How much longer it took than the fastest one. That does not depend on the clocks. */
  readonly delayMs: number;
}

/** The captures of both ends, on the leader's clock. */
export interface CapturePair {
  readonly captures: ByEnd<Capture>;
  readonly transits: ByEnd<readonly Transit[]>;
  /** The shortest round trip. Nothing shows how it divides between the directions. */
  readonly roundTripMs: number;
}

/** Offload and drifting clocks move a packet by less than this, in ms. */
export const JITTER_MS = 50;

export const sentBy = (end: End, { packets }: Capture): Packet[] =>
  packets.filter(({ sender }) => sender === end);

/** Groups the packets that have the first byte of a sent packet. Those without data are grouped by their numbers. */
function copiesOf(sent: readonly Packet[], packets: readonly Packet[]): (packet: Packet) => Packet[] {
  const startOf = ({ sequence }: Packet): number => sequenceDiff(sequence, sent[0]?.sequence ?? 0);
  const keyOf = (packet: Packet): number | string =>
    packet.bytes > 0 ? startOf(packet) : `${packet.sequence} ${packet.ack} ${packet.ends}`;
  const starts = [...new Set(sent.map(startOf))].sort((a, b) => a - b);
  const copies = new Map<number | string | undefined, Packet[]>();
  for (const packet of packets) {
    const start = startOf(packet);
    if (packet.bytes === 0) addTo(copies, keyOf(packet), packet);
    let index = firstIndexWhere(starts, (each) => each >= start);
    while ((starts[index] ?? Infinity) < start + packet.bytes) addTo(copies, starts[index++], packet);
  }
  return (packet) => copies.get(keyOf(packet)) ?? [];
}

/** Returns a test for an arrival that starts like a sent packet, but has an IP id that the sender's capture lacks. */
export function unrecordedCopyTest(sent: readonly Packet[]): (arrival: Packet) => boolean {
  const ids = new Set(sent.map(({ ipId }) => ipId));
  const starts = new Set(sent.map(({ sequence }) => sequence));
  return ({ ipId, sequence }) => ipId !== 0 && starts.has(sequence) && !ids.has(ipId);
}

/** More copies than this are duplicate ACKs, which are not told apart. */
const MAX_COPIES = 64;

/** Matches one direction. `usualMs` and `fastestMs` include the difference of the clocks, and are NaN without a match. */
function match(
  sent: readonly Packet[],
  received: readonly Packet[],
  sentUntil: number,
): { transits: Transit[]; fastestMs: number; usualMs: number } {
  const departuresOf = copiesOf(sent, sent);
  const arrivalsOf = copiesOf(sent, received);
  const times = sent
    .flatMap((packet) => {
      const [arrival, second] = arrivalsOf(packet);
      return arrival && !second && departuresOf(packet).length === 1 ? arrival.at - packet.at : [];
    })
    .sort((a, b) => a - b);
  const [fastestMs = NaN] = times;
  const isUnrecorded = unrecordedCopyTest(sent);
  const transits = sent.flatMap((packet) => {
    const departures = departuresOf(packet);
    const arrivals = arrivalsOf(packet);
    if (departures.length + arrivals.length > 2 * MAX_COPIES) return [];
    // Without an IP id, copies arrive in order. If some are missing, the shortest delay is assumed.
    const departureOf = (arrival: Packet, index: number): Packet | undefined => {
      const { ipId, at, sequence } = arrival;
      const same = departures.find((copy) => ipId !== 0 && copy.ipId === ipId);
      if (same) return same;
      const latest = departures.findLast((copy) => copy.at + fastestMs <= at + JITTER_MS);
      // The copy that arrived may be missing from the sender's capture.
      if (at - fastestMs > sentUntil || isUnrecorded(arrival) || (ipId !== 0 && sequence === packet.sequence))
        return latest && at - fastestMs - latest.at < JITTER_MS ? latest : undefined;
      return arrivals.length === departures.length ? departures[index] : latest;
    };
    const arrived = arrivals.find((arrival, index) => departureOf(arrival, index) === packet);
    // An arrival that matches no copy leaves open which of them were lost.
    if (!arrived && arrivals.some((arrival, index) => !departureOf(arrival, index))) return [];
    return { sent: packet, arrived, delayMs: arrived ? Math.max(0, arrived.at - packet.at - fastestMs) : 0 };
  });
  return { transits, fastestMs, usualMs: times[times.length >> 1] ?? NaN };
}

const shifted = (capture: Capture, ms: number): Capture => ({
  ...capture,
  from: capture.from + ms,
  to: capture.to + ms,
  packets: capture.packets.map((packet) => ({ ...packet, at: packet.at + ms })),
});

const matchBoth = (captures: ByEnd<Capture>): ByEnd<ReturnType<typeof match>> =>
  byEnd((end, other) => match(sentBy(end, captures[end]), sentBy(end, captures[other]), captures[end].to));

/** Finds a capture of each end. If their hosts are unknown, the order in which packets appear shows them. */
export function pairCaptures(all: readonly Capture[]): CapturePair | undefined {
  for (const leader of all.filter(({ host }) => host !== 'learner'))
    for (const learner of all.filter((capture) => capture !== leader && capture.host !== 'leader')) {
      let captures = { leader, learner };
      let matches = matchBoth(captures);
      // A round trip takes no time in two copies of one capture.
      if (!(matches.leader.usualMs + matches.learner.usualMs > 0)) continue;
      const roundTripMs = matches.leader.fastestMs + matches.learner.fastestMs;
      const aheadMs = Math.min(0, matches.leader.fastestMs) - Math.min(0, matches.learner.fastestMs);
      if (Math.abs(aheadMs) > JITTER_MS / 5) {
        captures = { leader, learner: shifted(learner, -aheadMs) };
        matches = matchBoth(captures);
      }
      return { captures, roundTripMs, transits: byEnd((end) => matches[end].transits) };
    }
  return undefined;
}
