// Commands in the plain tab of a log that VS Code hides from extensions.

import { t } from '#translate';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { parseEnteredSpan } from '#protocol';
import { withProgress } from '../connection/serverRequests.ts';
import { isLoaded } from '../detection/largeFiles.ts';
import { hiddenFileOf } from '../detection/largeLogs.ts';
import type { LogLine } from '../documents/slices.ts';
import { canReadHiddenCursor, readHiddenCursor } from '../navigation/hiddenCursor.ts';
import { openDocument } from '../navigation/openDocument.ts';
import type { Services } from '../services.ts';
import { chooseDay } from './chooseDay.ts';
import { parsePosition } from './wholeLog.ts';

/** Returns the file of the active tab if it is hidden, and a command's argument names nothing else. */
export function hiddenFileFor(argument: unknown): vscode.Uri | undefined {
  const file = hiddenFileOf(vscode.window.tabGroups.activeTabGroup.activeTab);
  if (argument === undefined) return vscode.window.activeTextEditor ? undefined : file;
  return argument instanceof vscode.Uri && argument.toString() === file?.toString() ? file : undefined;
}

/** Gives a command the cursor line of a hidden log, in the form that the menu of a line number passes. */
export const atCursor =
  <Argument>(run: (services: Services, argument: Argument) => Promise<unknown>) =>
  async (services: Services, argument: Argument): Promise<unknown> => {
    const uri = hiddenFileFor(argument);
    const line = uri && (await cursorLineIn(services, uri).catch(unlessCancelled));
    return run(services, line === undefined ? argument : ({ uri, lineNumber: line + 1 } as Argument));
  };

/** Ignores the error of a cursor that is not in a log. */
export function unlessCancelled(error: unknown): undefined {
  if (error instanceof vscode.CancellationError) throw error;
  return undefined;
}

/**
 * Offers a slice to a command that needs the selection, if the active tab is a hidden log. Returns whether the command
 * goes on without it: in any other tab, or if the user chooses the `alternative`.
 */
export async function goesOnWithoutSlice(services: Services, alternative: string): Promise<boolean> {
  const uri = hiddenFileFor(undefined);
  if (!uri || (await services.slices.requestLogInfo(uri)).languageId === undefined) return true;
  const message = t('VS Code hides the selection in a file above 50 MB. Select the text in a slice.');
  const openSlice = t('Open a Slice Here');
  const choice = await vscode.window.showInformationMessage(message, openSlice, alternative);
  if (choice === openSlice) await openSliceHere(services, uri);
  return choice === alternative;
}

/**
 * Activates the tab of a hidden log, and returns its cursor line. Undefined if no tab shows its text. Rejects with
 * a message if the file is not a log, or if the user cancels.
 */
export async function cursorLineIn(services: Services, uri: vscode.Uri): Promise<number | undefined> {
  const { activeTabGroup, all } = vscode.window.tabGroups;
  const hasFile = (tab: vscode.Tab): boolean => hiddenFileOf(tab)?.toString() === uri.toString();
  const group = [activeTabGroup, ...all].find(({ tabs }) => tabs.some(hasFile));
  const info = await withProgress(t('Reading the log…'), async () => {
    const answer = await services.slices.requestLogInfo(uri);
    // This also waits for a file that is still loading.
    if (group) await vscode.commands.executeCommand('vscode.open', uri, { viewColumn: group.viewColumn });
    return answer;
  });
  if (!info) throw new vscode.CancellationError();
  if (info.languageId === undefined)
    throw new Error(t('{0}: {1}.', path.posix.basename(uri.path), info.refusal ?? ''));
  if (!group || !(await isLoaded(uri))) return undefined;
  const line = canReadHiddenCursor()
    ? await readHiddenCursor(uri, info.languageId)
    : await askForLine(services, uri);
  // What opens next would replace a preview, and loading it again takes seconds.
  if (line !== undefined) await vscode.commands.executeCommand('workbench.action.keepEditor');
  return line;
}

/** Asks for a line of a log, by its number or its time. Rejects if the user cancels. */
async function askForLine(services: Services, uri: vscode.Uri): Promise<number> {
  const title = t('Line of {0}', path.posix.basename(uri.path));
  // `10:32` is a time, and not a line with a column.
  const lineIn = (text: string): number | undefined =>
    text.includes(':') ? undefined : parsePosition(text)[0];
  const typed = await vscode.window.showInputBox({
    title,
    prompt: t('Above 50 MB, the cursor cannot be read while you debug or have breakpoints.'),
    placeHolder: t('The line number from the status bar, or a time'),
    validateInput: (text) =>
      lineIn(text) !== undefined || parseEnteredSpan(text) ? undefined : t('Enter a line number or a time.'),
  });
  if (typed === undefined) throw new vscode.CancellationError();
  const line = lineIn(typed);
  if (line !== undefined) return line;
  const source = uri.toString();
  const time = await chooseDay(services, { time: typed, uri: source }, title);
  const slice = time && (await services.slices.request({ source, at: { time } }));
  if (!slice) throw new vscode.CancellationError();
  return slice.line;
}

/** Runs "Open a Slice Here": opens a slice at the cursor of a hidden log, or else at its start. */
export async function openSliceHere(services: Services, argument: vscode.Uri | undefined): Promise<void> {
  const uri = argument ?? hiddenFileFor(undefined);
  if (!uri) throw new Error(t('Put the cursor on a line of a log first.'));
  await openSliceAt(services, { uri, line: (await cursorLineIn(services, uri)) ?? 0 });
  await services.largeLogs.stopAnnouncing();
}

/** Shows a line of a log in a slice, and returns its place there. Rejects if the user cancels. */
export async function openSliceAt({ slices }: Services, location: LogLine): Promise<LogLine> {
  const { uri, line } = await slices.sliceFor(location);
  const editor = await openDocument(uri, line, { preview: true });
  editor?.revealRange(editor.selection, vscode.TextEditorRevealType.InCenter);
  return { uri, line };
}
