import type { Cluster, Server } from '../cluster.ts';
import { type ServerEntry, settingsOf } from '../setup/settings.ts';

/** The voters in a server's own zoo.cfg. */
export interface VoterList {
  readonly server: Server;
  readonly entries: readonly ServerEntry[];
  /** The sorted ids as text: `1, 2, 3`. */
  readonly ids: string;
}

/**
 * Finds the voters that each server is configured with. Dynamic configurations are left out: a removed server
 * keeps an old one.
 */
export const voterLists = (cluster: Cluster): VoterList[] =>
  cluster.servers.flatMap((server) => {
    const settings = settingsOf(server, cluster);
    const entries = settings?.servers.filter(({ isObserver }) => !isObserver) ?? [];
    const isDynamic = entries.some(({ uri }) => uri.includes('.dynamic'));
    const ids = [...new Set(entries.map(({ id }) => id))].sort((a, b) => a - b).join(', ');
    return settings?.isOwn && entries.length > 0 && !isDynamic ? { server, entries, ids } : [];
  });

/** Returns the first entry of a list whose server is missing from `other`, or else the list's first entry. */
export const firstExtra = ({ entries }: VoterList, other: VoterList): ServerEntry | undefined =>
  entries.find(({ id }) => !other.entries.some((entry) => entry.id === id)) ?? entries[0];

/**
 * Compares items that should be equal. Returns one with the most common value, and all that differ from it.
 */
export function findOutliers<Item>(
  items: readonly Item[],
  valueOf: (item: Item) => string,
): { readonly usual: Item | undefined; readonly outliers: Item[] } {
  const count = (item: Item): number => items.filter((other) => valueOf(other) === valueOf(item)).length;
  const [usual] = [...items].sort((a, b) => count(b) - count(a));
  return { usual, outliers: items.filter((item) => usual && valueOf(item) !== valueOf(usual)) };
}
