import { t } from '#translate';
import { presentSentences, type Sentences } from '../../advice/step.ts';
import { silenceSuspects } from '../../diagnosis/pauseTexts.ts';
import { endsProcess, isAggravating, isFreeze, isJvmPause } from '../../diagnosis/traits.ts';
import type { Server } from '../../facts/cluster.ts';
import { capitalised, formatServerList } from '../../facts/names.ts';
import { regularIntervalMs } from '../../facts/recurring/rhythm.ts';
import { MIN_NOTICEABLE_MS } from '../../incidents/boundTexts.ts';
import { keptQuorumText } from '../../incidents/impactTexts.ts';
import { asFurtherFaults, asStatements, distinctStatements } from '../../incidents/statements.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Incident, IncidentCause, Recurrence, ServerName } from '../../protocol/incidents.ts';
import { formatDuration } from '../../protocol/spans.ts';
import type { Statement } from '../../protocol/statements.ts';
import { countedTitle } from '../../protocol/title.ts';
import { causeSentences, faultsOf } from '../causeTexts.ts';
import { affectedClientsTexts } from '../clients/affectedClients.ts';
import { expiredSessionsText } from '../clients/clientImpact.ts';
import { countDropouts, longestOutageMs, onlyWitnessOf, writeStopMs } from '../harm.ts';
import { formatRoughly, sentenceFields } from '../sentences.ts';
import { commonServersOf, distinctServers, failedServersOf, formatServers, hasServer } from './repeats.ts';

/** Incidents with the same cause on the same server. */
export interface RepeatedIncidents {
  /** In time order. */
  readonly incidents: readonly Incident[];
  /** The one whose cause and evidence are shown. */
  readonly example: Incident;
  /** The server that all failed links share, if different servers dropped out. */
  readonly host?: ServerName | undefined;
  /** The label of a cause that was judged from all incidents together. */
  readonly verdict?: string | undefined;
  /** True if the server may have had this fault more often. */
  readonly mayBeMore?: boolean;
  /** All servers that had this fault in these incidents. */
  readonly servers?: readonly Server[];
  /** The servers whose fsyncs held up writes in these incidents. */
  readonly stalledServers?: readonly Server[];
  /** In how many other unexplained incidents the server was the leader that lost a learner. */
  readonly droppedOthers?: number;
  /** How long the server was paused or frozen, if that is known for each incident. */
  readonly pausesMs: readonly number[] | undefined;
  /** How many outages the server had, if only the latest were analysed. */
  readonly totalOutages: number | undefined;
}

export function recurrenceTexts(
  repeats: RepeatedIncidents,
): Pick<Recurrence, 'findingType' | 'label' | 'title' | 'titleParts' | 'words' | 'sentences' | 'statements'> {
  const { incidents, example, totalOutages, verdict } = repeats;
  const { cause, kind } = example;
  const label = verdict ?? (areAlike(repeats) || isUnknownCause(cause) ? example.label : generalLabel(cause));
  const subject = subjectOf(repeats);
  const lengthsMs = statedLengths(repeats);
  // A server may stay out for much longer than it paused.
  const longest = longestOutageText(incidents, lengthsMs ? Math.max(...lengthsMs) : 0);
  const causes = presentSentences(commonCauseSentences(repeats, label));
  const statements = distinctStatements([
    ...asStatements('headline', countSentence(repeats, subject, lengthsMs)),
    ...scopeStatements(repeats),
    ...asStatements(causes.length > 1 ? 'detail' : 'headline', ...causes),
    ...asStatements('detail', ...detailSentences(repeats)),
    ...asFurtherFaults(undefined, ...otherServerSentences(repeats, subject)),
    ...asStatements('impact', longest),
    ...impactStatements(incidents, totalOutages),
  ]);
  return {
    findingType: 'recurrence',
    label,
    ...countedTitle(label, kind === 'sessions-expired' ? undefined : subject.text, countDropouts(incidents)),
    ...sentenceFields(statements.map(({ text }) => text)),
    statements,
  };
}

