import * as vscode from 'vscode';
import { betterPartOf, type Correlation, lineOfLog, type LogHits, logInFile } from '#protocol';
import {
  type Correlations,
  type EditorLocation,
  isShownBy,
  locationOfHit,
} from '../../correlation/correlations.ts';
import type { LogLine, Slices } from '../../documents/slices.ts';
import { editorLineOf, isInView } from '../../navigation/openAt.ts';
import type { Places } from '../../navigation/places.ts';
import { type AllLogs, isAllLogs } from '../allLogs/view.ts';
import type { CompactView } from '../compact/view.ts';
import { clearJumpTargets } from '../jumpDecorations.ts';
import { editorIn, readGrid } from '../layout.ts';
import { isOwnSplit } from '../otherLogsGroup.ts';
import { anchorOf, gapIn, markedLine, mayBeLog } from './editorLines.ts';
import { keyOfEditor, logKey, rememberPlace, showInPlaceOf, withColumnsSwapped } from './editorPlace.ts';
import { GapNote } from './gapNote.ts';
import { type HiddenPane, hiddenPanes, showSliceIn } from './largePanes.ts';
import { centerLine, scrollToRow } from './scroll.ts';
import { countCoveredRows } from './underPick.ts';

/** A line of an editor, with the document that the editor then showed. */
interface ShownLine {
  readonly document: vscode.TextDocument;
  readonly line: number;
}

/**
 * Scrolls the other open logs to the moment of a correlation, and back. Their cursors follow when the pick closes. A
 * log in a hidden tab is lined up when it is next shown, once.
 */
export class LineUp implements vscode.Disposable {
  readonly #correlations: Correlations;
  readonly #slices: Slices;
  readonly #allLogs: AllLogs;
  readonly #compact: CompactView;
  readonly #gapNote = new GapNote();
  readonly #listeners: vscode.Disposable;
  /** The logs that are not at the moment yet, because they are hidden or still being read. */
  #waiting = new Set<string>();
  /** The logs that are to be put back when their tab is shown. */
  readonly #returning: Places = new Map();
  /** While the pick is open: the logs that follow its later answers, and the line that each shows. */
  #underPick: Map<string, ShownLine | undefined> | undefined;
  /** The log that shows the selected row of the pick. */
  #previewing: string | undefined;
  /** The logs in which the user has placed the cursor since the pick opened. */
  readonly #placed = new Set<string>();
  /** Changes of editors run one after another. */
  #queue: Promise<void> = Promise.resolve();

