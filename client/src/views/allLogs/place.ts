import * as vscode from 'vscode';
import type { MergedLog } from '#protocol';
import { followEnd, isAtEnd, showsCursor } from '../../navigation/followEnd.ts';
import { type Content, movedLine } from './layout.ts';

/** Whether an editor follows the end of the logs. */
export const followsEnd = (editor: vscode.TextEditor, { to }: MergedLog): boolean =>
  to === undefined && isAtEnd(editor);

/**
 * Keeps the selection and the middle of the view on their records, or with `follows` a cursor at the end there.
 * Call it as the text changes, while the editor still has the cursor of the old one.
 */
export function keepPlace(
  editor: vscode.TextEditor,
  before: Content,
  after: Content,
  follows: boolean,
): void {
  const { selections, selection, visibleRanges } = editor;
  const { lines } = before.layout;
  const isAtLast = selection.isEmpty && selection.active.line >= lines.length - 1;
  const isFollowing = follows && isAtLast && (before.merged.to ?? after.merged.to) === undefined;
  const scrolls = isFollowing && showsCursor(editor);
  const move = ({ line, character }: vscode.Position): vscode.Position =>
    new vscode.Position(movedLine(line, before, after), character);
  const isAboveChange = lines
    .slice(0, selection.end.line + 1)
    .every(({ text }, line) => text === after.layout.lines[line]?.text);
  if (isFollowing) followEnd(editor, scrolls);
  // Setting it needlessly would undo a key that the user has just pressed.
  else if (!isAboveChange)
    editor.selections = selections.map(
      ({ anchor, active }) => new vscode.Selection(move(anchor), move(active)),
    );
  const [visible] = visibleRanges;
  if (scrolls || !visible) return;
  const middle = new vscode.Position((visible.start.line + visible.end.line) >> 1, 0);
  const moved = move(middle);
  if (!moved.isEqual(middle))
    editor.revealRange(new vscode.Range(moved, moved), vscode.TextEditorRevealType.InCenter);
}
