import type { ByteSource } from '../../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { BufferedReader } from '../unpack/bufferedReader.ts';
import { TransactionDamageNotes } from './damageNotes.ts';
import { type CompleteEntry, entryAt } from './entry.ts';
import { findNextTransaction } from './findNextTransaction.ts';
import { bufferOf, FILE_HEADER_BYTES } from './layout.ts';

/** The read size, small enough to stay in the CPU cache while it is parsed. */
const CHUNK_BYTES = 1 << 18;

/** Receives the transactions of a file in order. */
export interface TransactionVisitor {
  /** Takes the transaction that begins at `at` in `buffer`, and at `position` in the file. */
  add(buffer: Buffer, at: number, position: number, entry: CompleteEntry): void;
  /** Called after damaged bytes were skipped. */
  close?(): void;
}

/**
 * Visits every complete transaction of a file, and returns a description of its damage, if any. Rejects with
 * an I/O error or the signal's reason.
 */
export async function walkTransactions(
  source: ByteSource,
  visitor: TransactionVisitor,
  control: TaskControl,
): Promise<string | undefined> {
  const memory = new Uint8Array(CHUNK_BYTES);
  const reader = new BufferedReader(
    source,
    (bytes) => (bytes <= CHUNK_BYTES ? memory.subarray(0, bytes) : new Uint8Array(bytes)),
    CHUNK_BYTES,
  );
  const damageNotes = new TransactionDamageNotes();
  const yielder = new Yielder(control);
  reader.position = FILE_HEADER_BYTES;
  for (;;) {
    const buffer = bufferOf(reader.buffered);
    const from = reader.position;
    let at = 0;
    let entry = entryAt(buffer, at);
    for (; entry.kind === 'complete'; entry = entryAt(buffer, at)) {
      visitor.add(buffer, at, from + at, entry);
      if (!entry.hasValidChecksum) damageNotes.addWrongChecksum();
      at = entry.to + 1;
    }
    reader.position = from + at;
    control.progress?.(reader.position);
    await yielder.yieldIfDue();
    if (entry.kind === 'padding' || reader.bytesLeft === 0) break;
    if (entry.kind === 'incomplete' && entry.bytes <= reader.bytesLeft) {
      await reader.peek(entry.bytes);
      continue;
    }
    const { position, bytesLeft } = reader;
    if (!(await findNextTransaction(reader, yielder))) {
      if (entry.kind === 'incomplete') damageNotes.addTruncated(bytesLeft);
      else damageNotes.addUnreadable(position, position + bytesLeft);
      break;
    }
    damageNotes.addUnreadable(position, reader.position);
    visitor.close?.();
  }
  return damageNotes.text;
}

const PROBE_BYTES = 1 << 16;

/** Estimates how many bytes precede the zeros with which a file is preallocated. Rejects with an I/O error. */
export async function estimateUsedBytes(source: ByteSource): Promise<number> {
  const probe = Buffer.alloc(PROBE_BYTES);
  const zeros = Buffer.alloc(PROBE_BYTES);
  let used = 0;
  let empty = Math.ceil(source.size / PROBE_BYTES);
  while (empty - used > 1) {
    const middle = (used + empty) >> 1;
    await source.read(probe.fill(0), middle * PROBE_BYTES);
    if (probe.equals(zeros)) empty = middle;
    else used = middle;
  }
  const last = probe.subarray(0, await source.read(probe, used * PROBE_BYTES));
  return used * PROBE_BYTES + last.findLastIndex((byte) => byte !== 0) + 1;
}
