import { t } from '#translate';
import * as vscode from 'vscode';
import { type LineLocation, type LogLineAnswer, requests } from '#protocol';
import { sendOpenTabs } from '../connection/openTabs.ts';
import { withProgress } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import { isAllLogs } from '../views/allLogs/view.ts';

/** A line of a document: the cursor line from an editor menu, or a 1-based line from the line-number menu. */
export type LineArgument = vscode.Uri | { readonly uri: vscode.Uri; readonly lineNumber: number } | undefined;

/** Returns the line that a command is about. For a row of All Logs, that is the line in its own log. */
export function lineOfArgument({ allLogs }: Services, argument: LineArgument): LineLocation | undefined {
  const editor = vscode.window.activeTextEditor;
  const [uri, line] =
    argument && 'lineNumber' in argument
      ? [argument.uri, argument.lineNumber - 1]
      : [editor?.document.uri, editor?.selection.active.line ?? 0];
  return uri && (isAllLogs({ uri }) ? allLogs.anchorAt(line) : { uri: uri.toString(), line });
}

/** Returns the record that a command is about. Rejects with a message for the user, or if the user cancels. */
export async function requestLogLine(services: Services, argument: LineArgument): Promise<LogLineAnswer> {
  const location = lineOfArgument(services, argument);
  if (!location) throw new Error(t('Put the cursor on a line of a log first.'));
  const answer = await withProgress(t('Reading logs…'), async (token) => {
    await sendOpenTabs(services.server);
    return (await services.server.client()).request(requests.line, location, token);
  });
  if (!answer) throw new vscode.CancellationError();
  return answer;
}
