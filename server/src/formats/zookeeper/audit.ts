import { SPACE } from '../../log/ascii.ts';
import type { Dialect, FileHead, HeaderFinder, Section } from '../../log/format.ts';
import { NO_STAMP } from '../../log/instant.ts';
import type { FieldValue, LogRecord } from '../../log/record.ts';
import type { Token } from '../../log/token.ts';
import { addAuditFields, isAuditEvent, landmarkOfAudit, meaningOfAudit } from './auditEvent.ts';
import { coloursOf } from './colours.ts';
import { explainAudit } from './explain.ts';
import {
  dateAt,
  isUpper,
  levelOf,
  countLeadingNuls,
  simpleClass,
  skipNuls,
  STAMP_COLUMNS,
  stampOf,
} from './header.ts';
import { recordsIn } from './records.ts';
import { sessionIdReader } from './sessions.ts';
import { shiftTokens } from './ids.ts';
import { fillGapsWithExplanation } from './tokens.ts';
import { valuesIn } from './values.ts';

/**
 * The shipped pattern of zookeeper_audit.log, `%d{ISO8601} %p %c{2}: %m%n` (conf/log4j.properties of 3.6 and
 * 3.7, conf/logback.xml from 3.8).
 */
const AUDIT_HEADER = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[,.]\d{3} ([A-Z]+) +([\w.$]+): /;

/** Returns the share of timestamped lines that are audit events, from 0 to 1. */
export function auditShare({ lines }: FileHead): number {
  if (!lines.some((line) => line.includes('result='))) return 0;
  const dated = lines
    .map((line) => line.slice(countLeadingNuls(line)))
    .filter((line) => /^\d{4}-\d\d-\d\d[T ]/.test(line));
  const events = dated.filter((line) => isAuditEvent(line.replace(AUDIT_HEADER, '')));
  return dated.length === 0 ? 0 : events.length / dated.length;
}

/** Audit logs of ZooKeeper servers, 3.6 to 3.9. */
export const auditDialect: Dialect = {
  name: 'audit log',
  timeBase: 'local',
  resolution: 1,
  headerFinder: () => finder,
  read: readAudit,
  tokens: auditTokens,
  ids: valuesIn,
  colours: coloursOf,
  sessions: sessionIdReader,
};

/** Finds the lines with a date and a level. Keeps no state. */
const finder: HeaderFinder = {
  stampAt(bytes, lineStart, end) {
    const start = skipNuls(bytes, lineStart, end);
    const at = start + STAMP_COLUMNS;
    if (at + 2 >= end || bytes[at] !== SPACE || !isUpper(bytes[at + 1]) || !isUpper(bytes[at + 2]))
      return NO_STAMP;
    return dateAt(bytes, start, end);
  },
};

const isHeader = (line: string): boolean =>
  /^.{23} [A-Z]{2}/.test(line.slice(0, STAMP_COLUMNS + 3)) && !Number.isNaN(stampOf(line));

function readAudit(section: Section): LogRecord[] {
  return recordsIn(section, isHeader, (position, [line = '']) => ({ ...position, ...contentOf(line) }));
}

/** Reads a record, except for its position and timestamp. */
function contentOf(line: string): Omit<LogRecord, 'line' | 'endLine' | 'byteOffset' | 'stamp'> {
  const [header = '', level = '', className = ''] = AUDIT_HEADER.exec(line) ?? [];
  const message = line.slice(header === '' ? STAMP_COLUMNS + 1 : header.length).trimEnd();
  const fields: Record<string, FieldValue> = {};
  if (className !== '') fields['class'] = simpleClass(className);
  addAuditFields(message, fields);
  const landmark = landmarkOfAudit(fields);
  return {
    level: levelOf(level),
    kind: 'audit',
    message: message.replaceAll('\t', ' '),
    ...(landmark !== undefined && { landmark }),
    explanation: meaningOfAudit(fields),
    fields,
  };
}

function auditTokens(lines: readonly string[], index: number): Token[] {
  const rawLine = lines[index] ?? '';
  const nuls = countLeadingNuls(rawLine);
  const line = rawLine.slice(nuls);
  if (!isHeader(line)) return valuesIn(rawLine);
  const from = AUDIT_HEADER.exec(line)?.[0].length ?? STAMP_COLUMNS;
  const tokens: Token[] = [
    { kind: 'timestamp', start: 0, end: STAMP_COLUMNS, stamp: stampOf(line) },
    ...fillGapsWithExplanation(
      shiftTokens(valuesIn(line.slice(from)), from),
      line,
      from,
      explainAudit(contentOf(line).fields),
    ),
  ];
  return shiftTokens(tokens, nuls);
}
