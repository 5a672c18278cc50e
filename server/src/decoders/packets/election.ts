import type { PacketMessage, PacketMessageReader } from './message.ts';
import { u32 } from './segment.ts';

const STATES = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'] as const;

/** The size of a vote's state, leader, zxid and round. What follows depends on the version. */
const VOTE_BYTES = 28;
/** The maximum size of a vote, which includes the ensemble's configuration. */
const MAX_VOTE_BYTES = 1 << 20;

/**
 * Reads one direction of an election connection. The connecting server first identifies itself. After that,
 * each vote is preceded by its length, which is usually sent in a separate segment.
 */
export class ElectionReader implements PacketMessageReader {
  #isFirst: boolean;

  constructor(isInitiator: boolean) {
    this.#isFirst = isInitiator;
  }

  read(bytes: Uint8Array, start: number, end: number, length: number): PacketMessage | undefined {
    const isFirst = this.#isFirst;
    this.#isFirst = false;
    return (
      (isFirst ? introductionAt(bytes, start, end, length) : undefined) ?? voteAt(bytes, start, end, length)
    );
  }
}

/**
 * Reads the connecting server's introduction: only its id up to 3.4, and a marker, its id and its address
 * since 3.5.
 */
function introductionAt(
  bytes: Uint8Array,
  start: number,
  end: number,
  length: number,
): PacketMessage | undefined {
  const hasMarker = u32(bytes, start) === 0xffffffff && u32(bytes, start + 4) >>> 16 === 0xffff;
  const at = hasMarker ? start + 8 : start;
  if (at + 8 > end || (!hasMarker && length !== 8) || u32(bytes, at) !== 0) return undefined;
  const details = `server ${u32(bytes, at + 4)}`;
  return { name: 'HELLO', zxidAt: -1, sessionAt: -1, headerStart: start, headerEnd: at + 8, details };
}

function voteAt(bytes: Uint8Array, start: number, end: number, length: number): PacketMessage | undefined {
  const hasLength = u32(bytes, start) === length - 4;
  const at = hasLength ? start + 4 : start;
  const state = STATES[u32(bytes, at)];
  const voteLength = length - (at - start);
  if (at + VOTE_BYTES > end || voteLength < 36 || voteLength > MAX_VOTE_BYTES || state === undefined)
    return undefined;
  // The upper halves of the leader id and the round must be 0, because both are small numbers.
  if (u32(bytes, at + 4) !== 0 || u32(bytes, at + 20) !== 0) return undefined;
  const details = `${state} for ${u32(bytes, at + 8)} round ${u32(bytes, at + 24)}`;
  return {
    name: 'VOTE',
    zxidAt: at + 12,
    sessionAt: -1,
    headerStart: start,
    headerEnd: at + VOTE_BYTES,
    details,
  };
}