/** Whom a recurrence is about. */
interface Subject {
  readonly servers: readonly ServerName[];
  readonly text: string;
  /** True if each of these servers is in every incident. */
  readonly isCommon: boolean;
}

const allFailedIn = (incidents: readonly Incident[]): ServerName[] =>
  distinctServers(incidents.flatMap(failedServersOf));

function subjectOf({ incidents, host, servers = [] }: RepeatedIncidents): Subject {
  const common = host ? [host] : commonServersOf(incidents);
  const named = common.length > 0 ? common : allFailedIn(incidents);
  const text = formatServerList(
    named.map(({ node, myid }) => servers.find((known) => known.node === node) ?? { node, myid }),
  );
  return { servers: named, text, isCommon: common.length > 0 };
}

/** The example is the least certain, so its label holds for the more certain ones of its rule. */
const areAlike = ({ incidents, example }: RepeatedIncidents): boolean =>
  incidents
    .flatMap(faultsOf)
    .every(
      ({ id, label, certainty }) =>
        id === example.cause.id && (label === example.label || certainty !== example.cause.certainty),
    );

const areAllMeasured = ({ pausesMs, totalOutages }: RepeatedIncidents): boolean =>
  pausesMs !== undefined && totalOutages === undefined;

const areFreezes = (repeats: RepeatedIncidents): boolean =>
  isFreeze(repeats.example.cause) && areAllMeasured(repeats);

const arePauses = (repeats: RepeatedIncidents): boolean =>
  isJvmPause(repeats.example.cause) && areAllMeasured(repeats);

/** Returns the lengths that the headline states: those of the pauses, or else of the outages. */
function statedLengths(repeats: RepeatedIncidents): readonly number[] | undefined {
  if (areFreezes(repeats) || arePauses(repeats)) return repeats.pausesMs;
  if (repeats.host || repeats.totalOutages !== undefined) return undefined;
  return outageLengths(repeats.incidents);
}

/** Formats `Server 8 froze 7 times, for 11 to 15 s, about every 80 s.` */
function countSentence(
  repeats: RepeatedIncidents,
  subject: Subject,
  lengthsMs: readonly number[] | undefined,
): string {
  const { incidents, example } = repeats;
  const opening = openingText(repeats, capitalised(subject.text));
  const isOneDropoutEach = countDropouts(incidents) === incidents.length;
  const intervalMs = isOneDropoutEach ? regularIntervalMs(incidents.map(({ from }) => from)) : undefined;
  const parts = [
    subject.isCommon || example.kind === 'sessions-expired' ? opening : t('{0} in total', opening),
    lengthsMs && t('for {0}', formatDurationRange(lengthsMs)),
    intervalMs !== undefined && t('about every {0}', formatRoughly(intervalMs)),
  ];
  return t('{0}.', parts.filter(Boolean).join(t(', ')));
}

function openingText(repeats: RepeatedIncidents, subject: string): string {
  const { incidents, example, totalOutages, mayBeMore, host } = repeats;
  const { cause, kind } = example;
  const listed = countDropouts(incidents);
  const count = totalOutages ?? (mayBeMore ? t('at least {0}', listed) : listed);
  if (host) return t('{0} lost its connection to other servers {1} times', subject, count);
  if (kind === 'sessions-expired') return t('Many sessions expired at once on {0} occasions', count);
  if (areFreezes(repeats)) return frozeText(subject, count, cause);
  if (arePauses(repeats)) return t('{0} paused {1} times', subject, count);
  if (incidents.every((incident) => incident.kind === 'not-joined'))
    return notJoinedText(subject, count, cause);
  if (endsProcess(cause)) return t('{0} went down {1} times', subject, count);
  if (incidents.every(onlyWitnessOf)) return t('{0} lost its leader {1} times', subject, count);
  return t('{0} dropped out {1} times', subject, count);
}

