import type { BufferedReader } from './bufferedReader.ts';
import { paxRecords, TAR_BLOCK, tarHeaderIn, textOf } from './tarHeader.ts';
import { oldSparseMap, paxSparseMap, type SparseMap } from './tarSparse.ts';

/** The maximum size of a long name or extended header that is read. */
const MAX_EXTRA_BYTES = 1 << 20;

/** One member of a tar, combined from all the headers before it. */
export interface TarMember {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link' | 'device';
  /** Where its data begins, and how many bytes it has there. */
  readonly offset: number;
  readonly size: number;
  /** Present for a sparse file, which is stored without its runs of zeros. */
  readonly sparse?: SparseMap;
}

/**
 * Maps a header's type flag to a kind. `7` is a contiguous file, and `S` a sparse file in GNU tar's format.
 */
const KINDS: Readonly<Record<string, TarMember['kind']>> = {
  '0': 'file',
  '7': 'file',
  S: 'file',
  '1': 'link',
  '2': 'link',
  '5': 'folder',
  // The listing of a folder from `tar -g`.
  D: 'folder',
};

/**
 * Reads the member at the reader's position, and advances to its data. Returns 'zeros' for a block of zeros,
 * and undefined if there is no valid header.
 */
export async function readMember(reader: BufferedReader): Promise<TarMember | 'zeros' | undefined> {
  let pax: Readonly<Record<string, string>> = {};
  let longName: string | undefined;
  for (;;) {
    const block = await reader.peek(TAR_BLOCK);
    const header = tarHeaderIn(block);
    if (header === undefined || header === 'zeros') return header;
    reader.position += TAR_BLOCK;
    const { type, size } = header;
    // Per-file and global PAX headers, long file names, long link targets, and the archive's label.
    if ('xgLKV'.includes(type)) {
      const extra = await reader.peek(Math.min(size, MAX_EXTRA_BYTES));
      if (type === 'x') pax = paxRecords(extra);
      if (type === 'L') longName = textOf(extra);
      reader.position += paddedSize(size);
      continue;
    }
    const start = reader.position;
    const isOld = type === 'S';
    const sparse = isOld ? await oldSparseMap(block.slice(), reader) : await paxSparseMap(pax, reader);
    const offset = reader.position;
    const stored = pax.size === undefined ? size : Number(pax.size);
    return {
      name: pax['GNU.sparse.name'] ?? pax.path ?? longName ?? header.name,
      kind: KINDS[type] ?? 'device',
      offset,
      // In PAX format, the stored size includes the sparse map, which has already been read.
      size: isOld ? stored : stored - (offset - start),
      ...(sparse && { sparse }),
    };
  }
}

export const paddedSize = (size: number): number => Math.ceil(size / TAR_BLOCK) * TAR_BLOCK;
