// A healthy server may log nothing for days, so its last record does not date the end of its process.
import { t } from '#translate';
import { countBelow } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { parseEndpoint } from '../../log/endpoint.ts';
import { type Instant, instant, type Interval, shift, stamp } from '../../log/instant.ts';
import type { ClientLog } from '../../workspace/clients/clientLog.ts';
import type { ClientEvent } from '../../workspace/clients/clientSessions.ts';
import type { Ensemble, Member } from '../../workspace/nodes/ensemble.ts';
import { jvmRunOf } from '../../workspace/nodes/jvmRuns.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { isServing, periodAt, type Server, troublesBetween } from '../cluster.ts';
import { isLoopback } from '../peers/addresses.ts';
import { failuresIn } from '../state/outages/outages.ts';
import { lastPeriod, periodsInRole } from '../state/roles/periods.ts';
import { endInGcLog, STARTUP_MS } from './processEnd.ts';
import { withUnloggedRuns } from './unloggedRuns.ts';

/** When a process was last seen alive, and first seen dead. */
interface Sightings {
  readonly alive: Instant;
  readonly dead: Instant;
  readonly note?: string;
}

/** A client tries each of its servers again within this time after it lost a connection, in ms. */
const CLIENT_RETRY_MS = 10_000;

const isStop = ({ role, isFailure }: RolePeriod): boolean => role === 'down' && !isFailure;

/** Narrows each time in which a server's log shows no process, using its GC logs and its clients. */
export async function withLastSightings(
  server: Server,
  servers: readonly Server[],
  ensemble: Ensemble,
): Promise<Server> {
  const member = ensemble.memberOf(server.logs[0]?.log.uri ?? '');
  if (!member || !server.periods.some(isStop)) return server;
  const isStandalone = server.myid === undefined && periodsInRole(server, 'standalone').length > 0;
  const events = (ensemble.clients ?? [])
    .flatMap((client) => contactsOf(client, server, member, ensemble))
    .sort((a, b) => a.at - b.at);
  const times = events.map(({ at }) => at);
  const eventsIn = (from: Instant, to: Instant): ClientEvent[] =>
    events.slice(countBelow(times, from), countBelow(times, to));
  const lives = await jvmLivesOf(server.gcLogs);
  const periods: RolePeriod[] = [];
  for (let period of server.periods) {
    const before = periods.at(-1);
    if (!before || !isStop(period)) {
      periods.push(period);
      continue;
    }
    if (period.startsAtLastRecord && !mayHaveHung(period, before, server, servers)) {
      const byJvm = await seenByJvm(period, before, server);
      const { alive, dead, note } = seenByClients(eventsIn(byJvm.alive, byJvm.dead), byJvm);
      periods[periods.length - 1] = { ...before, to: alive };
      period = { ...period, from: alive, downBy: dead, silentSince: period.from, ...(note && { note }) };
    }
    const sessions = eventsIn(period.from, period.to).flatMap(({ kind, at }) =>
      kind === 'established' ? at : [],
    );
    periods.push(...withUnloggedRuns(period, lives, sessions, isStandalone));
  }
  return { ...server, periods };
}

/**
 * Moves the unlogged ends of servers that went down together to the first one whose time is known. That server
 * had not lost the others until then. `withDeathTimes` gave them all the same `silentSince`.
 */
export function withSharedEnds(servers: readonly Server[]): Server[] {
  const quietEnds = servers.flatMap(({ periods }) =>
    periods.filter(({ downBy }, index) => {
      const before = periods[index - 1];
      return downBy !== undefined && before !== undefined && isServing(before);
    }),
  );
  const moved = new Map<RolePeriod | undefined, Instant>();
  for (const together of Map.groupBy(quietEnds, ({ silentSince }) => silentSince).values()) {
    const at = Math.min(...together.flatMap(({ from, downBy }) => (downBy === from ? from : [])));
    for (const end of together) if (end.from < at && at < (end.downBy ?? at)) moved.set(end, instant(at));
  }
  if (moved.size === 0) return [...servers];
  return servers.map((server) => ({
    ...server,
    periods: server.periods.map((period, index) => ({
      ...period,
      from: moved.get(period) ?? period.from,
      to: moved.get(server.periods[index + 1]) ?? period.to,
    })),
  }));
}

/** Whether a process may have outlived its service: it logged a failure, or a peer timed out meanwhile. */
const mayHaveHung = (
  down: RolePeriod,
  before: RolePeriod,
  server: Server,
  servers: readonly Server[],
): boolean =>
  (!before.hasSecondStart &&
    failuresIn(server, { from: shift(down.from, -server.timeoutMs), to: down.from }).length > 0) ||
  servers.some((peer) => troublesBetween(peer, down).some(({ category }) => category.endsWith('-silence')));

