import { t } from '#translate';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isFaultLogged } from '../diagnosis/traits.ts';
import { quotedLine } from '../facts/attachments/attachments.ts';
import { dumpsDuring } from '../facts/attachments/threadDumps.ts';
import { type Cluster, type Server, troublesBetween } from '../facts/cluster.ts';
import {
  asEvidence,
  asTimeMark,
  distinctLines,
  type Evidence,
  lineOfRole,
  readEvidence,
  withRole,
} from '../facts/evidence.ts';
import { evidenceOfReport } from '../facts/kubernetes/reports.ts';
import { rolloutAt } from '../facts/kubernetes/rollouts.ts';
import { dropoutEvidence } from '../facts/links/dropoutEvidence.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import type { TroubleMessage } from '../facts/messages/troubleMessage.ts';
import { type ServerTrouble, troubleText } from '../facts/messages/troubleTexts.ts';
import { serverName } from '../facts/names.ts';
import { exitFailureDuring, lastFailure } from '../facts/state/outages/failedStarts.ts';
import { nextServing, periodBegunBy, periodsBegunIn } from '../facts/state/roles/periods.ts';
import { wroteText } from '../facts/storage/writes.ts';
import { shift } from '../log/instant.ts';
import { CLOCK_TOLERANCE_MS, SAME_EVENT_MS } from '../log/tolerances.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { IncidentLine } from '../protocol/incidents.ts';
import { isSameLine } from '../protocol/lineLocation.ts';
import { formatDuration } from '../protocol/spans.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { type RolePeriod, servingSince } from '../workspace/nodes/roles.ts';
import type { DiagnosedIncident } from './classify.ts';
import { failedElection } from './joinFailureTexts.ts';
import { mainCauseOf } from './mainCause.ts';

/** The maximum number of evidence lines for one incident. */
const MAX_LINES = 8;
/** How many of those are reserved for the new leader and the rejoin. */
const MAX_ROLE_LINES = 3;

/** The maximum number of separate faults whose evidence is shown. */
const MAX_FAULTS = 3;

type Lines = (Evidence | undefined)[];

/**
 * Finds the evidence lines of an incident, ordered by when their events began. Rejects if the signal aborts.
 */
export async function incidentEvidence(
  incident: DiagnosedIncident,
  cluster: Cluster,
  control: TaskControl = {},
): Promise<IncidentLine[]> {
  const { primary, outages, restarts } = incident;
  const connectionLines = dropoutEvidence(
    [...new Set(outages.map((outage) => outage.dropouts ?? []))].flat(),
  );
  const faults = [...new Set([primary, ...outages])].filter(
    ({ isOwnFault, dropouts }) => isOwnFault || !dropouts,
  );
  const chooseEvidence = async (): Promise<Lines> => {
    if (incident.faults) return incident.faults.flatMap((fault) => fault.evidence);
    if (restarts) {
      const steps = await mapConcurrently(restarts, 1, (step) =>
        restartLines({ ...incident, ...step }, cluster, incident),
      );
      return steps.flat();
    }
    if (connectionLines.length === 0) return incidentLines(incident, cluster);
    return [...faults.slice(0, MAX_FAULTS).flatMap(({ cause }) => cause.evidence), ...connectionLines];
  };
  const evidence = await chooseEvidence();
  const rollout = incident.kind === 'rolling-restart' ? rolloutAt(incident.from, cluster) : undefined;
  const deletions = rollout?.deletions.map((report) => withRole('cause', evidenceOfReport(report))) ?? [];
  const lines = (await readEvidence([...evidence, ...deletions], cluster, control)).map((line) => {
    const { node: _node, myid: _myid, ...rest } = line;
    const sameLine = connectionLines.find((other) => isSameLine(line, other));
    return sameLine ? { ...rest, ...sameLine.writer } : line;
  });
  return sortByEventStart(withOutageRoles(lines, incident, cluster), incident);
}

