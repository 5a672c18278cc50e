import type { LogFile } from '../../files/logFile.ts';
import { ESCAPE } from '../../log/ascii.ts';
import { firstIndexWhere } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { boundToStamp } from '../../log/clock.ts';
import { type Span, type Stamp, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { blocksWhere, countRecords } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { type Block, bufferSizeOfBlocks, bytesOfBlocks, sectionOf } from '../../reading/records/block.ts';
import { type LogToRead, recordsBetween } from '../../reading/records/recordsBetween.ts';
import { asLatin1 } from '../../reading/source/printedText.ts';
import type { Yielder } from '../../reading/yielder.ts';
import type { RecordFilter } from './recordFilter.ts';
import type { MergeSource } from './sources.ts';
import type { TracedRecord } from './tracebacks.ts';

/** How much is read at once to search it. */
const RUN_BYTES = 512 << 10;

/** A time range, including both ends. They may be infinite. */
export interface MergeSpan extends Span {
  /** Whether to begin earlier in a log whose records depend on those before, such as socket samples. */
  readonly leadsIn?: boolean;
}

/**
 * Reads the records of one log that a filter keeps, in time order and in batches that are never empty. What
 * cannot match is not parsed. Rejects with an I/O error or the signal's reason.
 */
export async function* filteredRecords(
  source: MergeSource,
  span: MergeSpan,
  filter: RecordFilter,
  yielder: Yielder,
): AsyncGenerator<readonly TracedRecord[]> {
  const { log, clock, timeIndex, fromLine = 0 } = source;
  const { dialect } = log;
  const from = boundToStamp(clock, span.from);
  const to = boundToStamp(clock, span.to);
  if (!timeIndex.range || timeIndex.range.min > to || timeIndex.range.max < from) return;
  const start = dialect.memory && span.leadsIn ? leadIn(timeIndex, from) : from;
  const all = blocksWhere(timeIndex, (min, max) => min <= to && max >= start).filter(
    (index) => (timeIndex.lines[index + (dialect.memory ? 2 : 1)] ?? Infinity) >= fromLine,
  );
  const mark = filter.markFor(source);
  const candidates = new Set(await candidateBlocks(source, all, filter, yielder));
  // A block at either end is always read, because the index cannot say how many of its records are in the span.
  const isNeeded = (index: number): boolean =>
    (dialect.memory ? candidates.size > 0 : candidates.has(index)) ||
    (timeIndex.min[index] ?? 0) < from ||
    (timeIndex.max[index] ?? 0) > to;
  filter.counts.skipped += countRecords(
    timeIndex,
    all.filter((index) => !isNeeded(index)),
  );
  const isInSpan = (at = NaN): boolean => at >= from && at <= to;
  const select = (block: Block, pattern: RegExp): number[] => {
    const headers = headersWith(block, pattern).filter((header) => isInSpan(block.stamps[header]));
    filter.counts.skipped += block.stamps.reduce((sum, at) => sum + Number(isInSpan(at)), -headers.length);
    return headers;
  };
  const batches = recordsBetween(
    {
      ...logToRead(log, timeIndex),
      read: (use) => yielder.yieldIfDue().then(() => log.read(use)),
      blocks: all.filter(isNeeded),
      ...(mark && dialect.headerShape && { select: (block: Block) => select(block, mark) }),
    },
    { from: start, to },
  );
  for await (const batch of batches) {
    const wanted = batch.filter(({ record }) => record.stamp >= from && record.endLine >= fromLine);
    const own = source.log.isOwn
      ? wanted.map((each) => ({ ...each, lines: ownLines(each.lines, source.log) }))
      : wanted;
    const kept = await filter.keep(source, own);
    if (kept.length > 0) yield kept;
  }
}

/** Blanks the lines that other logs in the same file wrote between those of a log. */
export const ownLines = (lines: readonly string[], { isOwn }: LogFile): string[] =>
  lines.map((line) => (isOwn?.(line) === false ? '' : line));

/** Returns a time from which reading passes the last samples before `from`, even across a gap. */
export const leadIn = ({ max }: TimeIndex, from: Stamp): Stamp =>
  stamp(max.reduce((latest, end) => (end < from ? Math.max(latest, end) : latest), -Infinity) - 1_000);

/** Prepares a log for reading. In decoded tcpmon data, the lines about one socket become one record. */
export const logToRead = (log: LogFile, timeIndex: TimeIndex): LogToRead => ({
  dialect: log.dialect,
  timeIndex,
  read: (use) => log.read(use),
  gather(records: LogRecord[]): LogRecord[] {
    const joiner = log.decoded?.recordJoiner?.();
    return joiner ? [...joiner.add(records), ...joiner.end()] : records;
  },
});

/** One buffer serves all searches of a request, because it reads one log at a time. */
const bufferOf = cached(() => new Uint8Array(RUN_BYTES));

/** Finds the blocks that may have a record to keep. */
async function candidateBlocks(
  source: MergeSource,
  blocks: readonly number[],
  filter: RecordFilter,
  yielder: Yielder,
): Promise<readonly number[]> {
  if (!filter.includes(source)) return [];
  const mark = filter.markFor(source);
  const grep = filter.mask || filter.parsesWhole(source) ? undefined : filter.grep;
  if (!mark && !grep) return blocks;
  const { log, timeIndex } = source;
  const found: number[] = [];
  for (let at = 0; at < blocks.length;) {
    const first = blocks[at++] ?? 0;
    const run = [first];
    while (
      blocks[at] === first + run.length &&
      bytesOfBlocks(timeIndex, first, first + run.length + 1) <= RUN_BYTES
    )
      run.push(blocks[at++] ?? 0);
    const size = bufferSizeOfBlocks(timeIndex, first, first + run.length);
    const bytes = size > RUN_BYTES ? new Uint8Array(size) : bufferOf(filter).subarray(0, size);
    await log.read((file) => file.read(bytes, timeIndex.offsets[first] ?? 0));
    const parts = run.map((index) =>
      bytes.subarray(bytesOfBlocks(timeIndex, first, index), bytesOfBlocks(timeIndex, first, index + 1)),
    );
    const matches = mark
      ? parts.map((part) => mark.test(asLatin1(part)))
      : await grep?.test(parts.map((part) => sectionOf(part, 0, 0).lines.join('\n')));
    found.push(
      ...run.filter((_, index) => matches?.[index] === true || isEncoded(parts[index] ?? bytes, mark)),
    );
    await yielder.yieldIfDue();
  }
  return found;
}

/**
 * Whether bytes have to be parsed to search them. A colour code may be in the middle of any text. The escapes of
 * JSON are never in a `mark`, but may be in the match of another pattern.
 */
function isEncoded(bytes: Uint8Array, mark: RegExp | undefined): boolean {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return buffer.includes(ESCAPE) || (!mark && buffer.includes('\\'));
}

/** Finds the headers of the records in a block that may have a match. */
function headersWith({ bytes, starts }: Block, mark: RegExp): number[] {
  if (isEncoded(bytes, mark)) return Array.from(starts, (_, header) => header);
  const text = asLatin1(bytes);
  const headers: number[] = [];
  for (let next = 0; next < starts.length;) {
    const from = starts[next] ?? 0;
    const found = text.slice(from).search(mark);
    if (found < 0) break;
    next = firstIndexWhere(starts, (each) => each > from + found);
    headers.push(next - 1);
  }
  return headers;
}
