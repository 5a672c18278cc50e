import { t } from '@vscode/l10n';
import type { Diagnosed, DiagnosedOutage, Finding } from '../diagnosis/rule.ts';
import { isNetworkFault, mayBeNetworkFault } from '../diagnosis/traits.ts';
import { type Cluster, periodAt, type Server } from '../facts/cluster.ts';
import { capitalised, formatServerList, serverName } from '../facts/names.ts';
import { longestElection } from '../facts/outages/elections.ts';
import { failedStartText, failureMeanwhile, lastFailure } from '../facts/outages/failedStarts.ts';
import { stateOf } from '../facts/outages/outageState.ts';
import { periodsBegunIn } from '../facts/roles/periods.ts';
import { writerText } from '../facts/storage/writes.ts';
import type { Interval } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { Incident } from '../protocol/incidents.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { FoundIncident } from './classify.ts';
import { dropoutSentences } from './dropoutTexts.ts';
import { quorumImpact, recoveryImpact } from './impactTexts.ts';
import { mainCauseOf, repairOf } from './mainCause.ts';
import { labelled, titleOf } from './titles.ts';

/** The texts of an incident: its description, and its label and effect for a row of a list. */
export type IncidentTexts = Pick<Incident, 'words' | 'impact' | 'title' | 'effect'>;

export function wordsOf(found: FoundIncident, cluster: Cluster): IncidentTexts {
  if (found.restarts) return rollingRestartText(found, found.restarts, cluster);
  const { first, outages, stillOut, writer } = found;
  const out = distinctServers(outages);
  const similar = similarOutagesOf(found);
  const { causes, effects } = otherServerSentences(found, similar);
  const others = [...causes, ...effects, joinFailureText(found), endedMeanwhile(found)].filter(
    (sentence) => sentence !== undefined,
  );
  const { cause, outage } = mainCauseOf(found);
  const repair = repairOf(cause, found);
  const otherFaults = otherFaultSentences(found);
  const only =
    others.length === 0 && !repair && !first.dropout && outage === first && cause.detail === undefined
      ? t('It')
      : capitalised(serverName(first.server));
  const recovery = recoveryImpact(found, out.length === 1 ? only : undefined);
  const quorum = quorumImpact(found, cluster);
  // Excerpts show neither all affected servers nor the size of the ensemble.
  const affected = first.dropout ? 0 : out.length + stillOut.length;
  const isEndUnknown = first.dropout !== undefined && outages.some((outage) => outage.isEndUnknown);
  const impact = isEndUnknown ? [] : [recovery.sentence, quorum?.sentence ?? []].flat();
  const isCauseUnknown = isUnknownCause(cause) && !lastFailure(first);
  return {
    words: joinSentences([
      ...leadSentences(found, similar),
      ...others,
      repair?.text,
      ...otherFaults,
      first.isStartUnknown && t('The outage began before the logs start.'),
      ...impact,
      writer && writerText(writer),
      unknownText(isCauseUnknown, isEndUnknown),
    ]),
    impact: [...effects, ...impact],
    title: titleOf(found, similar),
    effect: joinParts([
      quorum?.short,
      recovery.short,
      affected > 1 ? t('{0} of {1} servers affected', affected, cluster.size) : undefined,
    ]),
  };
}

/** One sentence for all that is unknown. Without an end, the state of the quorum is unknown too. */
function unknownText(isCauseUnknown: boolean, isEndUnknown: boolean): string | undefined {
  if (!isEndUnknown) return isCauseUnknown ? t('Cause unknown.') : undefined;
  return isCauseUnknown
    ? t('Cause, duration and quorum state unknown.')
    : t('Duration and quorum state unknown.');
}

/** The cause first: `Server 7 paused for 12.9 s (Full GC).` If the cause is why a server stayed out, how the outage began follows. */
function leadSentences(found: FoundIncident, similar: readonly DiagnosedOutage[]): (string | undefined)[] {
  const { first, kind, times = 0, to } = found;
  const { cause, outage } = mainCauseOf(found);
  const who = subject(first, distinctServers(similar));
  const verbPhrase = verbPhraseOf(first, similar);
  if (cause !== first.cause) {
    const stuck = stuckForSameReason(found, cause, outage.server);
    return [
      t('{0} {1}.', capitalised(formatServerList(stuck.servers)), stuck.verbPhrase),
      cause.detail,
      // A link that stays broken needs one sentence.
      first.cause.isEffect || (outage === first && isNetworkFault(cause) && isNetworkFault(first.cause))
        ? undefined
        : outage === first &&
            stuck.servers.length === 1 &&
            similar.length === 0 &&
            cause.detail === undefined &&
            first.lostRole.role !== 'leading'
          ? t('Before that, it {0}.', verbPhrase)
          : t('Before that, {0} {1}.', uncapitalised(who), verbPhrase),
    ];
  }
  if (kind === 'flapping')
    return [
      t(
        '{0} dropped out {1} times in {2}. The first time, it {3}.',
        who,
        times,
        formatDuration(to - first.from),
        verbPhrase,
      ),
      cause.detail,
    ];
  if (first.dropout)
    return [
      ...(isUnknownCause(cause) ? [] : [t('{0} {1}.', who, verbPhrase), cause.detail]),
      ...dropoutSentences(found, first.dropout.simultaneous),
    ];
  const isShared = similar.every(
    (other) =>
      other.cause.id === cause.id && (cause.verbPhraseForAll ?? other.cause.verbPhrase === cause.verbPhrase),
  );
  if (kind === 'not-joined' && !isShared)
    return [
      t('{0} did not join.', who),
      ...[first, ...similar.filter((other) => other.cause.id !== cause.id && !other.cause.isSymptom)].flatMap(
        (outage) => [sentenceOf(capitalised(serverName(outage.server)), outage), outage.cause.detail],
      ),
    ];
  const isVague = kind === 'not-joined' && cause.isSymptom && similar.length === 0;
  return [
    isVague ? t('{0} did not join: it {1}.', who, verbPhrase) : t('{0} {1}.', who, verbPhrase),
    cause.detail,
  ];
}

