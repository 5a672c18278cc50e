import { t } from '#translate';
import * as vscode from 'vscode';
import {
  type CursorAnswer,
  type CursorParams,
  formatDelta,
  formatSpan,
  dayText,
  offsetText,
  requests,
  visibleText,
  zoneLabel,
} from '#protocol';
import { ASSIGN_SERVER, SET_CLOCK } from '../commands/ids.ts';
import { clockErrorText, escapeLabel, memberText, ownerReasonText, serverName } from './labels.ts';
import { isHandledLog, type ServerProcess } from '../connection/languageClient.ts';
import type { Presence } from '../detection/presence.ts';
import { timeWithSecondsText } from './incidents/labels.ts';
import type { IncidentsView } from './incidents/view.ts';

/** The delay after a cursor move. A held arrow key moves the cursor thirty times a second. */
const DELAY_MS = 120;

/** Languages whose timestamps are always in UTC. */
const WRITTEN_IN_UTC: ReadonlySet<string> = new Set(['packet-capture', 'transaction-log', 'tcpmon-export']);

/**
 * Shows the log's server, its time zone and the duration of a selection in the status bar: `server 8`,
 * `+08:00 from GC log`, `Δ 10.004 s`. Sends one small request after the cursor stops.
 */
export function cursorStatus(
  server: ServerProcess,
  incidents: IncidentsView,
  presence: Presence,
): vscode.Disposable {
  const items = new CursorStatusItems();
  let timer: NodeJS.Timeout | undefined;
  let latestRequest = 0;
  const isLog = (document: vscode.TextDocument): boolean =>
    isHandledLog(document) || (document.languageId === 'log' && server.isEnabledIn(document));
  const refresh = async (): Promise<void> => {
    const editor = vscode.window.activeTextEditor;
    const request = ++latestRequest;
    if (!editor || !isLog(editor.document) || !presence.isShown) return;
    const { active, anchor } = editor.selection;
    const params: CursorParams = {
      uri: editor.document.uri.toString(),
      line: active.line,
      ...(anchor.line === active.line ? {} : { anchorLine: anchor.line }),
    };
    const client = await server.client();
    const answer = await client.request(requests.cursor, params);
    if (request !== latestRequest) return;
    const isUtc = WRITTEN_IN_UTC.has(editor.document.languageId);
    items.show(answer, editor.document.uri, isUtc ? incidents.answer?.zoneOffsetMinutes : undefined);
  };
  const scheduleRefresh = (): void => {
    latestRequest++;
    const document = vscode.window.activeTextEditor?.document;
    // Never show the items of one log while another is active.
    if (!document || !isLog(document) || document.uri.toString() !== items.shownUri) items.hide();
    clearTimeout(timer);
    timer = setTimeout(() => void refresh().catch(() => items.hide()), DELAY_MS);
  };
  scheduleRefresh();
  return vscode.Disposable.from(
    items,
    new vscode.Disposable(() => clearTimeout(timer)),
    vscode.window.onDidChangeActiveTextEditor(scheduleRefresh),
    vscode.window.onDidChangeTextEditorSelection(scheduleRefresh),
    // Changing the language reopens the document.
    vscode.workspace.onDidOpenTextDocument(scheduleRefresh),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration('logLens')) scheduleRefresh();
    }),
    // The server has read more of the logs, so the time zone or the log's server may have changed.
    server.onDidLearnMore(scheduleRefresh),
    server.onDidSyncDocuments(scheduleRefresh),
    incidents.onDidAnswer(scheduleRefresh),
    presence.onDidAppear(scheduleRefresh),
  );
}

/** The status bar items, with details in their tooltips. */
class CursorStatusItems implements vscode.Disposable {
  readonly #server = createItem('server', 103.3, t('Server of This Log'));
  readonly #clock = createItem('clock', 103.2, t('Clock of This Log'));
  readonly #distance = createItem('distance', 103.1, t('Time Difference at the Cursor'));
  /** The log that the items describe. Undefined while they are hidden. */
  shownUri: string | undefined;

