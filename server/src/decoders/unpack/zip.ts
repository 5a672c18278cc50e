import { t } from '#translate';
import { crc32 } from 'node:zlib';
import { type Entry as DirectoryEntry, fromRandomAccessReaderPromise, RandomAccessReader } from 'yauzl';
import { type ByteSource, subSource } from '../../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { OnSkipped, SkipReason } from './archiveFormat.ts';
import { Damaged, entryCounter, LimitReached, type Limits, LIMITS } from './limits.ts';
import { isFolder, type RawName, rawNameOf, zipNames } from './zipNames.ts';

/** One file in a zip. */
export interface ZipEntry {
  /** Its path in the archive, as written there; `/` between folders. */
  readonly name: string;
  /** Its uncompressed size according to the directory, which may be wrong. */
  readonly size: number;
  readonly isDeflated: boolean;
  /** Where its header begins in the archive. */
  readonly offset: number;
  readonly compressedSize: number;
  /** The CRC-32 of the uncompressed bytes. */
  readonly crc: number;
}

/** What is kept of a directory entry, which itself takes a kilobyte. */
interface ListedFile extends ZipEntry, RawName {
  /** Where its bytes end in the archive. */
  readonly end: number;
  readonly skipReason: SkipReason | undefined;
}

/**
 * Lists the files in a zip, in directory order (APPNOTE.TXT 6.3.10, 4.3.12).
 *
 * It skips links, encrypted files, compression methods other than deflate, and files that overlap others,
 * which only zip bombs do. `onSkipped` is called for each. Throws {@link Damaged} or {@link LimitReached}
 * after the last intact file. Rejects with the signal's reason or an I/O error.
 */
export async function* zipEntries(
  source: ByteSource,
  limits: Limits = LIMITS,
  control: TaskControl = {},
  onSkipped: OnSkipped = () => undefined,
): AsyncGenerator<ZipEntry> {
  const yielder = new Yielder(control);
  const files: ListedFile[] = [];
  const count = entryCounter(limits);
  let problem: Error | undefined;
  try {
    const options = { lazyEntries: true, decodeStrings: false, validateEntrySizes: false, autoClose: false };
    const zip = await fromRandomAccessReaderPromise(new ReadAheadReader(source), source.size, options);
    for await (const entry of zip.eachEntry()) {
      await yielder.yieldIfDue();
      if (isFolder(entry)) {
        if (zip.entriesRead <= MAX_FOLDERS_PER_FILE * limits.entries) continue;
        throw new LimitReached(
          t('the archive contains more than {0} folders', MAX_FOLDERS_PER_FILE * limits.entries),
        );
      }
      count(entry.fileNameLength + entry.extraFieldLength);
      const { relativeOffsetOfLocalHeader: offset, compressedSize } = entry;
      files.push({
        size: entry.uncompressedSize,
        isDeflated: entry.compressionMethod === DEFLATED,
        offset,
        compressedSize,
        crc: entry.crc32,
        end: offset + HEADER_BYTES + entry.fileNameLength + compressedSize,
        skipReason: skipReasonOf(entry),
        ...rawNameOf(entry),
      });
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== undefined) throw error;
    yielder.throwIfAborted();
    problem =
      error instanceof LimitReached
        ? error
        : new Damaged(t('the zip directory is corrupt or truncated, so files may be missing'));
  }
  const overlaps = findOverlaps(files);
  const nameOf = zipNames(files);
  for (const entry of files) {
    const name = nameOf(entry);
    const reason = overlaps.has(entry) ? 'overlap' : entry.skipReason;
    if (reason) onSkipped(reason, name);
    else yield name === entry.name ? entry : { ...entry, name };
    await yielder.yieldIfDue();
  }
  if (problem) throw problem;
}

/** The limit on folders, as a multiple of the limit on files. */
const MAX_FOLDERS_PER_FILE = 4;
const DEFLATED = 8;
const STORED = 0;
/** Bytes of a file's header before its name (APPNOTE.TXT 6.3.10, 4.3.7). */
const HEADER_BYTES = 30;

