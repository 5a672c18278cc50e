import { t } from '@vscode/l10n';
import type { Incident } from '../protocol/incidents.ts';
import { roleWord } from '../protocol/member.ts';
import { lasted } from '../protocol/spans.ts';
import type { ExplainedOutage } from './explainedOutage.ts';
import type { Cluster, Server } from './cluster.ts';
import { electionInVain } from './elections.ts';
import type { ExpiredSessions } from './expiredSessions.ts';
import { failedStartWords, failureMeanwhile } from './failedStarts.ts';
import { listed, nameOf } from './names.ts';
import { isLengthUntold } from './outages.ts';
import type { FoundIncident } from './patterns.ts';
import { writerWords } from './writers.ts';
import { didInTitle, didInWords } from './outageWords.ts';

/** The words of an incident: a sentence, and its two halves for a row of a list. */
export type IncidentWords = Pick<Incident, 'words' | 'title' | 'effect'>;

export function wordsOf(found: FoundIncident, cluster: Cluster): IncidentWords {
  const { first, from, to, noWritesMs, outages } = found;
  const out = distinctServers(outages);
  const alike = alikeOf(found);
  const names = capitalised(listed([first.server, ...distinctServers(alike)]));
  const who = alike.length > 0 ? names : names + roleInTitle(first);
  const isOpen = outages.some((one) => one.isOpen);
  const length = [
    found.areOthersUntold
      ? t('nothing tells of the others')
      : found.isLeaderless
        ? t('no leader')
        : noWritesMs >= LEAST_MS
          ? t('no writes for {0}', withoutWrites(found))
          : cluster.voters > 1
            ? found.isWorsened
              ? t('quorum held at first')
              : t('quorum held')
            : '',
    isOpen
      ? t('not back where the logs end')
      : found.stillOut.length > 0 || found.kind === 'not-joined'
        ? t('over after {0}', backAfter(found))
        : to - from < LEAST_MS
          ? t('all back at once')
          : t('all back after {0}', backAfter(found)),
  ];
  const effect = [
    t('{0} of {1} out', out.length + found.stillOut.length, cluster.size),
    ...(isLengthUntold(outages) ? [t('nothing tells for how long')] : length),
  ];
  const missing = whoKnowsMore(found, cluster);
  const inVain = failedStartWords(first) ?? electionWords(found);
  const words = [
    sentence(found, alike, out, isOpen),
    ...(inVain === undefined ? [] : [inVain]),
    ...endedMeanwhile(found),
    ...(found.writer ? [writerWords(found.writer)] : []),
    ...(missing ? [t('Look next at the logs of {0} from then.', nameOf(missing))] : []),
  ];
  return {
    words: words.reduce((all, next) => t('{0} {1}', all, next)),
    title: didInTitle(who, found, alike),
    effect: effect.filter(Boolean).join(' · '),
  };
}

function electionWords(found: FoundIncident): string | undefined {
  const election = electionInVain(found);
  return election && t('It ran again, but found no leader for {0}.', lasted(election.to - election.from));
}

/** Says of the first server whose process ended itself while it was out for another cause, why it did. */
function endedMeanwhile({ outages }: FoundIncident): string[] {
  for (const outage of outages) {
    const why = failureMeanwhile(outage)?.text.replace(/\.$/, '');
    if (why !== undefined) return [t('{0} ended meanwhile: {1}.', capitalised(nameOf(outage.server)), why)];
  }
  return [];
}

/** The server whose missing logs would say why: the one at fault, or the leader that it lost. */
function whoKnowsMore({ first }: FoundIncident, { withoutLogs, followed }: Cluster): Server | undefined {
  if (first.cause.kind !== 'unknown' && (first.standstill || first.server.logs.length > 0)) return undefined;
  const leader = followed.get(first.was)?.leader;
  return withoutLogs.find((one) => one === first.server || one.myid === leader);
}

/** A shorter time without writes is none that anybody notices, in ms. */
const LEAST_MS = 50;

/** The outages that began as the first did, by a fault of other servers. */
const alikeOf = ({ kind, first, outages }: FoundIncident): ExplainedOutage[] =>
  kind === 'flapping'
    ? []
    : outages.filter(
        ({ isOwnFault, server, cause }) =>
          isOwnFault && server !== first.server && cause.kind === first.cause.kind,
      );

/** Most are followers: only others are worth the room in a narrow row. */
const roleInTitle = ({ was }: ExplainedOutage): string =>
  was.role === 'following' || was.role === 'unknown' ? '' : ` (${roleWord(was.role)})`;

