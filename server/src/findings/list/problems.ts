import { t } from '#translate';
import { presentSentences } from '../../advice/step.ts';
import { problemsOf } from '../../diagnosis/diagnose.ts';
import {
  diagnoseExcerpts,
  diagnoseStalls,
  diagnoseWarnings,
  type ExplainedSpan,
} from '../../diagnosis/diagnoseExcerpts.ts';
import type { Diagnosed, ProblemFinding } from '../../diagnosis/rule.ts';
import {
  faultKey,
  harmsClients,
  isApplicationPause,
  isClientPause,
  isOnlyProcessEnd,
  isSlowFsync,
} from '../../diagnosis/traits.ts';
import { type Cluster, USUAL_TIMING } from '../../facts/cluster.ts';
import { readEvidence } from '../../facts/evidence.ts';
import { ALL_TIME } from '../../facts/messages/messages.ts';
import { groupWarnings } from '../../facts/messages/repeatedWarnings.ts';
import type { Omission } from '../../facts/omissions.ts';
import { evenSample } from '../../facts/recurring/precursors.ts';
import {
  type ClientLog,
  clientsOf,
  hasServerLogs,
  isUnnamedClient,
} from '../../facts/sessions/clientLogs.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { mainCauseOf, serversWithCause } from '../../incidents/mainCause.ts';
import { asStatements, describedBy, withFirstBrief, withHeadline } from '../../incidents/statements.ts';
import { titleWithServers } from '../../incidents/titles.ts';
import { cached, cachedAsync } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Incident, Problem } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { titleFrom } from '../../protocol/title.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import {
  harmToClient,
  isWorthNaming,
  wereClientsDisturbed,
  whichClientText,
  withClientName,
} from '../clients/clientFailures.ts';
import { findCoveredProblems } from '../clients/coveredClients.ts';
import { isSmallEnoughToAnalyse } from '../clients/disruptions.ts';
import { disruptionProblems } from '../clients/expiredSessions.ts';
import type { Occasion } from '../clients/sharedLosses.ts';
import { bestExplanation, withHarmOf } from '../clients/takenOverHarm.ts';
import { toProtocolCause } from './protocolCause.ts';

export interface FoundProblems {
  readonly problems: Problem[];
  /** The clients' problems that are not among them, because an incident's impact says the same. */
  readonly covered: ReadonlyMap<Problem, Incident>;
  /** What each problem was made from. A group of warnings has no entry. */
  readonly findings: ReadonlyMap<Problem, Diagnosed<ProblemFinding>>;
  readonly disruptions: ReadonlyMap<Problem, readonly Occasion[]>;
  readonly omissions: readonly Omission[];
  /** What the incidents and these problems account for in the servers' logs. */
  readonly explained: readonly ExplainedSpan[];
}

/** Finds the problems of all time that need no search for warnings. The list and Correlate share them. */
export const prepareProblems = cachedAsync((incidents: ClusterIncidents, snapshot: Snapshot) =>
  readProblems(incidents, snapshot, ALL_TIME, {}),
);

/**
 * Finds the problems in a span, in time order, except those that an incident already names. Rejects with the
 * signal's reason.
 */
export async function findProblems(
  incidents: ClusterIncidents,
  snapshot: Snapshot,
  span: Span,
  control: TaskControl,
): Promise<FoundProblems> {
  const { cluster } = incidents;
  const found = await (span.from === -Infinity && span.to === Infinity
    ? prepareProblems(incidents, snapshot)
    : readProblems(incidents, snapshot, span, control));
  control.signal?.throwIfAborted();
  const warnings = areWarningsWorthReading(incidents, snapshot)
    ? (await groupWarnings(cluster.servers, span, control)).groups
    : [];
  const faults = (await diagnoseWarnings(cluster, found.explained, warnings)).filter(
    (fault) => !isCovered(fault, found.explained),
  );
  const added = await mapConcurrently(faults, 1, (fault) => toProtocolProblem(fault, cluster, control));
  return { ...found, problems: [...found.problems, ...added].sort((a, b) => a.from - b.from) };
}

/**
 * Returns problems of the whole list, among them all that have a line in `window`. The logs are searched for
 * warnings only if the window has a serious one.
 */
