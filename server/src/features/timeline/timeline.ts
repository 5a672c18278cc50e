import { t } from '#translate';
import { queryLog } from '../../correlation/queryLog.ts';
import { type Cluster, isAnonymous, type Server, type ServerPause } from '../../facts/cluster.ts';
import { Omissions } from '../../facts/omissions.ts';
import { serverPausesIn } from '../../facts/pauses/serverPauses.ts';
import { clientsOf } from '../../facts/sessions/clientLogs.ts';
import { type History, historyOfRoles, outagesIn } from '../../facts/state/history/history.ts';
import { leadershipFollowedIn } from '../../facts/state/roles/leaders.ts';
import { findPauses } from '../../files/findPauses.ts';
import { readOnce } from '../../files/passResults.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { incidents as incidentsIn } from '../../findings/list/incidents.ts';
import { withLaterOmissions } from '../../findings/list/omissions.ts';
import { type ClusterIncidents, clusterToDiagnose, findIncidents } from '../../incidents/incidents.ts';
import { instant, type Interval, stamp } from '../../log/instant.ts';
import { weightOf, type Level } from '../../log/record.ts';
import { offsetMinutes } from '../../log/zone.ts';
import type { Hit } from '../../protocol/correlation.ts';
import { joinCovered } from '../../protocol/coverage.ts';
import type { ChosenEnsemble, EnsembleChoice } from '../../protocol/ensembleChoice.ts';
import type { Incident } from '../../protocol/incidents.ts';
import { type PackedTimes, packTimes } from '../../protocol/packedTimes.ts';
import type {
  Lane,
  DisplayTimeZone,
  Timeline,
  TimelineLine,
  TimelineLineParams,
} from '../../protocol/timeline.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { toProtocolPause } from '../correlate/whatHappened.ts';
import { addressOf, rolesIn, serversToDraw, writeStops } from '../servers/serverRoles.ts';
import { clientLanes } from '../sessions/clientLanes.ts';
import { axisOf } from './axis.ts';
import { chosenEnsemble } from './chosenEnsemble.ts';

/**
 * Answers `logLens/timeline` with the data for the cluster's timeline, or null if there is neither a server log
 * nor a finding with a date. Rejects with the signal's reason.
 */
export async function timeline(
  fullSnapshot: Snapshot,
  control: TaskControl = {},
  choice: EnsembleChoice = {},
): Promise<(Timeline & ChosenEnsemble) | null> {
  const snapshot = await chosenEnsemble(fullSnapshot, choice, control);
  const clusterIncidents = await findIncidents(snapshot, control);
  const { cluster } = clusterIncidents;
  const answer = await incidentsIn(snapshot, {}, control);
  const { incidents, changes = [], pending } = answer;
  const problems = answer.problems.filter(({ undated }) => !undated);
  const span = axisOf(cluster.span, [...incidents, ...problems]);
  if (!span) return null;
  const unexamined = new Omissions();
  const serverPauses = await serverPausesIn(cluster, span, { ...control, omissions: unexamined });
  const lanes: LaneResult[] = [];
  for (const server of serversWithLane(cluster, incidents))
    lanes.push(await laneOf(server, clusterIncidents, span, serverPauses, control));
  const omissions = [
    ...(withLaterOmissions(answer, { ...cluster, omissions: unexamined }, span).omissions ?? []),
    ...lanes
      .filter(({ isTruncated }) => isTruncated)
      .map(({ lane }) => t('{0} has more errors, warnings or pauses than the timeline can show.', lane.node)),
  ];
  return {
    ...frameOf(fullSnapshot, snapshot, cluster, span),
    incidents,
    noWrites: writeStops(incidents, clusterIncidents.history),
    problems,
    ...(problems.length < answer.problems.length && {
      undatedProblems: answer.problems.length - problems.length,
    }),
    changes: changes.filter(({ instant: at }) => at <= span.to),
    lanes: lanes.map(({ lane }) => lane),
    clients: await clientLanes(snapshot, clusterIncidents, control),
    clientsCovered: joinCovered(clientsOf(cluster).map((client) => client.span)),
    counted: countEvents(cluster, span),
    pending,
    ...(omissions.length > 0 && { omissions }),
    notes: [...new Set([...omissions, ...answer.notes])],
  };
}

/**
 * Returns the timeline with only the servers' roles, which need no diagnosis. Null if there is no server log.
 * Rejects with the signal's reason.
 */
