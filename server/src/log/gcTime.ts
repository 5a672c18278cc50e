/** Formats the duration of a GC: `1.188 s`, `6.1 ms` or `0.05 ms`. */
export function formatGcTime(ms: number): string {
  if (ms >= 99.95) return `${(ms / 1000).toFixed(3)} s`;
  return ms >= 0.95 ? `${ms.toFixed(1)} ms` : `${Number(ms.toPrecision(2))} ms`;
}
