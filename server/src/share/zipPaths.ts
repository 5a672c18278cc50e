// Gives each file its path in the zip. An archive becomes a folder, so that nothing is packed twice.
import { isAbsolute } from 'node:path';
import { BUNDLE_MARK, ownerOf, withoutArchiveExtension } from '../files/archives/bundleName.ts';
import { isGeneric } from '../files/genericFolder.ts';

/**
 * Returns the names along each path, below the folder that has them all. That folder stays only if it is named after
 * a host, because the folders above the logs are the sender's own.
 */
export function relativeNames(paths: readonly string[], isHost: (name: string) => boolean): string[][] {
  // A text that is in no file has only a name.
  const all = paths.filter((path) => isAbsolute(path)).map(namesAlong);
  const [first = []] = all;
  const differsAt = first.findIndex((name, at) =>
    all.some((names) => names[at] !== name || at === names.length - 1),
  );
  const common = first.slice(0, Math.max(0, differsAt));
  const owner = common.findLastIndex((name) => !isGeneric(name));
  const depth = isHost(common[owner] ?? '') ? owner : common.length;
  return paths.map((path) => namesAlong(path).slice(isAbsolute(path) ? depth : 0));
}

function namesAlong(path: string): string[] {
  // Windows could not extract a name with one of these characters.
  const names = path
    .replaceAll(/[:*?"<>|]/g, '_')
    .split(/[\\/]/)
    .filter(Boolean);
  return names.flatMap((name, at) => {
    if (!name.endsWith(BUNDLE_MARK)) return name;
    const folder = ownerOf(name) || withoutArchiveExtension(name.slice(0, -BUNDLE_MARK.length));
    // Most archives have one folder, with their own name.
    return folder === names[at + 1] ? [] : folder;
  });
}

/** Returns a function that makes a path unique. The number that it adds reads as a rotation. */
export function uniquePaths(): (path: string) => string {
  const taken = new Set<string>();
  return (wanted) => {
    let path = wanted;
    for (let number = 1; taken.has(path.toLowerCase()); number++)
      path = /\.pcap\d*$/.test(wanted)
        ? wanted.replace(/(?=\.pcap\d*$)/, `-${String(number).padStart(4, '0')}`)
        : `${wanted}.${number}`;
    taken.add(path.toLowerCase());
    return path;
  };
}
