import nodePath, { dirname, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fileOf } from '../files/partAt.ts';
import { nameOfText, parseBundleUri } from '../protocol/documentUris.ts';

/** Names files by their path relative to the common ancestor of all readable folders. */
export class FileNames {
  /** Absolute path of that folder. */
  readonly base: string;

  /** `folders` are `file:` uris; without any, names are absolute. */
  constructor(folders: readonly string[]) {
    const paths = folders.filter((uri) => uri.startsWith('file:')).map((uri) => fileURLToPath(uri));
    this.base = paths.reduce(commonAncestor, paths[0] ?? sep);
  }

  /** Returns a name such as `zk-8/zookeeper.log`, or `node8.tar.gz!/zookeeper.log` within an archive. */
  readonly nameOf = (uri: string): string => {
    const inside = parseBundleUri(uri);
    if (inside) return [this.nameOf(inside.file), ...inside.inside].join('!/');
    if (!uri.startsWith('file:')) return nameOfText(uri) ?? fileOf(uri).replace(/^untitled:/, '');
    const path = fileURLToPath(fileOf(uri));
    const relativePath = relative(this.base, path);
    return relativePath.startsWith('..') || relativePath === '' || this.base === sep ? path : relativePath;
  };

  /** Whether an entered path, absolute or relative to the base, refers to a URI. Does not access the disk. */
  isNamed(uri: string, enteredPath: string): boolean {
    const name = this.nameOf(uri);
    return name === enteredPath || isSamePath(this.base, name, enteredPath);
  }
}

/**
 * Whether two paths, absolute or relative to `base`, name the same file. Windows ignores case, and VS Code
 * writes drive letters in lower case.
 */
export const isSamePath = (base: string, a: string, b: string, path = nodePath): boolean =>
  path.relative(path.resolve(base, a), path.resolve(base, b)) === '';

/** The innermost folder that holds both paths. */
function commonAncestor(a: string, b: string): string {
  let folder = a;
  while (folder !== b && !b.startsWith(folder.endsWith(sep) ? folder : folder + sep)) {
    const parent = dirname(folder);
    if (parent === folder) break;
    folder = parent;
  }
  return folder;
}
