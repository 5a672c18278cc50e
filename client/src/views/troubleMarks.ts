import * as vscode from 'vscode';
import { requests, type TroubleLines } from '#protocol';
import { isHandledLog, type ServerProcess } from '../connection/languageClient.ts';

/** The delay before a whole log is read, so that a passing preview costs nothing. */
const DELAY_MS = 700;
/** A log that keeps changing is read again only after this many times as long as the last reading took. */
const REST_FACTOR = 10;

interface Reading {
  readonly version: number;
  readonly restsUntil: number;
  readonly lines: TroubleLines;
}

/** Marks errors, long pauses and retransmissions in the overview ruler of every visible log. */
export function markTrouble(server: ServerProcess): vscode.Disposable {
  const styles = { warnings: rulerStyle('warning'), errors: rulerStyle('error') };
  const readings = new WeakMap<vscode.TextDocument, Reading>();
  const running = new Map<vscode.TextDocument, vscode.CancellationTokenSource>();

  const read = async (document: vscode.TextDocument): Promise<void> => {
    const cancel = new vscode.CancellationTokenSource();
    running.set(document, cancel);
    const restMs = (readings.get(document)?.restsUntil ?? 0) - performance.now();
    await new Promise((resolve) => setTimeout(resolve, Math.max(DELAY_MS, restMs)));
    const { uri, version } = document;
    const startedAt = performance.now();
    const lines = await server.requestIfRunning(requests.trouble, { uri: uri.toString() }, cancel.token);
    const restsUntil = startedAt + (performance.now() - startedAt) * REST_FACTOR;
    running.delete(document);
    if (lines) readings.set(document, { version, restsUntil, lines });
    if (lines || cancel.token.isCancellationRequested) update();
    cancel.dispose();
  };
  const update = (): void => {
    const editors = vscode.window.visibleTextEditors.filter(({ document }) => isHandledLog(document));
    for (const [document, cancel] of running)
      if (!editors.some((editor) => editor.document === document)) cancel.cancel();
    for (const editor of editors) {
      const reading = readings.get(editor.document);
      if (reading?.version !== editor.document.version && !running.has(editor.document))
        void read(editor.document);
      for (const kind of ['warnings', 'errors'] as const)
        editor.setDecorations(
          styles[kind],
          reading?.lines[kind].map((line) => new vscode.Range(line, 0, line, 0)) ?? [],
        );
    }
  };
  return vscode.Disposable.from(
    ...Object.values(styles),
    vscode.window.onDidChangeVisibleTextEditors(update),
    // Changing the language reopens the document.
    vscode.workspace.onDidOpenTextDocument(update),
    vscode.workspace.onDidChangeTextDocument(({ document }) => isHandledLog(document) && update()),
    server.onDidSyncDocuments(update),
  );
}

const rulerStyle = (severity: 'warning' | 'error'): vscode.TextEditorDecorationType =>
  vscode.window.createTextEditorDecorationType({
    overviewRulerColor: new vscode.ThemeColor(`editorOverviewRuler.${severity}Foreground`),
    overviewRulerLane: vscode.OverviewRulerLane.Right,
  });
