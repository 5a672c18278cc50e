/** All GC pauses in the logs of one JVM. A percentile is the length of the pause at that rank, rounded up. */
export interface PauseStatistics {
  count: number;
  medianMs: number;
  p99Ms: number;
  maxMs: number;
}
