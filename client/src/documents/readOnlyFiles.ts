import * as vscode from 'vscode';

/** The reading methods of a file system provider. */
export type ReadOnlyFiles = Pick<vscode.FileSystemProvider, 'stat' | 'readDirectory' | 'readFile'> &
  Partial<Pick<vscode.FileSystemProvider, 'onDidChangeFile'>>;

/**
 * Serves files that cannot be written. `readOnlyMessage` is shown on an attempt to edit one.
 */
export function serveReadOnly(
  scheme: string,
  files: ReadOnlyFiles,
  readOnlyMessage: string,
): vscode.Disposable {
  const neverFired = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  const provider: vscode.FileSystemProvider = {
    onDidChangeFile: neverFired.event,
    ...files,
    watch: () => new vscode.Disposable(() => undefined),
    createDirectory: (uri) => throwReadOnly(uri),
    writeFile: (uri) => throwReadOnly(uri),
    delete: (uri) => throwReadOnly(uri),
    rename: (uri) => throwReadOnly(uri),
  };
  return vscode.Disposable.from(
    neverFired,
    vscode.workspace.registerFileSystemProvider(scheme, provider, {
      isReadonly: new vscode.MarkdownString(readOnlyMessage),
      isCaseSensitive: true,
    }),
  );
}

function throwReadOnly(uri: vscode.Uri): never {
  throw vscode.FileSystemError.NoPermissions(uri);
}
