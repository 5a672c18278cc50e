import { t } from '#translate';
import * as vscode from 'vscode';
import { type NotesParams, requests } from '#protocol';
import { withProgress } from '../connection/serverRequests.ts';
import { fileOf } from '../correlation/correlations.ts';
import type { Services } from '../services.ts';
import type { NoteLink } from '../views/noteLinks.ts';
import { openLine } from './hoverLinks.ts';

/** Follows a link in notes to the line that its entry quotes. A link without a quote leads where it says. */
export async function openNotedLine(services: Services, { uri, line, target }: NoteLink): Promise<void> {
  const params: NotesParams = { notesUri: uri };
  const answer = await withProgress(t('Looking for logs…'), async (token) =>
    (await services.server.client()).request(requests.notes, params, token),
  );
  if (!answer) return;
  const entry = answer.noted.find((noted) => noted.uri === uri && noted.line === line);
  if (entry?.original)
    return openLine(services, { uri: fileOf(entry.original.uri).toString(), line: entry.original.line });
  const open = t('Open the Linked File');
  if (entry && (await vscode.window.showWarningMessage(t('This line is not in the logs.'), open)) !== open)
    return;
  await openLine(services, target);
}
