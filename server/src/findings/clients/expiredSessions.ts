import { t } from '#translate';
import { presentSentences } from '../../advice/step.ts';
import { formatSessionId } from '../../zookeeper/ids.ts';
import { explainsErrors, isClientPause } from '../../diagnosis/traits.ts';
import { type Cluster, USUAL_TIMING } from '../../facts/cluster.ts';
import { capitalised } from '../../facts/names.ts';
import { enclosingSpan, type Omission } from '../../facts/omissions.ts';
import { hasServerLogs, isUnnamedClient } from '../../facts/sessions/clientLogs.ts';
import type { Disruption } from '../../facts/sessions/disruption.ts';
import { episodesOf, FAILURES } from '../../facts/sessions/episodes.ts';
import { reactionsTo } from '../../facts/sessions/reactions.ts';
import { findCausingOutages } from '../../facts/sessions/serverTrouble.ts';
import { lossOf, witnessesAt } from '../../facts/sessions/witnesses.ts';
import { type DiagnosedDisruption, disruptionsOf, withCauses } from '../../incidents/disruptions.ts';
import { ephemeralOverlapText } from '../../incidents/ephemeralOverlap.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import {
  asBrief,
  asContext,
  asRedundant,
  asStatements,
  describedBy,
  withFirstBrief,
  withHeadline,
  withRoleChanged,
} from '../../incidents/statements.ts';
import { formatClientList, witnessSentences } from '../../incidents/witnessTexts.ts';
import type { IncidentsParams, Problem } from '../../protocol/incidents.ts';
import type { SessionDisruption } from '../../protocol/session.ts';
import type { Statement } from '../../protocol/statements.ts';
import { type Title, titleFrom, titleIn } from '../../protocol/title.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { harmToClient, isWorthNaming, wereClientsDisturbed, whichClientText } from './clientFailures.ts';
import {
  toProtocolDisruption,
  droppedLineOmissions,
  isSmallEnoughToAnalyse,
  sessionRecordsOf,
} from './disruptions.ts';
import { pastedExpiries } from './pastedExpiries.ts';
import {
  alikeOccasions,
  findOccasions,
  isShared,
  type Occasion,
  splitByAddress,
  withOtherClients,
} from './sharedLosses.ts';
import { explains, type ReportedCause } from './takenOverHarm.ts';

/** The maximum number of expiries that are diagnosed, over all clients. The latest are kept. */
const MAX_EXPIRIES = 5_000;

const MAX_LISTED_STARTS = 10;
/** A summary has this many sentences about a problem. */
const MAX_BRIEF = 2;

const disruptionCache = new WeakMap<ClusterIncidents, readonly Disruption[]>();

/**
 * Finds the disruptions of the clients that have logs, in time order for each client.
 *
 * Expiries that only the servers log are left out: they are routine, and there may be millions. If the server
 * logs are large, they are not searched for the clients' sessions.
 */
export async function disruptionsOfClients(
  snapshot: Snapshot,
  incidents: ClusterIncidents,
  control: TaskControl,
): Promise<readonly Disruption[]> {
  const cachedResult = disruptionCache.get(incidents);
  if (cachedResult) return cachedResult;
  const clients = incidents.cluster.ensemble.clients ?? [];
  const catalogue =
    clients.length > 0 && isSmallEnoughToAnalyse(snapshot)
      ? await snapshot.sessions.all({ readAll: true, ...control })
      : undefined;
  const yielder = new Yielder(control);
  const disruptions: Disruption[] = [];
  for (const client of clients)
    for (const session of client.sessions) {
      if (session.events.at(-1)?.kind === 'closed' && episodesOf(session).length === 0) continue;
      await yielder.yieldIfDue();
      const records = sessionRecordsOf(session.id, catalogue, { client, session });
      for (const disruption of await disruptionsOf(records, incidents))
        if (disruption.outcome !== 'closed') disruptions.push(disruption);
    }
  disruptionCache.set(incidents, disruptions);
  return disruptions;
}

/**
 * Groups the lost sessions and failed connections of clients by cause and client, even if the cause is unknown.
 * The losses that several clients had together are one group. Those that an outage explains are left out, and those
 * that a `reported` cause explains are returned as `unlisted`.
 */
