// Finds the line that an entry in notes quotes, by its time and its message.
import { readLines, recordOnLine } from '../../files/blockCache.ts';
import { dataFileNumber } from '../../files/captures/captureMembers.ts';
import type { LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { searchLog } from '../../files/searchLog.ts';
import { plainText } from '../../log/copiedText.ts';
import type { LogRecord } from '../../log/record.ts';
import type { NotedLine } from '../../protocol/notes.ts';
import { ZONE_STEP_MS } from '../../protocol/units.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { instantOf } from '../allLogs/logLine.ts';
import type { FoundEntry } from './entries.ts';
import { type LinkedLog, linkedLogs } from './linkedLogs.ts';
import {
  type Agreement,
  compareQuote,
  countDifferences,
  hasTime,
  timesIn,
  withoutRemark,
} from './quoteMatch.ts';

/** A line that has the time of a quote. */
interface Candidate {
  readonly line: number;
  readonly text: string;
}

interface Match {
  readonly original: NonNullable<NotedLine['original']>;
  /** In words. On the linked line they count as one, because a short quote may fit others better. */
  readonly differences: number;
  /** In lines, from the linked one. */
  readonly distance: number;
}

/** Reads the lines `from` to `to` of a log, without what an editor would change in notes. */
export const quotableLines = async (log: LogFile, from: number, to: number): Promise<string[]> =>
  (await readLines(log, from, to)).map(quotable);

const quotable = (line: string): string =>
  plainText(line).replaceAll('\0', '').replaceAll('\r', ' ').trimEnd();

/** Finds a quoted line, also after its log was moved or rotated. The linked file is tried first. */
export async function findQuote(
  entry: FoundEntry,
  notesUri: string,
  logs: readonly DatedLog[],
  snapshot: Snapshot,
): Promise<NotedLine['original']> {
  let best: (Match & LinkedLog) | undefined;
  for (const linked of linkedLogs(entry, notesUri, logsThatMayQuote(entry, logs), snapshot)) {
    if (best?.differences === 0 && linked.score < best.score) break;
    // An unreadable log is reported elsewhere.
    const match = await findIn(linked.dated, entry, linked.isLinked).catch(() => undefined);
    if (!match) continue;
    const isTie = match.differences === best?.differences && linked.score === best.score;
    // Two hosts have the line, and the link fits both alike.
    if (isTie && linked.folder !== best?.folder) return undefined;
    if (bestOf([best, match]) === match) best = { ...match, ...linked };
  }
  return best?.original;
}

const bestOf = (matches: readonly (Match | undefined)[]): Match | undefined =>
  matches
    .filter((match) => match !== undefined)
    .sort((a, b) => a.differences - b.differences || a.distance - b.distance)[0];

/** Leaves out the excerpts in other files than the linked one, and the tcpmon data that cannot hold the quoted line. */
function logsThatMayQuote(entry: FoundEntry, logs: readonly DatedLog[]): readonly DatedLog[] {
  const linkedName = `/${entry.target.split('/').at(-1)}`;
  const originals = logs.filter(({ log }) => !log.quoted || fileOf(log.uri).endsWith(linkedName));
  const isLinkedData = ({ log }: DatedLog): boolean =>
    log.decoded?.samples !== undefined &&
    (log.dataFiles ?? []).concat(log).some(({ uri }) => uri.endsWith(linkedName));
  const raw = originals.find(({ log }) => log.decoded?.samples);
  if (raw && !Number.isFinite(stampOfQuote(entry, raw.log)) && !originals.some(isLinkedData))
    return originals.filter(({ log }) => !log.decoded?.samples);
  // A link to a backup as a whole counts the lines of all its data files.
  const number = dataFileNumber(entry.target);
  if (number === undefined) return originals;
  return originals
    .flatMap((dated) => dated.log.dataFiles?.map((log) => ({ ...dated, log })) ?? dated)
    .filter(({ log }) => !log.decoded?.samples || dataFileNumber(log.uri) === number);
}

const firstLineOf = ({ quote: [first = ''] }: FoundEntry): string => quotable(first);

/** Reads the timestamp of a quote. That of tcpmon ends its line, so a remark may hide it. */
function stampOfQuote(entry: FoundEntry, log: LogFile): number {
  const quote = firstLineOf(entry);
  const stamp = stampOf(quote, log, entry.line);
  return Number.isFinite(stamp) ? stamp : stampOf(withoutRemark(quote), log, entry.line);
}

function stampOf(text: string, { dialect }: LogFile, line: number): number {
  const bytes = Buffer.from(text);
  return dialect.headerFinder(line).stampAt(bytes, 0, bytes.length);
}

/** Whether an agreement identifies a line. Two servers may log one message at one time. */
function identifies(
  agreement: Agreement | undefined,
  quote: string,
  log: LogFile,
  isLinked: boolean,
): boolean {
  if (agreement !== 'message') return agreement === 'whole' || (agreement === 'part' && isLinked);
  // Only a collector's prefix differs between releases, and it names the host.
  const isWrapped = log.dialect.unwrap !== undefined || log.stated !== undefined;
  return isLinked && isWrapped && quote.includes(log.stated?.host ?? '');
}

/** Finds the line of one log that fits best. `isLinked` means that the log is in the folder of the link. */
async function findIn(dated: DatedLog, entry: FoundEntry, isLinked: boolean): Promise<Match | undefined> {
  const { log } = dated;
  const quote = firstLineOf(entry);
  const toMatch = async ({ line, text }: Candidate): Promise<Match | undefined> => {
    const record = log.isOwn?.(text) === false ? undefined : await recordOnLine(log, line);
    if (!record) return undefined;
    // The quote may have lost its first line, or a paste may have wrapped it.
    const below = await quotableLines(log, line + 1, Math.min(record.endLine, line + MAX_RECORD_LINES));
    const agreement =
      compareQuote(quote, text, record.message) ?? compareQuote(quote, [text, ...below].join(' '), '');
    if (text !== quote && !identifies(agreement, quote, log, isLinked)) return undefined;
    return {
      original: { uri: log.uri, line, instant: instantOf(record, dated) },
      differences: Math.min(countDifferences(quote, text), line === entry.line ? 1 : Infinity),
      distance: Math.abs(line - entry.line),
    };
  };
  const bestAmong = async (candidates: readonly Candidate[]): Promise<Match | undefined> => {
    const nearest = candidates
      .map((candidate) => ({ ...candidate, differences: countDifferences(quote, candidate.text) }))
      .sort(
        (a, b) =>
          a.differences - b.differences || Math.abs(a.line - entry.line) - Math.abs(b.line - entry.line),
      );
    return bestOf(await Promise.all(nearest.slice(0, MAX_COMPARED).map(toMatch)));
  };
  const atLink = await bestAmong(await linkedLine(dated, entry));
  if (atLink?.differences === 0) return atLink;
  const atStamp = bestOf([atLink, await bestAmong(await linesAtStamp(log, entry))]);
  return atStamp ?? (isLinked ? bestAmong(await linesWithTime(log, entry)) : undefined);
}

/** How many lines below a record's first are compared. */
const MAX_RECORD_LINES = 20;
/** How many lines of one time are compared in full. */
const MAX_COMPARED = 50;

/** Returns the linked line, if it has the time of the quote. */
async function linkedLine(dated: DatedLog, entry: FoundEntry): Promise<Candidate[]> {
  const { line, label } = entry;
  const [text] = await quotableLines(dated.log, line, line);
  if (text === undefined) return [];
  const quote = firstLineOf(entry);
  const times = timesIn(quote);
  const isAtTime =
    text === quote ||
    (times.length > 0 ? hasTime(text, times) : fitsLabel(await recordOnLine(dated.log, line), label, dated));
  return isAtTime ? [{ line, text }] : [];
}

/** Whether a record has the time in a link's label, in any time zone, with or without a clock's correction. */
function fitsLabel(record: LogRecord | undefined, label: string, dated: DatedLog): boolean {
  const [time] = timesIn(label);
  if (time === undefined || !record) return time === undefined;
  const labelled = Date.parse(`1970-01-01T${time}Z`);
  return [record.stamp, instantOf(record, dated)].some(
    (own) => own !== undefined && (Math.floor(own) - labelled) % ZONE_STEP_MS === 0,
  );
}

/** How many blocks with a quote's timestamp are searched in one log. */
const MAX_BLOCKS = 64;

/** Lists the lines with the quote's timestamp, if the log's layout can read that. */
async function linesAtStamp(log: LogFile, entry: FoundEntry): Promise<Candidate[]> {
  const stamp = stampOfQuote(entry, log);
  if (!Number.isFinite(stamp)) return [];
  const timeIndex = await log.timeIndex();
  const found: Candidate[] = [];
  for (const block of blocksWhere(timeIndex, (min, max) => min <= stamp && stamp <= max).slice(
    0,
    MAX_BLOCKS,
  )) {
    const [from = 0, end = 0] = timeIndex.lines.subarray(block, block + 2);
    for (const [index, text] of (await quotableLines(log, from, end - 1)).entries())
      if (stampOf(text, log, from + index) === stamp) found.push({ line: from + index, text });
  }
  return found;
}

/** How many lines with a quote's time of day are kept of one log. */
const MAX_FOUND = 10_000;

/** Searches a whole log for the time of day of the quote, or else of its label. */
async function linesWithTime(log: LogFile, entry: FoundEntry): Promise<Candidate[]> {
  const quoted = timesIn(firstLineOf(entry));
  const times = quoted.length > 0 ? quoted : timesIn(entry.label);
  const needles = times.map((time) => Buffer.from(time.replace(/\..*/, '')));
  const found: Candidate[] = [];
  if (needles.length === 0 || log.decoded) return found;
  await searchLog(log, needles, (lines) => {
    for (const { bytes = [], line } of lines) {
      const text = quotable(Buffer.from(bytes).toString());
      if (hasTime(text, times)) found.push({ line, text });
    }
    return found.length < MAX_FOUND;
  });
  return found;
}
