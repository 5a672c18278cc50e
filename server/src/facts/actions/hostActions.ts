// What users, cron, systemd and configuration management did on each host, from the hosts' own logs.
import { blockAt, blockContains } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import type { SearchText } from '../../log/catalogue.ts';
import { type HostAction, readAction, splitActionMessage } from '../../log/hostActivity.ts';
import type { Span, Stamp } from '../../log/instant.ts';
import { addTo } from '../../log/lists.ts';
import { offsetMinutes } from '../../log/zone.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { isHostLog, originOf, stemOf, withoutDomain } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { Server } from '../cluster.ts';
import { type IndexedLog, partBefore } from '../routine/tablePart.ts';
import { type Action, isFromSudo, withEchoes } from './action.ts';
import { KERNEL, readLinkDown } from './linkCommands.ts';

export type ActionSource = 'sudo' | 'cron' | 'systemd';

/** A log with its rotated files, and the programs that write to it. */
interface SourceLog extends Span {
  readonly shows: ReadonlySet<ActionSource>;
}

/** The actions of all hosts, and what is known about the times without any. */
export interface HostActions {
  /** By the host of the log's origin. Each list is in time order. */
  readonly byHost: ReadonlyMap<string, readonly Action[]>;
  /** The kernel's reports that a network link went down, likewise. */
  readonly linksDown: ReadonlyMap<string, readonly Action[]>;
  /** The time that the logs of each host cover. */
  readonly covered: ReadonlyMap<string, Span>;
  readonly sources: ReadonlyMap<string, readonly SourceLog[]>;
  /** How far back from each instant in question everything was read. Infinite if nothing was left out. */
  readonly readMs: number;
}

/** Returns the key of a server's host in {@link HostActions}. */
export const hostOfServer = ({ logs, node }: Pick<Server, 'logs' | 'node'>, snapshot: Snapshot): string =>
  originOf(logs[0]?.log.uri ?? '', snapshot).host || node;

/** How much of the hosts' logs an answer waits for. Of more, the parts before the instants in question are read. */
const MAX_BYTES = 16 << 20;
/** A larger compressed log is extracted only if it may hold the last instant in question. */
const MAX_COMPRESSED_BYTES = 1 << 20;

/**
 * Reads the actions in the hosts' logs, at least those that lead up to some instants. A log that cannot be read is
 * reported elsewhere. Rejects with the signal's reason.
 */
