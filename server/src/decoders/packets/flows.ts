import { sequenceDiff } from '../../log/connection.ts';
import { parseEndpoint, formatEndpoint } from '../../log/endpoint.ts';
import { isElectionPort, isQuorumPort } from '../../log/ports.ts';
import { ElectionReader } from './election.ts';
import type { FrameReader } from './frames.ts';
import type { PacketMessage, PacketMessageReader } from './message.ts';
import { isPing, QuorumReader } from './quorum.ts';
import { FIN, RST, type Segment, SYN, u16, u32 } from './segment.ts';

/** How many segments of a flow are remembered, to recognise their duplicates. */
const MAX_RECENT = 16;
/**
 * A repeated segment within this time is a duplicate from another interface. TCP does not retransmit sooner
 * unless the receiver asks for it.
 */
const DUPLICATE_WINDOW_MICROS = 1_000;
/** The window for a packet with an IP id. The id identifies a duplicate even after a delay in a queue. */
const DUPLICATE_WITH_ID_WINDOW_MICROS = 100_000;

/** The tracked state of one direction of a connection. */
export class Flow {
  readonly from: string;
  readonly to: string;
  /** `10.77.0.105:2888      > 10.77.0.103:43002    `. */
  readonly endpoints: Uint8Array;
  /** Whether the last segment was a retransmission. */
  isRetransmission = false;
  /** Whether the last segment was an earlier packet, recorded again on another interface. */
  isDuplicate = false;
  /** The sequence number after the last one that was seen. */
  #nextSequence: number | undefined;
  /** The interface that last recorded new data. */
  #interface = 0;
  /** Sequence number, IP id and time of the recent segments, as a ring. */
  readonly #recent: number[] = [];
  #count = 0;
  readonly #makeReader: () => PacketMessageReader | undefined;
  #reader: PacketMessageReader | undefined;

  constructor(from: string, to: string, makeReader: () => PacketMessageReader | undefined) {
    this.from = from;
    this.to = to;
    this.endpoints = ascii(`${from.padEnd(IPV4_WIDTH)} > ${to.padEnd(IPV4_WIDTH)}`);
    this.#makeReader = makeReader;
    this.#reader = makeReader();
  }

  /** Processes the next segment, and returns its first readable message. */
  process(bytes: Uint8Array, segment: Segment, { seconds, micros }: FrameReader): PacketMessage | undefined {
    const { sequence, length, flags, start, end } = segment;
    const timeMicros = seconds * 1e6 + micros;
    const isRepeat = this.#repeatsData(segment);
    this.isDuplicate = isRepeat && this.#isRecordedAgain(segment, timeMicros);
    this.isRetransmission = isRepeat && !this.isDuplicate;
    if (!this.isDuplicate && (length > 0 || (flags & (SYN | FIN)) !== 0))
      this.#remember(segment, timeMicros, isRepeat);
    if (length === 0 || (flags & (SYN | RST)) !== 0) return undefined;
    // On a port other than the default, a ping identifies the protocol.
    if (!this.#reader && isPing(bytes, start, end, length)) this.#reader = new QuorumReader();
    return this.#reader?.read(bytes, start, end, length, sequence, isRepeat);
  }

  #remember(segment: Segment, timeMicros: number, isRepeat: boolean): void {
    const slot = 3 * (this.#count++ % MAX_RECENT);
    this.#recent[slot] = segment.sequence;
    this.#recent[slot + 1] = segment.ipId;
    this.#recent[slot + 2] = timeMicros;
    if (!isRepeat) this.#interface = segment.interface;
  }

  /**
   * Whether a segment is a duplicate: `tcpdump -i any` records a packet on each interface that it passes. A
   * retransmission differs in that it gets a new IP id.
   */
  #isRecordedAgain(segment: Segment, timeMicros: number): boolean {
    if (segment.interface !== this.#interface) return true;
    const { sequence, ipId } = segment;
    const since = timeMicros - (ipId === 0 ? DUPLICATE_WINDOW_MICROS : DUPLICATE_WITH_ID_WINDOW_MICROS);
    const recent = this.#recent;
    for (let slot = 0; slot < recent.length; slot += 3)
      if (recent[slot] === sequence && recent[slot + 1] === ipId && (recent[slot + 2] ?? 0) > since)
        return true;
    return false;
  }

  #repeatsData({ sequence, length, flags }: Segment): boolean {
    const isSyn = (flags & SYN) !== 0;
    const size = length + (isSyn ? 1 : 0) + ((flags & FIN) !== 0 ? 1 : 0);
    if (size === 0) return false;
    const next = this.#nextSequence;
    const end = (sequence + size) >>> 0;
    const isNewConnection = isSyn && next !== end;
    if (next === undefined || isNewConnection) {
      this.#nextSequence = end;
      if (isNewConnection) this.#reader = this.#makeReader();
      return false;
    }
    if (sequenceDiff(end, next) > 0) this.#nextSequence = end;
    // A single old byte is a keep-alive or window probe, not a retransmission.
    const isProbe = sequenceDiff(sequence, next) === -1 && length <= 1 && (flags & (SYN | FIN)) === 0;
    return sequenceDiff(sequence, next) < 0 && !isProbe;
  }
}

