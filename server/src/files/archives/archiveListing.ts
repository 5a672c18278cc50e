import { t } from '#translate';
import type { OnSkipped, SkipReason } from '../../decoders/unpack/archiveFormat.ts';
import { Damaged, LimitReached } from '../../decoders/unpack/limits.ts';
import { cached } from '../../log/cached.ts';
import { truncated } from '../../protocol/truncated.ts';
import { MANIFEST_NAME } from '../../zookeeper/collection.ts';
import { isMacMetadata } from '../discover.ts';
import type { RunOnce } from '../runOnce.ts';
import type { Content } from './content.ts';
import { limitText } from './unpackedStore.ts';

/** The files in an archive or compressed file. */
export interface ArchiveListing {
  /** By relative path, with `/` between folders and without `.` or `..`. */
  readonly files: Pick<ReadonlyMap<string, Content>, 'size' | 'keys' | 'get'>;
  /** True for a single compressed file, false for an archive. */
  readonly isSingle: boolean;
  /** Notes on skipped entries, for display after the file name. */
  readonly notes: readonly string[];
  /** The one of `notes` that says why the listing ended early. */
  readonly problem?: string | undefined;
  /** Present if the listing stops at the captures and tcpmon data. Lists the whole archive. */
  readonly whole?: RunOnce<ArchiveListing>;
}

type ListingOmission = SkipReason | 'name';

/** Describes skipped entries: `skipped 2 links (a.log, …)`. */
function omittedText(reason: ListingOmission, count: number, first: string): string {
  const name = truncated(first, MAX_SHOWN_LENGTH);
  const isOne = count === 1;
  if (reason === 'link')
    return isOne ? t('skipped 1 link ({0})', name) : t('skipped {0} links ({1}, …)', count, name);
  const files = isOne ? t('1 file ({0})', name) : t('{0} files ({1}, …)', count, name);
  switch (reason) {
    case 'device':
      return isOne
        ? t('skipped {0} that is not a regular file', files)
        : t('skipped {0} that are not regular files', files);
    case 'encrypted':
      return isOne ? t('skipped {0} that is encrypted', files) : t('skipped {0} that are encrypted', files);
    case 'method':
      return isOne
        ? t('skipped {0} that uses an unsupported compression method', files)
        : t('skipped {0} that use an unsupported compression method', files);
    case 'overlap':
      return isOne
        ? t('skipped {0} that overlaps other entries, as in a zip bomb', files)
        : t('skipped {0} that overlap other entries, as in a zip bomb', files);
    case 'name':
      return isOne
        ? t('skipped {0} whose path is invalid or points outside the archive', files)
        : t('skipped {0} whose paths are invalid or point outside the archive', files);
  }
}

/** Collects the files of an archive, and the entries that are skipped. Of a file, only its location is kept. */
export class ListingBuilder<Location extends object> {
  readonly #files: Map<string, Location>;
  readonly #omitted = new Map<ListingOmission, { count: number; readonly first: string }>();
  readonly #repeated = new Set<string>();
  #problem: string | undefined;

  readonly skip: OnSkipped = (reason, name) => this.#omit(reason, name);

  /** `files` are those of an earlier listing. */
  constructor(files = new Map<string, Location>()) {
    this.#files = files;
  }

  /** The files by path. Undefined if anything was skipped or damaged. */
  get flawlessFiles(): Map<string, Location> | undefined {
    const isFlawless = this.#problem === undefined && this.#omitted.size + this.#repeated.size === 0;
    return isFlawless ? this.#files : undefined;
  }

  async addAll<Entry extends { readonly name: string }>(
    entries: AsyncIterable<Entry>,
    problem: string | undefined,
    locate: (entry: Entry) => Location,
  ): Promise<void> {
    this.#problem = problem;
    try {
      for await (const entry of entries) {
        const path = safePath(entry.name);
        if (path === undefined) {
          this.#omit('name', entry.name);
          continue;
        }
        if (isMacMetadata(path)) continue;
        if (this.#files.has(path) && !isManifest(path)) this.#repeated.add(path);
        this.#files.set(path, locate(entry));
      }
    } catch (error) {
      if (!(error instanceof Damaged || error instanceof LimitReached)) throw error;
      this.#problem ??= error instanceof LimitReached ? limitText(error) : error.message;
    }
  }

  build(open: (location: Location) => Content): ArchiveListing {
    const [repeated] = this.#repeated;
    const notes = [
      ...(this.#problem === undefined ? [] : [this.#problem]),
      ...[...this.#omitted].map(([reason, { count, first }]) => omittedText(reason, count, first)),
      ...(repeated === undefined
        ? []
        : [repeatedText(this.#repeated.size, truncated(repeated, MAX_SHOWN_LENGTH))]),
    ];
    const contentAt = cached(open);
    const get = (path: string): Content | undefined => {
      const location = this.#files.get(path);
      return location && contentAt(location);
    };
    const files = { size: this.#files.size, keys: () => this.#files.keys(), get };
    return { files, isSingle: false, notes, problem: this.#problem };
  }

  #omit(reason: ListingOmission, name: string): void {
    const omitted = this.#omitted.get(reason);
    if (omitted) omitted.count++;
    else this.#omitted.set(reason, { count: 1, first: name });
  }
}

/** `log-lens collect` writes the start of its manifest before the bulky files, and all of it at the end. */
const isManifest = (path: string): boolean => path.endsWith(`/${MANIFEST_NAME}`);

const repeatedText = (count: number, name: string): string =>
  count === 1
    ? t('1 file name ({0}) occurs more than once in the archive, so the last copy is used', name)
    : t(
        '{0} file names ({1}) occur more than once in the archive, so the last copy of each is used',
        count,
        name,
      );

const MAX_SHOWN_LENGTH = 80;

const MAX_NAME_LENGTH = 4_096;
const MAX_FOLDERS = 64;
const PLAIN_PATH = /^\w[\w.-]*(?:\/\w[\w.-]*){0,32}$/;

/** Makes a path in an archive relative to its root. Undefined if it leads outside. */
function safePath(name: string): string | undefined {
  if (name.length > MAX_NAME_LENGTH) return undefined;
  if (PLAIN_PATH.test(name)) return name;
  const parts = name
    .replace(/^[A-Za-z]:(?=[\\/])/, '')
    .split('/')
    .filter((part) => part !== '' && part !== '.');
  if (parts.length === 0 || parts.length > MAX_FOLDERS) return undefined;
  return parts.includes('..') || name.includes('\0') ? undefined : parts.join('/');
}
