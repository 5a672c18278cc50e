import * as vscode from 'vscode';

/**
 * Opens a folder in a new window, or in this one. Desktop VS Code gives a new window no extension that is being
 * developed, as under `npm start`, so there it is always this one.
 */
export async function openFolder(
  { extensionMode }: Pick<vscode.ExtensionContext, 'extensionMode'>,
  folder: vscode.Uri,
  wantsNewWindow: boolean,
): Promise<void> {
  const isDeveloped = extensionMode === vscode.ExtensionMode.Development;
  const forceNewWindow = wantsNewWindow && !(isDeveloped && vscode.env.uiKind === vscode.UIKind.Desktop);
  const options = { forceNewWindow, forceReuseWindow: !forceNewWindow };
  await vscode.commands.executeCommand('vscode.openFolder', folder, options);
}
