import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type InventoryAnswer, requests } from '#protocol';
import { countText } from './labels.ts';
import { isHandledLog, type ServerProcess } from '../connection/languageClient.ts';
import { hasZooKeeperLogs, isBesideServerLogs } from '../detection/clientLogs.ts';
import { statusText } from './incidents/labels.ts';
import { INCIDENTS_VIEW, type IncidentsView } from './incidents/view.ts';

/**
 * Counts servers and incidents in the status bar once the workspace has logs: `5 servers, 14 incidents`.
 *
 * A click shows the incidents. `patterns` are the file names that indicate a folder of logs.
 */
export function inventoryStatus(
  server: ServerProcess,
  incidents: IncidentsView,
  patterns: readonly string[],
): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('logLens.inventory', vscode.StatusBarAlignment.Left, -10);
  item.name = t('Servers and Incidents');
  item.command = { title: t('Show Incidents'), command: `${INCIDENTS_VIEW}.focus` };
  let isActive = false;
  /**
   * Updates the item. It is hidden without a ZooKeeper server, because any Java program may write a `gc.log`.
   */
  const draw = (): void => {
    const { answer } = incidents;
    if (!answer) return;
    item.text = `$(pulse) ${statusText(answer)}`;
    if (answer.servers + answer.incidents.length + answer.problems.length > 0) item.show();
    else item.hide();
  };
  const refresh = async (): Promise<void> => {
    const client = await server.client();
    const answer: InventoryAnswer | null = await client.sendRequest(requests.inventory, {});
    if (!answer || answer.formats.length === 0) {
      item.hide();
      return;
    }
    item.tooltip = `${inventoryText(answer)}\n${t('Show incidents')}`;
    if (!incidents.answer) {
      item.text = `$(loading~spin) ${t('Reading logs')}`;
      if (hasZooKeeperLogs(answer)) item.show();
      await incidents.refresh();
    }
    draw();
    // Without an answer, the view says why.
    if (!incidents.answer) item.text = '$(pulse) Log Lens';
  };
  const start = (): void => {
    if (isActive) return;
    isActive = true;
    refresh().catch(() => (isActive = false));
  };
  const check = (document: vscode.TextDocument): void => {
    if (isHandledLog(document)) start();
  };
  vscode.workspace.textDocuments.forEach(check);
  void hasFile(patterns).then((found) => found && start());
  return vscode.Disposable.from(
    item,
    incidents.onDidAnswer(draw),
    // The user may begin with a client's log, in a folder whose server logs have unusual names.
    server.onDidSyncDocuments(async () => {
      const hasClientLog = vscode.workspace.textDocuments.some(
        (document) => document.languageId === 'log' && server.isEnabledIn(document),
      );
      if (!isActive && hasClientLog && (await isBesideServerLogs(server))) start();
    }),
    vscode.workspace.onDidOpenTextDocument(check),
    vscode.workspace.onDidChangeWorkspaceFolders(() => isActive && void refresh()),
    // Refresh once the servers are identified. Until then, folders are counted as servers.
    server.onDidLearnMore(({ members }) => members && isActive && void refresh()),
  );
}

async function hasFile(patterns: readonly string[]): Promise<boolean> {
  for (const pattern of patterns)
    if ((await vscode.workspace.findFiles(pattern, undefined, 1)).length > 0) return true;
  return false;
}

/** Short names for formats with long titles. */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  zookeeper: 'ZooKeeper',
  gc: 'GC',
  tcpmon: 'tcpmon',
  'tcpmon-log': 'tcpmon',
};

/** Formats `5 ZooKeeper, 5 GC, 2 tcpmon logs from 5 servers`. */
function inventoryText({ formats, nodes }: InventoryAnswer): string {
  const counts = new Map<string, number>();
  for (const { id, title, count } of formats) {
    const name = SHORT_NAMES[id] ?? t(title);
    counts.set(name, (counts.get(name) ?? 0) + count);
  }
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  const counted = [...counts].map(([name, count]) => `${count} ${name}`).join(', ');
  const logs = t(total === 1 ? '{counted} log' : '{counted} logs', { counted });
  return nodes > 0 ? t('{logs} from {nodes}', { logs, nodes: countText(nodes, 'server') }) : logs;
}
