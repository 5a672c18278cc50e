/** A pair of brackets and the pairs nested in it. Offsets are in UTF-16 units. */
export interface Bracket {
  /** Offset of `[`. */
  readonly open: number;
  /** The offset of `]`, or the text's length if the bracket is never closed. */
  readonly close: number;
  readonly isClosed: boolean;
  readonly inner: readonly Bracket[];
}

interface OpenBracket extends Bracket {
  close: number;
  isClosed: boolean;
  inner: OpenBracket[];
}

/** A row of a class histogram: `   1:  2050241  4701812112  [Ljava.lang.Object;`. */
const HISTOGRAM_ROW = /^ *\d+: +\d+ {2}/;

/** Deeper nesting than in any GC log is ignored, so that recursive callers cannot overflow the stack. */
const MAX_DEPTH = 32;

/**
 * Returns the outermost brackets of `text`. Like headerFinder.ts, it ignores address ranges `[0x…, 0x…)`,
 * class histogram rows, and an unmatched `]`.
 */
export function bracketsOf(text: string): Bracket[] {
  const outermost: OpenBracket[] = [];
  const stack: OpenBracket[] = [];
  let lineStart = 0;
  let ignoredDepth = 0;
  for (const line of text.split('\n')) {
    if (!HISTOGRAM_ROW.test(line)) {
      for (let column = 0; column < line.length; column++) {
        const code = line.charCodeAt(column);
        if (code === 0x5b && line.startsWith('0x', column + 1)) {
          column = lastColumnOfRange(line, column);
        } else if (code === 0x5b && stack.length >= MAX_DEPTH) {
          ignoredDepth++;
        } else if (code === 0x5b) {
          const bracket: OpenBracket = {
            open: lineStart + column,
            close: text.length,
            isClosed: false,
            inner: [],
          };
          (stack.at(-1)?.inner ?? outermost).push(bracket);
          stack.push(bracket);
        } else if (code === 0x5d && ignoredDepth > 0) {
          ignoredDepth--;
        } else if (code === 0x5d) {
          const bracket = stack.pop();
          if (bracket) {
            bracket.close = lineStart + column;
            bracket.isClosed = true;
          }
        }
      }
    }
    lineStart += line.length + 1;
  }
  return outermost;
}

/**
 * Returns the column of the last character of the address range at `column`. The range ends in `)` or `]`.
 */
function lastColumnOfRange(line: string, column: number): number {
  ADDRESS_RANGE.lastIndex = column;
  return column + (ADDRESS_RANGE.exec(line)?.[0].length ?? 1) - 1;
}

const ADDRESS_RANGE = /\[[0-9a-fx, ]*[)\]]?/y;

/** Returns the text of a bracket, with each nested bracket replaced by a space. */
export function textWithoutNested(text: string, bracket: Bracket): string {
  let bracketText = '';
  let from = bracket.open + 1;
  for (const inner of bracket.inner) {
    bracketText += `${text.slice(from, inner.open)} `;
    from = inner.close + 1;
  }
  return bracketText + text.slice(from, bracket.close);
}
