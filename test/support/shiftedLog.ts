import { offsetMinutes } from '../../server/src/log/zone.ts';

/** A server's simulated clock and time zone. */
export interface SimulatedClock {
  /** How far the clock is ahead, in ms, or a function that computes this from the true time. */
  readonly aheadMs?: number | ((instant: number) => number);
  readonly zone?: string;
}

/**
 * Rewrites a log's timestamps as a server with the simulated clock would have written them. The original
 * timestamps must be correct at a UTC offset of `offset` hours.
 */
export function shiftTimestamps(text: string, { aheadMs = 0, zone }: SimulatedClock, offset = 8): string {
  return text.replace(
    /^(\[?)(\d{4}-\d\d-\d\d)([ T])(\d\d:\d\d:\d\d)([,.])(\d{3})(?:([+-])(\d\d)(\d\d))?/gm,
    (_all, bracket: string, day, separator, time, comma, ms, sign: string | undefined) => {
      const instant = Date.parse(`${day}T${time}.${ms}Z`) - offset * 3_600_000;
      const wallTime = instant + (typeof aheadMs === 'number' ? aheadMs : aheadMs(instant));
      const minutes = zone === undefined ? offset * 60 : offsetMinutes(zone, wallTime);
      const [date, clock] = new Date(wallTime + minutes * 60_000).toISOString().slice(0, -1).split('T');
      const [seconds, thousandths] = clock!.split('.');
      const hours = String(Math.abs(minutes) / 60).padStart(2, '0');
      const offsetText = sign === undefined ? '' : `${minutes < 0 ? '-' : '+'}${hours}00`;
      return `${bracket}${date}${separator}${seconds}${comma}${thousandths}${offsetText}`;
    },
  );
}
