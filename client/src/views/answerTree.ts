import * as vscode from 'vscode';
import { isNotes, type ServerProcess } from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';
import { type RefreshReason, RefreshTimer } from '../scheduling/refreshTimer.ts';

/** Describes a view, and how it shows an answer of the server as a tree. */
export interface TreeOptions<Answer, Branch> {
  readonly id: string;
  /** The message shown while the first answer is loading. */
  readonly loadingMessage: string;
  /** True if other features use the answer too, so that it is refreshed even while the view is hidden. */
  readonly isSharedAnswer?: boolean;
  readonly request: (server: ServerProcess) => Promise<Answer>;
  readonly children: (branch: Branch | undefined, answer: Answer) => Branch[];
  readonly treeItem: (branch: Branch) => vscode.TreeItem;
  /** Builds the row that says why there is no answer. */
  readonly errorRow: (text: string) => Branch;
  /** Returns the text next to the title, the message above the rows, and the badge in the activity bar. */
  readonly summary: (answer: Answer) => {
    readonly description?: string;
    readonly message?: string;
    readonly badge?: vscode.ViewBadge;
  };
}

/**
 * Shows an answer of the server as a tree, and requests it again when it may have changed.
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
  readonly #timer = new RefreshTimer(() => {
    if (this.#answer && this.#isInUse()) void this.refresh();
  });
  #watcher: vscode.FileSystemWatcher | undefined;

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
    const refreshSoon = (): void => this.scheduleRefresh();
    this.#subscriptions = vscode.Disposable.from(
      this.#view.onDidChangeVisibility(({ visible }) => {
        this.#watchFolders(visible);
        // No folder was watched while the view was hidden.
        if (visible && this.#answer) refreshSoon();
      }),
      server.onDidLearnMore(() => this.scheduleRefresh('server')),
      vscode.workspace.onDidChangeWorkspaceFolders(refreshSoon),
      vscode.window.tabGroups.onDidChangeTabs(({ opened, closed }) => {
        if ([...opened, ...closed].some((tab) => isOutsideWorkspace(tab) || isMarkdown(tab))) refreshSoon();
      }),
      vscode.workspace.onDidSaveTextDocument((document) => isNotes(document) && refreshSoon()),
      vscode.workspace.onDidChangeConfiguration((change) => {
        if (change.affectsConfiguration('logLens')) refreshSoon();
      }),
    );
  }

  /** The last answer. */
  get answer(): Answer | undefined {
    return this.#answer;
  }

  /** Waits for an answer about the logs as they are now, unless the last one is. */
  async makeCurrent(): Promise<void> {
    await this.#loading;
    if (this.#isStale || !this.#answer) await this.refresh();
  }

  /** Requests the answer again. The old one stays until the new one arrives. */
  async refresh(): Promise<void> {
    await this.#load();
    // A click on a row that is being redrawn fails.
    if (!this.#isDrawing && this.#content() !== this.#drawn) this.#changed.fire(undefined);
  }

  /** Schedules a refresh, if the answer is in use. */
  scheduleRefresh(reason: RefreshReason = 'user'): void {
    this.#isStale = true;
    this.#timer.schedule(reason);
  }

  dispose(): void {
    this.#timer.clear();
    this.#watcher?.dispose();
    this.#subscriptions.dispose();
    this.#view.dispose();
    this.#changed.dispose();
    this.#answered.dispose();
  }

  #isInUse(): boolean {
    return this.#view.visible || this.#options.isSharedAnswer === true;
  }

  async #children(branch: Branch | undefined): Promise<Branch[]> {
    this.#watchFolders(this.#view.visible);
    if (!branch) {
      this.#isDrawing = true;
      if (!this.#answer) await this.#load();
      [this.#isDrawing, this.#drawn] = [false, this.#content()];
    }
    if (this.#errorMessage !== undefined && !branch) return [this.#options.errorRow(this.#errorMessage)];
    return this.#answer ? this.#options.children(branch, this.#answer) : [];
  }

  #content(): string {
    return JSON.stringify([this.#answer, this.#errorMessage]);
  }

  #load(): Promise<void> {
    this.#loading ??= this.#timer
      .run(() => this.#request(), !this.#answer)
      .finally(() => (this.#loading = undefined));
    return this.#loading;
  }

  async #request(): Promise<void> {
    const { id, loadingMessage, request, children, summary } = this.#options;
    this.#isStale = false;
    const isFirst = !this.#answer;
    if (isFirst) this.#setMessage(loadingMessage);
    try {
      const pending = sendOpenTabs(this.#server).then(() => request(this.#server));
      // Later requests show no progress. The old rows stay until the answer arrives.
      if (isFirst) void vscode.window.withProgress({ location: { viewId: id } }, () => ignoreResult(pending));
      this.#answer = await pending;
      this.#errorMessage = undefined;
      const { description, message, badge } = summary(this.#answer);
      this.#view.description = description ?? '';
      this.#setMessage(message);
      this.#view.badge = badge;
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

  /** Watches the folders while the view is visible. */
  #watchFolders(isVisible: boolean): void {
    if (isVisible === (this.#watcher !== undefined)) return;
    this.#watcher?.dispose();
    this.#watcher = undefined;
    if (!isVisible) return;
    this.#watcher = vscode.workspace.createFileSystemWatcher('**/*');
    const refreshSoon = (): void => this.scheduleRefresh();
    this.#watcher.onDidChange(() => this.scheduleRefresh('write'));
    this.#watcher.onDidCreate(refreshSoon);
    this.#watcher.onDidDelete(refreshSoon);
  }
}

const ignoreResult = (work: Promise<unknown>): Promise<void> =>
  work.then(
    () => undefined,
    () => undefined,
  );

/** Whether a tab shows Markdown. Logs that it quotes are analysed only while it is open. */
const isMarkdown = ({ input }: vscode.Tab): boolean =>
  input instanceof vscode.TabInputText && /\.(?:md|markdown)$/i.test(input.uri.path);

/** Whether a tab shows a file outside the workspace. */
const isOutsideWorkspace = ({ input }: vscode.Tab): boolean =>
  input instanceof vscode.TabInputText && !vscode.workspace.getWorkspaceFolder(input.uri);
