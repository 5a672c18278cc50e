import { countBelow } from '../../log/bisect.ts';

// eslint-disable-next-line no-control-regex -- colour codes begin with ESC
const COLOUR = /\u001b\[[\d;]*m/g;

/** A line without its colour codes, with a mapping back to the original columns. */
export interface UncolouredLine {
  readonly text: string;
  /** Maps an index in `text` to a column of the original line. */
  readonly columnOf: (index: number) => number;
}

/** Removes `ESC[…m` codes, which zerolog writes to the console even when it is redirected. */
export function stripColours(line: string): UncolouredLine {
  const codes = [...line.matchAll(COLOUR)];
  if (codes.length === 0) return { text: line, columnOf: (index) => index };
  // The position of each code in the stripped text, and the total width of the codes up to it.
  const positions: number[] = [];
  const widths: number[] = [];
  let width = 0;
  for (const code of codes) {
    positions.push(code.index - width);
    width += code[0].length;
    widths.push(width);
  }
  const columnOf = (index: number): number => index + (widths[countBelow(positions, index + 1) - 1] ?? 0);
  return { text: line.replace(COLOUR, ''), columnOf };
}
