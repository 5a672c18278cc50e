import { t } from '#translate';
import { searchLog } from '../../files/searchLog.ts';
import { type Instant, type Interval, shift, type Span } from '../../log/instant.ts';
import { addTo } from '../../log/lists.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Highlight, Writer } from '../../protocol/correlation.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { parseHeaderLine } from '../../reading/records/nearbyHeaders.ts';
import { recordsBetween } from '../../reading/records/recordsBetween.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster, Server } from '../cluster.ts';
import { isQuorum } from '../quorum.ts';
import { appliedOperations } from '../znodes/appliedOperations.ts';

/** How many sessions, and how many paths of each, are listed. */
const MAX_WRITERS = 5;
const MAX_PATHS = 3;
/** The maximum number of transactions that are counted for one answer. */
const MAX_TRANSACTIONS = 100_000;
/** A lower rate of transactions is normal load. */
const MIN_PER_SECOND = 100;

/** Finds the sessions that wrote most bytes in a span, the busiest first. Never rejects. */
export async function writersIn(span: Interval, { logs, omissions, ensemble }: Cluster): Promise<Writer[]> {
  const tallies = new Map<string, WriteCounter>();
  let ofAll = 0;
  let allBytes = 0;
  for (const datedLog of transactionLogsFor(span, logs)) {
    try {
      const { log, clock } = datedLog;
      const window = { from: clock.toStamp(span.from), to: clock.toStamp(span.to) };
      for await (const batch of recordsBetween({ ...log, timeIndex: await log.timeIndex() }, window)) {
        if (ofAll >= MAX_TRANSACTIONS) break;
        for (const { record } of batch) {
          const session = String(record.fields['sessionId']);
          const tally = tallies.get(session) ?? new WriteCounter(session, record, datedLog);
          tallies.set(session, tally);
          allBytes += tally.add(record);
          ofAll++;
        }
      }
    } catch (error) {
      omissions.onUnreadable(datedLog.log)(error);
      return [];
    }
  }
  const busiest = [...tallies.values()].sort((a, b) => b.bytes - a.bytes).slice(0, MAX_WRITERS);
  return busiest.map((tally) => withClientName({ ...tally.finish(), ofAll, allBytes }, ensemble));
}

/**
 * The transaction logs of one server that cover a span. All servers store the same transactions, so it uses
 * the one with the newest file, which was up longest.
 */
export function transactionLogsFor({ from, to }: Span, logs: readonly DatedLog[]): DatedLog[] {
  const startOf = ({ log, clock }: DatedLog): number => {
    const first = log.dialect.sessions?.isTransactionLog ? log.compressed?.firstStamp : undefined;
    return first === undefined ? Infinity : clock.toInstant(first);
  };
  const folderOf = (datedLog?: DatedLog): string | undefined =>
    datedLog?.log.uri.slice(0, datedLog.log.uri.lastIndexOf('/'));
  const startedLogs = logs
    .filter((datedLog) => startOf(datedLog) <= to)
    .sort((a, b) => startOf(a) - startOf(b));
  const latestFolderLogs = startedLogs.filter(
    (datedLog) => folderOf(datedLog) === folderOf(startedLogs.at(-1)),
  );
  // A file may be present twice, once compressed.
  const distinctLogs = latestFolderLogs.filter(
    (datedLog, index) =>
      index === 0 || startOf(datedLog) !== startOf(latestFolderLogs[index - 1] ?? datedLog),
  );
  return distinctLogs.slice(
    Math.max(
      0,
      distinctLogs.findLastIndex((datedLog) => startOf(datedLog) <= from),
    ),
  );
}

/** Counts what one session wrote. */
class WriteCounter {
  bytes = 0;
  #transactions = 0;
  #operations = 0;
  readonly #bytesByPath = new Map<string, number>();
  readonly #first: Pick<Writer, 'session' | 'first'>;

  constructor(session: string, { line, stamp, message }: LogRecord, { log, clock }: DatedLog) {
    this.#first = { session, first: { uri: log.uri, line, instant: clock.toInstant(stamp), text: message } };
  }

  /** Returns the bytes of the transaction. */
  add(record: LogRecord): number {
    const bytes = Number(record.fields['bytes'] ?? 0);
    const { count, listed } = appliedOperations(record);
    this.#transactions++;
    this.#operations += Math.max(1, count);
    this.bytes += bytes;
    for (const { path } of listed) {
      const pathPattern = path.replace(/\d{1,20}$/, '*');
      this.#bytesByPath.set(pathPattern, (this.#bytesByPath.get(pathPattern) ?? 0) + bytes / listed.length);
    }
    return bytes;
  }

