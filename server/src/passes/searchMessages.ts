import { cached } from '../log/cached.ts';
import type { ScanMode, SearchText } from '../log/catalogue.ts';
import type { Dialect } from '../log/format.ts';
import type { Stamp } from '../log/instant.ts';
import { isWarning, type LogRecord } from '../log/record.ts';
import { joinUnparsed, oneUnparsedLine, type UnparsedLines } from '../log/unparsed.ts';
import { findHeaderBefore, lineAfter } from '../reading/records/nearbyHeaders.ts';
import { findText } from '../reading/search/findText.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import {
  BurstDetector,
  type Truncation,
  isFull,
  joinTables,
  laterTruncation,
  MAX_ROWS,
  type ScanTable,
  rowLimit,
  type TableRow,
  type TextCounts,
} from './scanTable.ts';
import { type FoundHeader, searchRecords } from './searchRecords.ts';

/** Whole records of a log: the bytes `[from, to)`. */
export interface RecordRange {
  readonly from: number;
  readonly to: number;
  /** The 0-based line at `from`. */
  readonly line: number;
  /** The line at `to`, if it is known. The search can then end as soon as every text has reached its limit. */
  readonly endLine?: number | undefined;
}

export interface FoundMessages {
  readonly table: ScanTable;
  readonly counts: TextCounts;
  /** The line at the end of the range. */
  readonly line: number;
  /** The lines with one of the texts that a server wrote in another layout. */
  readonly unparsed: UnparsedLines | undefined;
}

/**
 * The size of the parts that a range is split into. After each part, the search drops the texts that have
 * reached their limit.
 */
const PART_BYTES = 4 << 20;
/** How many lines of a stack trace are read to find its last `Caused by`. */
const MAX_TRACE_LINES = 200;

/**
 * Finds the records that contain any of the texts, in a byte range of a log. It works from the end to the
 * start, so that it keeps the newest records of a flood and need not parse the older ones. Also returns the
 * line at the end. `floods` counts the kinds that exceeded their limit in newer files.
 * Rejects with the signal's reason or an I/O error.
 */
export async function searchMessages(
  source: ByteSource,
  dialect: Dialect,
  texts: readonly SearchText[],
  range: RecordRange,
  { signal, progress }: TaskControl = {},
  floods = 0,
): Promise<FoundMessages> {
  const prepared = prepare(texts, dialect.catalogue?.beforeMessage ?? '');
  const { modes } = prepared;
  let searches = prepared.sorted.map(({ text, needle }) => new TextSearch(text, needle));
  const parts = await partsOf(source, dialect, range, { signal });
  const partResults: { readonly table: PartTable; readonly lineCount: number }[] = [];
  const allSearches = searches;
  let { needles } = prepared;
  let limit = rowLimit(floods);
  for (const { from, to, line } of parts.toReversed()) {
    if (searches.length === 0 && range.endLine !== undefined) break;
    const table = new PartTable(modes, line);
    const active = searches;
    const wanted = {
      texts: needles,
      continuationLines: MAX_TRACE_LINES,
      from: { byte: from, line },
      to,
      isInTrace: (index: number) => active[index]?.isInTrace === true,
    };
    for (const search of active) search.beginPart(limit);
    const end = await searchRecords(source, dialect, wanted, (header) => table.take(header, active), {
      signal,
    });
    limit = rowLimit(floods + allSearches.filter(({ count }) => count > MAX_ROWS).length);
    searches =
      from === range.from ? [] : active.filter((search) => search.shouldContinue(from, table, limit));
    if (searches.length < active.length) needles = searches.map(({ needle }) => needle);
    partResults.unshift({ table, lineCount: end.line - line });
    progress?.(range.to - from);
  }
  const counted = partResults.reduce((sum, { lineCount }) => sum + lineCount, 0);
  // If the first parts were skipped, the lines are counted back from the end.
  let line = range.line;
  if (partResults.length < parts.length && range.endLine !== undefined) line = range.endLine - counted;
  let unparsed: UnparsedLines | undefined;
  const tables = partResults.map(({ table, lineCount }) => {
    const columns = table.finish(line);
    unparsed = joinUnparsed(unparsed, table.unparsed);
    line += lineCount;
    return columns;
  });
  const counts = allSearches
    .filter(({ count }) => count > 0)
    .map(({ text, count, outsideBursts }) => [text.text, { count, outsideBursts }] as const);
  return { table: joinTables(tables, floods), counts: new Map(counts), line, unparsed };
}

