const MODULUS = 65_521;
/** How many bytes can be summed between modulo reductions while the sums stay small integers. */
const MAX_RUN_BYTES = 3_800;

/** The checksum of RFC 1950 over `bytes[from, to)`. It continues `checksum`, which is 1 for no bytes. */
export function adler32(bytes: Uint8Array, from: number, to: number, checksum = 1): number {
  let sum = checksum & 0xffff;
  let sumOfSums = checksum >>> 16;
  for (let at = from; at < to;) {
    const stop = Math.min(at + MAX_RUN_BYTES, to);
    // Summing four bytes per step halves the time, because each step has to wait for the previous one.
    for (; at + 4 <= stop; at += 4) {
      const a = bytes[at] ?? 0;
      const b = bytes[at + 1] ?? 0;
      const c = bytes[at + 2] ?? 0;
      const d = bytes[at + 3] ?? 0;
      sumOfSums += 4 * (sum + a) + 3 * b + 2 * c + d;
      sum += a + b + c + d;
    }
    for (; at < stop; at++) {
      sum += bytes[at] ?? 0;
      sumOfSums += sum;
    }
    sum %= MODULUS;
    sumOfSums %= MODULUS;
  }
  return ((sumOfSums << 16) | sum) >>> 0;
}
