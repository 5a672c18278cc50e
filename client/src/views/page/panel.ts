import { t } from '#translate';
import * as vscode from 'vscode';
import {
  type EditorPage,
  type IncidentsAnswer,
  PAGE_COMMANDS,
  type PageParams,
  type PageTarget,
  type PromptSubject,
  requests,
} from '#protocol';
import type { ServerProcess } from '../../connection/languageClient.ts';
import { sendOpenTabs } from '../../connection/openTabs.ts';
import { requestWithProgress } from '../../connection/serverRequests.ts';
import { timeFormatOf } from '../incidents/branches.ts';
import type { IncidentsView } from '../incidents/view.ts';
import { groupOutside } from '../otherLogsGroup.ts';
import type { Renewals } from '../renewals.ts';
import { createOnlyPanel } from '../restoredPanels.ts';
import { BAR_COMMANDS, pageBar, pageDocument } from './document.ts';
import { followTarget, needsIncidents, promptSubjectOf, subjectOf, SUMMARY } from './subjects.ts';

export const PAGE_VIEW_TYPE = 'logLens.page';

/** What the page saves for a reload of the window. */
export interface PageState {
  readonly target: PageTarget;
}

/** How long to wait for the logs before showing a session's decoded id alone, or only the top of a page. */
const DRAFT_WAIT_MS = 500;

/**
 * The single tab that shows the summary, an incident, a problem, a session, the files or an explanation of
 * some lines.
 */
