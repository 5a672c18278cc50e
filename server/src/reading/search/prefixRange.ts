import type { SourcePrefix } from '../../log/wrapping.ts';
import type { ByteSource } from '../source/byteSource.ts';
import type { TaskControl } from '../yielder.ts';
import { findText, type FoundLine } from './findText.ts';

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
  const mayBeOwn = ({ bytes }: FoundLine): boolean => !bytes || prefix.isAt(bytes, 0) !== false;
  const ends: { first?: FoundLine | undefined; last?: FoundLine | undefined } = {};
  await findText(source, [prefix.needle], (lines) => !(ends.first = lines.find(mayBeOwn)), { signal });
  const noteLast = (lines: readonly FoundLine[]): void => {
    ends.last = lines.findLast(mayBeOwn) ?? ends.last;
  };
  for (let to = source.size; ends.first && !ends.last && to > 0; to -= STEP_BYTES)
    await findText(source, [prefix.needle], noteLast, { signal }, { from: Math.max(0, to - STEP_BYTES), to });
  const { first, last } = ends;
  const to = last?.bytes ? last.offset + last.bytes.length + 1 : source.size;
  return first && { from: first.offset, to, line: first.line };
}
