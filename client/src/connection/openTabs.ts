import * as vscode from 'vscode';
import { BUNDLE_SCHEME, notifications, type OpenTabs, SLICE_SCHEME, sourceUriOf } from '#protocol';
import { isHandledLog, type ServerProcess } from './languageClient.ts';

const SCHEMES = new Set(['file', 'untitled', SLICE_SCHEME, BUNDLE_SCHEME]);

/**
 * Lists the files in all tabs, including those above 50 MB. For a slice, it lists the log that it is part of.
 *
 * Preview tabs are listed apart unless they are Markdown, so that a preview from one correlation does not
 * narrow the scope of the next.
 */
function filesInTabs(server: ServerProcess): OpenTabs {
  const uris = new Set<string>();
  const previews = new Set<string>();
  for (const { input, isPreview } of vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs)) {
    if (!(input instanceof vscode.TabInputText) || !SCHEMES.has(input.uri.scheme)) continue;
    const list = isPreview && !/\.(?:md|markdown)$/i.test(input.uri.path) ? previews : uris;
    const file = vscode.Uri.parse(sourceUriOf(input.uri.toString()));
    if (!server.ignoresTabOf(file)) list.add(file.toString());
  }
  return { uris: [...uris], previews: [...previews] };
}

/**
 * Returns the file of the active editor, or of the active tab if VS Code hides its text from extensions
 * (above 50 MB).
 */
export function activeFile(): vscode.Uri | undefined {
  const editor = vscode.window.activeTextEditor;
  if (editor) return editor.document.uri;
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  return input instanceof vscode.TabInputText ? input.uri : undefined;
}

/** Starts the server with the first log that is opened. */
export function startWithFirstLog(server: ServerProcess): vscode.Disposable {
  const start = (document: vscode.TextDocument): void => {
    if (server.started || !isHandledLog(document)) return;
    // Completes the first step of the walkthrough.
    void vscode.commands.executeCommand('setContext', 'logLens.hasLog', true);
    // A startup error is logged to the output channel. The next log tries again.
    sendOpenTabs(server).catch(() => undefined);
  };
  vscode.workspace.textDocuments.forEach(start);
  return vscode.workspace.onDidOpenTextDocument(start);
}

/** Sends the open tabs to a running server whenever they change, and after a restart. */
export function syncOpenTabs(server: ServerProcess): vscode.Disposable {
  const send = (): void => {
    if (server.started) sendOpenTabs(server).catch(() => undefined);
  };
  return vscode.Disposable.from(vscode.window.tabGroups.onDidChangeTabs(send), server.onDidRestart(send));
}

/**
 * Sends the open tabs to the server now, so that a correlation does not miss one that has just been opened.
 */
export async function sendOpenTabs(server: ServerProcess): Promise<void> {
  const client = await server.client();
  await client.sendNotification(notifications.openTabs, filesInTabs(server));
}
