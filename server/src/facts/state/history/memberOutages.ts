import { instant } from '../../../log/instant.ts';
import type { Cluster } from '../../cluster.ts';
import type { ServerOutage } from '../outages/outages.ts';
import { handoverOf, removalDuring, wasRemoved } from '../roles/reconfigurations.ts';

/**
 * Drops the outages that a reconfiguration causes by design: a removed server stops, and the others reconnect
 * within syncLimit. If a server is removed while it is unavailable, its outage ends at the removal.
 */
export const whileMember = <Outage extends ServerOutage>(
  outages: readonly Outage[],
  cluster: Cluster,
): Outage[] =>
  outages.flatMap((outage) => {
    const { isOpen, isEndUnknown } = outage;
    const closed: Outage & { isOpen?: true; isEndUnknown?: true } = { ...outage };
    delete closed.isOpen;
    delete closed.isEndUnknown;
    const isShort = !isOpen && !isEndUnknown && outage.to - outage.from < outage.server.timeoutMs;
    if (isShort && !outage.pause && handoverOf(outage, cluster)) return [];
    const removal = removalDuring(outage, cluster);
    if (!removal) {
      const removedAt = cluster.memberSpans?.get(outage.server.myid)?.to ?? Infinity;
      if (!isOpen || removedAt === Infinity) return outage;
      return { ...closed, to: instant(Math.max(outage.from, removedAt)), removal: 'static' };
    }
    return wasRemoved(outage, cluster) ? [] : { ...closed, to: removal.at, removal };
  });

export const endsWithRemoval = (outage: ServerOutage): boolean => 'removal' in outage;
