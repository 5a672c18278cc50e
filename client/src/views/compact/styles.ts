import * as vscode from 'vscode';
import { type CompactRange, truncated, visibleText } from '#protocol';

/** A hover shows at most this much hidden text. */
const MAX_HOVER_LENGTH = 1_000;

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
  readonly #hovers = vscode.window.createTextEditorDecorationType({});

  draw(editor: vscode.TextEditor, ranges: readonly CompactRange[]): void {
    const hidden = ranges.filter(isHidden);
    editor.setDecorations(this.#hidden, hidden.map(toRange));
    editor.setDecorations(
      this.#hovers,
      hidden.flatMap((range) => hoverOn(range, editor.document)),
    );
    editor.setDecorations(this.#dimmed, ranges.filter(({ isDimmed }) => isDimmed).map(toRange));
    editor.setDecorations(this.#added, ranges.flatMap(addedText));
  }

  dispose(): void {
    for (const style of [this.#hidden, this.#dimmed, this.#added, this.#hovers]) style.dispose();
  }
}

/** Text that is replaced, as by an ellipsis, is shown in a hover there. */
function hoverOn(hidden: CompactRange, document: vscode.TextDocument): vscode.DecorationOptions[] {
  if (!hidden.text?.trim()) return [];
  const text = truncated(visibleText(document.getText(toRange(hidden))).trim(), MAX_HOVER_LENGTH);
  // To VS Code, added text is part of the character before it.
  const range = toRange({ ...hidden, start: Math.max(0, hidden.start - 1) });
  // An indented block has no fence that log text could close.
  return [{ range, hoverMessage: new vscode.MarkdownString(`    ${text}`) }];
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
