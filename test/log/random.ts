export { seeded } from '../../scripts/random.mjs';

/** Returns an integer from `min` to `max`, inclusive. */
export const randomInt = (random: () => number, min: number, max: number): number =>
  min + Math.floor(random() * (max - min + 1));

/** Returns a random element of `choices`. */
export function oneOf<T>(random: () => number, choices: readonly T[]): T {
  return choices[Math.floor(random() * choices.length)]!;
}