function skipReasonOf(entry: DirectoryEntry): SkipReason | undefined {
  // A zip made on Unix has the mode of stat(2) in the upper half.
  const fileType = (entry.externalFileAttributes >>> 16) & 0o170000;
  if (fileType === 0o120000) return 'link';
  if (fileType !== 0 && fileType !== 0o100000) return 'device';
  if (entry.isEncrypted()) return 'encrypted';
  if (entry.compressionMethod !== DEFLATED && entry.compressionMethod !== STORED) return 'method';
  return undefined;
}

/** Finds the files that share bytes with another one, headers included. */
function findOverlaps(files: readonly ListedFile[]): Set<ListedFile> {
  const overlaps = new Set<ListedFile>();
  let furthest: ListedFile | undefined;
  for (const file of files.toSorted((a, b) => a.offset - b.offset)) {
    if (furthest && file.offset < furthest.end) overlaps.add(file).add(furthest);
    if (!furthest || file.end > furthest.end) furthest = file;
  }
  return overlaps;
}

/** Finds the compressed bytes of a file in a zip. Rejects with {@link Damaged} or an I/O error. */
export async function compressedBytesOf(
  source: ByteSource,
  { offset, compressedSize }: ZipEntry,
): Promise<ByteSource> {
  const header = new Uint8Array(HEADER_BYTES);
  const read = await source.read(header, offset);
  const view = new DataView(header.buffer);
  if (read < HEADER_BYTES || view.getUint32(0, true) !== 0x04034b50)
    throw new Damaged(t('invalid zip entry header'));
  const start = offset + HEADER_BYTES + view.getUint16(26, true) + view.getUint16(28, true);
  if (start + compressedSize > source.size) throw new Damaged(t('the {0} data is truncated', 'zip'));
  return subSource(source, start, compressedSize);
}

/**
 * Checks a file's uncompressed bytes against the zip directory. Throws LimitReached if there are too many,
 * and {@link Damaged} if there are too few or their checksum is wrong.
 */
export async function* checkedBytes(
  chunks: AsyncIterable<Uint8Array>,
  { size, crc }: ZipEntry,
): AsyncGenerator<Uint8Array> {
  let remaining = size;
  let sum = 0;
  for await (const chunk of chunks) {
    const declared = chunk.subarray(0, remaining);
    sum = crc32(declared, sum);
    remaining -= declared.length;
    yield declared;
    if (chunk.length > declared.length)
      throw new LimitReached(t('the file is larger than the {0} bytes declared in the zip directory', size));
  }
  if (remaining > 0)
    throw new Damaged(t('the file is {0} bytes smaller than declared in the zip directory', remaining));
  if (sum !== crc && size > 0)
    throw new Damaged(t('{0} checksum mismatch, so some lines may be corrupt', 'zip'));
}

const CHUNK = 64 << 10;

/** Reads 64 KiB ahead: yauzl asks for the directory some dozen bytes at a time. */
class ReadAheadReader extends RandomAccessReader {
  readonly #source: ByteSource;
  #chunk = new Uint8Array(0);
  #from = 0;

  constructor(source: ByteSource) {
    super();
    this.#source = source;
  }

  override read(
    into: Buffer,
    offset: number,
    length: number,
    position: number,
    done: (error: Error | null, bytesRead?: number) => void,
  ): void {
    this.#bytes(position, length).then(
      (bytes) => {
        into.set(bytes, offset);
        done(null, bytes.length);
      },
      (error: unknown) => done(error as Error),
    );
  }

  override close(done: (error: Error | null) => void): void {
    done(null);
  }

  async #bytes(position: number, length: number): Promise<Uint8Array> {
    const count = Math.max(0, Math.min(length, this.#source.size - position));
    const at = position - this.#from;
    if (at >= 0 && at + count <= this.#chunk.length) return this.#chunk.subarray(at, at + count);
    const chunk = new Uint8Array(Math.max(0, Math.min(Math.max(CHUNK, count), this.#source.size - position)));
    this.#chunk = chunk.subarray(0, await this.#source.read(chunk, position));
    this.#from = position;
    return this.#chunk.subarray(0, count);
  }
}
