// Which actions are changes. The cause of a fault is often old and on another host, so none is ranked above another.
import { listsBy } from '../../log/listsBy.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { type Action, keyOf, onlyReads } from './action.ts';
import type { HostActions } from './hostActions.ts';

/** What runs more often than this on one host is routine. */
const MAX_RUNS = 2;
/** A boot or a shutdown has units that follow each other within this time: this many, or some of systemd's own. */
const BOOT = { units: 8, ownUnits: 3, gapMs: 10_000 };

/** Splits actions in time order where more than `gapMs` passes between two. */
function burstsOf(actions: readonly Action[], gapMs: number): Action[][] {
  const bursts: Action[][] = [];
  for (const [index, action] of actions.entries()) {
    if (action.at - (actions[index - 1]?.at ?? -Infinity) > gapMs) bursts.push([]);
    bursts.at(-1)?.push(action);
  }
  return bursts;
}

function isBoot(burst: readonly Action[]): boolean {
  const names = [...new Set(burst.map(({ what }) => what))];
  return (
    names.length >= BOOT.units || names.filter((name) => name.startsWith('systemd-')).length >= BOOT.ownUnits
  );
}

/** Lists the changes of one host. An upgrade is one change, which names all of its packages. */
function changesOfHost(actions: readonly Action[]): Action[] {
  const units = actions.filter(({ by }) => by === 'systemd');
  const ofBoots = new Set(burstsOf(units, BOOT.gapMs).filter(isBoot).flat());
  const own = actions.filter((action) => !action.isEcho && !onlyReads(action) && !ofBoots.has(action));
  const upgrades = burstsOf(
    own.filter(({ kind }) => kind === 'package'),
    MINUTE_MS,
  ).map((burst) => ({
    ...(burst[0] as Action),
    what: [...new Set(burst.map(({ what }) => what))].join(' '),
  }));
  return [...own.filter(({ kind }) => kind !== 'package'), ...upgrades];
}

/** Lists the changes up to an instant. Each list has the runs of one change, on any host. */
export function changesUntil(end: number, { byHost }: HostActions): Action[][] {
  const all = [...byHost.values()].flatMap(changesOfHost);
  return [...listsBy(all, (action) => `${action.kind} ${action.by} ${keyOf(action)}`).values()]
    .filter((runs) =>
      [...listsBy(runs, ({ host }) => host).values()].every(({ length }) => length <= MAX_RUNS),
    )
    .map((runs) => runs.filter(({ at }) => at <= end))
    .filter(({ length }) => length > 0);
}
