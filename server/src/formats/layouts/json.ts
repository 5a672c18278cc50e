import { cachedByText } from '../../log/cached.ts';
import { listsBy } from '../../log/listsBy.ts';
import { type LogCollector, sourceOfProgram, statedBySource, type UnwrappedLine } from './collector.ts';
import { type JsonValue, jsonValuesIn } from './jsonLine.ts';
import { loggerTextStart, STACK_TRACE } from './loggerTextStart.ts';

/**
 * The field names that loggers and collectors use for the parts of a record, with or without a leading `_`.
 * The end of a nested name, such as `level` in `log.level`, also matches.
 */
const FIELD_NAMES = {
  time: /^[@_]?(?:timestamp|time|ts|date|datetime|timemillis|epochmillis|instant|epochsecond|timegenerated|time_?unix_?nano|_realtime_timestamp)$/i,
  level: /^(?:(?:log)?_?level|_?levelname|severity(?:[._]?text)?|lvl)$/i,
  className: /^_?(?:logger(?:_?name)?|category|class(?:_?name)?|(?:instrumentation_?)?scope[._]?name)$/i,
  thread: /^_?thread(?:[_.]?name)?$/i,
  message: /^(?:(?:short_|@)?message|msg|log|text|line|body(?:\.(?:stringvalue|text))?|textpayload|_raw)$/i,
  nanos: /^nanoofsecond$/i,
  pod: /^(?:(?:k8s|kube(?:rnetes)?)[_@])?pod(?:[_.@]?name)?$/i,
  container: /^(?:(?:k8s|kube(?:rnetes)?)[_@])?container(?:[_.@]?name)?$/i,
  file: /^(?:(?:log[_@])?file(?:[_.@]?(?:path|name))?|path|source)$/i,
  service: /^(?:service(?:[_.@]?name)?|job|app(?:lication)?(?:_?name)?|sourcetype|@log|loggroup(?:name)?)$/i,
  source: /^(?:_?host(?:[_.@]?name)?|@?logstream(?:name)?)$/i,
  instance: /(?:^|\/)(?:resource_name|instance_id)$/i,
  trace: /^_?(?:stack_?trace|extendedstacktrace|throwable|exception|full_message)$/i,
} as const;

/** Whether a field with this name usually holds the log message. */
export const isMessageName = (name: string): boolean => FIELD_NAMES.message.test(name);

/** Returns the names of a field as the source of a regular expression, which must ignore case. */
export const namesOf = (field: JsonFieldName): string => FIELD_NAMES[field].source.slice(1, -1);

const MESSAGE_KEY = new RegExp(`(?:^|[". ])${namesOf('message')}["=]`, 'i');

/** Whether a line may have such a field. This is much quicker than parsing it. */
export const hasMessageName = (line: string): boolean => MESSAGE_KEY.test(line);

/** The syslog levels by number, as used by GELF. */
const NUMBERED_LEVELS = ['FATAL', 'FATAL', 'FATAL', 'ERROR', 'WARN', 'INFO', 'INFO', 'DEBUG'];

export type JsonFieldName = keyof typeof FIELD_NAMES;

/** Finds the value for one of the names above. A whole name wins over the end of a nested one. */
export function findField(values: readonly JsonValue[], name: JsonFieldName): JsonValue | undefined {
  let nested: JsonValue | undefined;
  for (const value of values) {
    const match = matchesOf(value.name).get(name);
    if (match === 'whole') return value;
    if (match) nested ??= value;
  }
  return nested;
}

/** Finds the fields that a name stands for. All records of a file have the same few names. */
const matchesOf = cachedByText((path): ReadonlyMap<string, 'whole' | 'end'> => {
  const last = path.lastIndexOf('.');
  const ends = last < 0 ? [] : [path.slice(last + 1), path.slice(path.lastIndexOf('.', last - 1) + 1)];
  const matches = new Map<string, 'whole' | 'end'>();
  for (const [field, pattern] of Object.entries(FIELD_NAMES))
    if (pattern.test(path)) matches.set(field, 'whole');
    else if (ends.some((end) => pattern.test(end))) matches.set(field, 'end');
  return matches;
});

/** Tells the path of a log from other values of such a field: a host, a Java file, or the path of a request. */
const LOG_PATH = /\.(?:log|out)\b|\/var\/log\//;

/** Reads which program of its host wrote a record. A pod's files are those of its containers. */
function programIn(values: readonly JsonValue[]): string {
  const files = values.filter(({ text, name }) => matchesOf(name).has('file') && LOG_PATH.test(text));
  const file = files.find(({ text }) => /[/\\]/.test(text)) ?? files[0];
  const field =
    findField(values, 'container') ??
    (findField(values, 'pod') ? undefined : (file ?? findField(values, 'service')));
  return asRelativePath(field?.text.slice(-MAX_PROGRAM_LENGTH) ?? '');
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
  const sources = listsBy(messages, ({ source }) => source);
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
  return others.filter(({ text }) => loggerTextStart(text) === 0).length * 2 > others.length;
}

/** The log line in the fields of a record; undefined if none of them is a message. */
export function lineOfFields(
  values: readonly JsonValue[],
  wrapsLines?: (source: string) => boolean,
): UnwrappedLine | undefined {
  const message = findField(values, 'message');
  if (!message) return undefined;
  const level = findField(values, 'level');
  const time = findField(values, 'time');
  const date = time && dateOf(time.text, Number(findField(values, 'nanos')?.text ?? 0));
  const className = findField(values, 'className');
  // The pod identifies the server best: a host may run several pods, or be the collector's own.
  const host = findField(values, 'pod') ?? findField(values, 'source') ?? findField(values, 'instance');
  const source = sourceOfProgram(host?.text ?? '', programIn(values));
  const isLine = ({ name, text }: JsonValue): boolean =>
    name === 'textPayload' || loggerTextStart(text) === 0 || STACK_TRACE.test(text.trimStart());
  // A collector may add a level of its own to every line.
  if (!level || date === undefined || wrapsLines?.(source) || (!className && isLine(message))) {
    const collectedAt = date === undefined ? NaN : Date.parse(date);
    const text = message.text.replace(/\r?\n$/, '');
    return {
      text,
      columnOf: message.columnOf,
      source,
      stated: statedBySource(source),
      ...(Number.isNaN(collectedAt) ? {} : { collectedAt }),
    };
  }
  const thread = findField(values, 'thread');
  const trace = findField(values, 'trace');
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
  const message = findField(values, 'message');
  const trace = findField(values, 'trace');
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
