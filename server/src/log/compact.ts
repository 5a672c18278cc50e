/** Columns of a line in UTF-16 units, `end` excluded. */
export interface Columns {
  readonly start: number;
  readonly end: number;
}

/** A part of a line that the compact view draws differently. It is hidden, unless it is dimmed. */
export interface CompactSpan extends Columns {
  /** Drawn in its place. An empty span only adds this text. Never log text. */
  readonly text?: string;
  readonly isDimmed?: true;
}

/** What a dialect may need besides the lines in view. */
export interface CompactContext {
  /** Returns up to `count` lines that come directly before them. */
  readonly linesAbove: (count: number) => readonly string[];
  /** Formats a Unix time in ms as a time of day. `fraction` follows the seconds. */
  readonly formatTime: (ms: number, fraction?: string) => string;
  /** Whether the editor shows only about 40 characters. */
  readonly isNarrow: boolean;
}

/** Hides the text before the first of the `kept` parts, and replaces the text between them with ellipses. */
export function keepOnly(line: string, kept: readonly Columns[]): CompactSpan[] {
  const sorted = kept.toSorted((a, b) => a.start - b.start);
  return sorted.flatMap((part, index): CompactSpan[] => {
    const previous = sorted[index - 1];
    if (!previous) return part.start > 0 ? [{ start: 0, end: part.start }] : [];
    // Spaces stay, because they align the columns.
    const gap = line.slice(previous.end, part.start);
    const start = part.start - gap.trimStart().length;
    const end = previous.end + gap.trimEnd().length;
    if (end <= start) return [];
    // Mere punctuation is not worth an ellipsis.
    if (!/[\p{L}\d]/u.test(gap)) return [{ start, end, ...(end - start === gap.length && { text: ' ' }) }];
    return [{ start, end, text: `${start > previous.end ? '' : ' '}…${end < part.start ? '' : ' '}` }];
  });
}

/** Finds the first match of a pattern within some columns. */
export function findColumns(line: string, pattern: RegExp, { start, end }: Columns): Columns | undefined {
  const match = pattern.exec(line.slice(start, end));
  return match ? { start: start + match.index, end: start + match.index + match[0].length } : undefined;
}

export const TIME_OF_DAY = /(?<!\d)\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?: [AP]M\b)?/;
