import { t } from '#translate';
import type { Cluster } from '../../facts/cluster.ts';
import { serverName } from '../../facts/names.ts';
import { splitGcLogsByProcess } from '../../facts/pauses/otherProcesses.ts';
import { readPauseLengths, statisticsOf } from '../../facts/pauses/pauseStatistics.ts';
import { clusterOfRoles } from '../../facts/readCluster.ts';
import { type History, historyOfRoles, outagesIn } from '../../facts/state/history/history.ts';
import { type ServerOutage, peerReportOf } from '../../facts/state/outages/outages.ts';
import { isGap, lastPeriod, periodBegunBy } from '../../facts/state/roles/periods.ts';
import { isAlwaysStandalone } from '../../facts/state/roles/quietStandalone.ts';
import { isPlaceholder, type LogFile } from '../../files/logFile.ts';
import { clusterHistory, toRecordLocation } from '../../findings/clusterHistory.ts';
import { valuesOf } from '../../grouping/groups.ts';
import { findHistory } from '../../incidents/incidents.ts';
import type { Clock } from '../../log/clock.ts';
import { instant } from '../../log/instant.ts';
import type { LocatedFact } from '../../log/server.ts';
import { formatMoment, offsetMinutes } from '../../log/zone.ts';
import { roleLabel } from '../../protocol/member.ts';
import type { EnsembleNodes, Node, NodeRole, NodesAnswer } from '../../protocol/nodes.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { distinctLogs } from '../../workspace/copies/distinctLogs.ts';
import { withUnknownEnds } from '../../workspace/nodes/deaths.ts';
import type { Ensemble, Member } from '../../workspace/nodes/ensemble.ts';
import { factsInWholeLog } from '../../workspace/nodes/logFacts.ts';
import { isOnlyInWrongList } from '../../workspace/nodes/membership.ts';
import { reasonText } from '../../workspace/nodes/ownerTexts.ts';
import { lastRole, type RolePeriod } from '../../workspace/nodes/roles.ts';
import { isUnsynced } from '../../workspace/nodes/unsynced.ts';
import { incompleteLines } from '../../workspace/partlyRead.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';

/**
 * Answers `logLens.nodes` with the servers in the logs, and their roles over time. Rejects with the signal's
 * reason.
 */
export async function nodes(snapshot: Snapshot, signal?: AbortSignal): Promise<NodesAnswer> {
  const ensemble = await snapshot.ensemble(signal);
  const { roster, notes, partlyReadLogs } = ensemble;
  const parts = await mapConcurrently(await snapshot.ensembles(signal), 1, (part) =>
    nodesOfEnsemble(part, signal),
  );
  const all = parts.flatMap((part) => part.nodes);
  // An excerpt that names no server may come from any of the others.
  const logs = roster.nodes.flatMap((node) => node.logs);
  const anonymous = all.filter(
    ({ name, myid }) => all.length > 1 && myid === undefined && isPlaceholder(name, logs),
  );
  return {
    cluster: parts[0]?.cluster ?? clusterHistory(historyOfRoles(clusterOfRoles(ensemble))),
    ...(parts.length > 1 && { ensembles: parts.map(({ name = '', cluster }) => ({ name, cluster })) }),
    nodes: all.filter((node) => !anonymous.includes(node)),
    others: [
      ...roster.nodes
        .filter(({ name }) => anonymous.some((node) => node.name === name))
        .flatMap((node) => node.logs),
      ...roster.unassignedLogs,
    ].map(({ uri }) => uri),
    notes: [
      ...incompleteLines(snapshot),
      ...notes,
      ...(snapshot.skippedNote === '' ? [] : [t('{0}.', snapshot.skippedNote)]),
    ],
    ...(roster.assignmentNotes.length > 0 && { assignmentNotes: [...roster.assignmentNotes] }),
    pending: partlyReadLogs.map(({ uri }) => uri),
    unread: listUnreadFiles(snapshot),
  };
}

/** Adds the statistics of each server's GC pauses, for which its GC logs are read in full. */
export async function withGcPauses(answer: NodesAnswer, snapshot: Snapshot): Promise<NodesAnswer> {
  const { roster } = await snapshot.ensemble();
  const logs = distinctLogs(await snapshot.datedLogs(), roster.copies);
  const withPauses = async (node: Node): Promise<Node> => {
    const uris = new Set(node.logs);
    const { own } = splitGcLogsByProcess(logs.filter(({ log }) => uris.has(log.uri)));
    const gcPauses = statisticsOf(await readPauseLengths(own));
    return gcPauses ? { ...node, gcPauses } : node;
  };
  return { ...answer, nodes: await mapConcurrently(answer.nodes, 1, withPauses) };
}

