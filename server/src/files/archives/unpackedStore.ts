import { t } from '#translate';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { CompressedBytes } from '../../decoders/unpack/compressedBytes.ts';
import { freeBytes } from '../../decoders/unpack/freeBytes.ts';
import { type Cut, CutExport, Damaged, LimitReached } from '../../decoders/unpack/limits.ts';
import { TempFile } from './tempFile.ts';

/** Names the limit that was reached, and what the user can do. */
export const limitText = ({ message }: LimitReached): string =>
  t('{0}. Extract the file manually to read all of it', message);

/** How much decompressed data is kept, in bytes. */
export interface StoreLimits {
  /** In memory, where it is compressed again with deflate. */
  readonly memory: number;
  /** In the folder of {@link UnpackedStore.useFolder}. */
  readonly disk: number;
  /** The largest file that is kept in memory when there is a folder. */
  readonly small: number;
}

export const STORE_LIMITS: StoreLimits = { memory: 256 * 2 ** 20, disk: 8 * 2 ** 30, small: 8 * 2 ** 20 };

/** The decompressed bytes of a file. */
export interface UnpackedBytes {
  /** The intact bytes. */
  readonly source: ByteSource;
  /** Why some bytes are missing, for display after the file name. Undefined if they are complete. */
  readonly problem: string | undefined;
  readonly cut?: Cut | undefined;
}

/**
 * Decompresses a file chunk by chunk into `add`. Rejects with Damaged or LimitReached after the last intact
 * chunk.
 */
export type UnpackInto = (add: (chunk: Uint8Array) => Promise<void>, control: TaskControl) => Promise<void>;

interface StoredFile extends UnpackedBytes {
  readonly memory: number;
  readonly disk: number;
  readers: number;
  isEvicted: boolean;
  close(): void;
}

/**
 * Stores decompressed files: small ones in memory, and others in temporary files once it has a folder. Evicts
 * the least recently used first, but always keeps at least one file.
 */
export class UnpackedStore {
  readonly #limits: StoreLimits;
  readonly #files = new Map<string, StoredFile>();
  readonly #pending = new Map<string, Promise<StoredFile>>();
  /** How much of a file's disk space does not count against the limit, by key. */
  readonly #allowances = new Map<string, number>();
  #folder: string | undefined;
  #folderVariable: string | undefined;

  constructor(limits = STORE_LIMITS) {
    this.#limits = limits;
  }

  /**
   * Puts large files into this folder from now on, and creates it when it is needed. `variable` is the environment
   * variable that chooses it.
   */
  useFolder(folder: string, variable?: string): void {
    this.#folder = folder;
    this.#folderVariable = variable;
  }

  /** Lets a file take this much disk space beside the limit. */
  allow(key: string, bytes: number): void {
    this.#allowances.set(key, bytes);
  }

  has(key: string): boolean {
    return this.#files.has(key);
  }

  /**
   * Calls `use` with a file's decompressed bytes, after calling `unpack` if they are not stored. The key must
   * change with the file. Damage and limits are reported in `problem`. Rejects with any other error of
   * `unpack`, an I/O error or the signal's reason.
   */
  async withSource<Result>(
    key: string,
    unpack: UnpackInto,
    use: (bytes: UnpackedBytes) => Promise<Result>,
    control: TaskControl = {},
  ): Promise<Result> {
    const file = await this.#get(key, unpack, control);
    file.readers++;
    try {
      return await use(file);
    } finally {
      file.readers--;
      if (file.isEvicted && file.readers === 0) file.close();
    }
  }

  /** Releases what was extracted from files that have since been deleted, renamed or changed. Never rejects. */
  async releaseOutdated(contentOf: (path: string) => Promise<{ readonly key: string }>): Promise<void> {
    for (const [origin, keys] of Map.groupBy([...this.#files.keys()], (key) =>
      key.split('\n', 2).join('\n'),
    )) {
      const [path = '', state] = origin.split('\n');
      // A stream has no state, and cannot be read again.
      if (!state) continue;
      const current = await contentOf(path).catch(() => undefined);
      if (current?.key !== origin) for (const key of keys) this.#drop(key);
    }
  }

  /** Bytes in use in memory and on disk. */
  get usage(): { readonly memory: number; readonly disk: number } {
    let memory = 0;
    let disk = 0;
    for (const file of this.#files.values()) {
      memory += file.memory;
      disk += file.disk;
    }
    return { memory, disk };
  }

  async #get(key: string, unpack: UnpackInto, control: TaskControl): Promise<StoredFile> {
    for (;;) {
      const stored = this.#files.get(key);
      if (stored) {
        this.#files.delete(key);
        this.#files.set(key, stored);
        return stored;
      }
      const pending = this.#pending.get(key);
      if (!pending) return this.#startUnpacking(key, unpack, control);
      try {
        return await pending;
      } catch {
        // The caller that started it may have cancelled. This call then decompresses the file itself.
        control.signal?.throwIfAborted();
      }
    }
  }

