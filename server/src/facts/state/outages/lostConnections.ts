import { t } from '#translate';
import { cached } from '../../../log/cached.ts';
import { type Instant, shift } from '../../../log/instant.ts';
import { only } from '../../../log/lists.ts';
import { isSameLine } from '../../../protocol/lineLocation.ts';
import { type Cluster, type Server, troublesBetween, USUAL_TIMING, WITHOUT_LOGS } from '../../cluster.ts';
import { addressLineOf, type Dropout, findDropouts, linesOf } from '../../links/dropouts.ts';
import { isLocalhost, readLinkLines } from '../../links/linkLines.ts';
import { splitOffPortProbes } from '../../links/portProbes.ts';
import { withoutFailedRejoins } from './failedRejoins.ts';
import type { ServerOutage } from './outages.ts';

/** Dropouts that are at most this far apart happened together, in ms. */
export const MAX_DROPOUT_GAP_MS = 3_000;
/**
 * The longest outage that explains dropouts of other or unidentified servers over its whole duration, in ms.
 * A longer one explains only those near its start.
 */
export const LONG_OUTAGE_MS = 300_000;

/**
 * Finds the lost connections between leader and learner in the logs that show no roles, in time order. `notes`
 * report the health checks and port scans that were ignored.
 */
export async function readDropouts(cluster: Cluster): Promise<{ dropouts: Dropout[]; notes: string[] }> {
  const { partial, fragments } = cluster.coverage;
  const lines = await readLinkLines([...partial, ...fragments], cluster.ensemble);
  const timeoutMs = cluster.servers[0]?.timeoutMs ?? USUAL_TIMING.timeoutMs;
  const all = findDropouts(lines, timeoutMs, (uri) => cluster.coverage.of(uri) === 'warnings');
  const { dropouts, notes } = splitOffPortProbes(all, cluster);
  const lost = dropouts.filter((dropout) => !isAbandonedConnection(dropout, cluster));
  return { dropouts: await withoutFailedRejoins(lost, cluster), notes };
}

/** Builds one outage for each learner that lost its connection, however often it did so at that time. */
export const outagesShownBy = (dropouts: readonly Dropout[], cluster: Cluster): ServerOutage[] =>
  groupByTime(dropouts).flatMap((together) =>
    firstOfEachLearner(together).map((first) => {
      first.learner = learnerOf(first, cluster);
      return {
        server: first.learner,
        ...lossOf('following', first.at, first.rejoin?.at),
        dropouts: together,
      };
    }),
  );

/** The times of an outage that shows only as the moment `at`, and perhaps as a later line in a role. */
const lossOf = (role: 'following' | 'leading', at: Instant, end?: Instant): Omit<ServerOutage, 'server'> => ({
  from: at,
  to: end ?? at,
  knownUntil: at,
  lostRole: { role, from: at, to: at },
  nextRole: { role: 'looking', from: at, to: end ?? at },
  ...(end === undefined && { isEndUnknown: true }),
});

/** Builds the leader's outage, for when the leader caused several learners to drop out together. */
export function leaderOutageOf(dropouts: readonly Dropout[], cluster: Cluster): ServerOutage {
  const [{ at }] = dropouts as [Dropout];
  const line = dropouts.flatMap(linesOf).find(({ side }) => side === 'leader');
  const server =
    (line ? serverOf(line.writer, line.node, cluster) : resumedLeader(at, cluster)) ??
    unknownServer(line?.writer, line?.node ?? t('the leader'));
  return { server, ...lossOf('leading', at), dropouts };
}

/**
 * Identifies a leader that froze, which logs its lost connections only when it resumes. It is the only server
 * whose log is at level WARN and next reports a connection that a learner closed.
 */
function resumedLeader(at: Instant, cluster: Cluster): Server | undefined {
  const span = { from: shift(at, -MAX_DROPOUT_GAP_MS), to: shift(at, LONG_OUTAGE_MS) };
  return only(
    cluster.servers.filter((server) => {
      const next = troublesBetween(server, span).find(({ category }) =>
        /^(?:leader|learner)-/.test(category),
      );
      return next?.category === 'learner-hung-up' && cluster.coverage.of(next.uri) === 'warnings';
    }),
  );
}

