import type { TcpSegment } from './connection.ts';
import { isQuorumPort, portOf } from './ports.ts';

/** A segment with its time, in ms since 1970. */
export interface TimedSegment extends Omit<TcpSegment, 'opens'> {
  readonly at: number;
}

/** A period in which one side of a quorum connection sent no new data although it should have. */
export interface Silence<Segment extends TimedSegment = TimedSegment> {
  /** The silent end and the other one: `10.30.0.11:43002`. */
  readonly silent: string;
  readonly other: string;
  /** The silent end's last data segment, and its next one if the capture has any. */
  readonly last: Segment;
  readonly next: Segment | undefined;
  /** The time of `next`, or else of the other side's last segment. */
  readonly to: number;
  /** When either side closed the connection, if that happened before the silence ended. */
  readonly closedAt: number | undefined;
  /** Whether the other side was waiting for a reply. If not, only the leader's regular pings are missing. */
  readonly isAwaited: boolean;
  /**
   * The silent end's ACKs, which its kernel sends while the host and link are up. Empty if they stopped too.
   */
  readonly acks: readonly Segment[];
  /** The retransmissions of both sides. */
  readonly retransmissions: readonly Segment[];
  /**
   * The ends that retransmitted twice in a row. A single retransmission may be a tail loss probe on a healthy
   * link.
   */
  readonly stuck: readonly string[];
}

/**
 * The shortest gap that counts as a silence. Shorter ones are normal: a leader pings each learner twice a
 * tick, and gets a reply at once.
 */
const MIN_SILENCE_MS = 2_500;
/** Shorter gaps are within one exchange, and do not show the ping interval. */
const MIN_INTERVAL_MS = 250;
/** A segment this close to either end of a gap was already in flight, or ended the gap. */
const IN_FLIGHT_MS = 500;
/** How many intervals show that a leader has begun to ping. It does not ping while a learner synchronises. */
const MIN_INTERVALS = 3;
/** A silence must last at least this many times the side's median interval. */
const MIN_INTERVAL_FACTOR = 2.5;
/** The shortest retransmission timeout of Linux. */
const MIN_RTO_MS = 200;
/**
 * The size of ACKEPOCH, which no other learner packet has. After it, a learner only receives until it has the
 * snapshot.
 */
const ACKEPOCH_BYTES = 24;

/** Finds the silences on quorum connections, from the segments of one capture in time order. */
export class SilenceFinder<Segment extends TimedSegment> {
  readonly #sides = new Map<string, Side<Segment>>();
  readonly #ports: readonly number[];

  /** `ports` are the quorum ports besides the default one. */
  constructor(ports: readonly number[]) {
    this.#ports = ports;
  }

  add(segment: Segment): void {
    const { from, to } = segment;
    this.#side(from, to).addSent(segment);
    this.#side(to, from).addReceived(segment);
  }

