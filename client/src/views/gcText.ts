import type { GcVerdict, LogHits, Pause } from '#protocol';

export const longestPause = (pauses: readonly Pause[]): Pause | undefined =>
  pauses.reduce<Pause | undefined>(
    (best, pause) => (best && best.to - best.from >= pause.to - pause.from ? best : pause),
    undefined,
  );

/**
 * Returns the GC verdict for a log's row. It appears on the log with the longest pause, or else on the
 * server's first GC log. Undefined if no GC log covers the time, which the row already says.
 */
export function gcTextFor({ uri }: LogHits, gc: readonly GcVerdict[]): string | undefined {
  const verdict = gc.find((candidate) => candidate.verdict !== 'unknown' && candidate.logs.includes(uri));
  const uriWithVerdict = verdict && (longestPause(verdict.pauses)?.uri ?? verdict.logs[0]);
  return uriWithVerdict === uri ? verdict?.words : undefined;
}
