// The one path from an export to its log: decode the entries, put them in order, and write them as lines.
import { t } from '#translate';
import { jsonEntries, type JsonRange, MAX_ENTRIES } from '../../decoders/unpack/jsonEntries.ts';
import { type Cut, CutExport, Damaged, LimitReached } from '../../decoders/unpack/limits.ts';
import {
  CsvMessages,
  csvTableIn,
  cutText,
  type Entry,
  orderOf,
  type ExportedLine,
  exportedLines,
  fieldsInJson,
  HEAD_BYTES,
  headOf,
  entryDecoder,
  linesInOrder,
  messageOfFields,
  missingHostText,
  storageOf,
  StoredLine,
  StoredMessage,
  TextStore,
  unknownJsonText,
  withDates,
  withoutFrame,
} from '../../formats/exports/index.ts';
import { LF } from '../../log/ascii.ts';
import { isNameOf } from '../../log/fieldNames.ts';
import type { FileHead } from '../../log/format.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';

/** An export as a log. */
export interface ConvertedLog {
  readonly lines: Iterable<ExportedLine>;
  /** As the export has them. */
  readonly entries: readonly Entry[];
  readonly hasStrayTraces: boolean;
  /** Why entries are missing or cannot be used, for display after the file name. */
  readonly problems: readonly (string | undefined)[];
}

/** Reads the whole of an export in one syntax. Rejects with LimitReached or the signal's reason. */
export type Converter = (bytes: Buffer, control?: TaskControl) => Promise<ConvertedLog>;

/** How many characters or bytes are processed at a time. */
const CHUNK_SIZE = 1 << 16;

/** Writes the log of an export. If something is missing, it yields the rest and then throws {@link Damaged}. */
export async function* writeLog(
  convert: Converter,
  bytes: Buffer,
  control?: TaskControl,
): AsyncGenerator<Uint8Array> {
  const { lines, entries, hasStrayTraces, problems } = await convert(bytes, control);
  let chunk: Uint8Array[] = [];
  let size = 0;
  for (const { text } of lines) {
    chunk.push(typeof text === 'string' ? Buffer.from(text) : text, LINE_END);
    size += text.length;
    if (size < CHUNK_SIZE) continue;
    yield Buffer.concat(chunk);
    chunk = [];
    size = 0;
  }
  yield Buffer.concat(chunk);
  const ends =
    bytes.toString('utf8', 0, END_BYTES) + bytes.toString('utf8', Math.max(0, bytes.length - END_BYTES));
  const cut = cutText(ends, entries.length);
  const problem = [cut, ...problems, hasStrayTraces && strayTracesText()].filter(Boolean).join(t('; '));
  if (cut !== undefined) throw new CutExport(problem, whereCut(entries, ends));
  if (problem !== '') throw new Damaged(problem);
}

/** A limit keeps the first entries, but Grafana can show the newest in either order. Loki cuts by time in any order. */
function whereCut(entries: readonly Entry[], ends: string): Cut {
  const order = orderOf(entries);
  if (order === 'none' && ends.includes('"_source"')) return 'anywhere';
  return order === 'newest first' ? 'start' : 'ends';
}

const LINE_END = Buffer.of(LF);
/** An export states its limit or total within this many bytes of one end. */
const END_BYTES = 4 << 10;

const strayTracesText = (): string =>
  t(
    "some stack traces could not be matched to their messages, so causes and durations may be wrong. Export again with the pod or host and with nanoseconds, or use the servers' log files",
  );

/** Returns the head of a file, given all its bytes or its first ones. */
export const fileHeadOf = (bytes: Uint8Array): FileHead =>
  headOf('', bytes.subarray(0, HEAD_BYTES), bytes.length < HEAD_BYTES);

const MAX_LINES = 5_000_000;

/** Reads a file with an entry on each line. Its log has the same lines, in written order. */
export const convertLines: Converter = async (bytes, control = {}) => {
  const head = fileHeadOf(bytes);
  const decode = entryDecoder(head);
  const yielder = new Yielder(control);
  const store = new TextStore(bytes.length);
  const all: StoredLine[] = [];
  const starts = [0];
  for (let start = 0; start < bytes.length;) {
    if (all.length === MAX_LINES) throw new LimitReached(t('the file has more than {0} lines', MAX_LINES));
    const lineFeed = bytes.indexOf(LF, start);
    const end = lineFeed < 0 ? bytes.length : lineFeed;
    all.push(new StoredLine(decode(bytes.toString('utf8', start, end).trimEnd(), all.length), store));
    starts.push((start = end + 1));
    if (all.length % LINES_PER_YIELD === 0) await yielder.yieldIfDue();
  }
  const { entries, hasStrayTraces } = linesInOrder(all, storageOf(head));
  function* lines(): Generator<ExportedLine> {
    for (const { line, time } of entries)
      yield { text: bytes.subarray(starts[line], (starts[line + 1] ?? 0) - 1), line, time };
  }
  return {
    lines: lines(),
    entries: all.filter(({ time }) => !Number.isNaN(time)),
    hasStrayTraces,
    problems: [],
  };
};

