import { crc32, deflateRawSync } from 'node:zlib';

/** One file of a zip, and what its directory entry declares, which may be false. */
export interface ZipMember {
  /** Pass bytes for a name that is not in Unicode. It then has no UTF-8 flag. */
  readonly name: string | Uint8Array;
  readonly bytes: Uint8Array;
  /** Stores the bytes without compression. */
  readonly isStored?: boolean;
  /** The declared uncompressed size. */
  readonly declaredSize?: number;
  /** Unix mode, such as 0o120777 for a link. */
  readonly mode?: number;
  /** General purpose bits: 1 is encrypted. */
  readonly flags?: number;
  /** Makes the directory entry point at the data of the previous member. */
  readonly isShared?: boolean;
}

/**
 * Builds a zip of these files (APPNOTE.TXT 6.3.10). With `isLarge`, it has a Zip64 end of central directory.
 */
export function zipFile(members: readonly ZipMember[], isLarge = false): Buffer {
  const bodies: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  let previousOffset = 0;
  for (const {
    name,
    bytes,
    isStored = false,
    declaredSize,
    mode = 0o100644,
    flags = 0,
    isShared,
  } of members) {
    const compressed = isStored ? bytes : deflateRawSync(bytes);
    const nameBytes = Buffer.from(name);
    const common = Buffer.alloc(26);
    common.writeUInt16LE(20, 0);
    common.writeUInt16LE(flags | (typeof name === 'string' ? 0x800 : 0), 2);
    common.writeUInt16LE(isStored ? 0 : 8, 4);
    common.writeUInt32LE(crc32(bytes), 10);
    common.writeUInt32LE(compressed.length, 14);
    common.writeUInt32LE(declaredSize ?? bytes.length, 18);
    common.writeUInt16LE(nameBytes.length, 22);
    const start = isShared ? previousOffset : offset;
    if (!isShared) {
      const body = Buffer.concat([Buffer.from('PK\x03\x04', 'latin1'), common, nameBytes, compressed]);
      bodies.push(body);
      previousOffset = offset;
      offset += body.length;
    }
    const tail = Buffer.alloc(14);
    tail.writeUInt32LE((mode << 16) >>> 0, 6);
    tail.writeUInt32LE(start, 10);
    const madeBy = Buffer.from([20, 3]);
    directory.push(Buffer.concat([Buffer.from('PK\x01\x02', 'latin1'), madeBy, common, tail, nameBytes]));
  }
  const directoryBytes = Buffer.concat(directory);
  return Buffer.concat([
    ...bodies,
    directoryBytes,
    ...(isLarge ? [zip64EndRecord(members.length, directoryBytes.length, offset)] : []),
    endRecord(members.length, directoryBytes.length, offset),
  ]);
}

function endRecord(count: number, size: number, offset: number): Buffer {
  const bytes = Buffer.alloc(22);
  bytes.write('PK\x05\x06', 0, 'latin1');
  bytes.writeUInt16LE(Math.min(count, 0xffff), 8);
  bytes.writeUInt16LE(Math.min(count, 0xffff), 10);
  bytes.writeUInt32LE(size, 12);
  bytes.writeUInt32LE(offset, 16);
  return bytes;
}

function zip64EndRecord(count: number, size: number, offset: number): Buffer {
  const bytes = Buffer.alloc(76);
  bytes.write('PK\x06\x06', 0, 'latin1');
  bytes.writeBigUInt64LE(44n, 4);
  bytes.writeBigUInt64LE(BigInt(count), 24);
  bytes.writeBigUInt64LE(BigInt(count), 32);
  bytes.writeBigUInt64LE(BigInt(size), 40);
  bytes.writeBigUInt64LE(BigInt(offset), 48);
  bytes.write('PK\x06\x07', 56, 'latin1');
  bytes.writeBigUInt64LE(BigInt(offset + size), 64);
  return bytes;
}
