import { t } from '#translate';
import { messagesOf } from '../../facts/messages/messages.ts';
import { countExpired } from '../../facts/sessions/expiries.ts';
import { hasTransactions } from '../../facts/storage/writes.ts';
import { disruptionsOf } from '../../incidents/disruptions.ts';
import { ephemeralOverlapText } from '../../incidents/ephemeralOverlap.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { asContext, asStatements } from '../../incidents/statements.ts';
import { instant } from '../../log/instant.ts';
import type { Incident } from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { SessionCatalogue } from '../../workspace/sessions/sessionCatalogue.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { parseSessionId } from '../../zookeeper/ids.ts';
import { affectedClientsTexts, withAffectedClients } from './affectedClients.ts';
import { isSmallEnoughToAnalyse, sessionRecordsOf } from './disruptions.ts';

/** Transaction logs are searched for this many expired sessions in each of this many latest incidents. */
const MAX_SESSIONS = 20;
const MAX_INCIDENTS = 20;
/** A session may expire this long after the end of an incident. */
const LATE_EXPIRY_MS = 2_000;

/**
 * Adds each incident's impact on clients: expired sessions, the applications that were affected, and an
 * ephemeral znode that two clients held at once.
 */
export async function withClientImpact(
  listed: readonly Incident[],
  snapshot: Snapshot,
  clusterIncidents: ClusterIncidents,
  control: TaskControl,
): Promise<Incident[]> {
  const { cluster } = clusterIncidents;
  const incidents = await withAffectedClients(
    await mapConcurrently(listed, 1, (incident) => withOwnExpiries(incident, clusterIncidents)),
    snapshot,
    clusterIncidents,
    control,
  );
  const candidates = incidents.filter(
    ({ sessionsExpired, from, to }) =>
      sessionsExpired > 0 && hasTransactions({ from: instant(from), to: instant(to) }, cluster),
  );
  const searched = new Set(isSmallEnoughToAnalyse(snapshot) ? candidates.slice(-MAX_INCIDENTS) : []);
  for (const incident of candidates)
    if (!searched.has(incident)) cluster.omissions.add(uncheckedNote(), incident);
  const expired = new Map(
    await mapConcurrently(
      [...searched],
      1,
      async (incident) => [incident, await expiredIn(incident, clusterIncidents)] as const,
    ),
  );
  const ids = [...expired.values()].flat();
  const catalogue = ids.length > 0 ? await snapshot.sessions.about(ids, control) : undefined;
  return mapConcurrently(incidents, 1, async (incident) => {
    const { sessionsExpired, kind } = incident;
    const clientImpact = [
      sessionsExpired > 0 && kind !== 'sessions-expired' ? expiredSessionsText([incident]) : undefined,
      ...affectedClientsTexts([incident]),
      ...(incident.clientImpact ?? []),
      searched.has(incident)
        ? await describeDoubleOwnership(incident, expired.get(incident) ?? [], catalogue, clusterIncidents)
        : undefined,
    ].filter((sentence) => sentence !== undefined);
    if (clientImpact.length === 0) return incident;
    const statements = [...incident.statements, ...asContext(asStatements('impact', ...clientImpact))];
    return { ...incident, statements, clientImpact };
  });
}

/** Counts an expired session only under the last incident that had begun by then. */
async function withOwnExpiries(
  incident: Incident,
  { serverIncidents, cluster }: ClusterIncidents,
): Promise<Incident> {
  const { from, to, sessionsExpired, outages } = incident;
  if (sessionsExpired === 0 || outages.length === 0) return incident;
  const later = serverIncidents.filter((other) => from < other.from && other.from < to);
  if (later.length === 0) return incident;
  const { count } = await countExpired(cluster, [{ from: instant(from), to: instant(to) }], later);
  return { ...incident, sessionsExpired: Math.min(count, sessionsExpired) };
}

const uncheckedNote = (): string =>
  t('Not every expired session was checked for an ephemeral znode that two clients held at once.');

/** Lists some sessions that expired in an incident. The table has one line for each second with expiries. */
async function expiredIn({ from, to }: Incident, { cluster }: ClusterIncidents): Promise<bigint[]> {
  const span = { from: instant(from), to: instant(to + LATE_EXPIRY_MS) };
  const lines = await mapConcurrently(cluster.servers, 1, (server) =>
    messagesOf(server, ['session-expired'], span),
  );
  return lines
    .flat()
    .slice(0, MAX_SESSIONS)
    .flatMap(({ fields }) => parseSessionId(String(fields['sessionId'])) ?? []);
}

/** Describes the first znode that two clients held because a session expired in an incident. */
async function describeDoubleOwnership(
  { from, to, sessionsExpired }: Incident,
  checked: readonly bigint[],
  catalogue: SessionCatalogue | undefined,
  clusterIncidents: ClusterIncidents,
): Promise<string | undefined> {
  const { cluster } = clusterIncidents;
  for (const id of checked) {
    const [owner] = (cluster.ensemble.clients ?? []).flatMap((client) =>
      client.sessions.filter((session) => session.id === id).map((session) => ({ client, session })),
    );
    const disruptions = await disruptionsOf(sessionRecordsOf(id, catalogue, owner), clusterIncidents);
    const expiry = disruptions.find(({ outcome }) => outcome === 'expired');
    const text = expiry && (await ephemeralOverlapText(expiry, cluster));
    if (text) return text;
  }
  if (sessionsExpired > checked.length) cluster.omissions.add(uncheckedNote(), { from, to });
  return undefined;
}

/** Says how many sessions expired during the given incidents. */
export function expiredSessionsText(incidents: readonly Incident[]): string {
  const count = incidents.reduce((sum, { sessionsExpired }) => sum + sessionsExpired, 0);
  if (incidents.some(({ sessionsExpiredAtLeast }) => sessionsExpiredAtLeast))
    return t('Meanwhile, {0} or more client sessions expired.', count);
  return count === 1
    ? t('Meanwhile, 1 client session expired.')
    : t('Meanwhile, {0} client sessions expired.', count);
}