/** Says which incidents and links the count is about. */
const scopeStatements = ({ incidents, totalOutages, host }: RepeatedIncidents): Statement[] => [
  ...asStatements('impact', totalOutages !== undefined && t('The last {0} were analysed.', incidents.length)),
  ...asStatements(
    'detail',
    host &&
      t(
        'It is the only host that all these links share. As the leader, it lost {0}.',
        formatServers(allFailedIn(incidents).filter(({ node }) => node !== host.node)),
      ),
  ),
];

/** Names the cause that all incidents share, or else each of their causes. */
function commonCauseSentences(repeats: RepeatedIncidents, label: string): Sentences {
  const { cause, kind } = repeats.example;
  if (!areAlike(repeats) || repeats.verdict || isUnknownCause(cause))
    return causeSentences(repeats.incidents);
  // The first sentence has said it.
  if (areFreezes(repeats)) return [];
  if (cause.certainty === 'possible') return [t('Observed: {0}.', label)];
  const needsWords = kind === 'sessions-expired' && !isJvmPause(cause) && !isFreeze(cause);
  return [t('Cause: {0}.', needsWords ? cause.words : label)];
}

function detailSentences(repeats: RepeatedIncidents): Sentences {
  const { incidents, example, servers = [] } = repeats;
  return [
    areFreezes(repeats) &&
      example.cause.certainty === 'possible' &&
      t('Possible causes: {0}.', silenceSuspects(servers.every(({ gcLogs }) => gcLogs.length > 0))),
    aggravationText(incidents),
  ];
}

function otherServerSentences(repeats: RepeatedIncidents, subject: Subject): Sentences {
  const { example, host, servers = [], stalledServers = [], droppedOthers = 0 } = repeats;
  const { cause } = example;
  const isOther = ({ node }: Server): boolean => !hasServer(subject.servers, { node });
  const stalled = stalledServers.filter(isOther);
  const others = servers.filter((other) => isOther(other) && !stalled.includes(other));
  return [
    others.length > 0 &&
      !host &&
      !isUnknownCause(cause) &&
      t('It also happened to {0}.', formatServerList(others)),
    stalled.length > 0 && t('Meanwhile, {0} stalled in fsync.', formatServerList(stalled)),
    droppedOthers > 1 &&
      t(
        '{0} was also the leader in {1} unexplained dropouts of other servers.',
        capitalised(subject.text),
        droppedOthers,
      ),
  ];
}

function generalLabel(cause: IncidentCause): string {
  if (isJvmPause(cause)) return t('JVM pause');
  return endsProcess(cause) ? t('Went down') : t('Dropped out');
}

/** Returns the latest finding that turned the faults of some incidents into outages, such as a short timeout. */
export const aggravationOf = (incidents: readonly Incident[]): IncidentCause | undefined =>
  incidents.flatMap(({ cause, alsoSeen }) => [cause, ...alsoSeen]).findLast(isAggravating);

/** States what turned the faults into outages, whether or not it is a fault itself. */
export const aggravationText = (incidents: readonly Incident[]): string | undefined =>
  (aggravationOf(incidents) ?? incidents.findLast(({ remark }) => remark)?.remark)?.words;

/** States the longest outage of some incidents, if it is more than twice the length that is already stated. */
export function longestOutageText(incidents: readonly Incident[], statedMs = 0): string | undefined {
  const longest = incidents.reduce((a, b) => (longestOutageMs(b) > longestOutageMs(a) ? b : a));
  const length = longestOutageMs(longest) > 2 * statedMs ? lengthText(longest) : undefined;
  if (!length) return undefined;
  if (!onlyWitnessOf(longest))
    return incidents.some(({ endUnknown }) => endUnknown)
      ? t('Longest known outage: {0}.', length)
      : t('Longest outage: {0}.', length);
  // The headline names the witness, but the longest outage may be another server's.
  const servers = longest.outages.flatMap(({ node, myid, from, to }) =>
    to - from === longestOutageMs(longest) ? { node, myid } : [],
  );
  return t('Longest outage ({0}): {1}.', formatServerList(servers), length);
}

