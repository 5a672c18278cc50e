// Loki's `logcli` prints each line after its time and labels: `2026-03-02T10:00:00Z {host="zk-1", job="zk"} text`.
import { cachedByText } from '../../log/cached.ts';
import { fieldsIn, isNameOf } from '../../log/fieldNames.ts';
import { type LogCollector, plainLine } from './collector.ts';
import { lineOfFields } from './json.ts';
import { createField, type JsonValue } from './jsonLine.ts';

/** The labels are padded with spaces to one width. */
const HEADER =
  /^(\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d)) \{((?:\w{1,80}="(?:[^"\\]|\\.){0,1000}"(?:, )?){0,64})\}(?: {1,1000}|$)/;
const LABEL = /(\w{1,80})="((?:[^"\\]|\\.){0,1000})"/g;

/** Whether a label may tell one writer's lines from another's. Loki only guesses the level. */
export const namesSource = (label: string): boolean => !/level|severity|^stream$/i.test(label);

const PROGRAM_FIELDS = ['container', 'file', 'program', 'service'] as const;

/** Reads labels as fields. logcli prints only those that differ, so any unknown ones stand for a missing host. */
const fieldsOfLabels = cachedByText((labels): readonly JsonValue[] => {
  const values = [...labels.matchAll(LABEL)].flatMap(([, name = '', text = '']) =>
    namesSource(name) ? createField(name, text) : [],
  );
  const { pod, source, instance, otherHost } = fieldsIn(values);
  if (pod ?? source ?? instance) return values;
  const unknown = values.filter(({ name }) => !PROGRAM_FIELDS.some((field) => isNameOf(field, name)));
  return [...values, createField('host', otherHost?.text ?? unknown.map(({ text }) => text).join(' '))];
});

/** Removes the time and the labels from a line. */
export const labelCollector: LogCollector = (line) => {
  const [header, time = '', labels = ''] = HEADER.exec(line) ?? [];
  if (header === undefined) return plainLine(line);
  const message = createField('message', line.slice(header.length), header.length);
  const unwrapped = lineOfFields([createField('time', time), message, ...fieldsOfLabels(labels)], () => true);
  return unwrapped ? { ...unwrapped, isRecord: true } : plainLine(line);
};
