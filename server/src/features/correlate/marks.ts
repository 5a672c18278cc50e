// Chooses the one line of each log that every view shows for a correlation.
import { hitOf } from '../../correlation/logAnswer.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import { isLog } from '../../files/logFile.ts';
import { isDecodedFormat } from '../../log/decodedFormats.ts';
import { instant } from '../../log/instant.ts';
import type { Correlation, Hit, LogHits, Mark } from '../../protocol/correlation.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { coversMoment } from '../../protocol/marks.ts';
import { isWarningOrError } from '../../protocol/rankLogs.ts';
import { directionLines, isOfOtherConnection } from '../../protocol/traffic.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { findOriginalLine } from '../../workspace/copies/originalLine.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { formatSessionId } from '../../zookeeper/ids.ts';
import { namedSession } from './namedSession.ts';
import type { OfConnection, RelatedLine } from './otherEnds.ts';
import { lineOfConnection, namesSocket } from './socketMarks.ts';

/** A correlation on its way to {@link withMarks}. */
export interface UnmarkedCorrelation extends Correlation {
  ofConnection?: OfConnection;
  /** The lines about the pivot's session, the best first. */
  ofSession?: readonly RelatedLine[];
}

/** A cause outside the window that is further away would hide what its log recorded at the moment. */
const MAX_CAUSE_DISTANCE_MS = 60_000;

/**
 * Marks a line in each log, by the first rule that applies: the same connection, the same session, the cause, the
 * nearest warning in the window, or the nearest record. A copy gets the line of its original.
 */
export async function withMarks(
  { ofConnection = { lines: [] }, ofSession = [], ...answer }: UnmarkedCorrelation,
  snapshot: Snapshot,
): Promise<Correlation> {
  const { pivot, logs, openLogs } = answer;
  const start: RelatedLine[] =
    pivot.uri === undefined || pivot.line === undefined
      ? []
      : [{ uri: pivot.uri, line: pivot.line, rule: 'nearest' }];
  const causes = causeLines(answer).map(({ uri, line }): RelatedLine => ({ uri, line, rule: 'cause' }));
  // A line of an application only hints at its session, and has no other end.
  const hasOtherEnd = [...ofConnection.lines, ...ofSession].some((line) => line.isOtherEnd);
  const wanted = [
    ...start,
    ...ofConnection.lines,
    ...(hasOtherEnd ? [...ofSession, ...causes] : [...causes, ...ofSession]),
  ];
  const listed = new Set(logs.map(({ uri }) => uri));
  const covered = new Set(logs.filter(coversMoment).flatMap(({ set }) => set?.newest ?? []));
  const markAll = (some: readonly LogHits[], copied: readonly RelatedLine[]): Promise<LogHits[]> => {
    const context = {
      answer,
      snapshot,
      covered,
      copied,
      ofConnection,
      byLog: Map.groupBy(wanted, ({ uri }) => uri),
    };
    return mapConcurrently(some, 1, async (log) => {
      const marked = await withoutMisleading(await markOf(log, context), log, context);
      return marked ? { ...log, marked } : log;
    });
  };
  // In the list, a line that two logs have is marked in one of them.
  const unlisted = wanted.filter(({ uri }) => !listed.has(uri));
  const isOtherEnd = ({ marked }: LogHits): number => Number(marked?.isOtherEnd === true);
  return {
    ...answer,
    logs: (await markAll(logs, unlisted)).sort((a, b) => isOtherEnd(b) - isOtherEnd(a)),
    ...(openLogs && { openLogs: await markAll(openLogs, wanted) }),
  };
}

/** Lists the lines that show the cause, what came just before it, and what pauses and packets show. */
function causeLines({ incident, overlappingPauses = [], keyLines = [], logs }: Correlation): LineLocation[] {
  const decoded = new Set(logs.filter(({ format }) => isDecodedFormat(format)).map(({ uri }) => uri));
  return [
    ...overlappingPauses,
    ...directionLines(incident),
    ...(incident?.cause.at ? [incident.cause.at] : []),
    ...(incident?.precededBy ?? []).flatMap(({ lines }) => lines.slice(0, 1)),
    ...(incident?.lines ?? []).filter(({ role }) => role === 'cause'),
    ...keyLines.filter(({ uri }) => decoded.has(uri)),
  ].filter((line) => !isOfOtherConnection(line, incident));
}

interface MarkContext {
  readonly answer: Correlation;
  readonly snapshot: Snapshot;
  /** The lines to mark in each log, the best first. */
  readonly byLog: ReadonlyMap<string, readonly RelatedLine[]>;
  /** The lines to mark in a log that repeats them. */
  readonly copied: readonly RelatedLine[];
  /** The rotated logs of which a part covers the moment. */
  readonly covered: ReadonlySet<string>;
  readonly ofConnection: OfConnection;
}

async function markOf(log: LogHits, context: MarkContext): Promise<Mark | undefined> {
  if (!log.nearest) return undefined;
  const related = await relatedMark(log, context);
  if (related && related.rule !== 'cause') return related;
  const ofSocket = await socketMark(log, related, context);
  if (ofSocket || !coversMoment(log)) return ofSocket ?? related;
  const nearest = log.routine?.nearestOther ?? log.nearest;
  return (
    sessionMark(log, context.answer) ??
    related ??
    addressMark(log, context.ofConnection) ??
    warningMark(log) ?? { ...nearest, rule: 'nearest' }
  );
}

