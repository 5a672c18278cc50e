import {
  close,
  closeSync,
  constants,
  fstat,
  fstatSync,
  open,
  openSync,
  read,
  readSync,
  type Stats,
} from 'node:fs';
import { countBytes } from '../../log/timings.ts';
import { QuickFileCalls } from './quickFileCalls.ts';
import { isRemote } from './remoteMounts.ts';

/** Open without blocking, because a path may be a pipe with no writer. Windows has no such flag. */
const OPEN_FLAGS = constants.O_RDONLY | ((constants.O_NONBLOCK as number | undefined) ?? 0);

/** Larger reads always run on another thread, because they are part of work on a whole file. */
const SMALL_BYTES = 512 << 10;

type Done<Result> = (error: Error | null, result: Result) => void;

/** Wraps a callback-style call in a promise. Rejects with an I/O error. */
const promisify = <Result>(call: (done: Done<Result>) => void): Promise<Result> =>
  new Promise((resolve, reject) => call((error, result) => (error ? reject(error) : resolve(result))));

const opening = new QuickFileCalls();

/**
 * A file that is open for reading. Small reads are synchronous as long as they are fast, and otherwise use
 * the thread pool. See {@link QuickFileCalls}.
 */
export class OpenedFile {
  readonly #calls: QuickFileCalls;
  readonly #path: string;
  readonly #descriptor: number;
  /** The number of calls in progress on other threads. */
  #pending = 0;
  #isClosed = false;

  private constructor(path: string, descriptor: number, calls: QuickFileCalls) {
    this.#path = path;
    this.#descriptor = descriptor;
    this.#calls = calls;
  }

  /** Opens a file. Rejects with an I/O error. */
  static async at(path: string, calls = new QuickFileCalls()): Promise<OpenedFile> {
    const descriptor = await opening.run(
      path,
      () => openSync(path, OPEN_FLAGS),
      () => promisify((done) => open(path, OPEN_FLAGS, done)),
    );
    return new OpenedFile(path, descriptor, calls);
  }

  /** Returns the current size and link count. Rejects with an I/O error, or if the file is closed. */
  async stat(): Promise<Pick<Stats, 'size' | 'nlink' | 'uid' | 'isDirectory'>> {
    const descriptor = this.#checkedDescriptor();
    return this.#calls.run<Stats>(
      this.#path,
      () => fstatSync(descriptor),
      () => this.#trackPending(promisify((done) => fstat(descriptor, done))),
    );
  }

  /** Fills `into` from `position`, and returns the number of bytes read. Rejects as {@link stat} does. */
  async read(into: Uint8Array, position: number): Promise<number> {
    for (let filled = 0; ;) {
      const descriptor = this.#checkedDescriptor();
      const at = position + filled;
      const length = into.length - filled;
      const inPool = (): Promise<number> => this.#trackPending(readInPool(descriptor, into, filled, at));
      const count =
        length > SMALL_BYTES
          ? await inPool()
          : await this.#calls.run(this.#path, () => readSync(descriptor, into, filled, length, at), inPool);
      filled += count;
      countBytes(count);
      if (count === 0 || filled === into.length) return filled;
    }
  }

  /** Closes the file as soon as no other thread reads it. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (this.#pending === 0) this.#release();
  }

  #release(): void {
    if (isRemote(this.#path)) close(this.#descriptor, () => undefined);
    else closeSync(this.#descriptor);
  }

  /**
   * Returns the descriptor, or throws if the file is closed. A closed descriptor may already belong to
   * another file.
   */
  #checkedDescriptor(): number {
    if (this.#isClosed) throw Object.assign(new Error('EBADF: the file is closed'), { code: 'EBADF' });
    return this.#descriptor;
  }

  async #trackPending<Result>(call: Promise<Result>): Promise<Result> {
    this.#pending++;
    try {
      return await call;
    } finally {
      this.#pending--;
      if (this.#isClosed && this.#pending === 0) this.#release();
    }
  }
}

const readInPool = (descriptor: number, into: Uint8Array, from: number, position: number): Promise<number> =>
  promisify((done) => read(descriptor, into, from, into.length - from, position, done));
