import type { ZoneSource } from '../../log/clock.ts';
import type { Instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import type { Cluster } from '../cluster.ts';

/**
 * Returns the time zone in which answers are printed: that of most servers or, without their logs, of most clients.
 * Without those, it is the one that most GC logs state. The first wins a tie.
 */
export function zoneOfAnswers({
  members,
  clocks,
  clients = [],
  roster,
}: Pick<Ensemble, 'members' | 'clocks' | 'clients'> & Partial<Pick<Ensemble, 'roster'>>):
  | ZoneSource
  | undefined {
  const ofServers = members.flatMap(
    ({ node }) => clocks.get(node.logs.find(({ dialect }) => dialect.catalogue)?.uri ?? '')?.zone ?? [],
  );
  const ofClients = clients.map(({ clock }) => clock.zone);
  const gcLogs = [...members.flatMap(({ node }) => node.logs), ...(roster?.unassignedLogs ?? [])].filter(
    ({ dialect }) => dialect.hasPauses && dialect.writtenOffset !== undefined,
  );
  const ofGcLogs = gcLogs.flatMap(({ uri }) => clocks.get(uri)?.zone ?? []);
  const zones = [ofServers, ofClients].find(({ length }) => length > 0) ?? ofGcLogs;
  return [...Map.groupBy(zones, ({ name }) => name).values()].sort((a, b) => b.length - a.length)[0]?.[0];
}

export const formatAnswerTime = (at: Instant, { ensemble }: Cluster): string =>
  formatMoment(at, zoneOfAnswers(ensemble)?.name ?? 'UTC');
