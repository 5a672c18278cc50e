// The rule for a sudden fault. It is narrow on purpose: with a window of 60 s, it named three times as many actions
// that had nothing to do with the fault, and of two actions it often named the wrong one.
import type { Span } from '../../log/instant.ts';
import { MINUTE_MS, SECOND_MS } from '../../protocol/units.ts';
import { type Action, keyOf, onlyReads, SAME_ACTION_MS, SLACK_MS } from './action.ts';
import { ownUnitActions } from './firstStart.ts';
import type { ActionSource, HostActions } from './hostActions.ts';

/** When a fault began, as far as the logs bound that, and where. */
export interface Onset extends Span {
  readonly hosts: readonly string[];
  /** Set if only an action on all of the hosts can have this effect. */
  readonly needsAllHosts?: true;
}

export const LEAD_MS = 10 * SECOND_MS;
/** An action ran with trouble if that began on its host this soon afterwards, or this shortly before. */
const TROUBLE = { afterMs: MINUTE_MS, beforeMs: 2 * MINUTE_MS };

/** Lists all that ran on the hosts of a fault just before it began. */
export const actionsAt = ({ hosts, from, to }: Onset, { byHost }: HostActions): Action[] =>
  [...new Set(hosts)].flatMap(
    (host) => byHost.get(host)?.filter(({ at }) => from - LEAD_MS <= at && at <= to + SLACK_MS) ?? [],
  );

/** Lists the network links that went down on the hosts of a fault as it began. */
export const linksDownAt = ({ hosts, from, to }: Onset, { linksDown }: HostActions): Action[] =>
  hosts.flatMap(
    (host) => linksDown.get(host)?.filter(({ at }) => from - 2 * SLACK_MS <= at && at <= to + SLACK_MS) ?? [],
  );

const covers = (span: Span | undefined, { from, to }: Onset): boolean =>
  span !== undefined && span.from <= from - LEAD_MS && to <= span.to;

/** Whether some log of each host of a fault was read for that time. */
export const wasObserved = (onset: Onset, { covered, readMs }: HostActions): boolean =>
  readMs > onset.to - onset.from + LEAD_MS + SLACK_MS &&
  onset.hosts.every((host) => covers(covered.get(host), onset));

/** Lists the programs whose log is missing for the time of a fault, on any of its hosts. */
export const missingSources = (onset: Onset, { sources }: HostActions): ActionSource[] =>
  (['sudo', 'cron', 'systemd'] as const).filter(
    (source) =>
      !onset.hosts.every((host) =>
        sources.get(host)?.some((log) => log.shows.has(source) && covers(log, onset)),
      ),
  );

/**
 * Finds the one unusual action just before a fault, once for each host that it ran on. Empty if there is none, or
 * more than one. `troubles` has the times at which something went wrong on each host. `names` are those of the
 * program that failed.
 */
export function actionJustBefore(
  onset: Onset,
  actions: HostActions,
  troubles: ReadonlyMap<string, readonly number[]>,
  names: readonly string[],
): Action[] {
  const isOwnUnit = (action: Action): boolean =>
    action.kind === 'start' && ownUnitActions(actions.byHost.get(action.host) ?? [], names).includes(action);
  // A unit is stopped for something else, and the failed process is started again because it failed.
  const onTime = actionsAt(onset, actions).filter(
    (action) => !action.isEcho && action.kind !== 'stop' && !onlyReads(action) && !isOwnUnit(action),
  );
  // The trouble that follows a later run is not that of an earlier one.
  const ranAgainBy = (action: Action, at: number): boolean =>
    (actions.byHost.get(action.host) ?? []).some(
      (later) =>
        action.at + SAME_ACTION_MS < later.at && later.at <= at + SLACK_MS && keyOf(later) === keyOf(action),
    );
  const hadTrouble = (action: Action): boolean =>
    onTime.includes(action) ||
    (troubles.get(action.host) ?? []).some(
      (began) =>
        action.at - TROUBLE.beforeMs <= began &&
        began <= action.at + TROUBLE.afterMs &&
        !ranAgainBy(action, began),
    );
  const ranHarmlessly = (key: string): boolean =>
    [...actions.byHost.values()].some((ofHost) =>
      ofHost.some((other) => !other.isRepeat && keyOf(other) === key && !hadTrouble(other)),
    );
  const isOnAllHosts = (key: string): boolean =>
    onset.hosts.every((host) => onTime.some((other) => other.host === host && keyOf(other) === key));
  const [key, rival] = [...new Set(onTime.map(keyOf))].filter(
    (candidate) => (!onset.needsAllHosts || isOnAllHosts(candidate)) && !ranHarmlessly(candidate),
  );
  const found = onTime.filter((action) => keyOf(action) === key);
  // An action that may be routine is not named, but it is still a rival.
  if (rival !== undefined || found.some((action) => mayBeRoutine(action, actions))) return [];
  return found.filter((action) => found.find(({ host }) => host === action.host) === action);
}

/** What runs on a quarter hour may run every 15, 30 or 60 minutes. Its log must be long enough to show that. */
function mayBeRoutine({ at, localAt, loggedSince }: Action, { readMs }: HostActions): boolean {
  const minutes = [60, 30, 15].find((period) => localAt % (period * MINUTE_MS) < SAME_ACTION_MS);
  return minutes !== undefined && Math.min(at - loggedSince, readMs) < minutes * MINUTE_MS;
}
