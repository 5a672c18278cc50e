import { t } from '#translate';
import { type ServerMetrics, serverMetrics } from '../facts/attachments/serverMetrics.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { finalExitCodeOf } from '../facts/containers/finalEnds.ts';
import { containerOfClient } from '../facts/containers/otherContainers.ts';
import { formatServerList } from '../facts/names.ts';
import { isQuorum, isQuorumWithout } from '../facts/quorum.ts';
import { type Installation, installationOf, installationWithoutLog } from '../facts/setup/installation.ts';
import type { History } from '../facts/state/history/history.ts';
import { historyOf } from '../facts/state/history/historyOf.ts';
import { type DataState, dataStateOf } from '../facts/storage/dataStates.ts';
import { cached } from '../log/cached.ts';
import { type Distribution, distributionOf } from './distributions.ts';

/** A server's state at the end of the logs. `out` means down, or running outside the quorum. */
export type ServerState = 'leader' | 'up' | 'out' | 'unknown';

/** A server with its installation and state at the end of the logs. */
export interface DeployedServer extends Installation {
  readonly server: Server;
  readonly state: ServerState;
  readonly data?: DataState;
  readonly metrics?: ServerMetrics | undefined;
}

/** The state of an ensemble at the end of the logs, used to tailor advice. Any part may be unknown. */
export interface Deployment {
  readonly members: readonly DeployedServer[];
  /** What is known about a server that is none of the members. */
  readonly unlisted?: Installation;
  /** Set if the logs come from Compose, but only those of clients. */
  readonly hasOnlyComposeClients?: boolean;
  /** The servers whose packet captures cover the fault, or go on after it. */
  readonly capturedOn?: readonly { readonly node: string }[] | undefined;
  /** Whether the available servers would still form a quorum without `servers`. Undefined if unknown. */
  hasQuorumWithout(servers: readonly Server[]): boolean | undefined;
  /** Whether the other servers could form a quorum if they all ran. True if their number is unknown. */
  canSpare(servers: readonly Server[]): boolean;
}

/** The servers that a procedure applies to. An empty list means a server that has no log. */
export type Targets = readonly Server[] | 'all';

const membersOf = cached(async (cluster: Cluster): Promise<DeployedServer[]> => {
  const metrics = await serverMetrics(cluster);
  const history = await historyOf(cluster);
  const members: DeployedServer[] = [];
  for (const server of cluster.members) {
    if (members.some((member) => isSameServer(member.server, server))) continue;
    members.push({
      ...(await installationOf(server, cluster)),
      server,
      state: stateOf(server, history),
      data: await dataStateOf(server, cluster),
      metrics: metrics.find((entry) => isSameServer(entry.server, server)),
    });
  }
  return members;
});

const isSameServer = (a: Server, b: Server): boolean => a.node === b.node;

function stateOf(server: Server, history: History): ServerState {
  if (finalExitCodeOf(server) !== undefined) return 'out';
  const { serving, period, absence } = history.finalStateOf(server) ?? {};
  if (serving === 'yes') return period?.role === 'leading' ? 'leader' : 'up';
  return serving === 'no' || absence?.to === Infinity ? 'out' : 'unknown';
}

/**
 * Describes an ensemble at the end of the logs. `stillOut` are servers that the caller knows to be
 * unavailable.
 */
export async function deploymentOf(cluster: Cluster, stillOut: readonly Server[] = []): Promise<Deployment> {
  const members = (await membersOf(cluster)).map((member): DeployedServer =>
    stillOut.some((out) => isSameServer(out, member.server)) ? { ...member, state: 'out' } : member,
  );
  const at = cluster.span?.to ?? 0;
  return {
    members,
    unlisted: await installationWithoutLog(cluster),
    hasOnlyComposeClients:
      cluster.servers.length === 0 &&
      (cluster.ensemble.clients ?? []).some((client) => containerOfClient(client, cluster)),
    canSpare: (servers) => cluster.voters < 2 || isQuorumWithout(servers, at, cluster),
    hasQuorumWithout(servers) {
      const isExcluded = ({ server }: DeployedServer): boolean =>
        servers.some((other) => isSameServer(other, server));
      if (members.some((member) => isExcluded(member) && member.isStandalone) && cluster.size < 2)
        return false;
      const up = members.filter((member) => isUp(member) && !isExcluded(member) && !member.isStandalone);
      if (up.length > 0 && isQuorum(serversOf(up), at, cluster)) return true;
      // One log may not show how many servers there are.
      if (cluster.voters < 2) return undefined;
      const out = members.filter((member) => member.state === 'out' || isExcluded(member));
      return isQuorumWithout(serversOf(out), at, cluster) ? undefined : false;
    },
  };
}

export const isUp = ({ state }: Pick<DeployedServer, 'state'>): boolean =>
  state === 'up' || state === 'leader';

export const serversOf = (members: readonly DeployedServer[]): Server[] =>
  members.map(({ server }) => server);

export const membersIn = ({ members }: Deployment, targets: Targets): readonly DeployedServer[] =>
  targets === 'all'
    ? members
    : targets.map(
        (server) =>
          members.find((member) => isSameServer(member.server, server)) ?? { server, state: 'unknown' },
      );

/** Returns a value if it is known and the same for all targets, so that one command fits them all. */
export function commonValue<Value>(
  deployment: Deployment,
  targets: Targets,
  valueOf: (member: DeployedServer) => Value | undefined,
): Value | undefined {
  const [first, ...others] = membersIn(deployment, targets).map(valueOf);
  return others.every((other) => other === first) ? first : undefined;
}

const recognise = cached(distributionOf);

/** The distribution of the targets. If their logs show no start, that of the other servers is assumed. */
export function distributionIn(deployment: Deployment, targets: Targets): Distribution {
  const members = [...membersIn(deployment, targets), ...deployment.members];
  const known = members.find((member) => member.configPath ?? recognise(member).runsIn);
  const { unlisted = {} } = deployment;
  return recognise(
    known ??
      (recognise(unlisted).runsIn === 'container' || unlisted.launcher ? unlisted : (members[0] ?? {})),
  );
}

/** Whether ZooKeeper's own scripts can be used on the targets. */
export const hasScripts = (deployment: Deployment, targets: Targets): boolean =>
  !distributionIn(deployment, targets).lacksScripts;

/** Whether the only server runs without an ensemble. */
export const isStandalone = ({ members }: Deployment): boolean =>
  members.length === 1 && members[0]?.isStandalone === true;

/** Names the targets for use in a sentence: `server 1`, `servers 1 and 2`, `all servers`. */
export function formatTargets(deployment: Deployment, targets: Targets): string {
  if (targets === 'all') return isStandalone(deployment) ? t('the server') : t('all servers');
  return targets.length === 0 ? t('the server') : formatServerList(targets);
}

/** Returns the servers that are not known to be available at the end of the logs. */
export const unavailableAmong = (deployment: Deployment, servers: readonly Server[]): Server[] =>
  serversOf(membersIn(deployment, servers).filter((member) => !isUp(member)));
