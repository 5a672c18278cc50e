import type { Covered } from './coverage.ts';
import type { EnsembleChoice } from './ensembleChoice.ts';
import type { PackedTimes } from './packedTimes.ts';

export interface ChartsParams extends EnsembleChoice {
  messages?: readonly ChartedMessage[];
  /** The axis of the timeline. The default is the time that the server logs cover. */
  span?: { from: number; to: number } | undefined;
  /** Asks for {@link ChartProgress} through `$/progress`. The result still has all charts. */
  progressToken?: string;
  /** The instant that the user looks at. The progress begins with the incidents nearest to it. */
  around?: number | undefined;
}

/** The state of one chart while the logs are read. It replaces the earlier one at its position. */
export interface ChartProgress {
  position: number;
  /** Null if there turned out to be nothing to draw. */
  chart: Chart | null;
}

/** A message that the user chose to draw, and the log in which they found it. */
export interface ChartedMessage {
  template: string;
  uri: string;
}

/** Values that are drawn over time, with a line for each server. */
export interface Chart {
  /**
   * `heap-after-gc`, `transactions`, `sent-again` (TCP retransmissions), `silent` (time without data on a
   * quorum connection), or the name of a record field.
   */
  name: string;
  /** Present for a message that the user chose. */
  template?: string;
  /** For such a message: who changed its rate, and by how much. */
  remark?: string;
  unit: string;
  /** True if each value is an amount per second, so that several seconds add up. */
  isSum: boolean;
  /** Times are relative to the start of {@link ChartsParams.span}. */
  lines: ChartLine[];
  /** The time that its logs cover. A range without a `node` holds for all servers. */
  covered: (Covered & { node?: string })[];
  /**
   * The clients that {@link ChartLine.shares} refers to, busiest first. Each is a session, with its client's
   * name or address if a log has it.
   */
  clients?: string[];
  /** Servers whose logs are too large to be drawn. */
  leftOut: string[];
  /** Present only in {@link ChartProgress}, while values are missing. */
  percentRead?: number;
}

/** The values of one server. */
export interface ChartLine {
  node: string;
  times: PackedTimes;
  values: number[];
  /** For each client of the chart, its share of each value. */
  shares?: number[][];
}
