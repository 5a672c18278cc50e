import { t } from '#translate';
import * as vscode from 'vscode';
import { type CorrelateParams, type Correlation } from '#protocol';
import { TOGGLE_FOLLOW } from '../../commands/ids.ts';
import type { ServerProcess } from '../../connection/languageClient.ts';
import { requestCorrelationSilently } from '../../connection/serverRequests.ts';
import { type AllLogs, isAllLogs } from '../allLogs/view.ts';
import { lineAtMoment, mayBeLog } from './editorLines.ts';
import { centerLine, detectorOf } from './scroll.ts';

/** The delay after a cursor move. A held arrow key moves the cursor thirty times a second. */
const DELAY_MS = 80;

/**
 * Scrolls the other visible logs to the time at the cursor, or at the middle of a log that the user scrolls. It
 * moves neither their cursors nor the focus.
 */
export class Follow implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #allLogs: AllLogs;
  readonly #item = vscode.window.createStatusBarItem('logLens.follow', vscode.StatusBarAlignment.Right, 103);
  readonly #mark = vscode.window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new vscode.ThemeColor('logLens.landingBackground'),
  });
  readonly #listeners: vscode.Disposable;
  #isOn = false;
  #timer: NodeJS.Timeout | undefined;
  #latestRequest = 0;

  constructor(server: ServerProcess, allLogs: AllLogs) {
    this.#allLogs = allLogs;
    this.#server = server;
    this.#item.name = t('Scroll Logs Together');
    this.#item.command = TOGGLE_FOLLOW;
    this.#item.text = `$(sync) ${t('Scrolling together')}`;
    this.#item.tooltip = t('The other visible logs scroll to the time at the cursor. Click to stop.');
    this.#listeners = vscode.Disposable.from(
      vscode.window.onDidChangeTextEditorSelection(({ textEditor }) => {
        detectorOf(textEditor).cursorMoved(performance.now());
        if (this.#isOn && textEditor === vscode.window.activeTextEditor) this.#followSoon(textEditor);
      }),
      vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#viewChanged(textEditor)),
    );
  }

  toggle(): Promise<void> {
    for (const visible of vscode.window.visibleTextEditors) this.#viewChanged(visible);
    this.#isOn = !this.#isOn;
    this.#showItem();
    const editor = vscode.window.activeTextEditor;
    if (this.#isOn && editor) this.#followSoon(editor);
    else this.#clear();
    return Promise.resolve();
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#listeners.dispose();
    this.#item.dispose();
    this.#mark.dispose();
  }

  #showItem(): void {
    if (this.#isOn) this.#item.show();
    else this.#item.hide();
  }

  #clear(): void {
    for (const editor of vscode.window.visibleTextEditors) editor.setDecorations(this.#mark, []);
  }

  #viewChanged(editor: vscode.TextEditor): void {
    // Folded stack traces split the view into several ranges.
    const first = editor.visibleRanges[0]?.start.line;
    const last = editor.visibleRanges.at(-1)?.end.line;
    if (first === undefined || last === undefined) return;
    const isScrolling = detectorOf(editor).viewChanged({ first, last }, performance.now());
    if (isScrolling && this.#isOn) this.#followSoon(editor, (first + last) >> 1);
  }

  #followSoon(editor: vscode.TextEditor, line = editor.selection.active.line): void {
    if (!mayBeLog(editor)) return;
    clearTimeout(this.#timer);
    const request = ++this.#latestRequest;
    this.#timer = setTimeout(() => {
      // The request fails for a text that is not a dated log.
      this.#follow(editor, line, request).catch(() => undefined);
    }, DELAY_MS);
  }

  async #follow(editor: vscode.TextEditor, line: number, request: number): Promise<void> {
    const others = vscode.window.visibleTextEditors.filter((other) => other !== editor && mayBeLog(other));
    const { document } = editor;
    const start = isAllLogs(document) ? this.#allLogs.anchorAt(line) : { uri: document.uri.toString(), line };
    if (!start || others.length === 0) return;
    const params: CorrelateParams = { uri: start.uri, line: start.line, scope: 'workspace', maxPerLog: 1 };
    const answer = await requestCorrelationSilently(this.#server, params);
    if (request !== this.#latestRequest || !this.#isOn) return;
    editor.setDecorations(this.#mark, [new vscode.Range(line, 0, line, 0)]);
    for (const other of others) if (other.document !== document) this.#reveal(other, answer);
  }

  #reveal(editor: vscode.TextEditor, answer: Correlation): void {
    // The marked line would hold the view still while the user scrolls on.
    const line = lineAtMoment(editor, answer, this.#allLogs);
    if (line === undefined) return;
    editor.setDecorations(this.#mark, [new vscode.Range(line, 0, line, 0)]);
    centerLine(editor, line);
  }
}