/** Marks the lines that show the fault, those on which servers lost each other, and the rejoin in an excerpt. */
function withOutageRoles(
  lines: readonly IncidentLine[],
  incident: DiagnosedIncident,
  cluster: Cluster,
): IncidentLine[] {
  const { primary, outages } = incident;
  const { cause } = mainCauseOf(incident);
  const sharing = outages.filter((other) => other.server !== primary.server && other.cause.id === cause.id);
  const faultLines = isFaultLogged(cause)
    ? [cause, ...sharing.map((other) => other.cause)].map(({ evidence }) => evidence[0])
    : [];
  const { lost, leaderTimeout } = leaderLinkOf(primary, cluster);
  const rejoin = outages.at(-1)?.dropouts?.at(-1)?.rejoin;
  const roleOf = (line: IncidentLine): IncidentLine['role'] => {
    if (faultLines.some((fault) => isSameLine(line, fault))) return 'cause';
    if (line.role === 'end' || (isSameLine(line, rejoin) && endsAt(line.instant, incident)))
      return lines.some(({ role, instant }) => role === 'effect' && instant > line.instant)
        ? undefined
        : 'end';
    // What kept a server out did not make it leave.
    if (cause !== primary.cause) return undefined;
    return isSameLine(line, lost) || isSameLine(line, leaderTimeout) ? 'effect' : line.role;
  };
  return lines.map((line) => {
    const { role: _role, ...rest } = line;
    if (line.role === 'end' && line.instant < incident.to - MAX_RETURN_LEAD_MS)
      return asAttempt(rest, primary);
    const role = roleOf(line);
    return role ? { ...rest, role } : rest;
  });
}

/** A line that came longer before a server served again shows only its attempt, in ms. */
const MAX_RETURN_LEAD_MS = 2 * CLOCK_TOLERANCE_MS;

/** The title of a server's own line already says how much later it joined. */
const asAttempt = (line: IncidentLine, { server }: DiagnosedOutage): IncidentLine =>
  server.logs.some(({ log }) => log.uri === line.uri)
    ? line
    : { ...line, title: t('{0} tried to join', serverName(server)) };

/** Whether the logs show that all servers of an incident were back at about this time. */
const endsAt = (at: number, { outages, to }: DiagnosedIncident): boolean =>
  Math.abs(at - to) <= CLOCK_TOLERANCE_MS &&
  !outages.some(({ isOpen, isEndUnknown }) => isOpen || isEndUnknown);

/**
 * Sorts lines by when their events began. A pause or slow fsync is logged when it ends, so its line gets its
 * start time, and precedes the timeout that it caused.
 */
function sortByEventStart(
  lines: readonly IncidentLine[],
  { primary, outages }: DiagnosedIncident,
): IncidentLine[] {
  const starts = [primary, ...outages].flatMap(({ cause: { pause }, server, from, to }) => [
    ...(pause?.location ? [{ position: pause.location, began: pause.from }] : []),
    ...troublesBetween(server, { from: shift(from, -server.timeoutMs), to: shift(to, server.timeoutMs) })
      .filter(({ category }) => category === 'disk-slow' || category === 'paused')
      .map((trouble) => ({ position: trouble, began: shift(trouble.at, -(trouble.ms ?? 0)) })),
  ]);
  return lines
    .map((line) => {
      const start = starts.find(({ position }) => isSameLine(line, position));
      if (!start) return line;
      const { title, instant } = line;
      const isMoved = title !== undefined && instant - start.began > SAME_EVENT_MS;
      return { ...line, instant: start.began, ...(isMoved && { title: t('{0}, logged at its end', title) }) };
    })
    .sort((a, b) => Number(a.undated ?? false) - Number(b.undated ?? false) || a.instant - b.instant);
}

async function incidentLines(incident: DiagnosedIncident, cluster: Cluster): Promise<Lines> {
  const { primary, outages, busiestWriter } = incident;
  const { cause, outage: explained, otherFaults } = mainCauseOf(incident);
  const otherFaultLines = otherFaults.slice(0, MAX_FAULTS).map(({ joinFailure }) => joinFailure?.evidence[0]);
  // The main cause is a failure to rejoin: why the outage lasted matters more than how it began.
  if (cause !== primary.cause)
    return [
      ...cause.evidence,
      ...otherFaultLines,
      await decidingLineOf(primary, cluster),
      ...(explained.isOpen ? [] : await roleLines(incident, cluster)),
    ];
  const main = distinctLines([
    ...cause.evidence,
    await decidingLineOf(primary, cluster),
    ...primary.cause.evidence,
    ...joinFailureLines(incident),
    ...(incident.kind === 'quorum-lost' ? incident.stillOut.map((earlier) => earlier.cause.evidence[0]) : []),
    ...otherFaultLines,
    ...outages
      .slice(0, MAX_LINES)
      .map((outage) => asEvidence(exitFailureDuring(outage), t('{0} exited', serverName(outage.server)))),
    busiestWriter && asEvidence(busiestWriter.first, wroteText(busiestWriter)),
    ...cluster.servers.map((server) => leaderDetectionLine(server, incident, cluster)),
    ...(await otherServerLines(incident, cluster)),
  ]).slice(0, MAX_LINES - MAX_ROLE_LINES);
  const more = [...((await primary.cause.moreEvidence?.()) ?? []), ...(await threadLines(incident, cluster))];
  return distinctLines([...main, ...(await roleLines(incident, cluster)), ...more]).slice(0, MAX_LINES);
}

