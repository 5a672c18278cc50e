import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import type { EditorLocation } from '../correlation/correlations.ts';
import { editorLineOf, isInView, openAt, openLine } from '../navigation/openAt.ts';
import type { Services } from '../services.ts';
import { locationInLog } from '../documents/slices.ts';
import { editorIn } from '../views/layout.ts';
import { groupForOtherLogs } from '../views/otherLogsGroup.ts';

/** Returns the message that there is no correlation yet, and how to start one. */
export const noCorrelationMessage = (): string =>
  t('There is no correlation yet. Put the cursor on a log line and run "Correlate Around This Line".');

/**
 * Runs "Next Correlated Log" and "Previous Correlated Log", which cycle through the logs of the correlation.
 */
export async function stepThroughLogs(services: Services, step: 1 | -1): Promise<void> {
  const location = services.correlations.step(step);
  if (!location) {
    void vscode.window.showInformationMessage(noCorrelationMessage());
    return;
  }
  const { originColumn } = services.correlations;
  if (location.isPivot) await returnTo(services, location, originColumn);
  else await openAt(services, location, { viewColumn: await columnFor(services, location), preview: true });
  vscode.window.setStatusBarMessage(`$(target) ${location.statusText}`, 5_000);
}

/** Runs "Back to Where I Was": opens the line that the last correlation was started from, and scrolls the other logs back. */
export async function goBack(services: Services): Promise<void> {
  const origin = services.correlations.takeOrigin();
  if (!origin) {
    void vscode.window.showInformationMessage(t('There is no earlier place to go back to.'));
    return;
  }
  await returnTo(services, origin, origin.column);
  await services.lineUp.putBack(origin.places);
}

/** Returns the column in which a log is in view. Otherwise it is the active one, unless the correlation began there. */
async function columnFor(
  { correlations, lineUp }: Services,
  { uri }: EditorLocation,
): Promise<vscode.ViewColumn> {
  const { originColumn } = correlations;
  const editor = lineUp.editorOf(uri, originColumn);
  if (editor?.viewColumn !== undefined) return editor.viewColumn;
  const { viewColumn } = vscode.window.tabGroups.activeTabGroup;
  return viewColumn === originColumn ? groupForOtherLogs() : viewColumn;
}

/**
 * Opens a line in a group that already has its log, preferring `column`. Falls back to `column`, then to the
 * active group.
 */
async function returnTo(
  { slices }: Services,
  location: EditorLocation,
  column: vscode.ViewColumn | undefined,
): Promise<void> {
  const { all } = vscode.window.tabGroups;
  const logOf = (uri: vscode.Uri): string => locationInLog(uri, 0).uri.toString();
  const groupsWithLog = all.filter(({ tabs }) =>
    tabs.some(
      ({ input }) => input instanceof vscode.TabInputText && logOf(input.uri) === logOf(location.uri),
    ),
  );
  const isColumn = ({ viewColumn }: vscode.TabGroup): boolean => viewColumn === column;
  const target = groupsWithLog.find(isColumn) ?? groupsWithLog[0] ?? all.find(isColumn);
  const options = target ? { viewColumn: target.viewColumn } : {};
  const editor = editorIn(target?.viewColumn);
  const line = editorLineOf(editor, location);
  if (!editor || line === undefined || !isInView(editor, line)) {
    await openLine(slices, location, options);
    return;
  }
  // Opening at a line would scroll if the line is near an edge of the editor.
  if (editor.selection.active.line !== line) editor.selection = new vscode.Selection(line, 0, line, 0);
  await vscode.window.showTextDocument(editor.document, options);
}
