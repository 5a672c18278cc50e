import type { LogCatalogue } from '../files/catalogue.ts';
import { discoverNearby, type Discovery, isNote, type Listings } from '../files/discover.ts';
import { localPath } from '../files/fileUris.ts';
import { isLog, type LogFile, orGenericLog, type Unusable } from '../files/logFile.ts';
import { fileOf } from '../files/partAt.ts';
import { BUNDLE_EXTENSION } from '../protocol/documentUris.ts';

/** An archive of several files. Like a folder, it is complete without the files next to it. */
const COLLECTION = /\.(?:zip|7z|rar|tar(?:\.\w+)?|tgz|tzst|txz|tbz2?)$/i;

/**
 * Finds the files next to the logs among `uris`, which are open outside the workspace folders. `examined` are
 * the files that are now opened, including `target`, so that the caller need not examine them again.
 */
export async function findNeighbours(
  uris: readonly string[],
  target: LogFile | undefined,
  catalogue: LogCatalogue,
  listings: Listings,
): Promise<{ neighbours: Discovery; examined: (LogFile | Unusable)[] }> {
  const compressed = uris.filter((uri) => BUNDLE_EXTENSION.test(uri) && !COLLECTION.test(uri));
  const others = uris.filter((uri) => uri !== target?.uri && !compressed.includes(uri));
  const examined = [
    ...(target ? [target] : []),
    ...(await Promise.all(others.map((uri) => catalogue.find(uri)))),
  ];
  const logs = examined
    .filter((file) => uris.includes(file.uri) && hasNeighbours(file))
    .map(({ uri }) => uri);
  const paths = [...logs, ...compressed].flatMap((uri) => localPath(uri) ?? []);
  return { neighbours: await discoverNearby(paths, listings), examined };
}

/** Whether a file brings in its folder. Notes and reports only quote logs, and may lie beside another incident's. */
const hasNeighbours = (file: LogFile | Unusable): boolean =>
  !isNote(file.uri) && (isLog(orGenericLog(file)) || file.convertedUri !== undefined);

/** How many logs from the same folder an answer can use before the scan of all files has ended. */
const MAX_SIBLINGS = 100;

/** Returns the first of these URIs that are in the same folder as a log, excluding the log itself. */
export function siblingsOf(log: LogFile, uris: readonly string[]): string[] {
  const target = fileOf(log.uri);
  const folder = target.slice(0, target.lastIndexOf('/') + 1);
  return uris.filter((uri) => uri.startsWith(folder) && uri !== target).slice(0, MAX_SIBLINGS);
}
