import { namesOf } from '../../log/fieldNames.ts';
import type { FileHead } from '../../log/format.ts';
import { createField, type JsonValue, jsonValuesIn } from '../layouts/jsonLine.ts';
import { namesSource } from '../layouts/labels.ts';

// Cloud consoles and CLIs export logs as one JSON document, with many lines per message. The newest message
// often comes first.

/** A message field. Elasticsearch's `fields` wraps the value in a list. */
const MESSAGE = new RegExp(String.raw`"${namesOf('message')}" ?: ?(?:\[\s{0,80})?"`, 'gi');
/** A message in CloudWatch Logs Insights' list of fields, or in Loki's pair of nanoseconds and line. */
const LISTED_MESSAGE = /"field" ?: ?"@?(?:message|log)"|\[\s{0,80}"\d{19}",\s{0,80}"/g;
/** The list of records in OpenTelemetry's protocol (OTLP). Its files have a document on each line. */
const OTLP_RECORDS = /"logRecords" ?: ?\[/;
/** A string that begins with a time and a level, whatever its name. */
const LOG_LINE = /"[^"\n]{0,40}\d\d:\d\d:\d\d[^"\n]{0,60}\b(?:DEBUG|INFO|WARN|ERROR)\b/g;
const TIME = /\d\d:\d\d:\d\d|\b1\d{9}(?:\d{3}){0,3}\b/g;
const MIN_MESSAGES = 3;
/** How many lines are needed to see how a JSON document starts: `[`, `{`, and a property name. */
const FIRST_LINES = 3;

/** Whether a text starts like a JSON object or a list of objects. */
export const beginsAsJson = (text: string): boolean => /^\s{0,80}(?:\[\s{0,80}){0,2}\{\s{0,80}"/.test(text);

/** Whether a file is one JSON document of dated messages, rather than a log with one object per line. */
export function isJsonExport({ lines }: FileHead): boolean {
  if (!beginsAsJson(firstLines(lines).join(''))) return false;
  if (lines.some((line) => OTLP_RECORDS.test(line))) return true;
  const hasMessages =
    hasSeveral(LISTED_MESSAGE, lines) || (isOneDocument(lines) && hasSeveral(MESSAGE, lines));
  return hasMessages && hasSeveral(TIME, lines);
}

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
 * Reads the fields of one entry of an export. `labels` are the objects that describe it with its neighbours: Loki's
 * stream, or OTLP's scope and resource.
 */
export function fieldsInJson(json: string, labels?: readonly string[]): readonly JsonValue[] {
  if (!json.startsWith('['))
    return labels
      ? [json, ...labels].flatMap((text) => otlpFields(asObject(tryParse(text))))
      : (jsonValuesIn(json) ?? []);
  const list = asArray(tryParse(json));
  if (!labels) return list.map(asObject).flatMap(({ field, value }) => insightsField(field, value));
  const [time, line] = list;
  const stream = labels.flatMap((text) => jsonValuesIn(text) ?? []).filter(({ name }) => namesSource(name));
  return [...textField('time', time), ...textField('message', line), ...stream];
}

const textField = (name: unknown, text: unknown): JsonValue[] =>
  typeof name === 'string' && typeof text === 'string' && text !== '' ? [createField(name, text)] : [];

/** Reads `{"field": "@message", "value": "…"}`. Its `@timestamp` is implicitly in UTC. */
function insightsField(name: unknown, value: unknown): JsonValue[] {
  const isUtc = name === '@timestamp' && typeof value === 'string' && /^[\d-]{10} [\d:.]{12}$/.test(value);
  return textField(name, isUtc ? `${value}Z` : value);
}

/** Reads a record, a scope or a resource of OTLP. A time of 0 is unknown. */
function otlpFields({ attributes, body, name, ...others }: Readonly<Record<string, unknown>>): JsonValue[] {
  const textOf = (value: unknown): unknown => asObject(value)['stringValue'];
  const pairsIn = (list: unknown): JsonValue[] =>
    asArray(list)
      .map(asObject)
      .flatMap(({ key, value }) => textField(key, textOf(value)));
  // The journald receiver makes the whole entry the body.
  const inBody = pairsIn(asObject(asObject(body)['kvlistValue'])['values']);
  return [
    ...inBody,
    ...Object.entries(others).flatMap(([key, value]) => (value === '0' ? [] : textField(key, value))),
    // A blank line has an empty body.
    ...(body === undefined ? [] : [createField('body', textField('', textOf(body))[0]?.text ?? '')]),
    ...textField('scope.name', name),
    ...pairsIn(attributes),
  ];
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
