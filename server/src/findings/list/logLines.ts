import { t } from '#translate';
import type { Cluster, Server } from '../../facts/cluster.ts';
import { countedLines, type CountedLines } from '../../facts/messages/countedLines.ts';
import {
  COUNTED,
  countedId,
  type CountedLine,
  type CountedMessage,
  refusalsOf,
} from '../../facts/messages/countedMessages.ts';
import { formatNameList, formatServerList, serverName } from '../../facts/names.ts';
import { clientsOf } from '../../facts/sessions/clientLogs.ts';
import type { Span } from '../../log/instant.ts';
import type { LogExtent, LogLineCount } from '../../protocol/logLines.ts';
import { mapConcurrently } from '../../reading/promises.ts';

const MAX_NAMES = 3;

interface Tally {
  count: number;
  from: number;
  to: number;
  worst: CountedLine;
  readonly writers: Map<string | undefined, CountedLines['writer']>;
}

/** Counts the serious messages in a span. No rule takes part, so a wrong diagnosis cannot hide them. */
export const countLogLines = async (cluster: Cluster, span: Span): Promise<LogLineCount[]> =>
  (await mapConcurrently(COUNTED, 1, (message) => countMessage(message, cluster, span))).flat();

async function countMessage(message: CountedMessage, cluster: Cluster, span: Span): Promise<LogLineCount[]> {
  const tallies = new Map<string, Tally>();
  let isPartial = false;
  for await (const { writer, lines, unreadUntil } of countedLines(message, cluster)) {
    isPartial ||= unreadUntil !== undefined && unreadUntil >= span.from;
    for (const line of lines) {
      const { at, firstAt = at, count = 1, ms = 0, variant = '' } = line;
      if (at < span.from || firstAt > span.to) continue;
      const tally = tallies.get(variant) ?? {
        count: 0,
        from: firstAt,
        to: at,
        worst: line,
        writers: new Map(),
      };
      tallies.set(variant, tally);
      // Of merged lines at an end of the span, an unknown number lies outside.
      const isCut = firstAt < span.from || at > span.to;
      isPartial ||= isCut || line.hasMore === true;
      tally.count += isCut ? 1 : count;
      tally.from = Math.min(tally.from, firstAt);
      tally.to = Math.max(tally.to, at);
      if ((ms - (tally.worst.ms ?? 0) || at - tally.worst.at) >= 0) tally.worst = line;
      tally.writers.set(writer?.node, writer);
    }
  }
  return Array.from(tallies, ([variant, { worst, writers, ...counted }]): LogLineCount => ({
    id: countedId(message, variant),
    label: message.label(variant),
    ...counted,
    ...(isPartial && { atLeast: true }),
    ...(worst.ms !== undefined && { worstMs: worst.ms }),
    line: { uri: worst.uri, line: worst.line },
    loggedBy: writersText([...writers.values()]),
    ensemble: cluster.ensemble.name,
  })).sort((a, b) => b.count - a.count || a.from - b.from);
}

function writersText(writers: readonly CountedLines['writer'][]): string {
  if (!writers.every((writer) => writer !== undefined)) return '';
  if (writers.some(({ myid }) => myid === undefined))
    return formatNameList(writers.map(serverName), MAX_NAMES);
  return writers.length > MAX_NAMES ? t('{0} servers', writers.length) : formatServerList(writers);
}

/** Finds how far the logs reach. Returns nothing if no log of a server or client has a date. */
export async function findLogExtent(cluster: Cluster): Promise<LogExtent[]> {
  const { members, ensemble, span } = cluster;
  const clients = clientsOf(cluster);
  const spans = [span ?? [], clients.map((client) => client.span)].flat();
  if (spans.length === 0) return [];
  // A log that shows no role belongs to no server of the cluster.
  const hasLog = ({ node }: Server): boolean =>
    ensemble.members.some(
      (member) => member.node.name === node && member.node.logs.some(({ dialect }) => dialect.catalogue),
    );
  const listed = members.filter((server) => server.logs.length > 0 || !hasLog(server));
  const lastLines = await mapConcurrently(listed, 1, lastLineOf);
  const ends = lastLines.flatMap(({ at }) => at ?? []);
  const end = ends.length > 0 && listed.length === members.length ? Math.max(...ends) : Infinity;
  const refusedLater = { count: 0, to: end };
  if (end < Infinity)
    for (const client of clients)
      for (const { at } of refusalsOf(client)) {
        if (at > end) refusedLater.count++;
        refusedLater.to = Math.max(refusedLater.to, at);
      }
  return [
    {
      ensemble: ensemble.name,
      from: Math.min(...spans.map(({ from }) => from)),
      to: Math.max(...spans.map(({ to }) => to)),
      lastLines,
      ...(refusedLater.count > 0 && { refusedLater }),
    },
  ];
}

const LOGGED_ROLES: ReadonlySet<string> = new Set(['leading', 'following', 'observing', 'looking']);

async function lastLineOf({
  node,
  myid,
  isUnnamed = false,
  logs,
  periods,
}: Server): Promise<LogExtent['lastLines'][number]> {
  let at = -Infinity;
  for (const { log, clock } of logs) {
    const range = (await log.timeIndex().catch(() => undefined))?.range;
    if (range) at = Math.max(at, clock.toInstant(range.max));
  }
  const last = periods.findLast(({ from, startsAtLastRecord }) => from <= at && !startsAtLastRecord);
  const isLogged =
    last &&
    LOGGED_ROLES.has(last.role) &&
    !(last.beganBefore ?? last.isFailure) &&
    logs.some(({ log }) => log.uri === last.location?.uri);
  return { node, myid, isUnnamed, ...(at > -Infinity && { at }), ...(isLogged && { role: last.role }) };
}