interface PreparedTexts {
  readonly sorted: readonly { readonly text: SearchText; readonly needle: string }[];
  readonly needles: readonly string[];
  readonly modes: ReadonlyMap<string, ScanMode>;
}

const preparedByPrefix = cached((_texts: readonly SearchText[]) => new Map<string, PreparedTexts>());

/** Prepares a search once, because thousands of small files may be searched for the same texts. */
function prepare(texts: readonly SearchText[], messagePrefix: string): PreparedTexts {
  const known = preparedByPrefix(texts).get(messagePrefix);
  if (known) return known;
  // Among texts with the same start, only the first is found, so the longest comes first.
  const sorted = texts
    .map((text) => ({ text, needle: text.beginsMessage ? messagePrefix + text.text : text.text }))
    .sort((a, b) => b.needle.length - a.needle.length);
  const modes = new Map(texts.flatMap(({ names, mode }) => names.map((name) => [name, mode] as const)));
  const prepared = { sorted, needles: sorted.map(({ needle }) => needle), modes };
  preparedByPrefix(texts).set(messagePrefix, prepared);
  return prepared;
}

/**
 * Splits a range into parts that begin at header lines. Their true line numbers are counted only if the
 * dialect needs them to correct timestamps (`restamp`).
 */
async function partsOf(
  source: ByteSource,
  dialect: Dialect,
  whole: RecordRange,
  control: TaskControl,
): Promise<RecordRange[]> {
  const parts: RecordRange[] = [];
  for (let { from, line } = whole; from < whole.to;) {
    const near = from + PART_BYTES;
    const header =
      near + PART_BYTES / 4 < whole.to ? await findHeaderBefore(source, dialect, near) : whole.to;
    const to = header === near ? await lineAfter(source, near) : header;
    parts.push({ from, to, line });
    if (dialect.restamp && to < whole.to)
      line += (await findText(source, [], () => true, control, { from, to, beginsLine: true })).lineEnds;
    from = to;
  }
  return parts;
}

/** The state of the search for one text: it counts the matching lines against the row limit. */
class TextSearch {
  readonly text: SearchText;
  readonly needle: string;
  /** Whether the text may be on a later line of a record. */
  readonly isInTrace: boolean;
  #detector = new BurstDetector();
  outsideBursts = 0;
  #inBursts = 0;
  #skipsBursts = false;
  /** The first timestamp in the current part. */
  #first: Stamp | undefined;

  constructor(text: SearchText, needle: string) {
    this.text = text;
    this.needle = needle;
    this.isInTrace = text.finds === 'exception' || text.finds === 'output';
  }

  /** The records that counted against the limit so far. */
  get count(): number {
    return this.outsideBursts + this.#inBursts;
  }

  beginPart(limit: number): void {
    this.#detector = new BurstDetector();
    this.#skipsBursts = this.count >= limit;
    this.#first = undefined;
  }