/** Marks the pivot's connection in tcpmon data or a capture. */
async function socketMark(
  log: LogHits,
  cause: Mark | undefined,
  { ofConnection: { followed }, answer, snapshot }: MarkContext,
): Promise<Mark | undefined> {
  const found = followed && (await lineOfConnection(log, followed, cause, snapshot));
  const hit =
    found?.uri === log.uri && (await hitOnLine(log, found.line, answer, snapshot).catch(() => undefined));
  return hit ? { ...hit, rule: 'connection' } : undefined;
}

/** Marks a record in the window that names the pivot's socket, such as a server's line about a client. */
function addressMark({ hits }: LogHits, { followed }: OfConnection): Mark | undefined {
  const hit = followed && nearestOf(hits.filter((other) => namesSocket(other, followed)));
  return hit && { ...hit, rule: 'connection' };
}

/** Moves a mark off a line that only looks like the other end. */
async function withoutMisleading(
  mark: Mark | undefined,
  log: LogHits,
  { ofConnection: { substitute }, answer, snapshot }: MarkContext,
): Promise<Mark | undefined> {
  if (!substitute || mark?.line === undefined) return mark;
  const line = await substitute(log, mark.line).catch(() => mark.line);
  if (line === mark.line) return mark;
  const hit =
    line === undefined ? undefined : await hitOnLine(log, line, answer, snapshot).catch(() => undefined);
  return hit && { ...hit, rule: 'nearest' };
}

function warningMark({ hits }: LogHits): Mark | undefined {
  const warning = nearestOf(hits.filter(isWarning));
  return warning && { ...warning, rule: 'warning' };
}

const isWarning = ({ level }: Hit): boolean => isWarningOrError(level);

const nearestOf = (hits: readonly Hit[]): Hit | undefined =>
  hits.toSorted((a, b) => Math.abs(a.deltaMs) - Math.abs(b.deltaMs))[0];

/** Marks a record in the window that names the pivot's session. */
function sessionMark({ hits }: LogHits, { pivot }: Correlation): Mark | undefined {
  const id = namedSession(pivot);
  if (!id) return undefined;
  const naming = hits.filter(({ text }) => text.split(/\W/).includes(formatSessionId(id)));
  const hit = nearestOf(naming.filter(isWarning)) ?? nearestOf(naming);
  return hit && { ...hit, rule: 'session' };
}

/** Marks the best of the lines that a log is known to have. One that is still being read has no line numbers. */
async function relatedMark(log: LogHits, context: MarkContext): Promise<Mark | undefined> {
  if (log.provisional) return undefined;
  const { answer, snapshot, byLog, covered } = context;
  const isInOtherPart = log.set !== undefined && covered.has(log.set.newest) && !coversMoment(log);
  const lines = [...(await repeatedLines(log.uri, context)), ...(byLog.get(log.uri) ?? [])];
  for (const { line, rule, isOtherEnd } of lines) {
    const hit = await hitOnLine(log, line, answer, snapshot).catch(() => undefined);
    if (!hit || (rule === 'cause' && (isInOtherPart || !isNearEnough(hit, log, answer)))) continue;
    return { ...hit, rule, ...(isOtherEnd && { isOtherEnd }) };
  }
  return undefined;
}

/** A pause counts however long it was, and so however far away its line is. */
const isNearEnough = ({ instant: at, deltaMs }: Hit, { format }: LogHits, { window }: Correlation): boolean =>
  format === 'gc' || Math.abs(deltaMs) <= MAX_CAUSE_DISTANCE_MS || (window.from <= at && at <= window.to);

/** Finds the lines that a log has in common with its original or its copies. */
async function repeatedLines(uri: string, { copied, snapshot }: MarkContext): Promise<RelatedLine[]> {
  const copies = snapshot.ensembleIfBuilt?.roster.copies;
  if (!copies?.size) return [];
  const sourcesOf = (log: string): readonly string[] => [log, ...(copies.get(log)?.sources ?? [])];
  const isRelated = (other: string): boolean =>
    other !== uri && sourcesOf(other).some((source) => sourcesOf(uri).includes(source));
  const lines: RelatedLine[] = [];
  for (const related of copied.filter((line) => isRelated(line.uri))) {
    const from = snapshot.findAny(related.uri);
    const to = snapshot.findAny(uri);
    if (!from || !to || !isLog(from) || !isLog(to)) continue;
    const same = await findOriginalLine(from, related.line, [to]).catch(() => undefined);
    if (same) lines.push({ ...related, uri, line: same.line });
  }
  return lines;
}

/** Describes the record on a line, which may be outside the window. Rejects with an I/O error. */
async function hitOnLine(
  { uri, hits }: LogHits,
  line: number,
  { pivot }: Correlation,
  snapshot: Snapshot,
): Promise<Hit | undefined> {
  const known = hits.find((hit) => hit.line === line);
  if (known) return known;
  const dated = findLogOrDataFile(
    [...(await snapshot.datedLogs()), ...(await snapshot.dateOtherLogs())],
    uri,
  );
  const record = dated && (await recordOnLine(dated.log, line));
  if (!dated || !record || !Number.isFinite(record.stamp)) return undefined;
  // Evidence may cite a later line of a record, as of a GC that is logged in parts.
  const hit = { ...hitOf(record, dated.clock, instant(pivot.instant)), line };
  return snapshot.forLog(uri).ensembleIfBuilt?.addresses.withNames(hit) ?? hit;
}
