import { decodeLines } from '../../reading/text/encodings.ts';
import { isZeros } from './limits.ts';

/** The size of a header in bytes. File data is padded to a multiple of it. */
export const TAR_BLOCK = 512;

/** A single tar header (POSIX.1-2017, pax, "ustar Interchange Format"). */
export interface TarHeader {
  readonly name: string;
  /** One character: `0` for a file, `5` for a folder. */
  readonly type: string;
  readonly size: number;
}

/**
 * Parses a block as a header. Returns 'zeros' for a block of zeros, and undefined for any other invalid
 * block.
 */
export function tarHeaderIn(block: Uint8Array): TarHeader | 'zeros' | undefined {
  if (block.length < TAR_BLOCK) return undefined;
  if (block[0] === 0 && isZeros(block)) return 'zeros';
  if (!hasTarChecksum(block)) return undefined;
  const hasFolder = block[345] !== 0 && textOf(block.subarray(257, 263)) === 'ustar';
  const folder = hasFolder ? textOf(block.subarray(345, 500)) : '';
  const name = textOf(block.subarray(0, 100));
  const type = String.fromCharCode(block[156] || 0x30);
  return {
    name: folder === '' ? name : `${folder}/${name}`,
    // Old tar programs mark a folder only by a slash at the end of its name.
    type: type === '0' && name.endsWith('/') ? '5' : type,
    size: tarNumber(block.subarray(124, 136)),
  };
}

/**
 * Whether a block has a valid header checksum: the sum of all bytes, with its own eight counted as spaces.
 * Plain text is rejected because it has no NUL after the name.
 */
export function hasTarChecksum(block: Uint8Array): boolean {
  if (block.length < TAR_BLOCK || !block.subarray(0, TAR_BLOCK).includes(0)) return false;
  let sum = 8 * 32;
  const words = new DataView(block.buffer, block.byteOffset, TAR_BLOCK);
  for (let at = 0; at < TAR_BLOCK; at += at === 144 ? 12 : 4) {
    const word = words.getInt32(at);
    if (word !== 0) sum += (word & 0xff) + ((word >> 8) & 0xff) + ((word >> 16) & 0xff) + (word >>> 24);
  }
  return tarNumber(block.subarray(148, 156)) === sum;
}

/** Reads a numeric field: octal text, or big-endian binary if the highest bit is set. */
export function tarNumber(bytes: Uint8Array): number {
  if (((bytes[0] ?? 0) & 0x80) !== 0)
    return bytes.reduce((sum, byte, index) => 256 * sum + (index === 0 ? byte & 0x7f : byte), 0);
  let value = 0;
  for (const byte of bytes) {
    if (byte >= 0x30 && byte <= 0x37) value = 8 * value + byte - 0x30;
    else if (byte !== 0x20 || value > 0) break;
  }
  return value;
}

/** Decodes a text up to its first NUL. */
export function textOf(bytes: Uint8Array): string {
  const end = bytes.indexOf(0);
  const text = end < 0 ? bytes : bytes.subarray(0, end);
  return decodeLines(text);
}

/**
 * Reads the records of a PAX header. Each is a line that starts with its length:
 * `27 path=logs/zookeeper.log`.
 */
export function paxRecords(bytes: Uint8Array): Readonly<Record<string, string>> {
  const records: Record<string, string> = {};
  for (let at = 0; at < bytes.length;) {
    const space = bytes.indexOf(0x20, at);
    const length = Number(String.fromCharCode(...bytes.subarray(at, Math.min(space, at + 12))));
    if (space < 0 || !(length > 0)) break;
    const record = Buffer.from(bytes.subarray(space + 1, at + length - 1)).toString();
    const equals = record.indexOf('=');
    if (equals > 0) records[record.slice(0, equals)] = record.slice(equals + 1);
    at += length;
  }
  return records;
}
