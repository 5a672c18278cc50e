import { t } from '#translate';
import * as vscode from 'vscode';
import { REFRESH_INCIDENTS } from '../commands/ids.ts';
import { mayBeNotes, type ServerProcess } from '../connection/languageClient.ts';
import { withDelayedProgress } from '../scheduling/delayedProgress.ts';
import { timeFormatOf } from './incidents/branches.ts';
import { timeWithSecondsText } from './incidents/labels.ts';
import type { IncidentsView } from './incidents/view.ts';
import type { NodesView } from './nodes/view.ts';

/** The delay before a refresh, because tabs and the server's news often change several times in a row. */
const DELAY_MS = 2_000;
/** One command may write several settings. */
const SETTINGS_DELAY_MS = 200;

/**
 * Decides when the answer may have changed, refreshes the lists, and then signals that to the other views. Growing
 * logs wait until the server says that it is time. Until then, it says up to when they were read.
 */
export class Renewals implements vscode.Disposable {
  /** `Read up to 17:49:48`, while the logs are ahead of the findings. */
  note: string | undefined;
  readonly #noteChanged = new vscode.EventEmitter<void>();
  readonly onDidChangeNote = this.#noteChanged.event;
  readonly #renewed = new vscode.EventEmitter<void>();
  /** Fires when logs that changed on disk have been analysed. */
  readonly onDidRenew = this.#renewed.event;
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when the answer has changed, for any reason. Views then ask again, and get the same state of the logs. */
  readonly onDidChange = this.#changed.event;
  readonly #item = vscode.window.createStatusBarItem('logLens.renew', vscode.StatusBarAlignment.Left, -11);
  readonly #views: readonly [IncidentsView, NodesView];
  readonly #listeners: vscode.Disposable;
  #isBehind = false;
  #running = 0;
  #timer: NodeJS.Timeout | undefined;
  /** Whether something has changed that other views may show, even if the findings stay the same. */
  #hasNews = false;
  /** The findings as of the last signal. */
  #findings: string | undefined;

  constructor(server: ServerProcess, incidents: IncidentsView, nodes: NodesView) {
    this.#views = [incidents, nodes];
    this.#item.name = t('Refresh');
    this.#item.command = REFRESH_INCIDENTS;
    this.#item.tooltip = t(
      'The logs have changed since they were analysed. Click to refresh the findings now.',
    );
    this.#listeners = vscode.Disposable.from(
      this.#noteChanged,
      this.#renewed,
      this.#changed,
      this.#item,
      incidents.onDidAnswer(() => this.#signal()),
      // While the logs are ahead, the next renewal brings the news.
      server.onDidLearnMore(({ uris }) => {
        this.#hasNews ||= uris.length > 0;
        if (this.note === undefined) this.#refreshSoon();
      }),
      vscode.workspace.onDidChangeWorkspaceFolders(() => this.reportNews()),
      vscode.window.tabGroups.onDidChangeTabs(({ opened, closed }) => {
        if ([...opened, ...closed].some((tab) => isOutsideWorkspace(tab) || isMarkdown(tab)))
          this.#refreshSoon();
      }),
      vscode.workspace.onDidSaveTextDocument((document) => mayBeNotes(document) && this.#refreshSoon()),
      vscode.workspace.onDidChangeConfiguration((change) => {
        if (!change.affectsConfiguration('logLens')) return;
        this.#cancelRefresh();
        this.reportNews(SETTINGS_DELAY_MS);
      }),
      // A new server does not know that a renewal was pending.
      server.onDidRestart(() => this.#isBehind && void this.#renew()),
      server.onDidChangeLogs(({ isBehind, isDue }) => {
        if (isDue) void this.#renew();
        if (!isBehind) return;
        this.#isBehind = true;
        this.#show();
      }),
    );
  }

  /** Refreshes every view soon, because the logs or their settings are different now. */
  reportNews(delayMs = DELAY_MS): void {
    this.#hasNews = true;
    this.#refreshSoon(delayMs);
  }

  dispose(): void {
    this.#cancelRefresh();
    this.#listeners.dispose();
  }

  #refreshSoon(delayMs = DELAY_MS): void {
    for (const view of this.#views) view.markStale();
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.#refresh();
    }, delayMs);
  }

  #cancelRefresh(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  async #refresh(): Promise<void> {
    await Promise.all(this.#views.map((view) => view.update()));
    this.#signal();
  }

  #signal(): void {
    const before = this.#findings;
    this.#findings = JSON.stringify(this.#views[0].answer) as string | undefined;
    const hasChanged = this.#hasNews || (before !== undefined && before !== this.#findings);
    this.#hasNews = false;
    if (hasChanged) this.#changed.fire();
  }

  async #renew(): Promise<void> {
    this.#isBehind = false;
    this.#hasNews = true;
    this.#running++;
    for (const view of this.#views) view.markStale();
    await withDelayedProgress(
      () => this.#refresh(),
      () => this.#show(),
    );
    this.#running--;
    this.#show();
    this.#renewed.fire();
  }

  #show(): void {
    const { answer } = this.#views[0];
    const text = answer?.span
      ? t('Read up to {0}', timeWithSecondsText(answer.span.to, timeFormatOf(answer).offsetMinutes))
      : t('Logs have changed');
    const note = answer && (this.#isBehind || this.#running > 0) ? text : undefined;
    this.#item.text = `$(${this.#running > 0 ? 'sync~spin' : 'refresh'}) ${text}`;
    if (note === this.note) return;
    this.note = note;
    void vscode.commands.executeCommand('setContext', 'logLens.isBehind', note !== undefined);
    // Any Java program may write a `gc.log`.
    if (note !== undefined && answer && answer.servers + answer.problems.length > 0) this.#item.show();
    else this.#item.hide();
    for (const view of this.#views) view.showNote(note);
    this.#noteChanged.fire();
  }
}

/** Whether a tab shows Markdown. Logs that it quotes are analysed only while it is open. */
const isMarkdown = ({ input }: vscode.Tab): boolean =>
  input instanceof vscode.TabInputText && /\.(?:md|markdown)$/i.test(input.uri.path);

/** Whether a tab shows a file outside the workspace. */
const isOutsideWorkspace = ({ input }: vscode.Tab): boolean =>
  input instanceof vscode.TabInputText && !vscode.workspace.getWorkspaceFolder(input.uri);
