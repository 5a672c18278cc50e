import { t } from '#translate';
import * as vscode from 'vscode';
import { type EditorPage, sessionIdAt, sessionIdIn } from '#protocol';
import type { Services } from '../services.ts';
import { goesOnWithoutSlice } from './largeLog.ts';

/** The number of selected characters that are searched for an id. */
const MAX_SELECTION_CHARACTERS = 100_000;

/** Decodes the session id that is selected or under the cursor in any editor, or else one that the user enters. */
export async function decodeSessionId(services: Services): Promise<EditorPage | undefined> {
  if (!(await goesOnWithoutSlice(services, t('Enter an ID')))) return undefined;
  const id = idInEditor(vscode.window.activeTextEditor) ?? (await askForId());
  return id === undefined ? undefined : services.page.show({ is: 'session', id });
}

/** Opens the history of a session, for the link in its hover. */
export async function showSessionHistory(
  services: Services,
  argument: { readonly id?: unknown } | undefined,
): Promise<EditorPage | undefined> {
  const id = typeof argument?.id === 'string' ? sessionIdIn(argument.id) : undefined;
  return id === undefined ? decodeSessionId(services) : services.page.show({ is: 'session', id });
}

function idInEditor(editor: vscode.TextEditor | undefined): string | undefined {
  if (!editor) return undefined;
  const { document, selection } = editor;
  // Prefer the id at the cursor to the selected text: a double click omits a minus sign, and stops at a
  // separator.
  const { line, character } = selection.start;
  return (
    sessionIdAt(document.lineAt(line).text, character) ??
    sessionIdIn(document.getText(selection).slice(0, MAX_SELECTION_CHARACTERS))
  );
}

async function askForId(): Promise<string | undefined> {
  const text = await vscode.window.showInputBox({
    title: t('Decode Session ID'),
    prompt: t('Enter a ZooKeeper session id in hex or decimal.'),
    placeHolder: '0x2001776d0d90000',
    validateInput: (entered) =>
      sessionIdIn(entered) === undefined
        ? t('Expected a session id such as 0x2001776d0d90000 or 144140987153317888.')
        : undefined,
  });
  return text === undefined ? undefined : sessionIdIn(text);
}
