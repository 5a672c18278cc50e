import { createHash } from 'node:crypto';
import { utimesSync } from 'node:fs';
import { readdir, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { OpenedFile } from '../reading/source/openedFile.ts';
import { QuickFileCalls } from '../reading/source/quickFileCalls.ts';
import { makeFolder } from './makeFolder.ts';

/** The maximum total size of all entries. The least recently used are deleted first. */
export const MAX_CACHE_BYTES = 256 << 20;
/** A folder with up to this many entries is pruned after every write. */
const FEW_ENTRIES = 32;
/** A fuller folder is pruned after at most this many written bytes, since other processes write to it too. */
const MAX_UNPRUNED_BYTES = 8 << 20;
/** An entry that was not used for this long is deleted, in ms. */
const MAX_AGE_MS = 30 * 86_400_000;
/** A temporary file older than this was left by a process that exited while writing it. */
const MAX_WRITE_MS = 3_600_000;

/**
 * Matches the names of entries: `.fences` for a log's index, and `.result` for the result of a pass over a
 * log. Other files are left alone.
 */
const ENTRY = /\.(?:fences|result)$/;
const TEMP_FILE = /\.(?:fences|result)\.[\d-]+$/;

export type EntryName = `${string}.fences` | `${string}.result`;

const CHECKSUM_BYTES = 20;
const checksumOf = (bytes: Uint8Array): Buffer => createHash('sha1').update(bytes).digest();

/**
 * A bounded folder of cache entries that only the user can read. It never fails: a damaged or unwritable
 * entry is simply missing.
 */
export class CacheFolder {
  readonly #path: string;
  /** A question about a collection reads over a thousand small entries. */
  readonly #calls = new QuickFileCalls();
  /** Bytes that may be written before the folder is pruned again. Pruning looks at every entry. */
  #bytesUntilPrune = 0;

  /** The folder is created when the first entry is written. */
  constructor(path: string) {
    this.#path = path;
  }

  names(): Promise<string[]> {
    return readdir(this.#path).catch(() => []);
  }

  async read(name: EntryName): Promise<Buffer | undefined> {
    const entry = join(this.#path, name);
    const bytes = await readOwnFile(entry).catch(() => undefined);
    const content = bytes?.subarray(CHECKSUM_BYTES);
    if (!bytes || !content || !checksumOf(content).equals(bytes.subarray(0, CHECKSUM_BYTES)))
      return undefined;
    await this.#touch(entry).catch(() => undefined);
    return content;
  }

  async write(name: EntryName, content: Uint8Array): Promise<void> {
    const entry = join(this.#path, name);
    // Another window or thread may read the entry while it is written.
    const tempPath = `${entry}.${process.pid}-${threadId}`;
    try {
      await makeFolder(this.#path);
      await writeFile(tempPath, [checksumOf(content), content], { mode: 0o600, flag: 'wx' });
      await rename(tempPath, entry);
      this.#bytesUntilPrune -= CHECKSUM_BYTES + content.length;
      if (this.#bytesUntilPrune < 0) await this.#prune();
    } catch {
      await rm(tempPath, { force: true }).catch(() => undefined);
    }
  }

  async #touch(entry: string): Promise<void> {
    const now = new Date();
    await this.#calls.run(
      entry,
      () => utimesSync(entry, now, now),
      () => utimes(entry, now, now),
    );
  }

  async #prune(): Promise<void> {
    const names = (await this.names()).filter((name) => ENTRY.test(name) || TEMP_FILE.test(name));
    const files = await Promise.all(
      names.map(async (name) => {
        // Another process may have deleted it meanwhile.
        const { size = 0, mtimeMs = 0 } = (await stat(join(this.#path, name)).catch(() => undefined)) ?? {};
        return { name, size, ageMs: Date.now() - mtimeMs };
      }),
    );
    let total = 0;
    for (const { name, size, ageMs } of files.sort((a, b) => a.ageMs - b.ageMs)) {
      total += size;
      if (total > MAX_CACHE_BYTES || ageMs > (TEMP_FILE.test(name) ? MAX_WRITE_MS : MAX_AGE_MS))
        await rm(join(this.#path, name), { force: true });
    }
    this.#bytesUntilPrune =
      files.length <= FEW_ENTRIES ? 0 : Math.min(MAX_UNPRUNED_BYTES, MAX_CACHE_BYTES - total);
  }
}

/** Reads a file, unless another user put it there. */
async function readOwnFile(path: string): Promise<Buffer | undefined> {
  const file = await OpenedFile.at(path);
  try {
    const { uid, size } = await file.stat();
    if (uid !== (process.geteuid?.() ?? uid)) return undefined;
    const bytes = Buffer.allocUnsafeSlow(size);
    return bytes.subarray(0, await file.read(bytes, 0));
  } finally {
    file.close();
  }
}
