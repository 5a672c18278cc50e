/**
 * Stops VS Code from sorting a QuickPick by label while the user filters it. The property is not public API.
 * If VS Code rejects it, the list is sorted as usual.
 */
export function keepOrder(pick: object): void {
  try {
    Object.assign(pick, { sortByLabel: false });
  } catch {
    // The list still works.
  }
}
