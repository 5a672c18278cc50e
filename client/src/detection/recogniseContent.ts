import * as path from 'node:path';
import * as vscode from 'vscode';
import { BUNDLE_SCHEME, type RecogniseParams, requests } from '#protocol';
import { isOtherProgramLog } from './clientLogs.ts';
import { hasKnownKeywords, hasLogLines } from './contentChecks.ts';
import { isOnlyNamedLikeLog, type ServerProcess, startAndEndText } from '../connection/languageClient.ts';
import { FALLBACK_LANGUAGES, mayBeGuessed, setLogLanguage } from './logLanguage.ts';
import type { Presence } from './presence.ts';

/** The languages that the server found, so that a late guess is corrected at once. */
const knownLanguages = new WeakMap<vscode.TextDocument, string>();

const SAMPLE_LINES = 200;
const SAMPLE_CHARACTERS = 64 * 1024;

/**
 * Sets a document's language from its content if its name misleads, as with a tcpmon export called
 * `metrics.txt` or prose in a file called `gc.log`.
 */
export function recogniseContent(server: ServerProcess, presence: Presence): vscode.Disposable {
  const checkedUris = new Set<string>();
  const misnamedUris = new Set<string>();
  const guessedUris = new Set<string>();
  const check = (document: vscode.TextDocument): void => {
    const uri = document.uri.toString();
    if (!checkedUris.has(uri) && !misnamedUris.has(uri) && isOnlyNamedLikeLog(document)) {
      misnamedUris.add(uri);
      const isLog = hasLogLines(recogniseParamsOf(document).head);
      void vscode.languages.setTextDocumentLanguage(document, isLog ? 'log' : 'plaintext');
      return;
    }
    // A guess may arrive after the language was set. It is corrected once, because it may be the user's choice.
    const isNewGuess = server.started && mayBeGuessed(document) && !guessedUris.has(uri);
    const known = isNewGuess && knownLanguages.get(document);
    if (known) setLogLanguage(document, known).catch(() => undefined);
    if (isNewGuess) guessedUris.add(uri);
    else if (
      checkedUris.has(uri) ||
      !FALLBACK_LANGUAGES.has(document.languageId) ||
      !['file', 'untitled', BUNDLE_SCHEME].includes(document.uri.scheme)
    )
      return;
    // Beside ZooKeeper's logs, the server is always asked: it knows more layouts than the quick check.
    if (!mayBeSupportedLog(document) && !(presence.isShown && hasLogLines(recogniseParamsOf(document).head)))
      return;
    checkedUris.add(uri);
    const wasShown = presence.isShown;
    recognise(server, presence, document).then(
      // The next paste may be a log, and another program's log counts once ZooKeeper is found.
      (isLog) => isLog || (wasShown && !document.isUntitled) || checkedUris.delete(uri),
      () => checkedUris.delete(uri),
    );
  };
  const forget = (uri: vscode.Uri): void => {
    if (hasTab(uri)) return;
    for (const uris of [checkedUris, misnamedUris, guessedUris]) uris.delete(uri.toString());
  };
  const checkVisible = (): void =>
    vscode.window.visibleTextEditors.forEach(({ document }) => document.isUntitled || check(document));
  vscode.workspace.textDocuments.forEach(check);
  return vscode.Disposable.from(
    server.onDidSyncDocuments(checkVisible),
    presence.onDidAppear(checkVisible),
    vscode.workspace.onDidOpenTextDocument(check),
    // Only a large insertion, such as a paste into an empty editor, is worth another check.
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.some(({ text }) => text.length > 60)) check(document);
    }),
    // Changing the language also closes and reopens a document. The user's choice is kept while its tab is
    // open.
    vscode.workspace.onDidCloseTextDocument(({ uri }) => forget(uri)),
    // An untitled tab closes after its document, and the next one reuses its name.
    vscode.window.tabGroups.onDidChangeTabs(({ closed }) => {
      for (const { input } of closed) if (input instanceof vscode.TabInputText) forget(input.uri);
    }),
  );
}

function hasTab(uri: vscode.Uri): boolean {
  return vscode.window.tabGroups.all.some(({ tabs }) =>
    tabs.some(({ input }) => input instanceof vscode.TabInputText && input.uri.toString() === uri.toString()),
  );
}

/** Asks the server for the document's format and sets its language. Returns whether it is a supported log. */
async function recognise(
  server: ServerProcess,
  presence: Presence,
  document: vscode.TextDocument,
): Promise<boolean> {
  const subject = presence.isShown ? undefined : await presence.subjectOf(document);
  if (!subject && !presence.isShown) return false;
  const client = await server.client();
  const answer = await client.request(requests.recognise, recogniseParamsOf(document));
  const languageId = answer?.languageId ?? ((await isOtherProgramLog(server, document)) ? 'log' : undefined);
  if (languageId === undefined) return false;
  knownLanguages.set(document, languageId);
  await setLogLanguage(document, languageId);
  return true;
}

/** Whether a text might be a supported log. Does not need the server. */
export const mayBeSupportedLog = (document: vscode.TextDocument): boolean =>
  hasKnownKeywords(startAndEndText(document));

/** Returns the name and first lines of a document, from which the server recognises it. */
export function recogniseParamsOf(document: vscode.TextDocument): RecogniseParams {
  const head = document.getText(new vscode.Range(0, 0, SAMPLE_LINES, 0)).slice(0, SAMPLE_CHARACTERS);
  return { name: path.posix.basename(document.uri.path), head, uri: document.uri.toString() };
}
