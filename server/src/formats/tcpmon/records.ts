import { t } from '#translate';
import type { Section } from '../../log/format.ts';
import type { Fields, FieldValue, LogRecord } from '../../log/record.ts';
import type { SeriesChange, ChangeTracker } from './changeTracker.ts';
import {
  describeAfterGap,
  withSubject,
  subjectOf,
  type ChangeDescription,
  describeChange,
} from './describeChange.ts';
import type { Parser } from './exportSyntax.ts';
import { type Measurement, type Sample, tagValue, fieldText } from './sample.ts';
import { parseFieldValue, unquoted, formatExpiry } from './values.ts';

const KINDS: Readonly<Record<Measurement, string>> = { tcp: 'socket', nic: 'interface', net: 'host' };

/**
 * Returns the records of a section, one for each line that `parse` understands. Other lines continue the
 * previous record.
 *
 * Some changes of a value are detected only on a later line than the sample that they belong to. Such a
 * change gets a separate record on that later line, with the timestamp of the earlier sample.
 */
export function recordsOf(section: Section, parse: Parser, tracker: ChangeTracker): LogRecord[] {
  const samples = section.lines.map(parse);
  const changes = byLine(tracker.changes(samples));
  const records: LogRecord[] = [];
  let tags: Sample['tags'] | undefined;
  let subjectText = '';
  let end = samples.length - 1;
  for (let i = end; i >= 0; i--) {
    const sample = samples[i];
    if (!sample) continue;
    if (sample.tags !== tags) {
      tags = sample.tags;
      subjectText = subjectOf(sample, true);
    }
    const position = {
      line: section.firstLine + i,
      endLine: section.firstLine + end,
      byteOffset: section.offsets[i] ?? 0,
    };
    const lineChanges = changes.get(i) ?? [];
    // The records are collected in reverse order.
    for (const change of lineChanges.filter(({ isOnThisLine }) => !isOnThisLine))
      records.push(...lateRecord(position, change));
    const { extraFields, ...description } = describeSample(sample, subjectText, lineChanges);
    const fields = Object.assign(fieldsOfSample(sample), extraFields);
    records.push({ ...position, stamp: sample.stamp, ...description, fields });
    end = i - 1;
  }
  return records.reverse();
}

function byLine(changes: readonly SeriesChange[]): Map<number, SeriesChange[]> {
  const changesByLine = new Map<number, SeriesChange[]>();
  for (const change of changes) {
    const others = changesByLine.get(change.index);
    if (others) others.push(change);
    else changesByLine.set(change.index, [change]);
  }
  return changesByLine;
}

function lateRecord(
  position: Pick<LogRecord, 'line' | 'endLine' | 'byteOffset'>,
  change: SeriesChange,
): LogRecord[] {
  const description = describeChange(change);
  if (!description) return [];
  const { extraFields, ...rest } = description;
  const { series, sample, to } = change;
  const fields = { ...fieldsOfSample({ ...sample, values: [] }), ...extraFields };
  const changedField = series.field === '' ? {} : { [series.field]: parseFieldValue(String(to.value)) };
  return [{ ...position, stamp: to.stamp, ...rest, fields: { ...fields, ...changedField } }];
}

/** Describes the record of a sample. `subjectText` names the socket, interface or host, with its process. */
function describeSample(
  sample: Sample,
  subjectText: string,
  changes: readonly SeriesChange[],
): ChangeDescription {
  const ownChanges = changes.filter((change) => change.isOnThisLine);
  const change = ownChanges.find(({ series }) => series.field !== '');
  const gap = ownChanges.find(({ series }) => series.field === '');
  const description = (change && describeChange(change)) ?? {
    kind: KINDS[sample.measurement],
    message: withSubject(messageOf(sample), subjectText),
    detail: true,
  };
  return gap ? describeAfterGap(description, gap) : description;
}

function messageOf(sample: Sample): string {
  const timer = fieldText(sample, 'Timer') ?? tagValue(sample, 'Timer');
  const expiry = fieldText(sample, 'ExpireTimeUs');
  if (timer === undefined || (expiry === undefined && fieldText(sample, 'Retrans') === undefined))
    return sample.values.map(formatField).join(', ');
  const parts = [`Timer ${unquoted(timer)}`];
  if (expiry !== undefined) parts.push(t('expires in {0}', formatExpiry(expiry)));
  const retrans = fieldText(sample, 'Retrans');
  if (retrans !== undefined) parts.push(`Retrans ${retrans}`);
  return parts.join(', ');
}

/** Formats a field under its current name, and also under its original name if that differs. */
function formatField({ name, value, original }: Sample['values'][number]): string {
  const oldName = original !== undefined && /^[A-Z][A-Za-z]{6,}$/.test(original) ? ` (${original})` : '';
  return `${name}${oldName} ${parseFieldValue(value)}`;
}

function fieldsOfSample(sample: Sample): Fields {
  const fields: Record<string, FieldValue> = { measurement: sample.measurement };
  for (const { name, value } of sample.tags) fields[name] = value;
  for (const { name, value } of sample.values) fields[name] = parseFieldValue(value);
  return fields;
}