const KEY_THREADS = ['QuorumPeer', 'SyncThread', 'CommitProcessor'];

/**
 * For an unknown cause, shows what the key threads were doing, if a thread dump was taken during the outage.
 */
async function threadLines(incident: DiagnosedIncident, cluster: Cluster): Promise<Lines> {
  const { cause, outage } = mainCauseOf(incident);
  const [dump] =
    isUnknownCause(cause) || incident.primary.joinFailure?.isSymptom
      ? await dumpsDuring(outage, cluster)
      : [];
  return (dump?.threads ?? [])
    .filter(({ name }) => KEY_THREADS.includes(name))
    .map(({ name, frames }) =>
      quotedLine(
        frames.find(({ text }) => text.includes('org.apache.zookeeper.')),
        t('what the {0} thread was doing', name),
        dump,
      ),
    );
}

/**
 * Returns the lines for one step of a rolling restart: the shutdown, any failed start, the new leader and the
 * rejoin.
 */
async function restartLines(
  incident: DiagnosedIncident,
  cluster: Cluster,
  whole: DiagnosedIncident,
): Promise<Lines> {
  const shutdown = incident.primary.cause.evidence.findLast(Boolean);
  return [shutdown, joinFailureLines(incident).find(Boolean), ...(await roleLines(incident, cluster, whole))];
}

/** Returns the lines that show why the primary outage's server could not rejoin. */
function joinFailureLines(incident: DiagnosedIncident): Lines {
  const { primary, kind } = incident;
  if (primary.joinFailure && !primary.joinFailure.isSymptom) return [...primary.joinFailure.evidence];
  if (kind === 'not-joined' && !primary.cause.isSymptom) return [];
  const name = serverName(primary.server);
  return [
    asEvidence(
      lastFailure(primary),
      kind === 'not-joined' ? t('{0} failed to join', name) : t('{0} failed to rejoin', name),
    ),
    failedElection(incident) && primary.joinFailure?.evidence[0],
  ];
}

/**
 * Finds the line with which a leader dropped the primary outage's server. Its title names all servers of the
 * incident that timed out.
 */
function leaderDetectionLine(
  server: Server,
  incident: DiagnosedIncident,
  cluster: Cluster,
): Evidence | undefined {
  const { primary, outages } = incident;
  // No other leader dropped a leader.
  if (primary.lostRole.role === 'leading') return undefined;
  const unavailableIds = new Set(outages.map((outage) => outage.server.myid));
  // The search starts a little early, because a server notices only a moment later that the leader dropped
  // it.
  const span = { from: shift(incident.from, -server.pingMs), to: incident.to };
  const troublesAboutOutages = troublesBetween(server, span).filter(
    ({ learnerId }) => learnerId !== undefined && unavailableIds.has(learnerId),
  );
  const isAboutPrimary = ({ learnerId }: TroubleMessage): boolean => learnerId === primary.server.myid;
  const silences = troublesAboutOutages.filter(({ category }) => category === 'learner-silence');
  const silence = silences.find(isAboutPrimary);
  // If the process ended, the line about its closed connection shows when.
  const trouble = silence ?? (primary.cause.plannedRestart && troublesAboutOutages.find(isAboutPrimary));
  if (!trouble) return undefined;
  const troubles = (silence ? silences : [trouble]).map((message) => ({ server, trouble: message }));
  return withRole('effect', asEvidence(trouble, troubleText(troubles, cluster)));
}

/**
 * Returns the lines that show why the other servers dropped out. Servers that lost their leader in the same
 * way share one line.
 */
