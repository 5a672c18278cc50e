import { t } from '#translate';
import { withNamedSockets, withRolesFrom } from '../../correlation/members.ts';
import type { ServerPause, Cluster } from '../../facts/cluster.ts';
import { withCapturedFreezes } from '../../facts/links/capturedSilence.ts';
import { packetVerdicts } from '../../facts/links/packetVerdicts.ts';
import { capturesOf } from '../../facts/links/usableCaptures.ts';
import { decidePause } from '../../facts/pauses/pauseVerdict.ts';
import { serverPausesIn } from '../../facts/pauses/serverPauses.ts';
import { shortMessage } from '../../facts/routine/shortMessage.ts';
import { withClientAddresses, writersIn } from '../../facts/storage/writes.ts';
import { omissionNotes, withOmissions } from '../../findings/list/omissions.ts';
import { type FoundProblems, prepareProblems } from '../../findings/list/problems.ts';
import { withRuledOut } from '../../findings/recurring/ruledOut.ts';
import { withVerdicts } from '../../findings/verdict/verdict.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { instant, type Interval, overlapMs } from '../../log/instant.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { Correlation, LogHits } from '../../protocol/correlation.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type { FindingAtLine, PauseOrFreeze } from '../../protocol/incidents.ts';
import { trafficNear } from '../../protocol/traffic.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { ensembleStateAt } from './ensembleState.ts';
import { disruptionAt, findingAt, INCIDENT_EFFECTS_MS } from './findingAt.ts';
import { pauseTitle } from './highlights.ts';
import { chooseKeyLines } from './keyLines.ts';
import type { UnmarkedCorrelation } from './marks.ts';
import { nearestFinding } from './nearestFinding.ts';
import { linesOfConnection, linesOfSession } from './otherEnds.ts';
import { withRoutineMarked } from './routineHits.ts';

/**
 * The furthest that an answer looks back into an incident. An incident can last for weeks if a server stays
 * down.
 */
const LOOK_BACK_MS = 300_000;

/**
 * Adds to a correlation the finding that its line belongs to, ZooKeeper's state, pauses and freezes, the key
 * lines, the other end and the final roles. Rejects with the signal's reason.
 */
