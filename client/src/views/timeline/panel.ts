import { t } from '#translate';
import * as vscode from 'vscode';
import {
  type Chart,
  type ChartedMessage,
  type ChartsParams,
  type ChosenEnsemble,
  type CursorParams,
  type EnsembleChoice,
  requests,
  type Timeline,
  type TimelineLine,
  type TimelineLineParams,
  type TimelineParams,
  visibleText,
} from '#protocol';
import type {
  LineToOpen,
  ServerInstant,
  TimelineTarget,
  ToExtension,
  ToPage,
} from '../../webview/messages.ts';
import { CHART_PROGRESS, isHandledLog, TIMELINE_PROGRESS } from '../../connection/languageClient.ts';
import { sendOpenTabs } from '../../connection/openTabs.ts';
import { openAt } from '../../navigation/openAt.ts';
import type { Services } from '../../services.ts';
import { groupOutside, undoOwnSplit } from '../otherLogsGroup.ts';
import { createOnlyPanel } from '../restoredPanels.ts';
import { timelineHtml } from './html.ts';

/** The actions on a time range that is selected in the timeline. */
export interface RangeActions {
  correlate(interval: string): Promise<void>;
  merge(from: number, to: number): Promise<void>;
  report(from: number, to: number): Promise<void>;
}

/** What the page saved before a reload. */
export type TimelineState = EnsembleChoice & { readonly messages?: readonly ChartedMessage[] };

export const TIMELINE_VIEW_TYPE = 'logLens.timeline';

const MAX_MESSAGES = 4;

/** The timeline in an editor tab. There is at most one. */
export class TimelinePanel {
  static #instance: TimelinePanel | undefined;

  /** Shows the timeline, optionally at a target. */
  static show(
    services: Services,
    actions: RangeActions,
    target: TimelineTarget | undefined,
    choice: EnsembleChoice,
  ): TimelinePanel {
    // The page keeps its time range, which would not fit another ensemble.
    const shown = TimelinePanel.#instance && TimelinePanel.#instance.#shownEnsemble;
    if (TimelinePanel.#instance && shown !== undefined && shown !== choice.ensemble)
      TimelinePanel.#instance.#panel.dispose();
    const panel = (TimelinePanel.#instance ??= new TimelinePanel(
      services,
      actions,
      createOnlyPanel(TIMELINE_VIEW_TYPE, t('Timeline'), vscode.ViewColumn.Active),
    ));
    panel.#choice = choice;
    panel.#panel.reveal();
    if (target) panel.#showTarget(target);
    return panel;
  }