function sentence(
  found: FoundIncident,
  alike: readonly ExplainedOutage[],
  out: readonly Server[],
  isOpen: boolean,
): string {
  const { first, kind, place, times, outages } = found;
  const faults = outages.filter(({ isOwnFault, server }) => isOwnFault && server !== first.server);
  const unlike = faults.filter((one) => !alike.includes(one) && kind !== 'flapping');
  const atFault = new Set([first, ...faults].map(({ server }) => server));
  const deposed = outages.find(
    ({ was, server }) => kind === 'quorum-lost' && was.role === 'leading' && !atFault.has(server),
  )?.server;
  const effects = out.filter((server) => !atFault.has(server) && server !== deposed);
  const parts = [didInWords(subject(first, distinctServers(alike)), found, alike)];
  for (const one of unlike) parts.push(didInWords(nameOf(one.server), { first: one }));
  if (deposed) parts.push(t('{0}, the leader, lost its quorum', nameOf(deposed)));
  if (effects.length > 0)
    parts.push(effectOn(effects, first.was.role === 'leading' || kind === 'quorum-lost'));
  const away = distinctServers(found.stillOut);
  if (away.length > 0)
    parts.push(
      away.length === 1 ? t('{0} was still out', listed(away)) : t('{0} were still out', listed(away)),
    );
  if (place !== undefined && times !== undefined)
    parts.push(t('restart {0} of {1}, one after the other', place, times));
  return withEnd(parts.join(t('; ')), found, out.length === 1, isOpen);
}

/** What happened to servers that were not at fault. */
function effectOn(servers: readonly Server[], hadNoLeader: boolean): string {
  const names = listed(servers);
  if (servers.length === 1)
    return hadNoLeader ? t('{0} lost its leader', names) : t('{0} was out as well', names);
  return hadNoLeader ? t('{0} lost their leader', names) : t('{0} were out as well', names);
}

/** Adds to what happened whether anybody could write, and when it was over. */
function withEnd(happened: string, found: FoundIncident, isOne: boolean, isOpen: boolean): string {
  if (isLengthUntold(found.outages)) return t('{0}. Logs at level WARN do not tell for how long.', happened);
  return t('{0}. {1}, and {2}.', happened, couldWrite(found), wasOver(found, isOne, isOpen));
}

function couldWrite(found: FoundIncident): string {
  const { noWritesMs, areOthersUntold } = found;
  if (areOthersUntold) return t('No log here tells whether the others could write');
  if (found.isLeaderless) return t('No server led');
  if (noWritesMs < LEAST_MS && found.isWorsened) return t('The quorum held at first');
  return noWritesMs < LEAST_MS ? t('The quorum held') : t('Nobody could write for {0}', withoutWrites(found));
}

function wasOver(found: FoundIncident, isOne: boolean, isOpen: boolean): string {
  if (isOpen) return t('it was not over where the logs end');
  const span = backAfter(found);
  if (found.stillOut.length > 0 || found.kind === 'not-joined') return t('it was over after {0}', span);
  if (found.to - found.from < LEAST_MS)
    return isOne ? t('it served again at once') : t('all served again at once');
  return isOne ? t('it served again after {0}', span) : t('all served again after {0}', span);
}

/** A length of time in an incident; where a process died unseen, it is only known at most. */
const lengthIn = ({ first }: FoundIncident, ms: number): string =>
  first.by.isSilence ? t('at most {0}', lasted(ms)) : lasted(ms);

/** A majority without logs may have elected a leader by itself meanwhile. */
const withoutWrites = (found: FoundIncident): string =>
  found.kind === 'quorum-lost' && found.first.server.logs.length === 0 && found.first.cause.kind === 'unknown'
    ? t('at most {0}', lasted(found.noWritesMs))
    : lengthIn(found, found.noWritesMs);

const backAfter = (found: FoundIncident): string => lengthIn(found, found.to - found.from);

/** `Server 4, the leader, and servers 1 and 2`. */
function subject({ server, was }: ExplainedOutage, others: readonly Server[]): string {
  if (was.role !== 'leading') return capitalised(listed([server, ...others]));
  const name = capitalised(nameOf(server));
  return others.length === 0
    ? t('{0}, the leader,', name)
    : t('{0}, the leader, and {1}', name, listed(others));
}

/** The words of many sessions that expired while every server served. */
export function expiredWords({ count, from, to, server, standstill }: ExpiredSessions): IncidentWords {
  if (standstill) {
    const span = lasted(standstill.to - standstill.from);
    return {
      words: t(
        '{0}, the leader, stood still for {1}, and {2} sessions expired. No server dropped out.',
        capitalised(nameOf(server)),
        span,
        count,
      ),
      title: t('{0} (leader) stood still for {1}', server.myid ?? server.node, span),
      effect: t('{0} sessions expired · no server dropped out', count),
    };
  }
  const span = to - from < 1_000 ? t('within a second') : t('within {0}', lasted(to - from));
  return {
    words: t(
      '{0} sessions expired {1} while every server served: their clients stood still, ended or were cut off.',
      count,
      span,
    ),
    title: t('{0} sessions expired', count),
    effect: t('their clients were gone · every server served · {0}', span),
  };
}

export const distinctServers = (outages: readonly ExplainedOutage[]): Server[] => [
  ...new Set(outages.map(({ server }) => server)),
];

/** Begins a sentence with servers; the name of a host stays as it is. */
const capitalised = (names: string): string => names.replace(/^server(?=s? )/, 'Server');
