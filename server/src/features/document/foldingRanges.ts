import type { FoldingRange } from 'vscode-languageserver-types';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import { FrameRuns } from './stackFrames.ts';

const BATCH_LINES = 2_000;
/** The most ranges of each kind. Editors keep only 5,000 by default. */
const MAX_RANGES = 20_000;

/**
 * Folds stack frames under the line before them, as the kind `imports`, which editors can fold unasked. With a
 * dialect, also folds multi-line records under their first line. If timestamps are whole seconds, a record is all lines
 * of one second. Rejects with the signal's reason.
 */
export async function foldingRanges(
  source: LineSource,
  dialect: Dialect | undefined,
  signal?: AbortSignal,
): Promise<FoldingRange[]> {
  const records: FoldingRange[] = [];
  const frames = new FrameRuns();
  const bySecond = dialect !== undefined && dialect.resolution >= 1000;
  const finder = dialect?.headerFinder();
  let start: { line: number; stamp: number } | undefined;
  const endRecord = (last: number): void => {
    if (start && last > start.line && records.length < MAX_RANGES)
      records.push({ startLine: start.line, endLine: last, kind: 'region' });
  };
  const addLine = (text: string, line: number): void => {
    // A syslog gives each frame a timestamp, but ranges must not cross.
    if (frames.add(text, line) || !finder) return;
    const bytes = encoder.encode(text);
    const stamp = finder.stampAt(bytes, 0, bytes.length);
    if (Number.isNaN(stamp) || (bySecond && stamp === start?.stamp)) return;
    endRecord(line - 1);
    start = { line, stamp };
  };
  const isFull = (): boolean => Math.max(records.length, frames.runs.length) >= MAX_RANGES;
  for (let from = 0; from < source.lineCount && !isFull(); from += BATCH_LINES) {
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
    const lines = source.lines(from, Math.min(source.lineCount, from + BATCH_LINES));
    for (const [index, text] of lines.entries()) addLine(text, from + index);
  }
  if (!isFull()) endRecord(lastTextLine(source));
  const frameRanges = frames.runs
    .filter(({ first }) => first > 0)
    .map(({ first, last }) => ({ startLine: first - 1, endLine: last, kind: 'imports' }));
  // An editor keeps one range for each first line.
  const taken = new Set(frameRanges.map(({ startLine }) => startLine));
  return [...records.filter(({ startLine }) => !taken.has(startLine)), ...frameRanges].sort(
    (a, b) => a.startLine - b.startLine,
  );
}

/** Returns the last line, ignoring an empty one after the final line break. */
function lastTextLine(source: LineSource): number {
  const last = source.lineCount - 1;
  return source.lines(last, last + 1)[0] === '' ? last - 1 : last;
}

const encoder = new TextEncoder();
