import { sequenceDiff } from '../../log/connection.ts';
import type { PacketMessage, PacketMessageReader } from './message.ts';
import { u32 } from './segment.ts';

/** The packets of ZooKeeper's quorum protocol, by their numbers. */
const PACKET_NAMES = [
  '',
  'REQUEST',
  'PROPOSAL',
  'ACK',
  'COMMIT',
  'PING',
  'REVALIDATE',
  'SYNC',
  'INFORM',
  'COMMITANDACTIVATE',
  'NEWLEADER',
  'FOLLOWERINFO',
  'UPTODATE',
  'DIFF',
  'TRUNC',
  'SNAP',
  'OBSERVERINFO',
  'LEADERINFO',
  'ACKEPOCH',
  'INFORMANDACTIVATE',
] as const;
const REQUEST = 1;
const PING = 5;
const NEWLEADER = 10;
const SNAP = 15;

const MAX_DATA_BYTES = 64 << 20;
/** The size of type, zxid and data length. After the data come four more bytes, the number of auth ids. */
const HEADER_BYTES = 16;
const TRAILER_BYTES = 4;

/**
 * The valid data lengths by packet type, where -1 means no data. This is stricter than ZooKeeper, because the
 * bytes may be anything.
 */
const IS_VALID_LENGTH: Readonly<Record<number, (length: number) => boolean>> = {
  1: (length) => length >= 16,
  2: (length) => length >= 32,
  5: (length) => length <= 0 || length % 12 === 0,
  6: (length) => length === 9 || length === 12,
  8: (length) => length >= 32,
  9: (length) => length === 8,
  10: (length) => length <= 1 << 20,
  11: (length) => [-1, 8, 12, 20].includes(length),
  16: (length) => [-1, 8, 12, 20].includes(length),
  17: (length) => length === 4,
  18: (length) => length === 4,
  19: (length) => length >= 40,
};
const hasNoData = (length: number): boolean => length <= 0;

/**
 * Returns the data length of the packet at `at`, or -1 if it has no data. Undefined if it is not a valid
 * packet.
 */
function dataLength(bytes: Uint8Array, at: number): number | undefined {
  const type = u32(bytes, at);
  if (type < 1 || type >= PACKET_NAMES.length) return undefined;
  const length = u32(bytes, at + 12) | 0;
  return length >= -1 && length <= MAX_DATA_BYTES && (IS_VALID_LENGTH[type] ?? hasNoData)(length)
    ? length
    : undefined;
}

/**
 * Whether a segment is exactly one PING. No other protocol of ZooKeeper has a message that looks the same.
 */
export function isPing(bytes: Uint8Array, start: number, end: number, length: number): boolean {
  const dataBytes = u32(bytes, start) === PING ? dataLengthWithin(bytes, start, end) : undefined;
  return dataBytes !== undefined && length === HEADER_BYTES + Math.max(0, dataBytes) + TRAILER_BYTES;
}

/**
 * Reads one direction of a connection between a leader and a learner.
 *
 * Packets have no marker and no gaps between them, so the start of the next one is tracked. If it is unknown,
 * a segment is assumed to start with a packet: ZooKeeper sends whole packets unless it has a lot to send.
 */
export class QuorumReader implements PacketMessageReader {
  /** The sequence number at which the next packet begins. */
  #nextPacketSequence: number | undefined;
  /**
   * The epoch of a snapshot's zxid, while the snapshot is being transferred. A snapshot is raw data, not
   * packets.
   */
  #snapshotEpoch: number | undefined;

  read(
    bytes: Uint8Array,
    start: number,
    end: number,
    length: number,
    sequence: number,
    isRetransmission: boolean,
  ): PacketMessage | undefined {
    if (isRetransmission)
      return dataLengthWithin(bytes, start, end) === undefined ? undefined : messageAt(bytes, start, end);
    const next = this.#nextPacketSequence;
    const isKnown = next !== undefined && sequenceDiff(next, sequence) >= 0;
    if (isKnown && sequenceDiff(next, sequence + length) >= 0) return undefined;
    let at = isKnown ? start + sequenceDiff(next, sequence) : start;
    this.#nextPacketSequence = undefined;
    if (!this.#mayStartPacket(bytes, at, end)) return undefined;
    const first = messageAt(bytes, at, end);
    for (;;) {
      const dataBytes = dataLengthWithin(bytes, at, end);
      // The rest was not captured or is not a packet. Assume that the next segment starts with a packet.
      if (dataBytes === undefined) return first;
      const type = u32(bytes, at);
      if (type === SNAP) {
        this.#snapshotEpoch = u32(bytes, at + 4);
        return first;
      }
      const dataEnd = at + HEADER_BYTES + Math.max(0, dataBytes);
      // A request ends with auth ids of unknown length. Assume that the next segment starts with a packet.
      if (type === REQUEST) return first;
      at = dataEnd + TRAILER_BYTES;
      if (at - start >= length) {
        this.#nextPacketSequence = (sequence + at - start) >>> 0;
        return first;
      }
    }
  }

  #mayStartPacket(bytes: Uint8Array, at: number, end: number): boolean {
    if (dataLengthWithin(bytes, at, end) === undefined) return false;
    if (this.#snapshotEpoch === undefined) return true;
    if (u32(bytes, at) !== NEWLEADER && u32(bytes, at + 4) !== this.#snapshotEpoch) return false;
    this.#snapshotEpoch = undefined;
    return true;
  }
}

/** Like {@link dataLength}, but undefined if the packet's header was not captured. */
const dataLengthWithin = (bytes: Uint8Array, at: number, end: number): number | undefined =>
  at + HEADER_BYTES <= end ? dataLength(bytes, at) : undefined;

const NO_ZXID = 0xffffffff;

function messageAt(bytes: Uint8Array, at: number, end: number): PacketMessage {
  const type = u32(bytes, at);
  const hasZxid = u32(bytes, at + 4) !== NO_ZXID;
  const dataAt = at + HEADER_BYTES;
  const hasDataBytes = (count: number): boolean => dataAt + count <= end && u32(bytes, at + 12) !== 0;
  const startsWithServerId = type === 11 || type === 16;
  const hasSessionId = startsWithSessionId(type, u32(bytes, at + 12) | 0) && hasDataBytes(8);
  const hasServerId = startsWithServerId && hasDataBytes(8);
  return {
    name: PACKET_NAMES[type] ?? '',
    zxidAt: hasZxid ? at + 4 : -1,
    sessionAt: hasSessionId ? dataAt : -1,
    headerStart: at,
    headerEnd: hasSessionId || hasServerId ? dataAt + 8 : dataAt,
    ...(hasServerId && { details: `server ${u32(bytes, dataAt + 4)}` }),
  };
}

/** Whether a packet's data starts with a session id: a request, a transaction, a ping, or a revalidation. */
const startsWithSessionId = (type: number, length: number): boolean =>
  type === REQUEST || type === 2 || type === 6 || type === 8 || (type === PING && length > 0);
