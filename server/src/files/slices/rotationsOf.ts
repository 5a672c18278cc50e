import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import { mapConcurrently } from '../../reading/promises.ts';
import { pathOfUri, uriOfFile } from '../fileUris.ts';

/** Lists the URIs of the files beside a log that are named like it, the last changed first. Never rejects. */
export async function rotationsOf(uri: string): Promise<string[]> {
  const path = pathOfUri(uri);
  const stem = basename(path, extname(path));
  const names = await readdir(dirname(path)).catch(() => []);
  const others = names.filter((name) => name.startsWith(stem) && name !== basename(path));
  const files = await mapConcurrently(others, 1, async (name) => {
    const other = join(dirname(path), name);
    const stats = await stat(other).catch(() => undefined);
    return { uri: uriOfFile(other), changedMs: stats?.mtimeMs ?? 0 };
  });
  return files.sort((a, b) => b.changedMs - a.changedMs).map((file) => file.uri);
}
