import { t } from '#translate';
import * as vscode from 'vscode';
import {
  type BundleEntry,
  type BundleParams,
  bundleRequests,
  type OpenedBundle,
  visibleText,
} from '#protocol';
import { OPEN_AROUND } from '../commands/ids.ts';
import { countText, escapeNotification } from '../views/labels.ts';
import type { ServerProcess } from '../connection/languageClient.ts';
import { opensAsSlice } from '../detection/largeFiles.ts';
import { SAMPLES } from './samples.ts';
import { withProgress } from '../connection/serverRequests.ts';
import { WARNING } from '../views/icons.ts';

export const BUNDLES_VIEW = 'logLens.bundles';

/** A row of the view: an open archive, a file or folder in it, or a note about it. */
type BundleItem =
  | { readonly kind: 'root'; readonly file: string; readonly contents: OpenedBundle | Error | undefined }
  | { readonly kind: 'entry'; readonly entry: BundleEntry; readonly isOnlyChild: boolean }
  | { readonly kind: 'note'; readonly text: string };

/** The argument of a command on a row of the view. */
export type BundleBranch = Pick<Extract<BundleItem, { kind: 'root' }>, 'kind' | 'file'>;

const STATE_KEY = 'logLens.openBundles';

/**
 * Shows the archives that the user opened in a view.
 *
 * They are not workspace folders, because adding one to a single-folder window restarts all extensions.
 */
export class BundleView implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #state: vscode.Memento;
  readonly #changed = new vscode.EventEmitter<BundleItem | undefined>();
  /** Fires when an archive is opened or closed. */
  readonly onDidChange = this.#changed.event;
  readonly #view: vscode.TreeView<BundleItem>;
  readonly #listeners: vscode.Disposable;
  #roots: readonly Extract<BundleItem, { kind: 'root' }>[] = [];

  constructor(server: ServerProcess, state: vscode.Memento, dist: vscode.Uri) {
    this.#server = server;
    this.#state = state;
    // Forget the samples of an earlier version of the extension, because an update deletes them.
    const isOutdatedSample = (file: string): boolean =>
      Object.values(SAMPLES).some(({ archive }) => archive === baseName(file)) &&
      file !== vscode.Uri.joinPath(dist, baseName(file)).toString();
    const files = state.get<readonly string[]>(STATE_KEY, []).filter((file) => !isOutdatedSample(file));
    this.#roots = files.map((file) => ({ kind: 'root', file, contents: undefined }));
    this.#view = vscode.window.createTreeView<BundleItem>(BUNDLES_VIEW, {
      showCollapseAll: true,
      treeDataProvider: {
        onDidChangeTreeData: this.#changed.event,
        getChildren: (node) => this.#children(node),
        getTreeItem: treeItem,
        // Only roots are revealed, so no parent is needed.
        getParent: () => undefined,
      },
    });
    void this.#updateContext();
    const loadAll = (): void => {
      for (const { file } of this.#roots) void this.#load(file).catch(() => undefined);
    };
    loadAll();
    const loadUnfinished = (): void => {
      for (const { file, contents } of this.#roots)
        if (contents && 'isUnfinished' in contents) void this.#load(file).catch(() => undefined);
    };
    this.#listeners = vscode.Disposable.from(
      server.onDidRestart(loadAll),
      server.onDidLearnMore(({ members }) => members && loadUnfinished()),
    );
  }

  /**
   * Opens an archive, shows its contents and adds its logs to the workspace. Does nothing if the user
   * cancels.
   */
  async open(file: vscode.Uri): Promise<OpenedBundle | undefined> {
    const opened = await this.#load(file.toString());
    if (opened) await this.#reveal(opened);
    return opened;
  }

  /** Opens an archive only if it contains logs. A `problem` is returned only if Log Lens is in use. */
  async openIfHasLogs(
    file: vscode.Uri,
    token: vscode.CancellationToken,
  ): Promise<{ readonly opened?: OpenedBundle; readonly problem?: string }> {
    const params: BundleParams = { uri: file.toString() };
    let problem: string;
    try {
      const opened = await this.#server.askUnnoticed(async (client) => {
        const bundle = await client.request(bundleRequests.open, params, token);
        if (bundle.logs === 0 && !this.isOpen(file)) await client.request(bundleRequests.close, params);
        return bundle;
      });
      if (opened.logs > 0) {
        await this.#setRoot(params.uri, opened);
        await this.#reveal(opened);
        return { opened };
      }
      problem = noLogsText(opened);
    } catch (error) {
      problem = error instanceof Error ? error.message : String(error);
    }
    return this.#server.started ? { problem } : {};
  }

  /** Whether a file inside an archive exists and can be read. */
  async hasEntry(uri: vscode.Uri): Promise<boolean> {
    const params: BundleParams = { uri: uri.toString() };
    const client = await this.#server.client();
    return client.request(bundleRequests.stat, params).then(
      () => true,
      () => false,
    );
  }

  isOpen(file: vscode.Uri): boolean {
    return this.#roots.some((root) => root.file === file.toString());
  }

  /** Closes an archive, if it is open. */
  async close({ file }: Pick<BundleBranch, 'file'>): Promise<void> {
    if (!this.#roots.some((other) => other.file === file)) return;
    this.#roots = this.#roots.filter((other) => other.file !== file);
    await this.#save();
    const client = await this.#server.client();
    await client.request(bundleRequests.close, { uri: file } satisfies BundleParams);
  }

  dispose(): void {
    this.#listeners.dispose();
    this.#view.dispose();
    this.#changed.dispose();
  }

  async #reveal(opened: OpenedBundle): Promise<void> {
    const root = this.#roots.find(({ contents }) => contents === opened);
    if (root) await this.#view.reveal(root, { expand: true, select: true });
    // Notes about skipped files are shown as rows of the view, because a notification would cover the first
    // results.
    if (opened.logs === 0) void vscode.window.showInformationMessage(escapeNotification(noLogsText(opened)));
  }

  async #load(file: string): Promise<OpenedBundle | undefined> {
    const name = visibleText(baseName(vscode.Uri.parse(file).path));
    try {
      const opened = await withProgress(t('Looking for logs in {0}…', name), async (token) => {
        const client = await this.#server.client();
        const params: BundleParams = { uri: file };
        return client.request(bundleRequests.open, params, token);
      });
      if (opened) await this.#setRoot(file, opened);
      return opened;
    } catch (error) {
      // An archive that is already in the view stays there, and shows why it is empty.
      if (this.#roots.some((other) => other.file === file))
        await this.#setRoot(file, error instanceof Error ? error : new Error(String(error)));
      throw error;
    }
  }

  async #setRoot(file: string, contents: OpenedBundle | Error): Promise<void> {
    const root = { kind: 'root', file, contents } as const;
    const index = this.#roots.findIndex((other) => other.file === file);
    this.#roots = index < 0 ? [...this.#roots, root] : this.#roots.with(index, root);
    await this.#save();
  }

  async #save(): Promise<void> {
    // VS Code shows the view only once the `logLens.hasBundles` context key is set.
    await this.#updateContext();
    this.#changed.fire(undefined);
    await this.#state.update(
      STATE_KEY,
      this.#roots.map(({ file }) => file),
    );
  }

  #updateContext(): Thenable<unknown> {
    return vscode.commands.executeCommand('setContext', 'logLens.hasBundles', this.#roots.length > 0);
  }

  async #children(node: BundleItem | undefined): Promise<BundleItem[]> {
    if (!node) return [...this.#roots];
    if (node.kind === 'note') return [];
    const folder = node.kind === 'root' ? node.contents : node.entry;
    if (folder === undefined) return [];
    if (folder instanceof Error) return [{ kind: 'note', text: folder.message }];
    const { uri, name } = folder;
    const notes = 'notes' in folder ? folder.notes : [];
    try {
      const client = await this.#server.client();
      const params: BundleParams = { uri };
      const entries = await client.request(bundleRequests.list, params);
      return [
        ...notes.map((text): BundleItem => ({ kind: 'note', text: withoutName(text, name) })),
        ...entries.map((entry): BundleItem => ({ kind: 'entry', entry, isOnlyChild: entries.length === 1 })),
        ...('isUnfinished' in folder ? [unfinishedNote()] : []),
      ];
    } catch (error) {
      return [{ kind: 'note', text: error instanceof Error ? error.message : String(error) }];
    }
  }
}

