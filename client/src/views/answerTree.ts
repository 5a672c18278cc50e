import * as vscode from 'vscode';
import type { UpdateOptions } from '#protocol';
import type { ServerProcess } from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';

/** Describes a view, and how it shows an answer of the server as a tree. */
export interface TreeOptions<Answer, Branch> {
  readonly id: string;
  /** The message shown while the first answer is loading. */
  readonly loadingMessage: string;
  /** True if other features use the answer too, so that it is refreshed even while the view is hidden. */
  readonly isSharedAnswer?: boolean;
  readonly request: (server: ServerProcess, options: UpdateOptions) => Promise<Answer>;
  readonly children: (branch: Branch | undefined, answer: Answer) => Branch[];
  readonly treeItem: (branch: Branch) => vscode.TreeItem;
  /** Builds the row that says why there is no answer. */
  readonly errorRow: (text: string) => Branch;
  /** Returns the text next to the title, the message above the rows, and the badge in the activity bar. */
  readonly summary: (
    answer: Answer,
    note: string | undefined,
  ) => {
    readonly description?: string;
    readonly message?: string;
    readonly badge?: vscode.ViewBadge;
  };
}

/**
 * Shows an answer of the server as a tree. `Renewals` says when to request it again.
 *
 * Nothing is requested until the view is shown. The context key `ID.isEmpty` is true once the server has
 * found nothing.
 */
export class AnswerTree<Answer, Branch> implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #options: TreeOptions<Answer, Branch>;
  readonly #changed = new vscode.EventEmitter<undefined>();
  readonly #answered = new vscode.EventEmitter<void>();
  /** Fires when a request has succeeded or failed. */
  readonly onDidAnswer = this.#answered.event;
  readonly #view: vscode.TreeView<Branch>;
  readonly #subscriptions: vscode.Disposable;
  #answer: Answer | undefined;
  #errorMessage: string | undefined;
  #isStale = true;
  /** The content of the rows that VS Code has, and whether it is waiting for rows. */
  #drawn: string | undefined;
  #isDrawing = false;
  #loading: Promise<void> | undefined;
  #note: string | undefined;

  constructor(server: ServerProcess, options: TreeOptions<Answer, Branch>) {
    this.#server = server;
    this.#options = options;
    this.#view = vscode.window.createTreeView<Branch>(options.id, {
      showCollapseAll: true,
      treeDataProvider: {
        onDidChangeTreeData: this.#changed.event,
        getChildren: (branch) => this.#children(branch),
        getTreeItem: options.treeItem,
      },
    });
    this.#subscriptions = this.#view.onDidChangeVisibility(
      ({ visible }) => visible && this.#isStale && this.#answer && this.update(),
    );
  }

  /** The last answer. */
  get answer(): Answer | undefined {
    return this.#answer;
  }

  /** Waits for an answer about the current tabs and settings, unless the last one is. */
  async makeCurrent(): Promise<void> {
    await this.#loading;
    if (this.#isStale || !this.#answer) await this.refresh({ isUpdate: true });
  }

  /** Requests the answer again. The old one stays until the new one arrives. */
  async refresh(options: UpdateOptions = {}): Promise<void> {
    await this.#load(options);
    // A click on a row that is being redrawn fails.
    if (!this.#isDrawing && this.#content() !== this.#drawn) this.#changed.fire(undefined);
  }

  /** Requests the answer again if it is stale and in use, after any request that is running. */
  async update(): Promise<void> {
    await this.#loading;
    if (this.#isStale && (this.#answer ?? this.#errorMessage) && this.#isInUse()) await this.makeCurrent();
  }

  markStale(): void {
    this.#isStale = true;
  }

  /** Says in the heading that the answer is outdated. */
  showNote(note: string | undefined): void {
    this.#note = note;
    if (!this.#answer) return;
    const { description = '', message, badge } = this.#options.summary(this.#answer, note);
    this.#view.badge = badge;
    this.#view.description = description;
    this.#setMessage(message);
  }

  dispose(): void {
    this.#subscriptions.dispose();
    this.#view.dispose();
    this.#changed.dispose();
    this.#answered.dispose();
  }

  #isInUse(): boolean {
    return this.#view.visible || this.#options.isSharedAnswer === true;
  }

  async #children(branch: Branch | undefined): Promise<Branch[]> {
    if (!branch) {
      this.#isDrawing = true;
      if (!this.#answer) await this.#load({ isUpdate: true });
      [this.#isDrawing, this.#drawn] = [false, this.#content()];
    }
    if (this.#errorMessage !== undefined && !branch) return [this.#options.errorRow(this.#errorMessage)];
    return this.#answer ? this.#options.children(branch, this.#answer) : [];
  }

  #content(): string {
    return JSON.stringify([this.#answer, this.#errorMessage]);
  }

  #load(options: UpdateOptions): Promise<void> {
    this.#loading ??= this.#request(options).finally(() => (this.#loading = undefined));
    return this.#loading;
  }

  async #request(options: UpdateOptions): Promise<void> {
    const { id, loadingMessage, request, children, summary } = this.#options;
    this.#isStale = false;
    const isFirst = !this.#answer;
    if (isFirst) this.#setMessage(loadingMessage);
    try {
      const pending = sendOpenTabs(this.#server).then(() => request(this.#server, options));
      // Later requests show no progress. The old rows stay until the answer arrives.
      if (isFirst) void vscode.window.withProgress({ location: { viewId: id } }, () => ignoreResult(pending));
      this.#answer = await pending;
      this.#errorMessage = undefined;
      const { message } = summary(this.#answer, this.#note);
      this.showNote(this.#note);
      const isEmpty = children(undefined, this.#answer).length === 0 && message === undefined;
      await vscode.commands.executeCommand('setContext', `${id}.isEmpty`, isEmpty);
    } catch (error) {
      this.#errorMessage = error instanceof Error ? error.message : String(error);
      this.#setMessage(undefined);
    }
    this.#answered.fire();
  }

  #setMessage(text: string | undefined): void {
    // Only undefined clears the message, although the type does not allow it.
    this.#view.message = text as string;
  }
}

const ignoreResult = (work: Promise<unknown>): Promise<void> =>
  work.then(
    () => undefined,
    () => undefined,
  );
