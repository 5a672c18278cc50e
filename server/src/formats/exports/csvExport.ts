import { dsvFormat } from 'd3-dsv';
import { type FieldName, isNameOf } from '../../log/fieldNames.ts';
import type { FileHead } from '../../log/format.ts';
import { isOnlyAnswer } from '../../zookeeper/fourLetterWords.ts';
import { splitSource } from '../layouts/collector.ts';
import { createField, type JsonValue, jsonValuesIn } from '../layouts/jsonLine.ts';
import { LEVEL, loggerTextStart, STACK_TRACE } from '../layouts/loggerTextStart.ts';
import { isSourcePrefix, outerWrapperOf } from '../layouts/wrappers.ts';
import { type ExportedMessage, messageOfFields, StoredMessage } from './exportedMessages.ts';
import type { TextStore } from './storedEntries.ts';

// Splunk, Kibana, Grafana and CloudWatch export logs as CSV (RFC 4180) with a header row. A stack trace is
// one cell of several lines.

/** How the rows of a CSV export are read. */
export interface CsvTable {
  readonly delimiter: string;
  /** The 0-based line of the header row. Lines above it are a title. */
  readonly headerLine: number;
  readonly header: readonly string[];
  /** The field name of each column; '' for a column that is ignored. */
  readonly names: readonly string[];
}

const DELIMITERS = [',', ';', '\t', '|'];
const MAX_TITLE_LINES = 12;
const COLUMN_NAME = /^[^\s\d:{}][^:{}]{0,120}$/;
const TIME = /\d:\d\d:\d\d/;
/** The share of the first rows that must match the header. */
const MIN_MATCHING_SHARE = 0.8;
/** A column with more distinct values than this is not a column of host names. */
const MAX_SOURCES = 16;

/** Finds the table in a CSV file that has a header row and log records; undefined for any other file. */
export function csvTableIn({ lines }: FileHead): CsvTable | undefined {
  if (isOnlyAnswer(lines)) return undefined;
  const firstLines = lines.slice(0, MAX_TITLE_LINES);
  const firstRecord = firstLines.findIndex((line) => LEVEL.test(line) && TIME.test(line));
  // The header is the last row of names, because a title may have the same number of cells.
  for (
    let headerLine = (firstRecord < 0 ? firstLines.length : firstRecord) - 1;
    headerLine >= 0;
    headerLine--
  ) {
    for (const delimiter of DELIMITERS) {
      const format = dsvFormat(delimiter);
      const header = format.parseRows(firstLines[headerLine] ?? '')[0]?.map((name) => name.trim()) ?? [];
      if (!isHeader(header)) continue;
      // Docker Compose writes `zookeeper-1  | ===> Launching`.
      const isPrefixed = isSourcePrefix(outerWrapperOf(lines));
      if (isPrefixed && !header.slice(1).some((name) => hasName(name, 'message', 'time'))) continue;
      const rows = format.parseRows(lines.slice(headerLine + 1).join('\n'));
      const names = fieldNames(
        header,
        rows.filter((row) => !isBlank(row) && !continuesRecord(row)),
      );
      if (names) return { delimiter, headerLine, header, names };
    }
  }
  return undefined;
}

/** Whether the hosts come before the message, so that a table can be read like lines with a prefix. */
export const hasHostsFirst = ({ names }: CsvTable): boolean =>
  !names.slice(names.indexOf('message')).some((name) => hasName(name, 'pod', 'source'));

function isHeader(cells: readonly string[]): boolean {
  const names = cells.filter(Boolean);
  if (!names.every((name) => COLUMN_NAME.test(name)) || continuesRecord(cells)) return false;
  return names.length > 1 || hasName(names[0] ?? '', 'message');
}

const hasName = (name: string, ...kinds: FieldName[]): boolean => kinds.some((kind) => isNameOf(kind, name));

const isBlank = (row: readonly string[]): boolean => row.every((cell) => cell.trim() === '');

/** Whether a row is a line of a stack trace that was exported without quotation marks. */
function continuesRecord(row: readonly string[]): boolean {
  const [first = '', second = ''] = row;
  return STACK_TRACE.test(first.trim() || second) && !row.some((cell) => TIME.test(cell));
}

const isLogLine = (cell: string): boolean =>
  LEVEL.test(cell) && TIME.test(cell) && loggerTextStart(cell) !== undefined;

