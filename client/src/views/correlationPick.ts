import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type Correlation, pageTargetOf } from '#protocol';
import { OPEN_AROUND, SET_CLOCK, SHOW_ALL_LOGS, SHOW_PAGE } from '../commands/ids.ts';
import type { EditorLocation } from '../correlation/correlations.ts';
import { keepRowsBeforeUpdated } from '../correlation/correlationUpdates.ts';
import { correlationTitle } from './labels.ts';
import { openAt } from '../navigation/openAt.ts';
import type { Services } from '../services.ts';
import { keepOrder } from './keepOrder.ts';
import { closeOpenedSince, editorIn, keepInView, rememberLayout, restoreLayout } from './layout.ts';
import { groupForOtherLogs, holdSplit, moveActiveGroupUp } from './otherLogsGroup.ts';
import { CORRECT_CLOCK, type PickRow, rowsOf, WORKSPACE_ROW } from './pickRows.ts';
import { settingRows } from './settingRows.ts';

const OPEN_SLICE: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('go-to-search'),
  get tooltip() {
    return t('Open Around This Time');
  },
};

const SHOW_INCIDENT: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('book'),
  get tooltip() {
    return t('Show the cause and what to do');
  },
};

const ALL_LOGS: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('list-flat'),
  get tooltip() {
    return t('All Logs');
  },
};

const buttonsOf = ({ incident }: Correlation): vscode.QuickInputButton[] =>
  incident ? [ALL_LOGS, SHOW_INCIDENT] : [ALL_LOGS];

/** The delay before a row is previewed, so that holding an arrow key does not open every log. */
const PREVIEW_DELAY_MS = 80;

/**
 * The user's choice: a log, `workspace` to search all logs, or undefined if cancelled. `originColumn` is the
 * column that the starting editor is in now.
 */
export type Choice =
  | { readonly uri: string; readonly originColumn?: vscode.ViewColumn }
  | 'workspace'
  | undefined;

/** Restoring the editors after a pick takes the focus, which would close the next pick. */
let previousPickClosed: Promise<void> = Promise.resolve();

/**
 * Lets the user pick a log of the current correlation, and previews the selected one in another editor group.
 *
 * Escape restores all editors. `originLine` is the line of the active editor that should stay in view.
 */
export async function pickCorrelatedLog(services: Services, originLine?: number): Promise<Choice> {
  const { correlations } = services;
  await previousPickClosed;
  // Moving a group takes the focus, which would close the pick.
  const moveGroupBack = await moveActiveGroupUp();
  const layout = await rememberLayout();
  const originColumn = vscode.window.tabGroups.activeTabGroup.viewColumn;
  let group: Promise<vscode.ViewColumn> | undefined;
  let scrollBack: (() => Promise<void>) | undefined;
  const restore = async (): Promise<void> => {
    await restoreLayout(layout, await group);
    await scrollBack?.();
    await moveGroupBack();
  };
  // Read the correlation only now, because it may have been updated while the editors were arranged.
  const answer = correlations.current?.answer;
  if (!answer) return restore().then(() => undefined);
  const makeRoom = async (): Promise<vscode.ViewColumn> => {
    const otherColumn = await groupForOtherLogs(originLine);
    const editor = editorIn(originColumn);
    if (editor && originLine !== undefined) scrollBack = await keepInView(editor, originLine);
    return otherColumn;
  };
  const column = (): Promise<vscode.ViewColumn> => (group ??= makeRoom());
  const pick = vscode.window.createQuickPick<PickRow>();
  pick.title = correlationTitle(answer);
  pick.placeholder = placeholder(answer);
  pick.matchOnDescription = true;
  pick.matchOnDetail = true;
  pick.keepScrollPosition = true;
  pick.buttons = buttonsOf(answer);
  keepOrder(pick);
  const expandedKeys = new Set<string>();
  const rows = (shown: Correlation): PickRow[] => [
    ...rowsOf(shown, expandedKeys, [OPEN_SLICE]),
    ...settingRows(shown, services.incidents.answer),
  ];
  pick.items = rows(answer);
  const initial = initialRow(pick.items, answer);
  if (initial) pick.activeItems = [initial];
  const preview = createPreviewer(services, column);
  let current = initial ?? pick.items.find(isSelectable);
  let initialKey = current?.key;
  const matchingRow = (): PickRow | undefined =>
    [current, ...pick.items].find((row) => row && isSelectable(row) && hasText(row, pick.value));
  // VS Code fires no event for the active row while the rows are replaced, or when one becomes active again.
  const updateRows = (key = current?.key): void => {
    const latest = correlations.current?.answer ?? answer;
    pick.title = correlationTitle(latest);
    pick.buttons = buttonsOf(latest);
    const items = rows(latest);
    // Replacing the rows could undo a key press that has not been reported yet.
    if (key === current?.key && JSON.stringify(items) === JSON.stringify(pick.items)) return;
    pick.items = items;
    pick.activeItems = pick.items.filter((row) => row.key === key).slice(0, 1);
    current = pick.activeItems[0] ?? pick.items.find(isSelectable);
    preview.show(current?.location);
  };
  // The correlation may be updated while the list is open. Select its cause, unless the user has already
  // selected another row.
  const changeListener = correlations.onDidChange(() => {
    const latest = correlations.current?.answer ?? answer;
    const first = initialRow(rowsOf(latest, expandedKeys, []), latest);
    const hasMoved = current?.key !== initialKey;
    if (!hasMoved && first) initialKey = first.key;
    updateRows(hasMoved ? undefined : initialKey);
  });
  const rowsBefore = keepRowsBeforeUpdated(services.server, correlations, (isBusy) => (pick.busy = isBusy));

  const releaseSplit = holdSplit();
  let commandRow: PickRow | undefined;
  let buttonCommand: [command: string, argument: object] | undefined;
  const [chosen, rowToSlice] = await new Promise<[PickRow | undefined, PickRow | undefined]>((resolve) => {
    let accepted: PickRow | undefined;
    let sliceRow: PickRow | undefined;
    pick.onDidChangeActive(([active]) => {
      // Rows that arrive during typing can select one that the filter hides, which leaves none selected.
      const row = active ?? (pick.value === '' ? undefined : matchingRow());
      if (!row) return;
      if (!active) pick.activeItems = [row];
      current = row;
      preview.show(row.location);
    });
    pick.onDidAccept(() => {
      accepted = pick.activeItems[0] ?? matchingRow();
      if (accepted?.folded !== undefined) {
        const index = pick.items.indexOf(accepted);
        expandedKeys.add(accepted.folded);
        updateRows(accepted.folded);
        // Select the first of the rows that were folded.
        pick.activeItems = pick.items.slice(index).filter(isSelectable).slice(0, 1);
        accepted = undefined;
      } else if (accepted?.command) {
        commandRow = accepted;
        pick.hide();
      } else if (accepted?.location || accepted === WORKSPACE_ROW) pick.hide();
      else if (accepted) pick.placeholder = t('No line to open: {0}', accepted.description ?? '');
    });
    pick.onDidTriggerItemButton(({ item, button }) => {
      if (button === CORRECT_CLOCK) commandRow = { ...item, command: SET_CLOCK };
      else sliceRow = item;
      pick.hide();
    });
    pick.onDidTriggerButton((button) => {
      const { incident, pivot } = correlations.current?.answer ?? answer;
      buttonCommand =
        button === SHOW_INCIDENT && incident
          ? [SHOW_PAGE, pageTargetOf(incident)]
          : [SHOW_ALL_LOGS, { around: pivot.instant, uri: pivot.uri, line: pivot.line }];
      pick.hide();
    });
    pick.onDidHide(() => resolve([accepted, sliceRow]));
    pick.show();
    // VS Code does not report a row that is active from the start.
    preview.show(current?.location);
  });
  changeListener.dispose();
  rowsBefore.dispose();
  pick.dispose();
  const jumps = chosen?.location && !commandRow?.command && !buttonCommand && !rowToSlice?.location;
  const closed = preview.whenIdle().then(() => (jumps ? undefined : restore()));
  previousPickClosed = closed.catch(() => undefined);
  await closed.finally(releaseSplit);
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
    return { uri: rowToSlice.uri };
  }
  if (!chosen?.location) return chosen === WORKSPACE_ROW ? 'workspace' : undefined;
  const shown = await openAt(services, chosen.location, { viewColumn: await column(), preview: true });
  await closeOpenedSince(layout, await column(), shown);
  return { uri: chosen.uri, originColumn };
}

