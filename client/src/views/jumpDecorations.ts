import * as vscode from 'vscode';
import { prefixOf } from '../linePrefix.ts';

/**
 * How many lines above and below the view also get their prefixes folded, so that scrolling does not flicker.
 */
const MARGIN_LINES = 100;

/**
 * The source and target editors of jumps. VS Code creates a new editor object when a tab is activated again.
 */
const jumpEditors = new WeakSet<vscode.TextEditor>();
let styles: Record<'line' | 'folded' | 'ellipsis', vscode.TextEditorDecorationType> | undefined;

/**
 * Highlights the target line of a jump, and folds thread and class names in that editor.
 *
 * A ZooKeeper message starts near column 130 and its exception at column 0 of the next line, so no scroll
 * position shows both without folding.
 */
export function highlightJumpTarget(editor: vscode.TextEditor, line: number): void {
  if (!styles) return;
  jumpEditors.add(editor);
  editor.setDecorations(styles.line, [new vscode.Range(line, 0, line, 0)]);
  foldPrefixes(editor, [new vscode.Range(line, 0, line, 0)]);
}

/**
 * Folds thread and class names in the log that a jump came from, so that the messages at both ends can be
 * read.
 */
export function foldOrigin(editor: vscode.TextEditor): void {
  const [inView] = editor.visibleRanges;
  if (!inView || jumpEditors.has(editor)) return;
  jumpEditors.add(editor);
  foldPrefixes(editor, editor.visibleRanges);
  if (!isFoldingOn()) return;
  // Scroll back to column 0: folding moves the messages left, out of a view that was scrolled right.
  // Revealing a line in the middle avoids vertical scrolling.
  const middle = Math.floor((inView.start.line + inView.end.line) / 2);
  editor.revealRange(new vscode.Range(middle, 0, middle, 0));
}

/** Centers the cursor in the source and target editors of a jump, after a panel has reduced their height. */
export function centerJumpEditors(): void {
  for (const editor of vscode.window.visibleTextEditors)
    if (jumpEditors.has(editor)) editor.revealRange(editor.selection, vscode.TextEditorRevealType.InCenter);
}

/** Keeps the prefixes folded while the user scrolls, and unfolds the one that the cursor enters. */
export function registerJumpDecorations(): vscode.Disposable {
  styles = {
    line: vscode.window.createTextEditorDecorationType({
      isWholeLine: true,
      backgroundColor: new vscode.ThemeColor('logLens.landingBackground'),
      borderColor: new vscode.ThemeColor('focusBorder'),
      borderStyle: 'solid',
      borderWidth: '1px 0',
    }),
    folded: vscode.window.createTextEditorDecorationType({ opacity: '0', letterSpacing: '-1ch' }),
    ellipsis: vscode.window.createTextEditorDecorationType({
      before: { contentText: '…', color: new vscode.ThemeColor('editorCodeLens.foreground') },
    }),
  };
  const update = (editor: vscode.TextEditor): void => {
    if (jumpEditors.has(editor)) foldPrefixes(editor, editor.visibleRanges);
  };
  return vscode.Disposable.from(
    ...Object.values(styles),
    vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => update(textEditor)),
    vscode.window.onDidChangeTextEditorSelection(({ textEditor }) => update(textEditor)),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration(SETTING)) vscode.window.visibleTextEditors.forEach(update);
    }),
  );
}

const SETTING = 'logLens.correlate.foldPrefixes';

const isFoldingOn = (): boolean => vscode.workspace.getConfiguration().get<boolean>(SETTING, true);

/** Hides the prefixes of the lines in and near `inView`, by drawing them transparent and without width. */
function foldPrefixes(editor: vscode.TextEditor, inView: readonly vscode.Range[]): void {
  if (!styles) return;
  const { document, selections } = editor;
  const folds = (isFoldingOn() ? linesAround(inView, document.lineCount) : []).flatMap((line) => {
    const ranges = (prefixOf(document.lineAt(line).text)?.foldable ?? []).map(
      ([start, end]) => new vscode.Range(line, start, line, end),
    );
    // A click on the ellipsis, or a match of Find, shows the whole line.
    const hasCursor = ranges.some((range) =>
      selections.some(({ start, end }) => range.contains(start) || range.contains(end)),
    );
    return hasCursor ? [] : ranges;
  });
  editor.setDecorations(styles.folded, folds);
  editor.setDecorations(
    styles.ellipsis,
    folds.map((range) => ({
      range: range.with({ end: range.start }),
      hoverMessage: new vscode.MarkdownString().appendText(document.getText(range)),
    })),
  );
}

function linesAround(ranges: readonly vscode.Range[], lineCount: number): number[] {
  const lines = new Set<number>();
  for (const { start, end } of ranges) {
    const last = Math.min(lineCount - 1, end.line + MARGIN_LINES);
    for (let line = Math.max(0, start.line - MARGIN_LINES); line <= last; line++) lines.add(line);
  }
  return [...lines];
}
