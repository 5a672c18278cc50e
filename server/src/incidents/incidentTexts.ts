import { t } from '#translate';
import { presentSentences, type Sentences } from '../advice/step.ts';
import { lateStartText } from '../diagnosis/lateStarts.ts';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isNetworkFault } from '../diagnosis/traits.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { capitalised, formatServerList, serverName } from '../facts/names.ts';
import { isOnlyGcLogs } from '../facts/pauses/gcOnlyServers.ts';
import { lastFailure } from '../facts/state/outages/failedStarts.ts';
import { writerText } from '../facts/storage/writes.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { Incident } from '../protocol/incidents.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { Statement } from '../protocol/statements.ts';
import type { Title } from '../protocol/title.ts';
import type { DiagnosedIncident, GroupedIncident } from './classify.ts';
import { dropoutSentences, isPlainDropout } from './dropoutTexts.ts';
import { type Impact, marginText, quorumImpact, recoveryImpact, withoutRedundant } from './impactTexts.ts';
import { exitDuringOutageText, joinFailureOf, otherFaultStatements } from './joinFailureTexts.ts';
import { lostQuorumHeadline } from './lostQuorum.ts';
import { mainCauseOf, repairOf } from './mainCause.ts';
import {
  causeSentence,
  distinctServers,
  otherServerSentences,
  stillOutText,
  stuckForSameReason,
  verbPhraseOf,
  wasRestarted,
} from './outageTexts.ts';
import { laterFailureText } from './rollouts.ts';
import {
  asBrief,
  asContext,
  asFurtherFaults,
  asRedundant,
  asStatements,
  ofCause,
  withHeadline,
  withRoleChanged,
} from './statements.ts';
import { titleOf, titleWithServers } from './titles.ts';

/** The texts of an incident: its statements, and its label and effect for a row of a list. */
export type IncidentTexts = Pick<
  Incident,
  | 'firstWasLeader'
  | 'statements'
  | keyof Title
  | 'effect'
  | 'plainDropout'
  | 'duration'
  | 'quorumKept'
  | 'ledToFailure'
  | 'failedElectionMs'
>;

export function incidentTexts(incident: DiagnosedIncident, cluster: Cluster): IncidentTexts {
  if (incident.restarts) return restartSeriesTexts(incident, incident.restarts, cluster);
  const { kind, primary, outages, stillOut, busiestWriter } = incident;
  const outageServers = distinctServers(outages);
  const similar = similarOutagesOf(incident);
  const { causes, effects } = otherServerSentences(incident, similar, cluster);
  const { cause } = mainCauseOf(incident);
  const name = outageServers.length === 1 ? capitalised(serverName(primary.server)) : undefined;
  const recovery = recoveryImpact(incident, name, cluster);
  const quorum = quorumImpact(incident, cluster);
  // Excerpts show neither all affected servers nor the size of the ensemble.
  const affected = primary.dropouts ? 0 : outageServers.length + stillOut.length;
  const isEndUnknown = primary.dropouts !== undefined && outages.some((outage) => outage.isEndUnknown);
  // A GC log alone shows the pause, and nothing of what it did.
  const isOnlyPause = isOnlyGcLogs(cluster);
  const parts = isEndUnknown || isOnlyPause ? [] : withoutRedundant(recovery, quorum, incident);
  // The heading of the summary says that it is from excerpts, which rarely show a whole outage.
  const { isSparse } = cluster.coverage;
  const [first, ...details] = openingStatements(incident, similar) as [Statement, ...Statement[]];
  const ofQuorum = kind === 'quorum-lost' ? lostQuorumHeadline(first.text, incident, cluster) : undefined;
  const { statements: joinFailure, election } = joinFailureOf(incident);
  const statements = [
    { ...first, text: ofQuorum ?? first.text, causeId: cause.id },
    ...details,
    ...asStatements('remark', cause.remark),
    ...asBrief(causes),
    ...asStatements('impact', ...effects),
    ...(ofQuorum ? [] : alreadyOutStatements(incident)),
    ...joinFailure,
    ...asFurtherFaults(undefined, exitDuringOutageText(incident)),
    ...repairStatements(incident, recovery),
    ...otherFaultStatements(incident),
    ...asStatements('impact', primary.isStartUnknown && t('The outage began before the logs start.')),
    ...asStatements(
      'detail',
      primary.isCrashLoop &&
        t('Kubernetes kept restarting the container, and the logs of its first attempts are gone.'),
    ),
    ...parts.map((part) => statementOf(part, !(isSparse && part.isUnknown))),
    ...asStatements('impact', marginText(incident)),
    ...asStatements('detail', busiestWriter && writerText(busiestWriter)),
    ...unknownStatements(incident, isEndUnknown, isSparse),
  ];
  return {
    ...(primary.lostRole.role === 'leading' && { firstWasLeader: true }),
    statements,
    ...(election && { failedElectionMs: Math.round(election.to - election.from) }),
    ...titleOf(incident, similar),
    ...(cause === primary.cause && isPlainDropout(incident) && { plainDropout: true }),
    ...(recovery.duration && { duration: recovery.duration }),
    ...(parts.some(({ writes }) => writes === 'yes') && { quorumKept: true }),
    effect: effectOf(
      !isOnlyPause && quorum?.short,
      recovery.short,
      affected > 1 && t('{0} of {1} servers affected', affected, cluster.size),
    ),
  };
}