export async function problemsAround(
  window: Span,
  incidents: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<FoundProblems> {
  const { cluster } = incidents;
  // A copy of the servers keeps the list's warnings in the cache.
  const { groups } = await groupWarnings([...cluster.servers], window, control);
  const hasFault = (await diagnoseWarnings(cluster, [], groups)).length > 0;
  return hasFault
    ? findProblems(incidents, snapshot, ALL_TIME, control)
    : prepareProblems(incidents, snapshot);
}

/** Returns every cause of every incident, with its time and servers. */
const causesOf = cached(
  ({
    serverIncidents,
    expiryIncidents,
  }: ClusterIncidents): (ExplainedSpan & { readonly isMain: boolean })[] => [
    ...serverIncidents.flatMap((incident) => {
      const { cause, alsoSeen } = mainCauseOf(incident);
      const isOpen = incident.outages.some((outage) => outage.isOpen && !outage.isEndUnknown);
      return [cause, ...alsoSeen].flatMap((finding) =>
        (incident.restarts ?? [incident]).map(({ from, to }) => ({
          id: finding.id,
          kind: finding.kind,
          evidence: finding.evidence,
          from,
          to: isOpen ? Infinity : to,
          mentioned: serversWithCause(finding, incident),
          servers: [
            // A disk that only stalled at the same time may be slow at other times too.
            ...(isSlowFsync(finding) ? [] : finding.servers),
            ...incident.outages.flatMap(({ server, cause: own, joinFailure }) =>
              [own, joinFailure].some((other) => other && faultKey(other) === faultKey(finding))
                ? server
                : [],
            ),
          ],
          isMain: finding === cause,
        })),
      );
    }),
    ...expiryIncidents.map(({ cause, from, to }) => ({
      ...cause,
      from: cause.since ?? from,
      to,
      isMain: true,
    })),
  ],
);

/** Searching large logs for warnings is slow. It is worth it unless all incidents have a fault as their cause. */
export function areWarningsWorthReading(incidents: ClusterIncidents, snapshot: Snapshot): boolean {
  const causes = causesOf(incidents).filter(({ isMain }) => isMain);
  return (
    isSmallEnoughToAnalyse(snapshot) ||
    causes.length === 0 ||
    causes.some((cause) => isUnknownCause(cause) || isOnlyProcessEnd(cause))
  );
}

const isWithin = (problem: Span, { from, to }: Span): boolean =>
  problem.from >= from - USUAL_TIMING.timeoutMs && problem.to <= to + USUAL_TIMING.timeoutMs;

/** Whether an incident has the same fault as a problem, at the same time and on the same server. */
const isSameFault = (problem: Diagnosed<ProblemFinding>, cause: ExplainedSpan): boolean =>
  problem.to >= cause.from - USUAL_TIMING.timeoutMs &&
  problem.from <= cause.to &&
  faultKey(cause) === faultKey(problem) &&
  (problem.servers.length === 0 ||
    cause.servers.length === 0 ||
    problem.servers.some(
      (server) =>
        cause.servers.includes(server) ||
        ((problem.count === 1 || isWithin(problem, cause)) && cause.mentioned?.includes(server)),
    ));

/** A fault is a condition of its own if it shows this often. */
const MIN_CHRONIC_COUNT = 5;
/** The lines of an incident's fault may come this long before or after it, in ms. */
const FAULT_MARGIN_MS = 60_000;
const MAX_CHECKED_LINES = 100;

/** Whether incidents with the same fault account for most of a problem: its lines if known, or else its time. */
function isCovered(problem: Diagnosed<ProblemFinding>, causes: readonly ExplainedSpan[]): boolean {
  const spans = causes
    .filter((cause) => isSameFault(problem, cause))
    .map(({ from, to }) => ({ from: from - FAULT_MARGIN_MS, to: to + FAULT_MARGIN_MS }));
  if (spans.length === 0) return false;
  if (isUnknownCause(problem) || problem.count < spans.length + MIN_CHRONIC_COUNT) return true;
  if (problem.longestStallMs !== undefined)
    return spans.reduce((sum, { from, to }) => sum + to - from, 0) >= (problem.to - problem.from) / 2;
  const lines = evenSample(problem.occurrences ?? [], MAX_CHECKED_LINES);
  return (
    lines.filter(({ at }) => spans.some(({ from, to }) => from <= at && at <= to)).length >= lines.length / 2
  );
}

async function readProblems(
  incidents: ClusterIncidents,
  snapshot: Snapshot,
  span: Span,
  control: TaskControl,
): Promise<FoundProblems> {
  const { cluster } = incidents;
  const isRequested = ({ from, to }: Span): boolean => from <= span.to && to >= span.from;
  const causes = causesOf(incidents).filter(isRequested);
  const mainCauses = causes.filter(({ isMain }) => isMain);
  const diagnosed = [
    ...(await problemsOf(cluster)),
    ...incidents.serverIncidents.flatMap(({ outages }) =>
      outages.flatMap(({ lateFailure }) => lateFailure ?? []),
    ),
  ];
  // What a client reports explains no line of a server.
  const explaining = diagnosed.filter((problem) => !hasServerLogs(cluster) || !clientOf(problem, cluster));
  const explained = [...causes, ...explaining];
  const isPartOfIncident = (problem: Diagnosed<ProblemFinding>): boolean => {
    const client = clientOf(problem, cluster);
    return client && isUnknownCause(problem)
      ? [problem.from, problem.to].every((at) => wereClientsDisturbed(at, incidents, client))
      : isCovered(problem, causes);
  };
  const remaining = [
    ...diagnosed,
    ...(await diagnoseExcerpts(cluster, [...mainCauses, ...explaining])),
    ...(await diagnoseStalls(cluster, explained, span)),
  ].filter((problem) => isRequested(problem) && !isPartOfIncident(problem));
  const findings = new Map<Problem, Diagnosed<ProblemFinding>>();
  for (const finding of remaining) findings.set(await toProtocolProblem(finding, cluster, control), finding);
  const ofSessions = await disruptionProblems(
    snapshot,
    incidents,
    span,
    [...mainCauses, ...remaining],
    control,
  );
  // A lost session says all that its client's own report of the pause does.
  const pauses = [...ofSessions.disruptions.values()].flat(2).filter(({ cause }) => isClientPause(cause));
  for (const [problem, finding] of findings) {
    const isListed = (at: number | undefined): boolean =>
      pauses.some(
        ({ client, from, to }) =>
          client?.name === finding.subject && at !== undefined && from <= at && at <= to + SAME_EVENT_MS,
      );
    if (isApplicationPause(finding) && isListed(finding.evidence[0]?.quote?.instant))
      findings.delete(problem);
  }
  const disruptions = new Map<Problem, readonly Occasion[]>();
  for (const [row, occasions] of ofSessions.disruptions) {
    const lines = occasions.flat().flatMap(({ cause }) => cause.accountsFor ?? []);
    const joined = [...findings].filter(
      ([, { occurrences }]) =>
        lines.length > 0 && occurrences?.every((line) => lines.some((own) => isSameLine(own, line))),
    );
    for (const [problem] of joined) findings.delete(problem);
    disruptions.set(
      joined.some(([{ harm }]) => harm === 'clients') ? { ...row, harm: 'clients' } : row,
      occasions,
    );
  }
  const listed = [...findings.values()];
  const takenOver = Map.groupBy(ofSessions.unlisted, (loss) => bestExplanation(listed, loss, cluster));
  const withHarm = new Map<Problem, Diagnosed<ProblemFinding>>();
  for (const [problem, finding] of findings)
    withHarm.set(await withHarmOf(takenOver.get(finding) ?? [], problem, cluster, control), finding);
  const all = [...withHarm.keys(), ...disruptions.keys()];
  const covered = await findCoveredProblems(all, incidents, snapshot, control);
  return {
    omissions: ofSessions.omissions,
    disruptions,
    problems: all.filter((problem) => !covered.has(problem)),
    covered,
    findings: withHarm,
    explained,
  };
}

/** Returns the client whose log alone shows a problem. */
export const clientOf = ({ servers, subject }: ProblemFinding, cluster: Cluster): ClientLog | undefined =>
  servers.length > 0 ? undefined : clientsOf(cluster).find(({ name }) => name === subject);

export async function toProtocolProblem(
  problem: Diagnosed<ProblemFinding>,
  cluster: Cluster,
  control: TaskControl,
): Promise<Problem> {
  const {
    from,
    to,
    count,
    label,
    plainLabel = label,
    subject,
    servers,
    evidence,
    longestStallMs = 0,
  } = problem;
  const client = clientOf(problem, cluster);
  const [first = '', ...rest] = presentSentences(problem.sentences);
  const isNamed = client !== undefined && isWorthNaming(client, cluster);
  const all = [
    ...withHeadline([isNamed ? withClientName(first, client.name) : first, ...rest], 0),
    ...asStatements(
      'impact',
      ...(problem.effects ?? []),
      problem.repair?.text,
      !isNamed && whichClientText(client, cluster),
      problem.atLeast && t('There may be more, because only a part of the logs was counted.'),
    ),
  ];
  const name = client && isUnnamedClient(client) ? undefined : subject;
  const title =
    name === undefined && servers.length > 0
      ? titleWithServers(label, servers)
      : titleFrom(plainLabel, name, label);
  const lines = await readEvidence(evidence, cluster, control);
  return {
    findingType: 'problem',
    ensemble: cluster.ensemble.name,
    from,
    to,
    count,
    ...((problem.occurrences ?? lines.some((line) => line.count === count)) && { unit: 'lines' }),
    ...(problem.atLeast && { atLeast: true }),
    ...(count >= MIN_CHRONIC_COUNT &&
      servers.some(({ timeoutMs }) => longestStallMs >= timeoutMs / 2) && { chronic: true }),
    cause: await toProtocolCause(problem, cluster, to),
    ...describedBy(withFirstBrief(all, 2)),
    ...(client && { harm: harmToClient(problem, count, harmsClients(problem)) }),
    ...title,
    lines,
  };
}
