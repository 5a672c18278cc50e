// The rows of a correlation, which the pick, the terminal and assistants share.
import { t } from '#translate';
import type { Correlation, Hit, KeyLine, LogHits, PivotHit } from './correlation.ts';
import type { LineLocation } from './incidents.ts';
import { isSameLine } from './lineLocation.ts';
import {
  hasLine,
  isOnlyRoutine,
  type LogRow,
  logRow,
  routineText,
  type ServerRow,
  serverRow,
} from './logRows.ts';
import { lineOfLog } from './marks.ts';
import type { LogWriter } from './member.ts';
import { isWarningOrError, rankLogs } from './rankLogs.ts';
import { groupByServer, writerNames } from './serverLogs.ts';
import { directionLines, isOfOtherConnection, openTrafficRows } from './traffic.ts';
import { DAY_MS } from './units.ts';
import { neededLabelOf, type UnusualRow } from './unusual.ts';

/** A key line or an unusual row. */
export interface ListedLine extends Omit<KeyLine, 'count'> {
  /** `server 2`, `db1 patroni`. Empty if unknown. */
  readonly source: string;
  readonly isUnusual?: true;
}

export interface CorrelationLayout {
  /** The open lines, and the folded ones. Both are in time order. */
  readonly lines: ListedLine[];
  readonly foldedLines: ListedLine[];
  /** With `isLate`: the best unusual row, which is in neither list. */
  readonly lateLine: ListedLine | undefined;
  /** The open unusual row to look at first. */
  readonly bestUnusual: ListedLine | undefined;
  /** The rows of {@link servers} and {@link logs} that show the other end. Their lines are in neither list. */
  readonly otherEnds: LogRow[];
  readonly servers: ServerRow[];
  /** Those servers that share one row in the pick, because they have nothing to add. Never only one. */
  readonly quietServers: ServerRow[];
  /** Those that share another row, because their logs all end before the pivot or all start after it. */
  readonly absentServers: ServerRow[];
  /** The logs that have no server's row, the most notable first. */
  readonly logs: LogRow[];
  readonly foldedLogs: LogRow[];
}

export interface LayoutOptions {
  /** How many rows the lines and the servers share. Without it, all key lines and open unusual rows are open. */
  readonly room?: number;
  /** Whether the rows were shown before the unusual ones were known. These then change no other row. */
  readonly isLate?: boolean;
  /** The lines that other rows lead to, and that are therefore not listed. */
  readonly except?: readonly LineLocation[];
}

const OPEN_LINES = { min: 2, max: 6 };
/** The logs of any further servers are folded. */
const MAX_SERVERS = 15;
/** This many other logs are open if there are no more, or no other server to go to. */
const MAX_OPEN_LOGS = 3;

/** Lines of one log that are closer than this show one event, and the same distance. */
const SAME_ROW_MS = 100;

/** Identifies a line by its number, or all that have one text. */
const lineKey = (uri: string, line: number | string | undefined): string => `${uri} ${line}`;

/** When and where a correlation starts. */
export type PivotPlace = Pick<PivotHit, 'instant' | 'resolutionMs' | 'uri' | 'line' | 'endLine'>;

/** Whether a line is in the record that a correlation starts from. */
export const isInPivot = (
  location: LineLocation | undefined,
  { uri, line = -1, endLine = line }: PivotPlace,
): boolean =>
  location !== undefined && location.uri === uri && line <= location.line && location.line <= endLine;

