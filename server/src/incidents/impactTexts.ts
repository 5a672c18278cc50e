import { t } from '#translate';
import { type Cluster, isPartlyLogged, isServing, type Server } from '../facts/cluster.ts';
import { capitalised, formatServerList, serverName } from '../facts/names.ts';
import { absenceOf } from '../facts/state/history/absence.ts';
import { MAX_VOTE_GAP_MS, STATE_TOLERANCE_MS } from '../facts/state/history/coverage.ts';
import { endsWithRemoval } from '../facts/state/history/memberOutages.ts';
import { isLongSearch, peerReportOf } from '../facts/state/outages/outages.ts';
import { processIn } from '../facts/state/roles/inferredRoles.ts';
import type { Span } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { RolePeriod } from '../workspace/nodes/roles.ts';
import { type Bounds, durationBounds, formatBounds, MIN_NOTICEABLE_MS } from './boundTexts.ts';
import type { DiagnosedIncident } from './classify.ts';
import { mainCauseOf } from './mainCause.ts';

/** One fact about an incident, in short form for a list row and as a sentence. */
export interface Impact {
  readonly short: string;
  readonly sentence: string;
  /** True if it says only that the logs do not show this. */
  readonly isUnknown?: true;
  /** The length of the incident or of the time without writes, if the sentence states it. */
  readonly duration?: string;
  /** Set if the sentence says nothing but that length. */
  readonly isOnlyLength?: true;
  /** Set if the sentence is ZooKeeper's state: whether writes were possible throughout. */
  readonly writes?: 'yes' | 'no';
}

/**
 * Describes whether the ensemble could still write. Undefined for a one-server ensemble whose writes did not
 * stop.
 */
export function quorumImpact(incident: DiagnosedIncident, cluster: Cluster): Impact | undefined {
  const { voters } = cluster;
  const {
    kind,
    from,
    to,
    noWrites,
    isQuorumUnknown,
    areWritesStopped,
    missingWitness,
    restarts = [],
  } = incident;
  if (isQuorumUnknown && noWrites.atLeastMs < STATE_TOLERANCE_MS)
    return {
      isUnknown: true,
      short: t('quorum unknown'),
      sentence: missingWitness
        ? t(
            'Whether the quorum was kept is unknown without the log of {0} for that time.',
            serverName(missingWitness),
          )
        : t('The logs do not show whether the quorum was kept.'),
    };
  if (kind === 'not-joined' && areWritesStopped && to - from - noWrites.atLeastMs < STATE_TOLERANCE_MS)
    return {
      short: t('no leader'),
      sentence: t('There was no leader.'),
      ...(noWrites.atMostMs >= MIN_NOTICEABLE_MS && { writes: 'no' }),
    };
  if (noWrites.atMostMs >= MIN_NOTICEABLE_MS) {
    const { start } = absenceOf(incident.primary, cluster);
    const duration =
      areWritesStopped && noWrites.atLeastMs < MIN_NOTICEABLE_MS
        ? t('{0}, until the logs end', formatBounds({ ...noWrites, start: 'earliest' }))
        : formatBounds({
            ...noWrites,
            start,
            ...((areWritesStopped ||
              incident.hasBlindPeriod ||
              mayHaveNoticedLate(incident, cluster) ||
              start === 'latest' ||
              incident.primary.stated !== undefined ||
              (start === 'assumed' && isQuorumUnknown)) && {
              atMostMs: Infinity,
            }),
          });
    return voters > 1 &&
      !isQuorumUnknown &&
      [incident, ...restarts].some((part) => part.kind === 'quorum-lost')
      ? {
          short: t('quorum lost · no writes for {0}', duration),
          sentence: t('The quorum was lost, and no writes were possible for {0}.', duration),
          duration,
          writes: 'no',
        }
      : {
          short: t('no writes for {0}', duration),
          sentence: t('No writes were possible for {0}.', duration),
          duration,
          writes: 'no',
        };
  }
  if (voters <= 1) return undefined;
  return incident.isQuorumLostLater
    ? { short: t('quorum kept at first'), sentence: t('ZooKeeper kept its quorum at first.') }
    : { short: t('quorum kept'), sentence: keptQuorumText(), writes: 'yes' };
}

