import { basename } from 'node:path';
import { detectGenericLog, HEAD_BYTES, partsIn, verdictOn } from '../formats/detect.ts';
import type { Dialect, FileHead } from '../log/format.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { recogniseFile } from './recogniseFile.ts';

interface CachedDialects {
  readonly path: string;
  readonly head: Buffer;
  readonly size: number;
  readonly dialects: readonly Dialect[];
}

/**
 * The most recently recognised files, newest first. Large logs are read in many chunks, alternating between
 * files.
 */
let recentFiles: readonly CachedDialects[] = [];
const MAX_RECENT_FILES = 16;

/**
 * Finds the dialect of a file. If several logs share the file, `name` selects among their dialects.
 * `sample` saves searching the file again. Undefined if there is none. Rejects with an I/O error.
 */
export async function dialectOf(
  path: string,
  source: ByteSource,
  name?: string,
  sample?: FileHead,
): Promise<Dialect | undefined> {
  const { size } = source;
  const bytes = Buffer.alloc(Math.min(HEAD_BYTES, size));
  const head = bytes.subarray(0, await source.read(bytes, 0));
  const cachedEntry = recentFiles.find(
    (entry) => entry.path === path && entry.size === size && entry.head.equals(head),
  );
  const found = cachedEntry ?? { path, head, size, dialects: await dialectsIn(path, source, head, sample) };
  recentFiles = [found, ...recentFiles.filter((entry) => entry !== found)].slice(0, MAX_RECENT_FILES);
  return found.dialects.find((dialect) => name === undefined || dialect.name === name);
}

async function dialectsIn(
  path: string,
  source: ByteSource,
  headBytes: Buffer,
  sample?: FileHead,
): Promise<Dialect[]> {
  const { head, verdict } =
    sample && headBytes.includes(sample.lines[0] ?? '')
      ? { head: sample, verdict: verdictOn(sample) }
      : await recogniseFile(basename(path), source, path, headBytes);
  const found = 'found' in verdict ? verdict.found : detectGenericLog(head);
  if (!found) return [];
  const parts = partsIn(head, found).map(({ recognition }) => recognition.dialect);
  return [parts.length > 0 ? { ...found.dialect, parts } : found.dialect, ...parts];
}
