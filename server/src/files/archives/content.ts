import { unpackDeflate } from '../../decoders/unpack/inflate.ts';
import { BUNDLE_LIMITS, Damaged, LimitReached, type Limits } from '../../decoders/unpack/limits.ts';
import { entrySource, type TarEntry } from '../../decoders/unpack/tar.ts';
import { type CompressionFormat, unpackStream } from '../../decoders/unpack/unpackers.ts';
import { withinLimits } from '../../decoders/unpack/withinLimits.ts';
import type { ZipEntry } from '../../decoders/unpack/zip.ts';
import { HEAD_BYTES } from '../../formats/detect.ts';
import type { LogCache } from '../../passes/passRunner.ts';
import { type ByteSource, withFile } from '../../reading/source/byteSource.ts';
import { withoutLeadingNuls } from '../../reading/source/hole.ts';
import { statOf } from '../../reading/source/quickFileCalls.ts';
import { ENCODING_SAMPLE_BYTES, utf16In, utf8Of } from '../../reading/text/encodings.ts';
import { hasCrLineEnds, withLineFeeds } from '../../reading/text/lineEnds.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { cachedLog } from '../exports/cachedExport.ts';
import { writeLog } from '../exports/exportedLog.ts';
import { type ExportKind, wholeExport } from '../exports/exports.ts';
import { untilBulkyRest } from './collectedArchive.ts';
import type { CostlyContent } from './costlyContent.ts';
import type { UnpackInto, UnpackedBytes, UnpackedStore } from './unpackedStore.ts';

/** The bytes of a file on disk or in an archive. They are decompressed on first use. */
export interface Content {
  /** Changes when the bytes change. */
  readonly key: string;
  /** Its size as far as it is known without decompressing. An archive may state a wrong size. */
  readonly size: number;
  /** The size of the compressed file that holds it, or undefined if it is not compressed. */
  readonly compressedSize: number | undefined;
  /** Whether it can be read without decompressing. */
  isUnpacked(): boolean;
  /**
   * Calls `use` with the bytes. Rejects with an I/O error, the signal's reason, or {@link Damaged} if
   * nothing is intact.
   */
  withSource<Result>(use: (bytes: UnpackedBytes) => Promise<Result>, control?: TaskControl): Promise<Result>;
  /**
   * Reads up to `count` bytes from the start, and decompresses no more than that. Rejects like `withSource`.
   */
  head(count: number): Promise<Uint8Array>;
  /** For the log of an export: returns the same content, which keeps its converted bytes in a cache. */
  readonly withCache?: (cache: LogCache | undefined) => Content;
  /** Present for a capture or tcpmon data file in an archive whose listing is cached. */
  readonly costly?: CostlyContent;
}

/** Opens a file on disk. Rejects with an I/O error. */
export async function fileContent(path: string): Promise<Content & { readonly changedMs: number }> {
  const { size, mtimeMs, ctimeMs, ino } = await statOf(path);
  return {
    ...plainContent(`${path}\n${size}:${mtimeMs}:${ctimeMs}:${ino}`, size, (use) =>
      withFile(path, (source) => use({ source, problem: undefined })),
    ),
    changedMs: mtimeMs,
  };
}

/** Presents bytes that are already open as content. */
export const sourceContent = (key: string, source: ByteSource): Content =>
  plainContent(key, source.size, (use) => use({ source, problem: undefined }));

/** Returns the content of a tar entry. */
export function tarEntryContent(parent: Content, entry: Omit<TarEntry, 'name' | 'source'>): Content {
  const { offset, size, sparse } = entry;
  return {
    ...plainContent(`${parent.key}\n${offset}+${size}`, sparse?.size ?? size, (use, control) =>
      parent.withSource(
        ({ source }) => use({ source: entrySource(source, entry), problem: undefined }),
        control,
      ),
    ),
    compressedSize: parent.compressedSize,
    isUnpacked: () => parent.isUnpacked(),
  };
}

function plainContent(key: string, size: number, withSource: Content['withSource']): Content {
  return {
    key,
    size,
    compressedSize: undefined,
    isUnpacked: () => true,
    withSource,
    head: (count) =>
      withSource(async ({ source }) => {
        const bytes = new Uint8Array(Math.min(count, source.size));
        return bytes.subarray(0, await source.read(bytes, 0));
      }),
  };
}

type Unpacker = (source: ByteSource, limits: Limits, control: TaskControl) => AsyncIterable<Uint8Array>;

/** Returns the decompressed content of a compressed file. `size` is the expected decompressed size. */
export function decompressedContent(
  parent: Content,
  format: CompressionFormat,
  store: UnpackedStore,
  size: number,
  limits = BUNDLE_LIMITS,
): Content {
  const options = { store, size, limits };
  return storedContent(`${parent.key}\n${format}`, parent, identity, unpackStream(format), options);
}

/** Returns the start of a collected `.tar.gz`, which has its logs. `size` is the expected size of the whole tar. */
export function startOfCollected(
  parent: Content,
  store: UnpackedStore,
  size: number,
  limits: Limits,
): Content {
  const unpack: Unpacker = (...args) => untilBulkyRest(unpackStream('gzip')(...args), size);
  return storedContent(`${parent.key}\nstart`, parent, identity, unpack, { store, size, limits });
}

const identity = (source: ByteSource): ByteSource => source;

/**
 * Converts a log to UTF-8 with line feeds and without leading NULs. Returns the content itself if it needs no
 * conversion. Rejects like `withSource`.
 */
