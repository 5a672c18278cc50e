import { t } from '#translate';
import { HEAD_BYTES } from '../formats/detect.ts';
import { withPlainSpaces } from '../log/copiedText.ts';
import { parseBundleUri, parseSliceUri } from '../protocol/documentUris.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { fingerprintOf } from '../reading/source/quickFileCalls.ts';
import { Bundles } from './archives/bundles.ts';
import { orBackupUri } from './captures/dataFileUris.ts';
import { readAsNotes, type TextOrigin } from './excerpts/notesLog.ts';
import { pathOfUri } from './fileUris.ts';
import type { Growth } from './growth.ts';
import { isLog, type LogFile, orGenericLog, type Unusable } from './logFile.ts';
import { openLogText } from './recogniseLog.ts';
import { LogReader } from './logReader.ts';
import { openLogFile } from './openLogFile.ts';
import { viewThrough } from './slices/sliceView.ts';

/** Texts that an editor holds in memory. They take precedence over the disk. */
export interface OpenTexts {
  /**
   * Returns the text of a document that is not on disk, or of Markdown that is being edited. Undefined for
   * any other file.
   */
  unsaved(uri: string): { version: number; text: string; isMarkdown?: boolean; origin?: 'paste' } | undefined;
}

/** The cache of opened files, and the only long-lived state. An entry is replaced when its file changes. */
export class LogCatalogue {
  readonly bundles = new Bundles();
  /** Set while the files are watched. */
  growth: Growth | undefined;
  readonly #texts: OpenTexts;
  readonly reader: LogReader;
  readonly #files = new Map<string, LogFile | Unusable>();
  /** When the cache grows beyond this size, deleted files are removed from it. */
  #pruneAbove = SPARE_ENTRIES;
  /** Lookups in progress, so that concurrent requests open a file only once. */
  readonly #pending = new Map<string, Promise<LogFile | Unusable>>();

  constructor(texts: OpenTexts = { unsaved: () => undefined }, reader = new LogReader()) {
    this.#texts = texts;
    this.reader = reader;
  }

  /**
   * Returns the current state of the file with this URI, which may be a slice. Never rejects: an unreadable
   * file is returned as {@link Unusable}.
   */
  async find(uri: string, bundles = this.bundles): Promise<LogFile | Unusable> {
    const slice = parseSliceUri(uri);
    if (slice) {
      const log = orGenericLog(await this.find(slice.source));
      return isLog(log) ? viewThrough(log, slice) : log;
    }
    const backupUri = orBackupUri(uri);
    const backup = backupUri === uri ? undefined : await this.find(backupUri, bundles);
    const dataFile = backup && isLog(backup) ? backup.dataFiles?.find((file) => file.uri === uri) : undefined;
    if (dataFile) return dataFile;
    const pending = this.#pending.get(uri);
    if (pending) {
      const file = await pending;
      // The pending lookup may be outdated: a file that is being copied may still have been empty when it
      // began.
      if (isLog(file) || !uri.startsWith('file:') || (await isUnchanged(file))) return file;
      return this.#find(uri, bundles);
    }
    const lookup = this.#find(uri, bundles).finally(() => this.#pending.delete(uri));
    this.#pending.set(uri, lookup);
    return lookup;
  }