/** Lays out a correlation as one list of lines, and one row for each server. No line is in both. */
export function layOutCorrelation(
  answer: Correlation,
  { room, isLate = false, except = [] }: LayoutOptions = {},
): CorrelationLayout {
  const { pivot, before } = answer;
  const nameOf = writerNames(answer);
  const ranked = rankLogs(answer);
  const ends = ranked.flatMap(({ uri, marked }) => (marked?.isOtherEnd ? { ...marked, uri } : []));
  // Only a terminal has the room to say of every server that its log is days away. Of an excerpt, that says nothing.
  const isLeftOut = (log: LogHits | undefined): boolean =>
    log !== undefined && isDaysAway(log) && (room !== undefined || /#L[\d.]+$/.test(log.uri));
  const groups = groupByServer(answer, ranked, nameOf)
    .filter(({ name, main }) => (main ? !isLeftOut(main) : name !== ''))
    .slice(0, MAX_SERVERS)
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const taken = [...except, ...openTrafficRows(answer.incident)].map(({ uri, line }) => lineKey(uri, line));
  const known = new Set([...taken, ...ends.map(({ uri, line }) => lineKey(uri, line))]);
  /** Keeps the lines that are not the pivot's, and that no earlier call has kept. */
  const takeNew = (lines: readonly ListedLine[]): ListedLine[] => {
    const kept: ListedLine[] = [];
    for (const line of lines) {
      const key = lineKey(line.uri, line.line);
      if (isInPivot(line, pivot) || known.has(key)) continue;
      known.add(key);
      kept.push(line);
    }
    return kept;
  };
  const keyLines = takeNew([...namedActions(answer), ...rankKeyLines(answer, nameOf)]);
  const traffic = takeNew(foldedTraffic(answer));
  const hasRoom = room === undefined;
  // The leader's error about another follower has the text of its error about this one.
  const isLikeMarked = (line: ListedLine, { uri, marked }: LogHits): boolean =>
    uri === line.uri &&
    marked?.text === line.text &&
    (marked.isOtherEnd === true || (marked.rule === 'connection' && marked.line !== line.line));
  const isOfOtherPeer = (line: ListedLine): boolean =>
    isOfOtherConnection(line, answer.incident) || ranked.some((log) => isLikeMarked(line, log));
  const events = keyLines.filter(
    (line, rank) =>
      !isOfOtherPeer(line) && (hasRoom || !repeatsEvent(line, [...ends, ...keyLines.slice(0, rank)])),
  );
  const unusualLines = (rows: readonly UnusualRow[] = []): ListedLine[] =>
    takeNew(
      rows.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0)).flatMap((row) => lineOfRow(row, pivot.instant)),
    );
  const unusual = unusualLines(before?.rows);
  const minor = unusualLines(before?.folded);
  // Key lines give way to what was unusual: the finding sums them up, and the servers' rows take them.
  const wanted = [...events.slice(0, 1), ...(isLate ? [] : unusual), ...events.slice(1)];
  const withLines = (
    count: number,
  ): Pick<CorrelationLayout, 'lines' | 'servers' | 'quietServers' | 'absentServers'> & {
    shown: Set<string>;
  } => {
    const lines = wanted.slice(0, count - Number(isLate));
    const shown = new Set([
      ...taken,
      ...lines.flatMap(({ uri, line, text }) => [lineKey(uri, line), lineKey(uri, text)]),
    ]);
    const isShown = (uri: string, hit: Hit): boolean =>
      [hit.line, hit.text].some((part) => shown.has(lineKey(uri, part))) ||
      (!hasRoom && repeatsEvent({ uri, deltaMs: hit.deltaMs }, lines));
    const servers = groups.flatMap((group) => serverRow(group, answer, isShown) ?? []);
    const quietServers = unlessSingle(servers.filter(isQuiet));
    const absentServers = findAbsent(servers);
    const sharedRows = [quietServers, absentServers].filter(({ length }) => length > 0);
    const ownRows = servers.filter((row) => !row.isListed && !sharedRows.flat().includes(row));
    const ownEnds = ends.filter(({ uri }) => !servers.some((row) => row.uri === uri));
    const rowCount = count + ownRows.length + sharedRows.length + ownEnds.length;
    return !hasRoom && rowCount > room && count > OPEN_LINES.min
      ? withLines(count - 1)
      : { lines, shown, servers, quietServers, absentServers };
  };
  const { lines, shown, servers, quietServers, absentServers } = withLines(
    hasRoom ? Infinity : OPEN_LINES.max,
  );
  const isLeft = ({ uri, line }: LineLocation): boolean => !shown.has(lineKey(uri, line));
  const ofServers = new Set(servers.map(({ log }) => log));
  const others = ranked.filter((log) => !ofServers.has(log));
  const needsFold = others.length > MAX_OPEN_LOGS && servers.some(({ log }) => log);
  const logs = others
    .filter((log) => log.marked?.isOtherEnd ?? !needsFold)
    .filter((log) => !isLeftOut(log) && !shown.has(lineKey(log.uri, lineOfLog(log)?.line)))
    .slice(0, MAX_OPEN_LOGS);
  const logRows = logs.map((log) => ({
    ...logRow(log, nameOf(log), () => false),
    ...(isOnlyRoutine(log) && !log.remark && { status: routineText(log, answer) }),
  }));
  for (const { uri, line, status } of [...servers, ...logRows])
    if (!status) shown.add(lineKey(uri, line?.line));
  const lateLine = isLate ? unusual.find(isLeft) : undefined;
  return {
    lines: lines.sort(byTime),
    foldedLines: [...keyLines, ...traffic, ...unusual, ...minor]
      .filter((line) => isLeft(line) && line !== lateLine)
      .sort(byTime),
    lateLine,
    bestUnusual: isLate ? undefined : bestOf(unusual.filter((line) => lines.includes(line))),
    otherEnds: ends.flatMap((end) => [...servers, ...logRows].filter(({ uri }) => uri === end.uri)),
    servers,
    quietServers,
    absentServers,
    logs: logRows,
    foldedLogs: others
      .filter((log) => !logs.includes(log))
      .map((log) => logRow(log, nameOf(log), (uri, { line }) => known.has(lineKey(uri, line)))),
  };
}

