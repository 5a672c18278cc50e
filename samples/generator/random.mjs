// Seeded random values, so that every run writes the same bytes.
import { seeded } from '../../scripts/random.mjs';

/** Hashes a name to 32 bits (FNV-1a), so that each named stream has its own seed. */
function seedOf(name) {
  let hash = 0x811c9dc5;
  for (const character of name) {
    hash ^= character.codePointAt(0);
    hash = Math.imul(hash, 0x01000193);
  }
  return hash >>> 0;
}

/**
 * Creates a named random stream. Adding a stream never changes another one.
 *
 * @param {string} name what the stream is for
 */
export function randomStream(name) {
  const next = seeded(seedOf(name));
  const between = (low, high) => low + (high - low) * next();
  const integer = (low, high) => Math.floor(between(low, high + 1));

  return {
    next,
    between,
    integer,
    /** Returns true with the probability `share`. */
    happens: (share) => next() < share,
    /** A random entry of a list. */
    pick: (list) => list[Math.floor(next() * list.length)],
    /** An exponentially distributed waiting time with the given mean, never below `min`. */
    wait: (mean, min = 0) => min - Math.log(1 - next()) * (mean - min),
    /** A value around `middle` that is rarely more than two `spread`s away. */
    around: (middle, spread) => middle + spread * (next() + next() + next() - 1.5) * 1.6,
    /** An ephemeral port, as the kernel assigns to clients. */
    port: () => integer(32768, 60999),
  };
}
