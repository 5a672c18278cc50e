import { t } from '@vscode/l10n';
import { sentences } from '../../advice/step.ts';
import type { Diagnosed, DiagnosedOutage, Finding } from '../../diagnosis/rule.ts';
import { type Cluster, countServers } from '../../facts/cluster.ts';
import { absenceOf } from '../../facts/history/absence.ts';
import { serverName } from '../../facts/names.ts';
import type { Omission } from '../../facts/omissions.ts';
import { countExpired, isExpiryCountPartial } from '../../facts/sessions/expiries.ts';
import { diagnosedHistory, partialHistoryNote } from '../../facts/znodes/transactionHistory.ts';
import { clientsWithoutServerLogs } from '../../facts/sessions/clientLogs.ts';
import { lateStartOf } from '../../diagnosis/lateStarts.ts';
import type { DiagnosedIncident } from '../../incidents/classify.ts';
import { incidentEvidence } from '../../incidents/evidence.ts';
import type { ExpiredSessions } from '../../incidents/expiredSessions.ts';
import { expiredTexts } from '../../incidents/expiredTexts.ts';
import { incidentTexts } from '../../incidents/incidentTexts.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { mainCauseOf, repairOf, serversWithCause } from '../../incidents/mainCause.ts';
import { unassignedLogsText } from '../../incidents/unassignedLogs.ts';
import { instant, type Interval } from '../../log/instant.ts';
import { only } from '../../log/listsBy.ts';
import { offsetMinutes } from '../../log/zone.ts';
import type {
  Incident,
  IncidentCause,
  IncidentsAnswer,
  IncidentsParams,
  Outage,
} from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { timeNotes } from '../../workspace/clocks/timeDoubts.ts';
import { readServerLogs } from '../../workspace/readServerLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { findChanges, withVerdicts } from '../findings/changes.ts';
import { withClientImpact } from '../findings/clientImpact.ts';
import { leaderBeyondFailedLink } from '../findings/failedLinks.ts';
import { withPlannedRestarts } from '../findings/plannedRestarts.ts';
import { findRecurrences, withComparisons } from '../findings/recurrences.ts';
import { summarise } from '../findings/summary.ts';
import { listUnreadFiles } from '../logs/unread.ts';
import { mostCommonZone } from '../servers/cluster.ts';
import { coverageNotes } from './incidentCoverage.ts';
import { joinIncidents } from './joinIncidents.ts';
import { withLastPass } from './lastPass.ts';
import { lineNotes } from './lineNotes.ts';
import { countLogLines, findLogExtent } from './logLines.ts';
import { omissionNotes } from './omissions.ts';
import { findPatterns, rulesOutAllClear } from './patterns.ts';
import { areWarningsWorthReading, findProblems } from './problems.ts';
import { decidingLine, toProtocolCause, toProtocolName } from './protocolCause.ts';
import { unusualInExcerpts } from './unusualInExcerpts.ts';
import { withUndated } from './undated.ts';

interface IncidentsOptions extends IncidentsParams {
  /** Skips the search for repeated warnings in excerpts, and in large logs whose incidents all have a cause. */
  readonly isBrief?: boolean;
}

/**
 * Answers `logLens.incidents`: what happened to each ensemble between two instants. Rejects with the signal's
 * reason.
 */
export async function incidents(
  snapshot: Snapshot,
  params: IncidentsOptions = {},
  control: TaskControl = {},
): Promise<IncidentsAnswer> {
  const { from = -Infinity, to = Infinity } = params;
  const answer = await applyRules(snapshot, params, control);
  const diagnose = (part: Snapshot): Promise<IncidentsAnswer> => applyRules(part, { isBrief: true }, control);
  const extended = await withLastPass(await withUndated(answer, snapshot, diagnose), {
    snapshot,
    span: { from, to },
    diagnose,
  });
  return extended.problems === answer.problems ? extended : { ...extended, summary: summarise(extended) };
}