  /**
   * Whether the record on a line has to be parsed. If not, it is added to the count of the last row, or the
   * table is marked as truncated.
   */
  needs(header: FoundHeader, table: PartTable): boolean {
    const { mode, names } = this.text;
    if (mode === 'unlimited') return true;
    const stamp = header.stamp();
    if (!Number.isFinite(stamp)) return !Number.isNaN(stamp);
    this.#first ??= stamp;
    if (mode === 'counted' && table.addToLast(names, stamp, header.line)) return false;
    if (!this.#detector.isBurst(stamp)) this.outsideBursts++;
    else if (!this.#skipsBursts) this.#inBursts++;
    else {
      table.truncate(names, { byte: header.offset + 1, stamp });
      return false;
    }
    return true;
  }

  /**
   * Whether to continue before the part that begins at `byte`. If not, marks the table as truncated there.
   */
  shouldContinue(byte: number, table: PartTable, limit: number): boolean {
    if (!isFull(this, limit) || this.#first === undefined) return true;
    table.truncate(this.text.names, { byte, stamp: this.#first });
    return false;
  }
}

type MutableRow = { -readonly [Key in keyof TableRow]: TableRow[Key] };

/** Collects the rows of one part, in file order. */
class PartTable {
  unparsed: UnparsedLines | undefined;
  readonly #modes: ReadonlyMap<string, ScanMode>;
  readonly #firstLine: number;
  readonly #columns = new Map<
    string,
    { mode: ScanMode; rows: MutableRow[]; truncation: Truncation | undefined }
  >();

  /** `firstLine` is a provisional number for the first line of the part. {@link finish} corrects it. */
  constructor(modes: ReadonlyMap<string, ScanMode>, firstLine: number) {
    this.#modes = modes;
    this.#firstLine = firstLine;
  }

  take(header: FoundHeader, searches: readonly TextSearch[]): void {
    let record: LogRecord | undefined;
    for (const index of header.texts) {
      const search = searches[index];
      if (!search?.needs(header, this)) continue;
      record ??= header.record();
      if (!record) break;
      const { text, names, finds } = search.text;
      if (!finds) this.#add(record.kind, record);
      else if (finds === 'warning' ? isWarning(record) : finds === 'output' || hasText(record, text))
        this.#add(names[0], record);
    }
    if (!record && Number.isNaN(header.stamp()) && header.isUnparsedHeader())
      this.unparsed = joinUnparsed(this.unparsed, oneUnparsedLine(header.line));
  }

  /**
   * Adds a line to the count of the last row, if that is less than a second older. Returns whether it did.
   */
  addToLast([name = '']: readonly string[], stamp: Stamp, line: number): boolean {
    const last = this.#columns.get(name)?.rows.at(-1);
    if (!last || stamp < last.stamp || stamp - last.stamp >= 1_000) return false;
    // An export may have the message in two fields.
    if (line === last.line + (last.toLast?.lines ?? 0)) return true;
    last.count++;
    last.toLast = { lines: line - last.line, ms: stamp - last.stamp };
    return true;
  }

  truncate(names: readonly string[], truncation: Truncation): void {
    for (const name of names) {
      const column = this.#columnOf(name);
      column.truncation = laterTruncation(column.truncation, truncation);
    }
  }

  /** Returns the table, now that the true first line of the part is known. */
  finish(firstLine: number): ScanTable {
    const shift = firstLine - this.#firstLine;
    for (const { rows } of this.#columns.values())
      for (const row of rows) {
        row.line += shift;
        row.endLine += shift;
      }
    this.unparsed &&= {
      ...this.unparsed,
      first: this.unparsed.first + shift,
      last: this.unparsed.last + shift,
    };
    return this.#columns;
  }

  #add(name: string | undefined, record: LogRecord): void {
    if (name === undefined || !this.#modes.has(name)) return;
    const { rows } = this.#columnOf(name);
    const { line, endLine, byteOffset, stamp, level, kind, message, fields, causes } = record;
    if (rows.at(-1)?.byteOffset === byteOffset) return;
    const row: MutableRow = { line, endLine, byteOffset, stamp, message, fields, count: 1 };
    if (level) row.level = level;
    if (kind) row.kind = kind;
    if (causes) row.causes = causes;
    rows.push(row);
  }

  #columnOf(name: string): { rows: MutableRow[]; truncation: Truncation | undefined } {
    const column = this.#columns.get(name) ?? {
      mode: this.#modes.get(name) ?? true,
      rows: [],
      truncation: undefined,
    };
    this.#columns.set(name, column);
    return column;
  }
}

const hasText = ({ message, fields, causes = [] }: LogRecord, text: string): boolean =>
  [message, String(fields['exception']), ...causes].some((line) => line.includes(text));
