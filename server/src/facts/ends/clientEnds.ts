import { cached } from '../../log/cached.ts';
import { type Instant, type Interval, shift } from '../../log/instant.ts';
import { rotationStem } from '../../workspace/nodes/nodeNames.ts';
import { withoutDomain } from '../../workspace/origin.ts';
import { type AttachedFile, attachmentsOf } from '../attachments/attachments.ts';
import type { Cluster } from '../cluster.ts';
import type { ClientLog } from '../sessions/clientLogs.ts';
import { endsOfClientContainer } from './docker.ts';
import { END_ORDER, type EndReport, isServerUnit, REPORT_SLACK_MS } from './endReport.ts';
import { endInOutput, isCrashOfServer, timeLineOf } from './jvm.ts';
import { endsOfClientPod } from './kubernetes.ts';
import { anyLogEndsWith, ENDING_WORD, lastErrorIn, lastRecordsOf } from './lastRecords.ts';
import { parseLineTime } from './parseLineTime.ts';
import { logCovering, type SystemLog, systemLogsOf, timesOf } from './systemLog.ts';

/** A report about the end of a client's process. `error` is the last one that it logged itself. */
export interface ClientEnd extends Pick<EndReport, 'line' | 'at' | 'until' | 'stop' | 'source'> {
  readonly how: EndReport['how'] | 'error';
}

/** With `mayBeOfOther`, only a socket that closed at that time ties it to the client. */
type DatedEnd = ClientEnd & { readonly at: Instant; readonly mayBeOfOther?: boolean };

/** A start script may clean up for this long before systemd sees it exit, in ms. */
export const CLEANUP_MS = 10_000;
const FATAL_OUTPUT = /# |ing due to |thread "main"|EPERM/;

/**
 * Finds why the process of a client ended in a span, the most informative report first. It is known to have run at
 * `since`. `closedAt` is when a server saw its socket close. Empty if nothing shows that. Never rejects.
 */
export async function findClientEnds(
  client: ClientLog,
  {
    from,
    to,
    since,
    closedAt,
  }: Interval & { readonly since: Instant; readonly closedAt?: Instant | undefined },
  cluster: Cluster,
): Promise<ClientEnd[]> {
  const all = await endsOnHostOf(client, cluster);
  const inSpan = all.filter(({ at, until = at, mayBeOfOther }) =>
    mayBeOfOther
      ? closedAt !== undefined && Math.abs(at - closedAt) <= REPORT_SLACK_MS
      : at <= to && until >= Math.max(from, since),
  );
  // Later reports are about the next process.
  const first = inSpan[0]?.until ?? inSpan[0]?.at;
  const reports = inSpan
    .filter(({ at }) => first !== undefined && at <= first + REPORT_SLACK_MS)
    .sort((a, b) => rank(a) - rank(b));
  const end = first ?? closedAt ?? (client.span.to <= to ? client.span.to : undefined);
  if (end === undefined || reports.some(({ how, stop }) => stop ?? (how !== 'sigkill' && how !== 'failed')))
    return reports;
  const isKnownGone = (first ?? closedAt) !== undefined;
  // Most logs end because they were collected.
  if (
    !isKnownGone &&
    !(await anyLogEndsWith(client, [ENDING_WORD, FATAL_OUTPUT, /\bCRIT/]).catch(() => false))
  )
    return [];
  const records = await lastRecordsOf(client, { from: since, to: end }).catch(() => []);
  const printed =
    fatalOutputIn(records.flatMap(({ lines }) => lines)) ??
    (isKnownGone ? await endInConsoleFile(client, end, cluster) : undefined);
  const error = reports[0]?.how === 'sigkill' ? undefined : lastErrorIn(records, end, reports.length > 0);
  return [printed ?? error ?? [], reports].flat();
}

const rank = ({ how }: ClientEnd): number => END_ORDER.findIndex((other) => other === how);

/** Finds what a JVM prints as it dies. An OutOfMemoryError in one thread does not end the process. */
function fatalOutputIn(lines: AttachedFile['lines']): ClientEnd | undefined {
  const end = endInOutput(lines.filter(({ text }) => FATAL_OUTPUT.test(text)));
  return end && { ...end, at: undefined };
}

const outputsOf = cached((cluster: Cluster) => attachmentsOf(cluster, 'output'));
const crashesOf = cached((cluster: Cluster) => attachmentsOf(cluster, 'jvm-crash'));

const folderOf = (uri: string): string => uri.slice(0, Math.max(0, uri.lastIndexOf('/')));