/** Names the columns from their headers and first rows. Undefined if the rows are not log records. */
function fieldNames(header: readonly string[], allRows: readonly string[][]): string[] | undefined {
  const rows = allRows.filter((row) => row.length >= header.length);
  // The last row may be cut off.
  if (rows.length === 0 || rows.length < MIN_MATCHING_SHARE * (allRows.length - 1)) return undefined;
  const columns = header.map((_, column) => rows.map((row) => row[column]?.trim() ?? ''));
  // Removes bracketed suffixes and spaces from names such as `TimeGenerated [UTC]` and `Pod Name`.
  const names = header.map((name) => name.replace(/ ?[[(].*|\s/g, ''));
  const logLineCounts = columns.map((cells) => cells.filter(isLogLine).length);
  const maxCount = Math.max(...logLineCounts);
  const namedColumn = names.findIndex(
    (name, at) => hasName(name, 'message') && logLineCounts[at] === maxCount,
  );
  const messageColumn = namedColumn < 0 && maxCount > 0 ? logLineCounts.indexOf(maxCount) : namedColumn;
  // Extra cells suggest a plain log that was split at a comma, such as the one in `10:32:31,666`.
  const exactRows = rows.filter((row) => isBlank(row.slice(header.length)));
  // Below a sentence with a comma, each log line is cut at a comma of its own, and goes on in the next cell.
  const isCutMessage = rows.some(([, cell = '']) => /\s/.test(cell) && !TIME.test(cell));
  if (messageColumn === 0 && namedColumn < 0 && isCutMessage) return undefined;
  if (messageColumn < 0 || (maxCount === 0 && exactRows.length < MIN_MATCHING_SHARE * rows.length))
    return undefined;
  for (const [at, name] of names.entries()) {
    // A whole log line has its own level, which the platform may only have guessed.
    const isRepeated = maxCount > 0 && hasName(name, 'level', 'className', 'thread');
    if (at === messageColumn) names[at] = 'message';
    else if (isRepeated || hasName(name, 'message')) names[at] = '';
  }
  const sourceColumn = columns.findIndex(
    (cells, at) => at < messageColumn && names[at] !== '' && looksLikeHostNames(cells),
  );
  const messages = rows.map((row) => messageOfFields(fieldsOf(row, names)));
  const hasHosts = messages.some((candidate) => splitSource(candidate?.source ?? '').host !== '');
  if (maxCount > 0 && sourceColumn >= 0 && !hasHosts) names[sourceColumn] = 'host';
  const isRecord = (candidate?: ExportedMessage): boolean =>
    !!candidate && LEVEL.test(candidate.text) && !Number.isNaN(candidate.time);
  return maxCount > 0 || messages.filter(isRecord).length > rows.length / 4 ? names : undefined;
}

/** Whether the cells of a column with an unknown name are a few host names. */
function looksLikeHostNames(cells: readonly string[]): boolean {
  const values = [...new Set(cells)];
  const isName = (cell: string): boolean =>
    /^[\w.-]+$/.test(cell) &&
    /[a-z]|\.\d+\./i.test(cell) &&
    !/^std/.test(cell) &&
    !LEVEL.test(cell.toUpperCase());
  return (
    values.length > 1 && values.length <= Math.min(MAX_SOURCES, cells.length / 2) && values.every(isName)
  );
}

function fieldsOf(row: readonly string[], names: readonly string[]): JsonValue[] {
  return names.flatMap((name, column) => {
    const cell = row[column] ?? '';
    // A space after the delimiter is no indent.
    if (name === 'message') return createField(name, cell.replace(/^ (?! |at )/, ''));
    const text = cell.trim();
    // Kibana writes `-` for a missing value, and Grafana the labels as JSON.
    if (name === '' || text === '' || text === '-') return [];
    const labels = name === 'labels' ? jsonValuesIn(text) : undefined;
    return (
      labels?.filter((label) =>
        hasName(label.name, 'pod', 'source', 'container', 'file', 'program', 'service'),
      ) ?? createField(name, text)
    );
  });
}

/** A sentinel row. The parser returns it only if the text before it has no open quotation mark. */
const END = '\0';

/** Collects the messages of a table, chunk by chunk. */
export class CsvMessages {
  /** The 0-based lines of rows that do not match the header. */
  readonly skipped: number[] = [];
  readonly #table: CsvTable;
  readonly #store: TextStore;
  readonly #messages: StoredMessage[] = [];
  /** The last message, which further rows may continue. */
  #open: { message: ExportedMessage; readonly line: number } | undefined;
  #line: number;

  constructor(table: CsvTable, store: TextStore) {
    this.#table = table;
    this.#store = store;
    this.#line = table.headerLine + 1;
  }

  get count(): number {
    return this.#messages.length + Number(this.#open !== undefined);
  }

  /** Returns all messages, after the last chunk. */
  finish(): readonly StoredMessage[] {
    this.#close();
    return this.#messages;
  }

  /**
   * Adds the next whole lines below the header. Returns false if they end inside a cell. In that case it adds
   * nothing, unless this is the last chunk (`isLast`), whose complete rows are still added.
   */
  add(text: string, isLast: boolean): boolean {
    const rows = dsvFormat(this.#table.delimiter).parseRows(text + (text.endsWith('\n') ? '' : '\n') + END);
    const isComplete = rows.pop()?.join() === END;
    if (isComplete || isLast) for (const row of rows) this.#addRow(row);
    return isComplete;
  }

  #addRow(row: string[]): void {
    const { delimiter, header, names } = this.#table;
    const line = this.#line;
    const text = row.join(delimiter);
    this.#line += text.split('\n').length;
    if (isBlank(row) || header.every((name, column) => name === row[column]?.trim())) return;
    const column = names.indexOf('message');
    const open = this.#open;
    if (open && column > 0 && continuesRecord(row)) {
      open.message = { ...open.message, text: `${open.message.text}\n${text}` };
      return;
    }
    const hasExtraCells = !isBlank(row.slice(names.length));
    // A message in the last column may contain the delimiter without quotation marks.
    if (hasExtraCells && column === names.length - 1) row[column] = row.slice(column).join(delimiter);
    const fits = row.length >= names.length && (!hasExtraCells || column === names.length - 1);
    const message = fits ? messageOfFields(fieldsOf(row, names)) : undefined;
    if (!message) {
      this.skipped.push(line);
      return;
    }
    this.#close();
    this.#open = { message, line };
  }

  #close(): void {
    if (this.#open) this.#messages.push(new StoredMessage(this.#open.message, this.#store, this.#open));
    this.#open = undefined;
  }
}
