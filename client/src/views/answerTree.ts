import * as vscode from 'vscode';
import { isNotes, type ServerProcess } from '../languageClient.ts';
import { sendOpenTabs } from '../openTabs.ts';

/** The delay before a refresh, because extracting an archive changes a folder thousands of times. */
const DELAY_MS = 2_000;

/** Describes a view, and how it shows an answer of the server as a tree. */
export interface TreeOptions<Answer, Branch> {
  readonly id: string;
  /** The message shown while the first answer is loading. */
  readonly loadingMessage: string;
  /** True if other features use the answer too, so that it is refreshed even while the view is hidden. */
  readonly isSharedAnswer?: boolean;
  /**
   * Requests the answer. The first request gets `preview`, which shows some rows until the answer arrives.
   */
  readonly request: (
    server: ServerProcess,
    preview?: (rows: Branch[], message: string) => void,
  ) => Promise<Answer>;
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
  #preview: Branch[] | undefined;
  /** Resolves the view's wait for its first rows. */
  #onPreview: (() => void) | undefined;
  #isStale = true;
  #loading: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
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
      server.onDidLearnMore(refreshSoon),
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
    const serialise = (): string => JSON.stringify([this.#answer, this.#errorMessage]);
    const before = serialise();
    await this.#load();
    // A click on a row that is being redrawn is lost.
    if (serialise() !== before) this.#changed.fire(undefined);
  }

  /** Schedules a refresh, if the answer is in use. */
  scheduleRefresh(): void {
    this.#isStale = true;
    if (this.#timer !== undefined || !this.#isInUse() || !this.#answer) return;
    // Later changes do not postpone the refresh, because a log may grow forever.
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#isInUse()) void this.refresh();
    }, DELAY_MS);
  }

  dispose(): void {
    clearTimeout(this.#timer);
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
    if (!branch && !this.#answer && !this.#preview)
      await Promise.race([this.#load(), new Promise<void>((resolve) => (this.#onPreview = resolve))]);
    if (this.#errorMessage !== undefined && !branch) return [this.#options.errorRow(this.#errorMessage)];
    if (this.#answer) return this.#options.children(branch, this.#answer);
    return branch ? [] : (this.#preview ?? []);
  }

  readonly #showPreview = (rows: Branch[], message: string): void => {
    this.#preview = rows;
    this.#setMessage(message);
    this.#onPreview?.();
  };

  #load(): Promise<void> {
    this.#loading ??= this.#request().finally(() => {
      this.#loading = undefined;
      // Something changed while the server was answering.
      if (this.#isStale) this.scheduleRefresh();
    });
    return this.#loading;
  }

  async #request(): Promise<void> {
    const { id, loadingMessage, request, children, summary } = this.#options;
    this.#isStale = false;
    const isFirst = !this.#answer;
    if (isFirst) this.#setMessage(loadingMessage);
    try {
      const pending = sendOpenTabs(this.#server).then(() =>
        request(this.#server, isFirst ? this.#showPreview : undefined),
      );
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
    if (isFirst && this.#preview) this.#changed.fire(undefined);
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
    this.#watcher.onDidChange(refreshSoon);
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
