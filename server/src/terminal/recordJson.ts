import { type RecordSource, toProtocolRecord } from '../features/logs/records.ts';
import { toDocumentLine } from '../files/excerpts/documentLines.ts';
import type { FieldValue, LogRecord } from '../log/record.ts';
import { hasChanges, standardZone } from '../log/zone.ts';
import { visibleJson } from '../protocol/visibleText.ts';
import { createIsoFormatter } from './isoTimes.ts';

/**
 * Returns a function that serialises one log's records as JSON lines.
 *
 * The output equals `visibleJson` of {@link toProtocolRecord} with 1-based lines, but takes a fifth of the
 * time.
 */
export function createRecordSerialiser(source: RecordSource): (record: LogRecord) => string {
  const { log, clock, node } = source;
  const { timeBase } = log.dialect;
  const logHasDates = timeBase === 'utc' || timeBase === 'local';
  const formatTime = createIsoFormatter(clock.zone.name);
  const prefix = `{"file":${quoted(source.file)},"line":`;
  const middleAt = (at = 0): string =>
    `"zone":${quoted(standardZone(clock.zone.name, at))},"format":${quoted(log.recognition.format.id)}`;
  const middle = hasChanges(clock.zone.name) ? undefined : middleAt();
  const nodeField = node === undefined ? '' : `,"node":${quoted(node)}`;
  return (record) => {
    const hasDate = logHasDates && Number.isFinite(record.stamp);
    const instant = hasDate ? clock.toInstant(record.stamp) : undefined;
    const timeFields =
      instant === undefined
        ? '"instant":null,"time":null,'
        : `"instant":${jsonValue(instant)},"time":"${formatTime(instant)}",`;
    const level = record.level ? `,"level":"${record.level}"` : '';
    const kind = record.kind ? `,"kind":${quotedName(record.kind)}` : '';
    const fields =
      hasDate && record.eventPeriod
        ? fieldsWithPeriod(source, record, record.eventPeriod)
        : `${fieldsText(record.fields)}}`;
    return `${prefix}${toDocumentLine(log, record.line) + 1},"endLine":${toDocumentLine(log, record.endLine) + 1},${timeFields}${middle ?? middleAt(instant)}${level}${kind}${nodeField},"message":${quoted(record.message)},"fields":${fields}}\n`;
  };
}

/** Writes the fields without the closing brace. */
function fieldsText(fields: LogRecord['fields']): string {
  let text = '';
  for (const name in fields) {
    const value = fields[name];
    if (value === undefined) continue;
    text += `${text === '' ? '{' : ','}${quotedName(name)}:${jsonValue(value)}`;
  }
  return text === '' ? '{' : text;
}

/** Writes the fields, with the instants at which the event began and ended. */
function fieldsWithPeriod(source: RecordSource, record: LogRecord, { start, end }: EventPeriod): string {
  const { fields } = record;
  if ('startInstant' in fields || 'endInstant' in fields) {
    return `${fieldsText(toProtocolRecord(source, record).fields)}}`;
  }
  const { clock } = source;
  const fieldsJson = fieldsText(fields);
  const comma = fieldsJson === '{' ? '' : ',';
  return `${fieldsJson}${comma}"startInstant":${jsonValue(clock.toInstant(start))},"endInstant":${jsonValue(clock.toInstant(end))}}`;
}

type EventPeriod = NonNullable<LogRecord['eventPeriod']>;

function jsonValue(value: FieldValue): string {
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : 'null';
  return value ? 'true' : 'false';
}

/** Text that needs no escaping in JSON and has no invisible characters. */
const PLAIN = /^[ !#-[\]-~\u4e00-\u9fff]*$/;

const quoted = (text: string): string => (PLAIN.test(text) ? `"${text}"` : visibleJson(text));

/** Cache of quoted names of fields and kinds. */
const quotedNames = new Map<string, string>();
const MAX_CACHED_NAMES = 2_000;

function quotedName(text: string): string {
  const cached = quotedNames.get(text);
  if (cached !== undefined) return cached;
  const quotedText = visibleJson(text);
  if (quotedNames.size < MAX_CACHED_NAMES) quotedNames.set(text, quotedText);
  return quotedText;
}
