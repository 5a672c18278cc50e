import { cached } from '../../log/cached.ts';
import type { Dialect, FileHead, LogFormat, Recognition } from '../../log/format.ts';
import type { LogRecord } from '../../log/record.ts';
import { type LineMapping, mappedDialect } from '../mappedDialect.ts';
import { restoreLine, restoreLineBytes, mayBeAltered } from './restoreLine.ts';

/** How many altered lines are parsed in both forms, raw and restored, to see whether they differ. */
const MAX_COMPARED_LINES = 200;

/**
 * Runs a format's detection on lines that a chat, word processor or terminal may have altered. If any line
 * parses differently once restored, all lines are read in their restored form.
 */
export function recognisePasted(format: LogFormat, head: FileHead): Recognition {
  const recognition = format.recognise(head);
  const { dialect } = recognition;
  const { changes, lines } = restoredLines(head.lines);
  // Trailing spaces may be part of the original line.
  const altered = changes.flatMap(([line, text]) => (dialect && text === line.trimEnd() ? [] : line));
  if (altered.length === 0) return recognition;
  const restored = format.recognise({ ...head, lines });
  const restoredDialect = restored.dialect;
  if (!restoredDialect) return recognition;
  const sample = altered.slice(0, MAX_COMPARED_LINES);
  if (sample.some((line) => isHighlighted(line, dialect, restoredDialect)))
    return withRestoredLines(restored, { isColoured: true });
  const parsesDifferently = (line: string): boolean =>
    !isSameRecord(
      dialect && parseRecord(dialect, line),
      parseRecord(restoredDialect, restoreLine(line).text),
    );
  return sample.some(parsesDifferently) ? withRestoredLines(restored) : recognition;
}

/** Restores the lines, if any was altered. Cached, because every format examines the same lines. */
const restoredLines = cached((lines: readonly string[]) => {
  const changes = lines
    .filter(mayBeAltered)
    .map((line) => [line, restoreLine(line).text] as const)
    .filter(([line, text]) => text !== line);
  return { changes, lines: changes.length > 0 ? lines.map((line) => restoreLine(line).text) : lines };
});

/** Parses a single line as a record. */
const parseRecord = (dialect: Dialect, line: string): LogRecord | undefined =>
  dialect.read({ firstLine: 0, lines: [line], offsets: [0] })[0];

/** Whether two records are equal, apart from what {@link restoreLine} undoes. */
const isSameRecord = (first: LogRecord | undefined, second: LogRecord | undefined): boolean =>
  first?.level === second?.level &&
  restoreLine(first?.message ?? '').text === restoreLine(second?.message ?? '').text;

/** The ANSI colour codes with which grep ends a match and ripgrep starts one. */
const MATCH_CODES = ['\x1b[m\x1b[K', '\x1b[0m\x1b[1m\x1b[31m'];

/**
 * Whether a search tool has coloured a line, or a colour hides what a message means. Other codes stay: a
 * logger colours whole fields, which a layout can skip, and a code in a znode's name is part of the message.
 */
function isHighlighted(line: string, rawDialect: Dialect | undefined, restoredDialect: Dialect): boolean {
  // Only server logs are searched for whole messages.
  if (!restoredDialect.servers || !line.includes('\x1b')) return false;
  if (MATCH_CODES.some((code) => line.includes(code))) return true;
  const record = parseRecord(restoredDialect, restoreLine(line).text);
  if (record?.kind === undefined || line.includes(record.message)) return false;
  const rawRecord = rawDialect && parseRecord(rawDialect, line);
  return rawRecord?.kind !== record.kind || !rawRecord.message.includes('\x1b');
}

const RESTORE_MAPPING: LineMapping = { mapLine: restoreLine, mapBytes: restoreLineBytes };

function withRestoredLines(restored: Recognition, traits: Pick<Dialect, 'isColoured'> = {}): Recognition {
  const { dialect, parts } = restored;
  const mapped = (inner: Dialect): Dialect => ({ ...mappedDialect(inner, RESTORE_MAPPING), ...traits });
  return {
    ...restored,
    ...(dialect && { dialect: mapped(dialect) }),
    ...(parts && {
      parts: parts.map((part) => ({
        ...part,
        recognition: { ...part.recognition, dialect: mapped(part.recognition.dialect) },
        isOwn: (line) => part.isOwn(restoreLine(line).text),
      })),
    }),
  };
}
