import { parseVersion, type Version } from '../../cluster/version.ts';
import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/listsBy.ts';
import type { Cluster, Server } from '../cluster.ts';
import { isVersion, lastFullBanner, runAt } from './banners.ts';

/**
 * The ZooKeeper version that a server ran at an instant, by default when its logs end. Undefined if they do not show it. Before 3.6, a start that
 * fails logs no version, and that of the run before it counts.
 */
export async function versionOf(
  server: Server,
  cluster: Cluster,
  at?: Instant,
): Promise<Version | undefined> {
  const versionLine = (await lastFullBanner(server, at)).findLast(isVersion);
  if (versionLine) return parseVersion(String(versionLine.fields['version']));
  const facts = cluster.ensemble.roster.nodes.find(({ name }) => name === server.node)?.facts ?? [];
  const versionFacts = facts.filter(({ trait, serverId }) => trait === 'ZooKeeper' && serverId === undefined);
  // A banner after a restart does not show what ran before it.
  const isLastRun = runAt(server, at) === runAt(server, undefined);
  return isLastRun
    ? parseVersion(only([...new Set(versionFacts.map(({ value }) => value))]) ?? '')
    : undefined;
}
