import { t } from '@vscode/l10n';
import { CannotAnswer, pivotAt } from '../../correlation/pivot.ts';
import { isLog, type LogFile } from '../../files/logFile.ts';
import type { Clock } from '../../log/clock.ts';
import { type Instant, shift, type Stamp } from '../../log/instant.ts';
import { offsetMinutes } from '../../log/zone.ts';
import type { PastMatch, SearchPastAnswer, SearchPastNext, SearchPastParams } from '../../protocol/slice.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { eachLine } from '../../reading/text/lines.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { unusableReason } from './sliceOrigin.ts';

const HOUR = 3_600_000;
/** The time budget for one page of results. */
const PAGE_MS = 150;
const MAX_MATCHES = 200;
/** The number of bytes searched in one chunk. */
const CHUNK_BYTES = 4 * 1024 * 1024;
const MAX_EXCERPT_LENGTH = 500;
const CHARACTERS_BEFORE_MATCH = 80;
/** The most that a change of the UTC offset can shift a timestamp. */
const MAX_OFFSET_SHIFT_MS = 3 * HOUR;

/**
 * Answers `logLens/searchPast` with the lines that contain a text, from some hours before a line up to that
 * line.
 *
 * Results come one page at a time, latest first, and are complete even if records are out of order. Rejects
 * with {@link CannotAnswer} or the signal's reason.
 */
export async function searchPast(
  snapshot: Snapshot,
  { uri, line, text, hours, next }: SearchPastParams,
  control: TaskControl = {},
): Promise<SearchPastAnswer> {
  if (text.trim() === '') throw new CannotAnswer(t('Enter the text to search for.'));
  const log = snapshot.findAny(uri);
  const name = snapshot.nameOf(uri);
  if (!log)
    throw new CannotAnswer(t('{0} was not found among the logs. Open the file or its folder first.', name));
  if (!isLog(log)) throw new CannotAnswer(t('{0}: {1}.', name, unusableReason(log)));
  if (next && next.fingerprint !== log.fingerprint) {
    throw new CannotAnswer(t('{0} changed during the search. Search again.', name));
  }
  const datedLog = await snapshot.datedLog(uri, control);
  if (!datedLog)
    throw new CannotAnswer(
      t('{0} has no usable timestamps, so it cannot be searched by time. Use Find instead.', name),
    );
  const { log: dated, clock } = datedLog;
  const { instant: to } = await pivotAt(dated, clock, line, control);
  const from = shift(to, -hours * HOUR);
  const timeIndex = await dated.timeIndex(control);
  const blocks = blocksBetween(
    timeIndex,
    clock.toStamp(from) - MAX_OFFSET_SHIFT_MS,
    clock.toStamp(to) + MAX_OFFSET_SHIFT_MS,
  );
  const search: PastSearch = { log: dated, clock, timeIndex, from, to, find: lineFinderFor(text) };
  const { matches, nextPage } = await searchPage(search, blocks, next, control.signal);
  return {
    source: uri,
    to,
    zoneOffsetMinutes: offsetMinutes(clock.zone.name, to),
    matches,
    bytes: blocks.reduce((sum, block) => sum + bytesOf(timeIndex, block), 0),
    ...(nextPage ? { next: nextPage } : {}),
  };
}

interface PastSearch {
  readonly log: LogFile;
  readonly clock: Clock;
  readonly timeIndex: TimeIndex;
  readonly from: Instant;
  readonly to: Instant;
  readonly find: LineFinder;
}

/** Returns the decoded line if it contains the search text. */
type LineFinder = (bytes: Uint8Array, start: number, end: number) => string | undefined;

async function searchPage(
  search: PastSearch,
  blocks: readonly number[],
  next: SearchPastNext | undefined,
  signal: AbortSignal | undefined,
): Promise<{ matches: PastMatch[]; nextPage: SearchPastNext | undefined }> {
  const remainingBlocks = blocks.filter((block) => block < (next?.block ?? Infinity));
  const matches: PastMatch[] = [];
  let bytesDone = next?.bytesDone ?? 0;
  const end = performance.now() + PAGE_MS;
  await search.log.read(async (source) => {
    do {
      const chunk = takeChunk(remainingBlocks, search.timeIndex);
      if (!chunk) return;
      matches.push(...(await searchChunk(source, search, chunk, signal)).reverse());
      bytesDone += chunk.bytes;
    } while (performance.now() < end && matches.length < MAX_MATCHES);
  });
  const last = remainingBlocks.at(-1);
  if (last === undefined) return { matches, nextPage: undefined };
  return { matches, nextPage: { block: last + 1, bytesDone, fingerprint: search.log.fingerprint } };
}

