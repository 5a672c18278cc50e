import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import { handoverOf, removalDuring, wasRemoved } from '../facts/roles/reconfigurations.ts';

/**
 * Drops the outages that a reconfiguration causes by design: a removed server stops, and the others reconnect
 * within syncLimit. If a server is removed while it is unavailable, its outage ends at the removal.
 */
export const withoutPlanned = (outages: readonly DiagnosedOutage[], cluster: Cluster): DiagnosedOutage[] =>
  outages.flatMap((outage) => {
    const { isOpen, isEndUnknown, ...closed } = outage;
    const isShort = !isOpen && !isEndUnknown && outage.to - outage.from < outage.server.timeoutMs;
    if (isShort && !outage.cause.pause && handoverOf(outage, cluster)) return [];
    const removal = removalDuring(outage, cluster);
    if (!removal) return outage;
    return wasRemoved(outage, cluster) ? [] : { ...closed, to: removal.at, removal };
  });

export const endsWithRemoval = (outage: DiagnosedOutage): boolean => 'removal' in outage;