export async function provisionalTimeline(
  fullSnapshot: Snapshot,
  control: TaskControl = {},
  choice: EnsembleChoice = {},
): Promise<(Timeline & ChosenEnsemble) | null> {
  const snapshot = await chosenEnsemble(fullSnapshot, choice, control);
  const cluster = await clusterToDiagnose(await snapshot.ensemble(control.signal), snapshot);
  const { span } = cluster;
  if (!span) return null;
  const history = historyOfRoles(cluster);
  return {
    ...frameOf(fullSnapshot, snapshot, cluster, span),
    incidents: [],
    problems: [],
    changes: [],
    lanes: await mapConcurrently(serversWithLane(cluster, []), 1, (server) =>
      laneOfRoles(server, span, history),
    ),
    counted: [],
    pending: [],
    notes: [],
    provisional: { suspects: findSuspects(cluster).map(({ node }) => node) },
  };
}

/** Lists every server, also one of which nothing is known. An excerpt without a name may be any of them. */
function serversWithLane(cluster: Cluster, incidents: readonly Incident[]): Server[] {
  const drawn = new Set(serversToDraw(cluster, incidents));
  const myidOf = ({ myid }: Server): number => myid ?? Number.MAX_VALUE;
  return cluster.members
    .filter((server) => drawn.has(server) || !isAnonymous(server))
    .sort((a, b) => myidOf(a) - myidOf(b));
}

/** Returns the ensemble and the time axis of a timeline. */
function frameOf(
  { knownEnsembles }: Snapshot,
  { ensembleName: shown }: Snapshot,
  { ensemble }: Cluster,
  span: Interval,
): Pick<Timeline, 'from' | 'to' | 'zone'> & ChosenEnsemble {
  const all = knownEnsembles.flatMap(({ ensembleName }) => ensembleName ?? []);
  return {
    ...(shown !== undefined && { ensembles: { all, shown } }),
    from: span.from,
    to: span.to,
    zone: offsetsInSpan(mostCommonZone(ensemble), span),
  };
}

/** Finds the servers that logged a pause or went out, and those that led then. */
function findSuspects(cluster: Cluster): Server[] {
  const suspects = new Set(cluster.servers.filter(({ pauses }) => pauses.length > 0));
  for (const { server, lostRole } of outagesIn(cluster).outages) {
    suspects.add(server);
    const leadership = leadershipFollowedIn(lostRole, cluster);
    if (leadership) suspects.add(leadership.server);
  }
  return [...suspects];
}

/** Builds the lane of one server, without pauses, errors and warnings. */
function laneOfRoles(server: Server, span: Interval, history: History): Lane {
  const { node, myid } = server;
  const address = addressOf(server, history.cluster);
  return {
    node,
    ...(myid === undefined ? {} : { myid }),
    ...(address === undefined ? {} : { address }),
    hasLog: server.logs.length > 0,
    hasGcLog: datedGcLogs(server).length > 0,
    covered: joinCovered(server.logs.flatMap((log) => timeOfServerLog(log, history.cluster))),
    // A role says nothing about the time beyond the server logs.
    roles: history.cluster.span ? rolesIn(server, history.cluster.span, history) : [],
    still: [],
    pauses: [],
    errors: encodeTimes([], span),
    warnings: encodeTimes([], span),
  };
}

function timeOfServerLog({ log, clock }: DatedLog, { ensemble }: Cluster): Interval[] {
  const { first, last } = ensemble.roster.factsByLog.get(log.uri) ?? {};
  if (first === undefined || last === undefined) return [];
  return [{ from: clock.toInstant(first), to: clock.toInstant(last) }];
}

const datedGcLogs = ({ gcLogs }: Server): Server['gcLogs'] =>
  gcLogs.filter(({ log: { dialect } }) => dialect.timeBase === 'local' || dialect.timeBase === 'utc');

interface LaneResult {
  readonly lane: Lane;
  /** True if the lane leaves out some events. */
  readonly isTruncated: boolean;
}

