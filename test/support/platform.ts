import { lstatSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';

export const IS_WINDOWS = process.platform === 'win32';

/** Writes the paths in a text with slashes, as expected values have them. Only Windows needs that. */
export const withSlashes = (text: string): string => text.replaceAll(sep, '/');

/** Like `relative` of `node:path`, with slashes on every system. */
export const relativePath = (from: string, to: string): string => withSlashes(relative(from, to));

/** Lists the files and folders under a folder, as relative paths with slashes. */
export const pathsUnder = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(withSlashes);

/** Whether a file can have this name. */
export const isValidFileName = (name: string): boolean =>
  name !== '' && !(IS_WINDOWS ? /[\p{Cc}<>:"/\\|?*]|[. ]$/u : /[/\0]/).test(name);

/** Deletes a temporary folder. Windows may keep the empty folders of files that are still open. */
export function removeFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch (error) {
    if (!IS_WINDOWS) throw error;
  }
}

// Options for tests that need what Windows may lack. They never skip a test on another system.

export const NEEDS_SHELL = { skip: IS_WINDOWS && 'needs a POSIX shell' };
export const NEEDS_PERMISSIONS = { skip: IS_WINDOWS && 'needs POSIX permissions' };
export const NEEDS_UNLINK = { skip: IS_WINDOWS && 'deletes or replaces a file that is open' };
export const NEEDS_LINKS = { skip: IS_WINDOWS && !canCreateLinks() && 'needs the right to create links' };

function canCreateLinks(): boolean {
  const link = join(tmpdir(), `log-lens-link-${process.pid}`);
  try {
    symlinkSync(process.execPath, link);
    return lstatSync(link).isSymbolicLink();
  } catch {
    return false;
  } finally {
    rmSync(link, { force: true });
  }
}
