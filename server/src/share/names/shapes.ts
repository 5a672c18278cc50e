// A log repeats a few messages with other numbers, so what does not depend on those is decided once for each.
import { shapeOf } from './words.ts';

export const MAX_SHAPES = 50_000;

/** Returns a function that calls `decide` only for the first line of each shape. */
export function memoByShape<Result>(
  decide: (line: string) => Result,
  keyOf = shapeOf,
): (line: string) => Result {
  const results = new Map<string, { readonly result: Result }>();
  return (line) => {
    const shape = keyOf(line);
    let known = results.get(shape);
    if (!known) {
      if (results.size >= MAX_SHAPES) results.clear();
      // A copy, because a part of a string keeps its whole block in memory.
      results.set(structuredClone(shape), (known = { result: decide(line) }));
    }
    return known.result;
  };
}
