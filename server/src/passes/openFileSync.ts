import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { countBytes } from '../log/timings.ts';
import { type ByteSource, subSource } from '../reading/source/byteSource.ts';
import { withoutLeadingNuls } from '../reading/source/hole.ts';
import type { LogLocation } from './pass.ts';

/**
 * Calls `use` with a synchronously read source for a log, and its file's inode. `throwIfCancelled` runs
 * before each read, and may throw to cancel the work. Rejects with an I/O error.
 */
export async function withLogSync<Result>(
  { path, range }: LogLocation,
  throwIfCancelled: () => void,
  use: (source: ByteSource, ino: number) => Promise<Result>,
): Promise<Result> {
  const file = range?.descriptor ?? openSync(path, 'r');
  try {
    const { size, ino } = fstatSync(file);
    const whole: ByteSource = {
      size,
      read: (into, position) =>
        new Promise((resolve) => {
          throwIfCancelled();
          resolve(readFully(file, into, position));
        }),
    };
    return await use(
      range ? subSource(whole, range.offset, range.size) : await withoutLeadingNuls(whole),
      ino,
    );
  } finally {
    if (!range) closeSync(file);
  }
}

function readFully(file: number, into: Uint8Array, position: number): number {
  let filled = 0;
  while (filled < into.length) {
    const read = readSync(file, into, filled, into.length - filled, position + filled);
    if (read === 0) break;
    filled += read;
  }
  countBytes(filled);
  return filled;
}