async function applyRules(
  snapshot: Snapshot,
  params: IncidentsOptions,
  control: TaskControl,
): Promise<IncidentsAnswer> {
  await readServerLogs(snapshot);
  const ensembles = await snapshot.ensembles(control.signal);
  const answers = await mapConcurrently(ensembles, 1, (ensembleSnapshot) =>
    incidentsOfEnsemble(ensembleSnapshot, params, control),
  );
  return only(answers) ?? joinIncidents(answers);
}

async function incidentsOfEnsemble(
  snapshot: Snapshot,
  { from = -Infinity, to = Infinity, isBrief = false }: IncidentsOptions,
  control: TaskControl,
): Promise<IncidentsAnswer> {
  const clusterIncidents = await findIncidents(snapshot, control);
  const requested = await clusterIncidents.within({ from, to });
  const { cluster, serverIncidents, expiryIncidents, notes, totalOutages } = requested;
  const isRequested = (span: { readonly from: number; readonly to: number }): boolean =>
    span.from <= to && span.to >= from;
  const listed = [
    ...(await mapConcurrently(serverIncidents.filter(isRequested), 1, (loss) =>
      toProtocolIncident(loss, cluster, control),
    )),
    ...(await mapConcurrently(expiryIncidents.filter(isRequested), 1, (burst) =>
      burstToIncident(burst, cluster),
    )),
  ].sort((a, b) => a.from - b.from);
  const pending = (await snapshot.ensemble(control.signal)).partlyReadLogs.map(({ uri }) => uri);
  const unreadNotes: Omission[] = [];
  const foundChanges = await findChanges(snapshot, cluster, { from, to }, (omission) =>
    unreadNotes.push(omission),
  );
  const described = await withClientImpact(
    withPlannedRestarts(listed, foundChanges, cluster),
    snapshot,
    clusterIncidents,
    control,
  );
  const { problems, omissions: problemOmissions } = await findProblems(
    requested,
    snapshot,
    { from, to },
    control,
  );
  const recurring = await withComparisons(
    await findRecurrences(described, requested, { from, to }),
    { incidents: described, problems },
    { cluster, snapshot },
    control,
  );
  const { recurrences } = recurring;
  const changes = withVerdicts(
    foundChanges,
    { incidents: described, recurrences, isTruncated: totalOutages !== undefined },
    cluster,
    { from, to },
  );
  const skipsWarnings = isBrief && !areWarningsWorthReading(requested, snapshot);
  const patternResult =
    skipsWarnings || (isBrief && cluster.coverage.isSparse)
      ? { patterns: [], omissions: [] }
      : await findPatterns(cluster, { incidents: described, problems }, { from, to }, control);
  const omissions = omissionNotes(requested, { from, to }, [
    ...unreadNotes,
    ...problemOmissions,
    ...patternResult.omissions,
  ]);
  const otherWarnings = await unusualInExcerpts(cluster, [...described, ...problems], { from, to });
  const counts = {
    incidents: described.length,
    problems: problems.length,
    omissions: omissions.length,
    errors: patternResult.errors ?? 0,
    unexplainedErrors: patternResult.patterns.filter((pattern) =>
      rulesOutAllClear(pattern, { incidents: described, problems }),
    ).length,
  };
  return {
    summary: summarise({ incidents: described, problems, recurrences }),
    recurrences,
    incidents: described,
    ...(totalOutages !== undefined && { totalOutages }),
    problems,
    patterns: patternResult.patterns,
    logLines: await countLogLines(cluster, { from, to }),
    extents: await findLogExtent(cluster),
    ...(cluster.coverage.isSparse && { fromExcerpts: true }),
    ...(otherWarnings.length > 0 && { otherWarnings }),
    ensembles: [{ name: cluster.ensemble.name, servers: cluster.members.map(toProtocolName) }],
    ...(changes.length > 0 ? { changes } : {}),
    ...(omissions.length > 0 && { omissions }),
    notes: [
      ...omissions,
      ...(described.length + problems.length === 0 ? await lineNotes(cluster) : []).map(({ text }) => text),
      ...notes,
      ...recurring.notes,
      ...(skipsWarnings
        ? [
            t(
              'These large logs were not searched for other warnings and errors. To list them, run log-lens incidents --all.',
            ),
          ]
        : []),
      ...[partialHistoryNote(await diagnosedHistory(cluster)) ?? []].flat(),
      ...(await timeNotes(snapshot)),
      ...(await coverageNotes(cluster, counts, { from, to })),
    ],
    unread: listUnreadFiles(snapshot),
    pending,
    servers: countServers(cluster),
    ...toProtocolSpan(cluster),
  };
}

