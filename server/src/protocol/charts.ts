import type { PackedTimes } from './packedTimes.ts';

/** Values that are drawn over time, with a line for each server. */
export interface Chart {
  /** `heap-after-gc`, `transactions`, `busiest-session`, `sent-again`, `silent`, or the name of a field. */
  name: string;
  unit: string;
  /** True where each value says how much there was within a second: several seconds add up. */
  isSum: boolean;
  /** Times count from the begin of the timeline. */
  lines: ChartLine[];
  /** Servers whose logs are too large to be drawn. */
  leftOut: string[];
}

/** The values of one server. */
export interface ChartLine {
  node: string;
  times: PackedTimes;
  values: number[];
  /** Whose each value is, where that changes: a session. */
  names?: string[];
}
