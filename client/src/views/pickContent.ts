// What the quick pick of a correlation shows: its title, its placeholder, and the rows for what was typed.
import { t } from '#translate';
import {
  type Correlation,
  type IncidentsWithUnassigned,
  otherLogsText,
  truncated,
  visibleText,
} from '#protocol';
import { correlationTitle } from './labels.ts';
import { FOLDS, searchRows, withoutRepeatedChanges } from './pickLines.ts';
import { isSelectable, type Late, type PickRow, rowsOf, uncomparedRows, WORKSPACE_ROW } from './pickRows.ts';
import { settingRows } from './settingRows.ts';

/** What the rows depend on, besides the correlation. */
export interface PickState {
  readonly typed: string;
  /** The keys of the open folds and servers. */
  readonly unfolded: ReadonlySet<string>;
  readonly late: Late;
  readonly incidents: IncidentsWithUnassigned | undefined;
  /** Returns the path of a log in the workspace. */
  readonly pathOf: (uri: string) => string;
}

/** Lists all rows, or else those that match what was typed, also from closed folds. */
export function shownRows(
  answer: Correlation,
  { typed, unfolded, late, incidents, pathOf }: PickState,
): PickRow[] {
  const isSearching = typed.trim() !== '';
  const listed = rowsOf(answer, isSearching ? new Set(Object.values(FOLDS)) : unfolded, late, isSearching);
  const all = [...listed, ...settingRows(answer, listed, incidents), ...uncomparedRows(answer)];
  if (!isSearching) return all;
  const searched = all
    .filter(isSelectable)
    .map((row) => (row.actions ? { ...row, path: pathOf(row.uri) } : row));
  const found = withoutRepeatedChanges(searchRows(searched, typed));
  return [...new Set([...found, ...all.filter((row) => row === WORKSPACE_ROW)])];
}

/** A longer title would take a second line. */
const MAX_TITLE_LENGTH = 72;

/** Adds the start of the user's message to the title. */
export function titleOf(answer: Correlation): string {
  const title = correlationTitle(answer);
  const { brief } = answer.pivot;
  const whole = brief ? t('{0}: {1}', title, visibleText(brief)) : title;
  const length = Math.max(title.length, MAX_TITLE_LENGTH);
  return truncated(whole, length);
}

export const noOtherLogText = (): string => t('No other log found. Open the folder with all logs.');

/** Builds the placeholder text. The keyboard hints come first, because the box truncates long text. */
export function placeholder({ scope, logs }: Correlation, isLinedUp: boolean): string {
  if (logs.length === 0) return noOtherLogText();
  const keys = isLinedUp
    ? t('Enter keeps the logs lined up, ↑↓ previews, Escape cancels.')
    : t('↑↓ previews, Enter opens, Escape cancels.');
  const count = otherLogsText(logs.length);
  // Only a scope that leaves logs out is worth naming.
  return `${keys} ${scope.isComplete ? count : t('{0}: {1}', count, scope.reason)}`;
}
