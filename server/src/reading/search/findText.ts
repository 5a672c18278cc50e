import { LF } from '../../log/ascii.ts';
import {
  AHEAD_BYTES,
  CHUNK_BYTES,
  type Kernel,
  MAX_NEEDLE_BYTES,
  MAX_FOUND,
  MAX_NEEDLES,
  returnKernel,
  takeKernel,
} from '../kernel/kernel.ts';
import type { ByteSource } from '../source/byteSource.ts';
import type { TaskControl } from '../yielder.ts';
import { type ManyTexts, manyTexts, MIN_TEXT_BYTES } from './manyTexts.ts';
import { type NeedleGroup, groupsOf } from './needleGroups.ts';

export { MAX_NEEDLE_BYTES };

/** A line that contains one or more of the search texts (needles). */
export interface FoundLine {
  /** 0-based; counted from the first byte that was searched. */
  readonly line: number;
  /**
   * The byte at which the line starts. If the range starts within the line, this goes back at most
   * {@link MAX_FOUND_LINE_BYTES} bytes.
   */
  readonly offset: number;
  /** The byte offset in the source of each match, in order. */
  readonly matchOffsets: readonly number[];
  /** For each of `matchOffsets`, the index of the needle that matched. If several start there, the first. */
  readonly needles: readonly number[];
  /** The line's bytes, without its line end. Undefined if they were not all buffered, or not requested. */
  readonly bytes: Uint8Array | undefined;
}

/** The range of a source to search. */
export interface SearchRange {
  readonly from: number;
  /** The end offset, exclusive. Matches that begin at or after it are left out. */
  readonly to: number;
  /** Whether a line starts at `from`. Otherwise the line's start is searched for. */
  readonly beginsLine?: true;
  /** Whether lines are returned without their bytes. Copying very many takes as long as finding them. */
  readonly omitsBytes?: true;
}

/** How far before a match the start of its line is searched for. */
export const MAX_FOUND_LINE_BYTES = 64 * 1024;

/** Where a search ended, and how many lines it has passed. */
export interface SearchEnd {
  /** The end offset: that of the range, unless the caller stopped the search. */
  readonly to: number;
  /** The number of line ends before `to`. */
  readonly lineEnds: number;
}

/** Receives found lines in order. The search waits for it, and stops if it returns or resolves to false. */
export type OnLines = (lines: readonly FoundLine[]) => unknown;

/** Buffered bytes of the source, starting at `offset`. */
export interface BufferedBytes {
  readonly bytes: Uint8Array;
  readonly offset: number;
}

/**
 * Finds every line that contains one of the needles, in order, in a whole source or a range of it. Rejects
 * with the signal's reason or an I/O error.
 *
 * Lines are passed to `onLines` chunk by chunk, with the surrounding bytes, which are overwritten afterwards.
 * Needles are 1 to {@link MAX_NEEDLE_BYTES} bytes long. A line longer than a chunk may come in parts.
 */
export async function findText(
  source: ByteSource,
  needles: readonly Uint8Array[],
  onLines: (lines: readonly FoundLine[], around: BufferedBytes) => unknown,
  control: TaskControl = {},
  { from, to, beginsLine, omitsBytes }: SearchRange = { from: 0, to: source.size },
): Promise<SearchEnd> {
  const kernel = takeKernel();
  const { chunk } = kernel;
  let search: Search | undefined;
  const counter = new LineCounter(
    needles,
    omitsBytes === true,
    beginsLine ? from : await lineBefore(source, from),
  );
  let carriedOver = 0;
  let searched = from;
  for (let position = from; searched < Math.min(to, source.size);) {
    control.signal?.throwIfAborted();
    const room = Math.min(
      CHUNK_BYTES,
      carriedOver + source.size - position,
      carriedOver + to + AHEAD_BYTES - position,
    );
    const read = await source.read(chunk.subarray(carriedOver, room), position);
    if (read === 0) break;
    const filled = carriedOver + read;
    const offset = position - carriedOver;
    position += read;
    const isLast = position >= source.size;
    if (isLast) chunk.fill(0, filled, filled + AHEAD_BYTES);
    const isEnd = isLast || offset + filled - AHEAD_BYTES >= to;
    const length = isEnd ? Math.min(filled, to - offset) : wholeLines(chunk, filled - AHEAD_BYTES);
    search ??= searchFor(needles, chunk.subarray(0, filled));
    const positions = findMatches(kernel, search, length);
    const lines = counter.take(kernel, positions, { offset, length, filled });
    searched = offset + length;
    const around = { bytes: chunk.subarray(0, filled), offset };
    const isEnough = lines.length > 0 && (await onLines(lines, around)) === false;
    control.progress?.(Math.min(position, to) - from);
    if (isEnd || isEnough) break;
    carriedOver = kernel.keep(length, filled);
  }
  returnKernel(kernel);
  return { to: searched, lineEnds: counter.line };
}

/**
 * Returns the length of the whole lines in the chunk's first `length` bytes, or `length` if no line ends
 * there.
 */
function wholeLines(chunk: Uint8Array, length: number): number {
  const lineFeed = length <= 0 ? -1 : chunk.subarray(0, length).lastIndexOf(LF);
  return lineFeed < 0 ? Math.max(0, length) : lineFeed + 1;
}

/** The scans that together find all needles. */
type Search = readonly (ManyTexts | NeedleGroup)[];

/** For less input than this, tuning the search to it takes longer than it saves. */
const SMALL_BYTES = CHUNK_BYTES;
/** The most recent searches, newest first. The same few are run on many small logs in a row. */
let recentSearches: readonly {
  readonly needles: readonly Uint8Array[];
  readonly search: Search;
}[] = [];
const MAX_RECENT_SEARCHES = 48;

