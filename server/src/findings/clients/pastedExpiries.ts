import type { Cluster } from '../../facts/cluster.ts';
import { type ExcerptRecord, excerptsOf } from '../../facts/excerpts/excerptRecords.ts';
import { shortExcerpts } from '../../facts/excerpts/shortExcerpts.ts';
import type { MessageKind } from '../../facts/messages/messages.ts';
import { clientsOf } from '../../facts/sessions/clientLogs.ts';
import type { Disruption } from '../../facts/sessions/disruption.ts';
import { sessionIdOf } from '../../facts/sessions/expiries.ts';
import { fileOf } from '../../files/partAt.ts';
import { disruptionsOf } from '../../incidents/disruptions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { isWarning } from '../../log/record.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { sessionRecordsOf } from './disruptions.ts';

/**
 * Finds the expiries in a paste that only a server logged. In whole logs they are routine, but someone who pastes
 * them asks about them.
 */
export async function pastedExpiries(
  snapshot: Snapshot,
  incidents: ClusterIncidents,
  control: TaskControl,
): Promise<Disruption[]> {
  const ids = await expiredInPaste(incidents.cluster);
  if (ids.length === 0) return [];
  const catalogue = await snapshot.sessions.all({ readAll: true, ...control });
  const all = await mapConcurrently(ids, 1, (id) =>
    disruptionsOf(sessionRecordsOf(id, catalogue), incidents),
  );
  return all.flat().filter(({ outcome }) => outcome === 'expired');
}

/** What a server logs about a client that goes away. */
const CLIENT_KINDS: ReadonlySet<string | undefined> = new Set<MessageKind>([
  'client-hung-up',
  'client-disconnected',
  'client-connection-failed',
]);

async function expiredInPaste(cluster: Cluster): Promise<bigint[]> {
  const files = new Set(cluster.logs.map(({ log }) => fileOf(log.uri)));
  if (files.size !== 1 || shortExcerpts(cluster).length === 0 || clientsOf(cluster).length > 0) return [];
  const records = (await excerptsOf(cluster)).flatMap((excerpt) => excerpt.records);
  const expiries = records.filter(({ kind }) => kind === 'session-expired');
  // Any other warning may be the cause, and is explained first.
  const isOtherWarning = (record: ExcerptRecord): boolean =>
    isWarning(record) && !expiries.includes(record) && !CLIENT_KINDS.has(record.kind);
  if (records.some(isOtherWarning)) return [];
  return [...new Set(expiries.flatMap((record) => sessionIdOf(record) ?? []))];
}
