// Reads the cursor of an editor that VS Code hides from extensions. Only a breakpoint gives its line away.

import * as vscode from 'vscode';
import { DebugSessions } from './debugSessions.ts';

/** The language in which the manifest allows breakpoints, while the context key is set. */
const LANGUAGE = 'zookeeper-log';
const CONTEXT_KEY = 'logLens.readsCursor';

const debugSessions = new DebugSessions();
let reading: Promise<number | undefined> | undefined;

/** Follows the debug sessions, for `canReadHiddenCursor`. */
export const watchDebugSessions = (): vscode.Disposable =>
  vscode.Disposable.from(
    vscode.debug.onDidStartDebugSession(({ id }) => debugSessions.start(id)),
    vscode.debug.onDidTerminateDebugSession(({ id }) => debugSessions.end(id)),
  );

/** Whether a breakpoint harms nothing. Adding one activates all of the user's, and a debugger would get it. */
export function canReadHiddenCursor(): boolean {
  if (reading !== undefined) return true;
  const { activeDebugSession, breakpoints } = vscode.debug;
  return breakpoints.length === 0 && !debugSessions.isAnyRunning(activeDebugSession?.id);
}

/**
 * Returns the 0-based cursor line of the active tab, which must show the text of `uri`. `languageId` is the language
 * that the log should have.
 */
export function readHiddenCursor(uri: vscode.Uri, languageId: string): Promise<number | undefined> {
  // A second reading would toggle the breakpoint of the first.
  return (reading ??= read(uri, languageId).finally(() => (reading = undefined)));
}

async function read(uri: vscode.Uri, languageId: string): Promise<number | undefined> {
  await vscode.commands.executeCommand('setContext', CONTEXT_KEY, true);
  try {
    const line = await addAndRemove();
    if (line !== undefined) return line;
    // The file has another language, and VS Code never allows breakpoints in `log`.
    await setLanguage(uri, LANGUAGE);
    return await addAndRemove().finally(() => setLanguage(uri, languageId));
  } finally {
    await vscode.commands.executeCommand('setContext', CONTEXT_KEY, false);
  }
}

/** VS Code changes the language, and then fails to find the document that it should return. */
const setLanguage = (uri: vscode.Uri, languageId: string): Thenable<unknown> =>
  vscode.languages
    .setTextDocumentLanguage({ uri } as vscode.TextDocument, languageId)
    .then(undefined, () => undefined);

/** Adds a breakpoint at each cursor, removes them again, and returns the first line. */
async function addAndRemove(): Promise<number | undefined> {
  const added: vscode.Breakpoint[] = [];
  const listener = vscode.debug.onDidChangeBreakpoints((change) => added.push(...change.added));
  try {
    await vscode.commands.executeCommand('editor.debug.action.toggleBreakpoint');
  } finally {
    listener.dispose();
    vscode.debug.removeBreakpoints(added);
  }
  const [first] = added;
  return first instanceof vscode.SourceBreakpoint ? first.location.range.start.line : undefined;
}