/** Reads a journal with uptimes. Its log has the same lines, with dates. */
export const convertUptimes: Converter = async (bytes, control) => {
  const { lines, problem } = withDates(bytes.toString().split('\n'));
  return { ...(await convertLines(Buffer.from(lines.join('\n')), control)), problems: [problem] };
};

/** Reads records in frames. Its log has the same lines, as plain JSON. */
export const convertFrames: Converter = (bytes, control) =>
  convertLines(Buffer.from(bytes.toString().split('\n').map(withoutFrame).join('\n')), control);

export const LINES_PER_YIELD = 200;

/** Writes messages with the prefix of their source. `fieldNames` are those of the first. */
function logOf(all: readonly StoredMessage[], fieldNames: readonly string[], problem?: string): ConvertedLog {
  const messages = all.slice(0, MAX_ENTRIES);
  const { lines, hasStrayTraces, lacksHosts } = exportedLines(messages);
  const problems = [
    all.length > MAX_ENTRIES ? t('only the first {0} entries were read', MAX_ENTRIES) : problem,
    lacksHosts ? missingHostText(fieldNames) : undefined,
  ];
  return { lines, entries: messages, hasStrayTraces, problems };
}

/** Reads one JSON document, or several in a row. */
export const convertJson: Converter = async (bytes, control = {}) =>
  logOf(...(await messagesInJson(bytes, control)));

/** A separate function, so that the places of the entries are freed before the messages are ordered. */
async function messagesInJson(bytes: Buffer, control: TaskControl): Promise<Parameters<typeof logOf>> {
  const { entries, problem } = await jsonEntries(bytes, (name) => isNameOf('message', name), control);
  const yielder = new Yielder(control);
  const positionOf = positionFinder(bytes);
  const store = new TextStore(bytes.length);
  const messages: StoredMessage[] = [];
  const textOf = ({ start, end }: JsonRange): string => bytes.toString('utf8', start, end);
  let fieldNames: string[] | undefined;
  for (const entry of entries) {
    const fields = fieldsInJson(textOf(entry), entry.labels?.map(textOf));
    fieldNames ??= fields.map(({ name }) => name);
    const message = messageOfFields(fields);
    if (message) messages.push(new StoredMessage(message, store, positionOf(entry.start)));
    await yielder.yieldIfDue();
  }
  const isPartial = messages.length < entries.length || messages.length === 0;
  return [
    messages,
    fieldNames ?? [],
    problem ?? (isPartial ? unknownJsonText(fileHeadOf(bytes)) : undefined),
  ];
}

/** Creates a function that converts ascending byte offsets to lines and columns. */
function positionFinder(bytes: Buffer): (offset: number) => { line: number; column: number } {
  let line = 0;
  let column = 0;
  let from = 0;
  let lineEnd = bytes.indexOf(LF);
  return (offset) => {
    for (; lineEnd >= 0 && lineEnd < offset; lineEnd = bytes.indexOf(LF, from)) {
      line++;
      column = 0;
      from = lineEnd + 1;
    }
    column += bytes.toString('utf8', from, offset).length;
    from = offset;
    return { line, column };
  };
}

/** Reads a table with a header row. */
export const convertCsv: Converter = async (bytes, control = {}) => {
  const table = csvTableIn(fileHeadOf(bytes));
  if (!table) return logOf([], []);
  const rows = new CsvMessages(table, new TextStore(bytes.length));
  const yielder = new Yielder(control);
  const endOfLine = (from: number): number => bytes.indexOf(LF, from) + 1 || bytes.length;
  let start = 0;
  for (let line = 0; line <= table.headerLine; line++) start = endOfLine(start);
  // A chunk that ends inside a cell is retried at twice its size.
  for (let size = CHUNK_SIZE; start < bytes.length && rows.count <= MAX_ENTRIES;) {
    const end = endOfLine(start + size);
    const isLast = end === bytes.length;
    if (rows.add(bytes.toString('utf8', start, end), isLast)) [start, size] = [end, CHUNK_SIZE];
    else if (isLast) return logOf(rows.finish(), table.header, t('the CSV ends inside a quoted cell'));
    else size *= 2;
    await yielder.yieldIfDue();
  }
  return logOf(rows.finish(), table.header, skippedText(rows.skipped));
};

function skippedText(lines: readonly number[]): string | undefined {
  const [first] = lines;
  if (first === undefined) return undefined;
  return lines.length === 1
    ? t('skipped 1 row that does not match the header (line {0})', first + 1)
    : t('skipped {0} rows that do not match the header (first on line {1})', lines.length, first + 1);
}
