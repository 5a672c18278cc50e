import { deflateRawSync, inflateRawSync } from 'node:zlib';

/** Compresses a small block of bytes, as quickly as deflate can. */
export const deflateBlock = (bytes: Uint8Array): Uint8Array => deflateRawSync(bytes, { level: 1 });

/** Restores the bytes of {@link deflateBlock}. */
export const inflateBlock = (deflated: Uint8Array): Uint8Array => inflateRawSync(deflated);
