import { readSyslogLine, readWithoutColon, withTabs } from '../../log/syslogHeader.ts';
import { type LogCollector, plainLine } from './collector.ts';
import { findField } from './json.ts';
import { jsonValuesIn } from './jsonLine.ts';

const WITH_OFFSET = /T[\d:.]{8,18}[Z+-]/;

/** Removes the header of a syslog line, or its other fields in JSON. Its source is its host and program. */
export const syslogCollector: LogCollector = (line) => {
  const parts = readSyslogLine(line) ?? readWithoutColon(line);
  if (!parts) return plainLine(line);
  const { date, host, tag } = parts;
  const text = withTabs(parts.text);
  // The journal counts microseconds, with or without a decimal point.
  const time = WITH_OFFSET.test(date) ? Date.parse(date) : Math.floor(Number(date.replace('.', '')) / 1_000);
  return {
    text,
    columnOf(index) {
      const field =
        (line.startsWith('{') && findField(jsonValuesIn(line) ?? [], 'message')) || plainLine(line);
      return field.columnOf(Math.max(0, field.text.length - text.length + index));
    },
    source: `${host} ${tag}`.trim(),
    stated: { host: host.startsWith('localhost') ? undefined : host, program: tag, isHostname: true },
    isRecord: true,
    collectedAt: time || undefined,
  };
};
