import * as vscode from 'vscode';
import { type Grid, type GridCell, readGrid, ROWS } from '../layout.ts';

/** A tcpmon line with its socket and value takes about 60 characters. With the line numbers, that is this many em. */
const MIN_WIDE_EM = 43;

/** Whether an editor is too narrow for a socket and a value. False if VS Code does not report its width. */
export async function isNarrow({ viewColumn, document }: vscode.TextEditor): Promise<boolean> {
  const grid = await readGrid().catch(() => undefined);
  if (!grid || viewColumn === undefined) return false;
  const width = widthsOf(grid)[viewColumn - 1];
  const fontSize = vscode.workspace.getConfiguration('editor', document).get('fontSize', 14);
  return width !== undefined && width < MIN_WIDE_EM * fontSize;
}

/** Lists the widths of all groups in pixels, in column order. One that spans the whole editor area has none. */
function widthsOf(grid: Grid): (number | undefined)[] {
  const widthsIn = (cell: GridCell, width: number | undefined, isStacked: boolean): (number | undefined)[] =>
    cell.groups?.flatMap((child) => widthsIn(child, isStacked ? width : child.size, !isStacked)) ?? [width];
  return widthsIn(grid, undefined, grid.orientation === ROWS);
}
