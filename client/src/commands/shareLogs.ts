import { t } from '#translate';
import * as vscode from 'vscode';
import { type ReportSubject, requests, type ShareSummary, visibleText } from '#protocol';
import { requestWithProgress } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import { defaultFolder } from './saveReport.ts';

/** Writes an anonymised zip of the logs. Asks where to save it unless `target` is given. */
export async function shareLogs(
  services: Services,
  about: ReportSubject,
  target?: vscode.Uri,
): Promise<void> {
  const zip = target ?? (await askForTarget(about.began));
  if (!zip) return;
  const { server, notes } = services;
  const params = { about, zipUri: zip.toString(), notesUri: notes.file?.toString() };
  const cancel = new vscode.CancellationTokenSource();
  const summary = await requestWithProgress(
    server,
    requests.share,
    params,
    cancel,
    t('Anonymising logs…'),
  ).finally(() => cancel.dispose());
  // The command ends without waiting for the user's answer.
  if (summary) void showSummary(services, summary, zip);
}

async function askForTarget(began: number | undefined): Promise<vscode.Uri | undefined> {
  const name =
    began === undefined
      ? 'zookeeper-logs.zip'
      : `zookeeper-incident-${new Date(began).toISOString().slice(0, 10)}.zip`;
  const folder = defaultFolder();
  const file = await vscode.window.showSaveDialog({
    title: t('Share Logs'),
    filters: { [t('Zip archive')]: ['zip'] },
    ...(folder && { defaultUri: vscode.Uri.joinPath(folder, name) }),
  });
  if (file && !file.path.toLowerCase().endsWith('.zip'))
    throw new Error(t('The file name must end in .zip.'));
  return file;
}

/** The summary is in a dialog, because the user has to read it before the file is sent. */
async function showSummary({ bundles }: Services, summary: ShareSummary, zip: vscode.Uri): Promise<void> {
  const { headline, details, namesUri } = summary;
  const open = { title: t('Open Zip') };
  const showNames = { title: t('Show Names') };
  const close = { title: t('Close'), isCloseAffordance: true };
  const detail = details.map((line) => visibleText(line).replace(/^ {2}/, '• ')).join('\n');
  const choice = await vscode.window.showInformationMessage(
    visibleText(headline),
    { modal: true, detail },
    open,
    showNames,
    close,
  );
  if (choice === open) await bundles.open(zip);
  if (choice === showNames && namesUri !== undefined)
    await vscode.window.showTextDocument(vscode.Uri.parse(namesUri));
}
