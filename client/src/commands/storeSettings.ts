// Writes single entries of our settings. VS Code's `update` rewrites a whole object, without the comments in it.
import { t } from '#translate';
import * as vscode from 'vscode';
import { requests, type SettingsEdit } from '#protocol';
import type { ServerProcess } from '../connection/languageClient.ts';

/** Some entries of one setting, in the user's or the workspace's settings. A value of undefined removes its key. */
export interface Entries {
  readonly name: string;
  readonly isGlobal: boolean;
  readonly values: Readonly<Record<string, unknown>>;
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

export async function storeEntries(server: ServerProcess, change: Entries): Promise<void> {
  const { name, isGlobal, values } = change;
  const stored = storedEntries(name, isGlobal);
  const file = stored && (isGlobal ? await locateUserSettings(name) : workspaceSettings());
  if (file && (await editIfCommented(server, file, change))) return;
  const kept = Object.entries(stored ?? {}).filter(([key]) => !(key in values));
  const entries = [...kept, ...Object.entries(values).filter(([, value]) => value !== undefined)];
  const value = entries.length > 0 ? Object.fromEntries(entries) : undefined;
  await vscode.workspace.getConfiguration('logLens').update(name, value, isGlobal);
}

/** Lets the engine write the file, because an edit would open a tab, and format the file on saving. */
async function editIfCommented(
  server: ServerProcess,
  file: vscode.Uri,
  { name, values }: Entries,
): Promise<boolean> {
  if (vscode.workspace.textDocuments.some(({ isDirty, uri }) => isDirty && uri.path === file.path))
    throw new Error(t('The settings have unsaved changes. Save them, and try again.'));
  const edit: SettingsEdit = {
    uri: file.toString(),
    path: [...(file.path.endsWith('.code-workspace') ? ['settings'] : []), `logLens.${name}`],
    entries: Object.entries(values).map(([key, value]) => ({ key, value })),
  };
  const applied = nextChange();
  const isEdited = await (
    await server.client()
  )
    .sendRequest<boolean>(requests.editSetting, edit)
    .catch(() => {
      throw new Error(t('Cannot write {0}. Check its permissions.', vscode.workspace.asRelativePath(file)));
    });
  if (isEdited) await applied;
  return isEdited;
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

function workspaceSettings(): vscode.Uri | undefined {
  const { workspaceFile, workspaceFolders: [folder] = [] } = vscode.workspace;
  return workspaceFile ?? (folder && vscode.Uri.joinPath(folder.uri, '.vscode', 'settings.json'));
}

/** The files on the engine's machine, by the setting that they have. */
const userFiles = new Map<string, vscode.Uri>();

/** Locates the user's settings that have a setting: the local ones, or else those of the remote machine. */
async function locateUserSettings(name: string): Promise<vscode.Uri | undefined> {
  if (userFiles.has(name)) return userFiles.get(name);
  const isRemote = vscode.env.remoteName !== undefined;
  const key = `"logLens.${name}"`;
  const local = await showBriefly('workbench.action.openSettingsJson');
  const setting = local?.text.split(key)[1]?.split('}')[0];
  const file =
    isRemote && setting === undefined ? await showBriefly('workbench.action.openRemoteSettingsFile') : local;
  if (!file) return undefined;
  if (isRemote && file.uri.scheme !== 'file') {
    // The engine cannot reach the desktop's file.
    if (!/\s\/[/*]/.test(setting ?? '')) return undefined;
    throw new Error(t('{0} has comments in your user settings. Edit it there, or open a folder first.', key));
  }
  userFiles.set(name, file.uri.with({ scheme: 'file' }));
  return userFiles.get(name);
}

/** No API locates the user's settings. So the command that shows them is run, and its tab is closed again. */
async function showBriefly(command: string): Promise<{ uri: vscode.Uri; text: string } | undefined> {
  const { tabGroups } = vscode.window;
  const earlier = tabGroups.all.flatMap(({ tabs }) => tabs);
  await vscode.commands.executeCommand(command);
  const tab = tabGroups.activeTabGroup.activeTab;
  if (!(tab?.input instanceof vscode.TabInputText)) return undefined;
  const { uri } = tab.input;
  const text =
    vscode.workspace.textDocuments.find((document) => document.uri.path === uri.path)?.getText() ?? '';
  if (!earlier.includes(tab)) await tabGroups.close(tab);
  return { uri, text };
}
