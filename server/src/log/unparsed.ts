/** Dated lines that began no record, because they have another layout or are in another program's log. */
export interface UnparsedLines {
  /** The first and the last of them, 0-based. */
  readonly first: number;
  readonly last: number;
  readonly count: number;
}

export const oneUnparsedLine = (line: number): UnparsedLines => ({ first: line, last: line, count: 1 });

export function joinUnparsed(
  a: UnparsedLines | undefined,
  b: UnparsedLines | undefined,
): UnparsedLines | undefined {
  if (!a || !b) return a ?? b;
  return { first: Math.min(a.first, b.first), last: Math.max(a.last, b.last), count: a.count + b.count };
}