/** Says that the cause or the end is unknown. A summary may have another sentence for that. */
function unknownStatements(
  incident: DiagnosedIncident,
  isEndUnknown: boolean,
  isSparse: boolean,
): Statement[] {
  const { cause } = mainCauseOf(incident);
  const isCauseUnknown = isUnknownCause(cause) && !lastFailure(incident.primary);
  const role = isCauseUnknown ? 'detail' : 'impact';
  const unknown = asStatements(role, unknownText(isCauseUnknown, isEndUnknown));
  const brief = isUnknownCause(cause) && unknownText(isCauseUnknown, isEndUnknown && !isSparse);
  if (brief === unknown[0]?.text) return asBrief(unknown);
  return [...unknown, ...asBrief(asContext(asStatements('detail', brief)))];
}

const statementOf = ({ sentence, writes }: Impact, isBrief = true): Statement => ({
  ...(writes ? { role: 'state', writes } : { role: 'impact' }),
  text: sentence,
  ...(isBrief && { isBrief }),
});

/** Names the servers that were out before. If that cost the quorum, it is part of the news. */
function alreadyOutStatements(incident: DiagnosedIncident): Statement[] {
  const text = stillOutText(incident);
  return incident.kind === 'quorum-lost'
    ? asBrief(asFurtherFaults(undefined, text))
    : asStatements('impact', text);
}

/** Says how the fault ended. A join that ends the incident adds nothing to its length. */
function repairStatements(incident: DiagnosedIncident, { duration }: Impact): Statement[] {
  const repair = repairOf(mainCauseOf(incident).cause, incident);
  const statements = asStatements('impact', repair?.text);
  return repair?.isOnlyJoin && duration && repair.at === incident.to ? asRedundant(statements) : statements;
}

/** Lists what is unknown in one sentence. If the end is unknown, so is the state of the quorum. */
function unknownText(isCauseUnknown: boolean, isEndUnknown: boolean): string | undefined {
  if (!isEndUnknown) return isCauseUnknown ? t('Cause unknown.') : undefined;
  return isCauseUnknown
    ? t('Cause, duration and quorum state unknown.')
    : t('Duration and quorum state unknown.');
}

/**
 * Builds the opening sentences, cause first: `Server 7 paused for 12.9 s (Full GC).` If the main cause is a
 * failure to rejoin, the next sentence says how the outage began.
 */
