import { lastIndexAtMost } from '../../../log/bisect.ts';

/** The lines of one record joined into one text, with the offsets that map back to lines and columns. */
export interface JoinedLines {
  readonly text: string;
  /** Offset in `text` where each line begins. */
  readonly lineStarts: readonly number[];
}

/**
 * Matches the start of a line that the JVM itself began. It never matches the second half of a token that a
 * terminal split.
 */
const NATURAL_LINE_START = /^(?:[\s,:\]}[{-]|$|[A-Z][a-zA-Z]+[ :]|\d{4}-\d\d-|\d+[.,]\d{3}: )/;
/** The range of plausible terminal widths. */
const MIN_WIDTH = 60;
const MAX_WIDTH = 2000;

/**
 * Joins lines into one text, and repairs those that a terminal wrapped. Wrapped lines may break within a
 * token (`[Me⏎taspace`), so they are joined without a line feed. `endsInBracket` says for each line whether a
 * bracket is open at its end.
 */
export function joinLines(lines: readonly string[], endsInBracket: readonly boolean[]): JoinedLines {
  const lineStarts: number[] = [];
  let text = '';
  let wrapped = false;
  lines.forEach((line, index) => {
    if (index > 0 && !wrapped) text += '\n';
    lineStarts.push(text.length);
    text += line;
    wrapped = (wrapped || index === 0) && isWrapped(lines, endsInBracket, index);
  });
  return { text, lineStarts };
}

/**
 * Whether a terminal wrapped line `index`, given that it wrapped all earlier lines. Wrapped lines all have
 * the length of the first.
 */
function isWrapped(lines: readonly string[], endsInBracket: readonly boolean[], index: number): boolean {
  const width = lines[0]?.length ?? 0;
  const line = lines[index] ?? '';
  const next = lines[index + 1] ?? '';
  if (width < MIN_WIDTH || width > MAX_WIDTH || index + 1 >= lines.length) return false;
  if (!endsInBracket[index] || line.length !== width || next.length > width) return false;
  if (index > 0) return true;
  return next.length === width || (/\w$/.test(line) && !NATURAL_LINE_START.test(next));
}

/** Returns the line that contains `offset` of the joined text. */
export const lineAt = ({ lineStarts }: JoinedLines, offset: number): number =>
  lastIndexAtMost(lineStarts, lineStarts.length, offset);
