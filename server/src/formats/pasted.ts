import type { Dialect, FileHead, LogFormat, Recognition } from '../log/format.ts';
import type { LogRecord } from '../log/record.ts';
import { type LineMapping, mappedDialect } from './mappedDialect.ts';
import { asWritten, bytesAsWritten, mayBeChanged } from './pastedLine.ts';

/** Lines that are compared. */
const MOST_LINES = 200;

/**
 * Asks a format about a file's head, in which lines may have come through a chat, a word processor or a terminal. Where one of them says more by
 * what it was at first, all lines are read as that.
 */
export function recognisePasted(format: LogFormat, head: FileHead): Recognition {
  const recognition = format.recognise(head);
  const { dialect } = recognition;
  const changed = suspectsIn(head.lines).filter((line) => {
    const { text } = asWritten(line);
    // Blanks at the end of a line may be its own.
    return text !== line && !(dialect && text === line.trimEnd());
  });
  if (changed.length === 0) return recognition;
  const found = format.recognise({ ...head, lines: head.lines.map((line) => asWritten(line).text) });
  const written = found.dialect;
  const saysMore = (line: string): boolean =>
    written !== undefined &&
    !isSame(dialect && recordOn(dialect, line), recordOn(written, asWritten(line).text));
  return changed.slice(0, MOST_LINES).some(saysMore) ? readPasted(found) : recognition;
}

const suspects = new WeakMap<readonly string[], readonly string[]>();

/** The lines that may have been changed; found once, since every format asks about the same head. */
function suspectsIn(lines: readonly string[]): readonly string[] {
  const found = suspects.get(lines) ?? lines.filter(mayBeChanged);
  suspects.set(lines, found);
  return found;
}

/** The record that a line by itself makes. */
const recordOn = (dialect: Dialect, line: string): LogRecord | undefined =>
  dialect.read({ firstLine: 0, lines: [line], offsets: [0] })[0];

/** Whether two records say the same, but for what {@link asWritten} undoes. */
const isSame = (one: LogRecord | undefined, other: LogRecord | undefined): boolean =>
  one?.level === other?.level && asWritten(one?.message ?? '').text === asWritten(other?.message ?? '').text;

const PASTED: LineMapping = { ofLine: asWritten, ofBytes: bytesAsWritten };

function readPasted(found: Recognition): Recognition {
  const { dialect, parts } = found;
  return {
    ...found,
    ...(dialect && { dialect: mappedDialect(dialect, PASTED) }),
    ...(parts && {
      parts: parts.map((part) => ({
        ...part,
        recognition: { ...part.recognition, dialect: mappedDialect(part.recognition.dialect, PASTED) },
        isOwn: (line) => part.isOwn(asWritten(line).text),
      })),
    }),
  };
}
