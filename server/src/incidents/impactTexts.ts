import { t } from '@vscode/l10n';
import type { Cluster, Server } from '../facts/cluster.ts';
import { capitalised, formatServerList, serverName } from '../facts/names.ts';
import { type OutageState, stateOf } from '../facts/outages/outageState.ts';
import { shift } from '../log/instant.ts';
import { listsBy } from '../log/listsBy.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { FoundIncident } from './classify.ts';
import { timeWithoutWrites } from './groupOutages.ts';
import { endsWithRemoval } from './plannedChanges.ts';
import { isStartInferred } from './serviceStop.ts';

/** One fact about an incident, as part of a row and as a sentence. */
export interface Impact {
  readonly short: string;
  readonly sentence: string;
}

/** A shorter interruption goes unnoticed, in ms. */
const MIN_NOTICEABLE_MS = 50;

/** Whether the ensemble could still write; undefined for a single server that could. */
export function quorumImpact(found: FoundIncident, cluster: Cluster): Impact | undefined {
  const { voters, excerptServers } = cluster;
  const { kind, noWritesMs, restarts = [] } = found;
  if (found.isQuorumUnknown)
    return { short: t('quorum unknown'), sentence: t('The logs do not show whether the quorum was kept.') };
  if (found.isLeaderless) return { short: t('no leader'), sentence: t('There was no leader.') };
  if (noWritesMs >= MIN_NOTICEABLE_MS) {
    const isUpperBound = excerptServers.length > 0 || mayHaveElected(found);
    const isOpen = areWritesStillStopped(found, cluster);
    if (isOpen && isUpperBound)
      return {
        short: t('possibly no writes for the last {0}', formatDuration(noWritesMs)),
        sentence: t(
          'Writes may have been impossible for the last {0} of the logs.',
          formatDuration(noWritesMs),
        ),
      };
    const ended = isUpperBound ? t('at most {0}', formatDuration(noWritesMs)) : lengthIn(found, noWritesMs);
    const span = isOpen ? lengthSoFar(found, cluster) : ended;
    return voters > 1 &&
      !mayHaveElected(found) &&
      [kind, ...restarts.map((restart) => restart.kind)].includes('quorum-lost')
      ? {
          short: t('quorum lost · no writes for {0}', span),
          sentence: t('The quorum was lost, and no writes were possible for {0}.', span),
        }
      : { short: t('no writes for {0}', span), sentence: t('No writes were possible for {0}.', span) };
  }
  if (voters <= 1) return undefined;
  return found.isWorsened
    ? { short: t('quorum kept at first'), sentence: t('The quorum was kept at first.') }
    : { short: t('quorum kept'), sentence: t('The quorum was kept.') };
}

/** When the servers rejoined. `subject` names the server if only one was unavailable. */
export function recoveryImpact(found: FoundIncident, subject: string | undefined): Impact {
  const { kind, first, outages, from, to } = found;
  const open = [...new Set(outages.filter(({ isOpen }) => isOpen).map(({ server }) => server))];
  if (outages.some(({ isEndUnknown }) => isEndUnknown))
    return {
      short: t('duration unknown'),
      sentence:
        kind === 'not-joined'
          ? t('The logs do not show the duration or a recovery.')
          : t('Duration and recovery are unknown, because the logs end too soon.'),
    };
  if (open.length > 0) return stillOutImpact(open, subject);
  if (
    first.server.peerReports?.get(first.nextRole)?.how === 'looking' &&
    first.isOwnFault &&
    subject !== undefined &&
    !first.cause.pause
  )
    return { short: t('duration unknown'), sentence: t('{0} rejoined.', subject) };
  if (kind === 'flapping') return flappingImpact(found, subject);
  const span = lengthIn(found, to - from);
  if (outages.some((outage) => endsWithRemoval(outage) && outage.to === to))
    return {
      short: t('removed after {0}', span),
      sentence: t('The incident ended after {0}, when a reconfiguration removed the server.', span),
    };
  if (kind === 'not-joined')
    return {
      short: t('joined after {0}', span),
      sentence: t('{0} joined after {1}.', subject ?? t('All'), span),
    };
  // A standalone server has nothing to rejoin, and a GC log alone shows no rejoin.
  if (found.stillOut.length > 0 || first.lostRole === first.nextRole || first.lostRole.role === 'standalone')
    return { short: t('over after {0}', span), sentence: t('The incident was over after {0}.', span) };
  if (to - from < MIN_NOTICEABLE_MS)
    return subject === undefined
      ? { short: t('all rejoined immediately'), sentence: t('All rejoined immediately.') }
      : { short: t('rejoined immediately'), sentence: t('{0} rejoined immediately.', subject) };
  return subject === undefined
    ? {
        short: t('all rejoined after {0}', span),
        sentence: t('All rejoined within {0}.', isStartInferred(first) ? span : formatDuration(to - from)),
      }
    : {
        short: t('rejoined after {0}', span),
        sentence:
          subject === t('It')
            ? t('It rejoined after {0}.', span)
            : t('{0} rejoined after {1}.', subject, span),
      };
}

