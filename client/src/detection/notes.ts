import * as vscode from 'vscode';
import { findTimestamp } from '#protocol';
import {
  mayBeExport,
  mayBeNotes,
  NOTES_LANGUAGES,
  type ServerProcess,
  startAndEndText,
} from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';
import type { Presence } from './presence.ts';

/** Notes are checked again after typing has paused for this long. */
const TYPING_DELAY_MS = 500;
/** A longer insertion was pasted, and is checked at once. */
const MAX_TYPED_LENGTH = 20;

/**
 * Offers hovers and Correlate in the active editor, if the server finds that its text quotes or exports logs.
 *
 * The context key `logLens.notes` holds the paths of such texts. A flag for the active editor would be stale
 * just after a change of tabs. `logLens.datedNotes` holds the texts with any timestamp, whose menu offers
 * Correlate only beside server logs. The key does not wait for either, once ZooKeeper is recognised.
 */
export function watchNotes(server: ServerProcess, presence: Presence): vscode.Disposable {
  let timer: NodeJS.Timeout | undefined;
  const notes = new DocumentContext('logLens.notes');
  const datedNotes = new DocumentContext('logLens.datedNotes');
  const update = async (document: vscode.TextDocument): Promise<void> => {
    const { languageId, version } = document;
    datedNotes.mark(document, hasDatedLine(document));
    const hasDates = presence.isShown && datedNotes.has(document);
    // The server would otherwise read an older text from disk.
    if (hasDates && document.isDirty && !document.isUntitled) await enable(server, document);
    const isWorthAsking = NOTES_LANGUAGES.has(languageId)
      ? hasDates || mayBeNotes(document)
      : languageId !== 'log' && mayBeExport(document);
    const subject = isWorthAsking ? await presence.subjectOf(document) : undefined;
    if (document.isClosed || document.version !== version || document.languageId !== languageId) return;
    notes.mark(document, subject !== undefined && presence.isShown);
    if (subject) await enable(server, document);
  };
  const check = (): void => {
    const document = vscode.window.activeTextEditor?.document;
    // A startup error is logged to the output channel. The next check tries again.
    if (document) update(document).catch(() => undefined);
  };
  const scheduleCheck = (document: vscode.TextDocument, delayMs = 0): void => {
    if (!NOTES_LANGUAGES.has(document.languageId) && !notes.has(document)) return;
    clearTimeout(timer);
    timer = setTimeout(check, delayMs);
  };
  check();
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveTextEditor(check),
    presence.onDidAppear(check),
    // Changing the language reopens the document.
    vscode.workspace.onDidOpenTextDocument((document) => scheduleCheck(document)),
    vscode.workspace.onDidCloseTextDocument((document) => {
      notes.mark(document, false);
      datedNotes.mark(document, false);
    }),
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      const isPaste = contentChanges.some(({ text }) => text.length > MAX_TYPED_LENGTH);
      scheduleCheck(document, isPaste ? 0 : TYPING_DELAY_MS);
    }),
    { dispose: () => clearTimeout(timer) },
  );
}

const hasDatedLine = (document: vscode.TextDocument): boolean =>
  NOTES_LANGUAGES.has(document.languageId) && startAndEndText(document).split('\n').some(findTimestamp);

/** A context key that holds the paths of some documents. */
class DocumentContext {
  readonly #key: string;
  readonly #documents = new Set<vscode.TextDocument>();

  constructor(key: string) {
    this.#key = key;
  }

  has(document: vscode.TextDocument): boolean {
    return this.#documents.has(document);
  }

  mark(document: vscode.TextDocument, isIncluded: boolean): void {
    if (isIncluded === this.has(document)) return;
    if (isIncluded) this.#documents.add(document);
    else this.#documents.delete(document);
    // VS Code's `resourcePath` is `fsPath` for local files, and `path` for all others.
    const paths = [...this.#documents].flatMap(({ uri }) => [uri.fsPath, uri.path]);
    void vscode.commands.executeCommand('setContext', this.#key, paths);
  }
}

async function enable(server: ServerProcess, document: vscode.TextDocument): Promise<void> {
  // The server gets all Markdown, but plain text only on request.
  const isMarkdown = document.languageId === 'markdown';
  if (isMarkdown ? server.started : server.isEnabledIn(document)) return;
  if (!isMarkdown) await server.enableIn(document);
  await sendOpenTabs(server);
}