/** The servers that one cause kept out, and what they did. */
function stuckForSameReason(
  { outages }: FoundIncident,
  cause: Diagnosed<Finding>,
  server: Server,
): { readonly servers: Server[]; readonly verbPhrase: string } {
  const others = outages.filter(
    ({ server: other, joinFailure }) =>
      other !== server &&
      joinFailure?.id === cause.id &&
      (cause.verbPhraseForAll ?? joinFailure.verbPhrase === cause.verbPhrase),
  );
  const findings = [cause, ...others.flatMap(({ joinFailure }) => joinFailure ?? [])];
  return {
    servers: [server, ...distinctServers(others)],
    verbPhrase: (others.length > 0 ? cause.verbPhraseForAll?.(findings) : undefined) ?? cause.verbPhrase,
  };
}

function verbPhraseOf({ cause }: DiagnosedOutage, similar: readonly DiagnosedOutage[] = []): string {
  const together =
    similar.length > 0
      ? cause.verbPhraseForAll?.([cause, ...similar.map((other) => other.cause)])
      : undefined;
  return (together ?? cause.verbPhrase).replace(/\.$/, '');
}

/** What a server did, as a sentence. */
const sentenceOf = (who: string, outage: DiagnosedOutage): string => t('{0} {1}.', who, verbPhraseOf(outage));

/** What prevented the first server from rejoining, unless that was already stated as the cause. */
function joinFailureText(found: FoundIncident): string | undefined {
  const { first } = found;
  const { cause } = mainCauseOf(found);
  if (cause === first.joinFailure || (found.kind === 'not-joined' && !cause.isSymptom)) return undefined;
  if (first.joinFailure && !first.joinFailure.isSymptom)
    return joinSentences([
      t('Then {0} {1}.', serverName(first.server), first.joinFailure.verbPhrase),
      first.joinFailure.repair?.text,
    ]);
  if (found.kind === 'not-joined' && cause.detail !== undefined) return undefined;
  return first.joinFailure?.detail ?? failedStartText(first) ?? electionText(found);
}

/** Finds a long election in which a restarted server found no leader, although the others had one. */
export function electionInVain({
  first,
  kind,
  noWritesMs,
  isQuorumUnknown,
}: FoundIncident): Interval | undefined {
  if (mayBeNetworkFault(first.cause) || isQuorumUnknown || kind === 'not-joined') return undefined;
  const election = longestElection(first);
  return election && election.to - election.from >= noWritesMs + 2 * first.server.timeoutMs
    ? election
    : undefined;
}

/** What kept servers out that neither the cause nor {@link joinFailureText} is about. */
const otherFaultSentences = (found: FoundIncident): string[] =>
  mainCauseOf(found).otherFaults.flatMap(({ server, joinFailure }) =>
    joinFailure && server !== found.first.server
      ? joinSentences([
          t('{0} {1}.', capitalised(serverName(server)), joinFailure.verbPhrase),
          joinFailure.repair?.text,
        ])
      : [],
  );

function rollingRestartText(
  found: FoundIncident,
  restarts: readonly FoundIncident[],
  cluster: Cluster,
): IncidentTexts {
  const servers = restarts.map(({ first }) => first.server);
  const span = formatDuration(found.to - found.from);
  const quorum = quorumImpact(found, cluster);
  const isOpen = found.outages.some((outage) => outage.isOpen);
  const open = isOpen ? recoveryImpact(found, undefined) : undefined;
  return {
    words: joinSentences([
      t('{0} were restarted one after another within {1}.', capitalised(formatServerList(servers)), span),
      stillOutText(found),
      open?.sentence,
      quorum?.sentence,
      ...restarts.map(stepText),
    ]),
    impact: [stillOutText(found) ?? [], open?.sentence ?? [], quorum?.sentence ?? []].flat(),
    title: labelled(t('Rolling restart'), servers),
    effect: joinParts([quorum?.short, open?.short ?? t('took {0}', span)]),
  };
}

