/** The longest literal whose length fits into snappy's tag byte. */
const MAX_BYTES = 60;

/** Encodes bytes in snappy-java's format, as one block of literals. */
export function snappy(bytes: Uint8Array): Buffer {
  if (bytes.length > MAX_BYTES) throw new Error(`${bytes.length} bytes are too many`);
  const header = [0x82, ...Buffer.from('SNAPPY\0'), 0, 0, 0, 1, 0, 0, 0, 1];
  return Buffer.from([...header, 0, 0, 0, bytes.length + 2, bytes.length, (bytes.length - 1) << 2, ...bytes]);
}
