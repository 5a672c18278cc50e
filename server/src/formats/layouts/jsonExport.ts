import type { FileHead } from '../../log/format.ts';
import { type ExportedMessage, messageOfFields } from './exportedMessages.ts';
import { namesOf } from './json.ts';
import { createField, jsonValuesIn } from './jsonLine.ts';

// Cloud consoles and CLIs export logs as one JSON document, with many lines per message. The newest message
// often comes first.

/** A message field. Elasticsearch's `fields` wraps the value in a list. */
const MESSAGE = new RegExp(String.raw`"${namesOf('message')}" ?: ?(?:\[\s{0,80})?"`, 'gi');
/** A message in CloudWatch Logs Insights' list of fields, or in Loki's pair of nanoseconds and line. */
const LISTED_MESSAGE = /"field" ?: ?"@?(?:message|log)"|\[\s{0,80}"\d{19}",\s{0,80}"/g;
/** A string that begins with a time and a level, whatever its name. */
const LOG_LINE = /"[^"\n]{0,40}\d\d:\d\d:\d\d[^"\n]{0,60}\b(?:DEBUG|INFO|WARN|ERROR)\b/g;
const TIME = /\d\d:\d\d:\d\d|\b1\d{9}(?:\d{3}){0,3}\b/g;
const MIN_MESSAGES = 3;
/** How many lines are needed to see how a JSON document starts: `[`, `{`, and a property name. */
const FIRST_LINES = 3;

/** Whether a text starts like a JSON object or a list of objects. */
export const beginsAsJson = (text: string): boolean => /^\s{0,80}(?:\[\s{0,80}){0,2}\{\s{0,80}"/.test(text);

/** Whether a file is one JSON document of dated messages, rather than a log with one object per line. */
export const isJsonExport = ({ lines }: FileHead): boolean =>
  beginsAsJson(firstLines(lines).join('')) &&
  (hasSeveral(LISTED_MESSAGE, lines) || (isOneDocument(lines) && hasSeveral(MESSAGE, lines))) &&
  hasSeveral(TIME, lines);

/** Whether a file is a JSON document that contains log lines, even in an unknown structure. */
export const isJsonWithLogLines = ({ lines }: FileHead): boolean =>
  beginsAsJson(firstLines(lines).join('')) && isOneDocument(lines) && hasSeveral(LOG_LINE, lines);

const firstLines = (lines: readonly string[]): string[] =>
  lines.filter((line) => line.trim() !== '').slice(0, FIRST_LINES);

function isOneDocument(lines: readonly string[]): boolean {
  const first = firstLines(lines);
  return first.length === 1 || !first.some((line) => line.startsWith('{') && jsonValuesIn(line));
}

const hasSeveral = (pattern: RegExp, lines: readonly string[]): boolean =>
  (lines.join('\n').match(pattern)?.length ?? 0) >= MIN_MESSAGES;

/**
 * Reads the messages in one entry of an export: an object, a list of fields, or a Loki stream. An
 * unrecognised message is undefined. The `line` of a message in a stream counts from the start of the entry.
 */
export function messagesInJson(json: string): (ExportedMessage | undefined)[] {
  if (json.startsWith('[')) return [insightsMessage(asArray(tryParse(json)))];
  const { stream, values } = asObject(/"values" ?: ?\[\s*\[/.test(json) && tryParse(json));
  if (values === undefined) return [messageOfFields(jsonValuesIn(json) ?? [])];
  // Loki only guesses the level.
  const labels = Object.entries(asObject(stream)).flatMap(([name, text]) =>
    typeof text === 'string' && !/level|severity/i.test(name) ? createField(name, text) : [],
  );
  const lines = json
    .split('\n')
    .flatMap((text, line) => Array.from(text.matchAll(/(?<!: ?)"\d{19}",/g), () => line));
  return asArray(values).map((pair, at) => {
    const [time, line] = asArray(pair);
    if (typeof time !== 'string' || typeof line !== 'string') return undefined;
    const message = messageOfFields([createField('time', time), createField('message', line), ...labels]);
    return message && { ...message, line: lines[at] ?? 0 };
  });
}

/** Reads `[{"field": "@message", "value": "…"}, …]`. Its `@timestamp` is implicitly in UTC. */
function insightsMessage(list: readonly unknown[]): ExportedMessage | undefined {
  const fields = list.map(asObject).flatMap(({ field: name, value }) => {
    if (typeof name !== 'string' || typeof value !== 'string') return [];
    return createField(
      name,
      name === '@timestamp' && /^[\d-]{10} [\d:.]{12}$/.test(value) ? `${value}Z` : value,
    );
  });
  return messageOfFields(fields);
}

function tryParse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

const asArray = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const asObject = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' ? { ...value } : {};
