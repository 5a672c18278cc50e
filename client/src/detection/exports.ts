import { t } from '#translate';
import * as vscode from 'vscode';
import { requests } from '#protocol';
import { escapeNotification } from '../views/labels.ts';
import { mayBeExport, type ServerProcess } from '../connection/languageClient.ts';
import { openLine } from '../navigation/openAt.ts';
import type { Presence } from './presence.ts';
import { recogniseParamsOf } from './recogniseContent.ts';
import type { Slices } from '../documents/slices.ts';

/** Offers the converted log when a JSON or CSV export is first shown. */
export function offerConvertedLogs(
  server: ServerProcess,
  presence: Presence,
  slices: Slices,
): vscode.Disposable {
  const checked = new WeakSet<vscode.TextDocument>();
  const check = (editor: vscode.TextEditor | undefined): void => {
    if (!editor || checked.has(editor.document)) return;
    const { document } = editor;
    checked.add(document);
    if (!mayBeExport(document)) return;
    presence
      .subjectOf(document)
      .then(() => (presence.isShown ? offer(server, slices, document) : undefined))
      // A startup error is logged to the output channel.
      .catch(() => checked.delete(document));
  };
  check(vscode.window.activeTextEditor);
  return vscode.window.onDidChangeActiveTextEditor(check);
}

async function offer(server: ServerProcess, slices: Slices, document: vscode.TextDocument): Promise<void> {
  const params = recogniseParamsOf(document);
  const client = await server.client();
  const answer = await client.request(requests.recognise, params);
  if (answer?.convertedUri === undefined) return;
  const message = escapeNotification(t('{0} is a log export.', params.name));
  if (await vscode.window.showInformationMessage(message, t('Open as Log')))
    await openLine(slices, { uri: vscode.Uri.parse(answer.convertedUri), line: 0 }, { preview: false });
}
