/** A 0-based line of a document, and a column in it. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** A line as a program wrote it, and the place in a document at which it begins. */
export interface PastedLine extends Place {
  readonly text: string;
  /** Finds a character of `text` in the document. Absent if the document has the text as it is. */
  readonly placeOf?: (index: number) => Place;
  /** Set if other lines share its line of the document. */
  readonly isJoined?: true;
  /** Set if it belongs to the record above, as a line of a stack trace does. */
  readonly continues?: true;
  /** Set if a person wrote it directly below a record, which it may seem to continue. */
  readonly isRemark?: true;
  /** The file that a log viewer, or an answer of ours, shows beside the line. */
  readonly source?: string;
  /** The host or server that such an answer names. */
  readonly host?: string;
}

export const placeIn = ({ line, column, placeOf }: PastedLine, index: number): Place =>
  placeOf?.(index) ?? { line, column: column + index };

/** Lists the lines of the document over which a line is spread. */
export function documentLinesOf(pasted: PastedLine): number[] {
  const last = placeIn(pasted, Math.max(0, pasted.text.length - 1)).line;
  return Array.from({ length: last - pasted.line + 1 }, (_, index) => pasted.line + index);
}

/** Narrows a line to the characters from `start` to `end`. */
export function slice<Line extends PastedLine>(line: Line, start: number, end?: number): Line {
  const { placeOf } = line;
  return {
    ...line,
    ...placeIn(line, start),
    text: line.text.slice(start, end),
    ...(placeOf && { placeOf: (index: number) => placeOf(start + index) }),
  };
}

/** Joins the pieces of one line. Each has the text that it contributes, and the gap after it. */
export function concat(first: PastedLine, rests: readonly PastedLine[]): PastedLine {
  if (rests.length === 0) return first;
  const pieces = [first, ...rests];
  function placeOf(index: number): Place {
    let offset = index;
    for (const piece of pieces) {
      if (offset < piece.text.length || piece === pieces.at(-1)) return placeIn(piece, offset);
      offset -= piece.text.length;
    }
    return first;
  }
  return { ...first, text: pieces.map(({ text }) => text).join(''), placeOf };
}

/** Replaces each match of a global pattern. What replaces it has the place of its first character. */
export function replace(
  line: PastedLine,
  pattern: RegExp,
  replacementOf: (match: RegExpExecArray) => string,
): PastedLine {
  const matches = [...line.text.matchAll(pattern)];
  if (matches.length === 0) return line;
  const origins: number[] = [];
  let text = '';
  let copied = 0;
  const copyUpTo = (end: number): void => {
    text += line.text.slice(copied, end);
    while (copied < end) origins.push(copied++);
  };
  for (const match of matches) {
    copyUpTo(match.index);
    text += replacementOf(match);
    while (origins.length < text.length) origins.push(match.index);
    copied += match[0].length;
  }
  copyUpTo(line.text.length);
  return { ...line, text, placeOf: (index) => placeIn(line, origins[index] ?? line.text.length) };
}

type NumberedText = Pick<PastedLine, 'line' | 'text' | 'continues'>;

/** Numbers the lines of a log. A record keeps its line of the document if that is free, and has no gaps. */
export function lineNumbersOf(lines: readonly NumberedText[]): number[] {
  let last = -1;
  return lines.map(({ line, continues }) => {
    last = continues && last >= 0 ? last + 1 : Math.max(line, last + 1);
    return last;
  });
}

/** Puts lines at their numbers in an otherwise empty text. */
export function inPlace(lines: readonly NumberedText[], numbers = lineNumbersOf(lines)): string {
  const gapBefore = (at: number): string => '\n'.repeat((numbers[at] ?? 0) - (numbers[at - 1] ?? 0));
  return `${lines.map(({ text }, at) => gapBefore(at) + text).join('')}\n`;
}