/** Whether the only log is that of one server, and shows no cause. That server may have been frozen until it noticed. */
const mayHaveNoticedLate = ({ primary }: DiagnosedIncident, cluster: Cluster): boolean =>
  isUnknownCause(primary.cause) &&
  cluster.voters > 1 &&
  absenceOf(primary, cluster).start !== 'estimate' &&
  cluster.servers.filter(({ logs }) => logs.length > 0).length === 1;

/** States that writes were possible throughout. `role` is that of the server that shows it. */
export const keptQuorumText = (role?: RolePeriod['role']): string =>
  role === 'standalone' ? t('The standalone ZooKeeper server was running.') : t('ZooKeeper kept its quorum.');

export const marginText = ({ margin }: DiagnosedIncident): string | undefined =>
  margin && t('{0} of {1} servers are left, with none to spare.', margin.left, margin.voters);

/** Leaves out the sentence about the quorum where it adds nothing, and a length that it or the headline states too. */
export function withoutRedundant(
  recovery: Impact,
  quorum: Impact | undefined,
  incident: DiagnosedIncident,
): Impact[] {
  const { kind, primary, to } = incident;
  const pause = statedPauseOf(incident);
  const repeatsPause = recovery.isOnlyLength && pause !== undefined && to - pause.to < MIN_NOTICEABLE_MS;
  // A standalone server accepts no writes for as long as it is out. One that cannot join sees no quorum.
  const isRedundant =
    primary.lostRole.role === 'standalone' ||
    (quorum?.isUnknown && (kind === 'not-joined' || (primary.joinFailure && !primary.joinFailure.isSymptom)));
  if (!quorum || isRedundant) return repeatsPause ? [] : [recovery];
  return recovery.isOnlyLength && recovery.duration === quorum.duration ? [quorum] : [recovery, quorum];
}

/** Whether a later log, after a gap, shows the server available again. */
const servesLater = ({ server, to }: DiagnosedIncident['primary']): boolean =>
  server.periods.some((period) => period.from >= to && isServing(period));

/** Says when the servers rejoined. `subject` is the name of the server if only one was unavailable. */
export function recoveryImpact(
  incident: DiagnosedIncident,
  subject: string | undefined,
  cluster: Cluster,
): Impact {
  const { kind, primary, outages, from, to } = incident;
  const unfinished = unfinishedImpact(incident, subject, cluster);
  if (unfinished) return unfinished;
  if (kind === 'flapping') return flappingImpact(incident, subject, cluster);
  const known = durationBounds(incident, cluster);
  const isOnlyObserved = primary.server.logs.length === 0 && known.start === 'exact';
  const mayBeLonger = isOnlyObserved && mayHaveNoticedLate(incident, cluster);
  const bounds = mayBeLonger ? { ...known, atMostMs: Infinity } : known;
  const duration = formatBounds(bounds);
  if (primary.silentSince !== undefined && !primary.cause.pause && subject !== undefined)
    return {
      short: t('duration unknown'),
      sentence: t(
        '{0} rejoined {1} after it noticed, but may have been out since its previous log line.',
        subject,
        formatDuration(Math.max(100, to - from)),
      ),
    };
  if (bounds.atMostMs === Infinity && !primary.isStartUnknown)
    return bounds.atLeastMs < (primary.stated ? MIN_NOTICEABLE_MS : 1_000)
      ? { short: t('duration unknown'), sentence: t('The duration is unknown.') }
      : {
          duration,
          short: t('lasted {0}', duration),
          sentence:
            subject === undefined
              ? t('The incident lasted {0}.', duration)
              : t('{0} was outside the quorum for {1}.', subject, duration),
        };
  if (outages.some((outage) => endsWithRemoval(outage) && outage.to === to))
    return {
      duration,
      short: t('removed after {0}', duration),
      sentence: t('The incident ended after {0}, when a reconfiguration removed the server.', duration),
    };
  if (kind === 'not-joined')
    return {
      duration,
      short: t('joined after {0}', duration),
      sentence: t('{0} joined after {1}.', subject ?? t('All'), duration),
    };
  // A standalone server has nothing to rejoin, and a GC log alone shows no rejoin.
  if (
    incident.stillOut.length > 0 ||
    primary.lostRole === primary.nextRole ||
    primary.lostRole.role === 'standalone'
  )
    return {
      duration,
      short: t('over after {0}', duration),
      sentence: t('The incident was over after {0}.', duration),
      isOnlyLength: true,
    };
  return rejoinImpact(incident, subject, bounds);
}

