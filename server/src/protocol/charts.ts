import type { PackedTimes } from './packedTimes.ts';

/** Values that are drawn over time, with a line for each server. */
export interface Chart {
  /** `heap-after-gc`, `transactions`, `sent-again`, `silent`, or the name of a field. */
  name: string;
  unit: string;
  /** True where each value says how much there was within a second: several seconds add up. */
  isSum: boolean;
  /** Times count from the begin of the timeline. */
  lines: ChartLine[];
  /** The clients whose shares the lines tell, the busiest first: a session, with its address where a log names that. */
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
