import { t } from '#translate';
import * as vscode from 'vscode';
import { type Correlation, pageTargetOf } from '#protocol';
import { ASK_ASSISTANT, OPEN_AROUND, SET_CLOCK, SHOW_ALL_LOGS, SHOW_PAGE } from '../commands/ids.ts';
import { type EditorLocation, fileOf } from '../correlation/correlations.ts';
import { keepRowsBeforeUpdated } from '../correlation/correlationUpdates.ts';
import { asPendingMove, pendingMove } from '../navigation/pendingMove.ts';
import type { Services } from '../services.ts';
import { keepOrder } from './keepOrder.ts';
import { readGrid } from './layout.ts';
import { holdSplit } from './otherLogsGroup.ts';
import { ALL_LOGS, ASK, CORRECT_CLOCK, OPEN_SLICE, SHOW_INCIDENT, UNFOLD_SERVER } from './pickButtons.ts';
import { placeholder, shownRows, titleOf } from './pickContent.ts';
import { initialRow, isVerdictRow, verdictRowOf } from './pickLines.ts';
import { PickPreviews, type PickStart } from './pickPreviews.ts';
import { isSelectable, latePartOf, pageOf, type PickRow, type RowAction, WORKSPACE_ROW } from './pickRows.ts';

type PickItem = vscode.QuickPickItem &
  Omit<PickRow, 'location'> & { readonly location: EditorLocation | undefined };

const pathOf = (uri: string): string => vscode.workspace.asRelativePath(fileOf(uri));

const buttonsOf = (answer: Correlation): vscode.QuickInputButton[] =>
  pageOf(answer) ? [ASK, ALL_LOGS, SHOW_INCIDENT] : [ASK, ALL_LOGS];

/** How the pick ended: with a `jump` to a line, with the wish to search the whole `workspace`, or in another way. */
export type Choice = 'jump' | 'workspace' | undefined;

/**
 * Lets the user pick a log of the current correlation, while the open logs are lined up and the selected row is
 * previewed. Escape restores all editors.
 */