export class IncidentPage implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #incidents: IncidentsView;
  readonly #renewals: Renewals;
  readonly #subscription: vscode.Disposable;
  #panel: vscode.WebviewPanel | undefined;
  #target = SUMMARY;
  /** The last answer that had the target. */
  #answerWithTarget: IncidentsAnswer | undefined;
  #drawn: PageTarget | undefined;
  /** The newest state of the page, which may have been sent as a message. */
  #html = '';
  #cancellation: vscode.CancellationTokenSource | undefined;
  #latestUpdate: Promise<EditorPage | undefined> | undefined;

  constructor(server: ServerProcess, incidents: IncidentsView, renewals: Renewals) {
    this.#server = server;
    this.#incidents = incidents;
    this.#renewals = renewals;
    // Errors are ignored, because the next list of incidents triggers another update.
    this.#subscription = vscode.Disposable.from(
      incidents.onDidAnswer(() => this.#panel && this.#update().catch(() => undefined)),
      renewals.onDidChangeNote(() => this.#post()),
    );
  }

  /** Shows a page, and returns it. With `keepsFocus`, the focus stays in the list that it was chosen from. */
  async show(target: PageTarget, keepsFocus = false): Promise<EditorPage | undefined> {
    this.#target = target;
    this.#answerWithTarget = undefined;
    this.#panel ??= this.#open(keepsFocus);
    this.#panel.reveal(this.#panel.viewColumn, keepsFocus);
    return this.#load();
  }

  /** Takes over the tab from before a reload. VS Code shows it once this has drawn it. */
  async restore(panel: vscode.WebviewPanel, state?: PageState): Promise<void> {
    if (this.#panel) return void panel.dispose();
    this.#target = state?.target ?? SUMMARY;
    this.#panel = this.#adopt(panel);
    // The next list of incidents tries again.
    await this.#load().catch(() => undefined);
  }

  /** What to ask an assistant about, if a page with such a subject is visible. */
  get promptSubject(): PromptSubject | undefined {
    return this.#panel?.visible && this.#drawn
      ? promptSubjectOf(this.#drawn, this.#incidents.answer)
      : undefined;
  }

  /** Redraws the Files page if it is shown, without waiting for the incidents. */
  refreshFiles(): void {
    if (this.#panel && this.#target.is === 'files') this.#update().catch(() => undefined);
  }

  /** Returns an editor group for logs that keeps the page visible, or undefined if the page is hidden. */
  async groupForLogs(): Promise<vscode.ViewColumn | undefined> {
    return this.#panel?.visible ? groupOutside(this.#panel) : undefined;
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  #open(preserveFocus: boolean): vscode.WebviewPanel {
    const place = { viewColumn: vscode.ViewColumn.Active, preserveFocus };
    return this.#adopt(
      createOnlyPanel(PAGE_VIEW_TYPE, t('Reading logs…'), place, { enableFindWidget: true }),
    );
  }

  #adopt(panel: vscode.WebviewPanel): vscode.WebviewPanel {
    panel.webview.options = {
      enableCommandUris: [...Object.values(PAGE_COMMANDS), ...BAR_COMMANDS],
      enableScripts: true,
      enableForms: false,
      localResourceRoots: [],
    };
    // VS Code reloads a page that was hidden, and the page then asks for its newest state.
    panel.webview.onDidReceiveMessage(() =>
      this.#post(this.#html === panel.webview.html ? undefined : this.#html),
    );
    panel.onDidDispose(() => {
      this.#panel = this.#drawn = undefined;
      this.#cancellation?.cancel();
    });
    return panel;
  }

  async #load(): Promise<EditorPage | undefined> {
    if (needsIncidents(this.#target) && !this.#incidents.answer) await this.#incidents.refresh();
    return this.#update();
  }

  /** Returns the target as an answer names it. While that lacks it, the summary stands in. */
  #targetIn(answer: IncidentsAnswer): PageTarget {
    const target = followTarget(this.#target, answer, this.#answerWithTarget);
    if (!target) return SUMMARY;
    // It is still the same page, so the reader keeps the place.
    if (this.#drawn === this.#target) this.#drawn = target;
    this.#answerWithTarget = answer;
    return (this.#target = target);
  }

  /** Redraws the page. If a newer update cancels this one, it resolves to the newer one's page. */
  #update(): Promise<EditorPage | undefined> {
    const update: Promise<EditorPage | undefined> = this.#redraw().then(
      (page) => page ?? (this.#latestUpdate === update ? undefined : this.#latestUpdate),
    );
    return (this.#latestUpdate = update);
  }

  async #redraw(): Promise<EditorPage | undefined> {
    this.#cancellation?.cancel();
    const { token } = (this.#cancellation = new vscode.CancellationTokenSource());
    const { answer } = this.#incidents;
    const target = answer ? this.#targetIn(answer) : this.#target;
    const about = subjectOf(target, answer);
    if (!about) return undefined;
    const params: PageParams = {
      about,
      zoneOffsetMinutes: answer ? timeFormatOf(answer).offsetMinutes : 0,
      zoneAssumed: answer?.zoneAssumed === true,
    };
    const isNewPage = target !== this.#drawn;
    const isDrawn = JSON.stringify(target) === JSON.stringify(this.#drawn);
    const draw = (page: EditorPage): EditorPage => {
      if (token.isCancellationRequested) return page;
      this.#draw(page, pageBar(target, answer), isNewPage);
      this.#drawn = target;
      return page;
    };
    try {
      await sendOpenTabs(this.#server);
      const readsMuch = 'unusual' in about || 'znodes' in about;
      const complete = readsMuch ? this.#requestLongPage(params, token) : this.#requestPage(params, token);
      if ('session' in about && !isDrawn && (await isSlow(complete)))
        draw(await this.#requestPage({ ...params, about: { ...about, decodeOnly: true } }, token));
      if (isNewPage && ('began' in target || readsMuch) && (await isSlow(complete)))
        draw(await this.#requestPage({ ...params, isDraft: true }, token));
      const page = draw(await complete);
      // All logs have now been counted, which can complete what a limit left out of the list.
      if (isNewPage && 'unusual' in about && answer?.omissions) void this.#incidents.refresh();
      return page;
    } catch (error) {
      if (token.isCancellationRequested) return undefined;
      throw error;
    }
  }

  async #requestPage(params: PageParams, token: vscode.CancellationToken): Promise<EditorPage> {
    return (await this.#server.client()).request(requests.page, params, token);
  }

  /** Requests a page that reads all logs or all data. If the user cancels that, the page says so. */
  async #requestLongPage(params: PageParams, token: vscode.CancellationToken): Promise<EditorPage> {
    const cancel = new vscode.CancellationTokenSource();
    token.onCancellationRequested(() => cancel.cancel());
    const page = await requestWithProgress(this.#server, requests.page, params, cancel);
    return page ?? this.#requestPage({ ...params, isDraft: true, isCancelled: true }, token);
  }

  /** Displays a page. An update is applied in place, so that the reader keeps position, focus and open sections. */
  #draw(page: EditorPage, bar: string, isNewPage: boolean): void {
    const html = pageDocument(page, bar, vscode.env.language);
    if (!this.#panel) return;
    this.#panel.title = page.title;
    const { webview } = this.#panel;
    if (isNewPage && html !== webview.html) webview.html = html;
    else if (html !== this.#html) this.#post(html);
    this.#html = html;
  }

  #post(html?: string): void {
    const { note } = this.#renewals;
    const state: PageState = { target: this.#target };
    void this.#panel?.webview.postMessage({ html, state, note: note && `${note} · ${t('Refresh')}` });
  }
}

const isSlow = (work: Promise<unknown>): Promise<boolean> =>
  Promise.race([
    work.then(() => false),
    new Promise<boolean>((resolve) => setTimeout(() => resolve(true), DRAFT_WAIT_MS)),
  ]);
