/** Writes to standard output. Waits for a slow reader, and resolves to false once the output is closed. */
export type Print = (text: string | Uint8Array) => Promise<boolean>;

const BUFFER_BYTES = 256 * 1024;
/**
 * The number of characters encoded at once. Concatenated strings are ropes, and flattening a long one costs
 * more than encoding it.
 */
const PIECE_LENGTH = 8 * 1024;
/** The maximum number of UTF-8 bytes per UTF-16 unit. */
const MAX_BYTES_PER_UNIT = 3;

/** Buffers text for standard output: encodes it in small pieces and prints large ones. */
export class OutputBuffer {
  readonly #print: Print;
  readonly #bytes = Buffer.allocUnsafe(BUFFER_BYTES);
  #usedBytes = 0;
  #pending = '';

  constructor(print: Print) {
    this.#print = print;
  }

  /**
   * Adds text, which must have no lone surrogates. Returns true if the buffer is full and must be flushed.
   */
  add(text: string): boolean {
    this.#pending += text;
    if (this.#pending.length < PIECE_LENGTH) return false;
    if (this.#freeBytes() < 0) return true;
    this.#encode();
    return this.#usedBytes > BUFFER_BYTES / 2;
  }

  /** Prints the buffer. Resolves to false once standard output is closed. */
  async print(): Promise<boolean> {
    if (this.#freeBytes() >= 0) this.#encode();
    const bytes = this.#bytes.subarray(0, this.#usedBytes);
    this.#usedBytes = 0;
    if (bytes.length > 0 && !(await this.#print(bytes))) return false;
    const rest = this.#pending;
    this.#pending = '';
    return rest === '' || this.#print(rest);
  }

  /** Returns the bytes left after encoding the pending text in the worst case. Negative if it may not fit. */
  #freeBytes(): number {
    return BUFFER_BYTES - this.#usedBytes - MAX_BYTES_PER_UNIT * this.#pending.length;
  }

  #encode(): void {
    this.#usedBytes += this.#bytes.write(this.#pending, this.#usedBytes, 'utf8');
    this.#pending = '';
  }
}
