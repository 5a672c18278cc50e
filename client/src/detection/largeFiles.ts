import * as vscode from 'vscode';
import { MAX_DOCUMENT_BYTES } from '#protocol';

/** VS Code calls this a megabyte. */
export const MIB = 1024 * 1024;

/** Above this size, VS Code asks before it opens a remote file, unless the user set another limit. */
const REMOTE_CONFIRMATION_BYTES = 10 * MIB;

/** Whether VS Code would ask before opening a file of this size, or hide it from extensions. */
export const isLarge = (uri: vscode.Uri, bytes: number): boolean =>
  bytes > Math.min(MAX_DOCUMENT_BYTES, confirmationLimit(uri));

export const prefersSlices = (): boolean =>
  vscode.workspace.getConfiguration('logLens').get<string>('largeFiles.open', 'slice') === 'slice';

/** Whether a log of this size opens as a slice, a read-only part of it. */
export const opensAsSlice = (uri: vscode.Uri, bytes: number): boolean =>
  prefersSlices() && isLarge(uri, bytes);

/** Whether extensions have the text of a file. */
export const hasDocument = (uri: vscode.Uri): boolean =>
  vscode.workspace.textDocuments.some((document) => document.uri.toString() === uri.toString());

/** Whether VS Code has the text of a file. This command loads nothing, and fails without the text. */
export const isLoaded = (uri: vscode.Uri): Thenable<boolean> =>
  vscode.commands.executeCommand('vscode.executeCodeLensProvider', uri).then(
    () => true,
    () => false,
  );

/**
 * Returns the size in bytes above which VS Code asks before it opens a file: the user's limit, or else the
 * default.
 */
export function confirmationLimit(uri: vscode.Uri): number {
  const limit = vscode.workspace
    .getConfiguration('workbench', uri)
    .inspect<number>('editorLargeFileConfirmation');
  const megabytes = limit?.workspaceFolderValue ?? limit?.workspaceValue ?? limit?.globalValue;
  if (typeof megabytes === 'number') return megabytes * MIB;
  const isRemote = uri.scheme === 'file' && vscode.env.remoteName !== undefined;
  return isRemote ? REMOTE_CONFIRMATION_BYTES : Infinity;
}
