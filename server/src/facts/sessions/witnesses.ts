import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { alreadyRead } from '../../files/passResults.ts';
import { cached } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { stampBefore } from '../../reading/records/nearbyHeaders.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster } from '../cluster.ts';
import { type ClientEvent, type ClientLog, clientsOf, isUnnamedClient } from './clientLogs.ts';
import { type Episode, episodesOf, FAILURES, MAX_FAILURE_GAP_MS } from './episodes.ts';
import { eventsBetween } from './eventsBetween.ts';

/** The time from when a client last heard from its server until it had a connection again, in any session. */
export interface Loss extends Span {
  readonly client: ClientLog;
  /** The line on which the client noticed. */
  readonly event: ClientEvent;
  /** True if the client's own lines explain it, as they do after a pause. */
  readonly isOwnFault: boolean;
  /** True if an attempt on another server failed too. */
  readonly isBeyondServer: boolean;
}

/** What the clients logged about their connections around a moment. */
export interface Witnesses {
  /** The nearest loss of each client that had one. */
  readonly lost: readonly Loss[];
  /** The clients whose logs would show a loss, and have none. */
  readonly others: readonly ClientLog[];
}

/** A loss counts if it is this close to the moment. */
export const WITNESS_MS = 30_000;
const [HALF_HOUR_MS, MAX_ZONE_MS] = [1_800_000, 14 * 3_600_000];

/** Counts the clients that lost their connection around a moment. Undefined if fewer than two logs cover it. */
export async function witnessesAt(moment: Span, cluster: Cluster): Promise<Witnesses | undefined> {
  const clients = clientsOf(cluster).filter(canWitness);
  if (clients.length < 2) return undefined;
  clients.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const nearestLosses = (span: Span): Loss[] =>
    clients.flatMap((client) =>
      lossesOf(client)
        .filter((loss) => distance(loss, span) <= WITNESS_MS)
        .sort((a, b) => distance(a, moment) - distance(b, moment))
        .slice(0, 1),
    );
  const near = nearestLosses(moment);
  const [nearest] = near.toSorted((a, b) => distance(a, moment) - distance(b, moment));
  // A client that fell with the nearest one counts as lost, even if it was back sooner.
  const lost = clients.flatMap(
    (client) =>
      lossesOf(client).find(
        (loss) => nearest && (client === nearest.client ? loss === nearest : areTogether([loss, nearest])),
      ) ??
      near.find((loss) => loss.client === client) ??
      [],
  );
  const span = nearest ? { from: nearest.event.at, to: nearest.event.at } : moment;
  const lostClients = new Set(lost.map(({ client }) => client));
  const others: ClientLog[] = [];
  for (const client of clients) {
    if (lostClients.has(client) || !wasConnectedIn(span, client) || (nearest && mayShare(nearest, client)))
      continue;
    const { from, to } = await coverageOf(client);
    if (from <= span.from && span.to <= to + 1) others.push(client);
  }
  return lost.length + others.length > 1 ? { lost, others } : undefined;
}

/** Whether other clients kept their connections while one lost its own. */
export const isOnlyLoss = async ({ at }: ClientEvent, cluster: Cluster): Promise<boolean> =>
  (await witnessesAt({ from: at, to: at }, cluster))?.lost.length === 1;

/** Excerpts may be of one client, and leave lines out. */
export const canWitness = (client: ClientLog): boolean =>
  client.library !== undefined && !client.log.quoted && !isUnnamedClient(client);

const distance = (a: Span, b: Span): number => Math.max(0, a.from - b.to, b.from - a.to);

/** Whether one fault can have begun all these losses: after each client's last contact, and before it noticed. */
export const areTogether = (losses: readonly Loss[]): boolean =>
  losses.every(({ event, isOwnFault }) => event.wasConnected && !isOwnFault) &&
  Math.max(...losses.map(({ from }) => from)) <=
    Math.min(...losses.map(({ event }) => event.at)) + CLOCK_TOLERANCE_MS;