const stemOf = (uri: string): string =>
  rotationStem(uri.slice(uri.lastIndexOf('/') + 1).replace(/#.*/, ''))
    .replace(/(?:(?:-\d{4,5})?[._-](?:console|stdout|stderr))?\.(?:log|out|err)$/, '')
    .replace('kafkaServer', 'server');

/** Reads the console file of the run that ended at a time. It has no dates, but each start renames it to `.out.N`. */
async function endInConsoleFile(
  client: ClientLog,
  at: Instant,
  cluster: Cluster,
): Promise<ClientEnd | undefined> {
  const { uri } = client.log;
  const starts = client.notices.filter(({ kind }) => kind === 'version');
  const laterStarts = starts.filter((start) => start.at > at).length;
  const file = (await outputsOf(cluster)).find(
    (output) =>
      folderOf(output.uri) === folderOf(uri) &&
      stemOf(output.uri) === stemOf(uri) &&
      Number(/\.(\d{1,2})$/.exec(output.name)?.[1] ?? 0) === laterStarts &&
      output.modified >= shift(at, -2 * CLEANUP_MS),
  );
  if (!file) return undefined;
  // All runs may append to a file without a number, so each earlier one must have ended in another way.
  const earlierStops = (await endsOnHostOf(client, cluster)).filter(
    (end) => end.stop === 'requested' && end.at < at,
  );
  return laterStarts > 0 || starts.length <= 1 + earlierStops.length ? fatalOutputIn(file.lines) : undefined;
}

/** Words in the names and descriptions of units that identify no program. */
const FILLER = /^(?:service|server|apache|confluent|broker|daemon|lsb)$/;

const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z]+/g) ?? []).filter((word) => !FILLER.test(word));

/** Whether a system log is in the folder of a client's host. */
const isBeside = ({ host }: ClientLog, { isCentral, server, label }: SystemLog): boolean =>
  !isCentral && host !== undefined && (server?.node === host || folderOf(label) === host);

/** Finds the system log of a client's host that covers an instant. */
export const systemLogOfClient = async (
  client: ClientLog,
  at: Instant,
  cluster: Cluster,
): Promise<SystemLog | undefined> =>
  logCovering(
    (await systemLogsOf(cluster)).filter((file) => isBeside(client, file)),
    at,
    cluster,
  );

/** Lists the reports that may be about a client, in time order. Each word of a unit must be in its name or path. */
const endsOnHostOf = cached(async (client: ClientLog, cluster: Cluster): Promise<DatedEnd[]> => {
  const { log, clock, id, knownProgram, library } = client;
  const host = withoutDomain(client.host ?? '');
  const path = log.uri.split('/').slice(-3).join(' ');
  const names = `${id} ${path}`.replaceAll(host || '\n', ' ');
  // A client's log may be in a folder or file that is named after ZooKeeper.
  const words = new Set(wordsOf(`${names} ${knownProgram?.name ?? ''}`.replaceAll(/zookeeper/gi, ' ')));
  const isOwn = (unit: string): boolean =>
    wordsOf(unit).length > 0 && wordsOf(unit).every((word) => words.has(word));
  // In a syslog or an export, a client has only a tag, such as `hbase` for the unit `hbase-regionserver`.
  const tag = wordsOf(log.stated?.program ?? '');
  const hasTag = (unit: string): boolean =>
    tag.length > 0 && !isServerUnit(unit) && tag.every((word) => wordsOf(unit).includes(word));
  const timeOf = (line: ClientEnd['line'] | undefined): Instant | undefined =>
    line && parseLineTime(line, { server: undefined, clock }, cluster);
  const isJvm = library === 'Java' || library === 'Curator';
  const logged = (await systemLogsOf(cluster)).flatMap((file) => {
    const isHostLog = isBeside(client, file);
    return file.ends
      .filter((end) => isHostLog || (host !== '' && withoutDomain(end.host) === host))
      .filter(({ unit, killed }) => (unit ? isOwn(unit) || hasTag(unit) : isJvm && killed?.isJava))
      .map((end) => ({
        ...end,
        ...timesOf(end, timeOf),
        mayBeOfOther: end.killed !== undefined || !isOwn(end.unit),
      }));
  });
  const crashes = (isJvm ? await crashesOf(cluster) : [])
    .filter((file) => log.uri.startsWith(`${folderOf(file.uri)}/`) && !isCrashOfServer(file))
    .flatMap((file) => {
      const end = endInOutput(file.lines);
      return end ? { ...end, at: timeOf(timeLineOf(file)), mayBeOfOther: true } : [];
    });
  return [
    ...logged,
    ...crashes,
    ...endsOfClientPod(client, cluster),
    ...(await endsOfClientContainer(client, cluster)),
  ]
    .flatMap((end): DatedEnd[] => (end.at === undefined ? [] : [{ ...end, at: end.at }]))
    .sort((a, b) => a.at - b.at);
});
