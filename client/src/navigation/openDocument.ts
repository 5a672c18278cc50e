import * as vscode from 'vscode';

export interface OpenOptions {
  readonly viewColumn?: vscode.ViewColumn;
  readonly preserveFocus?: boolean;
  readonly preview?: boolean;
  /** Opens a tab behind the active one. */
  readonly background?: boolean;
}

/** The options for a late answer that must be opened, although the user has gone elsewhere. */
export const IN_BACKGROUND: OpenOptions = { background: true, preserveFocus: true, preview: false };

/**
 * Opens a document with the cursor on a 0-based line, using VS Code's own command, which also opens files
 * above 50 MB. Returns the editor, or undefined for such a file, because VS Code hides it from extensions.
 */
export async function openDocument(
  uri: vscode.Uri,
  line: number,
  options: OpenOptions,
): Promise<vscode.TextEditor | undefined> {
  const start = new vscode.Position(line, 0);
  const previousColumn = vscode.window.tabGroups.activeTabGroup.viewColumn;
  await vscode.commands.executeCommand('vscode.open', uri, {
    ...options,
    selection: new vscode.Range(start, start),
  });
  const { viewColumn: targetColumn = vscode.ViewColumn.Active } = options;
  // The same file may be open in several groups.
  const isTargetColumn = (column: vscode.ViewColumn | undefined): boolean => {
    if (targetColumn === vscode.ViewColumn.Beside) return column !== previousColumn;
    return column === (targetColumn === vscode.ViewColumn.Active ? previousColumn : targetColumn);
  };
  const editors = vscode.window.visibleTextEditors.filter(
    ({ document }) => document.uri.toString() === uri.toString(),
  );
  const editor = editors.find(({ viewColumn }) => isTargetColumn(viewColumn));
  return (
    editor ?? editors.find((other) => other === vscode.window.activeTextEditor && !options.preserveFocus)
  );
}
