import { t } from '#translate';
import { basename } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { HEAD_BYTES } from '../../formats/detect.ts';
import { LF } from '../../log/ascii.ts';
import { cachedAsync } from '../../log/cached.ts';
import { withPlainSpaces } from '../../log/copiedText.ts';
import type { Dialect, HeaderFinder } from '../../log/format.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import { timed } from '../../log/timings.ts';
import { indexSource } from '../../passes/indexLog.ts';
import {
  type FileToRead,
  fromBytes,
  keyOfOptions,
  type Pass,
  type PassOptions,
  toBytes,
} from '../../passes/pass.ts';
import type { LogCache } from '../../passes/passRunner.ts';
import { passes, type PassName, type PassResult } from '../../passes/registry.ts';
import { unlessRewritten } from '../../passes/rewritten.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { type ByteSource, bytesAt, bytesSource, yieldingSource } from '../../reading/source/byteSource.ts';
import { decodeText } from '../../reading/text/decodeText.ts';
import { byteOrderMark, countEmptyLines } from '../../reading/text/lines.ts';
import { hasNoBreakSpaces, mayBeCopiedText, withoutNoBreakSpaces } from '../../reading/text/noBreakSpaces.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { MAGIC_BYTES } from '../../decoders/unpack/archiveFormat.ts';
import { mebibytes } from '../../decoders/unpack/limits.ts';
import type { BinaryFile, WithSource } from '../binary/binaryKind.ts';
import { kindsOf } from '../binary/binaryKinds.ts';
import { binaryLog } from '../binary/binaryLog.ts';
import { isNote } from '../discover.ts';
import { MAX_NOTES_BYTES, mayBeNotesFile, readFileAsNotes } from '../excerpts/notesLog.ts';
import { isLog, type LogFile, type Unusable } from '../logFile.ts';
import { recogniseLog } from '../recogniseLog.ts';
import type { LogReader } from '../logReader.ts';
import { runOnce } from '../runOnce.ts';
import { withParts } from '../withParts.ts';
import { CachedContent } from './cachedContent.ts';
import { mappedContent, textContent, type Content } from './content.ts';
import type { UnpackedStore } from './unpackedStore.ts';

/** A smaller log is quicker to extract again than to look up in the cache. */
const MIN_CACHED_BYTES = 1 << 20;

/**
 * Opens a log in an archive, decompressing only its first bytes. `namingPath` identifies its server.
 * Standard input has none, and is recognised from all of its bytes. Rejects with an I/O error.
 */
