import { cachedByText } from '../../log/cached.ts';
import { type Fields, fieldsIn, isNameOf, namesOf } from '../../log/fieldNames.ts';
import { isSystemProgram, readSyslogLine } from '../../log/syslogHeader.ts';
import {
  type LogCollector,
  sourceOfProgram,
  statedBySource,
  type UnwrappedLine,
  withLineBreaks,
} from './collector.ts';
import { type JsonValue, jsonValuesIn } from './jsonLine.ts';
import { loggerTextStart, STACK_TRACE } from './loggerTextStart.ts';

const MESSAGE_KEY = new RegExp(`(?:^|[". ])${namesOf('message')}["=]`, 'i');

/** Whether a line may have such a field. This is much quicker than parsing it. */
export const hasMessageName = (line: string): boolean => MESSAGE_KEY.test(line);

/** The syslog levels by number, as used by GELF. */
const NUMBERED_LEVELS = ['FATAL', 'FATAL', 'FATAL', 'ERROR', 'WARN', 'INFO', 'INFO', 'DEBUG'];

/** Tells the path of a log from other values of such a field: a host, a Java file, or the path of a request. */
const LOG_PATH = /\.(?:log|out)\b|\/var\/log\//;

/** The program that stands for those of a host's system, such as systemd and cron. */
export const HOST_LOG = 'syslog';
/** A tag as a syslog writes it: `systemd[1]:`. */
const TAG = /^([^\s[:]{1,80})(?:\[(\d{1,10})\])?:?$/;

/** Who wrote a record. */
interface Writer {
  readonly source: string;
  /** For a program of the host's system: what a syslog has between the date and the text. */
  readonly header?: string;
  /** Set if it came through a syslog, whose level is not the logger's. */
  readonly isFromSyslog?: boolean;
}

function writerOf(values: readonly JsonValue[], fields: Fields<JsonValue>): Writer {
  // The pod identifies the server best: a host may run several pods, or be the collector's own.
  const host = (fields.pod ?? fields.source ?? fields.instance)?.text ?? '';
  const sourceOf = (program = ''): string =>
    sourceOfProgram(host, asRelativePath(program.slice(-MAX_PROGRAM_LENGTH)));
  // A pod's files are those of its containers.
  if (fields.container ?? fields.pod) return { source: sourceOf(fields.container?.text) };
  const files = fields.file
    ? values.filter(({ text, name }) => isNameOf('file', name) && LOG_PATH.test(text))
    : [];
  const file = files.find(({ text }) => /[/\\]/.test(text)) ?? files[0];
  const mayBeSyslog = host !== '' && !fields.className && !fields.thread;
  const field = mayBeSyslog ? (fields.program ?? fields.service ?? fields.tag) : fields.service;
  const [, tag, pid = fields.pid?.text] = (mayBeSyslog && TAG.exec(field?.text ?? '')) || [];
  if (tag === undefined) return { source: sourceOf((file ?? field)?.text) };
  const isFromSyslog = field !== fields.service;
  const name = isFromSyslog ? tag : field?.text;
  if (!isSystemProgram(tag)) return { source: sourceOf(file?.text ?? name), isFromSyslog };
  const header = `${host} ${tag}${Number(pid) > 0 ? `[${pid}]` : ''}: `;
  return { source: sourceOf(file?.text ?? (isFromSyslog ? HOST_LOG : name)), header };
}

const MAX_PROGRAM_LENGTH = 120;

/** Removes a drive, an AWS account, a rotation suffix, and all that cannot be in the prefix of a line. */
const asRelativePath = cachedByText((text) =>
  text
    .replace(/^(?:\d{12}|[a-z]):|(?<=\.(?:log|out))[._-]\d[\w.-]*$/gi, '')
    .split(/[^\w.@+=~-]+/)
    .filter((name) => /\w/.test(name))
    .join('/'),
);

/**
 * Learns from some lines how to extract a log line from JSON: either the text that a collector wrapped, or the
 * separate fields that a logger wrote.
 */
export function learnJsonCollector(lines: readonly string[]): LogCollector {
  const messages = lines.flatMap((line) => lineOfFields(jsonValuesIn(line) ?? [], () => true) ?? []);
  const sources = Map.groupBy(messages, ({ source }) => source);
  const verdicts = new Map([...sources].map(([source, own]) => [source, areLogLines(own)]));
  // A source may begin after these lines.
  const areAllWrapped = ![...verdicts.values()].includes(false);
  const wrapsLines = (source: string): boolean => verdicts.get(source) ?? areAllWrapped;
  return (line) => {
    const values = jsonValuesIn(line);
    const unwrapped = values && lineOfFields(values, wrapsLines);
    return unwrapped ?? { text: line, columnOf: (index) => index, source: '' };
  };
}

/** Whether most messages of a source are whole log lines. Any level beside them is then the collector's. */
export function areLogLines(messages: readonly { readonly text: string }[]): boolean {
  const others = messages.filter(({ text }) => !STACK_TRACE.test(text.trimStart()));
  return others.filter(({ text }) => isLogLine(text)).length * 2 > others.length;
}

/** The decorators of a GC line, or its date and uptime in JDK 8. */
const GC_LINE = /^(?:\[\d[^\]]{1,40}\]\[|\d{4}-[\dT:.+-]{23}: \d)/;

const isLogLine = (text: string): boolean => loggerTextStart(text) === 0 || GC_LINE.test(text);

const SYSLOG_PATH = /(?:^|\/)(?:syslog|messages|daemon\.log)[\d.-]{0,12}$/;
/** The start of a logger's line, or of a line of its stack trace. */
const LOGGED_TEXT = /^(?:\[?\d{4}-\d\d-\d\d[T ]\d\d:|\t)/;

/**
 * Reads a message that is a line of a host's syslog. A program with a logger is a source of its own, as in that file.
 * Undefined for any other message, and for the other lines of a file that is named.
 */
function lineOfSyslog(
  { source: host, pod, container, file, program, service }: Fields<JsonValue>,
  message: JsonValue,
): UnwrappedLine | undefined {
  const name = (file ?? service)?.text ?? HOST_LOG;
  const mayBeSyslog = host && !(pod ?? container ?? program) && SYSLOG_PATH.test(name);
  const parts = mayBeSyslog && !message.text.startsWith('{') ? readSyslogLine(message.text) : undefined;
  if (!host || !parts) return undefined;
  const { text, columnOf } = withLineBreaks(parts.text);
  const isLogged = LOGGED_TEXT.test(text) || isLogLine(text) || STACK_TRACE.test(text);
  if (!isLogged || isSystemProgram(parts.tag))
    return (file ?? service)
      ? undefined
      : { text: message.text, columnOf: message.columnOf, source: sourceOfProgram(host.text, HOST_LOG) };
  // A central syslog has the lines of other hosts.
  const isOwn = [host.text, 'localhost'].some((own) => own.split('.')[0] === parts.host.split('.')[0]);
  const start = message.text.length - parts.text.length;
  return {
    text,
    columnOf: (index) => message.columnOf(start + columnOf(index)),
    source: sourceOfProgram(isOwn ? host.text : parts.host, asRelativePath(parts.tag)),
  };
}

/** The log line in the fields of a record; undefined if none of them is a message. */
export function lineOfFields(
  values: readonly JsonValue[],
  wrapsLines?: (source: string) => boolean,
): UnwrappedLine | undefined {
  const fields = fieldsIn(values);
  const { message, level, time, className, thread, trace } = fields;
  if (!message) return undefined;
  const date = time && dateOf(time.text, Number(fields.nanos?.text ?? 0));
  const collectedAt = (date !== undefined && Date.parse(date)) || undefined;
  const inSyslog = lineOfSyslog(fields, message);
  if (inSyslog) return { ...inSyslog, stated: statedBySource(inSyslog.source), collectedAt };
  const { source, header, isFromSyslog } = writerOf(values, fields);
  if (header !== undefined && date !== undefined && !readSyslogLine(message.text)) {
    const parts = [
      { text: date.replace(' ', 'T'), value: time },
      { text: ` ${header}` },
      { text: message.text.trim(), value: message },
    ];
    return { ...assembleLine(source, parts), collectedAt };
  }
  const isLine = ({ name, text }: JsonValue): boolean =>
    name === 'textPayload' || isLogLine(text) || STACK_TRACE.test(text.trimStart());
  // A collector may add a level of its own to every line.
  if (
    !level ||
    date === undefined ||
    isFromSyslog ||
    wrapsLines?.(source) ||
    (!className && isLine(message))
  ) {
    // rsyslog keeps the space that followed the tag.
    const skipped = isFromSyslog && message.text.startsWith(' ') ? 1 : 0;
    const { text, columnOf } = withLineBreaks(message.text.slice(skipped).replace(/\r?\n$/, ''));
    return {
      text,
      columnOf: (index) => message.columnOf(skipped + columnOf(index)),
      source,
      stated: statedBySource(source),
      collectedAt,
    };
  }
  return assembleLine(source, [
    { text: date, value: time },
    { text: ' ' },
    { text: NUMBERED_LEVELS[Number.parseInt(level.text)] ?? level.text.toUpperCase(), value: level },
    { text: ' [' },
    { text: thread?.text ?? '', value: thread },
    { text: '] ' },
    { text: className?.text ?? '?', value: className },
    { text: ' - ' },
    { text: message.text, value: message },
    ...traceParts(message, trace),
  ]);
}

/** Lists the texts in a record, decoded: its message with its stack trace, and then all other values. */
export function textsOfFields(values: readonly JsonValue[]): string[] {
  const { message, trace } = fieldsIn(values);
  const others = values.filter((value) => value !== message && (!message || value !== trace));
  const parts = message ? [message, ...traceParts(message, trace)] : [];
  return [parts.map(({ text }) => text).join(''), ...others.map(({ text }) => text)];
}

/** The stack trace below a message. GELF's full message repeats the short one before it. */
function traceParts(message: JsonValue, trace: JsonValue | undefined): JsonPart[] {
  if (!trace) return [];
  const skipped =
    trace.name === 'full_message' && trace.text.startsWith(message.text) ? message.text.length + 1 : 0;
  const text = trace.text.slice(skipped).trimEnd();
  const value = {
    ...trace,
    text: trace.text.slice(skipped),
    columnOf: (index: number) => trace.columnOf(skipped + index),
  };
  return text === '' ? [] : [{ text: '\n' }, { text, value }];
}

/** Returns a date as text. A number is read as seconds, or fractions of a second, since the epoch. */
function dateOf(text: string, nanos: number): string | undefined {
  const [, seconds, fraction = '0'] = /^(\d{10})(?:\.?(\d{1,9}))?$/.exec(text) ?? [];
  if (seconds !== undefined) {
    const ms = Number(fraction.padEnd(3, '0').slice(0, 3)) + (nanos > 0 && nanos < 1e9 ? nanos / 1e6 : 0);
    return new Date(Number(seconds) * 1000 + ms).toISOString();
  }
  return /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d/.test(text) ? text : undefined;
}

interface JsonPart {
  readonly text: string;
  readonly value?: JsonValue | undefined;
}

/** Assembles a line from values. The separators between them do not exist in the file. */
function assembleLine(source: string, parts: readonly JsonPart[]): UnwrappedLine {
  const starts: number[] = [];
  let text = '';
  for (const part of parts) {
    starts.push(text.length);
    text += part.text;
  }
  return {
    text,
    source,
    stated: statedBySource(source),
    columnOf(index) {
      const at = starts.findLastIndex((start) => start <= index);
      const part = parts[at];
      const inside = index - (starts[at] ?? 0);
      if (part?.value) {
        const { length } = part.value.text;
        const isVerbatim = part.text.length === length;
        return part.value.columnOf(isVerbatim || inside === 0 ? inside : length);
      }
      // An index between two values maps to the end of the first.
      const before = parts[at - 1];
      return before?.value?.columnOf(before.value.text.length) ?? 0;
    },
  };
}