/** Chooses a search method: hashes for many needles or little input, and byte pairs otherwise and for short needles. */
function searchFor(needles: readonly Uint8Array[], sample: Uint8Array): Search {
  const cachedSearch = recentSearches.find((entry) => areEqual(needles, entry.needles));
  const usesHashes = needles.length > MAX_NEEDLES || (needles.length > 1 && sample.length < SMALL_BYTES);
  if (
    cachedSearch &&
    (sample.length < SMALL_BYTES || (usesHashes && cachedSearch.search.some((scan) => 'table' in scan)))
  )
    return cachedSearch.search;
  const long = needles.filter(({ length }) => length >= MIN_TEXT_BYTES);
  const many = usesHashes && long.length > 1 ? manyTexts(long, sample) : undefined;
  const rest = many ? needles.filter((needle) => !long.includes(needle)) : needles;
  const search = [...(many ? [many] : []), ...(rest.length > 0 ? groupsOf(rest, sample) : [])];
  recentSearches = [{ needles, search }, ...recentSearches.filter((entry) => entry !== cachedSearch)].slice(
    0,
    MAX_RECENT_SEARCHES,
  );
  return search;
}

const areEqual = (needles: readonly Uint8Array[], others: readonly Uint8Array[]): boolean =>
  needles === others ||
  (needles.length === others.length &&
    needles.every((needle, index) => Buffer.compare(needle, others[index] ?? needle) === 0));

/** Finds the needles that begin among the chunk's first `length` bytes, in order. */
function findMatches(kernel: Kernel, search: Search, length: number): number[] {
  const positions = search
    .flatMap((scan) =>
      'table' in scan ? kernel.findMany(scan, 0, length) : findGroupMatches(scan, kernel, length),
    )
    .sort((a, b) => a - b);
  return positions.filter((position, index) => index === 0 || position !== positions[index - 1]);
}

function findGroupMatches(
  { needles, offsets, distance }: NeedleGroup,
  kernel: Kernel,
  length: number,
): number[] {
  const positions: number[] = [];
  kernel.seek(needles, offsets, distance);
  for (let from = 0; from < length; from += MAX_FOUND) {
    const inPart = kernel.find(from, Math.min(length, from + MAX_FOUND));
    for (const position of inPart) positions.push(from + position);
  }
  return positions;
}

/**
 * Finds the beginning of the line that holds the byte at `from`, at most {@link MAX_FOUND_LINE_BYTES} before
 * it.
 */
async function lineBefore(source: ByteSource, from: number): Promise<number> {
  const start = Math.max(0, from - MAX_FOUND_LINE_BYTES);
  const bytes = new Uint8Array(from - start);
  if (bytes.length === 0) return from;
  const read = await source.read(bytes, start);
  const lineFeed = bytes.subarray(0, read).lastIndexOf(LF);
  return start + lineFeed + 1;
}

/** Counts lines from chunk to chunk, and groups the matches by line. */
class LineCounter {
  line = 0;
  /** The start of the line in which the next chunk begins. */
  #offset: number;
  readonly #omitsBytes: boolean;
  readonly #needles: readonly Uint8Array[];
  /** The needles that begin with each byte, as indices in order. */
  readonly #needlesByFirstByte: readonly (readonly number[])[];

  constructor(needles: readonly Uint8Array[], omitsBytes: boolean, offset: number) {
    this.#needles = needles;
    this.#omitsBytes = omitsBytes;
    this.#offset = offset;
    const needlesByFirstByte: number[][] = new Array<number[]>(256);
    for (const [index, needle] of needles.entries()) (needlesByFirstByte[needle[0] ?? 0] ??= []).push(index);
    this.#needlesByFirstByte = needlesByFirstByte;
  }

  take(
    kernel: Kernel,
    positions: readonly number[],
    { offset, length, filled }: { offset: number; length: number; filled: number },
  ): FoundLine[] {
    const { chunk } = kernel;
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, filled);
    const lines: FoundLine[] = [];
    let at = 0;
    for (let index = 0; index < positions.length;) {
      const position = positions[index] ?? 0;
      const start = position === 0 ? -1 : bytes.lastIndexOf(LF, position - 1);
      if (start >= at) {
        this.line += kernel.countLines(start + 1, at);
        at = start + 1;
        this.#offset = offset + at;
      }
      const rest = bytes.indexOf(LF, position);
      const end = rest < 0 ? filled : rest;
      const matchOffsets: number[] = [];
      const needles: number[] = [];
      for (; index < positions.length && (positions[index] ?? 0) < end; index++) {
        const at = positions[index] ?? 0;
        matchOffsets.push(offset + at);
        needles.push(this.#needleAt(chunk, at));
      }
      const begin = this.#offset - offset;
      const isWhole = !this.#omitsBytes && rest >= 0 && begin >= 0 && end - begin <= MAX_FOUND_LINE_BYTES;
      const lineBytes = isWhole ? chunk.slice(begin, end) : undefined;
      lines.push({
        line: this.line,
        offset: this.#offset,
        matchOffsets,
        needles,
        bytes: lineBytes,
      });
    }
    this.line += kernel.countLines(length, at);
    const lastLineFeed = chunk.subarray(0, length).lastIndexOf(LF);
    if (lastLineFeed >= 0) this.#offset = offset + lastLineFeed + 1;
    return lines;
  }

  /** Returns the first needle that occurs at a position. */
  #needleAt(chunk: Uint8Array, at: number): number {
    for (const index of this.#needlesByFirstByte[chunk[at] ?? 0] ?? []) {
      const needle = this.#needles[index];
      // Compare from the end, because many needles start alike.
      let last = (needle?.length ?? 0) - 1;
      while (last > 0 && chunk[at + last] === needle?.[last]) last--;
      if (last === 0) return index;
    }
    return -1;
  }
}