export async function openArchivedLog(
  uri: string,
  namingPath: string | undefined,
  listed: Content,
  store: UnpackedStore,
  reader: LogReader,
): Promise<LogFile | Unusable> {
  const path = namingPath ?? uri;
  const cacheOf = ({ key, size }: Content): LogCache | undefined =>
    namingPath !== undefined && size >= MIN_CACHED_BYTES ? reader.cacheOf(uri, key) : undefined;
  const entry = listed.withCache?.(cacheOf(listed)) ?? listed;
  if (kindsOf(path, entry.costly?.head ?? (await entry.head(MAGIC_BYTES))).length > 0) {
    const cache = namingPath === undefined ? undefined : reader.cacheOf(uri, entry.key);
    const binary = await openArchivedBinary(uri, path, entry, { store, cache });
    if (binary) return isLog(binary) ? { ...binary, path: namingPath } : binary;
  }
  let content = await textContent(entry, store);
  let bytes = await content.head(HEAD_BYTES);
  const origin = isNote(path) ? 'markdown' : 'file';
  const mayBeNotes =
    origin === 'markdown' ||
    (mayBeCopiedText(content.size) && mayBeNotesFile(basename(path), Buffer.from(bytes)));
  const whole = namingPath !== undefined && mayBeNotes && (await content.head(MAX_NOTES_BYTES + 1));
  if (whole && whole.length <= MAX_NOTES_BYTES) {
    const text = withPlainSpaces(decodeText(whole));
    const notes = await readFileAsNotes({ uri, fingerprint: entry.key, path }, text, origin);
    if (typeof notes !== 'string') return notes;
  }
  if (mayBeCopiedText(content.size) && hasNoBreakSpaces(bytes)) {
    content = mappedContent(content, withoutNoBreakSpaces);
    bytes = await content.head(HEAD_BYTES);
  }
  const { key: fingerprint } = content;
  const cachedContent = new CachedContent(content, cacheOf(content));
  const read: LogFile['read'] = (use) => cachedContent.read(use);
  const isWhole = bytes.length < HEAD_BYTES;
  const size = isWhole ? bytes.length : Math.max(content.size, bytes.length + 1);
  const head = { ...bytesSource(bytes), size, unpack: read };
  const access = { read };
  const recognise = (source: ByteSource): Promise<LogFile | Unusable> =>
    recogniseLog({ uri, name: basename(path), namingPath, fingerprint, source, access, reader });
  const log = await (namingPath === undefined ? read(recognise) : recognise(head));
  const inThreads = async <Result>(
    source: ByteSource,
    dialect: Dialect,
    work: (file: FileToRead) => Promise<Result>,
  ): Promise<Result | undefined> =>
    reader.isLargeExtracted(source)
      ? unlessRewritten(work({ path, dialect, fingerprint, size: source.size, range: source.range }))
      : undefined;
  const indexOf = (dialect: Dialect, control?: TaskControl): Promise<TimeIndex> =>
    cachedContent.result<TimeIndex>(
      `index ${dialect.name}`,
      { toBytes: serialize, fromBytes: deserialize },
      async (source) =>
        (await inThreads(source, dialect, (file) => reader.timeIndexOfExtracted(file, control))) ??
        timed('pass', 'index', () => indexSource(source, dialect, control)),
      control,
    );
  const passesOver =
    (dialect: Dialect): NonNullable<LogFile['inThread']> =>
    <Name extends PassName>(name: Name, control?: TaskControl, options: PassOptions = {}) => {
      const pass: Pass<PassResult<Name>> = passes[name];
      const run = async (source: ByteSource): Promise<PassResult<Name>> =>
        (await inThreads(source, dialect, (file) => reader.run(name, file, control, options))) ??
        timed('pass', name, () => pass.read(yieldingSource(source), dialect, control, undefined, options));
      if (!pass.isCached) return cachedContent.withExtracted(run);
      return cachedContent.result(
        `${name} ${dialect.name} ${keyOfOptions(options)}`,
        { toBytes: (result) => toBytes(pass, result), fromBytes: (saved) => fromBytes(pass, saved) },
        run,
      );
    };
  // Leaves out `timeIndexIfBuilt`, because bisecting the log before it is indexed would have to decompress
  // the log as well.
  const asCompressed = ({
    uri: logUri,
    recognition,
    dialect,
    isOwn,
    convertedUri,
    hasBlankedLines,
    ...original
  }: LogFile): LogFile => ({
    uri: logUri,
    recognition,
    dialect,
    fingerprint,
    read: hasBlankedLines || recognition.isRestored ? (use) => original.read(use) : read,
    path: original.path ?? namingPath,
    size,
    // Decompress here, where it can be cancelled and reports its progress.
    timeIndex: runOnce((control) =>
      hasBlankedLines || recognition.isRestored
        ? cachedContent.withExtracted(() => original.timeIndex(control), control)
        : indexOf(dialect, control),
    ),
    ...(hasBlankedLines && { hasBlankedLines }),
    ...(!hasBlankedLines && !recognition.isRestored && { inThread: passesOver(dialect) }),
    compressed: {
      isUnpacked: () => cachedContent.isAvailable,
      firstStamp: firstStamp(bytes, dialect.headerFinder()),
      problem: () => cachedContent.problem,
      cut: () => cachedContent.cut,
      ...(!hasBlankedLines &&
        !recognition.isRestored && {
          search: (name, find) => cachedContent.search(`${dialect.name} ${name}`, find),
        }),
    },
    ...(isOwn && { isOwn }),
    stated: original.stated,
    outputs: original.outputs,
    shortfall: original.shortfall,
    ...(original.looksWrapped && { looksWrapped: true }),
    ...(convertedUri !== undefined && { convertedUri }),
  });
  if (!isLog(log) && bytes.length === 0) {
    // Reading sets `problem` if this is a JSON or CSV export without a readable message, and not an empty
    // file.
    await read(() => Promise.resolve());
    const { problem } = cachedContent;
    if (problem !== undefined) return { ...log, reason: problem, looksLikeLog: true };
  }
  const withItsParts = (file: LogFile): LogFile =>
    withParts(asCompressed(file), file.parts?.map(asCompressed));
  if (isLog(log)) return withItsParts(log);
  return { ...log, ...(log.genericLog && { genericLog: withItsParts(log.genericLog) }) };
}

