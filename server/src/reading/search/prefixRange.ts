import { LF } from '../../log/ascii.ts';
import type { SourcePrefix } from '../../log/wrapping.ts';
import type { ByteSource } from '../source/byteSource.ts';
import type { TaskControl } from '../yielder.ts';
import { type BufferedBytes, findText, type FoundLine } from './findText.ts';

/** The last line is searched from the end of the file, in steps of this size. */
const STEP_BYTES = 4 << 20;

/**
 * Finds the bytes from the first to the last line of one source, and the 0-based number of the first. kubectl prints
 * one pod after another. Undefined if it has no line. Rejects with the signal's reason or an I/O error.
 */
export async function rangeOfPrefix(
  source: ByteSource,
  prefix: SourcePrefix,
  { signal }: TaskControl = {},
): Promise<{ readonly from: number; readonly to: number; readonly line: number } | undefined> {
  const range = { from: NaN, to: NaN, line: NaN };
  const search = (
    from: number,
    to: number,
    onLines: (lines: FoundLine[], around: BufferedBytes) => unknown,
  ): Promise<unknown> =>
    findText(
      source,
      [prefix.needle],
      (lines, around) =>
        onLines(
          lines.filter(({ offset }) => prefix.isAt(around.bytes, offset - around.offset) !== false),
          around,
        ),
      { signal },
      { from, to, omitsBytes: true },
    );
  await search(0, source.size, ([first]) => {
    if (first) [range.from, range.line] = [first.offset, first.line];
    return !first;
  });
  if (Number.isNaN(range.from)) return undefined;
  for (let to = source.size; Number.isNaN(range.to) && to > 0; to -= STEP_BYTES)
    await search(Math.max(0, to - STEP_BYTES), to, (lines, { bytes, offset }) => {
      const match = lines.at(-1)?.matchOffsets[0];
      if (match === undefined) return;
      const end = bytes.indexOf(LF, match - offset);
      range.to = end < 0 ? source.size : offset + end + 1;
    });
  return { ...range, to: range.to || source.size };
}
