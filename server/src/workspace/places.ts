// Short names for files in archives, and the files that such a name stands for.
import { cachedByText } from '../log/cached.ts';
import type { Snapshot } from './snapshot.ts';

/** These folders are on every host, and so name none. */
const SYSTEM_FOLDER = /^(?:var|logs?|opt|etc|tmp|home|usr|data|root|srv|zookeeper)$/;

const segmentsOf = (path: string): string[] => path.split(/!?[\\/]/);

const fileNameOf = (path: string): string | undefined => segmentsOf(path).at(-1);

/** Maps the name of each file of a snapshot to its URI. */
export const filesByName = ({ logs, otherLogs, nonLogFiles, nameOf }: Snapshot): Map<string, string> =>
  new Map([...nonLogFiles, ...otherLogs, ...logs].map(({ uri }) => [nameOf(uri), uri]));

/** Whether a path ends in the file of a name, and has the name's folders in their order. */
export function isNamedBy(path: string, name: string): boolean {
  const wanted = segmentsOf(name);
  if (fileNameOf(path) !== wanted.at(-1)) return false;
  let found = 0;
  for (const segment of segmentsOf(path)) if (segment === wanted[found]) found++;
  return found === wanted.length;
}

/**
 * Creates a function that shortens the path of a file in an archive to its host's folder and its name, if no
 * other of `paths` has these. A plain file keeps its path, because people click on it.
 */
export function pathShortener(paths: readonly string[]): (path: string) => string {
  const byFileName = Map.groupBy(paths, fileNameOf);
  const isCommon = cachedByText((folder) => paths.every((path) => segmentsOf(path).includes(folder)));
  return cachedByText((path) => {
    const [, inside] = /!\/(.*\/)/.exec(path) ?? [];
    const folders = inside?.split('/').filter((folder) => folder !== '' && !folder.endsWith('!')) ?? [];
    const host = folders.find((folder) => !isCommon(folder)) ?? folders[0];
    if (host === undefined || SYSTEM_FOLDER.test(host)) return path;
    const short = `${host}/${fileNameOf(path)}`;
    const named = byFileName.get(fileNameOf(path))?.filter((other) => isNamedBy(other, short)) ?? [];
    return named.length === 1 && named[0] === path ? short : path;
  });
}

/** Creates a function that names a file of a snapshot as briefly as `--at` accepts it. */
export function shortNamesOf(snapshot: Snapshot): (uri: string) => string {
  const shorten = pathShortener([...filesByName(snapshot).keys()]);
  return (uri) => shorten(snapshot.nameOf(uri));
}
