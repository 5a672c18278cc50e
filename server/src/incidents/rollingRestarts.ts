import { instant } from '../log/instant.ts';
import { isStopOrKill } from '../protocol/causeTraits.ts';
import type { GroupedIncident } from './classify.ts';

/** This many servers that are restarted one after another make a rolling restart. */
const MIN_RESTARTS = 3;
/** The longest time between two restarts. */
const MAX_GAP_MS = 120_000;
/** A script may stop the next server this long before the previous one has rejoined, in ms. */
const OVERLAP_MS = 5_000;

/** Merges the restarts of different servers that follow each other into one incident. */
export function mergeRollingRestarts(incidents: readonly GroupedIncident[]): GroupedIncident[] {
  const runs: GroupedIncident[][] = [];
  for (const incident of incidents) {
    const run = runs.at(-1);
    if (run && continuesRun(run, incident)) run.push(incident);
    else runs.push([incident]);
  }
  return runs.flatMap((run) => (run.length >= MIN_RESTARTS ? rollingRestart(run) : run));
}

const isRestart = ({ primary, kind, outages }: GroupedIncident): boolean =>
  isStopOrKill(primary.cause) &&
  primary.cause.plannedRestart !== 'no' &&
  primary.isOpen !== true &&
  kind !== 'flapping' &&
  outages.filter(({ isOwnFault }) => isOwnFault).length === 1;

function continuesRun(run: readonly GroupedIncident[], next: GroupedIncident): boolean {
  const previous = run.at(-1);
  if (!previous || !isRestart(previous) || !isRestart(next)) return false;
  if (run.some(({ primary }) => primary.server === next.primary.server)) return false;
  // Overlapping outages that may be crashes are no evidence of a planned restart.
  return (
    next.from - previous.to <= MAX_GAP_MS &&
    (next.primary.cause.plannedRestart === 'yes' || next.from >= previous.to - OVERLAP_MS)
  );
}

function rollingRestart(restarts: readonly GroupedIncident[]): GroupedIncident {
  const [{ primary, from, stillOut }] = restarts as [GroupedIncident];
  return {
    kind: 'rolling-restart',
    primary,
    restarts,
    outages: restarts.flatMap((step) => [
      step.primary,
      ...step.outages.filter((outage) => outage !== step.primary),
    ]),
    stillOut,
    from,
    to: instant(Math.max(...restarts.map(({ to }) => to))),
  };
}
