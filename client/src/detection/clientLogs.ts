import * as vscode from 'vscode';
import { type InventoryAnswer, requests } from '#protocol';
import { hasClientLines, hasLogLines, hasPastedLines } from './contentChecks.ts';
import { isHandledLog, type ServerProcess, startAndEndText } from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';
import type { Presence } from './presence.ts';
import { MERGED_SCHEME } from '../views/allLogs/view.ts';

/** The languages that VS Code gives an application's log. */
export const OTHER_LOG_LANGUAGES = new Set(['log', 'plaintext']);
/** All Logs gets its hovers from the original logs. */
const IGNORED_SCHEMES = new Set(['output', MERGED_SCHEME]);
/** The visible lines are checked after scrolling has paused for this long. */
const SCROLL_DELAY_MS = 200;
/** Shorter insertions are assumed to be typed. */
const MIN_PASTE_CHARACTERS = 16;
const MAX_VISIBLE_CHARACTERS = 64 * 1024;

/** Whether a file is the log of a program other than ZooKeeper. Never starts the server. */
export async function isOtherProgramLog(
  server: ServerProcess,
  { uri, isUntitled }: vscode.TextDocument,
): Promise<boolean> {
  if (isUntitled) return false;
  const info = await server.requestIfRunning(requests.showing, { uri: uri.toString() });
  return info?.languageId === 'log';
}

const hasZooKeeperLogs = (inventory: InventoryAnswer | undefined): boolean =>
  inventory?.formats.some(({ id }) => id === 'zookeeper') ?? false;

/** Whether the workspace has a server log. Never starts the server. */
export const isBesideServerLogs = async (server: ServerProcess): Promise<boolean> =>
  hasZooKeeperLogs(await server.requestIfRunning(requests.inventory, {}));

/**
 * Enables hover and references in an application's log or pasted text that has ZooKeeper client lines. It
 * checks the visible lines, and the start and end of the document. The server decides. Until it has found
 * ZooKeeper, it is asked only about texts with one of a few keywords. Beside server logs, every log is enabled.
 */
export function watchClientLogs(server: ServerProcess, presence: Presence): vscode.Disposable {
  let timer: NodeJS.Timeout | undefined;
  const check = (editor: vscode.TextEditor | undefined, checkEnds: boolean): void => {
    if (!editor) return;
    const { document, visibleRanges } = editor;
    // VS Code guesses a language for an untitled text, such as Java for a stack trace.
    const isGuessed = document.isUntitled && !isHandledLog(document) && document.languageId !== 'markdown';
    if (
      !(OTHER_LOG_LANGUAGES.has(document.languageId) || isGuessed) ||
      IGNORED_SCHEMES.has(document.uri.scheme)
    )
      return;
    if (server.isEnabledIn(document)) return;
    const text = checkEnds ? startAndEndText(document) : '';
    const visibleText = visibleRanges
      .map((range) => document.getText(range).slice(0, MAX_VISIBLE_CHARACTERS))
      .join('\n');
    const mayBeClient = (part: string): boolean =>
      hasClientLines(part) || (presence.isShown && (document.isUntitled ? part !== '' : hasLogLines(part)));
    const findsClient = async (): Promise<boolean> => {
      const asksEnds = mayBeClient(text) || hasPastedLines(text, !document.isUntitled);
      if (asksEnds && (await presence.subjectOf(document)) === 'zookeeper') return true;
      const asksVisible = !text.includes(visibleText) && mayBeClient(visibleText);
      return asksVisible && (await presence.subjectOfPart(document, visibleText)) === 'zookeeper';
    };
    const enable = async (): Promise<void> => {
      const isEnabled =
        (await findsClient()) ||
        (checkEnds &&
          presence.isShown &&
          document.languageId === 'log' &&
          (await isOtherProgramLog(server, document)) &&
          (await isBesideServerLogs(server)));
      if (!isEnabled || document.isClosed) return;
      await server.enableIn(document);
      await sendOpenTabs(server);
    };
    // A startup error is logged to the output channel.
    enable().catch(() => undefined);
  };
  const checkIfVisible = (document: vscode.TextDocument): void =>
    check(
      vscode.window.visibleTextEditors.find((editor) => editor.document === document),
      true,
    );
  const checkVisible = (): void => vscode.window.visibleTextEditors.forEach((editor) => check(editor, true));
  check(vscode.window.activeTextEditor, true);
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveTextEditor((editor) => check(editor, true)),
    vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => {
      clearTimeout(timer);
      timer = setTimeout(() => check(textEditor, false), SCROLL_DELAY_MS);
    }),
    server.onDidSyncDocuments(checkVisible),
    presence.onDidAppear(checkVisible),
    // Changing the language reopens the document.
    vscode.workspace.onDidOpenTextDocument(checkIfVisible),
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.some(({ text }) => text.length >= MIN_PASTE_CHARACTERS)) checkIfVisible(document);
    }),
    { dispose: () => clearTimeout(timer) },
  );
}
