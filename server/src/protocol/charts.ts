import type { EnsembleChoice } from './ensembleChoice.ts';
import type { PackedTimes } from './packedTimes.ts';

export interface ChartsParams extends EnsembleChoice {
  messages?: readonly ChartedMessage[];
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
  unit: string;
  /** True if each value is an amount per second, so that several seconds add up. */
  isSum: boolean;
  /** Times are relative to the start of the timeline. */
  lines: ChartLine[];
  /**
   * The clients that {@link ChartLine.shares} refers to, busiest first. Each is a session, with its address
   * if a log names it.
   */
  clients?: string[];
  /** Servers whose logs are too large to be drawn. */
  leftOut: string[];
}

/** The values of one server. */
export interface ChartLine {
  node: string;
  times: PackedTimes;
  values: number[];
  /** For each client of the chart, its share of each value. */
  shares?: number[][];
}
