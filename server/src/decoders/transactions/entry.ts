import { adler32 } from './adler32.ts';
import { int32At } from './layout.ts';

/** The size of the checksum and length before a transaction. */
export const ENTRY_HEADER_BYTES = 12;
/** The size of every transaction's header: session, cxid, zxid, time and operation. */
export const TRANSACTION_HEADER_BYTES = 32;
/** Servers reject requests above `jute.maxbuffer`, which is 1 MiB unless it was raised. */
const MAX_TRANSACTION_BYTES = 1 << 26;
/** Follows each completely written transaction. */
const END_MARK = 0x42;

/** A complete transaction in the bytes `[from, to)`. Its end mark is at `to`. */
export interface CompleteEntry {
  readonly kind: 'complete';
  readonly from: number;
  readonly to: number;
  readonly hasValidChecksum: boolean;
}

/** The result of reading at an offset of a transaction log. */
export type TransactionEntry =
  | CompleteEntry
  /** The entry continues beyond the buffer. `bytes` is how many are needed from its start. */
  | { readonly kind: 'incomplete'; readonly bytes: number }
  /** The zeros with which files are preallocated. */
  | { readonly kind: 'padding' }
  | { readonly kind: 'damaged' };

/** Parses the entry that starts at `at`. */
export function entryAt(bytes: Buffer, at: number): TransactionEntry {
  const from = at + ENTRY_HEADER_BYTES;
  if (from > bytes.length) return { kind: 'incomplete', bytes: ENTRY_HEADER_BYTES };
  const length = int32At(bytes, at + 8);
  if (length === 0 && int32At(bytes, at + 4) === 0) return { kind: 'padding' };
  if (length < TRANSACTION_HEADER_BYTES || length > MAX_TRANSACTION_BYTES || int32At(bytes, at) !== 0)
    return { kind: 'damaged' };
  const to = from + length;
  if (to >= bytes.length) return { kind: 'incomplete', bytes: ENTRY_HEADER_BYTES + length + 1 };
  if (bytes[to] !== END_MARK) return { kind: 'damaged' };
  return {
    kind: 'complete',
    from,
    to,
    hasValidChecksum: adler32(bytes, from, to) === int32At(bytes, at + 4) >>> 0,
  };
}
