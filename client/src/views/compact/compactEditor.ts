import * as vscode from 'vscode';
import type { CompactRange } from '#protocol';
import { type CompactStyles, isHidden } from './styles.ts';

/** Text must not move under the pointer between the clicks of a double click. */
const DOUBLE_CLICK_MS = 500;

/** The ranges of each block of lines in view. */
export type Blocks = readonly (readonly CompactRange[] | undefined)[];

/**
 * The compact view of one editor. A line is shown whole once the user puts the cursor on it, or Find matches a
 * hidden part. A jump leaves its line compact, so that the message is in view.
 */
export class CompactEditor {
  readonly #editor: vscode.TextEditor;
  readonly #styles: CompactStyles;
  readonly #load: () => Promise<Blocks>;
  #blocks: Blocks = [];
  #ranges: readonly CompactRange[] = [];
  #wholeLine: number | undefined;
  #clickTimer: NodeJS.Timeout | undefined;
  #isLoading = false;
  #isStale = false;

  /** `load` returns the ranges in view, and never rejects. */
  constructor(editor: vscode.TextEditor, styles: CompactStyles, load: () => Promise<Blocks>) {
    this.#editor = editor;
    this.#styles = styles;
    this.#load = load;
  }

  /** Loads and draws the lines in view. Calls during a load are combined, so fast scrolling queues no work. */
  async update(): Promise<void> {
    this.#isStale = true;
    if (this.#isLoading) return;
    this.#isLoading = true;
    while (this.#isStale) {
      this.#isStale = false;
      this.#show(await this.#load());
    }
    this.#isLoading = false;
  }

  onCursorMove(kind: vscode.TextEditorSelectionChangeKind | undefined): void {
    const { Keyboard, Mouse } = vscode.TextEditorSelectionChangeKind;
    const { active, isEmpty } = this.#editor.selection;
    clearTimeout(this.#clickTimer);
    if (active.line === this.#wholeLine) return;
    const isByUser = kind === Keyboard || kind === Mouse;
    const isWhole = (isByUser && isEmpty) || this.#selectsHiddenText();
    if (kind === Mouse && isWhole) {
      this.#clickTimer = setTimeout(() => this.showWhole(active.line), DOUBLE_CLICK_MS);
      return;
    }
    this.showWhole(isWhole ? active.line : undefined);
    if (isWhole && !isByUser) this.#revealSelection();
  }

  /** Shows this line whole, and all others compact. */
  showWhole(line: number | undefined): void {
    clearTimeout(this.#clickTimer);
    if (line === this.#wholeLine) return;
    this.#wholeLine = line;
    this.#draw();
  }

  #show(blocks: Blocks): void {
    if (blocks.length === this.#blocks.length && blocks.every((block, at) => block === this.#blocks[at]))
      return;
    const cursorLine = this.#editor.selection.active.line;
    const coversCursor = (): boolean => this.#ranges.some(({ line }) => line === cursorLine);
    const coveredCursor = coversCursor();
    this.#blocks = blocks;
    this.#ranges = blocks.flatMap((block) => block ?? []);
    const reachesCursor = !coveredCursor && coversCursor();
    if (reachesCursor && this.#selectsHiddenText()) this.#wholeLine = cursorLine;
    this.#draw();
    // VS Code has scrolled sideways to where the selection was in the whole line.
    if (reachesCursor) this.#revealSelection();
  }

  #draw(): void {
    if (!vscode.window.visibleTextEditors.includes(this.#editor)) return;
    const ranges = this.#ranges.filter((range) => range.line !== this.#wholeLine || !isHidden(range));
    this.#styles.draw(this.#editor, ranges);
  }

  #selectsHiddenText(): boolean {
    const { start, end, isSingleLine } = this.#editor.selection;
    const overlaps = (range: CompactRange): boolean =>
      range.line === start.line && range.start < end.character && start.character < range.end;
    return isSingleLine && this.#ranges.some((range) => isHidden(range) && overlaps(range));
  }

  #revealSelection(): void {
    const { selection, visibleRanges } = this.#editor;
    const { start, end, isSingleLine } = selection;
    if (end.character === 0 || !isSingleLine || !visibleRanges.some((range) => range.contains(end))) return;
    const isWhole = end.line === this.#wholeLine;
    this.#editor.revealRange(isWhole ? selection : new vscode.Range(start.with({ character: 0 }), end));
  }
}
