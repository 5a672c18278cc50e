import type { LogRecord } from '../../log/record.ts';

/** The number of lines within which the JVM prints a GC's start, end, CPU times and safepoint. */
export const LINES_AROUND = 128;

/** A stop (a safepoint of all threads) adds nothing if it outlasts the GCs inside it by less than this. */
const MIN_EXCESS_MS = 50;

const SHORT_STOP = String.raw`Total time for which application threads were stopped: 0[.,]0[0-4]\d{0,20} seconds`;
const SHORT_SAFEPOINT = String.raw`Safepoint "\w{1,200}", [\w ,:]{1,200}Total: [0-4]?\d{1,7} ns`;
const ROUTINE_LINE = new RegExp(
  `${SHORT_STOP}|${SHORT_SAFEPOINT}|Application time: |Leaving safepoint region`,
);

/**
 * Whether a line reports a stop below {@link MIN_EXCESS_MS}, or the time between two stops. Those are always
 * details, and most of a log that prints them.
 */
export const isRoutineSafepoint = (line: string): boolean => ROUTINE_LINE.test(line);

/**
 * Marks stops as DEBUG details if they only repeat the preceding GC pause, or are too short to matter. A stop
 * includes its GC, so their durations are never added. `records` are in file order.
 */
export function hideRepeatedStops(records: readonly LogRecord[]): LogRecord[] {
  let recent: LogRecord[] = [];
  return records.map((record) => {
    if (record.kind === 'pause') recent = [...recent.slice(-3), record];
    if (record.kind !== 'stop') return record;
    const excess = durationOf(record) - recent.reduce((sum, pause) => sum + overlap(record, pause), 0);
    if (excess >= MIN_EXCESS_MS) return record;
    const demoted: Omit<LogRecord, 'landmark'> & { landmark?: string } = {
      ...record,
      level: 'DEBUG',
      detail: true,
    };
    delete demoted.landmark;
    return demoted;
  });
}

const durationOf = ({ fields }: LogRecord): number => Number(fields['durationMs'] ?? 0);

/**
 * Returns the overlap in milliseconds. Without timestamps, it relies on a stop being printed right after its
 * GC.
 */
function overlap(stop: LogRecord, pause: LogRecord): number {
  if (!stop.eventPeriod || !pause.eventPeriod) return stop.line - pause.endLine <= 1 ? durationOf(pause) : 0;
  const start = Math.max(stop.eventPeriod.start, pause.eventPeriod.start);
  return Math.max(0, Math.min(stop.eventPeriod.end, pause.eventPeriod.end) - start);
}