/** Removes a run of consecutive blocks from the end of `blocks`. */
function takeChunk(
  blocks: number[],
  timeIndex: TimeIndex,
): { first: number; last: number; bytes: number } | undefined {
  const last = blocks.pop();
  if (last === undefined) return undefined;
  let [first, bytes] = [last, bytesOf(timeIndex, last)];
  while (blocks.at(-1) === first - 1 && bytes + bytesOf(timeIndex, first - 1) <= CHUNK_BYTES) {
    first = blocks.pop() ?? 0;
    bytes += bytesOf(timeIndex, first);
  }
  return { first, last, bytes };
}

async function searchChunk(
  source: ByteSource,
  { log, clock, timeIndex, from, to, find }: PastSearch,
  { first, last }: { first: number; last: number },
  signal: AbortSignal | undefined,
): Promise<PastMatch[]> {
  const heads = log.dialect.headerFinder(timeIndex.lines[first]);
  const matches: PastMatch[] = [];
  let line = timeIndex.lines[first] ?? 0;
  let stamp: Stamp | undefined;
  await eachLine(
    source,
    (bytes, start, end) => {
      const headStamp = heads.stampAt(bytes, start, end);
      if (Number.isFinite(headStamp)) stamp = headStamp;
      const text = find(bytes, start, end);
      if (text !== undefined && stamp !== undefined) {
        const instant = clock.toInstant(stamp);
        if (instant >= from && instant <= to) matches.push({ line, instant, text });
      }
      line++;
    },
    { from: timeIndex.offsets[first] ?? 0, to: timeIndex.offsets[last + 1] ?? 0, signal },
  );
  return matches;
}

function lineFinderFor(text: string): LineFinder {
  const lower = text.toLowerCase();
  const isCaseSensitive = lower !== text;
  if (!isCaseSensitive && !ASCII.test(text)) return unicodeLineFinder(lower);
  const needle = encoder.encode(text);
  const fold = isCaseSensitive ? IDENTITY_TABLE : LOWER_CASE_TABLE;
  return (bytes, start, end) => {
    if (!contains(bytes, start, end, needle, fold)) return undefined;
    const line = decoder.decode(bytes.subarray(start, end));
    return excerpt(line, isCaseSensitive ? line.indexOf(text) : line.toLowerCase().indexOf(lower));
  };
}

/** Finds non-ASCII text regardless of case, which requires decoding each line. */
function unicodeLineFinder(lower: string): LineFinder {
  return (bytes, start, end) => {
    const line = decoder.decode(bytes.subarray(start, end));
    const at = line.toLowerCase().indexOf(lower);
    return at < 0 ? undefined : excerpt(line, at);
  };
}

const ASCII = /^[ -~]*$/;
const IDENTITY_TABLE = Uint8Array.from({ length: 256 }, (_, byte) => byte);
const LOWER_CASE_TABLE = IDENTITY_TABLE.map((byte) => (byte >= 0x41 && byte <= 0x5a ? byte + 32 : byte));

/** Whether the bytes `[start, end)` contain the needle after case folding. */
function contains(
  bytes: Uint8Array,
  start: number,
  end: number,
  needle: Uint8Array,
  fold: Uint8Array,
): boolean {
  const first = needle[0];
  for (let at = start, last = end - needle.length; at <= last; at++) {
    if (fold[bytes[at] as number] !== first) continue;
    let matched = 1;
    while (matched < needle.length && fold[bytes[at + matched] as number] === needle[matched]) matched++;
    if (matched === needle.length) return true;
  }
  return false;
}

/** Truncates a line, which may be megabytes long, to what a list row can show. */
function excerpt(line: string, at: number): string {
  if (line.length <= MAX_EXCERPT_LENGTH) return line;
  const from = Math.max(0, at - CHARACTERS_BEFORE_MATCH);
  const shown = line.slice(from, from + MAX_EXCERPT_LENGTH);
  return `${from > 0 ? '…' : ''}${shown}${from + MAX_EXCERPT_LENGTH < line.length ? '…' : ''}`;
}

function blocksBetween({ min, max, count }: TimeIndex, from: number, to: number): number[] {
  const blocks: number[] = [];
  for (let block = 0; block < count; block++) {
    if ((min[block] ?? Infinity) <= to && (max[block] ?? -Infinity) >= from) blocks.push(block);
  }
  return blocks;
}

const bytesOf = ({ offsets }: TimeIndex, block: number): number =>
  (offsets[block + 1] ?? 0) - (offsets[block] ?? 0);

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8');
