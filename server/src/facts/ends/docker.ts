// The ends of containers that Compose and Docker report.
import { t } from '#translate';
import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { cached } from '../../log/cached.ts';
import { type Instant, instant, type Stamp, stamp } from '../../log/instant.ts';
import { DAY_MS, MINUTE_MS, ZONE_STEP_MS } from '../../protocol/units.ts';
import { blockOfLine } from '../../reading/records/recordAt.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { type Cluster, isPartlyLogged, type Server } from '../cluster.ts';
import { type ContainerEnd, type LocatedStatement, type StatedContainer } from '../containers/containers.ts';
import { statementsAbout } from '../containers/matchStatements.ts';
import {
  endedBeforeLogs,
  labelsOf,
  readContainer,
  readDescriptions,
  statementsInFile,
} from '../containers/readContainers.ts';
import type { ClientLog } from '../sessions/clientLogs.ts';
import { periodsInRole } from '../state/roles/periods.ts';
import { type EndReport, endOfExitCode, isServerUnit, REPORT_SLACK_MS } from './endReport.ts';

/** A server logs its first line within this time after its container has started. */
const MAX_LAUNCH_MS = 2 * MINUTE_MS;

/** Dates the ends of a container by its logs. `startedAt` is the last start that these show. */
export async function dateEnds(
  { statements, isIdentified }: StatedContainer,
  logs: readonly DatedLog[],
  startedAt?: Instant,
): Promise<ContainerEnd[]> {
  const exits = withoutEchoes(statements).filter(({ exitCode }) => exitCode !== undefined);
  const lastAt = exits.length > 0 ? await lastRecordTime(logs) : undefined;
  if (lastAt === undefined) return [];
  const ends: ContainerEnd[] = [];
  for (const statement of exits) {
    const exactAt = finishTimeOf(statement, startedAt, logs);
    const at = exactAt ?? (statement.kind === 'event' ? await recordTimeBefore(statement, logs) : lastAt);
    // The state of a container that runs again does not say which run ended.
    if (at === undefined || (statement.kind === 'state' && statement.isRestarted && !exactAt)) continue;
    const isExact = exactAt !== undefined;
    // Only its id shows that a container whose times do not fit the log is the same one.
    const hasOtherTimes = !isExact && statement.startedAt !== undefined && startedAt !== undefined;
    if ((hasOtherTimes && !isIdentified) || (await endedBeforeLogs(statement, logs))) continue;
    ends.push({ statement, at, isExact, isFinal: at >= lastAt - (isExact ? REPORT_SLACK_MS : 0) });
  }
  return ends;
}

/** Compose may report one exit twice, by the label and then as a failed dependency. */
const withoutEchoes = (statements: readonly LocatedStatement[]): LocatedStatement[] =>
  statements.filter(({ isEcho, exitCode }, index) => !isEcho || statements[index - 1]?.exitCode !== exitCode);

async function lastRecordTime(logs: readonly DatedLog[]): Promise<Instant | undefined> {
  const times: number[] = [];
  for (const { log, clock } of logs) {
    const range = (await log.timeIndex().catch(() => undefined))?.range;
    if (range) times.push(clock.toInstant(range.max));
  }
  return times.length > 0 ? instant(Math.max(...times)) : undefined;
}

async function recordTimeBefore(
  { uri, line }: LocatedStatement,
  logs: readonly DatedLog[],
): Promise<Instant | undefined> {
  const times: number[] = [];
  for (const { log, clock } of logs.filter((dated) => fileOf(dated.log.uri) === uri)) {
    const before = await stampBefore(log, line).catch(() => undefined);
    if (before !== undefined) times.push(clock.toInstant(before));
  }
  return times.length > 0 ? instant(Math.max(...times)) : undefined;
}

/** Finds the timestamp of a log's last record above a line of its file. Rejects with an I/O error. */
async function stampBefore(log: LogFile, line: number): Promise<Stamp | undefined> {
  const timeIndex = await log.timeIndex();
  for (let index = blockOfLine(timeIndex, line); index >= 0; index--) {
    if (!timeIndex.recordCounts[index]) continue;
    const { stamps, headerLines, firstLine } = (await blockAt(log, index)).block;
    const above = [...stamps].filter(
      (value, header) => Number.isFinite(value) && firstLine + (headerLines[header] ?? 0) < line,
    );
    // Threads log slightly out of order.
    if (above.length > 0) return stamp(Math.max(...above));
  }
  return undefined;
}

/** Docker's times are true, but the time zone of a log may only be assumed. The container's start then shows the error. */
function finishTimeOf(
  { startedAt, finishedAt }: LocatedStatement,
  loggedStart: Instant | undefined,
  [first]: readonly DatedLog[],
): Instant | undefined {
  if (finishedAt === undefined || !first) return undefined;
  if (!first.clock.zone.assumed) return instant(finishedAt - first.clock.offsetMs);
  if (startedAt === undefined || loggedStart === undefined) return undefined;
  const errorMs = Math.round((loggedStart - startedAt) / ZONE_STEP_MS) * ZONE_STEP_MS;
  const isSameStart = Math.abs(loggedStart - startedAt - errorMs) <= MAX_LAUNCH_MS;
  return isSameStart && Math.abs(errorMs) < DAY_MS ? instant(finishedAt + errorMs) : undefined;
}