/** A new warning this shortly before the pivot is taken for the start of its trouble. */
const MAX_WARNING_LEAD_MS = 30_000;

/** Returns the best line, but none that came after the trouble had begun. */
function bestOf(bestFirst: readonly ListedLine[]): ListedLine | undefined {
  const warnings = bestFirst.filter(
    (line) => isWarningOrError(line.level) && line.deltaMs >= -MAX_WARNING_LEAD_MS,
  );
  return bestFirst.find((line) => warnings.every(({ instant }) => line.instant <= instant));
}

const isDaysAway = (log: LogHits): boolean => !hasLine(log) && Math.abs(log.nearest?.deltaMs ?? 0) >= DAY_MS;

/** Whether a server has nothing to add. A log that misses the moment, or has a wrong clock, does not show that. */
const isQuiet = ({ name, status, log }: ServerRow): boolean =>
  name !== '' &&
  status !== undefined &&
  log !== undefined &&
  !log.clockNote &&
  (log.hits.length > 0 || log.landing === 'silent');

/** A fold for one server would only cost a key press. */
const unlessSingle = (servers: ServerRow[]): ServerRow[] => (servers.length > 1 ? servers : []);

/** Finds the servers whose logs miss the pivot in the same way. */
function findAbsent(servers: readonly ServerRow[]): ServerRow[] {
  const unused = servers.filter(
    ({ name, status, log }) =>
      name !== '' && status !== undefined && log?.hits.length === 0 && !log.clockNote,
  );
  const ended = unused.filter(({ log }) => log?.landing === 'ends-before');
  const later = unused.filter(({ log }) => log?.landing === 'starts-after');
  return unlessSingle(ended.length >= later.length ? ended : later);
}

type TimedLine = Pick<ListedLine, 'uri' | 'deltaMs' | 'undated'>;

/** Whether a line was logged together with one of some others, in the same log. */
const repeatsEvent = (line: TimedLine, others: readonly TimedLine[]): boolean =>
  others.some(
    ({ uri, deltaMs, undated }) =>
      !undated && uri === line.uri && Math.abs(deltaMs - line.deltaMs) < SAME_ROW_MS,
  );

/** Lists the directions of the traffic that only confirms a logged cause. */
function foldedTraffic({ incident, pivot }: Correlation): ListedLine[] {
  const lines = incident?.trafficFolded ? directionLines(incident) : [];
  return lines.map(({ words, ...line }) => ({
    ...line,
    source: t('traffic'),
    title: words,
    brief: words,
    deltaMs: line.instant - pivot.instant,
  }));
}

const byTime = (a: ListedLine, b: ListedLine): number => a.instant - b.instant;

/** Lists the line of each action that the verdict names. */
const namedActions = ({ incident, pivot }: Correlation): ListedLine[] =>
  (incident?.precededBy ?? [])
    .flatMap(({ lines }) => lines.slice(0, 1))
    .map((line) => ({ ...line, source: line.node ?? '', title: '', deltaMs: line.instant - pivot.instant }));

/** Lists the key lines, the most important first: the cause's, and then those of other logs. */
function rankKeyLines(
  { pivot, incident, keyLines = [], highlights = [], logs, scope }: Correlation,
  nameOf: (writer: LogWriter) => string,
): ListedLine[] {
  const cause = incident?.cause.at;
  const causeLines = (incident?.lines ?? [])
    .filter((line) => isSameLine(line, cause) && scope.name !== 'open')
    .map((line) => ({ ...line, title: line.title ?? '', deltaMs: line.instant - pivot.instant }));
  const rankOf = (line: LineLocation): number =>
    isSameLine(line, cause)
      ? -Infinity
      : highlights.findIndex((other) => isSameLine(line, other)) +
        (line.uri === cause?.uri ? highlights.length : 0);
  return [...keyLines, ...causeLines]
    .sort((a, b) => rankOf(a) - rankOf(b) || 0)
    .map((line) => {
      const log = logs.find(({ uri }) => uri === line.uri);
      const writer = line.uri === pivot.uri ? pivot : (log ?? line);
      // Every server has each transaction.
      return { ...line, source: log?.format === 'transaction-log' ? t('transaction') : nameOf(writer) };
    });
}

const lineOfRow = (row: UnusualRow, at: number): ListedLine[] =>
  row.lines.slice(0, 1).map((first) => {
    const { named: _, ...line } = first;
    const { source, text, instant } = row;
    const brief = neededLabelOf(row);
    return {
      ...line,
      source,
      text,
      title: '',
      ...(brief && { brief }),
      deltaMs: instant - at,
      isUnusual: true,
    };
  });

export function moreLinesText(count: number): string {
  if (count === 0) return t('No more lines');
  return count === 1 ? t('1 more line') : t('{0} more lines', count);
}

export const otherLogsText = (count: number): string =>
  t(count === 1 ? '{0} other log' : '{0} other logs', count);
