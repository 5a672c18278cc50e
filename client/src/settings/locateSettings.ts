import { t } from '#translate';
import * as vscode from 'vscode';

export interface SettingsLocation {
  readonly file: vscode.Uri;
  /** The keys that lead to the settings within the file. */
  readonly section: readonly string[];
}

/** Locates the user's or the workspace's settings. `isStored` means that they already have the setting. */
export async function locateSettings(
  name: string,
  isGlobal: boolean,
  isStored: boolean,
): Promise<SettingsLocation> {
  const { workspaceFile, workspaceFolders: [folder] = [] } = vscode.workspace;
  if (!isGlobal && workspaceFile?.scheme === 'untitled')
    return {
      file: (await showBriefly('workbench.action.openWorkspaceSettingsFile')).uri,
      section: ['settings'],
    };
  if (!isGlobal && workspaceFile) return { file: workspaceFile, section: ['settings'] };
  if (!isGlobal && folder)
    return { file: vscode.Uri.joinPath(folder.uri, '.vscode', 'settings.json'), section: [] };
  const file = userFiles.get(name) ?? (await locateUserSettings(name, isStored));
  userFiles.set(name, file);
  return { file, section: [] };
}

/** The user's files, by the setting that they have. */
const userFiles = new Map<string, vscode.Uri>();

/** Locates the local settings of the user, unless only those of the remote machine have the setting. */
async function locateUserSettings(name: string, isStored: boolean): Promise<vscode.Uri> {
  const local = await showBriefly('workbench.action.openSettingsJson');
  const isRemote = isStored && vscode.env.remoteName !== undefined && !local.text.includes(`${name}"`);
  return isRemote ? (await showBriefly('workbench.action.openRemoteSettingsFile')).uri : local.uri;
}

/** No API locates these settings. So the command that shows them is run, and its tab is closed again. */
async function showBriefly(command: string): Promise<{ uri: vscode.Uri; text: string }> {
  const { tabGroups } = vscode.window;
  const earlier = tabGroups.all.flatMap(({ tabs }) => tabs);
  await vscode.commands.executeCommand(command);
  const tab = tabGroups.activeTabGroup.activeTab;
  // Any other active tab must not be edited.
  if (!(tab?.input instanceof vscode.TabInputText) || !SETTINGS_NAME.test(tab.input.uri.path))
    throw new Error(t('The settings file was not found. Open a folder, and try again.'));
  const { uri } = tab.input;
  const text =
    vscode.workspace.textDocuments.find((document) => document.uri.path === uri.path)?.getText() ?? '';
  if (!earlier.includes(tab)) await tabGroups.close(tab);
  return { uri, text };
}

const SETTINGS_NAME = /(?:\/(?:settings|workspace)\.json|\.code-workspace)$/;
