import type { Columns } from '../../log/compact.ts';
import { uncolouredLine } from '../../log/copiedText.ts';
import type { FieldValue, Level } from '../../log/record.ts';
import { goUnquoted } from './goQuoted.ts';
import { lookUp } from '../lookUp.ts';

/** A field of a line. Its range covers name and value, and `valueRange` covers the value without quotes. */
export interface LogField extends Columns {
  readonly name: string;
  readonly value: FieldValue;
  readonly valueRange: Columns;
}

/** One parsed header line of tcpmon's log, from either the console or the file format. */
export interface TcpmonLogLine {
  readonly level: Level | undefined;
  /** The source location that logged the line: `cmd/export2.go:69`, possibly with the module before it. */
  readonly caller: string | undefined;
  readonly message: string;
  readonly fields: readonly LogField[];
  readonly stampRange: Columns;
  readonly callerRange: Columns | undefined;
  readonly messageRange: Columns | undefined;
}

const LEVELS: Readonly<Record<string, Level>> = {
  TRC: 'TRACE',
  DBG: 'DEBUG',
  INF: 'INFO',
  WRN: 'WARN',
  ERR: 'ERROR',
  FTL: 'FATAL',
  PNC: 'FATAL',
  trace: 'TRACE',
  debug: 'DEBUG',
  info: 'INFO',
  warn: 'WARN',
  error: 'ERROR',
  fatal: 'FATAL',
  panic: 'FATAL',
};

/** Parses a line that the header finder has accepted. */
export const parseLine = (line: string): TcpmonLogLine =>
  line.startsWith('{') ? parseJsonLine(line) : parseConsoleLine(line);

const HEADER = /(?:^|\]: )(\d{4}-\d\d-\d\dT\S+) (\S{3})(?: (\S+:\d+) >)?(?= |$)/;

function parseConsoleLine(line: string): TcpmonLogLine {
  const { text: stripped, columnOf } = uncolouredLine(line);
  const text = stripped.trimEnd();
  const header = HEADER.exec(text);
  const [headerText = '', stamp = '', level = '', caller] = header ?? [];
  const from = (header?.index ?? 0) + headerText.length;
  const rangeOf = (start: number, end: number): Columns => ({
    start: columnOf(start),
    end: lastColumn(start, end),
  });
  // The end is the column after the last character, so that a following colour code is excluded.
  const lastColumn = (start: number, end: number): number =>
    end > start ? columnOf(end - 1) + 1 : columnOf(start);
  const stampStart = text.indexOf(stamp);
  const callerStart = caller === undefined ? -1 : text.indexOf(caller, stampStart + stamp.length);
  const { messageEnd, fields } = fieldsFrom(text, from);
  const messageStart = from + (text.slice(from).length - text.slice(from).trimStart().length);
  const hasMessage = messageEnd > messageStart;
  return {
    level: lookUp(LEVELS, level),
    caller,
    message: hasMessage ? text.slice(messageStart, messageEnd) : '',
    fields: fields.map(({ name, rawValue, start, end }) => {
      const quote = rawValue.startsWith('"') ? 1 : 0;
      return {
        name,
        value: valueOf(goUnquoted(rawValue), quote > 0),
        ...rangeOf(start, end),
        valueRange: rangeOf(end - rawValue.length + quote, end - quote),
      };
    }),
    stampRange: rangeOf(stampStart, stampStart + stamp.length),
    callerRange: caller === undefined ? undefined : rangeOf(callerStart, callerStart + caller.length),
    messageRange: hasMessage ? rangeOf(messageStart, messageEnd) : undefined,
  };
}

interface RawField extends Columns {
  readonly name: string;
  readonly rawValue: string;
}

const FIELD = / ([A-Za-z_][\w.-]*)=("(?:[^"\\]|\\.)*"|[^\s"\\]*)(?= |$)/y;

/**
 * Finds the fields at the end of a line, and where the message before them ends. Fields must continue to the
 * end.
 */
function fieldsFrom(text: string, from: number): { messageEnd: number; fields: RawField[] } {
  let fields: RawField[] = [];
  let messageEnd = text.length;
  for (let at = from; at < text.length;) {
    FIELD.lastIndex = at;
    const match = FIELD.exec(text);
    if (match) {
      if (fields.length === 0) messageEnd = at;
      const end = at + match[0].length;
      fields.push({ name: match[1] ?? '', rawValue: match[2] ?? '', start: at + 1, end });
      at = end;
    } else {
      // What looked like fields was part of the message.
      fields = [];
      messageEnd = text.length;
      const next = text.indexOf(' ', at + 1);
      at = next < 0 ? text.length : next;
    }
  }
  return { messageEnd, fields };
}

const MEMBER = /[{,]"((?:[^"\\]|\\.)*)":("(?:[^"\\]|\\.)*"|[^",{}[\]]+)/g;

function parseJsonLine(line: string): TcpmonLogLine {
  const fields: LogField[] = [];
  const standardFields = new Map<string, LogField>();
  for (const match of line.matchAll(MEMBER)) {
    const [, name = '', rawValue = ''] = match;
    const start = match.index + 1;
    const end = match.index + match[0].length;
    const quote = rawValue.startsWith('"') ? 1 : 0;
    const value = jsonValue(rawValue);
    const field = {
      name,
      value,
      start,
      end,
      valueRange: { start: end - rawValue.length + quote, end: end - quote },
    };
    if (/^(?:level|time|caller|message)$/.test(name)) standardFields.set(name, field);
    else fields.push(field);
  }
  const text = (name: string): string | undefined => {
    const value = standardFields.get(name)?.value;
    return value === undefined ? undefined : String(value);
  };
  return {
    level: lookUp(LEVELS, text('level') ?? ''),
    caller: text('caller'),
    message: text('message') ?? '',
    fields,
    stampRange: standardFields.get('time')?.valueRange ?? { start: 0, end: 0 },
    callerRange: standardFields.get('caller')?.valueRange,
    messageRange: standardFields.get('message')?.valueRange,
  };
}

function jsonValue(rawValue: string): FieldValue {
  try {
    const value: unknown = JSON.parse(rawValue);
    if (typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value))
      return value as FieldValue;
  } catch {
    // A damaged value is shown unchanged.
  }
  return rawValue;
}

function valueOf(text: string, quoted: boolean): FieldValue {
  if (quoted || !/^-?\d+(?:\.\d+)?$/.test(text)) return text;
  const value = Number(text);
  return Number.isSafeInteger(value) || (text.includes('.') && Number.isFinite(value)) ? value : text;
}
