import * as vscode from 'vscode';
import type { CompactRange } from '#protocol';

export const isHidden = ({ start, end, isDimmed }: CompactRange): boolean => end > start && !isDimmed;

const toRange = ({ line, start, end }: CompactRange): vscode.Range =>
  new vscode.Range(line, start, line, end);

/** Draws the compact view with decorations, which leave the text as it is. */
export class CompactStyles implements vscode.Disposable {
  readonly #hidden = vscode.window.createTextEditorDecorationType({
    opacity: '0',
    letterSpacing: '-1ch',
    rangeBehavior: vscode.DecorationRangeBehavior.ClosedClosed,
  });
  readonly #dimmed = vscode.window.createTextEditorDecorationType({ opacity: '0.5' });
  readonly #added = vscode.window.createTextEditorDecorationType({});

  draw(editor: vscode.TextEditor, ranges: readonly CompactRange[]): void {
    editor.setDecorations(this.#hidden, ranges.filter(isHidden).map(toRange));
    editor.setDecorations(this.#dimmed, ranges.filter(({ isDimmed }) => isDimmed).map(toRange));
    editor.setDecorations(this.#added, ranges.flatMap(addedText));
  }

  dispose(): void {
    for (const style of [this.#hidden, this.#dimmed, this.#added]) style.dispose();
  }
}

function addedText({ line, start, end, text }: CompactRange): vscode.DecorationOptions[] {
  if (text === undefined) return [];
  const before = {
    // Ordinary spaces would collapse.
    contentText: text.replaceAll(' ', '\u00a0'),
    color: new vscode.ThemeColor(start === end ? 'editor.foreground' : 'editorCodeLens.foreground'),
  };
  return [{ range: new vscode.Range(line, start, line, start), renderOptions: { before } }];
}
