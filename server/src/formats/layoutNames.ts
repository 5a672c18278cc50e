import { t } from '#translate';
import { translated } from '../log/template.ts';

/** The English names of all dialects, which are also their translation keys. */
export const LAYOUTS = [
  'log4j 2 layout, [myid:]',
  'log4j 2 layout, no [myid:]',
  'log4j 1.2 layout, [myid:]',
  'log4j 1.2 layout, no [myid:]',
  'logback layout, [myid:]',
  'logback layout, no [myid:]',
  'custom layout with {0}',
  'audit log',
  'JDK 8 or earlier, timestamps with UTC offset {0}',
  'JDK 8 or earlier, timestamps with UTC offset',
  'JDK 8 or earlier, timestamps without a time zone',
  'JDK 8 or earlier, uptime only',
  'JDK 8 or earlier, no timestamps',
  'JDK 9 and later, no decorators',
  'JDK 9 and later, {0}',
  'tcpmon OpenTSDB-style text, 2023-09-11 to 2023-09-13 (dialect {0})',
  'tcpmon import file for OpenTSDB, 2023-09-13 to 2023-09-15 (dialect {0})',
  'tcpmon line protocol, 2023-09-15 to 2023-10-09 (dialect {0})',
  'tcpmon line protocol, 2023-10-09 to 2023-10-11, with multi-line tags (dialect {0})',
  'tcpmon line protocol, 2023-10-11 17:24, with quoted tags (dialect {0})',
  'tcpmon line protocol, 2023-10-11 16:30, with malformed timer lines (dialect {0})',
  'tcpmon line protocol since 2023-10-11 (dialect {0})',
  'InfluxDB line protocol from tcpmon since 2023-10-19 (dialect {0})',
  'whole seconds',
  'seconds written as milliseconds',
  'seconds written as microseconds',
  'seconds written as nanoseconds',
  'tcpmon log file, JSON lines',
  'tcpmon console log with colour codes',
  'tcpmon console log',
  'one line per packet',
  'transactions',
  'snapshot',
  'timestamped lines',
] as const;

/**
 * Describes a log's layout in the user's language. `name` is never translated, and may end with the
 * timestamp precision or with the log's source in a shared file.
 */
export function layoutText(name: string): string {
  const translation = translated(name, LAYOUTS);
  if (translation !== undefined) return translation;
  const [, layout = '', suffix = ''] = /^(.+), (.+?)$/.exec(name) ?? [];
  const layoutTranslation = translated(layout, LAYOUTS);
  return layoutTranslation === undefined
    ? name
    : [layoutTranslation, translated(suffix, LAYOUTS) ?? suffix].join(t(', '));
}
