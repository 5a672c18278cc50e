import { type ByteSource, sourceOfFile } from './byteSource.ts';
import { OpenedFile } from './openedFile.ts';
import { parseFingerprint } from './quickFileCalls.ts';

/** How long an unused file stays open. A user who steps through results reads it again within seconds. */
const KEEP_OPEN_MS = 2_000;
/** Unused files are closed, oldest first, while more than this many files are open. */
const MAX_IDLE = 64;

interface OpenFile {
  readonly opened: Promise<OpenedFile>;
  readers: number;
  /** When it was last read, by the process's monotonic clock. */
  lastRead: number;
}

/** Open files by version and path; the most recently used is last. */
const files = new Map<string, OpenFile>();

const truncatedVersions = new Set<string>();

/** Whether a read found a file shorter than this version of it, as after `copytruncate`. */
export const wasTruncated = (version: string): boolean => truncatedVersions.has(version);

const deletedVersions = new Set<string>();

/** Whether a read found this version of a file deleted. */
export const wasDeleted = (version: string): boolean => deletedVersions.has(version);

/** Returns a handler that rethrows the errors of reading a file. It remembers a deletion, which callers may ignore. */
export const noticeDeletion =
  (version: string) =>
  (error: unknown): never => {
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT') deletedVersions.add(version);
    throw error;
  };

/** A file that stays open for a while, because opening it takes longer than reading a block. */
export interface CachedFileHandle {
  /** Passes its bytes to `use`, as `withFile` does. Rejects with an I/O error. */
  read<Result>(use: (source: ByteSource) => Promise<Result>): Promise<Result>;
}

/**
 * Keeps the file at `path` open between reads. Another `version`, such as a file that replaced it, is opened
 * separately. A file that grows keeps the size of its version, so that all readers see the same lines.
 */
export function cachedFile(path: string, version: string): CachedFileHandle {
  const key = `${version}\n${path}`;
  const size = parseFingerprint(version)?.size;
  const upToSize = (source: ByteSource): ByteSource => {
    if (size === undefined) return source;
    if (source.size < size) truncatedVersions.add(version);
    return {
      size: Math.min(size, source.size),
      async read(into, position) {
        const wanted = into.subarray(0, Math.max(0, size - position));
        const count = await source.read(wanted, position);
        if (count < wanted.length) truncatedVersions.add(version);
        return count;
      },
    };
  };
  return {
    read: (use) =>
      withCachedFile(key, path, (source) => use(upToSize(source))).catch(noticeDeletion(version)),
  };
}

async function withCachedFile<Result>(
  key: string,
  path: string,
  use: (source: ByteSource) => Promise<Result>,
): Promise<Result> {
  const existing = files.get(key);
  if (!existing) return withSource(key, openNew(key, path), use);
  existing.readers++;
  const size = await sizeOf(existing);
  if (size !== undefined) return withSource(key, existing, use, size);
  forget(key, existing);
  release(key, existing);
  // Reopen it, so that a file that was deleted meanwhile fails as it should.
  return withSource(key, openNew(key, path), use);
}

async function withSource<Result>(
  key: string,
  file: OpenFile,
  use: (source: ByteSource) => Promise<Result>,
  knownSize?: number,
): Promise<Result> {
  try {
    const opened = await file.opened;
    const size = knownSize ?? (await opened.stat()).size;
    return await use(sourceOfFile(opened, size));
  } catch (error) {
    forget(key, file);
    throw error;
  } finally {
    release(key, file);
  }
}

/** Opens a file that is not open yet, with one reader. */
function openNew(key: string, path: string): OpenFile {
  const file: OpenFile = { opened: OpenedFile.at(path), readers: 1, lastRead: 0 };
  file.opened.catch(() => undefined);
  files.set(key, file);
  return file;
}

/** Returns the size of an open file. Undefined if it was deleted, or failed to open. */
async function sizeOf({ opened }: OpenFile): Promise<number | undefined> {
  const stats = await opened.then((file) => file.stat()).catch(() => undefined);
  return stats === undefined || stats.nlink === 0 ? undefined : stats.size;
}

function release(key: string, file: OpenFile): void {
  file.readers--;
  if (file.readers > 0) return;
  if (files.get(key) !== file) {
    close(file);
    return;
  }
  file.lastRead = performance.now();
  files.delete(key);
  files.set(key, file);
  closeTooMany();
  sweepLater();
}

function closeTooMany(): void {
  let excess = files.size - MAX_IDLE;
  for (const [key, file] of files) {
    if (excess-- <= 0) return;
    if (file.readers === 0) drop(key, file);
  }
}

let sweepTimer: NodeJS.Timeout | undefined;

/** Closes unused files. One timer serves all, because each file is read many times per second. */
function sweepLater(): void {
  sweepTimer ??= setTimeout(() => {
    sweepTimer = undefined;
    const idleBefore = performance.now() - KEEP_OPEN_MS;
    for (const [key, file] of files) if (file.readers === 0 && file.lastRead <= idleBefore) drop(key, file);
    if (files.size > 0) sweepLater();
  }, KEEP_OPEN_MS).unref();
}

function drop(key: string, file: OpenFile): void {
  forget(key, file);
  close(file);
}

function forget(key: string, file: OpenFile): void {
  if (files.get(key) === file) files.delete(key);
}

function close({ opened }: OpenFile): void {
  opened.then((file) => file.close()).catch(() => undefined);
}
