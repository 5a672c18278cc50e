import { t } from '#translate';
import { type ExceptionReading, readException } from '../../zookeeper/exceptions/readException.ts';
import { blockAt } from '../../files/blockCache.ts';
import { cached } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { sectionOf } from '../../reading/records/block.ts';
import { blockOfLine } from '../../reading/records/recordAt.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster, Server } from '../cluster.ts';
import { loggingClassOf } from '../messages/stackTrace.ts';
import { type ClientLog, type ClientNotice, clientsOf, hasServerLogs } from '../sessions/clientLogs.ts';
import { MAX_EXCERPT_BYTES, shortExcerpts } from './shortExcerpts.ts';

/** A record of a short excerpt, with what its exception shows. */
export interface ExcerptRecord extends LogRecord {
  readonly uri: string;
  readonly at: Instant;
  readonly exception: ExceptionReading | undefined;
  /** Whether any of its lines names ZooKeeper. An application also logs the errors of other libraries. */
  readonly namesZooKeeper: boolean;
}

/** A log that is short enough for each of its records to be examined. */
export interface Excerpt {
  readonly server?: Server;
  readonly client?: ClientLog;
  readonly records: readonly ExcerptRecord[];
}

/** A collector may put a timestamp before each line of a stack trace, which then looks like a record. */
const CONTINUATION = /(?<![^\s|])(?:at [\w$@/.<>-]{3,300}\(|Caused by: |\.\.\. \d)/;

/** Reads the records in one block of a log, from a line on. Each is built only when it is asked for. */
async function recordsOfBlock(
  { log, clock }: DatedLog,
  block: number,
  fromLine = 0,
): Promise<Iterable<ExcerptRecord>> {
  const cachedBlock = await blockAt(log, block);
  const { bytes, starts, headerLines } = cachedBlock.block;
  const firstLine = cachedBlock.block.firstLine + (headerLines[0] ?? 0);
  const { lines } = sectionOf(bytes.subarray(starts[0]), 0, firstLine);
  const records = cachedBlock
    .records()
    .filter(
      ({ line, stamp, level, message }) =>
        line >= fromLine && Number.isFinite(stamp) && (level !== undefined || !CONTINUATION.test(message)),
    );
  const build = (record: LogRecord, index: number): ExcerptRecord => {
    const next = records[index + 1]?.line ?? firstLine + lines.length;
    // If a stack trace does not show its writer, it belongs to the header above it.
    const foreign = log.isOwn?.('')
      ? lines.slice(record.line - firstLine, next - firstLine).findIndex((line) => !log.isOwn?.(line))
      : -1;
    const end = foreign > 0 ? record.line + foreign : next;
    const [header = '', ...rest] = lines.slice(record.line - firstLine, end - firstLine);
    const below = rest.filter((line) => log.isOwn?.(line) !== false);
    // A JSON layout has the stack trace on the same line.
    const trace =
      below.length > 0 ? below : [String(record.fields['exception'] ?? ''), ...(record.causes ?? [])];
    return {
      ...record,
      endLine: end - 1,
      uri: log.uri,
      at: clock.toInstant(record.stamp),
      exception: readException([record.message, ...trace], loggingClassOf(record)),
      namesZooKeeper: [header, ...below].some((line) => /zookeeper|curator|ClientCnxn/i.test(line)),
    };
  };
  return {
    *[Symbol.iterator](): Generator<ExcerptRecord> {
      for (const [index, record] of records.entries()) yield build(record, index);
    },
  };
}

async function readRecords(datedLog: DatedLog): Promise<ExcerptRecord[]> {
  const { count } = await datedLog.log.timeIndex();
  return (
    await Promise.all(Array.from({ length: count }, (_, block) => recordsOfBlock(datedLog, block)))
  ).flatMap((records) => [...records]);
}

/** The most blocks that {@link excerptFrom} reads: about 256 KiB. */
const MAX_CUT_BLOCKS = 8;

/**
 * Cuts an excerpt from a server's log of any size, from a line to the first record that `isLast` accepts. By
 * default, that is the record on the line itself. Empty if the log cannot be read, which is reported elsewhere.
 */
export async function excerptFrom(
  { logs }: Server,
  location: LineLocation | undefined,
  isLast: (record: ExcerptRecord) => boolean = () => true,
): Promise<ExcerptRecord[]> {
  const datedLog = logs.find(({ log }) => log.uri === location?.uri);
  const timeIndex = await datedLog?.log.timeIndex().catch(() => undefined);
  if (!location || !datedLog || !timeIndex) return [];
  const first = blockOfLine(timeIndex, location.line);
  const records: ExcerptRecord[] = [];
  for (let block = first; block < Math.min(timeIndex.count, first + MAX_CUT_BLOCKS); block++)
    for (const record of await recordsOfBlock(datedLog, block, location.line).catch(() => [])) {
      records.push(record);
      if (isLast(record)) return records;
    }
  return records;
}

/** An unreadable log is reported elsewhere. */
const recordsOf = async (logs: readonly DatedLog[]): Promise<ExcerptRecord[]> =>
  (await Promise.all(logs.map((log) => readRecords(log).catch(() => [])))).flat();

/** The most short logs of clients whose records are all examined. */
const MAX_CLIENT_EXCERPTS = 64;

const sizeOf = (clients: readonly ClientLog[]): number =>
  clients.flatMap(({ parts }) => parts).reduce((sum, { log }) => sum + log.size, 0);

/** Reads the short logs of clients, whatever other logs there are. */
export const clientExcerptsOf = cached((cluster: Cluster): Promise<Excerpt[]> => {
  const clients = clientsOf(cluster).filter((client) => sizeOf([client]) <= MAX_EXCERPT_BYTES);
  if (clients.length > MAX_CLIENT_EXCERPTS)
    cluster.omissions.add(
      t(
        'Only the first {0} short logs of clients were searched for exceptions of the application.',
        MAX_CLIENT_EXCERPTS,
      ),
    );
  return Promise.all(
    clients
      .slice(0, MAX_CLIENT_EXCERPTS)
      .map(async (client) => ({ client, records: await recordsOf(client.parts) })),
  );
});

/** Reads the servers' logs, or else the clients', if all of them are short. */
export const excerptsOf = cached(async (cluster: Cluster): Promise<Excerpt[]> => {
  if (!hasServerLogs(cluster))
    return sizeOf(clientsOf(cluster)) > MAX_EXCERPT_BYTES ? [] : clientExcerptsOf(cluster);
  return Promise.all(
    shortExcerpts(cluster).map(async (server) => ({ server, records: await recordsOf(server.logs) })),
  );
});

/** Returns the records of a server in time order, from all excerpts. One excerpt may mix several servers. */
export async function recordsOfServer({ node, myid }: Server, cluster: Cluster): Promise<ExcerptRecord[]> {
  return (await excerptsOf(cluster))
    .flatMap(({ server, records }) =>
      records.filter(({ fields }) =>
        myid !== undefined && fields['myid'] !== undefined ? fields['myid'] === myid : server?.node === node,
      ),
    )
    .sort((a, b) => a.at - b.at);
}

/** Returns the known client lines in a record. */
export const clientLinesIn = (record: ExcerptRecord, client: ClientLog | undefined): ClientNotice[] =>
  [...(client?.events ?? []), ...(client?.notices ?? [])].filter(
    ({ kind, uri, line }) =>
      kind !== 'library-code' && uri === record.uri && line >= record.line && line <= record.endLine,
  );

/** Whether an exception may concern ZooKeeper. A lack of memory or file descriptors hits the whole process. */
export const concernsZooKeeper = (
  { exception, namesZooKeeper }: ExcerptRecord,
  { server }: Excerpt,
): boolean =>
  server !== undefined ||
  namesZooKeeper ||
  exception?.actor !== undefined ||
  ['memory', 'file-limit'].includes(exception?.failure?.category ?? '');
