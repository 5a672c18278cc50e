// Folds stack frames while the compact view is on. They are ranges of the kind `imports`, which VS Code folds once in
// each editor. After that, the user's own folding decides.
import * as vscode from 'vscode';
import { foldingRanges } from '#protocol';
import type { ServerProcess } from '../../connection/languageClient.ts';
import type { Presence } from '../../detection/presence.ts';
import { readGrid } from '../layout.ts';
import { centerLine, scrollToRow, visibleLines } from '../lineUp/scroll.ts';
import { chooseFolds, type Fold, isOfFrames } from './chooseFolds.ts';
import { FoldToggle } from './foldToggle.ts';
import type { CompactView } from './view.ts';

const LANGUAGES = ['zookeeper-log', 'log'];

/** Returns the line that a correlation marks in an editor. */
type MarkedLine = (editor: vscode.TextEditor) => number | undefined;

export function foldStackFrames(
  server: ServerProcess,
  presence: Presence,
  compact: CompactView,
  markedLine: MarkedLine,
): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const toggle = new FoldToggle(compact);
  const provideFoldingRanges = async (
    document: vscode.TextDocument,
    _: vscode.FoldingContext,
    token: vscode.CancellationToken,
  ): Promise<vscode.FoldingRange[] | undefined> => {
    if (document.languageId === 'log' && !server.isEnabledIn(document)) return undefined;
    const params = { textDocument: { uri: document.uri.toString() } };
    const all = await server.requestIfRunning(foldingRanges, params, token);
    // Without ranges, VS Code folds by indentation.
    if (!all?.length) return undefined;
    // VS Code reports the cursors and the visible ranges before it answers a later request.
    await readGrid();
    const editors = vscode.window.visibleTextEditors.filter((editor) => editor.document === document);
    const cursors = editors.map(({ selection }) => selection.active.line);
    const limit = vscode.workspace.getConfiguration('editor', document).get('foldingMaximumRegions', 5_000);
    const folds = chooseFolds(all, limit, cursors[0] ?? 0);
    const frames = folds.filter(isOfFrames);
    toggle.setFrames(document, frames);
    const isOn = compact.foldsFramesIn(document);
    if (isOn) for (const editor of editors) holdInPlace(editor, frames, markedLine(editor), compact);
    return folds.map((fold) => {
      // VS Code would move a cursor out of the lines that it folds.
      const isFolded = isOn && isOfFrames(fold) && !cursors.some((line) => hides(fold, line));
      const { Imports, Region } = vscode.FoldingRangeKind;
      return new vscode.FoldingRange(fold.startLine, fold.endLine, isFolded ? Imports : Region);
    });
  };
  return vscode.Disposable.from(
    changed,
    toggle,
    vscode.languages.registerFoldingRangeProvider(LANGUAGES, {
      onDidChangeFoldingRanges: changed.event,
      provideFoldingRanges,
    }),
    server.onDidSyncDocuments(() => changed.fire()),
    presence.onDidAppear(() => changed.fire()),
  );
}

const hides = ({ startLine, endLine }: Fold, line: number): boolean => startLine < line && line <= endLine;

/**
 * Keeps the marked line, or else the cursor's, on its row while the folds arrive. VS Code keeps only the first line
 * in its place.
 */
function holdInPlace(
  editor: vscode.TextEditor,
  frames: readonly Fold[],
  marked: number | undefined,
  compact: CompactView,
): void {
  const before = visibleLines(editor);
  const isMarkInView = marked !== undefined && before.includes(marked);
  const line = isMarkInView ? marked : editor.selection.active.line;
  const row = before.indexOf(line);
  if (row < 0) return;
  const above = before.slice(0, row);
  const arriving = frames.filter((fold) => above.some((other) => hides(fold, other)));
  if (arriving.length === 0) return;
  const restore = async (): Promise<void> => {
    await readGrid();
    const after = visibleLines(editor);
    const [oldTop = 0] = before;
    const [top = 0] = after;
    // A first line that was folded away gives its place to a line next to its fold.
    const topFold = arriving.find((fold) => hides(fold, oldTop));
    const isAtTopFold = topFold !== undefined && topFold.startLine <= top && top <= topFold.endLine + 1;
    const isUnscrolled = top === oldTop || isAtTopFold;
    if (!isUnscrolled || !after.includes(line) || after.indexOf(line) === row) return;
    if (compact.wraps(editor.document)) centerLine(editor, line);
    else await scrollToRow(editor, line, () => row);
  };
  // The ranges are sent first.
  setTimeout(() => void restore().catch(() => undefined));
}