async function nodesOfEnsemble(snapshot: Snapshot, signal: AbortSignal | undefined): Promise<EnsembleNodes> {
  const ensemble = await snapshot.ensemble(signal);
  const history = await findHistory(snapshot, { signal });
  const name = snapshot.ensembleName;
  const members = ensemble.members.filter((member) => !isOnlyInWrongList(member, ensemble));
  return {
    name,
    cluster: clusterHistory(history),
    nodes: members.map((member) => ({
      ...toProtocolNode(withDatedEnds(withInferredRoles(member, history.cluster), history), ensemble.clocks),
      reasons: member.node.logs.map(({ uri }) =>
        reasonText(ensemble.roster.owners.get(uri)?.reason, snapshot.nameOf),
      ),
      ...(name !== undefined && { ensemble: name }),
    })),
  };
}

/** Adds to the roles in a server's log the outages and rejoins that only its peers' logs show. */
function withInferredRoles(member: Member, cluster: Cluster): Member {
  const last = member.periods.at(-1);
  const isInferred = (outage: ServerOutage): boolean =>
    peerReportOf(outage) !== undefined || (last !== undefined && outage.to > last.to);
  const { server } =
    outagesIn(cluster).outages.find(
      (outage) => outage.server.node === member.node.name && isInferred(outage),
    ) ?? {};
  if (!server || server.logs.length === 0) return member;
  const periods = server.periods.map((period): RolePeriod => {
    const { reporter, how } = server.peerReports?.get(period) ?? {};
    if (!reporter) return period;
    // A server that stopped responding may never have looked for a leader.
    const role = how === 'silence' ? 'down' : period.role;
    return { ...period, role, note: t('out of the quorum, as the log of {0} shows', serverName(reporter)) };
  });
  return { ...member, periods };
}

/** Dates the unlogged ends of a server's processes as the history does. */
function withDatedEnds(member: Member, history: History): Member {
  const server = history.cluster.servers.find(({ node }) => node === member.node.name);
  const hasUnloggedRun = server?.periods.some(
    (period) => isGap(period) && periodBegunBy(member, period.from)?.role === 'down',
  );
  const dated = (server && (hasUnloggedRun || isAlwaysStandalone(server)) ? server : member).periods.map(
    (period): RolePeriod => {
      const down = server && period.startsAtLastRecord && lastPeriod(server, 'down', period.to);
      if (!down || down.to !== period.to) return period;
      const { absence } = history.stateAt(server, down.to - 1) ?? {};
      if (absence?.outage.nextRole !== down) return down;
      const from = instant(Math.max(down.from, absence.from));
      return { ...down, from, downBy: instant(Math.max(from, absence.certain.from)) };
    },
  );
  const periods = dated.map((period, index) => {
    const next = dated[index + 1];
    return next?.startsAtLastRecord ? { ...period, to: next.from } : period;
  });
  return { ...member, periods: withUnknownEnds(periods).flatMap(withSlowShutdown) };
}

/** Splits off the time in which a server had lost its role, and was not looking for a leader yet. */
function withSlowShutdown({ electsFrom, ...period }: RolePeriod): RolePeriod[] {
  if (electsFrom === undefined || electsFrom <= period.from || electsFrom > period.to) return [period];
  const { location: _location, ...election } = period;
  return [
    { ...period, role: 'unknown', to: electsFrom, note: t('not serving; still shutting down its last role') },
    { ...election, from: electsFrom },
  ];
}

function toProtocolNode(
  { node, periods }: Member,
  clocks: ReadonlyMap<string, Clock>,
): Omit<Node, 'reasons'> {
  const ownFacts = node.facts.filter(({ serverId }) => serverId === undefined);
  const firstValueOf = (trait: LocatedFact['trait']): string | undefined =>
    valuesOf(ownFacts, trait)[0] ?? node.facts.find((fact) => fact.trait === trait)?.value;
  const zone = zoneOf(node, clocks);
  const numbers = (['tickTime', 'initLimit', 'syncLimit'] as const).flatMap((trait) => {
    const value = lastValueOf(ownFacts, trait);
    return value === undefined ? [] : [[trait, Number(value)] as const];
  });
  const endpoints = (['client', 'quorum', 'election'] as const).flatMap((trait) => {
    const value = (trait === 'election' ? lastValueOf(ownFacts, trait) : undefined) ?? firstValueOf(trait);
    return value === undefined ? [] : [[trait, value] as const];
  });
  // Lines quoted in Markdown notes have gaps, so the time between them says nothing about a server's role.
  const hasNoKnownRole =
    node.logs.every(({ quoted }) => quoted) && periods.every(({ role }) => role === 'unknown');
  return {
    name: node.name,
    aliases: node.aliases.filter((alias) => alias !== `myid-${node.myid}`),
    ...(node.myid === undefined ? {} : { myid: node.myid }),
    addresses: [...node.addresses],
    ...Object.fromEntries(endpoints),
    logs: node.logs.map(({ uri }) => uri),
    formats: node.logs.map(({ recognition }) => recognition.format.id),
    ...(zone ? { zone: { ...zone } } : {}),
    versions: { zookeeper: versionsOf(ownFacts, 'ZooKeeper'), jdk: versionsOf(ownFacts, 'JDK') },
    ...Object.fromEntries(numbers),
    roles: (hasNoKnownRole ? [] : periods).map((period, index) => ({
      ...toNodeRole(period),
      ...(isDurationUnknown(period, periods[index + 1]) && { durationUnknown: true as const }),
      ...(zone ? { zoneOffsetMinutes: offsetMinutes(zone.name, period.from) } : {}),
    })),
    ...toProtocolLastRole({ node, periods }, clocks),
    conflicts: node.conflicts.map(({ words, at }) => ({ words, at: at.map(toRecordLocation) })),
    evidence: node.facts
      .filter(({ trait }) => trait !== 'config')
      .map(({ trait, value, count, at }) => ({
        what: trait,
        value,
        count,
        at: toRecordLocation(at),
      })),
  };
}