const unfinishedNote = (): BundleItem => ({
  kind: 'note',
  text: t('Captures and tcpmon data are not listed yet'),
});

const noLogsText = ({ name, notes }: OpenedBundle): string =>
  [t('No supported log was found in {0}.', name), ...notes.slice(0, 1)].join(' ');

function treeItem(node: BundleItem): vscode.TreeItem {
  const { Collapsed, Expanded, None } = vscode.TreeItemCollapsibleState;
  if (node.kind === 'note') {
    const item = new vscode.TreeItem(visibleText(node.text), None);
    item.iconPath = WARNING;
    item.tooltip = visibleText(node.text);
    return item;
  }
  if (node.kind === 'root') {
    const file = vscode.Uri.parse(node.file);
    const item = new vscode.TreeItem(visibleText(baseName(file.path)), Collapsed);
    item.iconPath = new vscode.ThemeIcon('file-zip');
    item.contextValue = 'bundle';
    item.tooltip = visibleText(file.fsPath);
    const { contents } = node;
    if (contents && 'logs' in contents) item.description = countText(contents.logs, 'log');
    return item;
  }
  const { uri, name, kind, bytes } = node.entry;
  const resource = vscode.Uri.parse(uri);
  // A folder without siblings is expanded.
  const expansion = node.isOnlyChild && kind === 'folder' ? Expanded : Collapsed;
  const item = new vscode.TreeItem(visibleText(name), kind === 'file' ? None : expansion);
  item.resourceUri = resource;
  item.tooltip = visibleText(name);
  item.contextValue = kind;
  item.iconPath = kind === 'bundle' ? new vscode.ThemeIcon('file-zip') : ICONS[kind];
  if (kind === 'file') {
    item.command = opensAsSlice(resource, bytes)
      ? { title: t('Open'), command: OPEN_AROUND, arguments: [{ uri, line: 0 }] }
      : { title: t('Open'), command: 'vscode.open', arguments: [resource] };
  }
  return item;
}

/** Removes the archive's name from the start of a note, and capitalises the rest. */
function withoutName(note: string, name: string): string {
  if (!note.startsWith(name)) return note;
  const rest = note.slice(name.length).replace(/^[:：]\s*/, '');
  return rest.charAt(0).toUpperCase() + rest.slice(1);
}

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

const ICONS = { file: vscode.ThemeIcon.File, folder: vscode.ThemeIcon.Folder };