export async function withWhatHappened(
  answer: Correlation,
  incidents: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<UnmarkedCorrelation> {
  const { cluster } = incidents;
  const { pivot, window } = answer;
  const at = pivot.instant;
  const to = at + (pivot.resolutionMs ?? 0);
  const nearbyIncidents = await incidents.within({ from: at, to });
  const disruption = await disruptionAt(pivot, incidents, snapshot, control);
  const found = await findingAt(pivot, disruption, incidents, snapshot, control);
  const concluded = await withVerdicts(
    found ? [withOccurrenceLink(found, await prepareProblems(incidents, snapshot))] : [],
    nearbyIncidents,
    snapshot,
    control,
  );
  const [incident] = await withRuledOut(concluded, cluster, control);
  // The first and last occurrence of a problem say nothing about this one.
  const isProblem = incident?.findingType === 'occurrence';
  const extent = (isProblem ? undefined : incident) ?? window;
  const span: Interval = {
    from: instant(Math.min(window.from, Math.max(extent.from, at - LOOK_BACK_MS))),
    to: instant(Math.max(window.to, Math.min(extent.to, at + INCIDENT_EFFECTS_MS))),
  };
  const loggedPauses = await serverPausesIn(cluster, span, control);
  const packets = await packetsWith(loggedPauses, answer, cluster, control);
  const pauses = withCapturedFreezes(loggedPauses, packets ?? [], cluster);
  const still = await mapConcurrently(pauses, 1, toProtocolPause);
  const yielder = new Yielder(control);
  const windowSpan = { from: instant(window.from), to: instant(window.to) };
  const writers = await withClientAddresses(await writersIn(windowSpan, cluster), cluster);
  const quiet = quietNodes(answer.logs, cluster);
  await yielder.yieldIfDue();
  const extended: Correlation = {
    ...(await withRolesFrom(nearbyIncidents.history, answer)),
    ...(incident ? { incident } : {}),
    ...(packets && { packets }),
    still,
    ...(writers.length > 0 && { writers: [...writers] }),
    ...(answer.gc
      ? { gc: answer.gc.map((verdict) => decidePause(verdict, { ensemblePauses: pauses, quiet })) }
      : {}),
  };
  const ofConnection = await linesOfConnection(extended.pivot, cluster, snapshot);
  const ofSession = disruption ? await linesOfSession(pivot, disruption, cluster) : [];
  if (incident?.traffic) {
    const asked = [extended.pivot.member?.myid, ofConnection.learner].filter((myid) => myid !== undefined);
    const lostAt = ofConnection.followed?.query.at ?? at;
    extended.incident = { ...incident, traffic: trafficNear(incident.traffic, lostAt, asked) };
    if (window.notes)
      extended.window = { ...window, notes: window.notes.filter((note) => note !== window.tcpNote) };
  }
  if (pivot.uri !== undefined) extended.pivot = { ...extended.pivot, brief: shortMessage(pivot.text) };
  const state = await ensembleStateAt(extended, nearbyIncidents.history);
  const nearest = incident ? undefined : await nearestFinding(pivot, [snapshot], control);
  const lines = await chooseKeyLines(
    extended,
    { cluster, at, window: windowSpan, span, pauses: loggedPauses },
    control,
  );
  const logs = await withRoutineMarked(extended.logs, incidents, snapshot);
  // With thousands of logs, sending the answer takes as long as building it.
  await yielder.yieldIfDue();
  const explained = { ...extended, state, ...(nearest && { nearestFinding: nearest }), ...lines, logs };
  return {
    ...withOmissions(explained, omissionNotes(nearbyIncidents, span)),
    ofConnection,
    ofSession,
  };
}

/** Judges the silent connections again if a pause is proven, because only that shows a stopped process. */
async function packetsWith(
  pauses: readonly ServerPause[],
  { packets, window }: Correlation,
  cluster: Cluster,
  control: TaskControl,
): Promise<Correlation['packets']> {
  if (!pauses.some((pause) => pause.location && overlapMs(pause, window) > 0)) return packets;
  const { ensemble, logs } = cluster;
  const span = { from: instant(window.from), to: instant(window.to) };
  // The pause is known already, so this is not worth reading another capture.
  const captures = capturesOf(cluster).filter(({ log }) => log.timeIndexIfBuilt?.());
  const verdicts = await packetVerdicts(captures, span, { ensemble, logs, pauses }, control);
  return verdicts.length > 0 ? withNamedSockets(verdicts, ensemble) : packets;
}

/** Makes an occurrence of a problem lead to its own page, and not to that of the last one. */
function withOccurrenceLink(incident: FindingAtLine, { problems }: FoundProblems): FindingAtLine {
  const { listedAs: row, from: at } = incident;
  if (row?.is !== 'problem') return incident;
  const problem = problems.find(({ from, title }) => from === row.began && title === row.title);
  const isOther = problem && problem.count > 1 && Math.abs(startOf(problem) - at) > SAME_EVENT_MS;
  return isOther ? { ...incident, listedAs: { ...row, at } } : incident;
}

/** Returns the servers whose own logs have no lines in the window. */
function quietNodes(logs: readonly LogHits[], { servers }: Cluster): Set<string> {
  const silent = new Set(
    logs.filter(({ landing, hits }) => landing === 'silent' && hits.length === 0).map(({ uri }) => uri),
  );
  return new Set(
    servers.filter((server) => server.logs.some(({ log }) => silent.has(log.uri))).map(({ node }) => node),
  );
}

export function toProtocolPause(pause: ServerPause): PauseOrFreeze {
  const { server, from, to, cause, how, title, location } = pause;
  return {
    node: server.node,
    ...(server.myid === undefined ? {} : { myid: server.myid }),
    from,
    to,
    cause,
    words: t('{0}: {1}', pauseTitle(pause), title ?? how),
    ...(location ? { at: location } : {}),
  };
}
