/** A growable typed array. */
export class NumberColumn<Numbers extends Uint8Array | Uint32Array | Float64Array> {
  #numbers: Numbers;
  readonly #allocate: (length: number) => Numbers;

  constructor(allocate: (length: number) => Numbers) {
    this.#allocate = allocate;
    this.#numbers = allocate(64);
  }

  set(at: number, value: number): void {
    if (at >= this.#numbers.length) {
      const larger = this.#allocate(2 * this.#numbers.length);
      larger.set(this.#numbers);
      this.#numbers = larger;
    }
    this.#numbers[at] = value;
  }

  get(at: number): number {
    return this.#numbers[at] ?? 0;
  }

  /** Returns the values of `rows`, in that order. */
  select(rows: Uint32Array): Numbers {
    const select = this.#allocate(rows.length);
    rows.forEach((row, at) => (select[at] = this.get(row)));
    return select;
  }
}

export const uint8Column = (): NumberColumn<Uint8Array> =>
  new NumberColumn((length) => new Uint8Array(length));
export const uint32Column = (): NumberColumn<Uint32Array> =>
  new NumberColumn((length) => new Uint32Array(length));
export const float64Column = (): NumberColumn<Float64Array> =>
  new NumberColumn((length) => new Float64Array(length));