/** Builds the lane of one server. */
async function laneOf(
  server: Server,
  { history }: ClusterIncidents,
  span: Interval,
  serverPauses: readonly ServerPause[],
  control: TaskControl,
): Promise<LaneResult> {
  let isTruncated = false;
  const errors: number[] = [];
  const warnings: number[] = [];
  const pauses: Interval[] = [];
  for (const { log, clock } of server.logs) {
    const times = await readOnce(log, 'warningTimes', control);
    for (const at of times.errors) errors.push(clock.toInstant(stamp(at)));
    for (const at of times.warnings) warnings.push(clock.toInstant(stamp(at)));
    isTruncated ||= times.isTruncated;
  }
  for (const { log, clock } of datedGcLogs(server)) {
    const stampRange = { from: clock.toStamp(span.from), to: clock.toStamp(span.to) };
    const search = await findPauses(log, await log.timeIndex(control), stampRange);
    for (const { start, end } of search.pauses)
      pauses.push({ from: clock.toInstant(start), to: clock.toInstant(end) });
    isTruncated ||= !search.isComplete;
  }
  const lane: Lane = {
    ...laneOfRoles(server, span, history),
    still: serverPauses
      .filter((pause) => pause.server === server)
      .map(toProtocolPause)
      .map(({ from, to, words, cause, at }) => ({
        from,
        to,
        words,
        cause,
        ...(!at && { isInferred: true }),
      })),
    pauses: pauses.sort((a, b) => a.from - b.from),
    errors: encodeTimes(errors, span),
    warnings: encodeTimes(warnings, span),
  };
  return { lane, isTruncated };
}

/** Encodes the times that fall within a span. */
const encodeTimes = (times: number[], { from, to }: Interval): PackedTimes =>
  packTimes(
    times.filter((at) => at >= from && at <= to).sort((a, b) => a - b),
    from,
  );

const countEvents = ({ servers }: Cluster, span: Interval): Timeline['counted'] =>
  (['sessions-expired', 'disk-slow'] as const).flatMap((kind) => {
    const times = servers.flatMap(({ troubles }) =>
      troubles.flatMap(({ category, at, count, tookEffect = 'yes' }) =>
        category === kind && tookEffect === 'yes' ? Array.from({ length: count }, () => at) : [],
      ),
    );
    return times.length === 0 ? [] : [{ is: kind, times: encodeTimes(times, span) }];
  });

/** Lists the UTC offsets of a time zone in a span. At most one change per day is detected. */
function offsetsInSpan(name: string, { from, to }: Interval): DisplayTimeZone {
  const offsets = [{ from: from as number, minutes: offsetMinutes(name, from) }];
  for (let at = from + DAY_MS; at < to + DAY_MS; at += DAY_MS) {
    const minutes = offsetMinutes(name, Math.min(at, to));
    if (minutes !== offsets.at(-1)?.minutes)
      offsets.push({ from: findOffsetChange(name, at - DAY_MS, Math.min(at, to)), minutes });
  }
  return { name, offsets };
}

/** Finds when the offset of a time zone changes between two instants, to the minute. */
function findOffsetChange(name: string, from: number, to: number): number {
  const before = offsetMinutes(name, from);
  let low = from;
  let high = to;
  while (high - low > 60_000) {
    const middle = (low + high) / 2;
    if (offsetMinutes(name, middle) === before) low = middle;
    else high = middle;
  }
  return Math.round(high / 60_000) * 60_000;
}

/**
 * Answers `logLens/timelineLine` with a server's most severe line around a time, or else the nearest. Null if
 * there is none.
 */
export async function timelineLine(
  snapshot: Snapshot,
  { node, instant: at, withinMs, ...choice }: TimelineLineParams & EnsembleChoice,
  control: TaskControl = {},
): Promise<TimelineLine | null> {
  const { cluster } = await findIncidents(await chosenEnsemble(snapshot, choice, control), control);
  const server = cluster.servers.find((candidate) => candidate.node === node);
  const window = { from: instant(at - withinMs), to: instant(at + withinMs) };
  const query = {
    pivot: instant(at),
    window,
    zone: 'UTC',
    maxPerLog: 20,
    kinds: false,
    provisional: false,
  };
  let best: (Hit & { uri: string; more: number }) | undefined;
  for (const log of server?.logs ?? []) {
    const { uri, hits, more, nearest } = await queryLog(log, query, control);
    const others = Math.max(0, hits.length - 1 + more);
    const candidates = hits.length === 0 && nearest ? [nearest] : hits;
    for (const hit of candidates)
      if (!best || bySeverity(hit, best) < 0) best = { ...hit, uri, more: others };
  }
  if (best?.line === undefined) return null;
  const { uri, line, instant: when, level, text, more } = best;
  return { uri, line, instant: when, ...(level === undefined ? {} : { level }), text, more };
}

/** Orders hits by severity, then by distance. */
const bySeverity = (a: Hit, b: Hit): number =>
  weightOf(b.level as Level) - weightOf(a.level as Level) || Math.abs(a.deltaMs) - Math.abs(b.deltaMs);
