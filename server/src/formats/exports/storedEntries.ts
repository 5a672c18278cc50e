// Keeps the texts of an export outside the JavaScript heap, which a million messages would fill.
import type { Entry } from './disorder.ts';

const LENGTH_BYTES = 4;
/** UTF-8 needs at most this many bytes for each UTF-16 unit. */
const MAX_BYTES_PER_UNIT = 3;

/** The texts of one export, each found by its offset. */
export class TextStore {
  #bytes: Buffer;
  #size = 0;
  readonly #sources = new Map<string, string>();

  constructor(expectedBytes: number) {
    this.#bytes = Buffer.allocUnsafe(expectedBytes);
  }

  add(text: string): number {
    const offset = this.#size;
    const maxSize = offset + LENGTH_BYTES + MAX_BYTES_PER_UNIT * text.length;
    if (maxSize > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(2 * maxSize);
      this.#bytes.copy(larger, 0, 0, offset);
      this.#bytes = larger;
    }
    const length = this.#bytes.write(text, offset + LENGTH_BYTES);
    this.#size = this.#bytes.writeUInt32LE(length, offset) + length;
    return offset;
  }

  at(offset: number): string {
    const start = offset + LENGTH_BYTES;
    return this.#bytes.toString('utf8', start, start + this.#bytes.readUInt32LE(offset));
  }

  /** Returns the one string that all entries of a source share. */
  shared(source: string): string {
    const known = this.#sources.get(source);
    if (known !== undefined) return known;
    // A copy, because a part of a string keeps the whole in memory.
    const copy = Buffer.from(source).toString();
    this.#sources.set(copy, copy);
    return copy;
  }
}

/** An entry whose text is decoded on each use. */
export class StoredEntry implements Entry {
  source: string;
  readonly time: number;
  readonly nanos: number;
  readonly sequence: number;
  readonly line: number;
  readonly column: number | undefined;
  protected readonly store: TextStore;
  protected textOffset: number;

  constructor(entry: Entry, store: TextStore, { line, column }: Pick<Entry, 'line' | 'column'> = entry) {
    this.source = store.shared(entry.source);
    this.time = entry.time;
    this.nanos = entry.nanos;
    this.sequence = entry.sequence;
    this.line = line;
    this.column = column;
    this.store = store;
    this.textOffset = store.add(entry.text);
  }

  get text(): string {
    return this.store.at(this.textOffset);
  }
}
