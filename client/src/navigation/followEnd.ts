import * as vscode from 'vscode';

/** Whether the cursor is on the last line, where it follows new lines. An empty line after that one counts too. */
export function isAtEnd({ document, selection }: vscode.TextEditor): boolean {
  const last = document.lineCount - 1;
  return selection.isEmpty && selection.active.line >= (document.lineAt(last).text === '' ? last - 1 : last);
}

/** Moves a cursor that was at the end to the new end. The view follows unless the user has scrolled away. */
export function followEnd(editor: vscode.TextEditor, scrolls = showsCursor(editor)): void {
  const last = editor.document.lineCount - 1;
  editor.selection = new vscode.Selection(last, 0, last, 0);
  if (scrolls) editor.revealRange(editor.selection);
}

/** The last row may be only partly visible, and is then not in the ranges. */
export const showsCursor = ({ visibleRanges, selection }: vscode.TextEditor): boolean =>
  (visibleRanges.at(-1)?.end.line ?? 0) >= selection.active.line - 1;
