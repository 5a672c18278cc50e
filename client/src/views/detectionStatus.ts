import { t } from '#translate';
import * as vscode from 'vscode';
import {
  type DetectionAnswer,
  type DetectionParams,
  requests,
  visibleText,
  zoneLabel,
  truncated,
} from '#protocol';
import { SET_CLOCK } from '../commands/ids.ts';
import { escapeLabel } from './labels.ts';
import { isHandledLog, type ServerProcess } from '../connection/languageClient.ts';
import { mayBeSupportedLog, recogniseParamsOf } from '../detection/recogniseContent.ts';
import { isBesideServerLogs } from '../detection/clientLogs.ts';
import type { Presence } from '../detection/presence.ts';

/** The status item's command. It is not in the command palette. */
const SHOW_DETECTION = 'logLens.showDetection';

/** The languages of documents that might be unrecognised logs. */
const GENERIC_LANGUAGES = ['plaintext', 'log'];

/**
 * Shows the active log's format, layout and time zone as a language status item, with more under "Details".
 * For other text, it shows why that is not a supported log.
 */
export function detectionStatus(server: ServerProcess, presence: Presence): vscode.Disposable {
  const item = vscode.languages.createLanguageStatusItem('logLens.detection', []);
  item.name = t('Log Format');
  let latestRequest = 0;
  const refresh = async (): Promise<void> => {
    const document = vscode.window.activeTextEditor?.document;
    if (!document || !(isHandledLog(document) || GENERIC_LANGUAGES.includes(document.languageId))) return;
    const request = ++latestRequest;
    const isShown = await isRelevant(server, presence, document).catch(() => false);
    if (request !== latestRequest) return;
    item.selector = isShown ? { language: document.languageId } : [];
    if (!isShown) return;
    item.busy = true;
    const answer = await detect(server, document).catch(() => undefined);
    if (request !== latestRequest) return;
    item.busy = false;
    updateItem(item, answer, document.uri);
  };
  const refreshNow = (): void => void refresh();
  refreshNow();
  return vscode.Disposable.from(
    item,
    vscode.commands.registerCommand(SHOW_DETECTION, (uri: vscode.Uri, answer: DetectionAnswer) =>
      showDetails(uri, answer),
    ),
    vscode.window.onDidChangeActiveTextEditor(refreshNow),
    presence.onDidAppear(refreshNow),
    server.onDidLearnMore(({ members }) => members && refreshNow()),
    // Changing the language reopens the document.
    vscode.workspace.onDidOpenTextDocument(({ uri }) => {
      if (uri.toString() === vscode.window.activeTextEditor?.document.uri.toString()) refreshNow();
    }),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration('logLens')) refreshNow();
    }),
  );
}

/**
 * Whether to show the item. Text that does not look like a log gets it only if the workspace has ZooKeeper
 * logs. Never starts the server.
 */
async function isRelevant(
  server: ServerProcess,
  presence: Presence,
  document: vscode.TextDocument,
): Promise<boolean> {
  // A file that is named like a server's log says why it is not recognised.
  if (!presence.isShown) return document.languageId === 'zookeeper-log' && mayBeSupportedLog(document);
  if (mayBeSupportedLog(document) || (isHandledLog(document) && document.uri.scheme !== 'file')) return true;
  return isBesideServerLogs(server);
}

async function detect(
  server: ServerProcess,
  document: vscode.TextDocument,
): Promise<DetectionAnswer | undefined> {
  if (isHandledLog(document)) {
    const client = await server.client();
    const params: DetectionParams = { uri: document.uri.toString() };
    const answer = await client.request(requests.detection, params);
    return answer ?? undefined;
  }
  if (!mayBeSupportedLog(document)) return { reason: t('Its first lines do not look like a log'), clues: [] };
  const client = await server.client();
  const answer = await client.request(requests.recognise, recogniseParamsOf(document));
  return answer ? { ...answer, clues: [] } : undefined;
}

function updateItem(
  item: vscode.LanguageStatusItem,
  answer: DetectionAnswer | undefined,
  uri: vscode.Uri,
): void {
  item.severity = vscode.LanguageStatusSeverity.Information;
  if (!answer) {
    item.text = t('Unknown log format');
    item.detail = t('No response. See the Log Lens output channel.');
    item.command = undefined;
    return;
  }
  const { format, zone, clues } = answer;
  item.command = { title: t('Details'), command: SHOW_DETECTION, arguments: [uri, answer] };
  if (format === undefined) {
    item.text = t('Not a supported log format');
    item.detail = escapeLabel(truncated(answer.reason, MAX_DETAIL_LENGTH));
    return;
  }
  if (zone?.assumed) item.severity = vscode.LanguageStatusSeverity.Warning;
  item.text = escapeLabel(format);
  const [clue] = clues;
  const zoneText = zone
    ? t(zone.assumed ? 'time zone {0} (assumed)' : 'time zone {0}', zoneLabel(zone.name))
    : t('no dates');
  const clueText = clue && truncated(`${clue.what} ${clue.value}`, MAX_DETAIL_LENGTH - zoneText.length);
  item.detail = escapeLabel(clueText ? t('{0}, {1}', clueText, zoneText) : zoneText);
}

/** The maximum length of the item's detail. A longer one pushes its command out of the window. */
const MAX_DETAIL_LENGTH = 46;

interface DetectionChoice extends vscode.QuickPickItem {
  readonly choose?: () => unknown;
}

/** Lists what was detected about a log. Choosing a row jumps to its line or changes the setting. */
async function showDetails(
  uri: vscode.Uri,
  { format, dialect, reason, refusals, zone, clues }: DetectionAnswer,
): Promise<void> {
  const heading = format === undefined ? t('Why this file is not recognized') : format;
  const reasons = refusals ?? [reason];
  const items: DetectionChoice[] = [
    ...(dialect === undefined
      ? []
      : [{ label: `$(symbol-file) ${escapeLabel(dialect)}`, description: t('layout') }]),
    ...reasons.map((refusal) => ({ label: `$(info) ${escapeLabel(refusal)}` })),
    ...clues.map(({ what, value, line }) => ({
      label: `$(tag) ${escapeLabel(`${what} ${value}`)}`,
      description: t('line {0}', line + 1),
      choose: () => reveal(uri, line),
    })),
    ...(zone
      ? [
          {
            label: `$(clock) ${escapeLabel(`${zoneLabel(zone.name)} ${zone.reason}`)}`,
            description: t('Set the Clock of This Log…'),
            choose: () => vscode.commands.executeCommand(SET_CLOCK, uri),
          },
        ]
      : []),
  ];
  const picked = await vscode.window.showQuickPick<DetectionChoice>(items, {
    title: escapeLabel(`${heading}: ${visibleText(uri.path.replace(/^.*\//, ''))}`),
    placeHolder: clues.length > 0 ? t('Select an item to go to its line') : '',
  });
  await picked?.choose?.();
}

async function reveal(uri: vscode.Uri, line: number): Promise<void> {
  const range = new vscode.Range(line, 0, line, 0);
  await vscode.window.showTextDocument(uri, { selection: range, preview: false });
}
