// Estimates how much of an editor the quick pick covers. VS Code tells extensions only the sizes of the groups.
import type { Grid, GridCell } from '../layout.ts';

/** From the top of the editor area to the lower edge of a quick pick with thirteen rows. */
const PICK_HEIGHT_PX = 345;
/** The tabs and breadcrumbs above the text of a group. */
const HEADER_PX = 57;
/** VS Code's default line height, as a multiple of the font size. */
const LINE_HEIGHT = 1.35;

/** Counts the rows at the top of a group that the pick may cover. The first group has the `column` 1. */
export function countCoveredRows(grid: Grid | undefined, column: number, fontSize: number): number {
  const tops = grid ? topsOf(grid, grid.orientation === 1, 0) : [];
  const coveredPx = PICK_HEIGHT_PX - HEADER_PX - (tops[column - 1] ?? 0);
  return Math.max(0, Math.ceil(coveredPx / (fontSize * LINE_HEIGHT)));
}

/** A group of this height shows a marked line and its label below the pick. */
const CLEAR_HEIGHT_PX = PICK_HEIGHT_PX + 45;
/** A group of this height still shows a marked line and its label. */
const MIN_HEIGHT_PX = HEADER_PX + 60;

/** Returns a grid whose top row extends below the pick, if three or more rows leave it covered and have the room. */
export function withTopRowClear({ orientation, groups }: Grid): Grid | undefined {
  const [top, ...below] = groups;
  if (orientation !== 1 || !top || below.length < 2 || (top.size ?? 0) >= CLEAR_HEIGHT_PX) return undefined;
  const total = groups.reduce((sum, { size = 0 }) => sum + size, 0);
  const size = Math.floor((total - CLEAR_HEIGHT_PX) / below.length);
  if (size < MIN_HEIGHT_PX) return undefined;
  return {
    orientation,
    groups: [{ ...top, size: CLEAR_HEIGHT_PX }, ...below.map((row) => ({ ...row, size }))],
  };
}

/** Lists the upper edge of each group in a cell, in the order of their columns. */
function topsOf({ groups }: GridCell, isStacked: boolean, top: number): number[] {
  if (!groups) return [top];
  const tops: number[] = [];
  let nextTop = top;
  for (const cell of groups) {
    tops.push(...topsOf(cell, !isStacked, nextTop));
    if (isStacked) nextTop += cell.size ?? 0;
  }
  return tops;
}
