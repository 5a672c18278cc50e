import { t } from '#translate';
import { type ByteSource, bytesAt } from '../../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { archiveFormatOf, MAGIC_BYTES } from '../unpack/archiveFormat.ts';
import { BUNDLE_LIMITS, Damaged } from '../unpack/limits.ts';
import { isCompressionFormat, unpackStream } from '../unpack/unpackers.ts';
import { adler32 } from './adler32.ts';
import { viewOf } from './znode.ts';

/** The read size, large enough for another thread to read it. */
const READ_BYTES = 1 << 20;
/** How much is parsed at once, small enough to stay in the CPU cache. */
const CHUNK_BYTES = 1 << 18;
/** The most bytes that can be asked for at once. A request, and so a path, has at most 1 MiB by default. */
const MAX_NEEDED_BYTES = 2 << 20;
/** Nothing is stored, so a snapshot may be as large as a heap, and as repetitive as gzip allows. */
const LIMITS = { ...BUNDLE_LIMITS, bytes: 2 ** 36, ratio: 2_000 };

export interface StreamControl extends TaskControl {
  /** Awaited before each read, so that a slow consumer can keep up. */
  readonly drain?: (() => Promise<void>) | undefined;
}

export const corrupt = (): Damaged => new Damaged(t('the file is corrupt'));
export const truncated = (): Damaged => new Damaged(t('the file is truncated'));

/** A window of fixed size on a plain or compressed snapshot, with the checksum of the bytes passed. */
export class SnapshotStream {
  readonly bytes = Buffer.allocUnsafeSlow(MAX_NEEDED_BYTES + CHUNK_BYTES);
  readonly view = viewOf(this.bytes);
  /** The unread bytes are `[at, end)`. */
  at = 0;
  end = 0;
  #checksum = 1;
  readonly #chunks: AsyncGenerator<Uint8Array>;
  readonly #control: StreamControl;
  readonly #yielder: Yielder;

  constructor(source: ByteSource, control: StreamControl) {
    this.#chunks = chunksOf(source, control);
    this.#control = control;
    this.#yielder = new Yielder(control);
  }

  /** The checksum of all bytes before `at`. */
  get checksum(): number {
    return adler32(this.bytes, 0, this.at, this.#checksum);
  }

  /** Reads until `count` bytes are unread. False if the file ends before that. */
  async has(count: number): Promise<boolean> {
    if (count < 0 || count > MAX_NEEDED_BYTES) throw corrupt();
    while (this.end - this.at < count) {
      this.#checksum = this.checksum;
      this.end = this.bytes.copy(this.bytes, 0, this.at, this.end);
      this.at = 0;
      await this.#control.drain?.();
      await this.#yielder.yieldIfDue();
      const next = await this.#chunks.next();
      if (next.done) return false;
      this.bytes.set(next.value, this.end);
      this.end += next.value.length;
    }
    return true;
  }

  /** Passes `count` bytes, and returns where they are in the window. */
  async take(count: number): Promise<number> {
    if (!(await this.has(count))) throw truncated();
    this.at += count;
    return this.at - count;
  }

  /** Reads the length of a string, buffer or list. Null has the length -1, and counts as empty. */
  async length(): Promise<number> {
    return Math.max(0, this.view.getInt32(await this.take(4)));
  }

  async close(): Promise<void> {
    await this.#chunks.return(undefined);
  }
}

/** Yields the uncompressed bytes. Each chunk is valid until the next. */
async function* chunksOf(source: ByteSource, control: TaskControl): AsyncGenerator<Uint8Array> {
  const format = archiveFormatOf(await bytesAt(source, 0, MAGIC_BYTES));
  const pieces = isCompressionFormat(format)
    ? unpackStream(format)(source, LIMITS, control)
    : readAhead(source, control);
  for await (const piece of pieces)
    for (let at = 0; at < piece.length; at += CHUNK_BYTES) yield piece.subarray(at, at + CHUNK_BYTES);
}

/** Reads the next piece while one is parsed. */
async function* readAhead(source: ByteSource, control: TaskControl): AsyncGenerator<Uint8Array> {
  const size = Math.min(READ_BYTES, source.size);
  let current = Buffer.allocUnsafeSlow(size);
  let next = Buffer.allocUnsafeSlow(size);
  let reading = source.read(current, 0);
  try {
    for (let position = 0; position < source.size; position += size) {
      const count = await reading;
      reading = source.read(next, position + count);
      // Its error counts only once it is awaited.
      reading.catch(() => undefined);
      control.progress?.(position);
      yield current.subarray(0, count);
      [current, next] = [next, current];
    }
  } finally {
    await reading.catch(() => undefined);
  }
}