export async function disruptionProblems(
  snapshot: Snapshot,
  incidents: ClusterIncidents,
  { from = -Infinity, to = Infinity }: IncidentsParams,
  reported: readonly ReportedCause[],
  control: TaskControl,
): Promise<{
  disruptions: Map<Problem, Occasion[]>;
  omissions: Omission[];
  unlisted: DiagnosedDisruption[];
}> {
  const { cluster } = incidents;
  const isExplained = (disruption: DiagnosedDisruption): boolean =>
    disruption.cause.isRemark === true ||
    (disruption.cause.isEffect === true && disruption.outages.length > 0) ||
    (isInconclusive(disruption) && (isDuringOutage(disruption, incidents) || isDuringStop(disruption)));
  const isReported = (disruption: DiagnosedDisruption): boolean =>
    reported.some((other) => explains(other, disruption, cluster));
  // Such a disruption is listed, but below the fault.
  const mayBeEffect = (disruption: DiagnosedDisruption): boolean =>
    (isInconclusive(disruption) ||
      (disruption.cause.isEffect === true && disruption.outcome !== 'expired')) &&
    reported.some(
      (other) =>
        other.servers.length > 0 &&
        explainsErrors(other) &&
        other.from - USUAL_TIMING.timeoutMs <= disruption.to &&
        other.to >= disruption.from,
    );
  const ofClients = await disruptionsOfClients(snapshot, incidents, control);
  const pasted = reported.length === 0 ? await pastedExpiries(snapshot, incidents, control) : [];
  const all = [...ofClients, ...pasted]
    .filter((disruption) => disruption.from <= to && disruption.to >= from)
    .filter(({ reset }) => !reset?.start)
    // Diagnosing every reconnection after every outage would be slow.
    .filter(
      (disruption) =>
        disruption.outcome !== 'survived' || findCausingOutages(disruption, cluster).length === 0,
    )
    .sort((a, b) => a.from - b.from);
  const older = all.slice(0, -MAX_EXPIRIES);
  const diagnosed = (await withCauses(all.slice(-MAX_EXPIRIES), cluster)).filter(
    (expiry) => !isExplained(expiry),
  );
  const expiries = diagnosed.filter((expiry) => !isReported(expiry));
  const partlyReadClients = (cluster.ensemble.clients ?? []).filter(
    ({ droppedUntil }) => droppedUntil !== undefined && droppedUntil >= from,
  );
  const truncatedClients = new Set([...older.map(({ client }) => client), ...partlyReadClients]);
  // One pause of a process may end one of its sessions, and only disconnect another.
  const fatalPauses = expiries.filter(({ cause, outcome }) => outcome === 'expired' && isClientPause(cause));
  const isSideEffect = (loss: DiagnosedDisruption): boolean =>
    loss.outcome !== 'expired' &&
    isClientPause(loss.cause) &&
    fatalPauses.some(
      (pause) => pause.client === loss.client && pause.from <= loss.to && pause.to >= loss.from,
    );
  const groups = [
    ...Map.groupBy(findOccasions(expiries.filter((expiry) => !isSideEffect(expiry))), (occasion) => {
      const [{ cause, client, outcome }] = occasion;
      return `${cause.id} ${cause.variant} ${isShared(occasion) || client?.log.uri} ${outcome === 'expired'}`;
    }).values(),
  ].flatMap(splitByAddress);
  const problems = await mapConcurrently(groups, 1, async (occasions): Promise<Problem> => {
    const group = occasions.flat();
    const count = occasions.length;
    const occasion = occasions.at(-1) as Occasion;
    const [last] = occasion;
    const isTruncated = group.some(({ client }) => truncatedClients.has(client));
    const {
      from: lastFrom,
      statements,
      cause,
      lines,
      beganBy,
      clients,
      ...described
    } = await describeLast(occasions, isTruncated, cluster);
    const overlaps = await mapConcurrently(occasion, 1, (member) => ephemeralOverlapText(member, cluster));
    const heldTwice = overlaps.find(Boolean);
    const sentencesOf = (disruptions: readonly Disruption[]): string[] => [
      ...new Set(
        disruptions.flatMap((disruption) => reactionsTo(disruption).map(({ sentence }) => sentence)),
      ),
    ];
    const done = sentencesOf(occasion);
    const doneEarlier = sentencesOf(group)
      .filter((sentence) => !done.includes(sentence))
      .map((sentence) => t('On an earlier occasion, {0}', sentence));
    const clientImpact = [...done, ...doneEarlier, ...(heldTwice ? [heldTwice] : [])];
    const furtherImpact = presentSentences([
      ...done.slice(sentencesOf([last]).length),
      !overlaps[0] && heldTwice,
      ...doneEarlier,
    ]);
    const starts = occasions.map(([main]) => Math.round(main.cause.since ?? main.from));
    const ownHarm = group.every(mayBeEffect)
      ? 'other'
      : harmToClient(cause, count, clientImpact.length > 0 || group.some(isLasting));
    return {
      findingType: 'problem',
      ensemble: cluster.ensemble.name,
      from: group.length > 1 ? Math.min(lastFrom, enclosingSpan(group).from) : lastFrom,
      to: enclosingSpan(occasion).to,
      ...(group.length > 1 && { occurrenceFrom: lastFrom }),
      ...(count > 1 && { occurrenceStarts: starts.slice(-MAX_LISTED_STARTS) }),
      ...(beganBy !== undefined && { beganBy }),
      count,
      ...(isTruncated && { atLeast: true as const }),
      cause,
      ...(clients && { clients }),
      ...(clientImpact.length > 0 && { clientImpact }),
      harm: heldTwice ? 'clients' : ownHarm,
      ...describedBy([...statements, ...asStatements('impact', ...furtherImpact)]),
      ...(last.outcome === 'expired' && !last.cause.namesExpiry ? withExpiry(described) : titleIn(described)),
      lines,
    };
  });
  const note = all.every(({ outcome }) => outcome === 'expired')
    ? t('The clients lost {0} sessions. Only the last {1} were analysed.', all.length, MAX_EXPIRIES)
    : t(
        'The clients had no connection {0} times. Only the last {1} were analysed.',
        all.length,
        MAX_EXPIRIES,
      );
  return {
    disruptions: new Map(problems.map((problem, index) => [problem, groups[index] ?? []])),
    unlisted: diagnosed.filter(isReported),
    omissions: [
      ...partlyReadClients.flatMap(droppedLineOmissions),
      ...(older.length > 0 ? [{ note, span: enclosingSpan(older) }] : []),
      ...(all.some(({ outcome }) => outcome === 'expired') &&
      hasServerLogs(cluster) &&
      !isSmallEnoughToAnalyse(snapshot)
        ? [{ note: unsearchedNote(), span: enclosingSpan(all) }]
        : []),
    ],
  };
}

