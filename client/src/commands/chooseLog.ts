import { t } from '#translate';
import * as vscode from 'vscode';
import { type NamedLog, requests } from '#protocol';
import { escapeLabel } from '../views/labels.ts';
import { activeFile } from '../connection/openTabs.ts';
import { withProgress } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import { locationInLog } from '../documents/slices.ts';

/**
 * Returns the log that a command applies to: the given file, or else the active one, whatever its size.
 *
 * If that is not a log, the user picks one. Returns undefined if the user cancels, or after a message if
 * there is no log.
 */
export async function chooseLog(
  services: Services,
  title: string,
  requestedFile?: vscode.Uri,
): Promise<vscode.Uri | undefined> {
  const document = requestedFile ?? activeFile();
  const file = document && locationInLog(document, 0).uri;
  const result = await withProgress(t('Looking for logs…'), async (token) => {
    const refusal = file && (await services.slices.requestLogInfo(file)).refusal;
    if (file && refusal === undefined) return { logs: [], refusal };
    const client = await services.server.client();
    return { logs: await client.request(requests.logs, {}, token), refusal };
  });
  if (!result) return undefined;
  if (file && result.refusal === undefined) return file;
  if (result.logs.length === 0) {
    void vscode.window.showInformationMessage(
      t('No supported log was found. Open a log, or the folder that contains the logs of all servers.'),
    );
    return undefined;
  }
  const picked = await vscode.window.showQuickPick(result.logs.map(logItem), {
    title,
    placeHolder: t('Select a log'),
    matchOnDescription: true,
  });
  return picked && vscode.Uri.parse(picked.uri);
}

export const logItem = ({
  uri,
  name,
  format,
  bytes,
}: NamedLog): vscode.QuickPickItem & { readonly uri: string } => ({
  label: escapeLabel(name),
  description: `${format} · ${sizeText(bytes)}`,
  uri,
});

function sizeText(bytes: number): string {
  if (bytes < 1e6) return `${Math.ceil(bytes / 1e3)} kB`;
  return bytes < 1e9 ? `${Math.round(bytes / 1e6)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}