  /** Takes over the tab from before a reload. Its page has kept the time range. */
  static restore(
    services: Services,
    actions: RangeActions,
    panel: vscode.WebviewPanel,
    { ensemble, messages = [] }: TimelineState,
  ): void {
    if (TimelinePanel.#instance) return void panel.dispose();
    TimelinePanel.#instance = new TimelinePanel(services, actions, panel);
    TimelinePanel.#instance.#choice = { ensemble };
    TimelinePanel.#instance.#messages = messages;
  }

  readonly #services: Services;
  readonly #actions: RangeActions;
  readonly #panel: vscode.WebviewPanel;
  readonly #disposables: vscode.Disposable[] = [];
  /** Stops the reading of logs when the tab is closed. */
  readonly #closed = new vscode.CancellationTokenSource();
  #latestChartsToken = '';
  #isReady = false;
  #hasLanes = false;
  #hasCharts = false;
  /** The start of the incident or time range that was last asked for. */
  #targetStart: number | undefined;
  #axis: ChartsParams['span'];
  #messages: readonly ChartedMessage[] = [];
  #choice: EnsembleChoice = {};
  /** Set only if the logs come from several ensembles. */
  #shownEnsemble: string | undefined;
  #pendingTarget: TimelineTarget | undefined;

  private constructor(services: Services, actions: RangeActions, panel: vscode.WebviewPanel) {
    const { dist } = services;
    this.#services = services;
    this.#actions = actions;
    this.#panel = panel;
    this.#panel.webview.options = { enableScripts: true, localResourceRoots: [dist] };
    this.#panel.webview.html = timelineHtml(this.#panel.webview, dist);
    this.#disposables.push(
      this.#panel.onDidDispose(() => this.#dispose()),
      // VS Code unloads a hidden page, and reloads it when it is shown.
      this.#panel.onDidChangeViewState(() => (this.#isReady &&= this.#panel.visible)),
      this.#panel.webview.onDidReceiveMessage((message: ToExtension) => this.#receive(message)),
      vscode.window.onDidChangeTextEditorSelection(({ textEditor }) => void this.#followCursor(textEditor)),
      services.renewals.onDidChangeNote(() => this.#sendRenewalNote()),
      services.renewals.onDidChange(() => this.#panel.visible && void this.#sendTimeline()),
      services.notes.onDidChange(() => this.#sendNotes()),
    );
  }

  /** Gives a message a lane. The oldest makes room if there are too many. */
  addMessage(message: ChartedMessage | undefined): void {
    if (!message) return;
    const others = this.#messages.filter(({ template }) => template !== message.template);
    this.#messages = [...others, message].slice(-MAX_MESSAGES);
    if (this.#isReady) void this.#sendCharts();
  }

  #sendRenewalNote(): void {
    const { note } = this.#services.renewals;
    this.#post({ type: 'behind', text: note ? `${note} · ${t('Refresh')}` : '' });
  }

  #sendNotes(): void {
    const notes = this.#services.notes.all.flatMap(({ original, comment, text }) =>
      original?.instant === undefined
        ? []
        : { ...original, instant: original.instant, words: visibleText(comment || text) },
    );
    this.#post({ type: 'notes', notes });
  }

  #showTarget(target: TimelineTarget): void {
    if (target.type === 'incident') this.#targetStart = target.incidentStart;
    if (target.type === 'span') this.#targetStart = target.from;
    if (this.#isReady) this.#post(target);
    else this.#pendingTarget = target;
  }

  #post(message: ToPage): void {
    void this.#panel.webview.postMessage(message);
  }

  #receive(message: ToExtension): Promise<void> {
    switch (message.type) {
      case 'ready':
        if (this.#pendingTarget) this.#post(this.#pendingTarget);
        return this.#sendTimeline();
      case 'renew':
        return this.#services.incidents.refresh();
      case 'open':
        return this.#openLine(message.serverInstant, message.focus);
      case 'openLine':
        return this.#reveal(message.line, false);
      case 'ensemble':
        this.#choice = { ensemble: message.name };
        return this.#sendTimeline();
      case 'removeMessage':
        this.#messages = this.#messages.filter(({ template }) => template !== message.template);
        return this.#sendCharts();
      case 'details':
        return undoOwnSplit()
          .then(() => this.#services.page.show(message.target))
          .then(() => undefined);
      case 'requestLine':
        return this.#sendLineAt(message.serverInstant);
      case 'correlate':
        return this.#actions.correlate(message.interval);
      default:
        return this.#actions[message.type](message.span.from, message.span.to);
    }
  }

  /** Requests the timeline. An empty page gets the lanes meanwhile. Null if the tab is closed first. */
  async #readTimeline(choice: EnsembleChoice): Promise<(Timeline & ChosenEnsemble) | null> {
    await sendOpenTabs(this.#services.server);
    const client = await this.#services.server.client();
    const { token } = this.#closed;
    const progressToken = crypto.randomUUID();
    // A page that opens at a finding would first draw all the time, and then jump.
    const wantsLanes = !this.#hasLanes && this.#targetStart === undefined;
    const params: TimelineParams = wantsLanes ? { ...choice, progressToken } : choice;
    const listener = client.onProgress(TIMELINE_PROGRESS, progressToken, (lanes) => {
      if (!this.#hasLanes && choice === this.#choice && !token.isCancellationRequested) this.#draw(lanes);
    });
    try {
      return await client.request(requests.timeline, params, token);
    } catch (error) {
      if (token.isCancellationRequested) return null;
      throw error;
    } finally {
      listener.dispose();
    }
  }

  #draw(timeline: (Timeline & ChosenEnsemble) | null): void {
    this.#hasLanes = timeline !== null;
    this.#axis = timeline ? { from: timeline.from, to: timeline.to } : undefined;
    if (vscode.l10n.bundle) this.#post({ type: 'texts', texts: vscode.l10n.bundle });
    this.#post({ type: 'timeline', timeline });
    this.#sendNotes();
  }

  async #sendTimeline(): Promise<void> {
    const choice = this.#choice;
    const timeline = await this.#readTimeline(choice);
    if (TimelinePanel.#instance !== this) return;
    if (choice !== this.#choice) return this.#sendTimeline();
    const shown = timeline?.ensembles?.shown;
    this.#panel.title = shown === undefined ? t('Timeline') : `${t('Timeline')} · ${visibleText(shown)}`;
    const isUpdate = this.#isReady && this.#hasCharts && shown === this.#shownEnsemble;
    this.#shownEnsemble = shown;
    this.#isReady = true;
    this.#draw(timeline);
    this.#sendRenewalNote();
    if (this.#pendingTarget) this.#post(this.#pendingTarget);
    this.#pendingTarget = undefined;
    if (timeline) await this.#sendCharts(isUpdate);
  }

  /** Sends the charts as they are read. They follow the timeline, because they need a pass over whole logs. */
  async #sendCharts(isUpdate = false): Promise<void> {
    const client = await this.#services.server.client();
    const ensemble = this.#shownEnsemble;
    const progressToken = (this.#latestChartsToken = crypto.randomUUID());
    const params: ChartsParams = {
      ...this.#choice,
      messages: this.#messages,
      span: this.#axis,
      around: this.#targetStart,
      progressToken,
    };
    const { token } = this.#closed;
    const show = (charts: readonly Chart[]): void => {
      const isLatest = ensemble === this.#shownEnsemble && progressToken === this.#latestChartsToken;
      if (isLatest && !token.isCancellationRequested)
        this.#post({ type: 'charts', charts, messages: this.#messages });
    };
    const partial: (Chart | null)[] = [];
    const received = (): Chart[] => partial.flatMap((chart) => chart ?? []);
    const listener = client.onProgress(CHART_PROGRESS, progressToken, ({ position, chart }) => {
      partial[position] = chart;
      // An update keeps the old charts until all new ones are there.
      if (!isUpdate) show(received());
    });
    try {
      show(await client.request(requests.charts, params, token));
      this.#hasCharts = true;
    } catch (error) {
      show(received().filter(({ percentRead }) => percentRead === undefined));
      if (!token.isCancellationRequested) throw error;
    } finally {
      listener.dispose();
    }
  }

  async #lineAt(serverInstant: ServerInstant): Promise<TimelineLine | null> {
    const client = await this.#services.server.client();
    const params: TimelineLineParams & EnsembleChoice = { ...serverInstant, ...this.#choice };
    return client.request(requests.timelineLine, params);
  }

  async #sendLineAt(serverInstant: ServerInstant): Promise<void> {
    this.#post({ type: 'line', serverInstant, line: await this.#lineAt(serverInstant) });
  }

  async #openLine(serverInstant: ServerInstant, focus: boolean): Promise<void> {
    const line = await this.#lineAt(serverInstant);
    if (line) await this.#reveal(line, focus);
  }

  /** Opens a line below the timeline, which keeps the focus unless `focus` is set. */
  async #reveal({ uri, line, text }: LineToOpen, focus: boolean): Promise<void> {
    const viewColumn = await groupOutside(this.#panel);
    await openAt(
      this.#services,
      { uri: vscode.Uri.parse(uri), line, ...(text !== undefined && { message: text }) },
      { preview: true, preserveFocus: !focus, viewColumn },
    );
  }

  async #followCursor({ document, selection }: vscode.TextEditor): Promise<void> {
    if (!this.#isReady || !this.#panel.visible || !isHandledLog(document)) return;
    const client = await this.#services.server.client();
    const params: CursorParams = { uri: document.uri.toString(), line: selection.active.line };
    const answer = await client.request(requests.cursor, params);
    if (answer?.instant !== undefined) this.#post({ type: 'cursor', instant: answer.instant });
  }

  #dispose(): void {
    TimelinePanel.#instance = undefined;
    this.#closed.cancel();
    for (const disposable of this.#disposables) disposable.dispose();
  }
}