export async function textContent(
  parent: Content,
  store: UnpackedStore,
  limits = BUNDLE_LIMITS,
): Promise<Content> {
  const head = await parent.head(ENCODING_SAMPLE_BYTES);
  const encoding = utf16In(head);
  if (encoding) {
    const decode: Unpacker = (source) => utf8Of(chunksOf(source), encoding);
    const options = { store, size: Math.ceil(parent.size / 2), limits };
    return storedContent(`${parent.key}\n${encoding}`, parent, identity, decode, options);
  }
  if (head[0] === 0) return mappedContent(parent, withoutLeadingNuls);
  if (hasCrLineEnds(head)) return mappedContent(parent, (source) => withLineFeeds(source));
  return parent;
}

/** Returns content whose bytes are converted each time that they are used. */
export function mappedContent(
  parent: Content,
  convert: (source: ByteSource) => ByteSource | Promise<ByteSource>,
): Content {
  const withSource: Content['withSource'] = (use, control) =>
    parent.withSource(async (bytes) => use({ ...bytes, source: await convert(bytes.source) }), control);
  return {
    ...parent,
    withSource,
    head: (count) => plainContent(parent.key, parent.size, withSource).head(count),
  };
}

/**
 * Returns the plain log that is converted from an export, such as JSON or CSV from a log service. Reading its
 * first bytes costs as much as reading all of it, so the whole result is stored.
 */
export function exportedContent(
  parent: Content,
  kind: ExportKind,
  store: UnpackedStore,
  limits = BUNDLE_LIMITS,
  cache?: LogCache,
): Content {
  const unpack = withinLimits((source, control) => {
    async function* write(): AsyncGenerator<Uint8Array> {
      yield* writeLog(kind.convert, await wholeExport(source), control);
    }
    return cache ? cachedLog(cache, write) : write();
  });
  const content = storedContent(`${parent.key}\nexport`, parent, identity, unpack, {
    store,
    size: parent.size,
    limits,
  });
  const withSource: Content['withSource'] = (use, control) => content.withSource(use, control);
  return {
    ...content,
    head: (count) => plainContent(content.key, parent.size, withSource).head(count),
    withCache: (logCache) => exportedContent(parent, kind, store, limits, logCache),
  };
}

/** Returns the content of a zip entry. */
export function zipContent(
  parent: Content,
  entry: ZipEntry,
  store: UnpackedStore,
  limits = BUNDLE_LIMITS,
): Content {
  const { name, offset, size } = entry;
  const zip = import('../../decoders/unpack/zip.ts');
  const locateCompressed = async (source: ByteSource): Promise<ByteSource> =>
    (await zip).compressedBytesOf(source, entry);
  const unpack: Unpacker = async function* (source, sizeLimits, control) {
    const bytes = entry.isDeflated ? unpackDeflate(source, sizeLimits, control) : chunksOf(source);
    yield* (await zip).checkedBytes(bytes, entry);
  };
  return storedContent(`${parent.key}\n${offset} ${name}`, parent, locateCompressed, unpack, {
    store,
    size,
    limits,
  });
}

/** Creates content that is decompressed from `parent` on first use, and then kept in `store`. */
function storedContent(
  key: string,
  parent: Content,
  locateCompressed: (source: ByteSource) => ByteSource | Promise<ByteSource>,
  unpack: Unpacker,
  { store, size, limits }: { store: UnpackedStore; size: number; limits: Limits },
): Content {
  const unpackInto: UnpackInto = (add, control) =>
    parent.withSource(async ({ source, problem }) => {
      for await (const chunk of unpack(await locateCompressed(source), limits, control)) await add(chunk);
      if (problem !== undefined) throw new Damaged(problem);
    }, control);
  const withSource: Content['withSource'] = (use, control) =>
    store.withSource(
      key,
      unpackInto,
      (bytes) => use({ ...bytes, source: yieldingSource(bytes.source, control) }),
      control,
    );
  /** Opening a log asks for its first bytes several times in a row. */
  let recentHead: WeakRef<Uint8Array> | undefined;
  return {
    key,
    size,
    compressedSize: parent.compressedSize ?? parent.size,
    isUnpacked: () => store.has(key),
    withSource,
    async head(count) {
      if (store.has(key)) return plainContent(key, size, withSource).head(count);
      const recent = recentHead?.deref();
      if (recent && count <= HEAD_BYTES) return recent.subarray(0, count);
      const chunks: Uint8Array[] = [];
      let remaining = Math.max(count, HEAD_BYTES);
      await unpackInto((chunk) => {
        chunks.push(chunk.slice(0, remaining));
        remaining -= chunk.length;
        if (remaining <= 0) throw new HeadComplete();
        return Promise.resolve();
      }, {}).catch((error: unknown) => {
        const isPartial = error instanceof Damaged || error instanceof LimitReached;
        if (!(error instanceof HeadComplete) && !(isPartial && chunks.length > 0)) throw error;
      });
      const head = Buffer.concat(chunks);
      recentHead = new WeakRef(head);
      return head.subarray(0, count);
    },
  };
}

/** Thrown to stop decompressing once the first bytes are available. */
class HeadComplete extends Error {}

const CHUNK_BYTES = 256 << 10;

async function* chunksOf(source: ByteSource): AsyncGenerator<Uint8Array> {
  for (let position = 0; position < source.size; position += CHUNK_BYTES) {
    const chunk = new Uint8Array(Math.min(CHUNK_BYTES, source.size - position));
    yield chunk.subarray(0, await source.read(chunk, position));
  }
}

/** Yields to other work between reads, since reads from memory never wait. */
function yieldingSource(source: ByteSource, control: TaskControl = {}): ByteSource {
  const yielder = new Yielder(control);
  return {
    size: source.size,
    range: source.range,
    read: async (into, position) => {
      await yielder.yieldIfDue();
      return source.read(into, position);
    },
  };
}
