import * as vscode from 'vscode';
import {
  isHandledLog,
  isNotes,
  NOTES_LANGUAGES,
  type ServerProcess,
  startAndEndText,
} from '../connection/languageClient.ts';
import { hasOnlyGcLines } from './contentChecks.ts';

/**
 * Decides whether our views, keys, status items and tools for assistants appear: the context key `logLens.inUse`.
 *
 * They appear while the server runs, which it does only in a window that has logs, or in which the user ran one of our
 * commands. But any Java program may write a GC log. One that starts the server gets only colours and hovers, until
 * there is a sign of ZooKeeper.
 */
export class Presence implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #appeared = new vscode.EventEmitter<void>();
  /** Fires when a window that had only GC logs gets everything else. */
  readonly onDidAppear = this.#appeared.event;
  readonly #listeners: vscode.Disposable;
  #isForGcLog = false;
  #isWanted = false;

  constructor(server: ServerProcess) {
    this.#server = server;
    const lookForZooKeeper = (): void => {
      if (this.#isForGcLog && this.#hasOtherDocument()) this.show();
    };
    this.#listeners = vscode.Disposable.from(
      this.#appeared,
      server.onDidStartOrStop(() => {
        const hasGcLog = vscode.workspace.textDocuments.some(isAboutGcOnly);
        this.#isForGcLog = !this.#isWanted && hasGcLog && !this.#hasOtherDocument();
        this.#setContext();
      }),
      server.onDidSyncDocuments(lookForZooKeeper),
      vscode.workspace.onDidOpenTextDocument(lookForZooKeeper),
    );
  }

  get isShown(): boolean {
    return this.#server.started && !this.#isForGcLog;
  }

  /** Records that the user has asked for something, or that the window has more than GC logs. */
  show(): void {
    this.#isWanted = true;
    if (!this.#isForGcLog) return;
    this.#isForGcLog = false;
    this.#setContext();
    this.#appeared.fire();
  }

  dispose(): void {
    this.#listeners.dispose();
  }

  #hasOtherDocument(): boolean {
    return vscode.workspace.textDocuments.some((document) => {
      const isOurs = isHandledLog(document) || this.#server.isEnabledIn(document) || isNotes(document);
      return isOurs && !isAboutGcOnly(document);
    });
  }

  #setContext(): void {
    void vscode.commands.executeCommand('setContext', 'logLens.inUse', this.isShown);
  }
}

/** A GC log with another name starts the server before it has its language. */
function isAboutGcOnly(document: vscode.TextDocument): boolean {
  const { languageId } = document;
  if (languageId === 'gc-log') return true;
  const mayBeText = languageId === 'log' || NOTES_LANGUAGES.has(languageId);
  return mayBeText && hasOnlyGcLines(startAndEndText(document));
}
