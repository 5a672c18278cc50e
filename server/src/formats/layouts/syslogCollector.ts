import { fieldsIn } from '../../log/fieldNames.ts';
import { readSyslogLine, readWithoutColon } from '../../log/syslogHeader.ts';
import { type LogCollector, plainLine, withLineBreaks } from './collector.ts';
import { jsonValuesIn } from './jsonLine.ts';

const WITH_OFFSET = /T[\d:.]{8,18}[Z+-]/;

/** Removes the header of a syslog line, or its other fields in JSON. Its source is its host and program. */
export const syslogCollector: LogCollector = (line) => {
  const parts = readSyslogLine(line) ?? readWithoutColon(line);
  if (!parts) return plainLine(line);
  const { date, host, tag } = parts;
  const { text, columnOf } = withLineBreaks(parts.text);
  const collectedAt = instantOf(date) || undefined;
  return {
    text,
    columnOf(index) {
      const field = (line.startsWith('{') && fieldsIn(jsonValuesIn(line) ?? []).message) || plainLine(line);
      return field.columnOf(Math.max(0, field.text.length - parts.text.length + columnOf(index)));
    },
    source: `${host} ${tag}`.trim(),
    stated: { host: host.startsWith('localhost') ? undefined : host, program: tag, isHostname: true },
    isRecord: true,
    collectedAt,
    localDate: collectedAt === undefined ? date : undefined,
  };
};

/** NaN for a date without a time zone. The journal counts microseconds, with or without a decimal point. */
function instantOf(date: string): number {
  if (WITH_OFFSET.test(date)) return Date.parse(date);
  return /^\d{10}\.?\d{6}$/.test(date) ? Math.floor(Number(date.replace('.', '')) / 1_000) : NaN;
}
