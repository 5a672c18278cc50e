import { t } from '#translate';
import * as vscode from 'vscode';
import { type Correlation, lineOfLog } from '#protocol';
import { type EditorLocation, isShownBy, locationOfHit, type Visit } from '../correlation/correlations.ts';
import { editorLineOf, isInView, openAt, openLine } from '../navigation/openAt.ts';
import { asPendingMove, pendingMove } from '../navigation/pendingMove.ts';
import type { Services } from '../services.ts';
import { locationInLog, type LogLine } from '../documents/slices.ts';
import { escapeLabel } from '../views/labels.ts';
import { editorIn, rememberLayout, restoreLayout } from '../views/layout.ts';
import { markLabel } from '../views/lineUp/markLabel.ts';
import { nextPane } from '../views/lineUp/nextPane.ts';
import { groupForOtherLogs } from '../views/otherLogsGroup.ts';
import { logsToVisit } from '../views/pickLines.ts';

/** A line that "Next Correlated Log" stops at. */
interface Stop {
  /** Its log. Absent for the starting line. */
  readonly uri?: string;
  readonly location: EditorLocation;
}

/** Returns the message that there is no correlation yet, and how to start one. */
export const noCorrelationMessage = (): string =>
  t('There is no correlation yet. Put the cursor on a log line and run "Correlate Around This Line".');

/**
 * Runs "Next Correlated Log" and "Previous Correlated Log". They cycle through the logs that the user has in view.
 * Without any, they open the other logs of the correlation.
 */
export async function stepThroughLogs(services: Services, step: 1 | -1): Promise<void> {
  await pendingMove();
  const { correlations, lineUp } = services;
  const { visit, current } = correlations;
  if (!visit || !current) {
    void vscode.window.showInformationMessage(noCorrelationMessage());
    return;
  }
  correlations.resume();
  if (lineUp.hasOtherLog) await asPendingMove(stepToPane(services, step));
  else await stepToLog(services, visit, current.answer, step);
}

async function stepToPane(services: Services, step: 1 | -1): Promise<void> {
  const { correlations, lineUp } = services;
  const activeColumn = vscode.window.tabGroups.activeTabGroup.viewColumn;
  const panes = lineUp.markedEditors().map((editor) => ({
    editor,
    column: Number(editor.viewColumn),
    isOtherEnd: lineUp.showsOtherEnd(editor),
  }));
  const originColumn = correlations.visit?.originColumn ?? activeColumn;
  const editor = nextPane(panes, { originColumn, activeColumn }, step)?.editor;
  const line = editor && lineUp.markedLine(editor);
  if (!editor || line === undefined) return;
  lineUp.remember(editor);
  await returnTo(services, { uri: editor.document.uri, line }, editor.viewColumn);
}

async function stepToLog(services: Services, visit: Visit, answer: Correlation, step: 1 | -1): Promise<void> {
  const stops = listStops(answer, visit);
  const index = stops.findIndex(({ uri }) => uri === visit.stopUri);
  // A correlation around a time has no starting line, so its first step goes to either end.
  const stop = index < 0 && step < 0 ? stops.at(-1) : stops.at((index + step) % stops.length);
  if (!stop) return;
  const { uri, location } = stop;
  visit.stopUri = uri;
  services.correlations.fixMark(location);
  services.correlations.resume();
  if (uri === undefined) await asPendingMove(returnTo(services, location, visit.originColumn));
  else
    await openAt(services, location, {
      viewColumn: await columnFor(services, visit, location),
      preview: true,
    });
  const label = markLabel(answer, isShownBy(location.uri), location.line);
  if (label !== '') vscode.window.setStatusBarMessage(`$(target) ${escapeLabel(label)}`, 5_000);
}

/** Lists the starting line, the chosen one, and the marked line of every other log. */
function listStops(answer: Correlation, { chosen }: Visit): Stop[] {
  const { pivot } = answer;
  const start = pivot.uri === undefined ? [] : [{ location: locationOfHit(pivot.uri, pivot) }];
  const others = logsToVisit(answer, chosen?.uri).flatMap((uri) => {
    const log = answer.logs.find((other) => other.uri === uri);
    const record = log && lineOfLog(log);
    return record && uri !== pivot.uri ? { uri, location: locationOfHit(uri, record) } : [];
  });
  return [...start, ...(chosen ? [chosen] : []), ...others];
}

/** Runs "Back to Where I Was": closes what the last correlation opened, and puts every editor and cursor back. */
export async function goBack(services: Services): Promise<void> {
  await pendingMove();
  const visit = services.correlations.leave();
  if (!visit) {
    void vscode.window.showInformationMessage(t('There is no earlier place to go back to.'));
    return;
  }
  await asPendingMove(undoVisit(services, visit));
}

async function undoVisit(services: Services, visit: Visit): Promise<void> {
  const { wayBack } = visit;
  const { origin, layout, landingColumn, moveGroupBack } = wayBack;
  wayBack.landingColumn = undefined;
  wayBack.moveGroupBack = undefined;
  // The focus comes first, so that the user's next key is not undone.
  if (origin) await returnTo(services, origin, visit.originColumn);
  if (layout && landingColumn !== undefined) await restoreLayout(layout, landingColumn);
  await services.lineUp.putBack(wayBack.places);
  await moveGroupBack?.();
  visit.originColumn = wayBack.column;
}

/** Returns the column in which a log is in view, or else the one for other logs. */
async function columnFor(
  { lineUp }: Services,
  { wayBack, originColumn }: Visit,
  { uri }: EditorLocation,
): Promise<vscode.ViewColumn> {
  const editor = lineUp.editorOf(uri);
  if (editor?.viewColumn !== undefined) return editor.viewColumn;
  const { all, activeTabGroup } = vscode.window.tabGroups;
  const landing = all.find(({ viewColumn }) => viewColumn === wayBack.landingColumn);
  if (landing) return landing.viewColumn;
  wayBack.layout = await rememberLayout();
  const isInOrigin = activeTabGroup.viewColumn === originColumn;
  wayBack.landingColumn = isInOrigin ? await groupForOtherLogs() : activeTabGroup.viewColumn;
  return wayBack.landingColumn;
}

/**
 * Opens a line in a group that already has its log, preferring `column`. Falls back to `column`, then to the
 * active group.
 */
async function returnTo(
  { slices }: Services,
  location: LogLine,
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