function openingStatements(incident: DiagnosedIncident, similar: readonly DiagnosedOutage[]): Statement[] {
  const { primary, kind, dropoutCount = 0, to } = incident;
  const { cause, outage } = mainCauseOf(incident);
  const subjectText = formatSubject(primary, distinctServers(similar));
  const verbPhrase = verbPhraseOf(primary, similar);
  if (cause !== primary.cause) {
    const stuck = stuckForSameReason(incident, cause, outage.server);
    // A network fault that both began and prolonged the outage is stated only once.
    const isStated =
      primary.cause.isEffect ||
      (outage === primary && isNetworkFault(cause) && isNetworkFault(primary.cause));
    const opening = [
      t('{0} {1}.', capitalised(formatServerList(stuck.servers)), stuck.verbPhrase),
      cause.detail,
    ];
    const trigger = !isStated && t('Before that, {0} {1}.', uncapitalised(subjectText), verbPhrase);
    return [
      ...withHeadline(opening, 1),
      ...ofCause(primary.cause, asFurtherFaults(primary.from, trigger)),
      ...asFurtherFaults(primary.from, lateStartText(outage)),
    ];
  }
  // The first sentence about flapping gives only a count.
  if (kind === 'flapping')
    return withHeadline(
      [
        t('{0} dropped out {1} times in {2}.', subjectText, dropoutCount, formatDuration(to - primary.from)),
        t('The first time, {0} {1}.', uncapitalised(subjectText), verbPhrase),
        cause.detail,
      ],
      isUnknownCause(cause) ? 1 : 2,
    );
  if (primary.dropouts) {
    const dropped = dropoutSentences(incident, primary.dropouts);
    return isUnknownCause(cause) && !primary.isOwnFault
      ? withHeadline([...dropped, cause.detail], 1)
      : [
          ...withHeadline([t('{0} {1}.', subjectText, verbPhrase), cause.detail], 1),
          ...asStatements('impact', ...dropped),
        ];
  }
  const isShared = similar.every(
    (other) =>
      other.cause.id === cause.id && (cause.verbPhraseForAll ?? other.cause.verbPhrase === cause.verbPhrase),
  );
  if (kind === 'not-joined' && !isShared)
    return withHeadline(
      [
        t('{0} did not join.', subjectText),
        ...[
          primary,
          ...similar.filter((other) => other.cause.id !== cause.id && !other.cause.isSymptom),
        ].flatMap((outage) => [
          causeSentence(capitalised(serverName(outage.server)), outage),
          outage.cause.detail,
        ]),
      ],
      1,
    );
  const isVague = kind === 'not-joined' && primary.isOpen && cause.isSymptom && similar.length === 0;
  return withHeadline(
    [
      isVague
        ? t('{0} did not join: it {1}.', subjectText, verbPhrase)
        : t('{0} {1}.', subjectText, verbPhrase),
      cause.detail,
    ],
    1,
  );
}

function restartSeriesTexts(
  incident: DiagnosedIncident,
  restarts: readonly GroupedIncident[],
  cluster: Cluster,
): IncidentTexts {
  const servers = distinctServers(
    incident.outages.filter((outage) => outage.isOwnFault || wasRestarted(outage)),
  );
  const duration = formatDuration(incident.to - incident.from);
  const quorum = quorumImpact(incident, cluster);
  const isOpen = incident.outages.some((outage) => outage.isOpen);
  const recovery = isOpen ? recoveryImpact(incident, undefined, cluster) : undefined;
  const [fault] = incident.faults ?? [];
  const label =
    fault?.label ??
    (incident.kind === 'rolling-restart' ? t('Rolling restart') : t('Maintenance (probably)'));
  const failures = restarts.flatMap((step) => joinFailureOf({ ...incident, ...step }).statements);
  return {
    statements: [
      ...withRoleChanged(withHeadline(incident.work ?? []), 'detail', 'also'),
      ...asBrief(asStatements('guess', incident.looksPlanned && t('This looks planned.'))),
      ...asBrief(asFurtherFaults(undefined, laterFailureText(incident))),
      ...asBrief(asStatements('impact', stillOutText(incident), recovery?.sentence)),
      ...(quorum ? [statementOf(quorum)] : []),
      ...asStatements(
        'impact',
        incident.hasBlindPeriod &&
          t("The former pods' logs are gone, so outages during the rollout may be missing."),
      ),
      ...failures,
    ],
    ...titleWithServers(label, fault?.servers ?? servers),
    effect: effectOf(quorum?.short, recovery?.short ?? t('took {0}', duration)),
    ...(incident.laterFailure && { ledToFailure: true }),
  };
}

export const effectOf = (...parts: Sentences): string => presentSentences(parts).join(' · ');

/** Returns the outages of other servers that had the same kind of fault as the primary outage. */
const similarOutagesOf = ({ kind, primary, outages }: DiagnosedIncident): DiagnosedOutage[] =>
  outages.filter(
    ({ isOwnFault, server, cause }) =>
      kind !== 'flapping' &&
      isOwnFault &&
      server !== primary.server &&
      (kind === 'not-joined' ||
        cause.id === primary.cause.id ||
        (cause.verbPhraseForAll && cause.verbPhraseForAll === primary.cause.verbPhraseForAll)),
  );

/** Formats the subject of a sentence: `Server 4 (leader) and servers 1 and 2`. */
function formatSubject({ server, lostRole }: DiagnosedOutage, others: readonly Server[]): string {
  if (lostRole.role === 'leading') {
    const leader = t('{0} (leader)', capitalised(serverName(server)));
    return others.length === 0 ? leader : t('{0} and {1}', leader, formatServerList(others));
  }
  const names = capitalised(formatServerList([server, ...others]));
  return lostRole.role === 'observing' && others.length === 0 ? t('{0} (observer)', names) : names;
}

const uncapitalised = (names: string): string =>
  names.replace(/^(?:Servers?|A|The)(?= )/, (word) => word.toLowerCase());