/** Describes an incident that is not over when the logs end, or whose end they do not show. */
function unfinishedImpact(
  incident: DiagnosedIncident,
  subject: string | undefined,
  cluster: Cluster,
): Impact | undefined {
  const { kind, primary, outages } = incident;
  const stillOut = outages.filter(({ isOpen, isEndUnknown }) => isOpen && !isEndUnknown);
  if (stillOut.length > 0) {
    const state = stillOutImpact([...new Set(stillOut.map(({ server }) => server))], subject);
    // Votes do not date a dropout, but they show for how long it has lasted.
    const bounds = peerReportOf(primary)?.how === 'looking' ? durationBounds(incident, cluster) : undefined;
    if (subject === undefined || outages.length > 1 || !bounds || bounds.atLeastMs < MAX_VOTE_GAP_MS)
      return state;
    return {
      ...state,
      sentence: t('{0} {1}', state.sentence, t('The incident lasted {0}.', formatBounds(bounds))),
    };
  }
  const unfinished = outages.filter(({ isEndUnknown }) => isEndUnknown);
  if (unfinished.length === 0) return undefined;
  const unknown = { isUnknown: true, short: t('duration unknown') } as const;
  if (unfinished.every(servesLater)) return { ...unknown, sentence: t('The duration is unknown.') };
  if (subject !== undefined && outages.length === 1 && primary.isOpen && isLongSearch(primary)) {
    const duration = formatBounds(durationBounds(incident, cluster));
    return {
      short: t('no return shown'),
      sentence: t(
        '{0} was outside the quorum for {1}. The logs do not show whether it has rejoined.',
        subject,
        duration,
      ),
    };
  }
  if (kind === 'not-joined' || unfinished.some(({ server }) => isPartlyLogged(server)))
    return { ...unknown, sentence: t('The logs do not show the duration or a recovery.') };
  return { ...unknown, sentence: t('Duration and recovery are unknown, because the logs end too soon.') };
}

function rejoinImpact(incident: DiagnosedIncident, subject: string | undefined, bounds: Bounds): Impact {
  const lengthMs = incident.to - incident.from;
  if (lengthMs < MIN_NOTICEABLE_MS)
    return subject === undefined
      ? { short: t('all rejoined immediately'), sentence: t('All rejoined immediately.') }
      : { short: t('rejoined immediately'), sentence: t('{0} rejoined immediately.', subject) };
  const duration = formatBounds(bounds);
  if (subject !== undefined)
    return {
      duration,
      short: t('rejoined after {0}', duration),
      sentence: rejoinedText(subject, incident, duration),
    };
  const short = t('all rejoined after {0}', duration);
  if (bounds.start === 'assumed')
    return { duration, short, sentence: t('{0} rejoined after {1}.', t('All'), duration) };
  const within =
    bounds.start === 'estimate' ? formatBounds({ ...bounds, atLeastMs: lengthMs }) : formatDuration(lengthMs);
  return { duration, short, sentence: t('All rejoined within {0}.', within) };
}

/** Returns the pause with which an incident began, if the headline states its length and the server resumed. */
function statedPauseOf(incident: DiagnosedIncident): Span | undefined {
  const { primary, outages, from, to } = incident;
  const { cause } = mainCauseOf(incident);
  const { pause } = cause;
  const hasLength = cause.certainty !== 'possible' || pause?.isOnlySilence === true;
  const isStated = cause === primary.cause && hasLength && !cause.longerPause;
  const hasProcessEnded = cause.plannedRestart !== undefined;
  if (!pause || !isStated || hasProcessEnded || outages.length > 1 || pause.to > to) return undefined;
  return Math.abs(pause.from - from) < MIN_NOTICEABLE_MS ? pause : undefined;
}

