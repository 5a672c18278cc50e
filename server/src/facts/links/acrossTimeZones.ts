// Pairs the ends of connections in excerpts whose time zone is assumed, and wrong by whole or half hours.
import { only } from '../../log/lists.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { HOUR_MS } from '../../protocol/units.ts';

/** A loss that one end logged. */
interface Loss {
  readonly learner: number | undefined;
  readonly closedAt: number;
}

const HALF_HOUR_MS = HOUR_MS / 2;
const MAX_ZONES_APART_MS = 26 * HOUR_MS;
/** One pair may fit by chance. */
const MIN_PAIRS = 2;
/** Among more losses, several shifts fit by chance anyway. */
const MAX_LOSSES = 200;

/**
 * Finds the pairs of losses that one shift of the time zone explains. Empty if several shifts do, as for a fault that
 * comes every hour.
 */
export function pairsAcrossTimeZones<End extends Loss>(
  onLeaders: readonly End[],
  onLearners: readonly End[],
): { onLeader: End; onLearner: End }[] {
  if (onLeaders.length + onLearners.length > MAX_LOSSES) return [];
  const pairs = onLeaders.flatMap((onLeader) =>
    onLearners.flatMap((onLearner) => {
      const apartMs = onLearner.closedAt - onLeader.closedAt;
      const shiftMs = Math.round(apartMs / HALF_HOUR_MS) * HALF_HOUR_MS;
      const isSameLearner = onLeader.learner !== undefined && onLeader.learner === onLearner.learner;
      const fits =
        Math.abs(apartMs - shiftMs) <= CLOCK_TOLERANCE_MS && Math.abs(shiftMs) <= MAX_ZONES_APART_MS;
      return isSameLearner && fits ? { onLeader, onLearner, shiftMs } : [];
    }),
  );
  const agreeing = only([...Map.groupBy(pairs, ({ shiftMs }) => shiftMs).values()]) ?? [];
  return agreeing.length >= MIN_PAIRS ? agreeing : [];
}
