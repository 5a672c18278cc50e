// Packs a folder into the zip, and saves the list of names beside it. A failure leaves neither.
import { randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { namesPathOf } from '../protocol/share.ts';
import type { TaskControl } from '../reading/yielder.ts';

export interface ZipContent {
  readonly folder: string;
  /** Relative to the folder, with slashes. */
  readonly paths: readonly string[];
}

/** Writes a new file. Rejects with an I/O error or the signal's reason. */
export async function pack(
  file: string,
  { folder, paths }: ZipContent,
  { compress, signal }: TaskControl & { readonly compress: boolean },
): Promise<void> {
  const zip = new ZipFile();
  const output = createWriteStream(file, { flags: 'wx' });
  zip.on('error', (error: Error) => output.destroy(error));
  for (const path of paths) zip.addFile(join(folder, path), path, { compress, mode: 0o100644 });
  zip.end();
  await pipeline(zip.outputStream, output, { signal });
}

/** Replaces any file at `zipPath`. Rejects like {@link pack}. */
export async function writeZip(
  zipPath: string,
  content: ZipContent,
  names: string | undefined,
  { signal }: TaskControl,
): Promise<{ bytes: number; namesPath: string | undefined }> {
  const tempFile = join(dirname(zipPath), `.${basename(zipPath)}.${randomUUID()}.tmp`);
  let namesPath: string | undefined;
  try {
    await pack(tempFile, content, { compress: true, signal });
    const { size } = await stat(tempFile);
    namesPath = names === undefined ? undefined : await saveNames(zipPath, names);
    await rename(tempFile, zipPath);
    return { bytes: size, namesPath };
  } catch (error) {
    for (const path of [tempFile, namesPath ?? []].flat()) await rm(path, { force: true });
    throw error;
  }
}

/** An earlier list belongs to a zip that may have been sent, so it stays. */
async function saveNames(zipPath: string, text: string, number = 1): Promise<string> {
  const path = namesPathOf(zipPath, number);
  try {
    await writeFile(path, text, { flag: 'wx', mode: 0o600 });
    return path;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    return saveNames(zipPath, text, number + 1);
  }
}
