import { discover, type Discovery, type Listings } from '../files/discover.ts';
import { localPath } from '../files/fileUris.ts';

/**
 * Returns a function that walks the folders in their current state. A walk that is already running may have missed
 * a new file, so callers wait for the next one and share it. Because it is shared, it cannot be cancelled.
 */
export function sharedWalks(walkNow: () => Promise<Discovery>): () => Promise<Discovery> {
  let running: Promise<unknown> = Promise.resolve();
  let next: Promise<Discovery> | undefined;
  return () =>
    (next ??= running.then(() => {
      next = undefined;
      const walk = walkNow();
      running = walk.catch(() => undefined);
      return walk;
    }));
}

/** Walks several folders. `onCount` gets the number of files found in one so far, and may throw to stop. */
export async function discoverAll(
  folders: readonly string[],
  listings: Listings,
  onCount: (files: number) => void,
): Promise<Discovery> {
  const paths = folders.flatMap((uri) => localPath(uri) ?? []);
  const discoveries = await Promise.all(paths.map((path) => discover(path, undefined, listings, onCount)));
  return {
    uris: discoveries.flatMap(({ uris }) => uris),
    isTruncated: discoveries.some(({ isTruncated }) => isTruncated),
    archives: discoveries.flatMap(({ archives }) => archives),
    notes: discoveries.flatMap(({ notes }) => notes),
    deniedFolders: discoveries.flatMap(({ deniedFolders }) => deniedFolders),
    links: discoveries.flatMap(({ links }) => links),
    folders: discoveries.flatMap(({ folders = [] }) => folders),
  };
}
