import * as vscode from 'vscode';
import { isHandledLog } from '../connection/languageClient.ts';

/**
 * Has VS Code reload the logs in hidden tabs outside the workspace, which it does only if their folder is
 * watched. Otherwise a jump to a new line would land at the former end.
 */
export function reloadHiddenLogs(): vscode.Disposable {
  const watchers = new Map<vscode.TextDocument, vscode.Disposable>();
  const watch = (document: vscode.TextDocument): void => {
    const { uri } = document;
    if (uri.scheme !== 'file' || vscode.workspace.getWorkspaceFolder(uri) || !isHandledLog(document)) return;
    const folder = new vscode.RelativePattern(vscode.Uri.joinPath(uri, '..'), '*');
    watchers.set(document, vscode.workspace.createFileSystemWatcher(folder));
  };
  vscode.workspace.textDocuments.forEach(watch);
  return vscode.Disposable.from(
    vscode.workspace.onDidOpenTextDocument(watch),
    vscode.workspace.onDidCloseTextDocument((document) => {
      watchers.get(document)?.dispose();
      watchers.delete(document);
    }),
    { dispose: () => void vscode.Disposable.from(...watchers.values()).dispose() },
  );
}
