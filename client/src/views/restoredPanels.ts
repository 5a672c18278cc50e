// Webview panels that survive a reload. VS Code hands one back only when its tab is first shown.

import * as vscode from 'vscode';

/** Calls `restore` with a panel from before the reload, and the state that its page saved. */
export const onRestore = (
  viewType: string,
  restore: (panel: vscode.WebviewPanel, state: never) => void | Promise<void>,
): vscode.Disposable =>
  vscode.window.registerWebviewPanelSerializer(viewType, {
    deserializeWebviewPanel: (panel, state: never) => Promise.resolve(restore(panel, state)),
  });

/** Creates the only panel of its type, in place of one from before the reload that was not shown yet. */
export function createOnlyPanel(
  ...[viewType, ...rest]: Parameters<typeof vscode.window.createWebviewPanel>
): vscode.WebviewPanel {
  const { tabGroups } = vscode.window;
  // VS Code prefixes the type.
  const isWaiting = ({ input, isActive }: vscode.Tab): boolean =>
    !isActive && input instanceof vscode.TabInputWebview && input.viewType.endsWith(viewType);
  const waiting = tabGroups.all.flatMap(({ tabs }) => tabs).filter(isWaiting);
  if (waiting.length > 0) tabGroups.close(waiting, true).then(undefined, () => undefined);
  return vscode.window.createWebviewPanel(viewType, ...rest);
}
