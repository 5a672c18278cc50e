/** Finds the first index below `length` that passes a test which all later ones pass too; `length` where none does. */
export function bisect(length: number, passes: (index: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Counts the ascending numbers that are less than a bound. */
export const countBelow = (sorted: ArrayLike<number>, bound: number): number =>
  bisect(sorted.length, (index) => (sorted[index] ?? Infinity) >= bound);
