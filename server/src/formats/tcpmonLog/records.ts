import type { Section } from '../../log/format.ts';
import type { Fields, FieldValue, LogRecord } from '../../log/record.ts';
import { stampOf } from './headerFinder.ts';
import { type TcpmonLogLine, parseLine } from './line.ts';
import { meaningOf } from './meanings.ts';

/** The longest field value that is shown in a message. */
const MAX_SHOWN_LENGTH = 300;

/** Returns the records of a section. Each is a line plus the stack trace that may follow it. */
export function recordsOf(section: Section): LogRecord[] {
  const records: LogRecord[] = [];
  let end = section.lines.length - 1;
  for (let i = end; i >= 0; i--) {
    const text = section.lines[i] ?? '';
    const stamp = stampOf(text);
    if (Number.isNaN(stamp)) continue;
    const line = parseLine(text);
    const { kind, ...meaning } = meaningOf(line) ?? { kind: undefined };
    records.push({
      line: section.firstLine + i,
      endLine: section.firstLine + end,
      byteOffset: section.offsets[i] ?? 0,
      stamp,
      ...(line.level ? { level: line.level } : {}),
      ...(kind === undefined ? {} : { kind }),
      ...meaning,
      message: messageOf(line),
      fields: fieldsOf(line),
    });
    end = i - 1;
  }
  return records.reverse();
}

/**
 * Returns a line's message followed by its fields. The stack is left out, because it adds nothing to the
 * error.
 */
function messageOf({ message, fields }: TcpmonLogLine): string {
  const shown = fields.flatMap(({ name, value }) => {
    const text = String(value);
    if (name === 'stack' || text.length > MAX_SHOWN_LENGTH) return [];
    return [`${name}=${/[\s"=]/.test(text) ? JSON.stringify(text) : text}`];
  });
  return [...(message === '' ? [] : [message]), ...shown].join(' ');
}

function fieldsOf({ caller, fields }: TcpmonLogLine): Fields {
  const values: Record<string, FieldValue> = {};
  if (caller !== undefined) values['caller'] = caller;
  for (const { name, value } of fields) values[name] = value;
  return values;
}