/** Describes the last occasion of a problem. Where no server log covers it, the other clients are the witnesses. */
async function describeLast(
  occasions: readonly Occasion[],
  isTruncated: boolean,
  cluster: Cluster,
): Promise<SessionDisruption> {
  const occasion = occasions.at(-1) as Occasion;
  const [last] = occasion;
  const at = lossOf(last)?.event.at;
  const isCovered =
    cluster.span !== undefined && cluster.span.from <= last.to && last.from <= cluster.span.to;
  const witnesses =
    at === undefined || isCovered ? undefined : await witnessesAt({ from: at, to: at }, cluster);
  const seen = witnesses?.lost.some(({ client }) => client === last.client)
    ? witnessSentences(witnesses)
    : [];
  if (!isShared(occasion)) {
    const extent = (isNamed: boolean): Statement[] =>
      extentStatements(last, occasions, { isTruncated, isNamed }, cluster);
    const own = await toProtocolDisruption(last, cluster, { extent });
    const [first, ...others] = seen;
    const firstSeen = asStatements('detail', first);
    const witnessed = [
      ...(own.brief.length < MAX_BRIEF ? asBrief(firstSeen) : firstSeen),
      ...asStatements('detail', ...others),
    ];
    // A pause needs no witness.
    return isClientPause(last.cause) ? own : { ...own, ...describedBy([...own.statements, ...witnessed]) };
  }
  const shared = await withOtherClients(
    await toProtocolDisruption(last, cluster, {}),
    last,
    occasion,
    cluster,
    true,
  );
  const namesOf = (all: readonly Disruption[]): string =>
    formatClientList(all.flatMap(({ client }) => client ?? []));
  // The failed attempts that follow an expiry are part of the occasion too.
  const expired = occasion.filter(({ outcome }) => outcome === 'expired');
  const lost = occasion.every(({ client }) => expired.some((other) => other.client === client))
    ? t('{0} lost their sessions.', namesOf(occasion))
    : t('{0} lost their connections.', namesOf(occasion));
  // The clients of the last time need not be those of the others.
  const hasOthers = namesOf(occasions.flat()) !== namesOf(occasion);
  const together = t('Clients lost their connections together {0} times.', occasions.length);
  const opening = seen.length > 0 ? seen : [hasOthers ? together : lost];
  const extent = [
    ...(opening.includes(together) ? [] : repeatStatements(occasions, together)),
    ...asStatements('impact', hasOthers && t('This concerns {0}.', namesOf(occasions.flat()))),
  ];
  const causes = [
    ...Map.groupBy(
      occasion.filter(({ cause }) => !cause.isSymptom),
      ({ cause }) => cause.label,
    ),
  ].map(([label, members]) => {
    if (namesOf(members) !== namesOf(occasion)) return t('{0}: {1}.', namesOf(members), label);
    return members[0]?.cause.guess ? t('Observed: {0}.', label) : t('Cause: {0}.', label);
  });
  const hasCauses = causes.length > 0 && seen.length === 0;
  const ofLast = withRoleChanged(shared.statements, 'headline', 'detail').map(
    ({ role, text, isRedundant }) => ({ role, text, ...(isRedundant && { isRedundant }) }),
  );
  const all = [...withHeadline(opening, 0), ...ofLast, ...extent];
  const statements = [
    ...withFirstBrief(all, hasCauses ? 1 : MAX_BRIEF),
    ...(hasCauses ? asBrief(asContext(asStatements('detail', ...causes))) : []),
  ];
  return { ...shared, ...describedBy(statements) };
}

