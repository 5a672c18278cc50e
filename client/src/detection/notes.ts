import * as vscode from 'vscode';
import { findTimestamp } from '#protocol';
import { isClientTextForServer } from './clientLogs.ts';
import {
  isNotes,
  mayBeExport,
  NOTES_LANGUAGES,
  type ServerProcess,
  startAndEndText,
} from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';

/** Notes are checked again after typing has paused for this long. */
const TYPING_DELAY_MS = 500;
/** A longer insertion was pasted, and is checked at once. */
const MAX_TYPED_LENGTH = 20;

/**
 * Starts the server when the text in the active editor quotes or exports logs, and offers Correlate there.
 *
 * The context key `logLens.notes` holds the paths of such texts. A flag for the active editor would be stale
 * just after a change of tabs. `logLens.datedNotes` holds the texts with any timestamp, whose menu offers
 * Correlate only beside server logs. The key does not wait for either, once the server runs.
 */
export function watchNotes(server: ServerProcess): vscode.Disposable {
  let timer: NodeJS.Timeout | undefined;
  const notes = new DocumentContext('logLens.notes');
  const datedNotes = new DocumentContext('logLens.datedNotes');
  /** Notes that quote only lines which the server knows. */
  const confirmed = new WeakSet<vscode.TextDocument>();
  const askServer = async (document: vscode.TextDocument): Promise<void> => {
    const isClient = await isClientTextForServer(server, [startAndEndText(document)]);
    if (isClient === confirmed.has(document)) return;
    if (isClient) confirmed.add(document);
    else confirmed.delete(document);
    check();
  };
  const check = (): void => {
    const document = vscode.window.activeTextEditor?.document;
    if (!document) return;
    notes.mark(
      document,
      NOTES_LANGUAGES.has(document.languageId)
        ? isNotes(document) || confirmed.has(document)
        : document.languageId !== 'log' && mayBeExport(document),
    );
    datedNotes.mark(document, hasDatedLine(document));
    if (server.started && !isNotes(document) && (datedNotes.has(document) || confirmed.has(document)))
      void askServer(document);
    // The server would otherwise read an older text from disk.
    const hasUnsavedDates =
      server.started && document.isDirty && !document.isUntitled && datedNotes.has(document);
    // A startup error is logged to the output channel. The next check tries again.
    if (notes.has(document) || hasUnsavedDates) enable(server, document).catch(() => undefined);
  };
  const scheduleCheck = (document: vscode.TextDocument, delayMs = 0): void => {
    if (!NOTES_LANGUAGES.has(document.languageId) && !notes.has(document)) return;
    clearTimeout(timer);
    timer = setTimeout(check, delayMs);
  };
  check();
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveTextEditor(check),
    server.onDidSyncDocuments(check),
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
