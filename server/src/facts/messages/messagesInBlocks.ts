import { blockAt, type CachedBlock } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { searchBlocks } from '../../files/searchBlocks.ts';
import type { SearchText } from '../../log/catalogue.ts';
import { type Instant, type Interval, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { truncationOf } from '../../passes/messageTable.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { recordsOf } from '../../reading/records/block.ts';
import { Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

/**
 * The maximum number of blocks that one query reads through the cache: half at the start of the span, half at
 * its end.
 */
const MAX_CACHED_BLOCKS = 64;
/** The maximum number of blocks in the middle of the span that are searched by text, newest first: 16 MiB. */
const MAX_SEARCHED_BLOCKS = 512;
/** With more texts than this, parsing a whole block is faster than looking for each. */
const MAX_TEXTS = 12;

/** What to find: a list of message kinds or texts from `SCANNED_EXCEPTIONS`, or every warning and error. */
export type WantedKinds = readonly string[] | 'warnings';

/** A superset of the wanted records. `unread` is the period in which some may be missing. */
export interface RecordsInSpan {
  readonly records: readonly LogRecord[];
  readonly unread?: Interval | undefined;
}

/** Reads the records of a log in a span. The caller filters them. Rejects with an I/O error. */
export async function recordsInSpan(
  datedLog: DatedLog,
  wanted: WantedKinds,
  span: Interval,
): Promise<RecordsInSpan> {
  const { log, clock } = datedLog;
  const timeIndex = await log.timeIndex();
  const stampOf = (at: Instant): number => (Number.isFinite(at) ? clock.toStamp(at) : at);
  const [from, to] = [stampOf(span.from), stampOf(span.to)];
  const edgeBlocks = blocksWhere(timeIndex, (min, max) => min <= to && max >= from);
  const middleBlocks = edgeBlocks.splice(
    MAX_CACHED_BLOCKS / 2,
    Math.max(0, edgeBlocks.length - MAX_CACHED_BLOCKS),
  );
  const texts = log.dialect.catalogue?.textsOf(wanted === 'warnings' ? [wanted] : wanted);
  // Some layouts do not write the level, and colour codes may split any text.
  const isSearchable = wanted !== 'warnings' && !log.dialect.isColoured;
  const searchTexts = isSearchable && texts && texts.length <= MAX_TEXTS ? texts : undefined;
  const edgeRecords: (readonly LogRecord[])[] = [];
  const yielder = new Yielder();
  for (const index of edgeBlocks) {
    await yielder.yieldIfDue();
    const block = await blockAt(log, index);
    edgeRecords.push(searchTexts ? withTexts(block, searchTexts, from, to) : block.records());
  }
  if (middleBlocks.length === 0) return { records: edgeRecords.flat() };
  const { records, lastUnread } = await searchMiddle(datedLog, timeIndex, middleBlocks, { texts, wanted });
  const unread =
    lastUnread === undefined ? undefined : spanOf(middleBlocks[0] ?? 0, lastUnread, timeIndex, datedLog);
  return { records: [...edgeRecords.flat(), ...records], unread };
}

function withTexts(
  cachedBlock: CachedBlock,
  texts: readonly SearchText[],
  from: number,
  to: number,
): LogRecord[] {
  const { stamps } = cachedBlock.block;
  return [...new Set(texts.flatMap(({ text }) => cachedBlock.headersWith(text)))]
    .filter((recordIndex) => (stamps[recordIndex] ?? NaN) >= from && (stamps[recordIndex] ?? NaN) <= to)
    .flatMap((recordIndex) => cachedBlock.recordsAt(recordIndex));
}

/** Searches the newest of some blocks. `lastUnread` is the last one in which records may be missing. */
async function searchMiddle(
  { log }: DatedLog,
  { offsets }: TimeIndex,
  blocks: readonly number[],
  { texts, wanted }: { readonly texts: readonly SearchText[] | undefined; readonly wanted: WantedKinds },
): Promise<{ records: LogRecord[]; lastUnread: number | undefined }> {
  const newest = blocks.slice(-MAX_SEARCHED_BLOCKS);
  const older = blocks.at(-1 - newest.length);
  if (!texts) return { records: await parseAll(log, newest, wanted), lastUnread: older };
  const tables = await searchBlocks(log, newest, texts);
  const cutAt = Math.max(0, ...tables.map((table) => truncationOf(table, table.keys())?.byte ?? 0));
  return {
    records: tables.flatMap((table) => [...table.values()].flatMap(({ rows }) => rows)),
    lastUnread: newest.findLast((index) => (offsets[index] ?? 0) < cutAt) ?? older,
  };
}

/** Parses whole blocks, for kinds that have too little fixed text to search for. */
async function parseAll(log: LogFile, blocks: readonly number[], wanted: WantedKinds): Promise<LogRecord[]> {
  const records: LogRecord[] = [];
  const yielder = new Yielder();
  for (const index of blocks) {
    await yielder.yieldIfDue();
    const { block } = await blockAt(log, index);
    // Unlike `records()`, this does not keep them all in the cache.
    for (const record of recordsOf(block, log.dialect, 0, block.starts.length, 'table'))
      if (record.kind !== undefined && wanted.includes(record.kind)) records.push(record);
  }
  return records;
}

/** The time that the blocks from one to another cover. */
function spanOf(first: number, last: number, { min, max }: TimeIndex, { clock }: DatedLog): Interval {
  const from = min.subarray(first, last + 1).reduce((a, b) => Math.min(a, b));
  const to = max.subarray(first, last + 1).reduce((a, b) => Math.max(a, b));
  return { from: clock.toInstant(stamp(from)), to: clock.toInstant(stamp(to)) };
}