/** Adds the `down` period of a container that ended after its last record. `logsEnd` is the last time in any log. */
export function withContainerEnd(server: Server, logsEnd: number): Server {
  const last = server.periods.at(-1);
  const ends = server.containerEnds?.filter(({ isFinal }) => isFinal) ?? [];
  const end = ends.find(({ isExact }) => isExact) ?? ends[0];
  if (!end || !last || last.role === 'down' || isPartlyLogged(server)) return server;
  const { uri, line } = end.statement;
  const from = instant(Math.max(last.to, end.at));
  const down: RolePeriod = {
    role: 'down',
    from,
    to: instant(Math.max(from, logsEnd)),
    location: { uri, line, byteOffset: 0 },
    note: t('its container exited'),
    ...(!end.isExact && { startsAtLastRecord: true }),
  };
  return { ...server, periods: [...server.periods.slice(0, -1), { ...last, to: from }, down] };
}

/** Finds the ends of the servers' containers. */
export const endsInDocker = cached(async (cluster: Cluster): Promise<EndReport[]> => [
  ...cluster.servers.flatMap((server) =>
    (server.containerEnds ?? []).flatMap(({ statement, at, isExact }) => {
      const down = isExact ? undefined : periodsInRole(server, 'down').find(({ to }) => to >= at);
      const report = reportOf(statement, server.container?.statements ?? []);
      return report ? { ...report, server, at: instant(Math.max(at, down?.from ?? at)) } : [];
    }),
  ),
  ...(await endsWithoutLog(cluster)),
]);

/** Finds the ends of ZooKeeper's containers that logged no record. Without any server log, their names decide. */
async function endsWithoutLog({ ensemble, servers }: Cluster): Promise<EndReport[]> {
  const descriptions = await readDescriptions(ensemble);
  const statements = new Set(servers.length > 0 ? [] : descriptions.filter(({ name }) => isServerUnit(name)));
  for (const file of ensemble.roster.attachments) {
    const label = file.kind === 'output' && file.stated?.isLabel && file.stated.host;
    if (!label || labelsOf(ensemble).includes(label)) continue;
    const all = [...(await statementsInFile(file).catch(() => [])), ...descriptions];
    for (const statement of withoutEchoes(
      statementsAbout({ label, labels: labelsOf(ensemble), hosts: [] }, all),
    ))
      statements.add(statement);
  }
  return [...Map.groupBy([...statements], ({ name }) => name).values()].flatMap((own) =>
    own.flatMap((statement) => reportOf(statement, own) ?? []),
  );
}

/** Finds the ends of a client's container. Without an exact time, each lasts until the client's next start. */
export async function endsOfClientContainer(client: ClientLog, { ensemble }: Cluster): Promise<EndReport[]> {
  // The servers' containers are read first, and report an unreadable description.
  const descriptions = await readDescriptions(ensemble);
  const container = await readContainer({ logs: [client.log], facts: [] }, [client], descriptions, ensemble);
  const ends = container ? await dateEnds(container, [client]) : [];
  return ends.flatMap((end) => {
    const report = reportOf(end.statement, container?.statements ?? []);
    const next = client.notices.find(({ kind, at }) => kind === 'version' && at > end.at);
    const until = end.isExact ? end.at : (next?.at ?? instant(Infinity));
    return report ? { ...report, at: end.at, until } : [];
  });
}

/** Turns one of the statements about a container into a report. Undefined unless it has an exit code other than 0. */
function reportOf(statement: LocatedStatement, all: readonly LocatedStatement[]): EndReport | undefined {
  const { uri, line, text, name, exitCode = 0, isOomKilled, finishedAt } = statement;
  const how = isOomKilled ? 'oom-kill' : endOfExitCode(exitCode);
  if (!how) return undefined;
  const counted = all.find(({ restarts }) => restarts !== undefined)?.restarts ?? 0;
  const printed = all.filter(({ kind, isRestarted }) => kind === 'event' && isRestarted).length;
  const memoryBytes = all.find((other) => other.memoryBytes)?.memoryBytes;
  return {
    how,
    line: { uri, line, text },
    server: undefined,
    at: finishedAt === undefined ? undefined : instant(finishedAt),
    isAboutZooKeeper: true,
    // The container runs again, and another of its processes may have been killed since.
    isInferred: exitCode === 0,
    container: {
      name,
      exitCode,
      restarts: Math.max(counted, printed),
      memoryLimit: memoryBytes === undefined ? undefined : t('{0} MB', Math.round(memoryBytes / 2 ** 20)),
    },
  };
}