  /** Ends the search, and returns the silences in time order. */
  finish(): Silence<Segment>[] {
    return [...this.#sides.values()].flatMap((side) => side.finish()).sort((a, b) => a.last.at - b.last.at);
  }

  #side(from: string, to: string): Side<Segment> {
    const key = `${from} ${to}`;
    const existing = this.#sides.get(key);
    if (existing) return existing;
    const side = new Side<Segment>(isQuorumPort(portOf(from), this.#ports));
    this.#sides.set(key, side);
    return side;
  }
}

/** The events on a connection since one side last sent new data. */
interface Gap<Segment> {
  readonly last: Segment;
  readonly acks: Segment[];
  readonly retransmissions: Segment[];
  /** When each end began to retransmit, since its last new data. */
  retryingSince?: Map<string, number>;
  stuck?: Set<string>;
  /** When the other side first sent data that needs a reply, and when it was last seen. */
  replyDueSince?: number;
  otherSeenAt?: number;
  closedAt?: number;
  /** Set if the other side had a zero window, so that this one could not send. */
  isBlocked?: true;
}

function addRetransmission<Segment extends TimedSegment>(gap: Gap<Segment>, segment: Segment): void {
  const { from, at } = segment;
  const since = gap.retryingSince?.get(from) ?? at;
  gap.retransmissions.push(segment);
  (gap.retryingSince ??= new Map()).set(from, since);
  if (at - since >= MIN_RTO_MS) (gap.stuck ??= new Set()).add(from);
}

/** One direction of a connection. */
class Side<Segment extends TimedSegment> {
  readonly #isLeader: boolean;
  readonly #intervals: number[] = [];
  readonly #silences: Silence<Segment>[] = [];
  #gap: Gap<Segment> | undefined;

  constructor(isLeader: boolean) {
    this.#isLeader = isLeader;
  }

  addSent(segment: Segment): void {
    const { at, bytes, isRetransmission, ends, hasZeroWindow } = segment;
    const gap = this.#gap;
    if (bytes > 0 && !isRetransmission) {
      this.#endGap(segment);
      this.#gap = { last: segment, acks: [], retransmissions: [] };
    } else if (!gap) return;
    else if (ends) gap.closedAt ??= at;
    else if (bytes > 0) addRetransmission(gap, segment);
    else {
      gap.acks.push(segment);
      // A zero window shows data that the process has not read.
      if (hasZeroWindow) gap.replyDueSince ??= at;
    }
  }

  addReceived(segment: Segment): void {
    const { at, bytes, isRetransmission, ends, hasZeroWindow } = segment;
    const gap = this.#gap;
    if (!gap) return;
    gap.otherSeenAt = at;
    if (hasZeroWindow) gap.isBlocked = true;
    if (bytes > 0 && isRetransmission) addRetransmission(gap, segment);
    else if (bytes > 0) gap.retryingSince?.delete(segment.from);
    if (bytes > 0 && gap.closedAt === undefined && at - gap.last.at >= IN_FLIGHT_MS) gap.replyDueSince ??= at;
    if (ends) gap.closedAt ??= at;
  }

  finish(): Silence<Segment>[] {
    this.#endGap(undefined);
    const medianInterval = this.#intervals.sort((a, b) => a - b)[this.#intervals.length >> 1] ?? 0;
    const hasRegularPings = this.#intervals.length >= MIN_INTERVALS;
    return this.#silences.filter(
      ({ last, to }) => !hasRegularPings || to - last.at >= MIN_INTERVAL_FACTOR * medianInterval,
    );
  }

  #endGap(next: Segment | undefined): void {
    if (!this.#gap) return;
    const {
      last,
      acks,
      retransmissions,
      replyDueSince = Infinity,
      otherSeenAt,
      closedAt,
      isBlocked,
    } = this.#gap;
    const to = next?.at ?? otherSeenAt ?? last.at;
    const isPinging = this.#isLeader && this.#intervals.length >= MIN_INTERVALS;
    if (next && to - last.at >= MIN_INTERVAL_MS) this.#intervals.push(to - last.at);
    if (to - last.at < MIN_SILENCE_MS || isBlocked) return;
    // A learner only replies, so it is not at fault while its leader is silent.
    const isAwaited =
      to - replyDueSince >= (this.#isLeader ? IN_FLIGHT_MS : MIN_SILENCE_MS - 2 * IN_FLIGHT_MS);
    const isSyncing = last.bytes === ACKEPOCH_BYTES;
    const isOpen = (closedAt ?? to) - last.at >= MIN_SILENCE_MS;
    if (!(isAwaited || isPinging) || isSyncing || !isOpen) return;
    const keptAcking = acks.some(({ at }) => at > last.at + IN_FLIGHT_MS && at < to - IN_FLIGHT_MS);
    this.#silences.push({
      silent: last.from,
      other: last.to,
      last,
      next,
      to,
      closedAt,
      isAwaited,
      acks: keptAcking ? acks.filter(({ at }) => at < to) : [],
      retransmissions,
      stuck: [...(this.#gap.stuck ?? [])],
    });
  }
}