/** Returns an incident's own words for its length, which say how exactly that is known. */
export const lengthText = (incident: Incident): string | undefined =>
  incident.open
    ? t('up to {0} by the end of the logs', formatDuration(longestOutageMs(incident)))
    : incident.duration;

const notJoinedText = (subject: string, count: number | string, cause: IncidentCause): string =>
  endsProcess(cause)
    ? t('{0} could not start on {1} occasions', subject, count)
    : t('{0} could not join on {1} occasions', subject, count);

function frozeText(subject: string, count: number | string, { certainty }: IncidentCause): string {
  if (certainty === 'proven') return t('{0} froze {1} times', subject, count);
  if (certainty === 'likely') return t('{0} probably froze {1} times', subject, count);
  return t('{0} stopped responding {1} times', subject, count);
}

/**
 * Returns the outage lengths if each incident is one outage with a logged start and end. If the process died,
 * the start is not logged.
 */
const outageLengths = (incidents: readonly Incident[]): number[] | undefined =>
  incidents.every(
    ({ open, endUnknown, quorumUnknown, kind, cause, outages }) =>
      !outages.some((outage) => outage.startUnknown ?? outage.endUnknown) &&
      !open &&
      !endUnknown &&
      !quorumUnknown &&
      /-lost$/.test(kind) &&
      !endsProcess(cause),
  )
    ? incidents.map(longestOutageMs)
    : undefined;

/** Formats a range: `11 to 15 s`, `0.5 s to 3 min 2 s`. */
function formatDurationRange(lengthsMs: readonly number[]): string {
  const [shortest = '', longest = ''] = [Math.min(...lengthsMs), Math.max(...lengthsMs)].map((ms) =>
    formatDuration(ms < 10_000 ? ms : Math.round(ms / 1000) * 1000),
  );
  if (shortest === longest) return longest;
  return t(
    '{0} to {1}',
    longest.includes('min') || !longest.endsWith(' s') ? shortest : shortest.replace(/ s$/, ''),
    longest,
  );
}

/** Counts the incidents in which writes certainly stopped, or else those in which they may have. */
function noWritesText(incidents: readonly Incident[], mayBeMore: boolean, total: number): string {
  const { length } = incidents.filter(
    ({ noWrites, noWritesMs }) => (noWrites?.atLeastMs ?? noWritesMs) >= MIN_NOTICEABLE_MS,
  );
  if (length === total && total > 1) return t('Writes stopped in all of them.');
  const countText = (count: number): string | number =>
    mayBeMore || count < countDropouts(incidents) ? t('at least {0}', count) : count;
  return length > 0
    ? t('Writes stopped in {0} of them.', countText(length))
    : t('Writes may have stopped in {0} of them.', countText(incidents.length));
}

/** Sums up the impact. `total` counts the outages that the answer speaks of, analysed or not. */
export function impactStatements(
  incidents: readonly Incident[],
  total = countDropouts(incidents),
): Statement[] {
  const blocking = incidents.filter((incident) => writeStopMs(incident) >= MIN_NOTICEABLE_MS);
  const mayBeMore = incidents.some(
    (incident) =>
      (incident.quorumUnknown ?? incident.endUnknown) && writeStopMs(incident) < MIN_NOTICEABLE_MS,
  );
  const stopped: Statement[] =
    blocking.length > 0
      ? [{ role: 'impact', text: noWritesText(blocking, mayBeMore, total), writes: 'no' }]
      : [];
  const others = [
    incidents.every(({ quorumKept }) => quorumKept) && keptQuorumText(),
    incidents.some(({ sessionsExpired }) => sessionsExpired > 0) && expiredSessionsText(incidents),
    ...affectedClientsTexts(incidents),
    incidents.flatMap((incident) => {
      const summedUp = [expiredSessionsText([incident]), ...affectedClientsTexts([incident])];
      return (incident.clientImpact ?? []).filter((sentence) => !summedUp.includes(sentence));
    })[0],
  ];
  return [
    ...asStatements('impact', incidents.at(-1)?.open && t('The last outage is not over when the logs end.')),
    ...stopped,
    ...asStatements('impact', ...others),
  ];
}