  #startUnpacking(key: string, unpack: UnpackInto, control: TaskControl): Promise<StoredFile> {
    const unpacking = this.#store(unpack, control)
      .then((file) => {
        for (const other of this.#files.keys()) if (isOtherVersionOfFile(other, key)) this.#drop(other);
        this.#files.set(key, file);
        this.#evict();
        return file;
      })
      .finally(() => this.#pending.delete(key));
    this.#pending.set(key, unpacking);
    return unpacking;
  }

  async #store(unpack: UnpackInto, control: TaskControl): Promise<StoredFile> {
    let buffered: Uint8Array[] = [];
    let size = 0;
    let target: TempFile | CompressedBytes | undefined;
    let problem: string | undefined;
    let cut: Cut | undefined;
    try {
      await unpack(async (chunk) => {
        size += chunk.length;
        if (!target && size <= this.#limits.small) {
          // The decompressor may reuse its buffer.
          buffered.push(chunk.slice());
          return;
        }
        target ??= await this.#create(buffered);
        buffered = [];
        await target.add(chunk);
      }, control);
    } catch (error) {
      if (!(error instanceof Damaged || error instanceof LimitReached)) {
        if (target instanceof TempFile) await target.close();
        throw writeProblem(error, this.#folder, this.#folderVariable);
      }
      problem = error instanceof LimitReached ? limitText(error) : error.message;
      if (error instanceof CutExport) ({ cut } = error);
    }
    target ??= await withChunks(new CompressedBytes(), buffered);
    if (target instanceof CompressedBytes) target.end();
    return {
      source: target,
      problem,
      cut,
      memory: target instanceof CompressedBytes ? target.memoryBytes : 0,
      disk: target instanceof TempFile ? target.usedBytes : 0,
      readers: 0,
      isEvicted: false,
      close: () => {
        if (target instanceof TempFile) target.close().catch(() => undefined);
      },
    };
  }

  async #create(chunks: readonly Uint8Array[]): Promise<TempFile | CompressedBytes> {
    const target = this.#folder === undefined ? new CompressedBytes() : await TempFile.create(this.#folder);
    return withChunks(target, chunks);
  }

  #evict(): void {
    const diskOf = (key: string, file: StoredFile): number =>
      Math.max(0, file.disk - (this.#allowances.get(key) ?? 0));
    let { memory } = this.usage;
    let disk = [...this.#files].reduce((sum, [key, file]) => sum + diskOf(key, file), 0);
    for (const [key, file] of this.#files) {
      if (this.#files.size === 1 || (memory <= this.#limits.memory && disk <= this.#limits.disk)) return;
      const freesSpace =
        (file.memory > 0 && memory > this.#limits.memory) ||
        (diskOf(key, file) > 0 && disk > this.#limits.disk);
      if (!freesSpace) continue;
      memory -= file.memory;
      disk -= diskOf(key, file);
      this.#drop(key);
    }
  }

  #drop(key: string): void {
    const file = this.#files.get(key);
    if (!file) return;
    this.#files.delete(key);
    file.isEvicted = true;
    if (file.readers === 0) file.close();
  }
}

/**
 * Whether two keys refer to different states of one file on disk. A key begins with the file's path and
 * state.
 */
function isOtherVersionOfFile(key: string, other: string): boolean {
  const [path, state] = key.split('\n', 2);
  const [otherPath, otherState] = other.split('\n', 2);
  return path === otherPath && state !== otherState;
}

/** Moves chunks into `target`. */
async function withChunks<Target extends TempFile | CompressedBytes>(
  target: Target,
  chunks: readonly Uint8Array[],
): Promise<Target> {
  for (const chunk of chunks) {
    await target.add(chunk);
    freeBytes(chunk);
  }
  return target;
}

const WRITE_ERRORS = new Set(['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM']);

/** Adds the folder to a write error, because the archive itself is somewhere else. */
function writeProblem(error: unknown, folder: string | undefined, variable: string | undefined): unknown {
  const { code = '', syscall } = error as NodeJS.ErrnoException;
  if (folder === undefined || !WRITE_ERRORS.has(code) || syscall === 'open') return error;
  const reason = code === 'ENOSPC' || code === 'EDQUOT' ? t('the disk is full') : code;
  const message = variable
    ? t('cannot extract into {0}: {1}. Set {2} to a folder with more space', folder, reason, variable)
    : t('cannot extract into {0}: {1}. Free some space there, or extract the file elsewhere', folder, reason);
  return Object.assign(new Error(message), { code: NO_ROOM });
}

const NO_ROOM = 'ENOROOM';

/** Whether an error says that the folder for extracted files could not take one. */
export const isOutOfRoom = (error: unknown): error is Error =>
  (error as NodeJS.ErrnoException | undefined)?.code === NO_ROOM;
