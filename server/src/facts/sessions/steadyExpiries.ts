import { cached } from '../../log/cached.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { Server } from '../cluster.ts';
import { sampledSpans } from '../messages/scannedRows.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';

/** The sessions that a server expired. Each entry counts the expiries of up to one second. */
export interface Expiries {
  /** The expiries that occur at a steady background rate, each with that rate. */
  readonly steady: readonly { readonly expiry: TroubleMessage; readonly perMinute: number }[];
  /** The expiries at times without a background rate, or far above it. */
  readonly unusual: readonly TroubleMessage[];
}

/**
 * A rate is steady if most of this many consecutive minutes have at least {@link MIN_PER_MINUTE} expiries.
 */
const MINUTES = 10;
const MIN_PER_MINUTE = 5;
/**
 * Expiries are counted this far before and after each one, in ms. Sessions expire once per tick, so that
 * window usually covers three ticks.
 */
const EXPIRY_REACH_MS = 2_000;
/** A burst exceeds three times the background of those three ticks by at least this many sessions. */
const MIN_EXCESS = 10;
/** Three times three ticks, in minutes. */
const BURST_MINUTES = (3 * 3 * EXPIRY_REACH_MS) / MINUTE_MS;

const minuteOf = ({ at }: TroubleMessage): number => Math.floor(at / MINUTE_MS);

/** Separates the expiries that occur at a steady rate from the others. Only those that took effect count. */
export const expiriesOf = cached(({ troubles, logs }: Server): Expiries => {
  const all = troubles.filter(({ tookEffect }) => tookEffect === 'yes');
  const counts = new Map<number, number>();
  for (const expiry of all) counts.set(minuteOf(expiry), (counts.get(minuteOf(expiry)) ?? 0) + expiry.count);
  const medianFrom = (first: number): number =>
    Array.from({ length: MINUTES }, (_, index) => counts.get(first + index) ?? 0).sort((a, b) => a - b)[
      MINUTES / 2 - 1
    ] ?? 0;
  const rates = new Map(
    [...counts.keys()].map((minute) => [
      minute,
      Math.max(medianFrom(minute - MINUTES + 1), medianFrom(minute)),
    ]),
  );
  const steady: Expiries['steady'][number][] = [];
  const unusual: TroubleMessage[] = [];
  // In a flood of expiries, the scan of a log keeps only a sample, which is too sparse for a rate. Use the
  // rate that follows the sampled range.
  const sampledRanges = sampledSpans(logs, 'session-expired').map((span) => ({
    ...span,
    rateAfter: medianFrom(Math.ceil(span.to / MINUTE_MS)),
  }));
  let first = 0;
  let end = 0;
  let nearbyCount = 0;
  for (const expiry of all) {
    for (; (all[end]?.at ?? Infinity) <= expiry.at + EXPIRY_REACH_MS; end++)
      nearbyCount += all[end]?.count ?? 1;
    for (; (all[first]?.at ?? Infinity) < expiry.at - EXPIRY_REACH_MS; first++)
      nearbyCount -= all[first]?.count ?? 1;
    const rate = rates.get(minuteOf(expiry)) ?? 0;
    const assumedRate = sampledRanges.find(({ from, to }) => from <= expiry.at && expiry.at <= to)?.rateAfter;
    const perMinute = rate >= MIN_PER_MINUTE ? rate : (assumedRate ?? rate);
    if (perMinute >= MIN_PER_MINUTE && nearbyCount < MIN_EXCESS + perMinute * BURST_MINUTES)
      steady.push({ expiry, perMinute });
    else unusual.push(expiry);
  }
  return { steady, unusual };
});
