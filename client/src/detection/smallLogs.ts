import * as vscode from 'vscode';
import { SLICE_SCHEME } from '#protocol';

/** An editor easily scrolls and searches a log of up to this many lines. */
const MAX_LINES = 50_000;

/**
 * Sets the context key `logLens.smallLogs` to the paths of the visible small files.
 *
 * Their menus hide the commands for large logs. A flag for the active editor would be stale when a right
 * click activates another editor.
 */
export function markSmallLogs(): vscode.Disposable {
  const update = (editors: readonly vscode.TextEditor[]): void => {
    // VS Code's `resourcePath` is `fsPath` for local files, and `path` for all others.
    const paths = editors.flatMap(({ document: { uri, lineCount } }) =>
      uri.scheme !== SLICE_SCHEME && lineCount <= MAX_LINES ? [uri.fsPath, uri.path] : [],
    );
    void vscode.commands.executeCommand('setContext', 'logLens.smallLogs', paths);
  };
  update(vscode.window.visibleTextEditors);
  return vscode.window.onDidChangeVisibleTextEditors(update);
}