  finish(): Omit<Writer, 'ofAll' | 'allBytes'> {
    const paths = [...this.#bytesByPath].sort(([, a], [, b]) => b - a).slice(0, MAX_PATHS);
    return {
      ...this.#first,
      transactions: this.#transactions,
      ...(this.#operations > this.#transactions && { operations: this.#operations }),
      bytes: this.bytes,
      paths: paths.map(([path]) => path),
    };
  }
}

/** Whether a session wrote most of the bytes under heavy write load. */
export const isHeavyWriter = (
  { ofAll, operations = 0, bytes, allBytes }: Writer,
  { from, to }: Interval,
): boolean =>
  Math.max(ofAll, operations) >= MIN_PER_SECOND * Math.max(1, (to - from) / 1000) && bytes > allBytes / 2;

/** Whether there are transaction logs for a span. */
export const hasTransactions = (span: Interval, { logs }: Cluster): boolean =>
  transactionLogsFor(span, logs).length > 0;

/** Finds the session that wrote most of the bytes in the second before a moment, under heavy write load. Never rejects. */
export async function writerBefore(at: Instant, cluster: Cluster): Promise<Writer | undefined> {
  const second = { from: shift(at, -1_000), to: at };
  return (await writersIn(second, cluster)).find((writer) => isHeavyWriter(writer, second));
}

/**
 * Whether a session wrote more in the second before `at` than all sessions did 40 to 30 seconds before it.
 */
export async function isBurst({ bytes }: Writer, at: Instant, cluster: Cluster): Promise<boolean> {
  const [earlier] = await writersIn({ from: shift(at, -40_000), to: shift(at, -30_000) }, cluster);
  return earlier !== undefined && bytes > earlier.allBytes;
}

/** The maximum size of the server logs that are searched for the address of a client. */
const MAX_SEARCH_BYTES = 64 << 20;

/** From 3.6 on, this exception is often the only line with both a session and its address. */
const ADDRESS_IN_EXCEPTION =
  /closed the socket: address = [^\s/]{0,255}\/(\S{1,60}):\d{1,5}, session = (0x\w+)/;

export type SessionOfClient = Pick<Writer, 'session' | 'client' | 'clientName'>;

function withClientName<Item extends SessionOfClient>(item: Item, { addresses }: Cluster['ensemble']): Item {
  const clientName = addresses.clientOf(item.session);
  return clientName === undefined ? item : { ...item, clientName };
}

/**
 * Adds the names of clients, and their addresses where a server logged them on one line with their sessions.
 * Never rejects.
 */
export async function withClientAddresses<Item extends SessionOfClient>(
  sessions: readonly Item[],
  { servers, ensemble }: Cluster,
): Promise<readonly (Item & SessionOfClient)[]> {
  const writers = sessions.map((item) => withClientName(item, ensemble));
  const logs = servers.flatMap((server) => server.logs.map(({ log }) => log));
  if (writers.length === 0 || logs.reduce((sum, { size }) => sum + size, 0) > MAX_SEARCH_BYTES)
    return writers;
  const needles = writers.map(({ session }) => Buffer.from(session));
  const clients = new Map<unknown, string>();
  for (const log of logs)
    await searchLog(log, needles, (lines) => {
      for (const { bytes, offset, line } of lines) {
        const [, host, session] = ADDRESS_IN_EXCEPTION.exec(Buffer.from(bytes ?? []).toString()) ?? [];
        if (host) clients.set(session, host);
        const record = bytes && parseHeaderLine(bytes, log.dialect, offset, line);
        const { sessionId, address } = record?.fields ?? {};
        // Accept only an address in the message itself. An address in the thread name belongs to a server.
        if (
          typeof address === 'string' &&
          record?.message.includes(address) &&
          !ensemble.addresses.serverAt(address)?.isServerEndpoint
        )
          clients.set(sessionId, address.replace(/:\d{1,5}$/, ''));
      }
    }).catch(() => undefined);
  return writers.map((writer) => {
    const client = clients.get(writer.session);
    return client === undefined ? writer : { ...writer, client };
  });
}

/** Formats a session with its client's name, or else its address: `0x2001776d0d90000 (10.9.0.7)`. */
export const clientText = ({ session, client, clientName = client }: SessionOfClient): string =>
  clientName === undefined ? session : `${session} (${clientName})`;

/** Describes a session's share of the writes: `session 0x… wrote 811 of 846 transactions (863 KB)`. */
export function wroteText(writer: Writer): string {
  const { transactions, ofAll, bytes } = writer;
  const values = [clientText(writer), transactions, ofAll, Math.ceil(bytes / 1000)];
  const text =
    ofAll >= MAX_TRANSACTIONS
      ? t('session {0} wrote {1} of the first {2} transactions ({3} KB)', ...values)
      : t('session {0} wrote {1} of {2} transactions ({3} KB)', ...values);
  return writer.operations ? t('{0}, with {1} operations', text, writer.operations) : text;
}

export const writerText = (writer: Writer): string =>
  t('In the second before the incident, {0}.', wroteText(writer));

/** The correlation row that reports write load and links to its first transaction. */
export const writerHighlight = (writer: Writer, pivot: number): Highlight => ({
  ...writer.first,
  title:
    writer.paths.length === 0
      ? wroteText(writer)
      : t('{0}: {1}', wroteText(writer), writer.paths.join(t(', '))),
  deltaMs: writer.first.instant - pivot,
  count: 1,
});

/** Finds a transaction in a span that a quorum of the servers has in its logs. Never rejects. */
export async function majorityWriteIn(span: Interval, cluster: Cluster): Promise<LineLocation | undefined> {
  const { logs, ensemble, omissions } = cluster;
  const holders = new Map<unknown, Server[]>();
  for (const server of cluster.members) {
    const own = logs.filter(({ log }) => ensemble.memberOf(log.uri)?.node.name === server.node);
    for (const dated of transactionLogsFor(span, own)) {
      const first = await firstWriteIn(span, dated).catch(omissions.onUnreadable(dated.log));
      if (!first) continue;
      addTo(holders, first.zxid, server);
      if (isQuorum(holders.get(first.zxid) ?? [], span.from, cluster)) return first;
      break;
    }
  }
  return undefined;
}

async function firstWriteIn(
  { from, to }: Interval,
  { log, clock }: DatedLog,
): Promise<(LineLocation & { zxid: unknown }) | undefined> {
  const window = { from: clock.toStamp(from), to: clock.toStamp(to) };
  for await (const [first] of recordsBetween({ ...log, timeIndex: await log.timeIndex() }, window))
    if (first) return { uri: log.uri, line: first.record.line, zxid: first.record.fields['zxid'] };
  return undefined;
}
