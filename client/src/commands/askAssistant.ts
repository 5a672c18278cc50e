import { t } from '#translate';
import * as vscode from 'vscode';
import { type CorrelateParams, type PromptSubject, requests } from '#protocol';
import { isHandledLog } from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';
import { withProgress } from '../connection/serverRequests.ts';
import { PROMPT_SCHEME } from '../documents/promptFiles.ts';
import type { Services } from '../services.ts';
import { type ChatHost, mayHaveChat, toChatOrClipboard, withoutToolReferences } from './chatOrClipboard.ts';
import { paramsAt } from './correlate.ts';
import { selectedLines } from './explain.ts';
import { cursorLineIn, hiddenFileFor, unlessCancelled } from './largeLog.ts';

/** The command's argument: from a link on a page, or from the quick pick. The palette gives none. */
export type AskArgument = { readonly ofPage: true } | { readonly around: CorrelateParams } | undefined;

/** Runs "Ask an Assistant": shows the evidence as a prompt, which the user reads, edits and sends. */
export async function askAssistant(services: Services, argument: AskArgument): Promise<void> {
  const { server, page, prompts } = services;
  const subject = argument ?? subjectInEditor(services) ?? (await subjectInHiddenLog(services));
  const about = !subject || 'ofPage' in subject ? page.promptSubject : subject;
  if (!about) {
    void vscode.window.showWarningMessage(t('Put the cursor on a line of a log first.'));
    return;
  }
  const prompt = await withProgress(t('Preparing the prompt…'), async (token) => {
    await sendOpenTabs(server);
    return (await server.client()).request(requests.prompt, about, token);
  });
  if (prompt !== undefined) await prompts.show(withoutToolReferences(prompt));
}

const activeUri = (): vscode.Uri | undefined => vscode.window.activeTextEditor?.document.uri;

const showCopied = (): void =>
  void vscode.window.showInformationMessage(t('Prompt copied. Paste it into your assistant.'));

/** Makes a prompt's tab the active editor, and returns its document. */
async function activatePrompt(uri = activeUri()): Promise<vscode.TextDocument | undefined> {
  const editor = vscode.window.visibleTextEditors.find(
    ({ document }) => document.uri.toString() === uri?.toString(),
  );
  if (editor?.document.uri.scheme !== PROMPT_SCHEME) return undefined;
  return (await vscode.window.showTextDocument(editor.document, editor.viewColumn)).document;
}

/** Copies the text of a prompt's tab, with the user's edits. */
export async function copyPrompt(uri?: vscode.Uri): Promise<void> {
  const document = await activatePrompt(uri);
  if (!document) return;
  await vscode.env.clipboard.writeText(document.getText());
  showCopied();
}

/** Puts the text of a prompt's tab into the chat, unsent. It first says what else the chat can read. */
export async function putPromptInChat(uri?: vscode.Uri): Promise<void> {
  const document = await activatePrompt(uri);
  if (!document) return;
  const copy = t('Copy Instead');
  const detail = t(
    "The chat's assistant can search and open the files of this window, also in Ask mode, and the prompt names them. The chat also attaches the active file. To pass on only this text, copy it into an assistant outside VS Code.",
  );
  const chosen = await vscode.window.showWarningMessage(
    t('The chat can read your logs, unmasked.'),
    { modal: true, detail },
    copy,
    t('Put in Chat'),
  );
  if (chosen === undefined) return;
  if (chosen === copy) return copyPrompt(document.uri);
  // The chat attaches this file, which must not have what the user deleted.
  await document.save();
  if ((await toChatOrClipboard(document.getText(), chatHost())) === 'clipboard') showCopied();
}

export const hasChat = (): boolean => mayHaveChat(chatHost());

/** Returns the selected lines, or else the cursor's line. */
function subjectInEditor(services: Services): PromptSubject | undefined {
  const editor = vscode.window.activeTextEditor;
  if (!editor || editor.document.uri.scheme === PROMPT_SCHEME) return undefined;
  const { document, selection } = editor;
  // A search leaves a word selected, and its line alone would lack the other logs.
  const text = selection.isSingleLine && isHandledLog(document) ? undefined : selectedLines(editor);
  return text?.trim()
    ? { lines: { source: 'selection', text } }
    : { around: paramsAt(services, { uri: document.uri, line: selection.active.line }) };
}

/** Returns the cursor's line in a log above 50 MB. Rejects if the user cancels. */
async function subjectInHiddenLog(services: Services): Promise<PromptSubject | undefined> {
  const uri = hiddenFileFor(undefined);
  const line = uri && (await cursorLineIn(services, uri).catch(unlessCancelled));
  return uri && line !== undefined ? { around: paramsAt(services, { uri, line }) } : undefined;
}

const chatHost = (): ChatHost => ({
  uriScheme: vscode.env.uriScheme,
  isChatDisabled: vscode.workspace.getConfiguration('chat').get('disableAIFeatures') === true,
  isPromptActive: () => activeUri()?.scheme === PROMPT_SCHEME,
  runCommand: (command, argument) => vscode.commands.executeCommand(command, argument),
  chatInputs: () =>
    vscode.workspace.textDocuments
      .filter(({ uri }) => uri.scheme === 'chatSessionInput')
      .map((document) => document.getText()),
  copy: (text) => vscode.env.clipboard.writeText(text),
});
