// Counts what happened before and after each change, whatever its verdict is.
import { type Cluster, isPartlyLogged } from '../../facts/cluster.ts';
import { loggedPausesOf } from '../../facts/pauses/serverPauses.ts';
import { countExpired, isExpiryCountPartial } from '../../facts/sessions/expiries.ts';
import { type History, runsWhere } from '../../facts/state/history/history.ts';
import { countBelow } from '../../log/bisect.ts';
import { instant, type Span } from '../../log/instant.ts';
import type { PeriodFigures } from '../../protocol/changes.ts';
import type { Incident } from '../../protocol/incidents.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { isOrderlyRestart } from '../harm.ts';

/** The time from one change to the next, with what its logs count without a diagnosis. */
export interface CountedPeriod
  extends Span, Pick<PeriodFigures, 'expiredSessions' | 'expiredSessionsAtLeast' | 'longPauses'> {}

const LONG_PAUSE_MS = SECOND_MS;
/** Expiries are counted until this long after the end of their span. */
const EXPIRY_MARGIN_MS = 2_001;

const hasOnlySomeLines = ({ coverage, servers }: Cluster): boolean =>
  coverage.isSparse || servers.every(isPartlyLogged);

/** Counts the periods into which some instants, in order, divide a span. */
export async function countPeriods(
  instants: readonly number[],
  span: Span,
  cluster: Cluster,
): Promise<CountedPeriod[]> {
  const periods = [span.from, ...instants].map((from, index) => ({ from, to: instants[index] ?? span.to }));
  if (!cluster.span || hasOnlySomeLines(cluster)) return periods;
  const logged = cluster.span;
  const pauses = (await mapConcurrently(cluster.servers, 1, (server) => loggedPausesOf(server, logged)))
    .flat()
    .filter(({ from, to }) => to - from >= LONG_PAUSE_MS)
    .map(({ from }) => from)
    .sort((a, b) => a - b);
  const watched = await gcLogSpans(cluster);
  return mapConcurrently(periods, 1, async (period): Promise<CountedPeriod> => {
    const from = instant(Math.max(period.from, logged.from));
    const to = instant(Math.min(period.to, logged.to + EXPIRY_MARGIN_MS));
    if (from >= to) return period;
    const counted = { from, to: instant(to - EXPIRY_MARGIN_MS) };
    const { count, mayBeMore } = await countExpired(cluster, [counted]);
    const longPauses = countBelow(pauses, to) - countBelow(pauses, from);
    const isWatched = longPauses > 0 || watched.some((gcLog) => gcLog.from < to && from < gcLog.to);
    return {
      ...period,
      expiredSessions: count,
      ...((mayBeMore || isExpiryCountPartial(cluster, counted)) && { expiredSessionsAtLeast: true }),
      ...(isWatched && { longPauses }),
    };
  });
}

async function gcLogSpans({ servers }: Cluster): Promise<Span[]> {
  const gcLogs = servers.flatMap((server) => server.gcLogs);
  const spans = await mapConcurrently(gcLogs, 1, async ({ log, clock }) => {
    const range = (await log.timeIndex().catch(() => undefined))?.range;
    return range ? { from: clock.toInstant(range.min), to: clock.toInstant(range.max) } : [];
  });
  return spans.flat();
}

/**
 * Creates the function that adds the dropouts and the covered time to a period. Of the incidents, only those from
 * `listedFrom` on are known.
 */
export function figuresWith(
  incidents: readonly Incident[],
  listedFrom: number,
  { phases, cluster }: History,
): (period: CountedPeriod) => PeriodFigures {
  const dropouts = incidents.filter((incident) => incident.outages.length > 0 && !isOrderlyRestart(incident));
  const isExcerpt = hasOnlySomeLines(cluster);
  const covered = runsWhere(phases, ({ states }) => states.some(({ serving }) => serving !== 'unknown'));
  return ({ from, to, ...counts }) => {
    const coveredMs = covered.reduce(
      (sum, run) => sum + Math.max(0, Math.min(to, run.to) - Math.max(from, run.from)),
      0,
    );
    const count = dropouts
      .filter((incident) => from <= incident.from && incident.from < to)
      .reduce((sum, incident) => sum + (incident.dropouts ?? 1), 0);
    if (!isExcerpt && coveredMs === 0 && count === 0) return { coveredMs };
    return {
      ...(!isExcerpt && { coveredMs }),
      dropouts: count,
      ...((isExcerpt || from < listedFrom) && { dropoutsAtLeast: true }),
      ...counts,
    };
  };
}