const isSelectable = ({ kind }: PickRow): boolean => kind !== vscode.QuickPickItemKind.Separator;

const hasText = ({ label, description = '' }: PickRow, text: string): boolean =>
  [label, description].some((part) => part.toLowerCase().includes(text.toLowerCase()));

/**
 * Returns the row to select first: the cause or first key line, but never the starting line.
 *
 * If only open tabs were searched, the row is in one of them. Until the key lines are known, it is the first
 * row with a remark, such as a pause at that time.
 */
function initialRow(
  rows: readonly PickRow[],
  { pivot, logs, scope, highlights }: Correlation,
): PickRow | undefined {
  if (highlights === undefined) return rows.find(({ remark }) => remark !== undefined);
  const otherUris = new Set(logs.map(({ uri }) => uri));
  return rows.find(
    ({ location, uri, isContext }) =>
      location &&
      !isContext &&
      (scope.name === 'open' ? otherUris.has(uri) : uri !== pivot.uri || location.line !== pivot.line),
  );
}

export const noOtherLogText = (): string => t('No other log found. Open the folder with all logs.');

/** Builds the placeholder text. The keyboard hints come first, because the box truncates long text. */
function placeholder({ scope, logs }: Correlation): string {
  if (logs.length === 0) return noOtherLogText();
  const keys = t('↑↓ previews, Enter opens, Escape cancels.');
  const count = t(logs.length === 1 ? '{0} other log' : '{0} other logs', logs.length);
  return `${keys} ${t('{0}: {1}', count, scope.reason)}`;
}

/** Opens previews one after another, skipping all but the last selected row. */
function createPreviewer(
  services: Services,
  column: () => Promise<vscode.ViewColumn>,
): { show(location: EditorLocation | undefined): void; whenIdle(): Promise<void> } {
  let timer: NodeJS.Timeout | undefined;
  let latest = '';
  let opening: Promise<unknown> = Promise.resolve();
  const open = async (location: EditorLocation): Promise<unknown> =>
    openAt(services, location, { viewColumn: await column(), preserveFocus: true, preview: true });
  return {
    show(location) {
      const key = location ? `${location.uri.toString()} ${location.byte ?? location.line}` : '';
      if (key !== '' && key === latest) return;
      clearTimeout(timer);
      latest = key;
      if (!location) return;
      timer = setTimeout(() => {
        opening = opening.then(() => key === latest && open(location)).catch(() => undefined);
      }, PREVIEW_DELAY_MS);
    },
    async whenIdle() {
      clearTimeout(timer);
      latest = '';
      await opening;
    },
  };
}