/**
 * Opens a binary file in an archive, or returns undefined if it is not one. It is decompressed only if its
 * first bytes are not enough.
 */
async function openArchivedBinary(
  uri: string,
  path: string,
  entry: Content,
  storage: Pick<BinaryFile, 'store' | 'cache'>,
): Promise<LogFile | Unusable | undefined> {
  let problem: string | undefined;
  const withSource: WithSource = (use) =>
    entry.withSource((unpacked) => {
      ({ problem } = unpacked);
      return use(unpacked.source);
    });
  const { costly } = entry;
  const head = bytesSource(costly ? new Uint8Array() : await entry.head(HEAD_BYTES));
  const source: ByteSource = {
    size: entry.size,
    read: (into, position) =>
      position + into.length <= head.size
        ? head.read(into, position)
        : withSource((unpacked) => unpacked.read(into, position)),
  };
  // The cache may answer in place of the bytes, so only reading them extracts the archive.
  const read: WithSource = costly ? (use) => use(source) : withSource;
  const binary = await binaryLog(uri, path, source, entry.key, { ...storage, costly }, read);
  if (!binary || !isLog(binary) || binary.decoded?.firstStamp === undefined) return binary;
  const { firstStamp } = binary.decoded;
  return {
    ...binary,
    compressed: { isUnpacked: () => entry.isUnpacked(), firstStamp, problem: () => problem },
  };
}

/** The maximum number of bytes that are decompressed only to date another log. */
const MAX_BYTES_FOR_DATING = 256 * 2 ** 20;

/** Explains why these logs are too large to decompress for dating another log. Undefined if they are not. */
export function whyTooLargeToExtract(logs: readonly LogFile[]): string | undefined {
  const pending = logs.filter((log) => log.compressed && !log.compressed.isUnpacked());
  const bytes = pending.reduce((sum, { size }) => sum + size, 0);
  if (bytes <= MAX_BYTES_FOR_DATING) return undefined;
  return t(
    "the server's compressed logs ({0}) are too large to search for the JVM's start time. Extract them manually",
    mebibytes(bytes),
  );
}

/**
 * Reads the stamp of a log's first dated record. Undefined if its first bytes have none. Rejects with an
 * I/O error.
 */
export async function firstStampOf(log: LogFile): Promise<Stamp | undefined> {
  if (log.compressed) return log.compressed.firstStamp;
  if (log.decoded?.firstStamp !== undefined) return log.decoded.firstStamp;
  const first = log.dataFiles?.find(({ size }) => size > 0) ?? log;
  return (await first.decoded?.samples?.firstStamps())?.find(Boolean) ?? cachedFirstStamp(log);
}

const cachedFirstStamp = cachedAsync(
  async (log: LogFile) =>
    (await log.read((source) => readFirstStamp(source, log.dialect))) ??
    // In a shared file, a log may begin anywhere.
    (log.dialect.prefix && (await log.timeIndex()).range?.min),
);

/** Most logs have a timestamp within this many bytes. */
const FIRST_LINE_BYTES = 1 << 10;

async function readFirstStamp(source: ByteSource, dialect: Dialect): Promise<Stamp | undefined> {
  const within = async (count: number): Promise<Stamp | undefined> =>
    firstStamp(await bytesAt(source, 0, count), dialect.headerFinder());
  return (await within(FIRST_LINE_BYTES)) ?? within(HEAD_BYTES);
}

/** Finds the stamp of the first dated header among whole lines. */
function firstStamp(bytes: Uint8Array, finder: HeaderFinder): Stamp | undefined {
  for (
    let start = countEmptyLines(bytes), lineFeed = bytes.indexOf(LF, start);
    lineFeed >= 0;
    start = lineFeed + 1, lineFeed = bytes.indexOf(LF, start)
  ) {
    const end = lineFeed > start && bytes[lineFeed - 1] === 0x0d ? lineFeed - 1 : lineFeed;
    const value = finder.stampAt(bytes, start + byteOrderMark(bytes, start, end), end);
    if (Number.isFinite(value)) return stamp(value);
  }
  return undefined;
}
