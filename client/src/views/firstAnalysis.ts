import { t } from '#translate';
import * as vscode from 'vscode';
import { requests } from '#protocol';
import { isHandledLog, type ServerProcess } from '../connection/languageClient.ts';
import { isBesideServerLogs } from '../detection/clientLogs.ts';
import type { Presence } from '../detection/presence.ts';
import { INCIDENTS_VIEW, type IncidentsView } from './incidents/view.ts';

/** The formats that are no sign of ZooKeeper. */
const OF_ANY_PROGRAM: ReadonlySet<string> = new Set(['gc', 'capture']);

/**
 * Looks for incidents as soon as the window has logs, and shows `Reading logs` in the status bar meanwhile.
 * `patterns` are the file names that indicate a folder of logs.
 */
export function startFirstAnalysis(
  server: ServerProcess,
  incidents: IncidentsView,
  presence: Presence,
  patterns: readonly string[],
): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('logLens.inventory', vscode.StatusBarAlignment.Left, -10);
  item.name = t('Reading logs');
  item.text = `$(loading~spin) ${t('Reading logs')}`;
  item.command = { title: t('Show Incidents'), command: `${INCIDENTS_VIEW}.focus` };
  let isActive = false;
  let running = 0;
  const showProgress = (): void => {
    if (running > 0 && presence.isShown && !incidents.answer) item.show();
    else item.hide();
  };
  const analyse = async (): Promise<void> => {
    showProgress();
    const client = await server.client();
    const inventory = await client.request(requests.inventory, {});
    if (!inventory || inventory.formats.length === 0) return;
    if (inventory.formats.some(({ id }) => !OF_ANY_PROGRAM.has(id))) presence.show();
    if (presence.isShown && !incidents.answer) await incidents.refresh();
  };
  const refresh = (): void => {
    running++;
    analyse()
      // The next log tries again.
      .catch(() => (isActive = false))
      .finally(() => {
        running--;
        showProgress();
      });
  };
  const start = (): void => {
    if (isActive) return;
    isActive = true;
    refresh();
  };
  const check = (document: vscode.TextDocument): void => {
    if (isHandledLog(document)) start();
  };
  vscode.workspace.textDocuments.forEach(check);
  void hasFile(patterns).then((found) => found && start());
  return vscode.Disposable.from(
    item,
    incidents.onDidAnswer(showProgress),
    // The user may begin with a client's log, in a folder whose server logs have unusual names.
    server.onDidSyncDocuments(async () => {
      const hasClientLog = vscode.workspace.textDocuments.some(
        (document) => document.languageId === 'log' && server.isEnabledIn(document),
      );
      if (!isActive && hasClientLog && (await isBesideServerLogs(server))) start();
    }),
    presence.onDidAppear(() => isActive && refresh()),
    vscode.workspace.onDidOpenTextDocument(check),
    vscode.workspace.onDidChangeWorkspaceFolders(() => isActive && refresh()),
    server.onDidLearnMore(({ members }) => members && isActive && !incidents.answer && refresh()),
  );
}

async function hasFile(patterns: readonly string[]): Promise<boolean> {
  for (const pattern of patterns)
    if ((await vscode.workspace.findFiles(pattern, undefined, 1)).length > 0) return true;
  return false;
}
