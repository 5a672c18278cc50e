import { type FSWatcher, watch } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { basename } from 'node:path';
import { isRemote } from '../reading/source/remoteMounts.ts';

/** Older Linux systems allow 8,192 watches for each user, and the editor needs some. */
const MAX_FOLDERS = 2_000;

/** Receives the system's events about the entries of some folders. */
export class FolderWatches {
  readonly #watchers = new Map<string, FSWatcher>();
  readonly #onEvent: () => void;

  constructor(onEvent: () => void) {
    this.#onEvent = onEvent;
  }

  has(folder: string): boolean {
    return this.#watchers.has(folder);
  }

  /** Watches these folders instead of the former ones, as far as the system can. The first matter most. */
  set(folders: readonly string[]): void {
    const wanted = new Set([...new Set(folders)].filter(hasEvents).slice(0, MAX_FOLDERS));
    for (const folder of this.#watchers.keys()) if (!wanted.has(folder)) this.#close(folder);
    for (const folder of wanted) if (!this.has(folder)) this.#open(folder);
  }

  #open(folder: string): void {
    const onEvent = (isGone: boolean): void => {
      if (isGone) this.#close(folder);
      this.#onEvent();
    };
    try {
      const watcher = watch(folder, { persistent: false }, (type, name) =>
        onEvent(type === 'rename' && name === basename(folder)),
      );
      this.#watchers.set(
        folder,
        watcher.on('error', () => onEvent(true)),
      );
    } catch {
      // The caller polls a folder that is not watched.
      return;
    }
    // It may have changed since it was read.
    this.#onEvent();
  }

  #close(folder: string): void {
    this.#watchers.get(folder)?.close();
    this.#watchers.delete(folder);
  }
}

/** Windows and macOS may report a write only when the file is closed. Writes of other hosts are never reported. */
const hasEvents = (folder: string): boolean => process.platform === 'linux' && !isRemote(folder);

/** Resolves symbolic links, as in /var/log/containers. A write is reported only in the folder of their target. */
export const linkTargets = async (paths: readonly string[]): Promise<string[]> =>
  (await Promise.all(paths.map((path) => realpath(path).catch(() => [])))).flat();
