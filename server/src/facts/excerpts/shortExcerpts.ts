import { blockAt } from '../../files/blockCache.ts';
import { isFromExcerpts, type LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import type { LogRecord } from '../../log/record.ts';
import { type Cluster, isServing, type Server } from '../cluster.ts';
import { ALL_TIME, type Message, type MessageKind, messagesOf } from '../messages/messages.ts';
import { MAX_EVENT_MS } from '../state/history/logCoverage.ts';

/** The largest size of one server's logs that counts as a pasted excerpt. */
export const MAX_EXCERPT_BYTES = 64 << 10;

/**
 * Whether a server's logs show it starting and becoming available. Its roles then show what each error led
 * to.
 */
const showsWholeStart = ({ periods }: Server): boolean =>
  periods.some(
    (period, index) => isServing(period) && periods.slice(0, index).some(({ role }) => role === 'starting'),
  );

const isShort = (server: Server): boolean =>
  server.logs.some(({ log }) => isFromExcerpts(log)) ||
  (server.logs.reduce((sum, { log }) => sum + (log.quoted ? 0 : log.size), 0) <= MAX_EXCERPT_BYTES &&
    !showsWholeStart(server));

/**
 * Returns the servers with logs if all those logs are short excerpts, and otherwise none. In an excerpt, a
 * single line may represent many that were not copied.
 */
export function shortExcerpts({ servers }: Cluster): readonly Server[] {
  const withLogs = servers.filter(({ logs }) => logs.length > 0);
  return withLogs.every(isShort) ? withLogs : [];
}

/** How far in time a line can explain another one. Notes may describe several events, even of several ensembles. */
export const reachMsOf = cached(({ logs, otherLogs = [] }: Cluster): number =>
  [...logs, ...otherLogs].some(({ log }) => isFromExcerpts(log)) ? MAX_EVENT_MS : Infinity,
);

/** Whether any server has lines that are near enough to explain what happened at an instant. A harmless excerpt explains nothing. */
export function hasServerLinesNear(at: number, cluster: Cluster): boolean {
  return cluster.servers.some(
    ({ logs, coverage, troubles }) =>
      (coverage === 'complete' || troubles.length > 0) &&
      logs.some(({ log, clock }) => {
        const { first, last } = cluster.ensemble.roster.factsByLog.get(log.uri) ?? {};
        if (first === undefined || last === undefined) return true;
        return clock.toInstant(first) - MAX_EVENT_MS <= at && at <= clock.toInstant(last) + MAX_EVENT_MS;
      }),
  );
}

/** Reads every record of a short log. Empty if it cannot be read, which is reported elsewhere. */
export async function allRecords(log: LogFile): Promise<LogRecord[]> {
  try {
    const { count } = await log.timeIndex();
    const blocks = await Promise.all(Array.from({ length: count }, (_, index) => blockAt(log, index)));
    return blocks.flatMap((block) => block.records());
  } catch {
    return [];
  }
}

const JOINED: readonly MessageKind[] = [
  'serving-began',
  'session-established',
  'election-won',
  'election-decided',
];

/** Finds a server's messages of the given kinds after the last sign that it had joined the ensemble. */
export async function messagesSinceLastJoin(
  server: Server,
  kinds: readonly MessageKind[],
): Promise<Message[]> {
  const joinedAt = (await messagesOf(server, JOINED, ALL_TIME)).at(-1)?.at ?? -Infinity;
  return (await messagesOf(server, kinds, ALL_TIME)).filter(({ at }) => at > joinedAt);
}

/** The minimum length of a pause that counts. A shorter one delays requests, but ends no session or role. */
const HARMFUL_PAUSE_MS = 2_000;

/** Finds the longest pause that the pause monitor reports. `isGc` is set if a GC took at least half of it. */
export async function longestReportedPause(
  server: Server,
): Promise<(Message & { readonly ms: number; readonly isGc: boolean }) | undefined> {
  const pauses = (await messagesOf(server, ['jvm-paused'])).map((message) => {
    const ms = Number(message.fields['durationMs']);
    return { ...message, ms, isGc: Number(message.fields['gcMs']) >= ms / 2 };
  });
  return pauses.filter(({ ms }) => ms >= HARMFUL_PAUSE_MS).sort((a, b) => b.ms - a.ms)[0];
}