  /** With `offsetMinutes`, the time at the cursor is shown in that time zone too. */
  show(answer: CursorAnswer | null, uri: vscode.Uri, offsetMinutes = 0): void {
    const { instant, zone, deltaMs, spanMs, offsetMs = 0 } = answer ?? {};
    const clockError = clockErrorText(offsetMs);
    const isConverted = instant !== undefined && offsetMinutes !== 0;
    const remark = isConverted
      ? `· ${dayText(instant, offsetMinutes)} ${timeWithSecondsText(instant, offsetMinutes)} ${offsetText(offsetMinutes)}`
      : zone?.short;
    if (this.shownUri !== uri.toString()) this.#setCommands(uri);
    this.shownUri = uri.toString();
    this.#showServer(answer ?? {});
    const tooltip = [
      deltaMs !== undefined && t('{0}: {1}', t('Time since the previous log entry'), formatExact(deltaMs)),
      zone && t('Time zone: {0} {1}', zoneLabel(zone.name), zone.reason),
      clockError &&
        t('This clock is {0}. Answers show corrected times, and the log shows its own.', clockError),
      t('Set the clock of this log'),
    ];
    showOrHide(
      this.#clock,
      zone &&
        `$(clock) ${escapeLabel([isConverted ? undefined : zone.day, zone.offset, remark, clockError && `· ${clockError}`].filter(Boolean).join(' '))}`,
      tooltip.filter(Boolean).join('\n'),
    );
    showOrHide(
      this.#distance,
      spanMs === undefined ? undefined : `Δ ${formatExact(spanMs)}`,
      t('Time between the first and last selected log entries'),
    );
  }

  /** VS Code withdraws an item's command when another is set, so a click at that moment would fail. */
  #setCommands(uri: vscode.Uri): void {
    this.#clock.command = { title: t('Set the Clock of This Log…'), command: SET_CLOCK, arguments: [uri] };
    this.#server.command = {
      title: t('Assign this log to a server'),
      command: ASSIGN_SERVER,
      arguments: [uri],
    };
  }

  #showServer(answer: CursorAnswer): void {
    const { member, client, origin, reason, isUnassigned, about = [] } = answer;
    const name = member ? serverName(member) : (client ?? origin ?? (isUnassigned && t('server unknown')));
    const tooltip = [
      member && `${memberText(member)}${addressOwnersText(about)}`,
      reason && (member ? ownerReasonText(reason) : visibleText(reason)),
      t('Assign this log to a server'),
    ];
    showOrHide(
      this.#server,
      name && `$(${writerIcon(answer)}) ${escapeLabel(name)}`,
      tooltip.filter(Boolean).join('\n'),
    );
  }

  hide(): void {
    this.shownUri = undefined;
    for (const item of [this.#server, this.#clock, this.#distance]) item.hide();
  }

  dispose(): void {
    for (const item of [this.#server, this.#clock, this.#distance]) item.dispose();
  }
}

function createItem(id: string, priority: number, name: string): vscode.StatusBarItem {
  const item = vscode.window.createStatusBarItem(
    `logLens.${id}AtCursor`,
    vscode.StatusBarAlignment.Right,
    priority,
  );
  item.name = name;
  return item;
}

function showOrHide(
  statusItem: vscode.StatusBarItem,
  text: string | undefined,
  tooltip: string | undefined,
): void {
  if (text === undefined) {
    statusItem.hide();
    return;
  }
  statusItem.text = text;
  statusItem.tooltip = tooltip;
  statusItem.show();
}

/** Returns a sentence about the servers whose addresses are on the line. */
const addressOwnersText = (ids: readonly number[]): string =>
  ids.length === 0
    ? ''
    : `\n${t('This line contains the address of {0}', ids.map((id) => t('server {0}', id)).join(', '))}`;

/** Formats a span to the millisecond below a minute. */
function formatExact(ms: number): string {
  if (ms < 0) return formatDelta(ms);
  return ms < 60_000 ? `${(ms / 1000).toFixed(3)} s` : formatSpan(ms);
}

function writerIcon({ member, client, origin }: CursorAnswer): string {
  if (member) return 'server';
  if (client) return 'plug';
  return origin ? 'vm' : 'question';
}
