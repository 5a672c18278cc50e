import * as vscode from 'vscode';
import type { ServerProcess } from '../../connection/languageClient.ts';
import { PacedTask } from '../../scheduling/pacedTask.ts';
import type { Renewals } from '../renewals.ts';
import type { AllLogs } from './view.ts';

const REST_FACTOR = 3;

/** Gives All Logs new lines at once, and reloads it with the findings. A hidden one catches up when it is shown. */
export function keepAllLogsUpdated(
  allLogs: AllLogs,
  server: ServerProcess,
  renewals: Renewals,
): vscode.Disposable {
  const wanted = new Set<'reload' | 'append'>();
  const task = new PacedTask(async () => {
    await allLogs.whenIdle();
    if (!allLogs.editor) return;
    if (wanted.delete('reload') && !(await allLogs.reload())) want('reload');
    else if (wanted.delete('append') && !(await allLogs.append())) want('append');
  }, REST_FACTOR);
  const want = (update: 'reload' | 'append'): void => {
    if (allLogs.isLoaded) wanted.add(update);
    task.request();
  };
  return vscode.Disposable.from(
    server.onDidChangeLogs(({ hasGrown, replaced }) => {
      allLogs.isLive ||= hasGrown === true;
      if (replaced !== undefined) allLogs.unlink(replaced);
      if (hasGrown) want('append');
    }),
    renewals.onDidChange(() => want('reload')),
    vscode.window.onDidChangeVisibleTextEditors(() => wanted.size > 0 && task.request()),
  );
}
