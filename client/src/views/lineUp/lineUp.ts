import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type Correlation, parseSliceUri, visibleText } from '#protocol';
import { type Correlations, fileOf } from '../../correlation/correlations.ts';
import type { LogLine, Slices } from '../../documents/slices.ts';
import { editorLineOf } from '../../navigation/openAt.ts';
import type { Places } from '../../navigation/places.ts';
import { type AllLogs, isAllLogs } from '../allLogs/view.ts';
import { markLine } from '../jumpDecorations.ts';
import { readGrid } from '../layout.ts';
import { anchorOf, lineAtMoment, mayBeLog, momentIn, scrollToLine } from './editorLines.ts';
import { keyOfEditor, logKey, rememberPlace, showInPlaceOf } from './editorPlace.ts';
import { countCoveredLines } from './underPick.ts';

/** A line of an editor, with the document that the editor then showed. */
interface MarkedLine {
  readonly document: vscode.TextDocument;
  readonly line: number;
}

/**
 * Scrolls the other open logs to the moment of a correlation, and back. It moves no cursor and no focus. A log in
 * a hidden tab is scrolled when it is next shown, once.
 */
export class LineUp implements vscode.Disposable {
  readonly #correlations: Correlations;
  readonly #slices: Slices;
  readonly #allLogs: AllLogs;
  readonly #gapStyle = vscode.window.createTextEditorDecorationType({
    before: {
      margin: '0 2em 0 0',
      color: new vscode.ThemeColor('editorWarning.foreground'),
      fontStyle: 'italic',
    },
  });
  readonly #listeners: vscode.Disposable;
  #places: Places = new Map();
  /** The logs that are not at the moment yet, because they are hidden or still being read. */
  #waiting = new Set<string>();
  /** The logs that are to be put back when their tab is shown. */
  readonly #returning: Places = new Map();
  /** While the pick is open: the logs that follow its later answers, and the line that each shows. */
  #underPick: Map<string, MarkedLine | undefined> | undefined;
  /** Those of them that show a selected row instead of the moment. */
  readonly #previewing = new Set<string>();
  /** Changes of editors run one after another. */
  #queue: Promise<void> = Promise.resolve();

  constructor(correlations: Correlations, slices: Slices, allLogs: AllLogs) {
    this.#correlations = correlations;
    this.#slices = slices;
    this.#allLogs = allLogs;
    this.#listeners = vscode.Disposable.from(
      this.#gapStyle,
      correlations.onDidChange(() => void this.#updateSoon()),
      vscode.window.onDidChangeVisibleTextEditors(() => void this.#updateSoon()),
      // A tab that is opened at a line, by a link or a search, stays there. So does a new tab of the same log.
      vscode.window.onDidChangeTextEditorSelection(({ textEditor, kind }) => {
        if (kind === undefined) return;
        this.#leaveAlone(keyOfEditor(textEditor));
        this.#previewing.add(keyOfEditor(textEditor));
      }),
      vscode.window.tabGroups.onDidChangeTabs(({ opened }) => {
        for (const key of keysOf(opened)) this.#leaveAlone(key);
      }),
    );
  }

  /**
   * Lines up all open logs except the one that `stays`, clear of the pick that is about to open. `places` gets where
   * they were.
   */
  async begin(stays: vscode.TextEditor | undefined, places: Places): Promise<void> {
    await this.#queue;
    this.#clearMarks();
    this.#places = places;
    this.#waiting = new Set(keysOf(vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs)));
    if (stays) this.#waiting.delete(keyOfEditor(stays));
    const visible = visibleLogs().map(keyOfEditor);
    this.#underPick = new Map(visible.filter((key) => this.#waiting.has(key)).map((key) => [key, undefined]));
    this.#previewing.clear();
    await this.#updateSoon();
  }

  /** Whether a visible editor shows the moment, or says why it cannot. */
  get isInView(): boolean {
    return visibleLogs().some((editor) => this.#places.has(keyOfEditor(editor)));
  }

  /** Returns the visible editor of a log, unless it is in the column `except`. */
  editorOf(log: vscode.Uri, except: vscode.ViewColumn | undefined): vscode.TextEditor | undefined {
    return visibleLogs().find(
      (editor) => editor.viewColumn !== except && keyOfEditor(editor) === logKey(editor.viewColumn, log),
    );
  }

  /** Shows a row of the pick in the editor of its log. */
  preview(editor: vscode.TextEditor, location: LogLine): Promise<void> {
    return this.#enqueue(async () => {
      this.remember(editor);
      this.#previewing.add(keyOfEditor(editor));
      const { uri, line } = await this.#slices.documentFor(location);
      const isShown = uri.toString() === editor.document.uri.toString();
      await this.#show(isShown ? editor : await showInPlaceOf(editor, uri, true), line);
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
      for (const editor of visibleLogs()) {
        const marked = this.#underPick?.get(keyOfEditor(editor));
        if (marked?.document === editor.document) await this.#show(editor, marked.line);
      }
    });
  }

  /** Leaves the logs where they are, now that the pick has closed. */
  keep(): Promise<void> {
    return this.#enqueue(async () => {
      const answer = this.#correlations.current?.answer;
      const keys = this.#underPick;
      this.#underPick = undefined;
      for (const editor of visibleLogs()) {
        const gap = answer && keys?.has(keyOfEditor(editor)) && momentIn(editor.document, answer).gap;
        if (gap) await this.#showGap(editor, gap);
      }
    });
  }

  /** Puts the logs back where they were. By default, these are the logs of the latest correlation. */
  async putBack(places = this.#places): Promise<void> {
    await this.#queue;
    this.#underPick = undefined;
    this.#waiting.clear();
    this.#clearMarks();
    for (const [key, putBack] of places) this.#returning.set(key, putBack);
    places.clear();
    await this.#updateSoon();
  }

  dispose(): void {
    this.#listeners.dispose();
  }

  #leaveAlone(key: string): void {
    this.#waiting.delete(key);
    this.#returning.delete(key);
  }

  /** An editor that closes meanwhile, or a slice that cannot be read, affects no other log. */
  #enqueue(change: () => Promise<unknown>): Promise<void> {
    const ignore = (): void => undefined;
    return (this.#queue = this.#queue.then(change).then(ignore, ignore));
  }

  async #updateSoon(): Promise<void> {
    if (this.#waiting.size + this.#returning.size + (this.#underPick?.size ?? 0) === 0) return;
    // VS Code reports where it has put the cursor and the view of a new editor before it answers a later request.
    await this.#enqueue(readGrid);
    await Promise.all(visibleLogs().map((editor) => this.#enqueue(() => this.#update(editor))));
  }

  async #update(editor: vscode.TextEditor): Promise<void> {
    const key = keyOfEditor(editor);
    const putBack = this.#returning.get(key);
    this.#returning.delete(key);
    await putBack?.(editor);
    const answer = this.#correlations.current?.answer;
    const followsAnswers = this.#underPick?.has(key) && !this.#previewing.has(key);
    if (answer && (followsAnswers || this.#waiting.has(key))) await this.#lineUp(editor, answer);
  }

  async #lineUp(editor: vscode.TextEditor, answer: Correlation): Promise<void> {
    const { location, gap } = momentIn(editor.document, answer);
    if (!location && gap === undefined && !isAllLogs(editor.document)) return;
    this.remember(editor);
    if (gap !== undefined) return this.#showGap(editor, gap);
    let shown = editor;
    if (location) shown = await this.#editorWith({ uri: fileOf(location.uri), line: location.line }, editor);
    else await this.#allLogs.loadAround(anchorOf(answer));
    const line = lineAtMoment(shown, answer, this.#allLogs);
    const marked = this.#underPick?.get(keyOfEditor(shown));
    if (line === undefined) return;
    if (marked?.line === line && marked.document === shown.document) markLine(shown, line);
    else await this.#show(shown, line);
  }

  /** Replaces a slice that lacks a line of its log with one that has it. */
  async #editorWith(location: LogLine, editor: vscode.TextEditor): Promise<vscode.TextEditor> {
    const isSlice = parseSliceUri(editor.document.uri.toString()) !== undefined;
    if (!isSlice || editorLineOf(editor, location) !== undefined) return editor;
    const { uri } = await this.#slices.sliceFor(location);
    return showInPlaceOf(editor, uri, true);
  }

  async #show(editor: vscode.TextEditor, line: number): Promise<void> {
    const key = keyOfEditor(editor);
    if (this.#underPick?.has(key)) this.#underPick.set(key, { document: editor.document, line });
    editor.setDecorations(this.#gapStyle, []);
    markLine(editor, line);
    scrollToLine(editor, line, await this.#coveredLines(editor));
  }

  /** Says why a log does not scroll, on its first line that is in view and not under the pick. */
  async #showGap(editor: vscode.TextEditor, gap: string): Promise<void> {
    const covered = await this.#coveredLines(editor);
    const first = editor.visibleRanges[0]?.start.line ?? 0;
    const last = editor.visibleRanges.at(-1)?.end.line ?? 0;
    // The line at the upper edge may be half hidden.
    const line = Math.min(first + Math.max(covered, Math.sign(first)), last);
    const contentText = visibleText(t('Not lined up: {0}', gap));
    const range = new vscode.Range(line, 0, line, 0);
    editor.setDecorations(this.#gapStyle, [{ range, renderOptions: { before: { contentText } } }]);
  }

  async #coveredLines({ viewColumn = vscode.ViewColumn.One, document }: vscode.TextEditor): Promise<number> {
    if (!this.#underPick) return 0;
    const fontSize = vscode.workspace.getConfiguration('editor', document).get('fontSize', 14);
    return countCoveredLines(await readGrid(), viewColumn, fontSize);
  }

  #clearMarks(): void {
    for (const editor of visibleLogs()) {
      editor.setDecorations(this.#gapStyle, []);
      if (this.#places.has(keyOfEditor(editor))) markLine(editor, undefined);
    }
  }
}

const visibleLogs = (): vscode.TextEditor[] => vscode.window.visibleTextEditors.filter(mayBeLog);

const keysOf = (tabs: readonly vscode.Tab[]): string[] =>
  tabs.flatMap(({ input, group }) =>
    input instanceof vscode.TabInputText ? logKey(group.viewColumn, input.uri) : [],
  );
