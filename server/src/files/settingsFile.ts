import { readFile, writeFile } from 'node:fs/promises';
import type { SettingsEdit } from '../protocol/methods.ts';
import { localPath } from './fileUris.ts';
import { hasCommentsIn, withEntry } from './jsonEntries.ts';

const SETTINGS_NAME = /(?:[\\/]settings\.json|\.code-workspace)$/;

/**
 * Changes entries of a setting that has comments, which the editor would drop. Returns false, and writes nothing,
 * if the file has no such setting. Rejects with an I/O error.
 */
export async function editCommentedSetting({ uri, path, entries }: SettingsEdit): Promise<boolean> {
  const file = localPath(uri);
  if (file === undefined || !SETTINGS_NAME.test(file)) return false;
  const text = await readFile(file, 'utf8').catch(() => '');
  if (!hasCommentsIn(text, path)) return false;
  await writeFile(
    file,
    entries.reduce((before, { key, value }) => withEntry(before, path, key, value), text),
  );
  return true;
}
