import * as vscode from 'vscode';
import { isNotes, type ServerProcess } from './languageClient.ts';
import { sendOpenTabs } from './openTabs.ts';

/** Markdown is checked again after typing has paused for this long. */
const TYPING_DELAY_MS = 500;

/** Starts the server when Markdown in the active editor quotes logs, and offers Correlate there. */
export function watchNotes(server: ServerProcess): vscode.Disposable {
  let timer: NodeJS.Timeout | undefined;
  let wasNotes = false;
  const check = (): void => {
    const document = vscode.window.activeTextEditor?.document;
    const inNotes = document !== undefined && isNotes(document);
    if (inNotes !== wasNotes) void vscode.commands.executeCommand('setContext', 'logLens.inNotes', inNotes);
    wasNotes = inNotes;
    // A startup error is logged to the output channel. The next check tries again.
    if (inNotes && !server.started) sendOpenTabs(server).catch(() => undefined);
  };
  const scheduleCheck = ({ languageId }: vscode.TextDocument): void => {
    if (languageId !== 'markdown' && !wasNotes) return;
    clearTimeout(timer);
    timer = setTimeout(check, TYPING_DELAY_MS);
  };
  check();
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveTextEditor(check),
    // Changing the language reopens the document.
    vscode.workspace.onDidOpenTextDocument(scheduleCheck),
    vscode.workspace.onDidChangeTextDocument(({ document }) => scheduleCheck(document)),
    { dispose: () => clearTimeout(timer) },
  );
}
