import xxhash from 'xxhash-wasm';

const hashes = await xxhash();

const MAX_BLOCK_BYTES = 128 << 10;

export interface FrameOptions {
  /** The window is 2^(10 + exponent) bytes. The default of 13 (8 MiB) is what tcpmon writes. */
  readonly exponent?: number;
  /** Replaces the correct checksum. */
  readonly checksum?: number;
  /** How many identical bytes to append. Each run-length block encodes up to 128 KiB of them in 4 bytes. */
  readonly repeated?: number;
}

/**
 * Builds a zstd frame of uncompressed blocks (RFC 8878), with a checksum and without a content size, as
 * tcpmon writes it.
 */
export function zstdFrame(
  data: Uint8Array,
  { exponent = 13, checksum, repeated = 0 }: FrameOptions = {},
): Buffer {
  const parts: Uint8Array[] = [Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0x04, exponent << 3)];
  const hash = hashes.create64();
  const block = (type: number, size: number, bytes: Uint8Array, isLast: boolean): void => {
    const header = (size << 3) | (type << 1) | Number(isLast);
    parts.push(Uint8Array.of(header & 255, (header >> 8) & 255, header >> 16), bytes);
  };
  for (let at = 0; at < data.length; at += MAX_BLOCK_BYTES) {
    const bytes = data.subarray(at, at + MAX_BLOCK_BYTES);
    block(0, bytes.length, bytes, false);
    hash.update(bytes);
  }
  const run = new Uint8Array(MAX_BLOCK_BYTES).fill(0x78);
  for (let left = repeated; left > 0; left -= MAX_BLOCK_BYTES) {
    block(1, Math.min(left, MAX_BLOCK_BYTES), run.subarray(0, 1), false);
    hash.update(run.subarray(0, left));
  }
  block(0, 0, new Uint8Array(), true);
  const end = Buffer.alloc(4);
  end.writeUInt32LE(checksum ?? Number(BigInt.asUintN(32, hash.digest())));
  return Buffer.concat([...parts, end]);
}
