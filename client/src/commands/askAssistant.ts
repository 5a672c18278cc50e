import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type CorrelateParams, type PromptSubject, requests } from '#protocol';
import { isHandledLog } from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';
import { withProgress } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import { type ChatHost, toChatOrClipboard } from './chatOrClipboard.ts';
import { paramsAt } from './correlate.ts';
import { selectedLines } from './explain.ts';

/** The command's argument: from a link on a page, or from the quick pick. The palette gives none. */
export type AskArgument = { readonly ofPage: true } | { readonly around: CorrelateParams } | undefined;

/** Runs "Ask an Assistant": prepares the evidence as a prompt, which the user reads and sends. */
export async function askAssistant(services: Services, argument: AskArgument): Promise<void> {
  const { server, page } = services;
  const subject = argument ?? subjectInEditor(services);
  const about = !subject || 'ofPage' in subject ? page.promptSubject : subject;
  if (!about) {
    void vscode.window.showWarningMessage(t('Put the cursor on a line of a log first.'));
    return;
  }
  const prompt = await withProgress(t('Preparing the prompt…'), async (token) => {
    await sendOpenTabs(server);
    return (await server.client()).sendRequest<string>(requests.prompt, about, token);
  });
  if (prompt === undefined) return;
  // The chat attaches the open file by itself.
  const showsFile = vscode.window.visibleTextEditors.some(({ viewColumn }) => viewColumn !== undefined);
  if ((await toChatOrClipboard(prompt, chatHost())) === 'clipboard')
    void vscode.window.showInformationMessage(t('Prompt copied. Paste it into your assistant.'));
  else if (showsFile)
    void vscode.window.showInformationMessage(
      t('Remove any attached log before you send. It is not masked.'),
    );
}

/** Returns the selected lines, or else the cursor's line. */
function subjectInEditor(services: Services): PromptSubject | undefined {
  const editor = vscode.window.activeTextEditor;
  if (!editor) return undefined;
  const { document, selection } = editor;
  // A search leaves a word selected, and its line alone would lack the other logs.
  const text = selection.isSingleLine && isHandledLog(document) ? undefined : selectedLines(editor);
  return text?.trim()
    ? { lines: { source: 'selection', text } }
    : { around: paramsAt(services, { uri: document.uri, line: selection.active.line }) };
}

const chatHost = (): ChatHost => ({
  uriScheme: vscode.env.uriScheme,
  isChatDisabled: vscode.workspace.getConfiguration('chat').get('disableAIFeatures') === true,
  runCommand: (command, argument) => vscode.commands.executeCommand(command, argument),
  chatInputs: () =>
    vscode.workspace.textDocuments
      .filter(({ uri }) => uri.scheme === 'chatSessionInput')
      .map((document) => document.getText()),
  copy: (text) => vscode.env.clipboard.writeText(text),
});
