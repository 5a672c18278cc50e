import { readSyslogLine, withTabs } from '../../log/syslogHeader.ts';
import { type LogCollector, plainLine } from './collector.ts';

const WITH_OFFSET = /T[\d:.]{8,18}[Z+-]/;

/** Removes the header of a syslog line. Its source is its host and program. */
export const syslogCollector: LogCollector = (line) => {
  const parts = readSyslogLine(line);
  if (!parts) return plainLine(line);
  const { date, host, tag } = parts;
  const text = withTabs(parts.text);
  return {
    text,
    columnOf: (index) => line.length - text.length + index,
    source: `${host} ${tag}`.trim(),
    collectedAt: (WITH_OFFSET.test(date) ? Date.parse(date) : Math.floor(Number(date) * 1_000)) || undefined,
  };
};