/** Counts from the end of a pause that the headline states. Two lengths would read as their sum. */
function rejoinedText(subject: string, incident: DiagnosedIncident, duration: string): string {
  const { to } = incident;
  const pause = statedPauseOf(incident);
  if (!pause) return t('{0} rejoined after {1}.', subject, duration);
  return to - pause.to < MIN_NOTICEABLE_MS
    ? t('{0} rejoined as soon as it resumed.', subject)
    : t('{0} rejoined {1} after it resumed.', subject, formatDuration(Math.max(100, to - pause.to)));
}

/** Reports the total downtime of a flapping server. */
function flappingImpact(incident: DiagnosedIncident, subject: string | undefined, cluster: Cluster): Impact {
  const { server } = incident.primary;
  const total = incident.outages
    .filter((outage) => outage.server === server)
    .map((outage) => durationBounds({ ...outage, primary: outage, outages: [outage] }, cluster))
    .reduce((sum, next) => ({
      ...sum,
      atLeastMs: sum.atLeastMs + next.atLeastMs,
      atMostMs: sum.atMostMs + next.atMostMs,
    }));
  // Role lines do not show how long a server had been out before it noticed.
  const duration = formatBounds(incident.primary.stated ? { ...total, atMostMs: Infinity } : total);
  return {
    short: t('out for {0} in total', duration),
    sentence: t('{0} was out for {1} in total.', subject ?? capitalised(serverName(server)), duration),
  };
}

/** Reports the state, at the end of the logs, of the servers that did not rejoin. */
function stillOutImpact(stillOut: readonly Server[], subject: string | undefined): Impact {
  const states = Map.groupBy(stillOut, lastStateOf);
  const impacts = [...states].map(([state, servers]) =>
    stateImpact(
      state,
      (stillOut.length === 1 ? subject : undefined) ?? capitalised(formatServerList(servers)),
      servers.length > 1,
    ),
  );
  const shorts = impacts.map(({ short }) => short);
  return {
    short: shorts.length === 1 ? shorts.join('') : t('still outside the quorum when the logs end'),
    sentence: impacts.map(({ sentence }) => sentence).reduce((all, next) => t('{0} {1}', all, next)),
  };
}

type OutageState = ReturnType<typeof processIn> | 'read-only' | 'standalone' | 'not-shown';

function lastStateOf({ periods, peerReports, logs }: Server): OutageState {
  const last = periods.at(-1);
  // A log without the lines of the failed start also lacks those of a later one, or of a process that kept running.
  if (logs.length > 0 && !peerReports?.size && periods.every(({ role }) => role === 'down'))
    return 'not-shown';
  if (!last) return 'down';
  // Its peers saw it end. They would not see a new process that cannot reach them.
  if (last.role === 'down' && logs.length === 0) return 'unresponsive';
  if (last.isSplitBrain) return 'standalone';
  if (last.role === 'starting') return 'running';
  return last.role === 'read-only' ? 'read-only' : processIn(last, peerReports?.get(last));
}

function stateImpact(state: OutageState, names: string, isPlural: boolean): Impact {
  switch (state) {
    case 'down':
      return {
        short: t('still down when the logs end'),
        sentence: isPlural
          ? t('{0} are still down when the logs end.', names)
          : t('{0} is still down when the logs end.', names),
      };
    case 'not-shown':
      return {
        short: t('no return shown'),
        sentence: t('These lines do not show whether it ran afterwards.'),
      };
    case 'unresponsive':
      return {
        short: t('still unresponsive when the logs end'),
        sentence: isPlural
          ? t('{0} are still unresponsive when the logs end.', names)
          : t('{0} is still unresponsive when the logs end.', names),
      };
    case 'running':
      return {
        short: t('still outside the quorum when the logs end'),
        sentence: isPlural
          ? t('{0} are still outside the quorum when the logs end.', names)
          : t('{0} is still outside the quorum when the logs end.', names),
      };
    case 'read-only':
      return {
        short: t('still read-only when the logs end'),
        sentence: isPlural
          ? t('{0} are still read-only when the logs end, and may serve stale data.', names)
          : t('{0} is still read-only when the logs end, and may serve stale data.', names),
      };
    case 'standalone':
      return {
        short: t('still standalone when the logs end'),
        sentence: isPlural
          ? t('{0} still run standalone when the logs end.', names)
          : t('{0} still runs standalone when the logs end.', names),
      };
  }
}
