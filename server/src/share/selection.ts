/** The chosen lines of one file, which several logs may share. */
export class Selection {
  #marks = new Uint8Array(0);
  /** The lines of which only the start goes in, with that start. */
  readonly shortened = new Map<number, string>();
  count = 0;
  /** How many lines were not looked at, because they are far from the findings. */
  outsidePeriod = 0;

  add(line: number): void {
    if (line >= this.#marks.length) {
      const grown = new Uint8Array(2 * line + 1);
      grown.set(this.#marks);
      this.#marks = grown;
    }
    this.count += 1 - (this.#marks[line] ?? 0);
    this.#marks[line] = 1;
    this.shortened.delete(line);
  }

  has(line: number): boolean {
    return this.#marks[line] === 1;
  }

  hasAny(from: number, to: number): boolean {
    return this.#marks.subarray(from, to).includes(1);
  }
}

/** The lines of a record, from the 0-based line `first`. */
export interface RecordLines {
  readonly first: number;
  readonly lines: readonly string[];
  /** NaN for the lines above the first record. */
  readonly stamp: number;
  readonly hasHeader: boolean;
}
