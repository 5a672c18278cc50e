import { isPlaceholder } from '../files/logFile.ts';
import { instant, type Interval } from '../log/instant.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { distinctLogs } from '../workspace/copies/distinctLogs.ts';
import { dataCopiesOf } from '../workspace/dataCopies.ts';
import { type Ensemble, isObserver, type Member } from '../workspace/nodes/ensemble.ts';
import { writersOf } from '../workspace/nodes/logFacts.ts';
import { isOnlyInWrongList, membershipOf } from '../workspace/nodes/membership.ts';
import { isSplitBrain } from '../workspace/nodes/splitBrain.ts';
import { expiryOutcome } from '../workspace/sessions/expiryOutcome.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { hostActionsBefore, hostOfServer } from './actions/hostActions.ts';
import { withoutSteppedEnds } from './clocks/steppedClocks.ts';
import {
  type Cluster,
  isAnonymous,
  isPartlyLogged,
  isServing,
  isVoter,
  type Server,
  WITHOUT_LOGS,
} from './cluster.ts';
import { readContainer, readDescriptions } from './containers/readContainers.ts';
import { dateEnds, withContainerEnd } from './ends/docker.ts';
import { withLastSightings, withSharedEnds } from './ends/lastSeen.ts';
import { withEndsSeenByPeers } from './ends/seenByPeers.ts';
import { readKubernetesFiles } from './kubernetes/files.ts';
import { readTroubles } from './messages/readTroubles.ts';
import type { TroubleMessage } from './messages/troubleMessage.ts';
import { Omissions } from './omissions.ts';
import { splitGcLogsByProcess } from './pauses/otherProcesses.ts';
import { withRunTimeouts } from './setup/runTimeouts.ts';
import { timingsOf } from './setup/timings.ts';
import { withQuietEnds } from './state/history/coverage.ts';
import { combinedCoverage, type Coverage, findCoverage } from './state/history/logCoverage.ts';
import { inferFromPeers } from './state/roles/inferFromPeers.ts';
import { withJoinsSeenByLeader } from './state/roles/joinsSeenByLeader.ts';
import { withQuietRuns } from './state/roles/quietStandalone.ts';
import { withoutStaleSyncs } from './state/roles/staleSyncs.ts';
import { unloggedEnds } from './state/roles/unloggedEnds.ts';
import { withSigns } from './state/signs/withSigns.ts';

/** The values that are assumed if no configuration is known. */
const DEFAULTS = { tickTime: 2_000, syncLimit: 5 };
const CONCURRENCY = 2;
/** Matches names that look like a host: `zk-1`, `node3`, `10.0.0.3`, `zk.example.com`. */
const HOST_LIKE = /^(?:zk|zoo)|^[a-z]+-?\d{1,3}$|^[\d.]+$|\.[a-z][\w-]*$/i;

const QUORUM_ROLES: ReadonlySet<string> = new Set(['looking', 'following', 'leading', 'observing']);

/**
 * Builds the cluster, and reads each server's lost connections, pauses and failures. Rejects with the
 * signal's reason.
 */
