import { parseVersion, type Version } from '../../zookeeper/version.ts';
import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { Cluster, Server } from '../cluster.ts';
import { isVersion, lastFullBanner, runAt } from './banners.ts';

/**
 * Returns the ZooKeeper version that a server ran at an instant, by default when its logs end. Undefined if
 * the logs do not show it. Before 3.6, a failed start logs no version, so the version of an earlier run is
 * used.
 */
export const versionOf = async (
  server: Server,
  cluster: Cluster,
  at?: Instant,
): Promise<Version | undefined> => parseVersion(await versionTextOf(server, cluster, at));

/** Like {@link versionOf}, but as it was logged, with its suffix. Empty if unknown. */
export async function versionTextOf(server: Server, cluster: Cluster, at?: Instant): Promise<string> {
  const versionLine = (await lastFullBanner(server, at)).findLast(isVersion);
  if (versionLine) return String(versionLine.fields['version']);
  const facts = cluster.ensemble.roster.nodes.find(({ name }) => name === server.node)?.facts ?? [];
  const versionFacts = facts.filter(({ trait, serverId }) => trait === 'ZooKeeper' && serverId === undefined);
  // A version that was logged after a restart says nothing about earlier runs.
  const isLastRun = runAt(server, at) === runAt(server, undefined);
  return isLastRun ? (only([...new Set(versionFacts.map(({ value }) => value))]) ?? '') : '';
}
