import { t } from '@vscode/l10n';
import { basename, join } from 'node:path';
import { detectGenericLog, HEAD_BYTES, type Recognised } from '../formats/detect.ts';
import type { ZoneSource } from '../log/clock.ts';
import type { Dialect } from '../log/format.ts';
import type { Stamp } from '../log/instant.ts';
import type { LocatedFact } from '../log/server.ts';
import type { PassOptions } from '../passes/pass.ts';
import { recogniseFile } from '../passes/recogniseFile.ts';
import type { PassName, PassResult } from '../passes/registry.ts';
import { isRewritten, unlessRewritten } from '../passes/rewritten.ts';
import type { IdFilters } from '../reading/indexing/idFilters.ts';
import type { TimeIndex } from '../reading/indexing/timeIndex.ts';
import type { OnLines } from '../reading/search/findText.ts';
import { type ByteSource, bytesAt, textSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import {
  isUnsupported,
  MAGIC_BYTES,
  archiveFormatOf,
  unsupportedFormatAdvice,
} from '../unpack/archiveFormat.ts';
import { csvExportIn, jsonExportIn, rearrangedUri } from './archives/exports.ts';
import { type Attachment, describeForeign } from './attachment.ts';
import type { Decoded } from './binary/binaryKind.ts';
import { orAborted } from './keyedQueue.ts';
import { type LogOnDisk, LogReader, type OpenedLog } from './logReader.ts';
import { runOnce } from './runOnce.ts';
import {
  type LinesOfServer,
  type LogInFile,
  logsInFile,
  onlyLinesOf,
  serversInFile,
} from './serversInFile.ts';
import { cacheIfSmall } from './smallLogs.ts';

export { recogniseFile };

/** An immutable view of a log. It is replaced when the file changes. */
export interface LogFile {
  readonly uri: string;
  /**
   * The absolute path, which may lead through archives (`/c/node8.tar.gz!/zookeeper.log`). Undefined for text
   * that is not on disk.
   */
  readonly path: string | undefined;
  readonly recognition: Recognised;
  readonly dialect: Dialect;
  /** The size of the file on disk. For decoded text, the time index gives the size of the text. */
  readonly size: number;
  /** For a log that has only uptimes: how it was dated, or why it could not be. See dating.ts. */
  readonly dating?: { readonly zone: ZoneSource } | { readonly refusal: string };
  /**
   * Present if the log spans the hour that repeats when daylight saving time ends (see unfold.ts). With
   * `isResolved`, its stamps are already instants, whatever its lines say. `note` is appended to the reason
   * for its time zone.
   */
  readonly folds?: { readonly note: string; readonly isResolved: boolean };
  /** Stays equal while the file is unchanged. */
  readonly fingerprint: string;
  /** Calls `use` with the log's bytes. Rejects with an I/O error. */
  read<Result>(use: (source: ByteSource) => Promise<Result>): Promise<Result>;
  /**
   * Returns the file's time index, which is built on first use. Rejects with an I/O error or the signal's
   * reason.
   */
  timeIndex(control?: TaskControl): Promise<TimeIndex>;
  /** Returns the time index if it is already built. Absent if building it needs no scan of the text. */
  readonly timeIndexIfBuilt?: () => TimeIndex | undefined;
  /** Present for a large log on disk: searches all of it in threads. */
  readonly search?: LargeSearch;
  /**
   * Present if the log may be large: runs a pass through the cache, in a thread if possible. Returns
   * undefined if the file was replaced. Rejects with an I/O error or the signal's reason.
   */
  readonly inThread?: <Name extends PassName>(
    pass: Name,
    control?: TaskControl,
    options?: PassOptions,
  ) => Promise<PassResult<Name> | undefined>;
  /** Present if the text is decoded from a binary file. */
  readonly decoded?: Decoded;
  /** True if it begins with NULs, which makes editors treat it as binary. */
  readonly beginsWithNuls?: boolean;
  /** Present if the log has to be decompressed or decoded before it can be read. */
  readonly compressed?: CompressedLog;
  /**
   * The logs in this file, if it holds several. Each has a URI with a fragment, and they are analysed instead
   * of the file.
   */
  readonly parts?: readonly LogFile[];
  /** For one of several logs in a file: whether a line may belong to this log. Only `false` is certain. */
  readonly isOwn?: (line: string) => boolean;
  /** Set if {@link read} gives spaces for the lines of the other logs in its file. */
  readonly hasBlankedLines?: true;
  /**
   * Present for a Markdown file that quotes logs, and for each log in it. Holds the lines that belong to this
   * log, by their 0-based line numbers in that file.
   */
  readonly quoted?: ReadonlyMap<number, string>;
  /** Set for a quoted log that is all that its notes quote. Otherwise lines are missing between its excerpts. */
  readonly isQuotedWhole?: true;
  /** For notes with several excerpts: the same notes with only one of them, for each. */
  readonly eachExcerpt?: () => readonly LogFile[];
  /** For a CSV export or a newest-first log: the URI of the converted log, which is analysed instead. */
  readonly convertedUri?: string;
  /** The time zone and myid from neighbouring files, if the log is analysed without them. */
  readonly fromNeighbours?: { readonly zone: ZoneSource | undefined; readonly myid: LocatedFact | undefined };
}

/** Searches all of a large log in threads. */
export interface LargeSearch {
  /** Finds every line that contains a needle, in order. Behaves and rejects like `findText`. */
  find(needles: readonly Uint8Array[], onLines: OnLines, control?: TaskControl): Promise<void>;
  /**
   * Returns the id filters and the time index, if both exist. Waits while they are being built, since a search
   * without them would read as much. Rejects with an I/O error or the signal's reason.
   */
  knownIds(
    signal?: AbortSignal,
  ): Promise<{ readonly timeIndex: TimeIndex; readonly ids: IdFilters } | undefined>;
  /**
   * Builds the id filters, which show what parts of the log may contain a session id or zxid. They are built
   * once, in the same scan as the time index or in a later one. Rejects like {@link LogFile.timeIndex}.
   */
  indexIds(control?: TaskControl): Promise<void>;
}

/** The state of a log in an archive or compressed file. */
export interface CompressedLog {
  /** Whether it has been decompressed, or the cache has answered in its place. */
  isUnpacked(): boolean;
  /** The timestamp of its first dated record, or undefined if its head has none. */
  readonly firstStamp: Stamp | undefined;
  /**
   * Why part of it could not be read, for display after the file name. Undefined if it is complete or has not
   * been read yet.
   */
  problem(): string | undefined;
  /** Returns the cached result of the search with this name, or else decompresses the log for it. */
  search?<Result>(name: string, find: (source: ByteSource) => Promise<Result>): Promise<Result>;
}

/** A file that is not a supported log or cannot be read, with the reason. */
export interface Unusable {
  readonly uri: string;
  /** `foreign` means that the file is readable, but not a supported log. */
  readonly problem: 'foreign' | 'unreadable';
  readonly reason: string;
  /** See {@link LogFile.fingerprint}. Empty if the file could not be read. */
  readonly fingerprint: string;
  /**
   * True if `reason` identifies the file for certain, so there is no need to show why each format rejected
   * it.
   */
  readonly isKnown?: true;
  /** Whether its content looks like a log. If absent, only its name can decide. */
  readonly looksLikeLog?: boolean;
  /** Set if it has dates in a form that was not understood. */
  readonly hasUnreadDates?: true;
  /** Set if the reason says only that no format matched. */
  readonly isUnrecognised?: true;
  /**
   * The same file as another program's log, if its lines have dates. It may show what happened around the
   * servers.
   */
  readonly genericLog?: LogFile;
  /** Set if it is evidence although it is not a log: zookeeper.out, dmesg. */
  readonly attachment?: Attachment;
  /** For a JSON or CSV export: the URI of the log in it, which is read instead. */
  readonly convertedUri?: string;
}

export const isLog = (found: LogFile | Unusable): found is LogFile => 'dialect' in found;

/** Whether a log is from an unknown program, so that only its timestamps are understood. */
export const isFromOtherProgram = ({ recognition }: LogFile): boolean =>
  recognition.format.isGeneric === true;

/** Whether a log was put together from excerpts in notes, so that the time between its lines proves nothing. */
export const isFromExcerpts = ({ quoted, isQuotedWhole }: LogFile): boolean =>
  quoted !== undefined && !isQuotedWhole;

/** Removes the logs whose replacement (`convertedUri`) is also in the list. */
export function withoutReplaced(logs: readonly LogFile[]): LogFile[] {
  const uris = new Set(logs.map(({ uri }) => uri));
  return logs.filter(({ convertedUri }) => convertedUri === undefined || !uris.has(convertedUri));
}

/** Returns the file as another program's log if it is one, and otherwise unchanged. */
export const orGenericLog = (file: LogFile | Unusable): LogFile | Unusable =>
  isLog(file) ? file : (file.genericLog ?? file);

/** Describes a folder that could not be listed for lack of permission. */
export const deniedFolder = (uri: string): Unusable => ({
  uri,
  problem: 'unreadable',
  reason: t('permission denied'),
  fingerprint: '',
});

/** Opens a text that exists only in an editor. */
export function openLogText(uri: string, version: number, text: string): Promise<LogFile | Unusable> {
  const source = textSource(text);
  const access: SourceAccess = { read: (use) => use(source) };
  return logOf(uri, undefined, basename(uri), `text:${version}`, source, access, new LogReader());
}

/** Access to the bytes of a log. */
type SourceAccess = Pick<LogFile, 'read'>;

/**
 * Recognises the log in `source`. `path` is undefined if the log is not a separate file on disk. Its server
 * is then identified from `namingPath`.
 */
export async function logOf(
  uri: string,
  path: string | undefined,
  name: string,
  fingerprint: string,
  source: ByteSource,
  access: SourceAccess,
  reader: LogReader,
  namingPath = path,
): Promise<LogFile | Unusable> {
  const bytes = new Uint8Array(Math.min(MAGIC_BYTES, source.size));
  await source.read(bytes, 0);
  const format = archiveFormatOf(bytes);
  if (format) {
    const reason = isUnsupported(format)
      ? unsupportedFormatAdvice(format)
      : t('archive or compressed file ({0}); open it as a log bundle', format);
    return { uri, problem: 'foreign', reason, fingerprint };
  }
  const describeExport = (found: Pick<Unusable, 'reason' | 'convertedUri'>): Unusable => ({
    uri,
    problem: 'foreign',
    fingerprint,
    isKnown: true,
    looksLikeLog: !found.convertedUri,
    ...found,
  });
  const json = await jsonExportIn({ uri, name, source }, bytes);
  if (json) return describeExport(json);
  const headBytes = await bytesAt(source, 0, HEAD_BYTES);
  const { head, verdict } = await recogniseFile(name, source, path, headBytes);
  const opened = { uri, path, namingPath, fingerprint, size: source.size, ...access };
  const createLog = (recognition: Recognised, servers: readonly LinesOfServer[] = []): LogFile =>
    recognisedLog(opened, recognition, logsInFile(head, recognition, servers), reader);
  const csv = await csvExportIn({ uri, name, source }, headBytes);
  // A CSV file whose lines can be read one by one stays a log, for its hovers.
  if ('found' in verdict) {
    const { found } = verdict;
    const convertedUri =
      csv?.convertedUri ?? (await rearrangedUri({ uri, name, source }, head, found.dialect));
    const maySplit =
      found.dialect.catalogue && !(convertedUri ?? found.parts ?? found.repaired ?? found.standIn);
    const servers = maySplit ? await serversInFile(source, head, headBytes, found.dialect) : [];
    return withConvertedUri(createLog(found, servers), convertedUri);
  }
  if (csv) return describeExport(csv);
  const genericRecognition = detectGenericLog(head);
  return {
    uri,
    problem: 'foreign',
    fingerprint,
    ...describeForeign(
      { uri, path: namingPath, read: access.read },
      head,
      verdict.refusals,
      genericRecognition !== undefined,
    ),
    ...(genericRecognition && { genericLog: createLog(genericRecognition) }),
  };
}

/** A separate function, so that the log does not keep the head of its file in memory. */
function recognisedLog(
  {
    uri,
    namingPath,
    ...opened
  }: Omit<OpenedLog, 'dialect'> & { uri: string; namingPath: string | undefined },
  recognition: Recognised,
  parts: readonly LogInFile[],
  reader: LogReader,
): LogFile {
  const { dialect, repaired } = recognition;
  const text = repaired === undefined ? undefined : textSource(repaired);
  const isReadOften = opened.path !== undefined && (dialect.catalogue ?? dialect.hasPauses);
  const fromFile = isReadOften ? cacheIfSmall(opened.read) : opened.read;
  const read: SourceAccess['read'] = text ? (use) => use(text) : fromFile;
  const file = { ...opened, dialect, size: (text ?? opened).size, read };
  const timeIndex = runOnce((control) => reader.timeIndexOf(file, control));
  return {
    uri,
    recognition,
    ...file,
    timeIndex,
    timeIndexIfBuilt: timeIndex.done,
    ...partsOf(uri, file, namingPath, parts, reader),
    ...(reader.isLarge(file) && inThreads(file, reader)),
  };
}

/** Sets the log that is read instead of this one, and does the same for each of its parts. */
function withConvertedUri(log: LogFile, convertedUri: string | undefined): LogFile {
  if (convertedUri === undefined) return log;
  const parts = log.parts?.map((part) => ({
    ...part,
    convertedUri: convertedUri + part.uri.slice(log.uri.length),
  }));
  return { ...log, convertedUri, ...(parts && { parts }) };
}

/** Builds the logs that share a file. */
function partsOf(
  uri: string,
  file: OpenedLog,
  namingPath: string | undefined,
  parts: readonly LogInFile[],
  reader: LogReader,
): { readonly parts?: readonly LogFile[] } {
  if (parts.length === 0) return {};
  return {
    parts: parts.map(({ name, recognition, isOwn, isFromOwnServer, lines }): LogFile => {
      const { dialect } = recognition;
      const withDialect: OpenedLog = { ...(lines ? onlyLinesOf(file, lines) : file), dialect };
      const timeIndex = runOnce((control) => reader.timeIndexOf(withDialect, control));
      const path =
        namingPath === undefined || !isFromOwnServer
          ? namingPath
          : join(`${namingPath}!`, lines?.server ?? name, 'zookeeper.log');
      return {
        ...withDialect,
        uri: `${uri}#${encodeURIComponent(name)}`,
        path,
        recognition,
        dialect,
        timeIndex,
        timeIndexIfBuilt: timeIndex.done,
        isOwn,
        ...(lines && { hasBlankedLines: true }),
        ...(reader.isLarge(withDialect) && inThreads(withDialect, reader)),
      };
    }),
  };
}

const inThreads = (file: LogOnDisk, reader: LogReader): Pick<LogFile, 'search' | 'inThread'> => ({
  search: searchOf(file, reader),
  inThread: (pass, control, options) => unlessRewritten(reader.run(pass, file, control, options)),
});

function searchOf(file: LogOnDisk, reader: LogReader): LargeSearch {
  let running: Promise<void> | undefined;
  const indexIds = runOnce((control) => {
    const indexing = reader.indexIds(file, control).finally(() => (running = undefined));
    running = indexing;
    return indexing;
  });
  return {
    find: (needles, onLines, control) => reader.find(file, needles, onLines, control),
    knownIds: async (signal) => {
      // A failure shows as missing filters in `knownIds` below.
      if (running)
        await orAborted(
          running.catch(() => undefined),
          signal,
        );
      return reader.knownIds(file);
    },
    indexIds,
  };
}

/** Describes a system error for the user: `permission denied`. */
export function readingProblem(error: unknown): string {
  // Translated here, because threads do not know the user's language.
  if (isRewritten(error)) return t('the file was overwritten while it was being read');
  if (error instanceof Error && error.message.startsWith('WebAssembly.Memory'))
    return t('the virtual memory limit is too low; raise it with `ulimit -v unlimited`');
  switch ((error as NodeJS.ErrnoException | undefined)?.code) {
    case 'EACCES':
    case 'EPERM':
      return t('permission denied');
    case 'ENOENT':
      return t('no such file');
    case 'EISDIR':
      return t('is a directory');
    case 'EMFILE':
      return t('too many open files');
    default:
      return error instanceof Error ? error.message : String(error);
  }
}
