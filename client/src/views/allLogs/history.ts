// The states of All Logs that Undo goes back through.
import type { LogFilter } from '#protocol';
import { DEFAULT_FILTER } from './filters.ts';
import type { Anchor } from './layout.ts';

/** What survives a reload of the window. */
export interface ViewState {
  readonly filter: LogFilter;
  readonly anchor: Anchor;
}

/** The current state, and those that Undo goes back to. */
export interface History {
  readonly state: ViewState;
  readonly previous?: History | undefined;
}

export const isSameFilter = (a: LogFilter, b: LogFilter): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Only the last state is stored, so after a reload Undo leads from it to the default filter. */
export function restoredHistory(state: ViewState = { filter: DEFAULT_FILTER, anchor: {} }): History {
  const initial = { state: { ...state, filter: DEFAULT_FILTER } };
  return isSameFilter(state.filter, DEFAULT_FILTER) ? initial : { state, previous: initial };
}