/** For each GC log, the time from the start of its JVM to its last line. */
export const jvmLivesOf = cached(async (gcLogs: Server['gcLogs']): Promise<Interval[]> => {
  const lives: Interval[] = [];
  for (const { log, clock } of gcLogs) {
    if (log.dialect.timeBase !== 'local' && log.dialect.timeBase !== 'utc') continue;
    const run = await jvmRunOf(log).catch(() => undefined);
    if (run?.startedAt !== undefined)
      lives.push({ from: clock.toInstant(stamp(run.startedAt)), to: clock.toInstant(stamp(run.to)) });
  }
  return lives;
});

async function seenByJvm(down: RolePeriod, before: RolePeriod, server: Server): Promise<Sightings> {
  const exit = await endInGcLog(server, before, down).catch(() => undefined);
  if (typeof exit === 'object')
    return { alive: exit.at, dead: exit.at, note: t('stopped: the GC log shows a clean JVM shutdown') };
  const start = lastPeriod(server, 'starting', down.from)?.from ?? -Infinity;
  let alive = down.from;
  for (const { from, to } of await jvmLivesOf(server.gcLogs))
    if (start - STARTUP_MS <= from && from < down.from && alive < to && to < down.to) alive = to;
  return { alive, dead: down.to };
}

/** A client pings, so its server lived until the connection closed. A refusal shows that it was gone. */
function seenByClients(events: readonly ClientEvent[], known: Sightings): Sightings {
  let last: ClientEvent | undefined;
  for (const event of events) {
    if (event.kind !== 'connection-refused') last = event;
    else if (last?.kind === 'connection-closed' && event.at - last.at <= CLIENT_RETRY_MS)
      return {
        alive: last.at,
        dead: last.at,
        note: t(
          'killed, stopped or crashed (a client lost its connection at this time, and was then refused)',
        ),
      };
    // A client may be refused at one address of a host, and connect at the next.
    else if (
      !events.some(
        ({ kind, at }) => kind === 'established' && at >= event.at && at - event.at <= CLIENT_RETRY_MS,
      )
    )
      return { alive: last?.at ?? known.alive, dead: event.at };
  }
  return { ...known, alive: last?.at ?? known.alive };
}

/** The events of a client that show whether a server's process ran. Empty unless their clocks agree. */
function contactsOf(
  client: ClientLog,
  server: Server,
  { node }: Member,
  { addresses, members }: Ensemble,
): ClientEvent[] {
  const isBeside = node.logs.some(({ uri }) => folderOf(uri) === folderOf(client.log.uri));
  const portOf = (address: string): string => address.slice(address.lastIndexOf(':') + 1);
  const ports = node.facts.flatMap(({ trait, value }) => (trait === 'client' ? portOf(value) : []));
  const contacts = client.events.filter(
    ({ kind, wasConnected, failure, server: address = '' }) =>
      (kind === 'established' ||
        (kind === 'connection-refused' && failure === 'refused') ||
        (wasConnected && (kind === 'closed' || kind === 'connection-closed'))) &&
      ports.includes(portOf(address)),
  );
  // A standalone server may log neither its address nor a new session, so nothing aligns its clients.
  const isOnlyServer = members.length === 1 && periodsInRole(server, 'standalone').length > 0;
  if (isOnlyServer && !client.clock.doubt && fitsRuns(contacts, server)) return contacts;
  if (!client.isAligned && !isBeside) return [];
  return contacts.filter(
    ({ server: address = '' }) =>
      (members.length === 1 && isBeside && isLoopback(parseEndpoint(address)?.host)) ||
      (node.myid !== undefined && addresses.serverAt(address)?.myid === node.myid),
  );
}

/** Whether a client used one server, was refused only while this one was down, and got back only after its start. */
function fitsRuns(contacts: readonly ClientEvent[], server: Server): boolean {
  const addresses = new Set(contacts.flatMap((event) => (event.kind === 'established' ? event.server : [])));
  let refusedIn: RolePeriod | undefined;
  for (const { kind, at, server: address } of contacts) {
    const period = periodAt(server, at);
    if (!period || !addresses.has(address)) continue;
    if (kind === 'established' && period === refusedIn && period.role === 'down') return false;
    if (kind !== 'connection-refused') continue;
    if (period.role === 'standalone' && at - period.from > CLIENT_RETRY_MS) return false;
    refusedIn = period;
  }
  return addresses.size === 1;
}

const folderOf = (uri: string): string => uri.slice(0, uri.lastIndexOf('/'));
