/**
 * A compact list of times. The differences between them, in whole milliseconds, are stored as varints in
 * base64.
 */
export interface PackedTimes {
  count: number;
  differences: string;
}

/** Each byte holds seven bits of a difference. The eighth bit means that more bytes follow. */
const CONTINUATION_BIT = 128;

/** Encodes sorted times, relative to `from`. */
export function packTimes(times: ArrayLike<number>, from: number): PackedTimes {
  const bytes: number[] = [];
  let previous = from;
  for (let index = 0; index < times.length; index++) {
    let remaining = Math.max(0, Math.round((times[index] ?? previous) - previous));
    previous += remaining;
    while (remaining >= CONTINUATION_BIT) {
      bytes.push((remaining % CONTINUATION_BIT) + CONTINUATION_BIT);
      remaining = Math.floor(remaining / CONTINUATION_BIT);
    }
    bytes.push(remaining);
  }
  return { count: times.length, differences: btoa(toBinaryString(bytes)) };
}

/** Decodes the result of {@link packTimes}. */
export function unpackTimes({ count, differences }: PackedTimes, from: number): Float64Array {
  const text = atob(differences);
  const times = new Float64Array(count);
  let previous = from;
  for (let index = 0, at = 0; index < count; index++) {
    for (let factor = 1, byte = CONTINUATION_BIT; byte >= CONTINUATION_BIT; factor *= CONTINUATION_BIT) {
      byte = text.charCodeAt(at++);
      previous += (byte % CONTINUATION_BIT) * factor;
    }
    times[index] = previous;
  }
  return times;
}

/** Converts bytes to a string in chunks, because the number of arguments of a call is limited. */
function toBinaryString(bytes: readonly number[]): string {
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; at += 8192)
    parts.push(String.fromCharCode(...bytes.slice(at, at + 8192)));
  return parts.join('');
}
