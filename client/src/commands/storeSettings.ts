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
  const document = stored && (await (isGlobal ? openUserSettings(name) : openWorkspaceSettings()));
  if (document && hasCommentsIn(document.getText(), path)) return editEntries(document, path, values);
  const kept = Object.entries(stored ?? {}).filter(([key]) => !(key in values));
  const entries = [...kept, ...Object.entries(values).filter(([, value]) => value !== undefined)];
  const value = entries.length > 0 ? Object.fromEntries(entries) : undefined;
  await vscode.workspace.getConfiguration('logLens').update(name, value, isGlobal);
}

async function editEntries(
  document: vscode.TextDocument,
  path: readonly string[],
  values: Entries['values'],
): Promise<void> {
  if (document.isDirty) throw new Error(t('The settings have unsaved changes. Save them, and try again.'));
  const before = document.getText();
  const after = Object.entries(values).reduce(
    (text, [key, value]) => withEntry(text, path, key, value),
    before,
  );
  if (after === before) return;
  const edit = new vscode.WorkspaceEdit();
  edit.replace(document.uri, new vscode.Range(0, 0, document.lineCount, 0), after);
  const applied = nextChange();
  if (!(await vscode.workspace.applyEdit(edit)) || !(await document.save()))
    throw new Error(
      t('Cannot write {0}. Check its permissions.', vscode.workspace.asRelativePath(document.uri)),
    );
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

async function openWorkspaceSettings(): Promise<vscode.TextDocument | undefined> {
  const { workspaceFile, workspaceFolders: [folder] = [] } = vscode.workspace;
  const file = workspaceFile ?? (folder && vscode.Uri.joinPath(folder.uri, '.vscode', 'settings.json'));
  // An untitled workspace has no file that the user wrote.
  return file && file.scheme !== 'untitled' ? vscode.workspace.openTextDocument(file) : undefined;
}

/** Opens the user's settings that have a setting: the local ones, or else those of the remote machine. */
async function openUserSettings(name: string): Promise<vscode.TextDocument | undefined> {
  const local = await openByCommand('workbench.action.openSettingsJson');
  if (!vscode.env.remoteName || local?.getText().includes(`"logLens.${name}"`)) return local;
  return openByCommand('workbench.action.openRemoteSettingsFile');
}

const filesByCommand = new Map<string, vscode.Uri>();

/** No API locates the user's settings. So the command that shows them is run once, and its tab is closed again. */
async function openByCommand(command: string): Promise<vscode.TextDocument | undefined> {
  const { tabGroups } = vscode.window;
  if (!filesByCommand.has(command)) {
    const earlier = tabGroups.all.flatMap(({ tabs }) => tabs);
    await vscode.commands.executeCommand(command);
    const tab = tabGroups.activeTabGroup.activeTab;
    if (!(tab?.input instanceof vscode.TabInputText)) return undefined;
    filesByCommand.set(command, tab.input.uri);
    if (!earlier.includes(tab)) await tabGroups.close(tab);
  }
  const file = filesByCommand.get(command);
  return file && vscode.workspace.openTextDocument(file);
}