const stepText = (step: FoundIncident): string | undefined =>
  step.first.joinFailure && !step.first.joinFailure.isSymptom
    ? t('{0} {1}.', capitalised(serverName(step.first.server)), step.first.joinFailure.verbPhrase)
    : joinFailureText(step);

export const joinSentences = (sentences: readonly (string | undefined)[]): string =>
  sentences.filter((sentence) => sentence !== undefined).reduce((all, next) => t('{0} {1}', all, next));

const joinParts = (parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' · ');

function electionText(found: FoundIncident): string | undefined {
  const election = electionInVain(found);
  const name = capitalised(serverName(found.first.server));
  return (
    election &&
    t('{0} was running, but found no leader for {1}.', name, formatDuration(election.to - election.from))
  );
}

/** Names the first server whose process exited while it was unavailable for another reason. */
function endedMeanwhile({ outages }: FoundIncident): string | undefined {
  for (const outage of outages) {
    const why = failureMeanwhile(outage)?.text.replace(/\.$/, '');
    if (why !== undefined)
      return t('{0} exited during the outage: {1}.', capitalised(serverName(outage.server)), quoteLog(why));
  }
  return undefined;
}

/** The outages of other servers that had the same kind of fault as the first. */
const similarOutagesOf = ({ kind, first, outages }: FoundIncident): DiagnosedOutage[] =>
  outages.filter(
    ({ isOwnFault, server, cause }) =>
      kind !== 'flapping' &&
      isOwnFault &&
      server !== first.server &&
      (kind === 'not-joined' ||
        cause.id === first.cause.id ||
        (cause.verbPhraseForAll && cause.verbPhraseForAll === first.cause.verbPhraseForAll)),
  );

/** What happened to the servers that the first sentence does not name. */
function otherServerSentences(
  found: FoundIncident,
  similar: readonly DiagnosedOutage[],
): Record<'causes' | 'effects', string[]> {
  const { first, kind, outages } = found;
  const faults = outages.filter(({ isOwnFault, server }) => isOwnFault && server !== first.server);
  const unlike = faults.filter((outage) => !similar.includes(outage) && kind !== 'flapping');
  const atFault = new Set([first, ...faults].map(({ server }) => server));
  const deposed = outages.find(
    ({ lostRole, server }) => kind === 'quorum-lost' && lostRole.role === 'leading' && !atFault.has(server),
  )?.server;
  const affected = distinctServers(outages).filter((server) => !atFault.has(server) && server !== deposed);
  const causes = unlike.map((outage) => sentenceOf(capitalised(serverName(outage.server)), outage));
  const effects = [
    deposed && t('{0} stepped down as leader.', capitalised(serverName(deposed))),
    affected.length === 0 || first.dropout
      ? undefined
      : first.lostRole.role === 'leading' || kind === 'quorum-lost'
        ? t('{0} lost the leader.', capitalised(formatServerList(affected)))
        : t('{0} also dropped out.', capitalised(formatServerList(affected))),
    restartedText(
      outages.filter(
        ({ server, joinFailure }) => !atFault.has(server) && (!joinFailure || joinFailure.isSymptom),
      ),
    ),
    stillOutText(found),
  ].filter((sentence) => sentence !== undefined);
  return { causes, effects };
}

/** Names the servers whose process was replaced after they had lost their role. */
function restartedText(outages: readonly DiagnosedOutage[]): string | undefined {
  const servers = distinctServers(
    outages.filter((outage) => periodsBegunIn(outage.server, 'starting', outage).length > 0),
  );
  if (servers.length === 0) return undefined;
  const names = capitalised(formatServerList(servers));
  return servers.length === 1
    ? t('{0} was restarted during the outage.', names)
    : t('{0} were restarted during the outage.', names);
}

function stillOutText({ stillOut, from }: FoundIncident): string | undefined {
  const servers = distinctServers(stillOut);
  if (servers.length === 0) return undefined;
  const names = capitalised(formatServerList(servers));
  if (servers.some((server) => stateOf(server, periodAt(server, from)) !== 'down'))
    return servers.length === 1
      ? t('{0} was already outside the quorum.', names)
      : t('{0} were already outside the quorum.', names);
  return servers.length === 1 ? t('{0} was already down.', names) : t('{0} were already down.', names);
}

/** `Server 4 (leader) and servers 1 and 2`. */
function subject({ server, lostRole }: DiagnosedOutage, others: readonly Server[]): string {
  if (lostRole.role === 'leading') {
    const leader = t('{0} (leader)', capitalised(serverName(server)));
    return others.length === 0 ? leader : t('{0} and {1}', leader, formatServerList(others));
  }
  const names = capitalised(formatServerList([server, ...others]));
  return lostRole.role === 'observing' && others.length === 0 ? t('{0} (observer)', names) : names;
}

const distinctServers = (outages: readonly DiagnosedOutage[]): Server[] => [
  ...new Set(outages.map(({ server }) => server)),
];

const uncapitalised = (names: string): string =>
  names.replace(/^(?:Servers?|A|The)(?= )/, (word) => word.toLowerCase());
