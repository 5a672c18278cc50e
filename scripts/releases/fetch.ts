// Chooses the releases to check, and fetches their jars.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resolveJars } from '../maven.mjs';

const FIRST_LINE = '3.4';

export const fetchJar = (version: string): string =>
  resolveJars([`org.apache.zookeeper:zookeeper:${version}`], { exclude: ['*:*'] })[0] ?? '';

/** Lists the published versions. A range makes Maven store that list beside the folders of the jars. */
export function listVersions(): string[] {
  const folder = join(fetchJar('[3.9.0,3.9.1)'), '..', '..');
  return readdirSync(folder)
    .filter((name) => /^maven-metadata.*\.xml$/.test(name))
    .flatMap(
      (name) =>
        readFileSync(join(folder, name), 'utf8').match(/(?<=<version>)[\d.]+(?:-alpha|-beta)?(?=<)/g) ?? [],
    );
}

export const inOrder = (versions: readonly string[]): string[] =>
  [...new Set(versions)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** Lists the release lines that are supported, such as `3.10`. */
function linesOf(versions: readonly string[]): string[] {
  const lines = inOrder([FIRST_LINE, ...versions.map((version) => version.split('.', 2).join('.'))]);
  return lines.slice(lines.indexOf(FIRST_LINE));
}

/** Chooses the first and the newest available release of each line. Throws if a line has none. */
export const chooseReleases = (
  versions: readonly string[],
  isAvailable: (version: string) => boolean,
): string[] =>
  linesOf(versions).flatMap((line) => {
    const own = inOrder(versions).filter((version) => version.startsWith(`${line}.`));
    const first = own.find(isAvailable);
    if (first === undefined) throw new Error(`No release of ${line} is available.`);
    return [first, own.findLast(isAvailable) ?? first];
  });
