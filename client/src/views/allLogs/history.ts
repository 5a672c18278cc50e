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

const MAX_STORED_STATES = 20;

/** Lists the states before the current one, the oldest first, to be stored. */
export function earlierStates({ previous }: History): ViewState[] {
  const states: ViewState[] = [];
  for (let entry = previous; entry && states.length < MAX_STORED_STATES; entry = entry.previous)
    states.unshift(entry.state);
  return states;
}

/** Rebuilds a history after a reload. Its first state has the default filter. */
export function restoredHistory(
  state: ViewState = { filter: DEFAULT_FILTER, anchor: {} },
  earlier: readonly ViewState[] = [],
): History {
  let history: History = { state: { ...(earlier[0] ?? state), filter: DEFAULT_FILTER } };
  for (const next of [...earlier, state])
    if (!isSameFilter(next.filter, history.state.filter)) history = { state: next, previous: history };
  return history;
}
