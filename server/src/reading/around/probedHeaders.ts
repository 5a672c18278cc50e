/** How many headers are kept per file: enough for one every 512 KB in a 1 GB file. */
const MAX_HEADERS = 2_048;

/** The position and timestamp of a log record's first line (its header). */
export interface ProbedHeader {
  /** The byte offset in the file at which its line begins. */
  readonly offset: number;
  readonly stamp: number;
}

/**
 * Remembers the record headers seen during probes: binary searches for a time in an unindexed file. The next
 * search can then start near its target.
 */
export class ProbedHeaders {
  readonly #offsets = new Float64Array(MAX_HEADERS);
  readonly #stamps = new Float64Array(MAX_HEADERS);
  #count = 0;

  /** Adds a header, as long as there is room. */
  add({ offset, stamp }: ProbedHeader): void {
    const at = this.#firstWhere((index) => (this.#offsets[index] ?? 0) >= offset);
    if (this.#count === MAX_HEADERS || (at < this.#count && this.#offsets[at] === offset)) return;
    for (const column of [this.#offsets, this.#stamps]) column.copyWithin(at + 1, at, this.#count);
    this.#offsets[at] = offset;
    this.#stamps[at] = stamp;
    this.#count++;
  }

  /**
   * Finds two neighbouring headers, the first before `target` and the second not. Undefined means the file's
   * start or end. A file that is out of order may have several such pairs.
   */
  around(target: number): {
    readonly low: ProbedHeader | undefined;
    readonly high: ProbedHeader | undefined;
  } {
    const at = this.#firstWhere((index) => (this.#stamps[index] ?? 0) >= target);
    return { low: this.#header(at - 1), high: this.#header(at) };
  }

  /** Bisects for a header for which `matches` is true, directly after one for which it is not. */
  #firstWhere(matches: (index: number) => boolean): number {
    let low = -1;
    let high = this.#count;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (matches(middle)) high = middle;
      else low = middle;
    }
    return high;
  }

  #header(index: number): ProbedHeader | undefined {
    if (index < 0 || index >= this.#count) return undefined;
    return { offset: this.#offsets[index] ?? 0, stamp: this.#stamps[index] ?? 0 };
  }
}
