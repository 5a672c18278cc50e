// The TCP headers of some blocks of a capture, in a form that can be cached. They have none of its payload.
import type { WirePacket } from '../../log/connection.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { PacketIndex } from './packetIndex.ts';
import { type PacketQuery, wirePackets } from './wirePackets.ts';

export interface PacketRows {
  /** The sender and receiver of each direction. */
  readonly flows: readonly (readonly [string, string])[];
  readonly times: Float64Array;
  /** For each packet: its flow, line, sequence number, size, acknowledgement, IP id and flags. */
  readonly numbers: Uint32Array;
}

const ROW_LENGTH = 7;
const HAS_ACK = 1;
const HAS_ZERO_WINDOW = 2;
const IS_PING = 4;
const FIN = 8;
const RST = 16;
const OPENS = 32;
const IS_RETRANSMISSION = 64;

/** Reads the packets of the blocks `[first, end)`. Rejects with an I/O error. */
export async function readPacketRows(
  raw: ByteSource,
  index: PacketIndex,
  first: number,
  end: number,
): Promise<PacketRows> {
  const flows = new Map<string, number>();
  const ends: [string, string][] = [];
  const times: number[] = [];
  const numbers: number[] = [];
  const firstLine = index.packets[first] ?? 0;
  const visit = (packet: WirePacket): void => {
    const { from, to, at, line, sequence, bytes, ack = 0, ipId } = packet;
    if (line < firstLine) return;
    const key = `${from} ${to}`;
    const flow = flows.get(key) ?? ends.push([from, to]) - 1;
    flows.set(key, flow);
    times.push(at);
    numbers.push(flow, line, sequence, bytes, ack, ipId, flagsOf(packet));
  };
  // The block before shows which of the first packets are duplicates.
  const blocks = blocksOf(index, Math.max(0, first - 1), Math.min(end, index.count));
  await wirePackets(raw, blocks, {
    span: { from: -Infinity, to: Infinity },
    withHandshakes: true,
    isWanted: () => true,
    visit,
  });
  return { flows: ends, times: Float64Array.from(times), numbers: Uint32Array.from(numbers) };
}

const flagsOf = ({ ack, hasZeroWindow, isPing, opens, isRetransmission, ends }: WirePacket): number =>
  (ack === undefined ? 0 : HAS_ACK) |
  (hasZeroWindow ? HAS_ZERO_WINDOW : 0) |
  (isPing ? IS_PING : 0) |
  (opens ? OPENS : 0) |
  (isRetransmission ? IS_RETRANSMISSION : 0) |
  (ends ? { FIN, RST }[ends] : 0);

const blocksOf = (index: PacketIndex, first: number, end: number): PacketIndex => ({
  ...index,
  count: end - first,
  packets: index.packets.subarray(first, end + 1),
  starts: index.starts.subarray(first, end),
  ends: index.ends.subarray(first, end),
  min: index.min.subarray(first, end),
  max: index.max.subarray(first, end),
  sections: index.sections.slice(first, end),
});

/** Answers a query from rows, like {@link wirePackets}. It asks about each direction once for these rows. */
export function visitPacketRows({ flows, times, numbers }: PacketRows, query: PacketQuery): void {
  const wanted = flows.map((ends) => (query.isWanted(...ends) ? ends : undefined));
  for (const [row, at] of times.entries()) {
    const start = row * ROW_LENGTH;
    const ends = wanted[numbers[start] ?? 0];
    if (!ends || at < query.span.from || at > query.span.to) continue;
    const [line = 0, sequence = 0, bytes = 0, ack, ipId = 0, flags = 0] = numbers.subarray(
      start + 1,
      start + ROW_LENGTH,
    );
    const has = (flag: number): boolean => (flags & flag) !== 0;
    if (has(OPENS) && !query.withHandshakes) continue;
    const reset = has(RST) ? 'RST' : undefined;
    query.visit({
      from: ends[0],
      to: ends[1],
      at,
      line,
      sequence,
      bytes,
      ack: has(HAS_ACK) ? ack : undefined,
      ipId,
      hasZeroWindow: has(HAS_ZERO_WINDOW),
      isPing: has(IS_PING),
      opens: has(OPENS),
      isRetransmission: has(IS_RETRANSMISSION),
      ends: has(FIN) ? 'FIN' : reset,
    });
  }
}
