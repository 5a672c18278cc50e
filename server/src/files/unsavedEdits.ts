// The engine reads a log from disk. Unsaved edits move its lines in the editor.
import { bytesAt } from '../reading/source/byteSource.ts';
import { decodeLines } from '../reading/text/encodings.ts';
import type { LogFile } from './logFile.ts';

/** How many inserted lines are skipped to find a record again. */
const MAX_INSERTED_LINES = 5_000;
const TIME = /\d:\d\d:\d\d/;
const END_BYTES = 256;

/**
 * Returns the editor's line for each line on disk. Undefined if none has moved, or if the editor has not yet
 * reloaded a log that grew. Rejects with an I/O error.
 */
export async function findMovedLines(file: LogFile, text: string): Promise<number[] | undefined> {
  if (Buffer.byteLength(text) === file.size) return undefined;
  const readFrom = (from: number): Promise<string> =>
    file.read(async (source) => decodeLines(await bytesAt(source, from, source.size - from)));
  const end = await readFrom(Math.max(0, file.size - END_BYTES));
  if (!text.includes(end.trimEnd().split('\n').at(-1) ?? '')) return undefined;
  return alignLines((await readFrom(0)).split(/\r?\n/), text.split(/\r?\n/));
}

/** A line that was changed or deleted gets the place that follows the line above it. */
function alignLines(onDisk: readonly string[], shown: readonly string[]): number[] {
  let next = 0;
  return onDisk.map((line) => {
    // Stack frames repeat, so only a line with a time is searched for.
    const reach = TIME.test(line) && shown[next] !== line ? MAX_INSERTED_LINES : 1;
    const distance = shown.slice(next, next + reach).indexOf(line);
    if (distance < 0) return next;
    next += distance + 1;
    return next - 1;
  });
}