function zoneOf({ logs }: Member['node'], clocks: Ensemble['clocks']): Clock['zone'] | undefined {
  const serverLog = logs.find(({ dialect }) => dialect.catalogue) ?? logs[0];
  return serverLog && clocks.get(serverLog.uri)?.zone;
}

/** Converts a period to the protocol, where some of its fields were released under other names. */
function toNodeRole({
  location,
  servingFrom,
  startsAtLastRecord,
  downBy: _downBy,
  knownUntil: _knownUntil,
  startBound: _startBound,
  ...period
}: RolePeriod): NodeRole {
  return {
    ...period,
    ...(servingFrom !== undefined && { serves: servingFrom }),
    ...(startsAtLastRecord && { isSilence: true }),
    ...(location && { at: toRecordLocation(location) }),
  };
}

const isDurationUnknown = (
  { from, to, role, beganBefore }: RolePeriod,
  next: RolePeriod | undefined,
): boolean =>
  from === to && (beganBefore === true || role === 'down' || next === undefined || next.role === 'unknown');

/** Roles in which a server is available. */
const ACTIVE_ROLES = new Set(['leading', 'following', 'observing', 'standalone', 'read-only']);

/**
 * Describes the last role: `follower at the end of its log`, or `down since 2026-11-23 08:20:50.376 +08:00,
 * previously leader`.
 */
export function toProtocolLastRole(
  { node, periods }: Member,
  clocks: Ensemble['clocks'],
): Pick<Node, 'last'> {
  const last = lastRole(periods);
  if (!last) return {};
  const { period, previous } = last;
  const labelOf = (each: RolePeriod): string => roleLabel(each.role, isUnsynced(each, periods));
  const withPrevious = (state: string): string =>
    previous && ACTIVE_ROLES.has(previous.role) ? t('{0}, previously {1}', state, labelOf(previous)) : state;
  if (period.role === 'down') {
    const { role, to } = previous ?? period;
    const since = t('down since {0}', formatMoment(period.from, zoneOf(node, clocks)?.name ?? 'UTC'));
    return { last: { role, to, downSince: period.from, words: withPrevious(since) } };
  }
  const { role, to } = period;
  const words = withPrevious(t('{0} at the end of its log', labelOf(period)));
  return { last: { role, ...(isUnsynced(period, periods) && { unsynced: true }), to, words } };
}

/** Returns the latest value, because settings can change with a restart. */
const lastValueOf = (facts: readonly LocatedFact[], trait: LocatedFact['trait']): string | undefined =>
  facts.findLast((fact) => fact.trait === trait)?.value;

/** Lists versions in order of appearance. `17.0.15` is left out if a GC log has `17.0.15+6`. */
function versionsOf(facts: readonly LocatedFact[], trait: LocatedFact['trait']): string[] {
  const all = [...new Set(facts.filter((fact) => fact.trait === trait).map(({ value }) => value))];
  return all.filter(
    (version) =>
      !all.some(
        (other) =>
          other !== version && /^[^\d.]/.test(other.slice(version.length)) && other.startsWith(version),
      ),
  );
}

/** The number of logs read concurrently in the background. */
const CONCURRENCY = 2;

/**
 * Reads whole logs to find the roles of their servers, skipping unreadable ones. Rejects with the signal's
 * reason.
 */
export async function readRoles(logs: readonly LogFile[], control: TaskControl = {}): Promise<void> {
  await mapConcurrently(logs, CONCURRENCY, async (log) => {
    await factsInWholeLog(log, control).catch(() => control.signal?.throwIfAborted());
  });
}