/** Returns the span that the logs cover, and their most common UTC offset. */
export function toProtocolSpan(
  cluster: Cluster,
): Pick<IncidentsAnswer, 'span' | 'zoneOffsetMinutes' | 'zoneAssumed'> {
  const { servers, span } = cluster;
  if (!span) {
    const clients = clientsWithoutServerLogs(cluster);
    if (!clients[0]) return {};
    return {
      zoneOffsetMinutes: offsetMinutes(mostCommonZone(cluster.ensemble), clients[0].span.to),
      ...(clients.every(({ clock }) => clock.zone.assumed) && { zoneAssumed: true }),
    };
  }
  const offsetCounts = new Map<number, number>();
  const serverLogs = servers.flatMap(({ logs }) => logs);
  for (const { clock } of serverLogs) {
    const offset = offsetMinutes(clock.zone.name, span.to);
    offsetCounts.set(offset, (offsetCounts.get(offset) ?? 0) + 1);
  }
  const [commonest] = [...offsetCounts].sort(([, a], [, b]) => b - a);
  return {
    span: { from: span.from, to: span.to },
    ...(commonest ? { zoneOffsetMinutes: commonest[0] } : {}),
    ...(commonest && serverLogs.every(({ clock }) => clock.zone.assumed) && { zoneAssumed: true }),
  };
}

const incidentCache = new WeakMap<DiagnosedIncident, Incident>();

/** Converts an incident to its protocol form, with texts and evidence. The result is cached. */
export async function toProtocolIncident(
  found: DiagnosedIncident,
  cluster: Cluster,
  control: TaskControl = {},
): Promise<Incident> {
  const incident = incidentCache.get(found) ?? (await describeIncident(found, cluster, control));
  incidentCache.set(found, incident);
  return incident;
}

async function describeIncident(
  found: DiagnosedIncident,
  cluster: Cluster,
  control: TaskControl,
): Promise<Incident> {
  const { kind, primary, outages, from, to, noWritesMs } = found;
  const { cause, alsoSeen, outage: blamed } = mainCauseOf(found);
  const startFailedAt = cause === blamed.joinFailure && lateStartOf(blamed);
  const stillOut = outages.flatMap(({ server, isOpen, isEndUnknown }) =>
    isOpen && !isEndUnknown ? server : [],
  );
  // The last record of a process may itself be an expiry.
  const afterLastRecord = primary.nextRole.startsAtLastRecord ? instant(from + 1) : from;
  const texts = incidentTexts(found, cluster);
  const convertCause = (finding: Diagnosed<Finding>): Promise<IncidentCause> =>
    toProtocolCause(
      { ...finding, repair: repairOf(finding, found) },
      cluster,
      serversWithCause(finding, found),
      stillOut,
    );
  const [remark] = await Promise.all(alsoSeen.filter(({ isRemark }) => isRemark).map(convertCause));
  return {
    from,
    to,
    ...(outages.some(({ isOpen, isEndUnknown }) => isOpen && !isEndUnknown) ? { open: true as const } : {}),
    ...(outages.some(({ isEndUnknown }) => isEndUnknown) ? { endUnknown: true as const } : {}),
    ...(found.isQuorumUnknown ? { quorumUnknown: true as const } : {}),
    ...(found.areWritesStopped && { writesStopped: true }),
    ...(startFailedAt && { startFailedAt }),
    ...(found.dropoutCount !== undefined && { dropouts: found.dropoutCount }),
    kind,
    first: toProtocolName(primary.server),
    ensemble: cluster.ensemble.name,
    cause: await convertCause(cause),
    alsoSeen: await Promise.all(alsoSeen.filter(({ isRemark }) => !isRemark).map(convertCause)),
    ...(remark && { remark: { words: remark.words, fix: remark.fix ?? '', steps: remark.steps ?? [] } }),
    outages: outages
      .toSorted((a, b) => Number(b === primary) - Number(a === primary))
      .map((outage) => toProtocolOutage(outage, cluster)),
    longestOutage: longestOutageOf(outages, cluster),
    noWritesMs,
    ...(!outages.some(({ isEndUnknown }) => isEndUnknown) &&
      absenceOf(primary, cluster).start !== 'latest' &&
      cluster.span && { noWrites: found.noWrites }),
    sessionsExpired: countExpiredIn(found.restarts ?? [{ from: afterLastRecord, to }], cluster),
    ...(isExpiryCountPartial(cluster, { from, to }) && { sessionsExpiredAtLeast: true }),
    ...texts,
    words: sentences(texts.words, await unassignedLogsText(found, cluster)),
    lines: await incidentEvidence(found, cluster, control),
  };
}