export async function hostActionsBefore(
  instants: readonly number[],
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<HostActions> {
  const ends = instants.toSorted((a, b) => a - b);
  const logs = await indexHostLogs(ends.at(-1) ?? Infinity, snapshot, control);
  // What ran later shows what is usual, and is read if there is room.
  const { blocks, cutMs } = partBefore(logs, [...ends, Number.MAX_SAFE_INTEGER], [Infinity], MAX_BYTES);
  const series = seriesOfLogs(logs, snapshot);
  const yielder = new Yielder(control);
  const found: Action[] = [];
  const covered = new Map<string, Span>();
  const cover = (host: string, { from, to }: Span): void => {
    const known = covered.get(host) ?? { from, to };
    covered.set(host, { from: Math.min(from, known.from), to: Math.max(to, known.to) });
  };
  for (const [indexed, ofLog] of Map.groupBy(blocks, ({ log }) => log)) {
    const { log, clock } = indexed.dated;
    const origin = originOf(log.uri, snapshot);
    for (const index of ofLog.map((block) => block.index).sort((a, b) => a - b)) {
      await yielder.yieldIfDue();
      for (const { stamp, statedHost, ...action } of await actionsInBlock(log, index)) {
        const at = clock.toInstant(stamp);
        const host = origin.isCentral || origin.host === '' ? statedHost : origin.host;
        found.push({
          ...action,
          host,
          hostName: origin.isOnlyHost ? statedHost || host : (origin.statedHost ?? host),
          at,
          localAt: at + offsetMinutes(clock.zone.name, at) * MINUTE_MS,
          loggedSince: series.get(log.uri)?.from ?? at,
        });
        if (action.by !== KERNEL) cover(host, spanOf(indexed));
      }
    }
  }
  found.sort((a, b) => a.at - b.at);
  const byHost = Map.groupBy(
    found.filter(({ by }) => by !== KERNEL),
    ({ host }) => host,
  );
  return {
    linksDown: Map.groupBy(
      found.filter(({ by }) => by === KERNEL),
      ({ host }) => host,
    ),
    byHost: new Map([...byHost].map(([host, actions]) => [host, withEchoes(actions)])),
    covered,
    sources: sourcesOf(byHost, series),
    readMs: cutMs,
  };
}

async function indexHostLogs(
  end: number,
  snapshot: Snapshot,
  { signal }: TaskControl,
): Promise<IndexedLog[]> {
  if (!snapshot.otherLogs.some((log) => isHostLog(log, snapshot))) return [];
  // A daily report has only measurements.
  const all = (await snapshot.dateOtherLogs()).filter(
    ({ log, clock }) => clock.undated === undefined && !log.dialect.day && isHostLog(log, snapshot),
  );
  const startOf = ({ log, clock }: DatedLog): number =>
    log.compressed?.firstStamp === undefined ? -Infinity : clock.toInstant(log.compressed.firstStamp);
  const wanted = [...Map.groupBy(all, (dated) => seriesOf(dated, snapshot)).values()].flatMap((files) => {
    const [latest] = files
      .filter((file) => file.log.compressed && startOf(file) <= end)
      .sort((a, b) => startOf(b) - startOf(a) || 0);
    return files.filter(
      (file) =>
        file === latest ||
        file.log.size <= MAX_COMPRESSED_BYTES ||
        (file.log.compressed?.isUnpacked() ?? true),
    );
  });
  const indexed = await mapConcurrently(wanted, 1, async (dated) => {
    const timeIndex = await dated.log.timeIndex({ signal }).catch(() => undefined);
    signal?.throwIfAborted();
    return timeIndex?.range ? { dated, timeIndex } : [];
  });
  return indexed.flat();
}

/** Is equal for the rotated files of one log. */
const seriesOf = ({ log }: DatedLog, snapshot: Snapshot): string =>
  `${originOf(log.uri, snapshot).host}/${stemOf(log)}`;

const spanOf = ({ dated: { clock }, timeIndex: { range } }: IndexedLog): Span =>
  range ? { from: clock.toInstant(range.min), to: clock.toInstant(range.max) } : { from: NaN, to: NaN };

interface Series extends Span {
  readonly host: string;
  readonly stem: string;
}

/** Finds the series of each file, by its URI. */
const seriesOfLogs = (logs: readonly IndexedLog[], snapshot: Snapshot): Map<string, Series> =>
  new Map(
    [...Map.groupBy(logs, ({ dated }) => seriesOf(dated, snapshot)).values()].flatMap((files) => {
      const { log } = (files[0] as IndexedLog).dated;
      const series = {
        host: originOf(log.uri, snapshot).host,
        stem: stemOf(log),
        from: Math.min(...files.map((file) => spanOf(file).from)),
        to: Math.max(...files.map((file) => spanOf(file).to)),
      };
      return files.map(({ dated }) => [dated.log.uri, series] as const);
    }),
  );

/** A program writes to the log that has its lines, and to the one that Debian or Red Hat gives it. */
function sourcesOf(
  byHost: HostActions['byHost'],
  series: ReadonlyMap<string, Series>,
): HostActions['sources'] {
  const sources = new Map<string, SourceLog[]>();
  const seriesByHost = Map.groupBy([...series.values()], ({ host }) => host);
  for (const [host, actions] of byHost) {
    const bySeries = Map.groupBy(actions, ({ uri }) => series.get(uri) as Series);
    for (const log of new Set([...bySeries.keys(), ...(seriesByHost.get(host) ?? [])])) {
      const writers = new Set(bySeries.get(log)?.map((action) => (isFromSudo(action) ? 'sudo' : action.by)));
      const shows = new Set<ActionSource>();
      if (writers.has('sudo') || /^(?:auth|secure|sudo)$/.test(log.stem)) shows.add('sudo');
      if (writers.has('systemd') || /^(?:syslog|messages)$/.test(log.stem)) shows.add('systemd');
      // A log with both is the whole journal, unless it is Red Hat's `messages`.
      const isWhole = shows.size === 2 && log.stem !== 'messages';
      if (writers.has('cron') || /^(?:syslog|cron)$/.test(log.stem) || isWhole) shows.add('cron');
      addTo(sources, host, { from: log.from, to: log.to, shows });
    }
  }
  return sources;
}

interface LoggedAction extends HostAction, LineLocation {
  readonly stamp: Stamp;
  readonly message: string;
  readonly statedHost: string;
}

const readActionOrLinkDown = (message: string): HostAction | undefined =>
  readAction(message) ?? readLinkDown(message);

/** Every line that `readActionOrLinkDown` reads has one of these, in any form of syslog. Other lines are not parsed. */
const ACTION_TEXTS = [
  ...['COMMAND=', ' CMD (', 'Invoked with ', '/Stage[', 'Start', 'Stopp', 'Reload', 'starting ', 'SUBDEBUG '],
  ...['install ', 'upgrade ', 'remove ', 'purge ', 'Installed: ', 'Updated: ', 'Upgraded: ', 'Erased: '],
  ...['Link is ', 'Link down', 'Link Down'],
].map((text): SearchText => ({ text, names: [], mode: true }));

const actionsByBlock = cached((_log: LogFile) => new Map<number, Promise<LoggedAction[]>>());

function actionsInBlock(log: LogFile, index: number): Promise<LoggedAction[]> {
  const known = actionsByBlock(log);
  const actions = known.get(index) ?? readActions(log, index).catch(() => []);
  known.set(index, actions);
  return actions;
}

async function readActions(log: LogFile, index: number): Promise<LoggedAction[]> {
  if (!(await blockContains(log, index, ACTION_TEXTS))) return [];
  const block = await blockAt(log, index);
  return (await block.headersWith(ACTION_TEXTS))
    .flatMap((header) => block.recordsAt(header))
    .flatMap(({ stamp, line, message: inBlock }) => {
      if (!Number.isFinite(stamp) || !readActionOrLinkDown(inBlock)) return [];
      // A copy, because a part of a string keeps the text of its whole block in memory.
      const message = Buffer.from(inBlock.trim()).toString();
      const statedHost = withoutDomain(splitActionMessage(message).host);
      const action = readActionOrLinkDown(message);
      return action ? { ...action, uri: log.uri, line, stamp, message, statedHost } : [];
    });
}
