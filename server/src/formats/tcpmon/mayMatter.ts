import { EQUALS, SPACE } from '../../log/ascii.ts';
import { TRACKED_NAMES } from './series.ts';
import { allNamesOf } from './currentNames.ts';

/**
 * Whether a line may hold a value whose changes are tracked from second to second. It has no false negatives
 * and allocates nothing.
 *
 * This lets readers skip the other lines, of which a busy host exports 300,000 per second. The field is the
 * second to last item on the line, or the first in the oldest export dialects, A and B.
 */
export function mayMatter(bytes: Uint8Array, start: number, end: number): boolean {
  const stampSpace = bytes.lastIndexOf(SPACE, end - 1);
  const fieldSpace = stampSpace <= start ? -1 : bytes.lastIndexOf(SPACE, stampSpace - 1);
  return (fieldSpace >= start && isTrackedAt(bytes, fieldSpace + 1, end)) || isTrackedAt(bytes, start, end);
}

/** Whether the word at `start`, up to an equals sign or a space, has the hash of a tracked field. */
function isTrackedAt(bytes: Uint8Array, start: number, end: number): boolean {
  let hash = 0;
  for (let at = start; at < end && at - start <= MAX_NAME_LENGTH; at++) {
    const byte = bytes[at] ?? 0;
    if (byte === EQUALS || byte === SPACE) return NAME_HASHES.has(hash);
    hash = addToHash(hash, byte);
  }
  return false;
}

const addToHash = (hash: number, byte: number): number => (Math.imul(hash, 31) + byte) | 0;

const NAMES = TRACKED_NAMES.flatMap(allNamesOf);
/** The names that tracked fields had in older builds. */
export const OLD_NAMES: ReadonlySet<string> = new Set(NAMES.filter((name) => !TRACKED_NAMES.includes(name)));
const MAX_NAME_LENGTH = Math.max(...NAMES.map(({ length }) => length));
const NAME_HASHES = new Set(
  NAMES.map((name) => new TextEncoder().encode(name).reduce((hash, byte) => addToHash(hash, byte), 0)),
);
