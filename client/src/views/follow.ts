import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type CorrelateParams, type Correlation } from '#protocol';
import { TOGGLE_FOLLOW } from '../commands/ids.ts';
import { isHandledLog, type ServerProcess } from '../languageClient.ts';
import { requestCorrelationSilently } from '../serverRequests.ts';
import { firstLineShown } from '../slices.ts';

/** The delay after a cursor move. A held arrow key moves the cursor thirty times a second. */
const DELAY_MS = 80;

/**
 * Scrolls the other visible logs to the record nearest in time to the cursor. It moves neither their cursors
 * nor the focus, which avoids a feedback loop.
 */
export class Follow implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #item = vscode.window.createStatusBarItem('logLens.follow', vscode.StatusBarAlignment.Right, 103);
  readonly #mark = vscode.window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new vscode.ThemeColor('editor.rangeHighlightBackground'),
  });
  readonly #listeners: vscode.Disposable;
  #isOn = false;
  #timer: NodeJS.Timeout | undefined;
  #latestRequest = 0;

  constructor(server: ServerProcess) {
    this.#server = server;
    this.#item.name = t('Follow in Other Logs');
    this.#item.command = TOGGLE_FOLLOW;
    this.#item.text = `$(sync) ${t('Following')}`;
    this.#item.tooltip = t('The other visible logs scroll to the time at the cursor. Click to stop.');
    this.#listeners = vscode.Disposable.from(
      vscode.window.onDidChangeTextEditorSelection(({ textEditor }) => {
        if (this.#isOn && textEditor === vscode.window.activeTextEditor) this.#followSoon(textEditor);
      }),
    );
  }

  toggle(): Promise<void> {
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

  #followSoon(editor: vscode.TextEditor): void {
    clearTimeout(this.#timer);
    const request = ++this.#latestRequest;
    this.#timer = setTimeout(() => {
      this.#follow(editor, request).catch(() => undefined);
    }, DELAY_MS);
  }

  async #follow(editor: vscode.TextEditor, request: number): Promise<void> {
    const others = visibleLogEditors().filter((other) => other !== editor);
    if (!isHandledLog(editor.document) || others.length === 0) return;
    const { document, selection } = editor;
    const params: CorrelateParams = {
      uri: document.uri.toString(),
      line: selection.active.line,
      scope: 'workspace',
      maxPerLog: 1,
    };
    const answer = await requestCorrelationSilently(this.#server, params);
    if (request !== this.#latestRequest || !this.#isOn) return;
    for (const other of others) this.#reveal(other, answer);
  }

  #reveal(editor: vscode.TextEditor, { logs }: Correlation): void {
    for (const { uri, nearest } of logs) {
      const firstLine = firstLineShown(editor.document.uri, uri);
      if (firstLine === undefined || nearest?.line === undefined) continue;
      const line = nearest.line - firstLine;
      if (line < 0 || line >= editor.document.lineCount) continue;
      const range = editor.document.lineAt(line).range;
      editor.setDecorations(this.#mark, [range]);
      editor.revealRange(range, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
      return;
    }
  }
}

const visibleLogEditors = (): vscode.TextEditor[] =>
  vscode.window.visibleTextEditors.filter(({ document }) => isHandledLog(document));