/** The longest IPv4 address with its port. */
const IPV4_WIDTH = '255.255.255.255:65535'.length;

/** Tracks all connections of a capture. */
export class Flows {
  /** The flows, by a hash of their addresses and ports. */
  readonly #flows = new Map<number, TrackedFlow[]>();

  /** Finds the direction that a segment belongs to. */
  flowOf(bytes: Uint8Array, segment: Segment): Flow {
    const { addresses, ports } = segment;
    const addressBytes = segment.isIpv6 ? 32 : 8;
    const half = addressBytes / 2;
    const from = u32(bytes, addresses + half - 4);
    const to = u32(bytes, addresses + addressBytes - 4);
    const hash = (Math.imul(Math.imul(from, 31) + to, 31) + u32(bytes, ports)) & 0x3fffffff;
    const bucket = this.#flows.get(hash);
    if (bucket)
      for (const { key, flow } of bucket)
        if (key.length === addressBytes + 4 && matchesKey(key, bytes, addresses, ports, addressBytes))
          return flow;
    const key = new Uint8Array(addressBytes + 4);
    key.set(bytes.subarray(addresses, addresses + addressBytes));
    key.set(bytes.subarray(ports, ports + 4), addressBytes);
    const flow = createFlow(key, half);
    if (bucket) bucket.push({ key, flow });
    else this.#flows.set(hash, [{ key, flow }]);
    return flow;
  }
}

interface TrackedFlow {
  /** Both addresses, then both ports. */
  readonly key: Uint8Array;
  readonly flow: Flow;
}

function matchesKey(
  key: Uint8Array,
  bytes: Uint8Array,
  addresses: number,
  ports: number,
  addressBytes: number,
): boolean {
  for (let at = 0; at < addressBytes; at++) if (key[at] !== bytes[addresses + at]) return false;
  for (let at = 0; at < 4; at++) if (key[addressBytes + at] !== bytes[ports + at]) return false;
  return true;
}

function createFlow(key: Uint8Array, addressBytes: number): Flow {
  const from = u16(key, 2 * addressBytes);
  const to = u16(key, 2 * addressBytes + 2);
  const makeReader = (): PacketMessageReader | undefined => {
    if (isQuorumPort(from) || isQuorumPort(to)) return new QuorumReader();
    if (isElectionPort(from) || isElectionPort(to)) return new ElectionReader(!isElectionPort(from));
    return undefined;
  };
  return new Flow(
    endpointText(key.subarray(0, addressBytes), from),
    endpointText(key.subarray(addressBytes, 2 * addressBytes), to),
    makeReader,
  );
}

/** Formats `10.77.0.105:2888` or `[fd00::105]:2888`. */
export function endpointText(address: Uint8Array, port: number): string {
  if (address.length === 4) return `${address.join('.')}:${port}`;
  const groups = Array.from({ length: 8 }, (_, group) => u16(address, 2 * group).toString(16)).join(':');
  const endpoint = parseEndpoint(`[${groups}]:${port}`);
  return endpoint ? formatEndpoint(endpoint) : `[${groups}]:${port}`;
}

const ascii = (text: string): Uint8Array => new TextEncoder().encode(text);
