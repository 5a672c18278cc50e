import { t } from '#translate';
import { zoneOfAnswers } from '../../facts/clocks/answerZone.ts';
import { untiedClientNotes } from '../../facts/clocks/untiedClients.ts';
import { type Cluster, countServers } from '../../facts/cluster.ts';
import type { Omission } from '../../facts/omissions.ts';
import { clientsWithoutServerLogs } from '../../facts/sessions/clientLogs.ts';
import { diagnosedHistory, partialHistoryNote } from '../../facts/znodes/transactionHistory.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { only } from '../../log/lists.ts';
import { offsetMinutes } from '../../log/zone.ts';
import type { IncidentsAnswer, IncidentsParams } from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { timeNotes } from '../../workspace/clocks/timeDoubts.ts';
import { readServerLogs } from '../../workspace/readServerLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { withClientImpact } from '../clients/clientImpact.ts';
import { mostCommonZone } from '../clusterHistory.ts';
import { withPlannedRestarts } from '../plannedRestarts.ts';
import { findChanges, withChangeEffects } from '../recurring/changes.ts';
import { findRecurrences, withComparisons } from '../recurring/recurrences.ts';
import { withRuledOut } from '../recurring/ruledOut.ts';
import { summarise } from '../summary.ts';
import { withVerdicts } from '../verdict/verdict.ts';
import { withOtherLines } from './besideFindings.ts';
import { quietServerNotes, unseenRolloutNotes } from './blindSpots.ts';
import { coverageNotes, outsideLogsNote } from './incidentCoverage.ts';
import { joinIncidents } from './joinIncidents.ts';
import { lineNotes } from './lineNotes.ts';
import { countLogLines, findLogExtent } from './logLines.ts';
import { omissionNotes } from './omissions.ts';
import { findPatterns, rulesOutAllClear } from './patterns.ts';
import { areWarningsWorthReading, findProblems } from './problems.ts';
import { toProtocolName } from './protocolCause.ts';
import { burstToIncident, toProtocolIncident } from './protocolIncident.ts';
import { withoutSteppedTimes } from './steppedTimes.ts';
import { withRemainingLines } from './remainingLines.ts';
import { withoutFileTimes, withUndated } from './undated.ts';
import { undatedLinesOf } from '../../workspace/undatedLines.ts';
import { unusualInExcerpts } from './unusualInExcerpts.ts';

interface IncidentsOptions extends IncidentsParams {
  /** Skips the search for repeated warnings in excerpts, and in large logs whose incidents all have a cause. */
  readonly isBrief?: boolean;
  /** Leaves out the notes that change nothing beside a finding. */
  readonly isTerse?: boolean;
  /** Set if the answer goes into no prompt, tool or report. Its notes may then quote any line. */
  readonly isLocal?: boolean;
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
  const undated = await undatedLinesOf(snapshot);
  const ofRules = undated
    ? await withUndated(
        answer,
        snapshot,
        undated,
        await applyRules(undated.snapshot, { isBrief: true }, control),
      )
    : answer;
  const explained = await withRemainingLines(
    withoutFileTimes(ofRules),
    snapshot,
    { from, to },
    params.isLocal ?? false,
  );
  const extended = await withOtherLines(explained, snapshot, { from, to });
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
  { from = -Infinity, to = Infinity, isBrief = false, isTerse = false }: IncidentsOptions,
  control: TaskControl,
): Promise<IncidentsAnswer> {
  const clusterIncidents = await findIncidents(snapshot, control);
  const requested = await clusterIncidents.within({ from, to });
  const { cluster, history, serverIncidents, expiryIncidents, notes, totalOutages } = requested;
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
  const concluded = await withVerdicts([...described, ...problems], requested, snapshot, control);
  const concludedIncidents = await withRuledOut(
    concluded.filter((finding) => finding.findingType === 'incident'),
    cluster,
    control,
  );
  const recurring = await withComparisons(
    await findRecurrences(described, requested, { from, to }),
    { incidents: concludedIncidents, problems },
    { cluster, snapshot },
    control,
  );
  const { recurrences } = recurring;
  const changes = withChangeEffects(
    foundChanges,
    { incidents: described, recurrences, isTruncated: totalOutages !== undefined },
    history,
    { from, to },
  );
  const skipsWarnings = isBrief && !areWarningsWorthReading(requested, snapshot);
  const patternResult =
    skipsWarnings || (isBrief && cluster.coverage.isSparse)
      ? { patterns: [], omissions: [] }
      : await findPatterns(cluster, { incidents: described, problems }, { from, to }, control);
  const omissions = omissionNotes(
    requested,
    { from, to },
    [...unreadNotes, ...problemOmissions, ...patternResult.omissions],
    isTerse,
  );
  const outsideNote = outsideLogsNote(cluster, { from, to });
  if (outsideNote !== undefined) omissions.unshift(outsideNote);
  const otherWarnings = await unusualInExcerpts(cluster, [...described, ...problems], { from, to });
  const counts = {
    isTerse,
    incidents: described.length,
    problems: problems.length,
    omissions: omissions.length,
    errors: patternResult.errors ?? 0,
    unexplainedErrors: patternResult.patterns.filter((pattern) =>
      rulesOutAllClear(pattern, { incidents: described, problems }),
    ).length,
  };
  const findings = {
    recurrences,
    incidents: concludedIncidents,
    ...(totalOutages !== undefined && { totalOutages }),
    problems: concluded
      .filter((finding) => finding.findingType === 'problem')
      .map((problem) => withoutSteppedTimes(problem, cluster)),
  };
  return {
    summary: summarise(findings),
    ...findings,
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
      ...(described.length + problems.length === 0 ? await lineNotes(cluster) : []),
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
      ...(await timeNotes(snapshot, isBrief)),
      ...untiedClientNotes(cluster),
      ...unseenRolloutNotes(requested, { from, to }),
      ...(await quietServerNotes(cluster)),
      ...(await coverageNotes(history, counts, { from, to })),
    ],
    unread: listUnreadFiles(snapshot),
    pending,
    servers: countServers(cluster),
    ...toProtocolSpan(cluster),
    ...(outsideNote !== undefined && { outsideLogs: true }),
  };
}

/** Returns the span that the logs cover, and their most common UTC offset. */
export function toProtocolSpan(
  cluster: Cluster,
): Pick<IncidentsAnswer, 'span' | 'zoneOffsetMinutes' | 'zoneAssumed'> {
  const { servers, span } = cluster;
  if (!span) {
    const clients = clientsWithoutServerLogs(cluster);
    if (!clients[0]) return offsetOfGcLogs(cluster);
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
    ...(commonest ? { zoneOffsetMinutes: commonest[0] } : offsetOfGcLogs(cluster)),
    ...(commonest && serverLogs.every(({ clock }) => clock.zone.assumed) && { zoneAssumed: true }),
  };
}

/** Without the log of a server or a client, only GC logs can state a UTC offset. */
function offsetOfGcLogs({ ensemble, span }: Cluster): Pick<IncidentsAnswer, 'zoneOffsetMinutes'> {
  const zone = zoneOfAnswers(ensemble);
  return zone ? { zoneOffsetMinutes: offsetMinutes(zone.name, span?.to ?? Date.now()) } : {};
}
