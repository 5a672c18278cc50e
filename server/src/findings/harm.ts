import {
  endsProcess,
  explainsErrors,
  harmsClients,
  isOrderlyStop,
  isOnlyProcessEnd,
  losesData,
  mayBePlanned,
} from '../diagnosis/traits.ts';
import { isPlannedWork, isUnknownCause } from '../protocol/causeTraits.ts';
import type { Harm, Incident, Problem, ServerName } from '../protocol/incidents.ts';

/** The kinds of harm, the most serious first. */
export const HARMS: readonly Harm[] = ['data', 'down', 'writes', 'clients', 'recurring', 'other', 'restart'];

/** A shorter write outage is harmless, because a client's ordinary retry covers it. */
const MIN_NO_WRITES_MS = 500;
/** Stopping the leader interrupts writes for up to this long. */
const MAX_HANDOVER_MS = 10_000;

/** Whether a server was stopped on purpose, whoever did it. */
export const isOrderlyRestart = (incident: Incident): boolean =>
  isPlannedWork(incident) || isOrderlyStop(incident.cause);

/** Returns how long writes are known to have stopped, even if the quorum is unknown for the rest. */
export const writeStopMs = ({ noWritesMs, noWrites }: Incident): number =>
  Math.max(noWritesMs, noWrites?.atLeastMs ?? 0);

/** A bound that is wider than this says nothing about the length of an outage. */
const QUIET_HOUR_MS = 3_600_000;
/** Servers that are started one after another wait for each other up to this long. */
const MAX_STAGGERED_START_MS = 60_000;

/** Whether all servers ended at some time in quiet hours, and no log shows that anybody missed them. */
export const isUnnoticedStop = (incident: Incident): boolean =>
  mayBePlanned(incident.cause) &&
  incident.outages.length > 1 &&
  incident.sessionsExpired === 0 &&
  !incident.clientImpact?.length &&
  provenWriteStopMs(incident) <= MAX_STAGGERED_START_MS &&
  writeStopMs(incident) > QUIET_HOUR_MS;

export function harmOfIncident(incident: Incident): Harm {
  const { cause, alsoSeen, open, sessionsExpired, kind } = incident;
  if ([cause, ...alsoSeen].some(losesData)) return 'data';
  if (open) return 'down';
  if (isUnnoticedStop(incident)) return 'restart';
  if (isOrderlyRestart(incident)) {
    if (isLongWriteStop(incident)) return 'writes';
    if (incident.affectedClients?.some(({ lostSession }) => lostSession)) return 'clients';
    if (incident.ledToFailure) return 'other';
    return kind === 'flapping' ? 'recurring' : 'restart';
  }
  if (writeStopMs(incident) >= MIN_NO_WRITES_MS) return 'writes';
  if (sessionsExpired > 0) return 'clients';
  return kind === 'flapping' ? 'recurring' : 'other';
}

/** Whether an incident is planned work that did no harm. Only that ranks below every fault. */
export const isHarmlessWork = (incident: Incident): boolean =>
  isPlannedWork(incident) && harmOfIncident(incident) === 'restart';

/** Like {@link writeStopMs}, but without a wide upper bound, such as a quiet night before a restart. */
function provenWriteStopMs(incident: Incident): number {
  const [ms, atLeastMs = ms] = [writeStopMs(incident), incident.noWrites?.atLeastMs];
  return ms - atLeastMs > SERIOUS_OUTAGE_MS ? atLeastMs : ms;
}

/** Whether writes stopped for longer than it takes to replace a leader. */
export const isLongWriteStop = (incident: Incident): boolean => provenWriteStopMs(incident) > MAX_HANDOVER_MS;

/** An outage of this length is serious even if the logs cannot show that writes stopped. */
const SERIOUS_OUTAGE_MS = 600_000;

/** Returns how long writes stopped, or the length of a long outage in which they may have. */
export function writesAtRiskMs(incident: Incident): number {
  const lengthMs = incident.quorumUnknown && !isOrderlyRestart(incident) ? longestOutageMs(incident) : 0;
  return Math.max(provenWriteStopMs(incident), lengthMs >= SERIOUS_OUTAGE_MS ? lengthMs : 0);
}

/**
 * Whether a server is down only because nobody started it again: no fault keeps it out, and the others kept
 * running.
 */
export const isLeftDown = (incident: Incident): boolean =>
  harmOfIncident(incident) === 'down' &&
  isOnlyProcessEnd(incident.cause) &&
  !explainsErrors(incident.cause) &&
  (incident.kind === 'follower-lost' || incident.kind === 'leader-lost') &&
  !isLongWriteStop(incident);

export function harmOfProblem({ cause, clientImpact, harm }: Problem): Harm {
  if (harm) return harm;
  if (losesData(cause) && cause.fixedAt === undefined) return 'data';
  return clientImpact !== undefined || harmsClients(cause) ? 'clients' : 'other';
}

/** Returns the length of an incident's longest outage, or 0 if none has a known end. */
export const longestOutageMs = ({ outages }: Incident): number =>
  outages.reduce((longest, { from, to }) => Math.max(longest, to - from), 0);

/** Returns the most harmful incident. The first wins a tie. `incidents` must not be empty. */
export const mostHarmful = <Item extends Incident>(incidents: readonly Item[]): Item =>
  incidents.reduce((worst, incident) =>
    (HARMS.indexOf(harmOfIncident(worst)) - HARMS.indexOf(harmOfIncident(incident)) ||
      writeStopMs(incident) - writeStopMs(worst) ||
      (incident.clientImpact?.length ?? 0) - (worst.clientImpact?.length ?? 0) ||
      longestOutageMs(incident) - longestOutageMs(worst) ||
      incident.sessionsExpired - worst.sessionsExpired) > 0
      ? incident
      : worst,
  );

/** Counts the dropouts in some incidents. One of flapping has several. */
export const countDropouts = (incidents: readonly Incident[]): number =>
  incidents.reduce((sum, { dropouts = 1 }) => sum + dropouts, 0);

/** Whether a server left the quorum while its process kept running. */
export const isDropout = (incident: Incident): boolean =>
  incident.outages.length > 0 &&
  incident.kind !== 'not-joined' &&
  !isPlannedWork(incident) &&
  ![incident.cause, ...incident.alsoSeen].some(endsProcess);

/** Returns the follower whose log alone shows an unexplained loss of the leader. The fault may be its own. */
export function onlyWitnessOf({
  firstWasLeader,
  cause,
  first,
  outages,
  lines,
}: Incident): ServerName | undefined {
  if (!firstWasLeader || !isUnknownCause(cause) || lines.length === 0) return undefined;
  return outages.find(({ node }) => node !== first.node && lines.every((line) => line.node === node));
}
