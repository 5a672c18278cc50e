// Reads the cursor of an editor that VS Code hides from extensions. Only a breakpoint gives its line away.

import * as vscode from 'vscode';
import { isLoaded } from '../detection/largeFiles.ts';

/** The language in which the manifest allows breakpoints, while the context key is set. */
const LANGUAGE = 'zookeeper-log';
const CONTEXT_KEY = 'logLens.readsCursor';

let reading: Promise<number | undefined> | undefined;

/**
 * Returns the 0-based cursor line of the active tab, which must show `uri`. Undefined if VS Code has refused to
 * load the file. `languageId` is the language that the log should have.
 */
export function readHiddenCursor(uri: vscode.Uri, languageId: string): Promise<number | undefined> {
  // A second reading would take the breakpoint of the first for the user's.
  return (reading ??= read(uri, languageId).finally(() => (reading = undefined)));
}

async function read(uri: vscode.Uri, languageId: string): Promise<number | undefined> {
  if (!(await isLoaded(uri))) return undefined;
  await vscode.commands.executeCommand('setContext', CONTEXT_KEY, true);
  try {
    const line = await toggleAndUndo();
    if (line !== undefined) return line;
    // The file has another language, and VS Code never allows breakpoints in `log`.
    await setLanguage(uri, LANGUAGE);
    return await toggleAndUndo().finally(() => setLanguage(uri, languageId));
  } finally {
    await vscode.commands.executeCommand('setContext', CONTEXT_KEY, false);
  }
}

/** VS Code changes the language, and then fails to find the document that it should return. */
const setLanguage = (uri: vscode.Uri, languageId: string): Thenable<unknown> =>
  vscode.languages
    .setTextDocumentLanguage({ uri } as vscode.TextDocument, languageId)
    .then(undefined, () => undefined);

/** Toggles the breakpoint at each cursor, puts all breakpoints back as they were, and returns the first line. */
async function toggleAndUndo(): Promise<number | undefined> {
  const changes: vscode.BreakpointsChangeEvent[] = [];
  const listener = vscode.debug.onDidChangeBreakpoints((change) => changes.push(change));
  try {
    await vscode.commands.executeCommand('editor.debug.action.toggleBreakpoint');
  } finally {
    listener.dispose();
    vscode.debug.removeBreakpoints(changes.flatMap(({ added }) => added));
    vscode.debug.addBreakpoints(changes.flatMap(({ removed }) => removed));
  }
  const [first] = changes.flatMap(({ added, removed }) => [...added, ...removed]);
  return first instanceof vscode.SourceBreakpoint ? first.location.range.start.line : undefined;
}