  constructor(correlations: Correlations, slices: Slices, allLogs: AllLogs, compact: CompactView) {
    this.#correlations = correlations;
    this.#slices = slices;
    this.#allLogs = allLogs;
    this.#compact = compact;
    this.#listeners = vscode.Disposable.from(
      this.#gapNote,
      correlations.onDidChange(() => void this.#updateSoon()),
      vscode.window.onDidChangeVisibleTextEditors(() => void this.#updateSoon()),
      // A tab that is opened at a line, by a link or a search, stays there. So does a new tab of the same log.
      vscode.window.onDidChangeTextEditorSelection(({ textEditor, kind }) => {
        if (kind !== undefined) this.#leaveAlone(keyOfEditor(textEditor));
        if (isByUser(kind)) this.#placed.add(keyOfEditor(textEditor));
      }),
      vscode.window.tabGroups.onDidChangeTabs(({ opened }) => {
        for (const key of keysOf(opened)) this.#leaveAlone(key);
        // A log above 50 MB has no editor whose appearing is reported.
        if (hiddenPanes().some(({ key }) => this.#waiting.has(key))) void this.#updateSoon();
      }),
    );
  }

  /**
   * Lines up all open logs except the one that `stays`, clear of the pick that is about to open. That one scrolls only
   * if its `startingLine` is out of view.
   */
  async begin(stays: vscode.TextEditor | undefined, startingLine: number | undefined): Promise<void> {
    await this.#queue;
    this.#clearNotes();
    this.#waiting = new Set(keysOf(vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs)));
    if (stays) this.#waiting.delete(keyOfEditor(stays));
    const { originColumn, wayBack } = this.#correlations.visit ?? {};
    // Without an editor, the user has asked from the plain tab of a log above 50 MB.
    if (wayBack?.origin && !editorIn(originColumn))
      this.#waiting.delete(logKey(originColumn, wayBack.origin.uri));
    const visible = [
      ...visibleEditors().filter(mayBeLog).map(keyOfEditor),
      ...hiddenPanes().map(({ key }) => key),
    ];
    this.#underPick = new Map(visible.filter((key) => this.#waiting.has(key)).map((key) => [key, undefined]));
    this.#placed.clear();
    // Its place is not remembered, because the way back leads to the starting line.
    if (stays && startingLine !== undefined && !isInView(stays, startingLine))
      await this.#enqueue(() => this.#show(stays, startingLine));
    await this.#updateSoon();
  }

  /** Whether a visible editor shows the moment, or says why it cannot. */
  get isInView(): boolean {
    return visibleEditors()
      .map(keyOfEditor)
      .some((key) => this.#underPick?.has(key) && this.#places.has(key));
  }

  /** Whether one of the user's editors shows a row of the pick. */
  get isPreviewing(): boolean {
    return this.#previewing !== undefined;
  }

  /** Whether the user has put a log in view, besides the starting one, that has a marked line. */
  get hasOtherLog(): boolean {
    const { originColumn, wayBack } = this.#correlations.visit ?? {};
    const isUsersOwn = ({ viewColumn }: vscode.TextEditor): boolean =>
      viewColumn !== originColumn && viewColumn !== wayBack?.landingColumn;
    return !isOwnSplit() && this.markedEditors().some(isUsersOwn);
  }

  /** Lists the visible editors that have a marked line, in the order of their columns. */
  markedEditors(): vscode.TextEditor[] {
    return visibleEditors()
      .filter((editor) => this.markedLine(editor) !== undefined)
      .sort((a, b) => Number(a.viewColumn) - Number(b.viewColumn));
  }

  markedLine(editor: vscode.TextEditor): number | undefined {
    return markedLine(editor, this.#correlations, this.#allLogs);
  }

  showsOtherEnd({ document }: vscode.TextEditor): boolean {
    return this.#logIn(document.uri)?.marked?.isOtherEnd === true;
  }

  /** Returns the visible editor of a log. The starting editor comes last, because it should keep its line. */
  editorOf(log: vscode.Uri): vscode.TextEditor | undefined {
    const editors = visibleEditors().filter(
      (editor) => keyOfEditor(editor) === logKey(editor.viewColumn, log),
    );
    return (
      editors.find(({ viewColumn }) => viewColumn !== this.#correlations.visit?.originColumn) ?? editors[0]
    );
  }

  /**
   * Marks a row of the pick, and shows it in the `editor` of its log, if one is given. The log that showed the row
   * before it returns to its own line.
   */
  preview(location?: EditorLocation, editor?: vscode.TextEditor): Promise<void> {
    return this.#enqueue(async () => {
      const earlier = this.#previewing;
      this.#previewing = editor && keyOfEditor(editor);
      this.#correlations.preview(location);
      if (earlier !== undefined && earlier !== this.#previewing) await this.#endPreview(earlier);
      if (!location || !editor) return;
      this.remember(editor);
      await this.#showLocation(editor, location);
    });
  }

  /** Records where an editor is, unless this correlation has already moved it. */
  remember(editor: vscode.TextEditor): void {
    const key = keyOfEditor(editor);
    this.#waiting.delete(key);
    if (!this.#places.has(key)) this.#places.set(key, rememberPlace(editor, this.#allLogs));
  }

  /** Brings the marked lines clear of the pick again, after the editors have changed their height. */
  keepClear(): Promise<void> {
    return this.#enqueue(async () => {
      for (const editor of visibleEditors()) {
        const shown = this.#underPick?.get(keyOfEditor(editor));
        if (shown?.document === editor.document) await this.#show(editor, shown.line);
      }
    });
  }

  /** Leaves the logs where they are, now that the pick has closed, and puts each cursor on its mark. */
  keep(): Promise<void> {
    return this.#enqueue(() => {
      const keys = new Set([...(this.#underPick?.keys() ?? []), this.#previewing]);
      this.#underPick = undefined;
      this.#previewing = undefined;
      for (const editor of visibleEditors()) {
        if (!keys.has(keyOfEditor(editor))) continue;
        const gap = gapIn(editor, this.#correlations.marked);
        if (this.markedLine(editor) !== undefined) this.#settle(editor);
        else if (gap !== undefined) this.#gapNote.show(editor, gap, 0);
      }
      this.#correlations.preview(undefined);
    });
  }

  /** Leaves hidden tabs where they are, as the user may show one while the previews are still closing. */
  stopWaiting(): void {
    this.#waiting.clear();
  }

  /** Puts the logs back after the pick was dismissed, except those that the user has gone on working in. */
  async cancel(places: Places): Promise<void> {
    await this.#queue;
    for (const key of this.#placed) places.delete(key);
    await this.putBack(places);
  }

  /** Puts the logs back where they were. */
  async putBack(places: Places): Promise<void> {
    await this.#queue;
    this.#underPick = undefined;
    this.#previewing = undefined;
    this.#waiting.clear();
    this.#clearNotes();
    for (const [key, putBack] of places) this.#returning.set(key, putBack);
    places.clear();
    await this.#updateSoon();
  }

  /** Follows two groups that have changed places. */
  swapColumns(a: vscode.ViewColumn, b: vscode.ViewColumn): void {
    const places = [...this.#places];
    this.#places.clear();
    for (const [key, putBack] of places) this.#places.set(withColumnsSwapped(key, a, b), putBack);
    this.#waiting = new Set([...this.#waiting].map((key) => withColumnsSwapped(key, a, b)));
  }

  dispose(): void {
    this.#listeners.dispose();
  }

  get #places(): Places {
    return this.#correlations.visit?.wayBack.places ?? new Map();
  }

  #logIn(document: vscode.Uri): LogHits | undefined {
    const answer = this.#correlations.marked;
    return answer && logInFile(answer, isShownBy(document));
  }

  #leaveAlone(key: string): void {
    this.#waiting.delete(key);
    this.#returning.delete(key);
  }

  /** An editor that closes meanwhile, or a slice that cannot be read, affects no other log. */
  #enqueue(change: () => unknown): Promise<void> {
    const ignore = (): void => undefined;
    return (this.#queue = this.#queue.then(change).then(ignore, ignore));
  }

  async #updateSoon(): Promise<void> {
    if (this.#waiting.size + this.#returning.size + (this.#underPick?.size ?? 0) === 0) return;
    // VS Code reports where it has put the cursor and the view of a new editor before it answers a later request.
    await this.#enqueue(readGrid);
    for (const pane of hiddenPanes()) await this.#enqueue(() => this.#openSlice(pane));
    await Promise.all(visibleEditors().map((editor) => this.#enqueue(() => this.#update(editor))));
  }

  /** Gives a large log an editor, which is then lined up like any other. */
  async #openSlice(pane: HiddenPane): Promise<void> {
    const log = this.#logIn(pane.uri);
    const line = log && lineOfLog(log);
    if (!line || !this.#waiting.delete(pane.key)) return;
    const putBack = await showSliceIn(pane, locationOfHit(log.uri, line), this.#slices);
    if (putBack) this.#places.set(pane.key, putBack);
    this.#waiting.add(pane.key);
  }

  async #update(editor: vscode.TextEditor): Promise<void> {
    if (!visibleEditors().includes(editor)) return;
    const key = keyOfEditor(editor);
    const putBack = this.#returning.get(key);
    this.#returning.delete(key);
    await putBack?.(editor);
    const followsAnswers = this.#underPick?.has(key) && key !== this.#previewing && !this.#placed.has(key);
    if (mayBeLog(editor) && (followsAnswers || this.#waiting.has(key))) await this.#lineUp(editor);
  }

  async #endPreview(key: string): Promise<void> {
    const editor = visibleEditors().find((other) => keyOfEditor(other) === key);
    if (!editor) return;
    const isLinedUp = this.#underPick?.has(key) ?? false;
    if (!isLinedUp || !this.#correlations.markIn(editor.document.uri)) await this.#places.get(key)?.(editor);
    if (isLinedUp) await this.#lineUp(editor);
  }

  async #lineUp(editor: vscode.TextEditor): Promise<void> {
    const answer = this.#correlations.marked;
    if (!answer) return;
    if (isAllLogs(editor.document)) return this.#lineUpAllLogs(editor, answer);
    const location = this.#inOtherPart(editor, answer) ?? this.#correlations.markIn(editor.document.uri);
    const gap = gapIn(editor, answer);
    // The line numbers of a large log are known only once it has been read.
    if (location?.byte !== undefined || (!location && gap === undefined)) return;
    this.remember(editor);
    if (location) this.#settleUnlessPicking(await this.#showLocation(editor, location));
    else if (gap !== undefined) this.#gapNote.show(editor, gap, await this.#coveredRows(editor));
  }

  async #lineUpAllLogs(editor: vscode.TextEditor, answer: Correlation): Promise<void> {
    this.remember(editor);
    await this.#allLogs.loadAround(anchorOf(answer));
    const line = this.markedLine(editor);
    if (line === undefined) return;
    await this.#showOnce(editor, line);
    this.#settleUnlessPicking(editor);
  }

  /** Finds the marked line in a rotated part of the same log, unless that part is in view already. */
  #inOtherPart({ document }: vscode.TextEditor, answer: Correlation): EditorLocation | undefined {
    const log = this.#logIn(document.uri);
    const part = log && betterPartOf(log, answer);
    const location = part?.marked && locationOfHit(part.uri, part.marked);
    return location && !this.editorOf(location.uri) ? location : undefined;
  }

  /** Shows a line in the pane of an editor, in another slice or rotated part if need be. Returns that pane's editor. */
  async #showLocation(editor: vscode.TextEditor, location: LogLine): Promise<vscode.TextEditor> {
    const lineInEditor = editorLineOf(editor, location);
    if (lineInEditor !== undefined) {
      await this.#showOnce(editor, lineInEditor);
      return editor;
    }
    const { uri, line } = await this.#slices.documentFor(location);
    const isShown = uri.toString() === editor.document.uri.toString();
    const shown = isShown ? editor : await this.#replace(editor, uri);
    await this.#show(shown, line);
    return shown;
  }

  /** Shows another document in the pane of an editor. Putting that back brings the editor back. */
  async #replace(editor: vscode.TextEditor, uri: vscode.Uri): Promise<vscode.TextEditor> {
    const oldKey = keyOfEditor(editor);
    const newKey = logKey(editor.viewColumn, uri);
    const putBack = this.#places.get(oldKey);
    this.#places.delete(oldKey);
    if (putBack) this.#places.set(newKey, putBack);
    if (this.#underPick?.delete(oldKey)) this.#underPick.set(newKey, undefined);
    this.#waiting.delete(newKey);
    return showInPlaceOf(editor, uri, true);
  }

  /** A later answer with the same line does not scroll again. */
  async #showOnce(editor: vscode.TextEditor, line: number): Promise<void> {
    const shown = this.#underPick?.get(keyOfEditor(editor));
    if (shown?.line !== line || shown.document !== editor.document) await this.#show(editor, line);
  }

  async #show(editor: vscode.TextEditor, line: number): Promise<void> {
    const key = keyOfEditor(editor);
    if (this.#underPick?.has(key)) this.#underPick.set(key, { document: editor.document, line });
    this.#gapNote.hide(editor);
    const coveredRows = await this.#coveredRows(editor);
    if (coveredRows === 0 || this.#compact.wraps(editor.document)) centerLine(editor, line);
    else await scrollToRow(editor, line, (middleRow) => Math.max(middleRow, coveredRows));
  }

  #settleUnlessPicking(editor: vscode.TextEditor): void {
    if (!this.#underPick) this.#settle(editor);
  }

  /** Leaves the mark of an editor where it is, and puts the cursor on it, unless the user has just placed that. */
  #settle(editor: vscode.TextEditor): void {
    const mark = this.#correlations.markIn(editor.document.uri);
    if (mark) this.#correlations.fixMark(mark);
    const line = this.markedLine(editor);
    if (line !== undefined && !this.#placed.has(keyOfEditor(editor)))
      editor.selection = new vscode.Selection(line, 0, line, 0);
  }

  async #coveredRows({ viewColumn = vscode.ViewColumn.One, document }: vscode.TextEditor): Promise<number> {
    if (!this.#underPick) return 0;
    const fontSize = vscode.workspace.getConfiguration('editor', document).get('fontSize', 14);
    return countCoveredRows(await readGrid(), viewColumn, fontSize);
  }

  #clearNotes(): void {
    clearJumpTargets();
    for (const editor of visibleEditors()) this.#gapNote.hide(editor);
  }
}

const isByUser = (kind: vscode.TextEditorSelectionChangeKind | undefined): boolean =>
  kind === vscode.TextEditorSelectionChangeKind.Mouse ||
  kind === vscode.TextEditorSelectionChangeKind.Keyboard;

/** Output channels and the sides of a diff have no column. */
const visibleEditors = (): vscode.TextEditor[] =>
  vscode.window.visibleTextEditors.filter(({ viewColumn }) => viewColumn !== undefined);

const keysOf = (tabs: readonly vscode.Tab[]): string[] =>
  tabs.flatMap(({ input, group }) =>
    input instanceof vscode.TabInputText ? logKey(group.viewColumn, input.uri) : [],
  );