/** Counts each session once that expired in one of the steps of an incident, which are in time order. */
function countExpiredIn(steps: readonly Interval[], cluster: Cluster): number {
  const from = steps[0]?.from ?? instant(0);
  let [count, countedSoFar] = [0, 0];
  for (const step of steps) {
    const soFar = Math.max(countedSoFar, countExpired(cluster, { from, to: step.to }));
    count += Math.min(countExpired(cluster, step), soFar - countedSoFar);
    countedSoFar = soFar;
  }
  return count;
}

function longestOutageOf(
  outages: readonly DiagnosedOutage[],
  cluster: Cluster,
): NonNullable<Incident['longestOutage']> {
  let [atLeastMs, atMostMs] = [0, 0];
  for (const outage of outages) {
    const { from, to, certain, start, end } = absenceOf(outage, cluster);
    const mayBeLonger = start === 'latest' || start === 'assumed' || end === 'earliest';
    atLeastMs = Math.max(atLeastMs, Math.min(certain.to, outage.to) - certain.from);
    atMostMs = Math.max(atMostMs, mayBeLonger ? Infinity : to - from);
  }
  return { atLeastMs, ...(atMostMs < Infinity && { atMostMs }) };
}

function toProtocolOutage(outage: DiagnosedOutage, cluster: Cluster): Outage {
  const { start, end, to } = absenceOf(outage, cluster);
  const { id, kind, certainty, label } = outage.cause;
  const leader = leaderBeyondFailedLink(outage, cluster);
  return {
    ...toProtocolName(outage.server),
    from: outage.from,
    to: outage.to,
    ...((start === 'latest' || start === 'assumed') && { startUnknown: true }),
    ...(end !== 'exact' && to !== Infinity && { endUnknown: true }),
    how: outage.cause.verbPhrase,
    ...(outage.isOwnFault && { fault: { id, kind, certainty, label } }),
    ...(leader && { leader: toProtocolName(leader) }),
    ...decidingLine(outage.cause),
  };
}

/** Converts a burst of expired sessions to an incident in protocol form. */
export async function burstToIncident(burst: ExpiredSessions, cluster: Cluster): Promise<Incident> {
  const { server, first, from, to, count, cause } = burst;
  const at = { uri: first.uri, line: first.line };
  const title = t('{0} expired the first of these sessions', serverName(server));
  return {
    from: cause.since ?? from,
    to,
    kind: 'sessions-expired',
    first: toProtocolName(server),
    ensemble: cluster.ensemble.name,
    cause: await toProtocolCause(cause, cluster),
    alsoSeen: [],
    outages: [],
    noWritesMs: 0,
    sessionsExpired: count,
    ...expiredTexts(burst),
    // ZooKeeper always logs these lines at INFO.
    lines: [
      {
        ...at,
        ...toProtocolName(server),
        instant: first.at,
        level: 'INFO',
        title,
        role: 'effect',
        text: first.text,
      },
    ],
  };
}
