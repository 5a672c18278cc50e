import type { TimeDoubt } from '../../log/clock.ts';
import { lengthOf, overlapMs, type Span } from '../../log/instant.ts';
import { formatOffset } from '../../log/zone.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../protocol/units.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';

/** A log this close to a server log belongs there: it may show why the server ended or started. */
const NEAR_SERVER_LOG_MS = 5 * MINUTE_MS;
/** The UTC offsets that hosts use, in minutes. */
export const HOST_OFFSETS = [
  ...Array.from({ length: 24 }, (_, index) => index - 10),
  ...[-3.5, -2.5, 3.5, 4.5, 5.5, 5.75, 6.5, 9.5, 10.5],
].map((hours) => hours * 60);

export const isNear = (a: Span, b: Span): boolean => overlapMs(a, b) >= -NEAR_SERVER_LOG_MS;

/** Whether a log has a whole day or more, and ends in the hour around midnight, as yesterday's file does. */
function endsWithDay(span: Span, minutes: number): boolean {
  const sinceMidnightMs = (span.to + minutes * MINUTE_MS + HOUR_MS / 2) % DAY_MS;
  return lengthOf(span) >= DAY_MS - HOUR_MS && sinceMidnightMs <= HOUR_MS;
}

/**
 * Tests whether a log overlaps no server log when read with the offset `minutes`, and finds the offsets with
 * which it would. `usedOffsets` are those of the other logs. Undefined if it overlaps one, or there is none.
 */
export function findTimeDoubt(
  span: Span,
  minutes: number,
  servers: readonly Span[],
  usedOffsets: readonly number[] = [],
): TimeDoubt | undefined {
  if (servers.length === 0 || servers.some((server) => isNear(span, server))) return undefined;
  const overlapsHalf = (offset: number, ofMs: (server: Span) => number): boolean => {
    const shiftMs = (minutes - offset) * MINUTE_MS;
    const shifted = { from: span.from + shiftMs, to: span.to + shiftMs };
    return servers.some((server) => overlapMs(shifted, server) >= ofMs(server) / 2);
  };
  const likely = [0, ...usedOffsets];
  const touching = [...new Set([...likely, ...HOST_OFFSETS])].filter((offset) =>
    overlapsHalf(offset, () => 0),
  );
  const good = touching.filter((offset) =>
    overlapsHalf(offset, (server) => Math.min(lengthOf(span), lengthOf(server))),
  );
  // A log of many days overlaps in many time zones, but it ends when it was collected with the others.
  const lastEnd = Math.max(...servers.map(({ to }) => to));
  const endingTogether = good.filter(
    (offset) =>
      lengthOf(span) > DAY_MS &&
      likely.includes(offset) &&
      Math.abs(span.to + (minutes - offset) * MINUTE_MS - lastEnd) <= NEAR_SERVER_LOG_MS,
  );
  const best = [endingTogether, good].find(({ length }) => length > 0) ?? touching;
  // The file of the day before always reaches the servers in some time zone.
  const isOtherDay = endingTogether.length === 0 && endsWithDay(span, minutes);
  const fitting = isOtherDay ? best.filter((offset) => likely.includes(offset)) : best;
  const isBefore = servers.map(({ from }) => span.to < from);
  const laterPosition = isBefore.some(Boolean) ? 'between' : 'after';
  return {
    position: isBefore.every(Boolean) ? 'before' : laterPosition,
    fittingZones: fitting.map((offset) => zoneLabel(formatOffset(offset))),
    // A few lines fit some time zone by chance.
    isFitted:
      !isOtherDay &&
      fitting.length === 1 &&
      fitting.every((offset) => likely.includes(offset) || overlapsHalf(offset, lengthOf)),
  };
}
