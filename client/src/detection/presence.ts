import * as vscode from 'vscode';
import { requests, type Subject, type SubjectParams } from '#protocol';
import { isHandledLog, type ServerProcess, startAndEndText } from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';

interface Question {
  readonly version: number;
  readonly wasShown: boolean;
  readonly answer: Promise<Subject | undefined>;
}

/**
 * Decides whether our views, keys, status items and tools for assistants appear: the context key `logLens.inUse`.
 *
 * They appear once the server has recognised ZooKeeper, or the user has run one of our commands. A GC log alone gets
 * only colours and hovers.
 */
export class Presence implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #appeared = new vscode.EventEmitter<void>();
  readonly onDidAppear = this.#appeared.event;
  readonly #listeners: vscode.Disposable;
  readonly #questions = new WeakMap<vscode.TextDocument, Question>();
  #isWanted = false;
  #isShown = false;

  constructor(server: ServerProcess) {
    this.#server = server;
    const checkLog = (document: vscode.TextDocument): void => {
      if (!this.#isShown && isHandledLog(document)) void this.subjectOf(document);
    };
    vscode.workspace.textDocuments.forEach(checkLog);
    this.#listeners = vscode.Disposable.from(
      this.#appeared,
      server.onDidSyncDocuments(() => this.#update()),
      vscode.workspace.onDidOpenTextDocument(checkLog),
      // A log may be empty at first.
      vscode.workspace.onDidChangeTextDocument(
        ({ document }) => document.languageId === 'gc-log' || checkLog(document),
      ),
    );
  }

  get isShown(): boolean {
    return this.#isShown;
  }

  /** Asks the server what a document is about, and appears if that is ZooKeeper. Undefined if it is none of ours. */
  subjectOf(document: vscode.TextDocument): Promise<Subject | undefined> {
    const { version, languageId } = document;
    const asked = this.#questions.get(document);
    if (asked?.version === version && asked.wasShown === this.#isShown) return asked.answer;
    const text = languageId === 'markdown' ? document.getText() : startAndEndText(document);
    const answer = this.subjectOfPart(document, text);
    this.#questions.set(document, { version, wasShown: this.#isShown, answer });
    return answer;
  }

  /** Works like {@link subjectOf} for some lines of a document. */
  async subjectOfPart({ uri, languageId }: vscode.TextDocument, text: string): Promise<Subject | undefined> {
    const params: SubjectParams = { uri: uri.toString(), languageId, text, isBesideLogs: this.#isShown };
    const subject = await this.#server.requestUnnoticed(requests.subject, params);
    if (subject === 'zookeeper') this.show();
    return subject ?? undefined;
  }

  /** Appears, because the server has found ZooKeeper. */
  show(): void {
    if (this.#isShown) return;
    // A startup error is logged to the output channel.
    sendOpenTabs(this.#server).catch(() => undefined);
    this.showOnUse();
  }

  /** Appears as soon as the server is needed. A command that is cancelled before that shows nothing. */
  showOnUse(): void {
    this.#isWanted = true;
    this.#update();
  }

  dispose(): void {
    this.#listeners.dispose();
  }

  #update(): void {
    if (this.#isShown || !this.#isWanted || !this.#server.started) return;
    this.#isShown = true;
    void vscode.commands.executeCommand('setContext', 'logLens.inUse', true);
    this.#appeared.fire();
  }
}
