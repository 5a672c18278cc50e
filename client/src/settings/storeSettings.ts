// Stores entries of our settings by editing the file's text. VS Code's `update` would delete the comments around them.
import { t } from '#translate';
import * as vscode from 'vscode';
import { locateSettings } from './locateSettings.ts';
import { type EntryValues, withEntries } from './settingsText.ts';

/** Some entries of one setting, in the user's or the workspace's settings. */
export interface Entries {
  readonly name: string;
  readonly isGlobal: boolean;
  readonly values: EntryValues;
}

/** Restores the file's text. If that has changed again, it reverts only the entries. */
export type Undo = () => Promise<void>;

/** Returns the entries that one settings file has for a setting. */
export function storedEntries(name: string, isGlobal: boolean): EntryValues | undefined {
  const stored = vscode.workspace.getConfiguration('logLens').inspect<EntryValues>(name);
  return isGlobal ? stored?.globalValue : stored?.workspaceValue;
}

/** Writes some entries, and waits until they apply. Rejects with a message for the user, as its undo does. */
export async function storeEntries(change: Entries): Promise<Undo> {
  const stored = storedEntries(change.name, change.isGlobal);
  const values = Object.fromEntries(Object.keys(change.values).map((key) => [key, stored?.[key]]));
  const reversal = { ...change, values };
  const { file, section } = await locateSettings(change.name, change.isGlobal, stored !== undefined);
  const edit = (text: string | undefined, entries: Entries): string =>
    withEntries(text ?? '', section, `logLens.${entries.name}`, entries.values) ?? refuseInvalid(file);
  const folder = vscode.Uri.joinPath(file, '..');
  const hadFolder = await exists(folder);
  const before = await read(file);
  const after = edit(before, change);
  await write(file, after, change.isGlobal);
  return async () => {
    const now = await read(file);
    if (now !== after) return write(file, edit(now, reversal), change.isGlobal);
    await write(file, before ?? '', change.isGlobal);
    if (before === undefined) await vscode.workspace.fs.delete(file);
    // Without `recursive`, a folder with any file in it stays.
    if (!hadFolder) await Promise.allSettled([vscode.workspace.fs.delete(folder)]);
  };
}

const nameOf = (file: vscode.Uri): string => vscode.workspace.asRelativePath(file);

function refuseInvalid(file: vscode.Uri): never {
  throw new Error(t('{0} is not valid JSON in UTF-8. Correct it, and try again.', nameOf(file)));
}

const isMissing = (error: unknown): boolean =>
  error instanceof vscode.FileSystemError && error.code === 'FileNotFound';

const exists = async (uri: vscode.Uri): Promise<boolean> =>
  vscode.workspace.fs.stat(uri).then(
    () => true,
    (error: unknown) => !isMissing(error),
  );

/** Returns a text that encodes to the same bytes again. Undefined if there is no such file. */
async function read(file: vscode.Uri): Promise<string | undefined> {
  if (vscode.workspace.textDocuments.some(({ isDirty, uri }) => isDirty && uri.path === file.path))
    throw new Error(t('The settings have unsaved changes. Save them, and try again.'));
  if (!(await exists(file))) return undefined;
  const bytes = Buffer.from(await vscode.workspace.fs.readFile(file));
  const text = bytes.toString();
  return bytes.equals(Buffer.from(text)) ? text : refuseInvalid(file);
}

/** Writes the file itself, because an editor would open a tab, and format the text on saving. */
async function write(file: vscode.Uri, text: string, isGlobal: boolean): Promise<void> {
  try {
    await vscode.workspace.fs.writeFile(file, Buffer.from(text));
  } catch (error) {
    throw new Error(t('Cannot write {0}. Check its permissions.', nameOf(file)), { cause: error });
  }
  // Not every file is watched. Removing a setting that does not exist changes no text, and makes VS Code read it.
  await vscode.workspace.getConfiguration('logLens').update('noSuchSetting', undefined, isGlobal);
}
