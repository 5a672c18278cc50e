/** Returns the items from the start of a list whose sizes add up to at most `maxTotal`. */
export function takeWithin<T>(items: readonly T[], maxTotal: number, sizeOf: (item: T) => number): T[] {
  const taken: T[] = [];
  let total = 0;
  for (const item of items) {
    total += sizeOf(item);
    if (total > maxTotal) break;
    taken.push(item);
  }
  return taken;
}

/** Returns the greatest number up to each position: `[2, 5, 3]` gives `[2, 5, 5]`. */
export function runningMaxima(numbers: readonly number[]): number[] {
  const maxima: number[] = [];
  for (const number of numbers) maxima.push(Math.max(number, maxima.at(-1) ?? number));
  return maxima;
}
