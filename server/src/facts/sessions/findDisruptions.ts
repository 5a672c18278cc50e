import { instant, type Interval, shift } from '../../log/instant.ts';
import type { SessionStepKind } from '../../log/session.ts';
import { CLOCK_TOLERANCE_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { SessionOutcome } from '../../protocol/session.ts';
import type { Member } from '../../workspace/nodes/ensemble.ts';
import type { LifeStep } from '../../workspace/sessions/sessionLife.ts';
import type { Cluster, Server } from '../cluster.ts';
import { CLEANUP_MS, findClientEnds } from '../ends/clientEnds.ts';
import { resetBefore } from './aftermath.ts';
import type { ClientEvent, ClientLog, ClientSession } from './clientLogs.ts';
import { type Disruption, type KnownOutage, READ_TIMEOUT_SHARE, refusalOf, TICK_MS } from './disruption.ts';
import { type Episode, episodesOf, MAX_FAILURE_GAP_MS, silenceBefore } from './episodes.ts';
import { noticesBetween } from './eventsBetween.ts';
import { oversizedRequests } from './serverLines.ts';

/** Everything that the logs record about one session. */
export interface SessionRecords {
  readonly id: bigint | undefined;
  /** The events that the servers logged for it. */
  readonly life: readonly LifeStep[];
  /** The server that created it. */
  readonly creator: Member | undefined;
  readonly client?: ClientLog;
  readonly session?: ClientSession;
}

const EXPIRIES: ReadonlySet<SessionStepKind> = new Set(['expired', 'expiry-committed']);
const CLOSES: ReadonlySet<SessionStepKind> = new Set(['closing', 'close-committed', 'ended']);

export const negotiatedTimeout = ({ life, session }: SessionRecords): number | undefined =>
  session?.negotiatedMs ?? life.findLast((step) => step.timeoutMs)?.timeoutMs;

/** A session, and what is known of its ensemble. */
interface SessionContext {
  readonly records: SessionRecords;
  readonly cluster: Cluster;
  readonly outages: readonly KnownOutage[];
  readonly timeoutMs: number | undefined;
  readonly tickMs: number;
}

/** Finds the disruptions of a session from the client's and the servers' lines, in time order. */
export async function findDisruptions(
  records: SessionRecords,
  cluster: Cluster,
  outages: readonly KnownOutage[],
): Promise<Disruption[]> {
  const { id, life, client, session } = records;
  // A leader pings twice in each tick.
  const tickMs = 2 * Math.max(0, ...cluster.servers.map(({ pingMs }) => pingMs)) || TICK_MS;
  const context = { records, cluster, outages, timeoutMs: negotiatedTimeout(records), tickMs };
  const expiry = life.find(({ kind, doubt }) => EXPIRIES.has(kind) && !doubt);
  const close = findClose(life);
  const episodes = (session ? episodesOf(session) : []).map((episode) =>
    !episode.isOver && expiry && isOutlived(context, episode, expiry)
      ? { ...episode, isOver: true }
      : episode,
  );
  const openEpisode = episodes.at(-1)?.isOver === false ? episodes.pop() : undefined;
  const disruptions = episodes.map((episode) => {
    const outcome = episode.isOver ? 'survived' : (outcomeOf(episode, records, tickMs) ?? 'refused');
    return disruptionOf(context, episode, outcome, episode.events);
  });
  const drops = client || id === undefined ? undefined : await oversizedRequests(id, cluster);
  if (drops && life.some((step) => step.at > drops.from && (step.kind === 'moved' || step === close)))
    disruptions.push(disruptionOf(context, drops, 'survived', []));
  if (expiry)
    return [...disruptions, await withClientEnd(disruptionUntil(context, expiry, openEpisode), cluster)];
  return [...disruptions, ...(await lastWithoutExpiry(context, openEpisode, close))];
}

function disruptionOf(
  { records, cluster, outages, timeoutMs, tickMs }: SessionContext,
  span: Interval,
  outcome: SessionOutcome,
  events: Episode['events'],
  end?: LifeStep,
): Disruption {
  const { id, life, client, session } = records;
  return {
    from: span.from,
    to: span.to,
    id,
    outcome,
    timeoutMs,
    requestedMs: session?.requestedMs,
    tickMs,
    client,
    startedAt: session?.events[0]?.at,
    events,
    life,
    end,
    server: events[0] ? serverOfEvent(events[0], cluster) : serverBefore(span, records, cluster),
    outages: outages.filter(
      ({ from, to }) => from <= span.to + CLOCK_TOLERANCE_MS && to >= span.from - 2 * CLOCK_TOLERANCE_MS,
    ),
  };
}

/** Finds the client's close. Servers also log one when they expire a session, so no expiry may have caused it. */
function findClose(life: SessionRecords['life']): LifeStep | undefined {
  if (life.some(({ kind, doubt }) => /expir|by-server/.test(kind) && !doubt?.isCertain)) return undefined;
  return life.find(({ kind, doubt }) => CLOSES.has(kind) && !doubt);
}

/** The servers must have heard from a client again if they kept its session long after its last failure. */
const isOutlived = (
  { records, outages, timeoutMs, tickMs }: SessionContext,
  episode: Episode,
  expiry: LifeStep,
): boolean =>
  timeoutMs !== undefined &&
  expiry.at - timeoutMs - episode.to > MAX_FAILURE_GAP_MS &&
  outcomeOf(episode, records, tickMs) !== 'expired' &&
  !outages.some(({ from, to }) => from <= expiry.at && to >= episode.to + MAX_FAILURE_GAP_MS);

/** Returns the disruption that ended in an expiry, from the last contact until the client learned of it. */
function disruptionUntil(
  context: SessionContext,
  expiry: LifeStep,
  openEpisode: Episode | undefined,
): Disruption {
  const { records, cluster, timeoutMs = 0 } = context;
  const lastHeard = shift(expiry.at, -timeoutMs);
  const noticedAt = openEpisode?.to ?? refusalOf({ life: records.life, end: expiry })?.at ?? expiry.at;
  const before = openEpisode ? undefined : resetBefore(expiry.at, timeoutMs, cluster);
  const reset = before && !hasConnectedSince(before.at, records) ? before : undefined;
  const from = instant(Math.min(openEpisode?.from ?? reset?.at ?? lastHeard, lastHeard));
  const span = { from, to: instant(Math.max(noticedAt, expiry.at)) };
  return { ...disruptionOf(context, span, 'expired', openEpisode?.events ?? [], expiry), reset };
}

/** Returns how a session ended if no server logged its expiry: its last failures, its close, or both. */
async function lastWithoutExpiry(
  context: SessionContext,
  openEpisode: Episode | undefined,
  close: LifeStep | undefined,
): Promise<Disruption[]> {
  const { records, cluster, tickMs } = context;
  const disruptions: Disruption[] = [];
  const outcome =
    openEpisode &&
    (outcomeOf(openEpisode, records, tickMs) ??
      (!close && isUnintended(openEpisode) ? 'refused' : undefined));
  if (openEpisode && outcome)
    disruptions.push(
      await withClientEnd(disruptionOf(context, openEpisode, outcome, openEpisode.events), cluster),
    );
  const closedEvent = records.session?.events.find(({ kind }) => kind === 'closed');
  const closedAt = close?.at ?? (outcome ? undefined : closedEvent?.at);
  if (closedAt === undefined) return disruptions;
  const span = { from: closedAt, to: closedAt };
  return [...disruptions, disruptionOf(context, span, 'closed', closedEvent ? [closedEvent] : [], close)];
}

const hasConnectedSince = (since: number, { life, session }: SessionRecords): boolean =>
  [...life, ...(session?.events ?? [])].some(
    ({ kind, at }) => at >= since && /^(?:created|established|moved|creation-committed)$/.test(kind),
  );

/** Adds the end of the client's process, if that came with its last lines about the disruption. */
async function withClientEnd(disruption: Disruption, cluster: Cluster): Promise<Disruption> {
  const { client, events } = disruption;
  const first = events[0];
  const last = events.at(-1);
  if (!client || !first || !last) return disruption;
  const span = { since: first.at, from: last.at, to: shift(last.at, CLEANUP_MS) };
  return { ...disruption, clientEnd: (await findClientEnds(client, span, cluster))[0] };
}

/**
 * Returns how a period without a connection ended, judging by the client's log alone. Undefined if that shows
 * only a closed socket, which a clean close logs too.
 */
function outcomeOf(episode: Episode, records: SessionRecords, tickMs: number): SessionOutcome | undefined {
  const { events } = episode;
  const timeoutMs = negotiatedTimeout(records);
  const has = (...kinds: ClientEvent['kind'][]): boolean => events.some(({ kind }) => kinds.includes(kind));
  const [loss] = events as [ClientEvent];
  // Curator also resets a client that never had a session.
  const hadSession = !loss.isSessionless || loss.session !== undefined;
  if (hasExpired(episode, records.client) || (has('expiry-injected') && hadSession)) return 'expired';
  if (timeoutMs && silenceBefore(loss, timeoutMs) > 2 * timeoutMs + tickMs) return 'expired';
  if (loss.kind === 'connection-closed' && events.every((event) => event === loss || event.kind === 'closed'))
    return undefined;
  return has('closed') &&
    !has('auth-failed') &&
    !has('connection-refused', 'connect-timeout') &&
    loss.kind === 'read-timeout'
    ? 'closed'
    : 'refused';
}

/**
 * Whether a client learned of an expiry. LOST alone does not show one: Curator 2 also logs it when it runs out of
 * retries, and Pulsar gives up before the servers do.
 */
function hasExpired({ events, from, to }: Episode, client: ClientLog | undefined): boolean {
  const expiries = events.filter(({ kind }) => kind === 'expired');
  if (expiries.length === 0) return false;
  if (expiries.some(({ state }) => !state)) return true;
  return noticesBetween(client, from, to + SAME_EVENT_MS).some(({ code }) => code === 'SessionExpired');
}

/**
 * Whether a socket was closed against the client's will. Go and kazoo log an orderly close with the same
 * message.
 */
const isUnintended = ({ events }: Episode): boolean =>
  events.every(
    ({ kind, library, wasConnected }) =>
      kind !== 'closed' && (!wasConnected || (library !== 'Go' && library !== 'kazoo')),
  );

/** The server that a client's line names. */
export function serverOfEvent({ server }: ClientEvent, cluster: Cluster): Server | undefined {
  const myid = server === undefined ? undefined : cluster.ensemble.addresses.serverAt(server)?.myid;
  return myid === undefined ? undefined : cluster.members.find((other) => other.myid === myid);
}

/** The server that last had the session before the client's read timeout, according to the servers' logs. */
function serverBefore({ from }: Interval, records: SessionRecords, cluster: Cluster): Server | undefined {
  const until = from + (1 - READ_TIMEOUT_SHARE) * (negotiatedTimeout(records) ?? 0);
  const member =
    records.life.findLast(({ kind, at }) => (kind === 'moved' || kind === 'established') && at <= until)
      ?.member ?? records.creator;
  return cluster.servers.find(({ logs }) => logs.some(({ log }) => member?.node.logs.includes(log)));
}