export async function pickCorrelatedLog(services: Services, start: PickStart): Promise<Choice> {
  const { correlations, lineUp } = services;
  await pendingMove();
  const previews = await PickPreviews.start(services, start);
  // Read the correlation only now, because it may have been updated while the editors were arranged.
  if (!correlations.current) return previews.cancel().then(() => undefined);
  const { answer, params } = correlations.current;
  const pick = vscode.window.createQuickPick<PickItem>();
  pick.title = titleOf(answer);
  pick.placeholder = placeholder(answer, lineUp.hasOtherLog);
  pick.matchOnDescription = true;
  pick.keepScrollPosition = true;
  pick.buttons = buttonsOf(answer);
  keepOrder(pick);
  const unfolded = new Set<string>();
  const late = latePartOf(answer);
  const isSearching = (): boolean => pick.value.trim() !== '';
  const rows = (shown: Correlation): PickItem[] =>
    shownRows(shown, { typed: pick.value, unfolded, late, incidents: services.incidents.answer, pathOf }).map(
      itemOf,
    );
  const firstSelected = (items: readonly PickItem[], shown: Correlation): PickItem | undefined =>
    (lineUp.hasOtherLog ? verdictRowOf(items) : undefined) ?? initialRow(items, shown);
  const keepsLogs = (row: PickItem | undefined): boolean =>
    row !== undefined && isVerdictRow(row) && lineUp.hasOtherLog;
  pick.items = rows(answer);
  const initial = firstSelected(pick.items, answer);
  if (initial) pick.activeItems = [initial];
  let current = initial ?? pick.items.find(isSelectable);
  let initialKey = current?.key;
  const previewCurrent = (): void => {
    if (keepsLogs(current)) previews.show(undefined);
    else if (current?.key === initialKey && !isSearching()) previews.suggest(current?.location);
    else previews.show(current?.location);
  };
  // VS Code fires no event for the active row while the rows are replaced, or when one becomes active again.
  const updateRows = (key = current?.key): void => {
    const latest = correlations.current?.answer ?? answer;
    pick.title = titleOf(latest);
    pick.buttons = buttonsOf(latest);
    const items = rows(latest);
    // Replacing the rows could undo a key press that has not been reported yet.
    if (key === current?.key && JSON.stringify(items) === JSON.stringify(pick.items)) return;
    pick.items = items;
    current = items.find((row) => row.key === key) ?? items[0];
    pick.activeItems = current ? [current] : [];
    previewCurrent();
  };
  /** Opens a fold in place, and selects the first of its rows. */
  const unfold = ({ key }: PickItem): void => {
    const shown = new Set(pick.items.map((row) => row.key));
    unfolded.add(key);
    updateRows(rows(correlations.current?.answer ?? answer).find((row) => !shown.has(row.key))?.key);
  };
  // The correlation may be updated while the list is open. Select its cause, unless the user has already
  // selected another row.
  const changeListener = correlations.onDidChange(() => {
    const latest = correlations.current?.answer ?? answer;
    const first = firstSelected(rows(latest), latest);
    const hasMoved = isSearching() || current?.key !== initialKey;
    if (!hasMoved && first) initialKey = first.key;
    updateRows(hasMoved ? undefined : initialKey);
  });
  const rowsBefore = keepRowsBeforeUpdated(services.server, correlations, (isBusy) => (pick.busy = isBusy));

  const releaseSplit = holdSplit();
  let commandRow: PickItem | undefined;
  let buttonCommand: [command: string, argument: object] | undefined;
  const [chosen, rowToSlice] = await new Promise<[PickItem | undefined, PickItem | undefined]>((resolve) => {
    let accepted: PickItem | undefined;
    let sliceRow: PickItem | undefined;
    pick.onDidChangeValue(() => updateRows(isSearching() ? '' : initialKey));
    pick.onDidChangeActive(([active]) => {
      if (!active) return;
      current = active;
      previewCurrent();
    });
    pick.onDidAccept(() => {
      accepted = current;
      if (keepsLogs(accepted)) pick.hide();
      else if (accepted?.isFold) {
        unfold(accepted);
        accepted = undefined;
      } else if (accepted?.command) {
        commandRow = accepted;
        pick.hide();
      } else if (accepted?.location || accepted?.key === WORKSPACE_ROW.key) pick.hide();
      else if (accepted?.description) pick.placeholder = t('No line to open: {0}', accepted.description);
    });
    pick.onDidTriggerItemButton(({ item, button }) => {
      if (button === UNFOLD_SERVER) {
        unfold(item);
        return;
      }
      if (button === CORRECT_CLOCK) commandRow = { ...item, command: SET_CLOCK };
      else sliceRow = item;
      pick.hide();
    });
    pick.onDidTriggerButton((button) => {
      const { incident, pivot } = correlations.current?.answer ?? answer;
      if (button === ASK) buttonCommand = [ASK_ASSISTANT, { around: params }];
      else
        buttonCommand =
          button === SHOW_INCIDENT && incident
            ? [SHOW_PAGE, pageTargetOf(incident)]
            : [SHOW_ALL_LOGS, { around: pivot.instant, uri: pivot.uri, line: pivot.line }];
      pick.hide();
    });
    pick.onDidHide(() => resolve([accepted, sliceRow]));
    pick.show();
    // VS Code does not report a row that is active from the start.
    previewCurrent();
    // The starting editor cancels its pending update of lenses when the pick takes the focus.
    void readGrid().then(() => services.marks.update());
  });
  changeListener.dispose();
  rowsBefore.dispose();
  pick.dispose();
  const isKept = !commandRow && keepsLogs(chosen);
  const runsCommand = Boolean(commandRow ?? buttonCommand ?? rowToSlice?.location);
  const target = isKept || runsCommand ? undefined : chosen;
  const close = async (): Promise<void> => {
    const isDismissed = !chosen && !runsCommand;
    const [hasClicked] = await Promise.all([isDismissed && previews.isClosedByClick(), previews.stop()]);
    if (isKept) await lineUp.preview(undefined);
    if (isKept || hasClicked) return previews.keep();
    if (target?.location) return previews.jumpTo(target.uri, target.location);
    await previews.cancel();
    // Another Correlate has closed this pick.
    if (correlations.visit !== start.visit) return;
    if (runsCommand) correlations.unmark();
    else correlations.leave();
  };
  await asPendingMove(close().finally(releaseSplit));
  if (commandRow?.command) {
    await vscode.commands.executeCommand(
      commandRow.command,
      commandRow.argument ?? vscode.Uri.parse(commandRow.uri),
    );
    return undefined;
  }
  if (buttonCommand) {
    await vscode.commands.executeCommand(...buttonCommand);
    return undefined;
  }
  if (rowToSlice?.location) {
    await vscode.commands.executeCommand(OPEN_AROUND, { ...rowToSlice.location, uri: rowToSlice.uri });
    correlations.choose(rowToSlice.uri, rowToSlice.location);
    return 'jump';
  }
  if (target?.location) return 'jump';
  return target?.key === WORKSPACE_ROW.key ? 'workspace' : undefined;
}

const BUTTONS: Readonly<Record<RowAction, vscode.QuickInputButton>> = {
  'unfold server': UNFOLD_SERVER,
  'open slice': OPEN_SLICE,
  'correct clock': CORRECT_CLOCK,
};

const itemOf = (row: PickRow): PickItem => ({
  ...row,
  alwaysShow: true,
  location: row.location && { ...row.location, uri: fileOf(row.uri) },
  ...(row.actions && { buttons: row.actions.map((action) => BUTTONS[action]) }),
  ...(row.isSeparator && { kind: vscode.QuickPickItemKind.Separator }),
});