/** Whether the cause of a disruption is at most a guess, so that a fault of the servers explains it better. */
export const isInconclusive = ({ cause, outcome }: DiagnosedDisruption): boolean =>
  cause.isSymptom === true || (cause.certainty === 'possible' && outcome !== 'expired');

/** Whether a client lost its session, or failed again and again. */
const isLasting = ({ outcome, events }: Disruption): boolean =>
  outcome === 'expired' ||
  (outcome === 'refused' && events.filter(({ kind }) => FAILURES.has(kind)).length > 1);

/** Whether a disruption began and ended with an outage, or is one of a burst of expiries. */
export function isDuringOutage(
  { events, from, to, end, outcome, outages, client }: Disruption,
  incidents: ClusterIncidents,
): boolean {
  const lastFailure = events.findLast(({ kind }) => FAILURES.has(kind));
  return (
    ((outcome !== 'expired' || outages.length > 0) &&
      [events[0]?.at ?? from, lastFailure?.at ?? to].every((at) =>
        wereClientsDisturbed(at, incidents, client),
      )) ||
    incidents.expiryIncidents.some(
      (burst) => burst.from <= (end?.at ?? to) && (end?.at ?? from) <= burst.to + 1_000,
    )
  );
}

/** Whether a disruption began and ended while its client was shutting down. */
const isDuringStop = ({ client, from, to }: Disruption): boolean =>
  client?.stops.some((stop) => stop.from <= from && to <= stop.to) === true;

const unsearchedNote = (): string =>
  t(
    'The server logs are too large to search for every lost session. To search for one, run log-lens session.',
  );

/** Adds "session expired" to a title that names only the cause and the client. */
const withExpiry = ({ title, label, fullLabel = label, subject }: Title): Title => ({
  ...titleFrom(t('{0}, session expired', label), subject, t('{0}, session expired', fullLabel)),
  title: t('{0} · session expired', title),
  titleParts: { subject, rest: t('{0} · session expired', fullLabel) },
});

/** Says how often it happened, if more than once. A block lists the times instead, unless they are too many. */
function repeatStatements({ length }: readonly Occasion[], text: string): Statement[] {
  const statements = asStatements('impact', length > 1 && text);
  return length > MAX_LISTED_STARTS ? statements : asRedundant(statements);
}

/** Says how often it happened, and to whom unless the headline `isNamed` after the client. */
function extentStatements(
  { client, id, outcome }: Disruption,
  occasions: readonly Occasion[],
  { isTruncated, isNamed }: { readonly isTruncated: boolean; readonly isNamed: boolean },
  cluster: Cluster,
): Statement[] {
  const count = occasions.length;
  const name = client && !isUnnamedClient(client) ? client.name : capitalised(t('the client'));
  if (outcome !== 'expired') {
    // The verdict adds a name that the headline lacks.
    const isAnonymous = !isNamed && !isWorthNaming(client, cluster);
    // The headline is that of the last, and need not be true of the others.
    const repeats =
      alikeOccasions(occasions).length > 1
        ? asStatements('impact', t('This was the last of {0} similar failures.', count))
        : repeatStatements(occasions, t('This happened {0} times.', count));
    return [...repeats, ...asStatements('impact', isAnonymous && whichClientText(client, cluster))];
  }
  // Without their logs, the sessions may be those of several clients.
  const sessions = occasions.flat().length;
  if (!client && sessions > 1)
    return asStatements('impact', t('{0} sessions expired in this way.', sessions));
  if (count === 1) {
    const lost =
      id === undefined
        ? t('{0} lost its session.', name)
        : t('{0} lost session {1}.', name, formatSessionId(id));
    return asStatements('impact', !isNamed && lost);
  }
  return asStatements(
    'impact',
    isTruncated
      ? t('{0} lost at least {1} sessions for this reason, and this was the last.', name, count)
      : t('{0} lost {1} sessions for this reason, and this was the last.', name, count),
  );
}