  async #find(uri: string, bundles: Bundles): Promise<LogFile | Unusable> {
    const previous = this.#files.get(uri);
    const bundleLocation = parseBundleUri(uri);
    if (bundleLocation)
      return this.#remember(await bundles.openLog(uri, bundleLocation, previous, this.reader));
    const text = this.#texts.unsaved(uri);
    if (text) {
      if (previous?.fingerprint === `text:${text.version}`) return previous;
      const plain = withPlainSpaces(text.text);
      const origin = text.origin ?? (text.isMarkdown ? 'markdown' : originOfUnsaved(uri, plain));
      const read = await readAsNotes(uri, `text:${text.version}`, plain, origin);
      return this.#remember(
        typeof read === 'string'
          ? { ...(await openLogText(uri, text.version, read)), unsavedText: plain }
          : read,
      );
    }
    if (!uri.startsWith('file:')) {
      return {
        uri,
        problem: 'unreadable',
        reason: t('the file is not on disk and not open in an editor'),
        fingerprint: '',
      };
    }
    if (previous?.fingerprint && (await isUnchanged(previous))) return previous;
    const grown = previous && (await this.growth?.reopen(previous));
    if (grown) return this.#remember(grown);
    const file = await openLogFile(uri, this.reader, this.bundles.store);
    if (isLog(file) && !file.decoded && !file.compressed) await this.reader.indexNewLines(file);
    await this.growth?.note(file);
    return this.#remember(file);
  }

  /**
   * Opens these URIs in order, and separates the logs from other files. The logs inside JSON or CSV exports
   * come last. `known` are files that the caller has just opened, so they are not examined again.
   */
  async findAll(
    uris: readonly string[],
    {
      known = [],
      bundles,
    }: { readonly known?: readonly (LogFile | Unusable)[]; readonly bundles?: Bundles | undefined } = {},
  ): Promise<{ logs: LogFile[]; unusable: Unusable[] }> {
    const find = (uri: string): Promise<LogFile | Unusable> =>
      Promise.resolve(known.find((file) => file.uri === uri) ?? this.find(uri, bundles));
    await (bundles ?? this.bundles).releaseOutdated();
    const requestedFiles = await mapConcurrently(uris, CONCURRENCY, find);
    const requested = new Set(uris);
    const inExports = requestedFiles
      .flatMap((file) => file.convertedUri ?? [])
      .filter((uri) => !requested.has(uri));
    // One at a time, because each export is held in memory in full.
    const files = [...requestedFiles, ...(await mapConcurrently(inExports, 1, find))];
    return { logs: files.filter(isLog), unusable: files.filter((file): file is Unusable => !isLog(file)) };
  }

  /** The logs found so far. */
  known(): LogFile[] {
    return [...this.#files.values()].filter(isLog);
  }

  forget(uri: string): void {
    this.#files.delete(uri);
  }

  #remember(file: LogFile | Unusable): LogFile | Unusable {
    if (file.fingerprint) this.#files.set(file.uri, file);
    else this.#files.delete(file.uri);
    if (this.#files.size > this.#pruneAbove) void this.#pruneDeleted();
    return file;
  }

  /** Removes the files that are no longer on disk, since names come and go as logs rotate. Never rejects. */
  async #pruneDeleted(): Promise<void> {
    this.#pruneAbove = Infinity;
    await mapConcurrently([...this.#files.keys()], CONCURRENCY, async (uri) => {
      const file = parseBundleUri(uri)?.file ?? uri;
      if (!file.startsWith('file:')) return;
      await fingerprintOf(pathOfUri(file)).catch((error: unknown) => {
        if ((error as NodeJS.ErrnoException).code === 'ENOENT') this.#files.delete(uri);
      });
    });
    this.#pruneAbove = 2 * this.#files.size + SPARE_ENTRIES;
  }
}

/** How many extra entries are allowed before checking for deleted files. */
const SPARE_ENTRIES = 16;

/** How many files are examined concurrently. */
const CONCURRENCY = 16;

async function isUnchanged(log: LogFile | Unusable): Promise<boolean> {
  try {
    return (await fingerprintOf(pathOf(log))) === log.fingerprint;
  } catch {
    return false;
  }
}

/** Throws if the URI is not a file on this machine. */
const pathOf = (file: LogFile | Unusable): string =>
  isLog(file) && file.path !== undefined ? file.path : pathOfUri(file.uri);

/** A short new document is a paste, in which each line keeps its own writer. */
const originOfUnsaved = (uri: string, text: string): TextOrigin =>
  uri.startsWith('untitled:') && text.length <= HEAD_BYTES ? 'paste' : 'file';
