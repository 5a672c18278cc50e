import { access, chmod, constants, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';

/**
 * Writes a file so that a failure, such as a full disk, leaves the existing one intact. Rejects with an
 * I/O error.
 */
export async function replaceFile(path: string, text: string): Promise<void> {
  const target = await realpath(path).catch(() => path);
  const existing = await stat(target).catch(() => undefined);
  // A pipe or a device cannot be replaced.
  if (existing && !existing.isFile()) return writeFile(target, text);
  if (existing) await access(target, constants.W_OK);
  const tempFile = `${target}.${process.pid}.tmp`;
  try {
    await writeFile(tempFile, text, { flag: 'wx', mode: existing?.mode });
    if (existing) await chmod(tempFile, existing.mode);
    await rename(tempFile, target);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // The file may be writable in a read-only folder, or be bind-mounted into a container.
    const canWriteInPlace = existing && (code === 'EACCES' || code === 'EBUSY');
    if (code !== 'EEXIST') await rm(tempFile, { force: true }).catch(() => undefined);
    if (!canWriteInPlace) throw error;
    await writeFile(target, text);
  }
}