export async function readCluster(
  ensemble: Ensemble,
  allLogs: readonly DatedLog[],
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<Cluster> {
  const datedLogs = distinctLogs(allLogs, ensemble.roster.copies);
  const omissions = new Omissions(snapshot);
  const byUri = new Map(datedLogs.map((datedLog) => [datedLog.log.uri, datedLog]));
  const coverage = findCoverage(ensemble, datedLogs);
  const coverageOf = ({ node }: Member): Coverage =>
    combinedCoverage(node.logs.map(({ uri }) => coverage.of(uri)));
  const hasGaps = (member: Member): boolean => isPartlyLogged({ coverage: coverageOf(member) });
  const realMembers = ensemble.members.filter((member) => !isOnlyInWrongList(member, ensemble));
  const members = realMembers.filter((member) => member.periods.length > 0 || hasGaps(member));
  const descriptions = await readDescriptions(ensemble, omissions);
  const logged = await mapConcurrently(members, CONCURRENCY, async (member): Promise<Server> => {
    const { node } = member;
    const periods = member.periods.map((period) =>
      isSplitBrain(period, member, ensemble) ? { ...period, isSplitBrain: true as const } : period,
    );
    const logs = node.logs.flatMap(({ uri }) => byUri.get(uri) ?? []);
    const serverLogs = logs.filter(({ log }) => log.dialect.catalogue !== undefined);
    const allTroubles: TroubleMessage[] = [];
    for (const datedLog of serverLogs) {
      try {
        const troubles = await readTroubles(datedLog, ensemble, omissions, control);
        const isMixed =
          coverage.of(datedLog.log.uri) !== 'complete' &&
          writersOf(ensemble.roster.factsByLog.get(datedLog.log.uri)?.facts ?? []).length > 1;
        // An excerpt may also contain the leader's lines about this server, so skip those.
        if (!isMixed)
          for (const trouble of troubles)
            if (trouble.learnerId === undefined || trouble.learnerId !== node.myid) allTroubles.push(trouble);
      } catch (error) {
        omissions.onUnreadable(datedLog.log, control.signal)(error);
      }
    }
    const troubles = allTroubles
      .sort((a, b) => a.at - b.at)
      .map((trouble) =>
        trouble.category === 'sessions-expired'
          ? { ...trouble, tookEffect: expiryOutcome(member, trouble.at, ensemble).tookEffect }
          : trouble,
      );
    const { tickTime, initLimit, syncLimit } = timingsOf(member, ensemble);
    const tick = tickTime?.value ?? DEFAULTS.tickTime;
    const mayBeStandalone =
      (realMembers.length === 1 || periods.some(({ role }) => role === 'standalone')) &&
      !periods.some(({ role }) => QUORUM_ROLES.has(role));
    const container = await readContainer(node, serverLogs, descriptions, ensemble);
    const lastStart = periods.findLast(({ role }) => role === 'starting');
    const server: Server = {
      node: node.name,
      // A standalone server logs its id as 0.
      myid: node.myid === 0 && mayBeStandalone ? undefined : node.myid,
      sharesMyid:
        node.myid !== undefined && members.some((other) => other !== member && other.node.myid === node.myid),
      container,
      containerEnds: container && (await dateEnds(container, serverLogs, lastStart?.from)),
      periods,
      lastRecordAt: periods.at(-1)?.to,
      logs: serverLogs,
      // The gaps in a remainder are no silences.
      completeLogs: serverLogs
        .filter(({ log }) => coverage.of(log.uri) === 'complete')
        .map((dated) => (dated.log.whole ? { ...dated, log: dated.log.whole } : dated)),
      isObserver: isObserver(member),
      isUnlisted: isUnlisted(member, troubles, ensemble),
      hasPlaceholderName: isPlaceholder(node.name, node.logs),
      isUnnamed:
        isPlaceholder(node.name, node.logs) ||
        (realMembers.length === 1 && serverLogs.length > 0 && !HOST_LIKE.test(node.name)),
      coverage: hasGaps(member) ? coverageOf(member) : 'complete',
      gcLogs: splitGcLogsByProcess(logs).own,
      troubles,
      pauses: troubles.filter(({ category }) => category === 'paused'),
      timeoutMs: tick * (syncLimit?.value ?? DEFAULTS.syncLimit),
      joinTimeoutMs: initLimit && tick * initLimit.value,
      pingMs: tick / 2,
      isTimeoutAssumed: !tickTime || !syncLimit,
      omissions,
    };
    return withRunTimeouts(await withQuietRuns(server, node), { tickTime, syncLimit });
  });
  const witnessed = await mapConcurrently(logged, 1, (server) =>
    withSigns(server, { servers: logged, ensemble }),
  );
  const joined = await withJoinsSeenByLeader(
    await withoutSteppedEnds(await withoutStaleSyncs(witnessed), ensemble),
  );
  const bounded = await mapConcurrently(joined, 1, (server) => withEndsSeenByPeers(server, joined, control));
  const logsEnd = Math.max(
    ...bounded.flatMap(({ periods }) => periods.at(-1)?.to ?? []),
    ...(ensemble.clients ?? []).map(({ span }) => span.to),
  );
  // Only clients can date the end of a single server. In an ensemble, the peers do that better.
  const ended = realMembers.length > 1 ? bounded : bounded.map((server) => withContainerEnd(server, logsEnd));
  const withLogs = withSharedEnds(
    await mapConcurrently(ended, 1, (server) => withLastSightings(server, ended, ensemble)),
  );
  const complete = withLogs.filter((server) => !isPartlyLogged(server));
  const excerptIds = withLogs.filter(isPartlyLogged).map(({ myid }) => myid);
  const unlogged = realMembers
    .filter((member) => !members.includes(member))
    .map(withoutLogs)
    .filter(({ myid, isCollected }) => (myid === undefined ? isCollected : !excerptIds.includes(myid)));
  withLogs.sort((a, b) => (a.myid ?? Infinity) - (b.myid ?? Infinity) || 0);
  const { members: inferred, followedLeaders } = await inferFromPeers(
    withQuietEnds([...withLogs, ...unlogged], await unloggedEnds(complete, control)),
    membershipOf(ensemble).reconfigurations.map(({ at }) => at),
    control,
  );
  const all = inferred.map((server) => withContainerEnd(server, logsEnd));
  const listed = realMembers.filter((member) => withLogs.length === 0 || isServer(member));
  return {
    ...clusterOf(all, listed.length, ensemble),
    followedLeaders,
    span: spanOf(withLogs, coverage.partial, ensemble),
    omissions,
    coverage,
    notesUris: snapshot.notes,
    logs: datedLogs,
    otherLogs: distinctLogs(await snapshot.dateOtherLogs(), ensemble.roster.copies),
    kubernetes: await readKubernetesFiles(ensemble, omissions, snapshot.nameOf),
    actionsOnHostOf: async (server, instants) =>
      (await hostActionsBefore(instants, snapshot)).byHost.get(hostOfServer(server, snapshot)) ?? [],
    dataCopies: () => dataCopiesOf(snapshot),
  };
}

/** Builds a cluster from the roles alone, without reading a log. It serves while large logs are being read. */
export function clusterOfRoles(ensemble: Ensemble): Cluster {
  const all = ensemble.members
    .filter((member) => isServer(member) && !isOnlyInWrongList(member, ensemble))
    .map((member): Server => ({ ...withoutLogs(member), coverage: 'complete', periods: member.periods }));
  return clusterOf(withQuietEnds(all), all.length, ensemble);
}

const withoutLogs = (member: Member): Server => ({
  ...WITHOUT_LOGS,
  node: member.node.name,
  myid: member.node.myid,
  hasPlaceholderName: isPlaceholder(member.node.name, member.node.logs),
  isObserver: isObserver(member),
  isCollected: member.node.collected !== undefined,
});

/** Whether a server's own list lacks it, and the others serve without naming it. */
function isUnlisted(
  { node, periods }: Member,
  troubles: readonly TroubleMessage[],
  { members }: Ensemble,
): boolean {
  if (periods.some(({ role }) => QUORUM_ROLES.has(role))) return false;
  if (node.facts.some(({ serverId }) => serverId !== undefined)) return false;
  const error = `My id ${node.myid} not in the peer list`;
  return (
    troubles.some(({ exceptions }) => exceptions.some(({ message }) => message.includes(error))) &&
    members.some((other) => other.periods.some(isServing))
  );
}

function clusterOf(members: readonly Server[], minSize: number, ensemble: Ensemble): Cluster {
  // An excerpt without an id may come from any of the other servers.
  const distinct = members.filter(
    (server) => server.myid !== undefined || !(isPartlyLogged(server) || isAnonymous(server)),
  );
  const size = Math.max(minSize - members.filter(isAnonymous).length, distinct.length, Math.min(1, minSize));
  return {
    name: ensemble.name,
    members,
    servers: members.filter(({ coverage }) => coverage !== 'none'),
    followedLeaders: new Map(),
    size,
    voters: size - distinct.filter((server) => !isVoter(server)).length,
    span: spanOf(members, [], ensemble),
    omissions: new Omissions(),
    ensemble,
    coverage: findCoverage(ensemble, []),
    notesUris: [],
    logs: [],
  };
}

function spanOf(
  servers: readonly Server[],
  excerpts: readonly DatedLog[],
  { roster }: Ensemble,
): Interval | undefined {
  const times = servers.flatMap(({ periods }) => [periods[0]?.from ?? [], periods.at(-1)?.to ?? []].flat());
  for (const { log, clock } of excerpts) {
    const { first, last } = roster.factsByLog.get(log.uri) ?? {};
    if (first !== undefined && last !== undefined) times.push(clock.toInstant(first), clock.toInstant(last));
  }
  if (times.length === 0) return undefined;
  return { from: instant(Math.min(...times)), to: instant(Math.max(...times)) };
}

/** Whether a member is a server: a folder of captures or of GC logs alone may come from any host. */
const isServer = ({ node }: Member): boolean =>
  node.myid !== undefined ||
  node.logs.length === 0 ||
  node.logs.some(({ decoded, dialect }) => !decoded && !dialect.hasPauses);
