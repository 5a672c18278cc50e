import { type FileHandle, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { makeFolder } from '../../passes/makeFolder.ts';
import type { ByteSource, FileRange } from '../../reading/source/byteSource.ts';
import { isZeros } from '../../decoders/unpack/limits.ts';

/** Closes the handle of a {@link TempFile} that was garbage-collected without being closed. */
const finalizer = new FinalizationRegistry((file: FileHandle) => void file.close().catch(() => undefined));

/**
 * A temporary file that is deleted as soon as it is open. No one else can then open it, and it uses no disk
 * space after this process ends. Until it is deleted, only this user can read it.
 * Windows may delete it only when it is closed.
 */
export class TempFile implements ByteSource {
  readonly #file: FileHandle;
  readonly #path: string;
  #size = 0;
  #usedBytes = 0;

  private constructor(file: FileHandle, path: string) {
    this.#file = file;
    this.#path = path;
    finalizer.register(this, file, this);
  }

  /**
   * Creates a file in the folder `parent`, which is created if needed. Rejects with an I/O
   * error.
   */
  static async create(parent: string): Promise<TempFile> {
    await makeFolder(parent);
    const path = join(parent, `unpacked-${process.pid}-${Math.random().toString(36).slice(2)}`);
    const temp = new TempFile(await open(path, 'wx+', 0o600), path);
    await temp.#unlink();
    return temp;
  }

  get size(): number {
    return this.#size;
  }

  /** The disk space that it takes. */
  get usedBytes(): number {
    return this.#usedBytes;
  }

  get range(): FileRange {
    return { descriptor: this.#file.fd, offset: 0, size: this.#size };
  }

  /**
   * Appends bytes. Chunks of zeros use no disk space. Rejects with an I/O error, such as a full disk.
   */
  async add(bytes: Uint8Array): Promise<void> {
    if (isZeros(bytes)) {
      this.#size += bytes.length;
      await this.#file.truncate(this.#size);
      return;
    }
    for (let at = 0; at < bytes.length;) {
      const { bytesWritten } = await this.#file.write(bytes, at, bytes.length - at, this.#size);
      this.#size += bytesWritten;
      this.#usedBytes += bytesWritten;
      at += bytesWritten;
    }
  }

  async read(into: Uint8Array, position: number): Promise<number> {
    let filled = 0;
    while (filled < into.length && position + filled < this.#size) {
      const { bytesRead } = await this.#file.read(into, filled, into.length - filled, position + filled);
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return filled;
  }

  async close(): Promise<void> {
    finalizer.unregister(this);
    await this.#file.close();
    await this.#unlink();
  }

  async #unlink(): Promise<void> {
    await rm(this.#path, { force: true }).catch(() => undefined);
  }
}
