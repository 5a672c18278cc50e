import { cached } from '../../log/cached.ts';
import type { Slice } from '../../protocol/documentUris.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { eachLine } from '../../reading/text/lines.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { LogFile } from '../logFile.ts';

const CHUNK_BYTES = 1 << 20;

/**
 * The symbol shown for a carriage return that does not end a line. Editors would start a new line there,
 * which would shift the line numbers.
 */
const CR_SYMBOL = '␍';

/** The text of a slice, and its checksum. */
export interface SliceText {
  readonly text: string;
  readonly sum: number;
  /** The number of carriage returns inside lines that were replaced. */
  readonly returns: number;
}

/** Reads the bytes `[fromByte, toByte)` as text, yielding to other work between chunks. */
export async function readSliceText(
  source: ByteSource,
  range: Pick<Slice, 'fromByte' | 'toByte'>,
  signal?: AbortSignal,
): Promise<SliceText> {
  const decoder = new TextDecoder('utf-8');
  const parts: string[] = [];
  let sum = FNV_OFFSET_BASIS;
  let returns = 0;
  let pendingCr = '';
  const append = (piece: string): void => {
    if (!piece.includes('\r')) {
      parts.push(piece);
      return;
    }
    parts.push(
      piece.replace(/\r(?!\n)/g, () => {
        returns++;
        return CR_SYMBOL;
      }),
    );
  };
  for await (const chunk of chunksIn(source, range, signal)) {
    sum = updateChecksum(sum, chunk);
    const piece = pendingCr + decoder.decode(chunk, { stream: true });
    // A trailing carriage return may be followed by a line feed in the next chunk.
    pendingCr = piece.endsWith('\r') ? '\r' : '';
    append(pendingCr ? piece.slice(0, -1) : piece);
  }
  append(pendingCr + decoder.decode());
  return { text: parts.join(''), sum, returns };
}

/** Returns the size of a log's text. For decoded text, this differs from the size of the file. */
export const sizeOf = ({ offsets, count }: TimeIndex): number => offsets[count] ?? 0;

/** The slices that have been verified against each state of a log. */
const verified = cached(() => new Set<string>());

/**
 * Whether a log still has the content that it had when the slice was cut. Rejects with an I/O error.
 */
export async function isSliceCurrent(log: LogFile, slice: Slice, signal?: AbortSignal): Promise<boolean> {
  const verifiedKeys = verified(log);
  const key = `${slice.fromByte}:${slice.toByte}:${slice.fromLine}:${slice.sum}`;
  if (verifiedKeys.has(key)) return true;
  const timeIndex = await log.timeIndex(signal ? { signal } : {});
  if (slice.toByte > sizeOf(timeIndex)) return false;
  const sum = await log.read(async (source) => {
    let total = FNV_OFFSET_BASIS;
    for await (const chunk of chunksIn(source, slice, signal)) total = updateChecksum(total, chunk);
    return total;
  });
  if (sum !== slice.sum) return false;
  // The same bytes at the same offset but on another line mean that the file was rewritten.
  if ((await lineAt(log, timeIndex, slice.fromByte, signal)) !== slice.fromLine) return false;
  verifiedKeys.add(key);
  return true;
}

/**
 * Finds the 0-based line of a search or correlation hit from its byte offset. Undefined past the end. Rejects
 * like {@link LogFile.timeIndex}.
 */
export async function lineOfHit(
  log: LogFile,
  byteOffset: number,
  control: TaskControl = {},
): Promise<number | undefined> {
  const timeIndex = await log.timeIndex(control);
  const byte = (await log.decoded?.byteAt?.(byteOffset, control)) ?? byteOffset;
  return byte < sizeOf(timeIndex) ? lineAt(log, timeIndex, byte, control.signal) : undefined;
}

/** Returns the 0-based line that begins at `byte`, which must be the start of a line. */
export async function lineAt(
  log: LogFile,
  { offsets, lines, count }: TimeIndex,
  byte: number,
  signal?: AbortSignal,
): Promise<number> {
  let block = 0;
  while (block + 1 < count && (offsets[block + 1] ?? 0) <= byte) block++;
  let line = lines[block] ?? 0;
  const range = { from: offsets[block] ?? 0, to: byte, signal };
  await log.read((source) => eachLine(source, () => line++, range));
  return line;
}

async function* chunksIn(
  source: ByteSource,
  { fromByte, toByte }: Pick<Slice, 'fromByte' | 'toByte'>,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const buffer = new Uint8Array(Math.min(CHUNK_BYTES, toByte - fromByte));
  for (let position = fromByte; position < toByte;) {
    signal?.throwIfAborted();
    const read = await source.read(buffer.subarray(0, Math.min(CHUNK_BYTES, toByte - position)), position);
    if (read === 0) return;
    position += read;
    yield buffer.subarray(0, read);
    await new Promise((resolve) => setImmediate(resolve));
  }
}

const FNV_OFFSET_BASIS = 0x811c9dc5;

/**
 * FNV-1a over four-byte words, then over the remaining bytes. It detects accidental changes, not deliberate
 * ones.
 */
function updateChecksum(sum: number, bytes: Uint8Array): number {
  let total = sum;
  const words = new Uint32Array(bytes.buffer, 0, bytes.length >> 2);
  for (let index = 0; index < words.length; index++)
    total = Math.imul(total ^ (words[index] ?? 0), 0x01000193);
  for (let index = words.length << 2; index < bytes.length; index++) {
    total = Math.imul(total ^ (bytes[index] ?? 0), 0x01000193);
  }
  return total >>> 0;
}
