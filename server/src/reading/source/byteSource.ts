import { yieldToOthers } from '../yielder.ts';
import { OpenedFile } from './openedFile.ts';

/** A range of an open file, which any thread can read while the source is in use. */
export interface FileRange {
  readonly descriptor: number;
  readonly offset: number;
  readonly size: number;
}

/** Bytes that can be read at any offset: a file on disk, or a text held in memory. */
export interface ByteSource {
  readonly size: number;
  /** Where these bytes are, if they were extracted to a temporary file. */
  readonly range?: FileRange | undefined;
  /** Gives access to the whole content of a compressed file, of which this source has only the start. */
  readonly unpack?: <Result>(use: (whole: ByteSource) => Promise<Result>) => Promise<Result>;
  /**
   * Fills `into` with the bytes from `position`, and returns their count. It returns fewer than requested
   * only at the end. Rejects with an I/O error if the file cannot be read.
   */
  read(into: Uint8Array, position: number): Promise<number>;
}

/** Opens the file at `path` for `use`, and closes it afterwards. Rejects with an I/O error. */
export async function withFile<Result>(
  path: string,
  use: (source: ByteSource) => Promise<Result>,
): Promise<Result> {
  const file = await OpenedFile.at(path);
  try {
    const stats = await file.stat();
    // Windows gives a folder the size 0, so that no read would fail.
    if (stats.isDirectory()) throw Object.assign(new Error(`${path} is a directory`), { code: 'EISDIR' });
    return await use(sourceOfFile(file, stats.size));
  } finally {
    file.close();
  }
}

/** Creates a source for an open file of `size` bytes. */
export function sourceOfFile(file: OpenedFile, size: number): ByteSource {
  return {
    size,
    read: (into, position) => file.read(into, position),
  };
}

/** Wraps a source to yield before each read, for background work on a whole file. */
export const yieldingSource = (source: ByteSource): ByteSource => ({
  size: source.size,
  read: async (into, position) => {
    await yieldToOthers();
    return source.read(into, position);
  },
});

/** Reads `count` bytes at `from`, or fewer at the end of the source. Rejects with an I/O error. */
export async function bytesAt(source: ByteSource, from: number, count: number): Promise<Buffer> {
  const bytes = Buffer.allocUnsafe(Math.min(count, source.size - from));
  return bytes.subarray(0, await source.read(bytes, from));
}

/** Creates a source for a string, encoded as UTF-8. */
export const textSource = (text: string): ByteSource => bytesSource(new TextEncoder().encode(text));

/** Creates a source for the bytes `[offset, offset + size)` of another, or fewer if that ends earlier. */
export function subSource(source: ByteSource, offset: number, size: number): ByteSource {
  const present = Math.max(0, Math.min(size, source.size - offset));
  const { range } = source;
  return {
    size: present,
    range: range && { ...range, offset: range.offset + offset, size: present },
    read: (into, position) => {
      const count = Math.max(0, Math.min(into.length, present - position));
      return count === 0 ? Promise.resolve(0) : source.read(into.subarray(0, count), offset + position);
    },
  };
}

/** Creates a source for bytes in memory. */
export function bytesSource(bytes: Uint8Array): ByteSource {
  return {
    size: bytes.length,
    read: (into, position) => {
      const part = bytes.subarray(position, position + into.length);
      into.set(part);
      return Promise.resolve(part.length);
    },
  };
}
