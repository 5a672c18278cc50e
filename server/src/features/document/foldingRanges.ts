import type { FoldingRange } from 'vscode-languageserver-types';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from './lineSource.ts';

const BATCH_LINES = 2_000;
/** Editors keep only 5,000 ranges by default. */
const MAX_RANGES = 20_000;

/**
 * Folds multi-line records under their first line. If timestamps are whole seconds, folds all lines of one
 * second. Rejects with the signal's reason.
 */
export async function foldingRanges(
  source: LineSource,
  dialect: Dialect,
  signal?: AbortSignal,
): Promise<FoldingRange[]> {
  const ranges: FoldingRange[] = [];
  const bySecond = dialect.resolution >= 1000;
  const finder = dialect.headerFinder();
  let start: { line: number; stamp: number } | undefined;
  const endRange = (last: number): void => {
    if (start && last > start.line && ranges.length < MAX_RANGES)
      ranges.push({ startLine: start.line, endLine: last, kind: 'region' });
  };
  for (let from = 0; from < source.lineCount && ranges.length < MAX_RANGES; from += BATCH_LINES) {
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
    source.lines(from, Math.min(source.lineCount, from + BATCH_LINES)).forEach((text, index) => {
      const bytes = encoder.encode(text);
      const stamp = finder.stampAt(bytes, 0, bytes.length);
      if (Number.isNaN(stamp) || (bySecond && stamp === start?.stamp)) return;
      endRange(from + index - 1);
      start = { line: from + index, stamp };
    });
  }
  endRange(lastTextLine(source));
  return ranges;
}

/** Returns the last line, ignoring an empty one after the final line break. */
function lastTextLine(source: LineSource): number {
  const last = source.lineCount - 1;
  return source.lines(last, last + 1)[0] === '' ? last - 1 : last;
}

const encoder = new TextEncoder();