async function otherServerLines({ primary, outages }: DiagnosedIncident, cluster: Cluster): Promise<Lines> {
  const losses = new Map<string, ServerTrouble[]>();
  const others: Lines = [];
  for (const outage of outages.filter((other) => other !== primary)) {
    const { server, cause } = outage;
    const trouble = leaderLinkOf(outage, cluster).lost;
    if (trouble?.category.startsWith('leader-') && isSameLine(trouble, cause.evidence[0])) {
      const similar = losses.get(trouble.category) ?? [];
      if (!similar.some((loss) => loss.server === server))
        losses.set(trouble.category, [...similar, { server, trouble }]);
    } else if (others.length < MAX_LINES) others.push(await decidingLineOf(outage, cluster));
  }
  const combined = [...losses.values()].map((similar) =>
    withRole('effect', asEvidence(similar[0]?.trouble, troubleText(similar, cluster))),
  );
  return [...combined, ...others];
}

/** Returns the most decisive line of an outage, or else the line at which its server lost its role. */
async function decidingLineOf(
  { server, cause, nextRole, lostRole, stall }: DiagnosedOutage,
  cluster: Cluster,
): Promise<Evidence | undefined> {
  const deciding = cause.evidence[0] ?? (await cause.moreEvidence?.())?.[0];
  // A stalled server kept its role, so there is no role change to fall back on.
  if (deciding || stall) return deciding;
  const name = serverName(server);
  const lossTitle =
    lostRole.role === 'leading'
      ? t('{0} stepped down as leader', name)
      : t('{0} started a leader election', name);
  const title = nextRole.role === 'starting' ? t('{0} started', name) : lossTitle;
  return asTimeMark(await lineOfRole(nextRole, cluster), title);
}

const LEARNER_ROLES: ReadonlySet<RolePeriod['role']> = new Set(['following', 'observing']);

/**
 * Returns the lines that show the new leader, and the rejoin of the primary outage's server. `whole` is the
 * rolling restart of which the incident is one step.
 */
async function roleLines(
  incident: DiagnosedIncident,
  cluster: Cluster,
  whole: DiagnosedIncident = incident,
): Promise<Lines> {
  const { primary, outages, from, to } = incident;
  // A change of leader after the loss of one follower belongs to another incident.
  const hasElection = outages.some(
    ({ server, lostRole }) => server !== primary.server || !LEARNER_ROLES.has(lostRole.role),
  );
  const newLeaders = (hasElection ? cluster.members : []).flatMap((server) =>
    periodsBegunIn(server, 'leading', { from, to }).map((period) => ({ server, period })),
  );
  const rejoin = nextServing(primary.server, primary.to);
  const roles = [
    ...newLeaders.slice(0, MAX_ROLE_LINES - 1),
    ...(rejoin ? [{ server: primary.server, period: rejoin }] : []),
  ];
  const electionRole = outages.some(({ lostRole }) => lostRole.role === 'leading') ? 'effect' : undefined;
  const isEnd =
    rejoin && rejoin.startBound !== 'earliest' && endsAt(rejoin.servingFrom ?? rejoin.from, whole);
  const rejoinRole = isEnd ? 'end' : undefined;
  return Promise.all(
    roles.map(async ({ server, period }) => {
      const line = asEvidence(await lineOfRole(period, cluster), roleText(server, period, incident));
      return withRole(period === rejoin ? rejoinRole : electionRole, line && { ...line, isRoleChange: true });
    }),
  );
}

/** A learner that needs longer than this to connect and sync has not joined when it logs its role, in ms. */
const QUICK_SYNC_MS = 1_000;

function roleText(server: Server, period: RolePeriod, { kind }: DiagnosedIncident): string {
  const { role, from, servingFrom = from, knownUntil, startBound } = period;
  const name = serverName(server);
  // A follower's line shows only that its leader led by then.
  const isOwnLine = !period.beganBefore && server.logs.some(({ log }) => log.uri === period.location?.uri);
  if (role === 'leading') {
    if (!isOwnLine) return t('{0} was the leader', name);
    const hasFailed = servingSince(period) === undefined && periodBegunBy(server, period.to) !== period;
    if (hasFailed) return t('{0} won an election', name);
    return servingFrom - from > MAX_RETURN_LEAD_MS
      ? t('{0} won an election, and had a quorum {1} later', name, formatDuration(servingFrom - from))
      : t('{0} became the leader', name);
  }
  if (startBound === 'earliest') return t('{0} tried to join', name);
  if (startBound === 'latest') return t('{0} had joined by then', name);
  if (servingFrom - from > QUICK_SYNC_MS && knownUntil === undefined)
    return t('{0} found the leader, and joined {1} later', name, formatDuration(servingFrom - from));
  return kind === 'not-joined' ? t('{0} joined', name) : t('{0} rejoined', name);
}
