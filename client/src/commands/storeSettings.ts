// Writes single entries of our settings. VS Code's `update` rewrites a whole object, without the comments in it.
import { t } from '#translate';
import * as vscode from 'vscode';
import { hasCommentsIn, withEntry } from './jsonEntries.ts';

/** Some entries of one setting, in the user's or the workspace's settings. A value of undefined removes its key. */
export interface Entries {
  readonly name: string;
  readonly isGlobal: boolean;
  readonly values: Readonly<Record<string, unknown>>;
}

interface SettingsFile {
  readonly uri: vscode.Uri;
  readonly text: string;
}

/** How long VS Code may take to apply saved settings. */
const APPLY_TIMEOUT_MS = 5_000;

/** Returns the entries that one settings file has for a setting. */
export function storedEntries(
  name: string,
  isGlobal: boolean,
): Readonly<Record<string, unknown>> | undefined {
  const stored = vscode.workspace.getConfiguration('logLens').inspect<Record<string, unknown>>(name);
  return isGlobal ? stored?.globalValue : stored?.workspaceValue;
}

export async function storeEntries({ name, isGlobal, values }: Entries): Promise<void> {
  const stored = storedEntries(name, isGlobal);
  const isInWorkspaceFile = !isGlobal && vscode.workspace.workspaceFile !== undefined;
  const path = [...(isInWorkspaceFile ? ['settings'] : []), `logLens.${name}`];
  const file = stored && (await (isGlobal ? readUserSettings(name) : readWorkspaceSettings()));
  if (file && hasCommentsIn(file.text, path)) return editEntries(file, path, values);
  const kept = Object.entries(stored ?? {}).filter(([key]) => !(key in values));
  const entries = [...kept, ...Object.entries(values).filter(([, value]) => value !== undefined)];
  const value = entries.length > 0 ? Object.fromEntries(entries) : undefined;
  await vscode.workspace.getConfiguration('logLens').update(name, value, isGlobal);
}

/** Writes the file itself, because an edit would open a tab, and format the file on saving. */
async function editEntries(
  { uri, text }: SettingsFile,
  path: readonly string[],
  values: Entries['values'],
): Promise<void> {
  if (vscode.workspace.textDocuments.some((document) => document.isDirty && document.uri.path === uri.path))
    throw new Error(t('The settings have unsaved changes. Save them, and try again.'));
  const changed = Object.entries(values).reduce(
    (before, [key, value]) => withEntry(before, path, key, value),
    text,
  );
  if (changed === text) return;
  const applied = nextChange();
  await vscode.workspace.fs.writeFile(uri, Buffer.from(changed)).then(undefined, () => {
    throw new Error(t('Cannot write {0}. Check its permissions.', vscode.workspace.asRelativePath(uri)));
  });
  await applied;
}

function nextChange(): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      listener.dispose();
      clearTimeout(timer);
      resolve();
    };
    const listener = vscode.workspace.onDidChangeConfiguration(end);
    const timer = setTimeout(end, APPLY_TIMEOUT_MS);
  });
}

/** Undefined if it cannot be read, like that of an untitled workspace. */
const read = async (uri: vscode.Uri | undefined): Promise<SettingsFile | undefined> =>
  uri &&
  vscode.workspace.fs.readFile(uri).then(
    (bytes) => ({ uri, text: Buffer.from(bytes).toString() }),
    () => undefined,
  );

function readWorkspaceSettings(): Promise<SettingsFile | undefined> {
  const { workspaceFile, workspaceFolders: [folder] = [] } = vscode.workspace;
  return read(workspaceFile ?? (folder && vscode.Uri.joinPath(folder.uri, '.vscode', 'settings.json')));
}

/** Reads the user's settings that have a setting: the local ones, or else those of the remote machine. */
async function readUserSettings(name: string): Promise<SettingsFile | undefined> {
  const local = await read(await locateBy('workbench.action.openSettingsJson'));
  if (!vscode.env.remoteName || local?.text.includes(`"logLens.${name}"`)) return local;
  return read(await locateBy('workbench.action.openRemoteSettingsFile'));
}

const filesByCommand = new Map<string, vscode.Uri>();

/** No API locates the user's settings. So the command that shows them is run once, and its tab is closed again. */
async function locateBy(command: string): Promise<vscode.Uri | undefined> {
  if (filesByCommand.has(command)) return filesByCommand.get(command);
  const { tabGroups } = vscode.window;
  const earlier = tabGroups.all.flatMap(({ tabs }) => tabs);
  await vscode.commands.executeCommand(command);
  const tab = tabGroups.activeTabGroup.activeTab;
  if (!(tab?.input instanceof vscode.TabInputText)) return undefined;
  filesByCommand.set(command, tab.input.uri);
  if (!earlier.includes(tab)) await tabGroups.close(tab);
  return tab.input.uri;
}
