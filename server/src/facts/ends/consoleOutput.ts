import { blockAt } from '../../files/blockCache.ts';
import { isFromExcerpts, type LogFile } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import { type Instant, instant } from '../../log/instant.ts';
import { weightOf } from '../../log/record.ts';
import { readSyslogLine, syslogMessage } from '../../log/syslogHeader.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import { recordsOf, sectionOf } from '../../reading/records/block.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { isOutputOfZooKeeper } from '../../zookeeper/attachments.ts';
import { type AttachedFile, attachmentsOf, type RawLine } from '../attachments/attachments.ts';
import type { Cluster, Server } from '../cluster.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { ZOOKEEPER_NAME } from './endReport.ts';

/** The lines that a JVM or a start script printed without a timestamp. */
export interface ConsoleOutput extends Omit<AttachedFile, 'uri' | 'name' | 'label'> {
  /** False if it may be another program's. */
  readonly isAboutZooKeeper: boolean;
  /** Set if it is the end of a server's log, as in a container: the time of the last record before it. */
  readonly after?: Instant;
}

/**
 * Finds the console output in separate files and at the end of server logs. Output that may be another
 * program's counts only if there is no server log.
 */
export const consoleOutputs = cached(async (cluster: Cluster): Promise<ConsoleOutput[]> => {
  const hasLogs = cluster.servers.length > 0;
  const files = [
    ...(await attachmentsOf(cluster, 'output')),
    ...(await attachmentsOf(cluster, 'unit-status')),
  ];
  const outputs: ConsoleOutput[] = files
    .filter((file) => !hasLogs || !isOfAnyCommand(file))
    .map((file) => ({
      ...file,
      lines: file.lines.filter(({ text }) => text !== ''),
      isAboutZooKeeper: isAboutZooKeeper(file),
    }))
    .filter(({ name, isAboutZooKeeper: isOurs }) => isOurs || (!hasLogs && !/kafka/i.test(name)));
  for (const server of cluster.servers) {
    const after = await lastRecordTime(server);
    const lines = after === undefined ? [] : await printedBetween(server, after, undefined);
    if (after !== undefined && lines.length > 0)
      outputs.push({ server, lines, after, modified: after, isAboutZooKeeper: true });
  }
  return outputs;
});

/** Whether a file is a `nohup.out` that neither its folder nor its text connects with a server. */
const isOfAnyCommand = ({ name, server, lines }: AttachedFile): boolean =>
  !server && name.startsWith('nohup') && !lines.some(({ text }) => /zoo|zk|myid/i.test(text));

const isAboutZooKeeper = ({ name, lines }: AttachedFile): boolean =>
  isOutputOfZooKeeper(
    `${name} ${/\S{1,80}\.service/.exec(lines[0]?.text ?? '')?.[0] ?? ''}`,
    lines
      .slice(0, 50)
      .map(({ text }) => text)
      .join('\n'),
  );

async function lastRecordTime({ logs }: Server): Promise<Instant | undefined> {
  let last: Instant | undefined;
  for (const { log, clock } of logs) {
    // In Markdown notes, the text after a quoted log is not the server's output.
    const range = isFromExcerpts(log) ? undefined : (await log.timeIndex().catch(() => undefined))?.range;
    if (range) last = instant(Math.max(last ?? -Infinity, clock.toInstant(range.max)));
  }
  return last;
}

/**
 * The lines that a process printed into the server's log after its last record: `#
 * java.lang.OutOfMemoryError`.
 */
export const outputAtEnd = cached(({ server, nextRole, from }: ServerOutage) =>
  printedBetween(
    server,
    nextRole.silentSince ?? from,
    nextRole.role === 'down' && nextRole.to > from ? nextRole.to : from,
  ),
);

/**
 * The console output of a server that is down when the logs end. Empty if it is running, because any error
 * from its start script is then outdated.
 */
export const lastOutputOf = async (
  { server, isOpen }: ServerOutage,
  cluster: Cluster,
): Promise<ConsoleOutput[]> =>
  isOpen && server.periods.at(-1)?.role === 'down'
    ? (await consoleOutputs(cluster)).filter((output) => output.server?.node === server.node)
    : [];

/** Reads the untimed lines that follow the records in a time range. `to` is exclusive. */
async function printedBetween({ logs }: Server, from: Instant, to: Instant | undefined): Promise<RawLine[]> {
  // An unreadable log is reported elsewhere.
  return (await Promise.all(logs.map((log) => printedIn(log, from, to).catch(() => [])))).flat();
}

/** The maximum number of blocks with untimed lines that are read, counted from the end of the range. */
const MAX_BLOCKS = 2;
const STACK_TRACE = /Exception\b|\tat |^\s|^java\.lang\.\w{1,30}Error|Caused by: /;

async function printedIn(
  { log, clock }: DatedLog,
  since: Instant,
  until: Instant | undefined,
): Promise<RawLine[]> {
  const timeIndex = await log.timeIndex();
  const from = clock.toStamp(since);
  const to = until === undefined ? Infinity : clock.toStamp(until);
  const printedLines: RawLine[] = [];
  const { lines, recordCounts } = timeIndex;
  // Other threads may log many more records between the output and the end of the process.
  const blocks = blocksWhere(timeIndex, (min, max) => min < to && max >= from).filter(
    (index) => (lines[index + 1] ?? 0) - (lines[index] ?? 0) > (recordCounts[index] ?? 0),
  );
  for (const index of blocks.slice(-MAX_BLOCKS)) {
    const cachedBlock = await blockAt(log, index);
    const { bytes, offset, firstLine } = cachedBlock.block;
    const section = sectionOf(bytes, offset, firstLine);
    const records = recordsOf(cachedBlock.block, log.dialect, 0, undefined, 'row').filter(({ stamp }) =>
      Number.isFinite(stamp),
    );
    for (const [position, record] of records.entries()) {
      if (record.stamp < from || record.stamp >= to) continue;
      const end = records[position + 1]?.line ?? firstLine + section.lines.length;
      const isWarning = weightOf(record.level) >= weightOf('WARN');
      for (let line = record.line + 1; line < end; line++) {
        const raw = section.lines[line - firstLine]?.trimEnd() ?? '';
        const isOfUnit = isAboutUnit(raw, section.lines[record.line - firstLine]);
        const isOwn = isOfUnit || log.isOwn?.(raw) !== false;
        const text = (isOfUnit ? asSyslogText(raw, log) : (log.dialect.unwrap?.(raw).text ?? raw))
          .slice(0, 1_000)
          .trimEnd();
        if (text !== '' && !(isWarning && STACK_TRACE.test(text)) && isOwn)
          printedLines.push({ uri: log.uri, line, text });
      }
    }
  }
  return printedLines;
}

/** Rewrites a record in JSON as the line of a syslog. */
function asSyslogText(line: string, { dialect }: LogFile): string {
  const parts = line.startsWith('{') ? readSyslogLine(line) : undefined;
  const at = dialect.unwrap?.(line).collectedAt;
  return parts && at !== undefined ? `${new Date(at).toISOString()} ${syslogMessage(parts)}` : line;
}

/** Whether systemd logged a line about ZooKeeper, on the host of the server's line `header`. */
function isAboutUnit(line: string, header = ''): boolean {
  const { host, tag, text = '' } = readSyslogLine(line) ?? {};
  return tag === 'systemd' && ZOOKEEPER_NAME.test(text) && host === readSyslogLine(header)?.host;
}
