import { t } from '@vscode/l10n';
import type { Cluster, Server } from '../facts/cluster.ts';
import { capitalised, formatServerList, serverName } from '../facts/names.ts';
import { type OutageState, outageStateOf } from '../facts/outages/outageState.ts';
import { shift } from '../log/instant.ts';
import { listsBy } from '../log/listsBy.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { DiagnosedIncident } from './classify.ts';
import { timeWithoutWrites } from './groupOutages.ts';
import { endsWithRemoval } from './plannedChanges.ts';
import { isStartInferred } from './serviceStop.ts';

/** One fact about an incident, in short form for a list row and as a sentence. */
export interface Impact {
  readonly short: string;
  readonly sentence: string;
}

/** A shorter interruption goes unnoticed, in ms. */
const MIN_NOTICEABLE_MS = 50;

/**
 * Describes whether the ensemble could still write. Undefined for a one-server ensemble whose writes did not
 * stop.
 */
export function quorumImpact(incident: DiagnosedIncident, cluster: Cluster): Impact | undefined {
  const { voters, servers } = cluster;
  const { kind, noWritesMs, restarts = [] } = incident;
  if (incident.isQuorumUnknown)
    return { short: t('quorum unknown'), sentence: t('The logs do not show whether the quorum was kept.') };
  if (incident.isLeaderless) return { short: t('no leader'), sentence: t('There was no leader.') };
  if (noWritesMs >= MIN_NOTICEABLE_MS) {
    const isUpperBound = servers.some(({ hasOnlyExcerpts }) => hasOnlyExcerpts) || mayHaveElected(incident);
    const isOpen = areWritesStillStopped(incident, cluster);
    if (isOpen && isUpperBound)
      return {
        short: t('possibly no writes for the last {0}', formatDuration(noWritesMs)),
        sentence: t(
          'Writes may have been impossible for the last {0} of the logs.',
          formatDuration(noWritesMs),
        ),
      };
    const closedDuration = isUpperBound
      ? t('at most {0}', formatDuration(noWritesMs))
      : formatIncidentDuration(incident, noWritesMs);
    const duration = isOpen ? formatOpenDuration(incident, cluster) : closedDuration;
    return voters > 1 &&
      !mayHaveElected(incident) &&
      [kind, ...restarts.map((restart) => restart.kind)].includes('quorum-lost')
      ? {
          short: t('quorum lost · no writes for {0}', duration),
          sentence: t('The quorum was lost, and no writes were possible for {0}.', duration),
        }
      : {
          short: t('no writes for {0}', duration),
          sentence: t('No writes were possible for {0}.', duration),
        };
  }
  if (voters <= 1) return undefined;
  return incident.isQuorumLostLater
    ? { short: t('quorum kept at first'), sentence: t('The quorum was kept at first.') }
    : { short: t('quorum kept'), sentence: t('The quorum was kept.') };
}

/** Says when the servers rejoined. `subject` names the server if only one was unavailable. */
export function recoveryImpact(incident: DiagnosedIncident, subject: string | undefined): Impact {
  const { kind, primary, outages, from, to } = incident;
  const stillOut = [...new Set(outages.filter(({ isOpen }) => isOpen).map(({ server }) => server))];
  if (outages.some(({ isEndUnknown }) => isEndUnknown))
    return {
      short: t('duration unknown'),
      sentence:
        kind === 'not-joined'
          ? t('The logs do not show the duration or a recovery.')
          : t('Duration and recovery are unknown, because the logs end too soon.'),
    };
  if (stillOut.length > 0) return stillOutImpact(stillOut, subject);
  if (
    primary.server.peerReports?.get(primary.nextRole)?.how === 'looking' &&
    primary.isOwnFault &&
    subject !== undefined &&
    !primary.cause.pause
  )
    return { short: t('duration unknown'), sentence: t('{0} rejoined.', subject) };
  if (kind === 'flapping') return flappingImpact(incident, subject);
  const duration = formatIncidentDuration(incident, to - from);
  if (outages.some((outage) => endsWithRemoval(outage) && outage.to === to))
    return {
      short: t('removed after {0}', duration),
      sentence: t('The incident ended after {0}, when a reconfiguration removed the server.', duration),
    };
  if (kind === 'not-joined')
    return {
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
      short: t('over after {0}', duration),
      sentence: t('The incident was over after {0}.', duration),
    };
  if (to - from < MIN_NOTICEABLE_MS)
    return subject === undefined
      ? { short: t('all rejoined immediately'), sentence: t('All rejoined immediately.') }
      : { short: t('rejoined immediately'), sentence: t('{0} rejoined immediately.', subject) };
  return subject === undefined
    ? {
        short: t('all rejoined after {0}', duration),
        sentence: t(
          'All rejoined within {0}.',
          isStartInferred(primary) ? duration : formatDuration(to - from),
        ),
      }
    : {
        short: t('rejoined after {0}', duration),
        sentence:
          subject === t('It')
            ? t('It rejoined after {0}.', duration)
            : t('{0} rejoined after {1}.', subject, duration),
      };
}