/** Returns the lost connections of a client, in time order. Those of its sessions that overlap are one. */
export const lossesOf = cached((client: ClientLog): Loss[] => {
  const episodes = client.sessions
    .flatMap((session) => episodesOf(session).map((episode) => ({ ...episode, session })))
    .filter((episode) => !mayBeClose(episode))
    .sort((a, b) => a.from - b.from);
  const losses: Loss[] = [];
  for (const { from, to, events, session } of episodes) {
    const [event, last] = [events[0] as ClientEvent, losses.at(-1)];
    const hadSession =
      event.wasConnected || (session.id !== undefined && !session.creation && !event.isSessionless);
    // After an expiry, the attempts for a new session may fail too.
    const continues =
      last &&
      (from < last.to ||
        (!hadSession &&
          from - last.to <= MAX_FAILURE_GAP_MS &&
          !eventsBetween(client, last.to, from).some(({ kind }) => kind === 'established')));
    if (continues) losses[losses.length - 1] = { ...last, to: Math.max(to, last.to) };
    else if (hadSession)
      losses.push({
        client,
        event,
        from,
        to,
        isOwnFault:
          event.kind === 'packet-too-large' ||
          event.kind === 'auth-failed' ||
          event.at - from > (session.negotiatedMs ?? WITNESS_MS),
        isBeyondServer: events.some(
          ({ kind, server }) => kind.startsWith('connect') && FAILURES.has(kind) && server !== event.server,
        ),
      });
  }
  return episodes.length > 0 ? losses : suspensionsOf(client);
});

/** Whether a closed socket may be the application's own doing. Go and kazoo log that as they log a failure. */
const mayBeClose = ({ events: [first, ...later] }: Episode): boolean =>
  first?.kind === 'connection-closed' &&
  later.every(({ kind }) => kind === 'closed') &&
  (later.length > 0 || first.library === 'Go' || first.library === 'kazoo');

/** Finds the losses in a log that has only Curator's states. */
function suspensionsOf(client: ClientLog): Loss[] {
  const states = client.events.filter(({ state }) => state && state !== 'LOST');
  return states.flatMap((event, index) => {
    const next = states[index + 1];
    const to = next?.state === 'RECONNECTED' ? next.at : event.at;
    return event.state === 'SUSPENDED'
      ? { client, event, from: event.at, to, isOwnFault: false, isBeyondServer: false }
      : [];
  });
}

/** Whether a client had a session in a span, and logged no trouble with its connection around it. */
function wasConnectedIn({ from, to }: Span, client: ClientLog): boolean {
  const hasSession = client.sessions.some(({ events, creation }) => {
    const first = events.find(({ kind, wasConnected }) => wasConnected || kind === 'established');
    const last = events.findLast(
      ({ kind }) => kind === 'established' || kind === 'closed' || kind.startsWith('expir'),
    );
    return (
      first && (!creation || first.at <= to) && (!last || last.kind === 'established' || last.at >= from)
    );
  });
  return (
    hasSession &&
    !eventsBetween(client, from - WITNESS_MS, to + WITNESS_MS).some(({ kind }) => FAILURES.has(kind)) &&
    !client.notices.some(
      ({ at, kind, code }) =>
        (kind === 'not-connected' || code === 'ConnectionLoss' || code === 'SessionExpired') &&
        from - WITNESS_MS <= at &&
        at <= to + WITNESS_MS,
    )
  );
}

/** Whether a client may have logged the same loss in a time zone that is not known. */
const mayShare = ({ event, client: loser }: Loss, client: ClientLog): boolean =>
  [loser, client].some(({ clock, isAligned }) => clock.zone.assumed && !isAligned) &&
  lossesOf(client).some((other) => {
    const ms = Math.abs(other.event.at - event.at) + CLOCK_TOLERANCE_MS;
    return ms <= MAX_ZONE_MS && ms % HALF_HOUR_MS <= 2 * CLOCK_TOLERANCE_MS;
  });

/** Finds the time in which a client's log would show a loss. An idle process may write only to its other logs. */
const coverageOf = cached(async (client: ClientLog): Promise<Span> => {
  const { span, mainFiles, otherLogs, gcLogs, droppedUntil } = client;
  const instantsOf = async (logs: readonly DatedLog[], read: typeof firstStampOf): Promise<number[]> =>
    (
      await mapConcurrently(logs, 1, async ({ log, clock }) => {
        const isDated = log.dialect.timeBase === 'local' || log.dialect.timeBase === 'utc';
        const stamp = isDated && !log.compressed ? await read(log).catch(() => undefined) : undefined;
        return stamp === undefined ? [] : clock.toInstant(stamp);
      })
    ).flat();
  // A large log may not have been searched.
  const isSearched = ({ log }: DatedLog): boolean => alreadyRead(log, 'clientLines') !== undefined;
  const starts = await instantsOf(mainFiles.filter(isSearched), firstStampOf);
  const ends = await instantsOf(mainFiles.every(isSearched) ? [...otherLogs, ...gcLogs] : [], (log) =>
    log.read((source) => stampBefore(source, log.dialect, source.size)),
  );
  return { from: droppedUntil ?? Math.min(span.from, ...starts), to: Math.max(span.to, ...ends) };
});