/** The sum of the outages of a flapping server, which was available in between. */
function flappingImpact(found: FoundIncident, subject: string | undefined): Impact {
  const { server } = found.first;
  const serverOutages = found.outages.filter((outage) => outage.server === server);
  const span = lengthIn(
    found,
    serverOutages.reduce((sum, { from, to }) => sum + to - from, 0),
  );
  return {
    short: t('out for {0} in total', span),
    sentence: t('{0} was out for {1} in total.', subject ?? capitalised(serverName(server)), span),
  };
}

/** What the servers that did not rejoin are doing when the logs end. */
function stillOutImpact(open: readonly Server[], subject: string | undefined): Impact {
  const states = listsBy(open, (server) => stateOf(server, server.periods.at(-1)));
  const impacts = [...states].map(([state, servers]) =>
    stateImpact(
      state,
      (open.length === 1 ? subject : undefined) ?? capitalised(formatServerList(servers)),
      servers.length > 1,
    ),
  );
  const shorts = impacts.map(({ short }) => short);
  return {
    short: shorts.length === 1 ? shorts.join('') : t('still outside the quorum when the logs end'),
    sentence: impacts.map(({ sentence }) => sentence).reduce((all, next) => t('{0} {1}', all, next)),
  };
}

function stateImpact(state: OutageState, who: string, isPlural: boolean): Impact {
  switch (state) {
    case 'down':
      return {
        short: t('still down when the logs end'),
        sentence: isPlural
          ? t('{0} are still down when the logs end.', who)
          : t('{0} is still down when the logs end.', who),
      };
    case 'outside':
      return {
        short: t('still outside the quorum when the logs end'),
        sentence: isPlural
          ? t('{0} are still outside the quorum when the logs end.', who)
          : t('{0} is still outside the quorum when the logs end.', who),
      };
    case 'read-only':
      return {
        short: t('still read-only when the logs end'),
        sentence: isPlural
          ? t('{0} are still read-only when the logs end, and may serve stale data.', who)
          : t('{0} is still read-only when the logs end, and may serve stale data.', who),
      };
    case 'standalone':
      return {
        short: t('still standalone when the logs end'),
        sentence: isPlural
          ? t('{0} still run standalone when the logs end.', who)
          : t('{0} still runs standalone when the logs end.', who),
      };
  }
}

/** A length of time from the start of an incident. It is an upper bound if a process died unnoticed, or lines are missing. */
function lengthIn({ first }: FoundIncident, ms: number): string {
  if (first.isStartUnknown) return t('at least {0}', formatDuration(ms));
  if (first.nextRole.startsAtLastRecord || first.dropout) return t('at most {0}', formatDuration(ms));
  return isStartInferred(first) ? about(ms) : formatDuration(ms);
}

/** An estimate, without the tenths of a second that it cannot support. */
const about = (ms: number): string =>
  t('about {0}', formatDuration(ms < 2_000 ? ms : Math.round(ms / 1_000) * 1_000));

/** A majority without logs may have elected a leader by itself in the meantime. */
const mayHaveElected = ({ kind, first }: FoundIncident): boolean =>
  kind === 'quorum-lost' && first.server.logs.length === 0 && isUnknownCause(first.cause);

/** Whether writes are still impossible when the logs end. */
function areWritesStillStopped(found: FoundIncident, cluster: Cluster): boolean {
  const { outages, stillOut, from, to, noWritesMs } = found;
  if (!outages.some(({ isOpen }) => isOpen)) return false;
  if (to - from - noWritesMs < MIN_NOTICEABLE_MS) return true;
  const last = { from: shift(to, -MIN_NOTICEABLE_MS), to };
  const open = [...outages, ...stillOut].flatMap((outage) => (outage.isOpen ? { ...outage, to } : []));
  return timeWithoutWrites(last, open, cluster) > 0;
}

/** How long writes had been impossible when the logs end. A process that died unnoticed is only known to be gone by its next start. */
function lengthSoFar(found: FoundIncident, cluster: Cluster): string {
  const { outages, stillOut, noWritesMs } = found;
  const certain = outages.map((outage) =>
    outage.nextRole.startsAtLastRecord ? { ...outage, from: outage.nextRole.to } : outage,
  );
  const provenMs = Math.min(noWritesMs, timeWithoutWrites(found, [...certain, ...stillOut], cluster));
  return provenMs < MIN_NOTICEABLE_MS
    ? t('{0}, until the logs end', about(noWritesMs))
    : t('at least {0}', formatDuration(provenMs));
}