/** Reports the total downtime of a flapping server. */
function flappingImpact(incident: DiagnosedIncident, subject: string | undefined): Impact {
  const { server } = incident.primary;
  const serverOutages = incident.outages.filter((outage) => outage.server === server);
  const duration = formatIncidentDuration(
    incident,
    serverOutages.reduce((sum, { from, to }) => sum + to - from, 0),
  );
  return {
    short: t('out for {0} in total', duration),
    sentence: t('{0} was out for {1} in total.', subject ?? capitalised(serverName(server)), duration),
  };
}

/** Reports the state, at the end of the logs, of the servers that did not rejoin. */
function stillOutImpact(stillOut: readonly Server[], subject: string | undefined): Impact {
  const states = listsBy(stillOut, (server) => outageStateOf(server, server.periods.at(-1)));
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

function stateImpact(state: OutageState, names: string, isPlural: boolean): Impact {
  switch (state) {
    case 'down':
      return {
        short: t('still down when the logs end'),
        sentence: isPlural
          ? t('{0} are still down when the logs end.', names)
          : t('{0} is still down when the logs end.', names),
      };
    case 'outside':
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

/**
 * Formats a duration that begins with an incident. It is only a bound if a process died unnoticed, or lines
 * are missing.
 */
function formatIncidentDuration({ primary }: DiagnosedIncident, ms: number): string {
  if (primary.isStartUnknown) return t('at least {0}', formatDuration(ms));
  if (primary.nextRole.startsAtLastRecord || primary.dropout) return t('at most {0}', formatDuration(ms));
  return isStartInferred(primary) ? formatEstimate(ms) : formatDuration(ms);
}

/** Formats an estimated duration, rounded to whole seconds from 2 s on. */
const formatEstimate = (ms: number): string =>
  t('about {0}', formatDuration(ms < 2_000 ? ms : Math.round(ms / 1_000) * 1_000));

/** Whether a majority of servers without logs may have elected a leader in the meantime. */
const mayHaveElected = ({ kind, primary }: DiagnosedIncident): boolean =>
  kind === 'quorum-lost' && primary.server.logs.length === 0 && isUnknownCause(primary.cause);

/** Whether writes are still impossible when the logs end. */
function areWritesStillStopped(incident: DiagnosedIncident, cluster: Cluster): boolean {
  const { outages, stillOut, from, to, noWritesMs } = incident;
  if (!outages.some(({ isOpen }) => isOpen)) return false;
  if (to - from - noWritesMs < MIN_NOTICEABLE_MS) return true;
  const last = { from: shift(to, -MIN_NOTICEABLE_MS), to };
  const open = [...outages, ...stillOut].flatMap((outage) => (outage.isOpen ? { ...outage, to } : []));
  return timeWithoutWrites(last, open, cluster) > 0;
}

/**
 * Formats how long writes had been impossible when the logs end. A process that died unnoticed counts as down
 * only from its next start.
 */
function formatOpenDuration(incident: DiagnosedIncident, cluster: Cluster): string {
  const { outages, stillOut, noWritesMs } = incident;
  const certain = outages.map((outage) =>
    outage.nextRole.startsAtLastRecord ? { ...outage, from: outage.nextRole.to } : outage,
  );
  const provenMs = Math.min(noWritesMs, timeWithoutWrites(incident, [...certain, ...stillOut], cluster));
  return provenMs < MIN_NOTICEABLE_MS
    ? t('{0}, until the logs end', formatEstimate(noWritesMs))
    : t('at least {0}', formatDuration(provenMs));
}
