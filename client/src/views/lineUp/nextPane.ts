/** An editor group with a marked line. */
interface Pane {
  readonly column: number;
  readonly isOtherEnd: boolean;
}

/**
 * Finds the pane for *Next* or *Previous Correlated Log*. The cycle goes from the starting pane to the other end, and
 * then through the others from left to right.
 */
export function nextPane<Shown extends Pane>(
  panes: readonly Shown[],
  { originColumn, activeColumn }: { readonly originColumn: number; readonly activeColumn: number },
  step: 1 | -1,
): Shown | undefined {
  const rankOf = ({ column, isOtherEnd }: Pane): number => {
    if (column === originColumn) return 0;
    if (isOtherEnd) return 1;
    return column > originColumn ? 2 : 3;
  };
  const cycle = panes.toSorted((a, b) => rankOf(a) - rankOf(b) || a.column - b.column);
  const index = cycle.findIndex(({ column }) => column === activeColumn);
  if (index < 0) return step > 0 ? cycle[0] : cycle.at(-1);
  return cycle.at((index + step) % cycle.length);
}
