import * as vscode from 'vscode';
import { columnBeside, type Grid, readGrid, ROWS, writeGrid } from './layout.ts';

/** Whether other logs open below the log that the user correlates from, instead of to its side. */
export const opensBelow = (): boolean =>
  vscode.workspace.getConfiguration('logLens').get<string>('correlate.openLogs') !== 'beside';

/**
 * The upper editor's fraction of the height: enough to extend below the quick pick, while leaving ten lines for
 * the other log.
 */
const UPPER_FRACTION = { min: 0.5, max: 0.64 };
/** The height of the tabs and breadcrumbs, and the context kept below the line, both in lines. */
const HEADER_LINES = 3;
const CONTEXT_LINES = 3;

/**
 * Finds or creates the editor group in which other logs open. It is never the active group, unless that is empty.
 * `line` is the line of the active editor that should stay in view.
 */
export async function groupForOtherLogs(line?: number): Promise<vscode.ViewColumn> {
  const { activeTabGroup } = vscode.window.tabGroups;
  if (activeTabGroup.tabs.length === 0) return activeTabGroup.viewColumn;
  const grid = await readGrid();
  if (!grid) return columnBeside();
  if (!opensBelow()) {
    const column = columnBeside();
    return column === vscode.ViewColumn.Beside ? addGroup(grid, 0, 0.5) : column;
  }
  const bottom = lastGroup();
  const isFullWidth = grid.orientation === ROWS && !grid.groups.at(-1)?.groups;
  if (bottom && isFullWidth && bottom.viewColumn !== activeTabGroup.viewColumn && showsText(bottom))
    return bottom.viewColumn;
  const isOwn = vscode.window.tabGroups.all.length === 1 || isOwnSplit();
  const column = await addGroup(grid, ROWS, upperFraction(line));
  if (isOwn) watchOwnSplit();
  return column;
}

/** Returns a group for logs that keeps a page or the timeline visible. */
export const groupOutside = async ({ viewColumn }: vscode.WebviewPanel): Promise<vscode.ViewColumn> =>
  vscode.window.tabGroups.all.findLast((group) => group.viewColumn !== viewColumn)?.viewColumn ??
  groupForOtherLogs();

/** Set while the editor area is split only by the rows that were added for other logs. */
let ownSplit: vscode.Disposable | undefined;

export const isOwnSplit = (): boolean => ownSplit !== undefined;

function watchOwnSplit(): void {
  const { tabGroups } = vscode.window;
  let count = tabGroups.all.length;
  ownSplit?.dispose();
  ownSplit = tabGroups.onDidChangeTabGroups(() => {
    if (tabGroups.all.length > count || tabGroups.all.length === 1) {
      ownSplit?.dispose();
      ownSplit = undefined;
    }
    count = tabGroups.all.length;
  });
}

let holds = 0;

/** Keeps the split while a quick pick has previews, which it closes itself. Returns a function that ends this. */
export function holdSplit(): () => void {
  holds++;
  return () => holds--;
}

/** Gives the next page the whole editor area, unless the user has split it. All tabs stay open. */
export async function undoOwnSplit(): Promise<void> {
  if (ownSplit && holds === 0) await vscode.commands.executeCommand('workbench.action.joinAllGroups');
}

/**
 * Swaps the last two stacked groups if the user correlates from the lower one, because other logs open at the bottom,
 * where the quick pick does not cover them. Returns a function that swaps them back.
 */
export async function moveActiveGroupUp(): Promise<() => Promise<void>> {
  const { all, activeTabGroup } = vscode.window.tabGroups;
  const [lower, upper] = all.toSorted((a, b) => b.viewColumn - a.viewColumn);
  const column = activeTabGroup.viewColumn;
  const isLower = opensBelow() && upper && lower?.viewColumn === column && [upper, lower].every(showsText);
  const grid = isLower ? await readGrid() : undefined;
  if (grid?.orientation !== ROWS || grid.groups.length !== all.length) return () => Promise.resolve();
  const move = async (command: string): Promise<void> => {
    await vscode.commands.executeCommand(command);
    // The divider stays where it is.
    await writeGrid(grid);
  };
  await move('workbench.action.moveActiveEditorGroupUp');
  return async () => {
    // The user may have gone to another group meanwhile.
    const direction = ['Up', 'Down'][column - vscode.window.tabGroups.activeTabGroup.viewColumn];
    if (direction) await move(`workbench.action.moveActiveEditorGroup${direction}`);
  };
}

const lastGroup = (): vscode.TabGroup | undefined =>
  vscode.window.tabGroups.all.toSorted((a, b) => a.viewColumn - b.viewColumn).at(-1);

const showsText = ({ activeTab }: vscode.TabGroup): boolean =>
  !activeTab || activeTab.input instanceof vscode.TabInputText;

/** Adds an empty last row or column, and leaves `fraction` of the space to the existing groups. The focus stays where it is. */
async function addGroup(grid: Grid, orientation: number, fraction: number): Promise<vscode.ViewColumn> {
  const isSameDirection =
    grid.orientation === orientation || (grid.groups.length === 1 && !grid.groups[0]?.groups);
  const existing = isSameDirection ? grid.groups : [{ groups: grid.groups }];
  const groups = existing.map((group) => ({ ...group, size: fraction / existing.length }));
  await writeGrid({ orientation, groups: [...groups, { size: 1 - fraction }] });
  return lastGroup()?.viewColumn ?? vscode.ViewColumn.Beside;
}

/** Returns the fraction of its height that the active editor needs to show a line without scrolling. */
function upperFraction(line: number | undefined): number {
  const ranges = vscode.window.activeTextEditor?.visibleRanges ?? [];
  if (line === undefined || ranges.length === 0) return UPPER_FRACTION.min;
  const linesUpTo = (last: number): number =>
    ranges.reduce((sum, { start, end }) => sum + Math.max(0, Math.min(last, end.line) - start.line + 1), 0);
  const needed = (HEADER_LINES + linesUpTo(line) + CONTEXT_LINES) / (HEADER_LINES + linesUpTo(Infinity));
  return Math.min(UPPER_FRACTION.max, Math.max(UPPER_FRACTION.min, needed));
}
