import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import type { CorrelateParams, Correlation } from '#protocol';
import { requestCorrelation } from '../serverRequests.ts';
import { fileOf, type Place } from '../correlations.ts';
import { isOurs } from '../languageClient.ts';
import type { Services } from '../services.ts';
import { messageIn } from '../openDocument.ts';
import { placeInLog } from '../slices.ts';
import { pickLanding } from '../views/correlationPick.ts';
import { offerToSetZones } from './assumedZones.ts';

/** The command's argument: from a link or code lens, from the line-number menu (lines from 1), or from an editor menu. */
export type CorrelateArgument =
  | { readonly uri: string; readonly line: number }
  | { readonly uri: vscode.Uri; readonly lineNumber: number }
  | vscode.Uri
  | undefined;

/** Runs "Correlate Around This Line". */
export async function correlateAroundThisLine(
  services: Services,
  argument: CorrelateArgument,
): Promise<void> {
  const origin = originOf(argument) ?? (await lineBesideWalkthrough(argument));
  if (!origin) {
    void vscode.window.showWarningMessage(
      t(
        'Open a log and put the cursor on a line first. In a file above 50 MB, whose cursor VS Code does not tell: right-click a line number and choose "Correlate Around This Line".',
      ),
    );
    return;
  }
  const where = { uri: origin.uri.toString(), line: origin.line, ...textNotSynchronised(origin.uri) };
  await correlateAndPick(services, where, origin);
}

/** The text of a document that only this editor has, as of lines pasted into a plain text. */
function textNotSynchronised(uri: vscode.Uri): { text?: string } {
  const document = vscode.workspace.textDocuments.find((one) => one.uri.toString() === uri.toString());
  return document?.isUntitled && !isOurs(document) ? { text: document.getText() } : {};
}

/** Correlates, shows the answer in its view, and lets the user pick a log to go to. */
export async function correlateAndPick(
  services: Services,
  params: CorrelateParams,
  origin: Place | undefined,
): Promise<void> {
  const answer = await requestCorrelation(services.server, params);
  if (!answer) return;
  if (origin) services.correlations.rememberOrigin({ ...origin, message: answer.pivot.text });
  services.correlations.set({ params, answer });
  if (answer.logs.length === 0) {
    void vscode.window.showWarningMessage(
      t(
        'No other log was found in open tabs or in the workspace. Open the folder that holds the logs of all nodes.',
      ),
    );
    return;
  }
  void offerToSetZones(services, answer);
  const choice = await pickLanding(answer, services);
  if (choice === undefined) return;
  if (choice === 'workspace') return correlateAndPick(services, { ...params, scope: 'workspace' }, undefined);
  services.correlations.moveTo(choice.uri);
  const landing = vscode.window.activeTextEditor;
  await vscode.commands.executeCommand(`${services.viewId}.focus`, { preserveFocus: true });
  centreAgain(answer, choice.place, landing);
}

/** Puts pivot and landing back into the middle of their editors, from which the view has taken height. */
function centreAgain(
  { pivot }: Correlation,
  chosen: Place | undefined,
  landing: vscode.TextEditor | undefined,
): void {
  // The line asked about is known: its time and level stay in view.
  const asked =
    pivot.uri === undefined ? undefined : { uri: fileOf(pivot.uri), line: pivot.line, message: '' };
  for (const editor of vscode.window.visibleTextEditors) {
    const log = placeInLog(editor.document.uri, 0);
    const isOfLog = (one: typeof asked | Place): boolean => one?.uri.toString() === log.uri.toString();
    // Both may be lines of the same log.
    const place = (editor === landing ? [chosen, asked] : [asked, chosen]).find(isOfLog);
    const line = (place?.line ?? NaN) - log.line;
    if (line >= 0 && line < editor.document.lineCount)
      editor.revealRange(
        messageIn(editor.document, line, place?.message),
        vscode.TextEditorRevealType.InCenter,
      );
  }
}

function originOf(argument: CorrelateArgument): Place | undefined {
  if (argument && 'lineNumber' in argument) return place(argument.uri, argument.lineNumber - 1);
  if (argument && 'line' in argument) return place(fileOf(argument.uri), argument.line);
  const editor = vscode.window.activeTextEditor;
  if (!editor || (argument && argument.toString() !== editor.document.uri.toString())) return undefined;
  return place(editor.document.uri, editor.selection.active.line);
}

/** Focuses a log beside the walkthrough, whose button was clicked, and takes the line of its cursor. */
async function lineBesideWalkthrough(argument: CorrelateArgument): Promise<Place | undefined> {
  const { activeTextEditor, visibleTextEditors, tabGroups } = vscode.window;
  // A log above 50 MB in front has a tab, and no editor that we see.
  const isTextInFront = tabGroups.activeTabGroup.activeTab?.input instanceof vscode.TabInputText;
  if (argument || activeTextEditor || isTextInFront) return undefined;
  const editor = visibleTextEditors.find(({ document }) => isOurs(document));
  if (!editor) return undefined;
  // A preview of an answer would take the place of the walkthrough.
  await vscode.commands.executeCommand('workbench.action.keepEditor');
  const { document, viewColumn, selection } = editor;
  await vscode.window.showTextDocument(document, { ...(viewColumn ? { viewColumn } : {}), selection });
  return place(document.uri, selection.active.line);
}

const place = (uri: vscode.Uri, line: number): Place => ({ uri, line, endLine: line });