/** Whether a leader closed a connection that no longer was in use, for example because its other end led by then. */
function isAbandonedConnection(dropout: Dropout, cluster: Cluster): boolean {
  const { at, myid } = dropout;
  const learner = serverOf(myid, undefined, cluster);
  if (
    !learner ||
    dropout.learnerLines.length > 0 ||
    dropout.leaderLines.some(({ node }) => node === learner.node)
  )
    return false;
  // A leader that gives up interrupts the threads that still wait for learners, which may have left long ago.
  const around = { from: shift(at, -MAX_DROPOUT_GAP_MS), to: shift(at, MAX_DROPOUT_GAP_MS) };
  const isInterrupted = cluster.servers
    .flatMap((server) => troublesBetween(server, around))
    .some(
      (trouble) =>
        trouble.text.includes('InterruptedException') && isSameLine(trouble, dropout.leaderLines[0]),
    );
  if (isInterrupted && learner.coverage === 'warnings') return true;
  const [next] = troublesBetween(learner, { from: at, to: shift(at, MAX_DROPOUT_GAP_MS) });
  return next?.category.startsWith('learner-') === true;
}

function groupByTime(dropouts: readonly Dropout[]): Dropout[][] {
  const groups: Dropout[][] = [];
  for (const dropout of dropouts) {
    const group = groups.at(-1);
    const previous = group?.at(-1);
    if (group && previous && dropout.at - previous.at <= MAX_DROPOUT_GAP_MS) group.push(dropout);
    else groups.push([dropout]);
  }
  return groups;
}

/** A leader closes the connections to all its learners within this time, in ms. */
const SIMULTANEOUS_MS = 100;
/** No learner reconnects and fails again faster than this, in ms. */
const MIN_RECONNECT_MS = 10;

/**
 * Returns the first dropout of each learner. A dropout without an id, a name or a host counts only if it
 * cannot belong to one of the identified learners.
 */
function firstOfEachLearner(dropouts: readonly Dropout[]): Dropout[] {
  const keyOf = (dropout: Dropout): number | string | undefined => {
    const learnerLine = dropout.learnerLines[0];
    const host = addressLineOf(dropout)?.host;
    return (
      dropout.myid ??
      learnerLine?.node ??
      (host !== undefined && !isLocalhost(host) ? host : learnerLine?.uri)
    );
  };
  const byKey = Map.groupBy(dropouts, keyOf);
  const [unnamed] = byKey.get(undefined) ?? [];
  byKey.delete(undefined);
  const identified = [...byKey.values()].flatMap(([first]) => first ?? []);
  const simultaneous = dropouts.filter(
    ({ leaderLines: [line] }) => line && unnamed && Math.abs(line.at - unnamed.at) <= SIMULTANEOUS_MS,
  );
  // Two connections that end just after each other may still be one learner and its retry.
  const [earlier, other] = simultaneous;
  const mayBeRetry = simultaneous.length === 2 && (other?.at ?? 0) - (earlier?.at ?? 0) > MIN_RECONNECT_MS;
  const extraCount = Math.max(0, (mayBeRetry ? 1 : simultaneous.length) - identified.length);
  return [
    ...identified,
    ...simultaneous.filter((dropout) => keyOf(dropout) === undefined).slice(0, extraCount),
  ].sort((a, b) => a.at - b.at);
}

function learnerOf(dropout: Dropout, cluster: Cluster): Server {
  const myid = dropout.myid;
  const learnerLine = dropout.learnerLines[0];
  const addressLine = addressLineOf(dropout);
  const address =
    addressLine?.host !== undefined && isLocalhost(addressLine.host)
      ? addressLine.address
      : addressLine?.host;
  const owner = only(
    cluster.ensemble.roster.nodes.filter(({ addresses }) => addresses.includes(address ?? '')),
  );
  const node = learnerLine?.node ?? (owner?.myid === undefined ? owner?.name : undefined);
  const name = node ?? address ?? learnerLine?.host;
  const serversByKey = excerptServersByKey(cluster);
  const key = myid ?? name;
  const server =
    serverOf(myid, node, cluster) ??
    serversByKey.get(key) ??
    unknownServer(myid, name ?? t('a follower or observer'));
  if (key !== undefined) serversByKey.set(key, server);
  return server;
}

/** Servers keyed by myid, or else by name, so that all dropouts of a learner belong to the same server. */
const excerptServersByKey = cached((_cluster: Cluster) => new Map<number | string | undefined, Server>());

const serverOf = (
  myid: number | undefined,
  node: string | undefined,
  { members }: Cluster,
): Server | undefined =>
  members.find((server) => (myid === undefined ? server.node === node : server.myid === myid));

const unknownServer = (myid: number | undefined, name: string): Server => ({
  node: myid === undefined ? name : t('server {0}', myid),
  myid,
  ...WITHOUT_LOGS,
});
