import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type CursorAnswer, type CursorParams, requests } from '#protocol';
import type { ServerProcess } from '../languageClient.ts';

/** A line of a document: the cursor line from an editor menu, or a 1-based line from the line-number menu. */
export type LineArgument = vscode.Uri | { readonly uri: vscode.Uri; readonly lineNumber: number } | undefined;

/**
 * Returns the time of a line and the server that logged it. Rejects with a message for the user if the line
 * has no date.
 */
export async function requestLineTime(
  server: ServerProcess,
  argument: LineArgument,
): Promise<{ readonly instant: number; readonly node: string | undefined; readonly uri: string }> {
  const editor = vscode.window.activeTextEditor;
  const hasLineNumber = argument !== undefined && 'lineNumber' in argument;
  const uri = (hasLineNumber ? argument.uri : argument) ?? editor?.document.uri;
  const line = hasLineNumber ? argument.lineNumber - 1 : (editor?.selection.active.line ?? 0);
  if (!uri) throw new Error(t('Open a log first.'));
  const client = await server.client();
  const params: CursorParams = { uri: uri.toString(), line };
  const answer = await client.sendRequest<CursorAnswer | null>(requests.cursor, params);
  if (answer?.instant === undefined) throw new Error(t('This line has no timestamp.'));
  return { instant: answer.instant, node: answer.member?.name, uri: params.uri };
}
