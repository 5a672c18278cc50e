import { localPath } from '../files/fileUris.ts';
import type { LogFile, Unusable } from '../files/logFile.ts';
import { fileOf } from '../files/partAt.ts';
import { areSame } from '../log/cached.ts';
import { fingerprintOf } from '../reading/source/quickFileCalls.ts';
import { notedVersion } from './notedChanges.ts';
import type { ScannedFiles } from './scannedFiles.ts';

/** The notes of a snapshot. They are replaced as the user types, so nothing that is cached may depend on them. */
export class NotesState {
  uris: readonly string[];
  unusedExcerpts: readonly LogFile[];
  readonly #files: Map<string, LogFile | Unusable>;

  constructor({ logs, notes = [], unrelated = [] }: ScannedFiles, unusedExcerpts: readonly LogFile[]) {
    const quoting = logs.filter(({ quoted, parts }) => quoted && parts);
    // Notes whose excerpts are analysed belong to the investigation, wherever they are.
    const analysed = unusedExcerpts.length === 0 ? quoting : [];
    const uris = new Set([...notes, ...analysed.map(({ uri }) => uri)]);
    // The noted version is cached by the list, so a complete list is not copied.
    this.uris = areSame([...uris], notes) ? notes : [...uris];
    this.unusedExcerpts = unusedExcerpts;
    this.#files = new Map([...quoting, ...unrelated].map((file) => [file.uri, file]));
  }

  /** Returns a file, or a log that it quotes. */
  find(uri: string): LogFile | Unusable | undefined {
    const file = this.#files.get(uri) ?? this.#files.get(fileOf(uri));
    if (!file || file.uri === uri) return file;
    return 'parts' in file ? file.parts.find((part) => part.uri === uri) : undefined;
  }

  /** Takes over a newer state. Files that it lacks can still be found, by requests that are running. */
  update(newer: NotesState): void {
    this.uris = newer.uris;
    this.unusedExcerpts = newer.unusedExcerpts;
    for (const [uri, file] of newer.#files) this.#files.set(uri, file);
  }
}

/** Notes with the ZooKeeper version in them, on which cached advice depends. */
export interface SavedNotes {
  readonly uris: readonly string[];
  readonly fingerprint: string;
  readonly version: string | undefined;
}

/** With more Markdown files than this, none is read in advance, and saving an open one counts as a new version. */
const MAX_WATCHED = 100;

/** Reads notes from the disk, unless they are unchanged. Never rejects. */
export async function readSavedNotes(
  uris: readonly string[],
  tabs: readonly string[],
  previous: SavedNotes | undefined,
): Promise<SavedNotes> {
  const areMany = uris.length > MAX_WATCHED;
  const watched = areMany ? tabs.filter((tab) => uris.includes(tab)) : uris;
  const states = await Promise.all(watched.map((uri) => fingerprintOf(localPath(uri) ?? '').catch(() => '')));
  const fingerprint = [...uris, ...states].join('\n');
  if (fingerprint === previous?.fingerprint) return previous;
  return { uris, fingerprint, version: areMany ? fingerprint : JSON.stringify(await notedVersion(uris)) };
}
