import { lengthOf, type Span } from '../../../log/instant.ts';
import type { LineLocation } from '../../../protocol/lineLocation.ts';
import type { TrafficFigure, TrafficOutcome } from '../../../protocol/traffic.ts';
import { SECOND_MS } from '../../../protocol/units.ts';

/** An end of a quorum connection. A direction is named after its sender. */
export type End = 'leader' | 'learner';

export type ByEnd<Value> = Readonly<Record<End, Value>>;

export const ENDS: readonly End[] = ['leader', 'learner'];

export const otherEnd = (end: End): End => (end === 'leader' ? 'learner' : 'leader');

export const byEnd = <Value>(valueOf: (end: End, other: End) => Value): ByEnd<Value> => ({
  leader: valueOf('leader', 'learner'),
  learner: valueOf('learner', 'leader'),
});

/** The last timeout of a connection. */
export interface LastTimeout extends Span {
  /** The end that timed out, and so was reading. Undefined if the connection was closed without a timeout. */
  readonly waiter: End | undefined;
}

/** A delay, a stall or a queue matters if it takes a third of the timeout. */
export const significantMs = ({ from, to }: Span): number => (to - from) / 3;

/** Pause frames, starved interrupts or a deep queue can hold packets for up to this long, and then deliver all. */
const MAX_HOLD_MS = 10 * SECOND_MS;
/** Packets that come again this soon after the timeout may have been held, however long that is. */
const SOON_MS = 3 * SECOND_MS;

/** Returns for how long data must stay missing to count as lost, unless both captures show its fate. */
export const certainLossMs = (timeout: Span): number => Math.max(MAX_HOLD_MS, lengthOf(timeout) + SOON_MS);

/** What one kind of data shows about one direction. */
export interface Reading {
  readonly outcome: TrafficOutcome;
  /**
   * What else it shows:
   * - `missing`: the packets of this direction did not arrive in time
   * - `unanswered`: retransmissions got no ACK, so packets were missing in one direction or the other
   * - `dropped-by-host`: the same, although they are in the receiver's capture
   * - `only-large`: smaller packets kept arriving
   * - `no-reply`: the receiver's host acknowledged everything, but its process did not answer
   * - `sent-by-host`, `forged`: the RST is in its sender's capture, or is missing there
   */
  readonly sign?:
    | 'missing'
    | 'unanswered'
    | 'dropped-by-host'
    | 'only-large'
    | 'no-reply'
    | 'sent-by-host'
    | 'forged';
  /** With `missing` or `unanswered`: the data does not tell a loss from a sudden delay. */
  readonly mayBeLate?: boolean;
  /** The deciding figures: `0 of 11 packets arrived`. Empty if there are only counters that decide nothing. */
  readonly text: string;
  readonly at: LineLocation | undefined;
}

export interface Measurement extends Reading {
  readonly figures: readonly TrafficFigure[];
}

export const isFault = ({ outcome }: Pick<Reading, 'outcome'>): boolean =>
  outcome !== 'delivered' && outcome !== 'unknown';

/** Whether this direction's packets were lost or late. */
export const isBroken = (reading: Reading | undefined): boolean =>
  reading?.outcome === 'lost' || reading?.outcome === 'late' || reading?.sign === 'missing';

/** Whether packets were missing, even if their direction is unknown, or they `mayBeLate`. */
export const lacksPackets = ({ outcome, sign }: Reading): boolean =>
  outcome === 'lost' || sign === 'missing' || sign === 'unanswered' || sign === 'dropped-by-host';

/** Creates a figure, if it was measured. */
export const figure = (
  name: string,
  of: TrafficFigure['of'],
  value: number | undefined,
  at: LineLocation | undefined,
  more: Pick<TrafficFigure, 'first' | 'subject'> = {},
): TrafficFigure[] =>
  at && value !== undefined && Number.isFinite(value)
    ? [{ name, of, value: Math.round(value), ...more, uri: at.uri, line: at.line }]
    : [];

/** Returns the first item with the greatest value. */
export const maxBy = <Item>(items: readonly Item[], valueOf: (item: Item) => number): Item | undefined =>
  items.reduce<Item | undefined>(
    (best, item) => (best === undefined || valueOf(item) > valueOf(best) ? item : best),
    undefined,
  );
