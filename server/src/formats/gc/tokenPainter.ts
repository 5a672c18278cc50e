import type { Token } from '../../log/token.ts';

/** A token without its position. */
export type SpanMeaning = Token extends infer T
  ? T extends Token
    ? Omit<T, 'start' | 'end'>
    : never
  : never;

/**
 * Builds the tokens of a line from spans that may overlap. A later span covers an earlier one, so an event
 * can be painted whole, and the dates and brackets inside it afterwards:
 * ```
 * [GC (Allocation Failure) 85165.817: [DefNew: 1K->0K(2K), 0.1 secs] 3K->1K(4K), 0.2 secs]
 * ^^^^^^^^^^^^^^^^^^^^^^^^ pause                                      ^^^^^^^^^^^^^^^^^^^^^ pause
 *                          ^^^^^^^^^ uptime
 *                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ generation
 * ```
 */
export class TokenPainter {
  private readonly line: string;
  private readonly meanings: SpanMeaning[] = [];
  private readonly columns: Int32Array;

  constructor(line: string) {
    this.line = line;
    this.columns = new Int32Array(line.length);
  }

  /** Paints the columns from `start` up to `end`. The range may extend beyond the line. */
  paint(start: number, end: number, meaning: SpanMeaning): void {
    this.meanings.push(meaning);
    this.columns.fill(this.meanings.length, Math.max(0, start), Math.max(0, Math.min(end, this.line.length)));
  }

  /**
   * Returns the visible parts of all spans, by column. Parts are trimmed, and those with only punctuation are
   * dropped.
   */
  tokens(): Token[] {
    const tokens: Token[] = [];
    let start = 0;
    for (let column = 1; column <= this.columns.length; column++) {
      if (column < this.columns.length && this.columns[column] === this.columns[start]) continue;
      const meaning = this.meanings[(this.columns[start] ?? 0) - 1];
      if (meaning) this.add(tokens, start, column, meaning);
      start = column;
    }
    return tokens;
  }

  private add(tokens: Token[], start: number, end: number, meaning: SpanMeaning): void {
    const part = this.line.slice(start, end);
    const text = part.trim();
    if (!/[\p{L}\p{N}]/u.test(text)) return;
    const from = start + part.indexOf(text);
    tokens.push({ start: from, end: from + text.length, ...meaning });
  }
}
