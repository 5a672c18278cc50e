// Which actions are changes. The cause of a fault is often old and on another host, so none is judged.
import { MINUTE_MS } from '../../protocol/units.ts';
import { isFromTerminal } from '../routine/routine.ts';
import { shortMessage } from '../routine/shortMessage.ts';
import { type Action, isFromSudo, keyOf, onlyReads, SLACK_MS } from './action.ts';
import type { HostActions } from './hostActions.ts';

/** The runs of one change on any host. The last one before the time in question comes first. */
export type Change = readonly [Action, ...Action[]];

/** What ran more often than this on a host is routine, if its last run is no nearer than by this chance. */
const ROUTINE = { runs: 2, chance: 0.1 };
/** `ssh HOST sudo …` has no terminal. What ran more often without one is taken for a script's. */
const MAX_TYPED_RUNS = 10;
/** More changes than this of one program within this time are a crowd, such as the loop of a playbook. */
const CROWD = { size: 8, ms: 5 * MINUTE_MS };
/** What a server runs on. The row of a long upgrade names these packages first. */
const RUNTIME_PACKAGE = /zookeeper|jdk|jre|^(?:kernel|linux-image)/;
/** A boot or a shutdown has units that follow each other within this time: this many, or some of systemd's own. */
const BOOT = { units: 8, ownUnits: 3, gapMs: 10_000 };

/** Splits actions in time order where more than `gapMs` passes between two. */
function burstsOf(actions: readonly Action[], gapMs: number): Action[][] {
  const bursts: Action[][] = [];
  for (const [index, action] of actions.entries()) {
    const previous = actions[index - 1];
    if (!previous || action.at - previous.at > gapMs) bursts.push([]);
    bursts.at(-1)?.push(action);
  }
  return bursts;
}

function isBoot(burst: readonly Action[]): boolean {
  const names = [...new Set(burst.map(keyOf))];
  return (
    names.length >= BOOT.units || names.filter((name) => name.startsWith('systemd-')).length >= BOOT.ownUnits
  );
}

/** Lists the changes of one host. An upgrade is one change, which names all of its packages. */
function changesOfHost(actions: readonly Action[]): Action[] {
  const units = actions.filter(({ by }) => by === 'systemd');
  const ofBoots = new Set(burstsOf(units, BOOT.gapMs).filter(isBoot).flat());
  const own = actions.filter(
    (action) => (!action.isEcho || action.isRerun) && !onlyReads(action) && !ofBoots.has(action),
  );
  const upgrades = burstsOf(
    own.filter(({ kind }) => kind === 'package'),
    MINUTE_MS,
  ).map((burst) => ({
    ...(burst[0] as Action),
    what: [...new Set(burst.map(({ what }) => what))]
      .sort((a, b) => Number(RUNTIME_PACKAGE.test(b)) - Number(RUNTIME_PACKAGE.test(a)))
      .join(' '),
  }));
  return [...own.filter(({ kind }) => kind !== 'package'), ...upgrades];
}

export const isUpgrade = ({ kind, what }: Action): boolean => kind === 'package' && what.includes(' ');

/** Is equal for the runs that one row can quote. That of a single package has its version. */
const rowKeyOf = (action: Action): string =>
  action.kind === 'package' && !isUpgrade(action)
    ? shortMessage(action.message)
    : `${action.kind} ${action.by} ${action.what}`;

const groupsOf = <Item>(items: readonly Item[], key: (item: Item) => string): Item[][] => [
  ...Map.groupBy(items, key).values(),
];

/** Lets each user, cron, systemd and Ansible take turns. The order within each is kept. */
function inTurns(changes: readonly Change[]): Change[] {
  const turns = new Map(
    groupsOf(changes, ([{ by }]) => by).flatMap((own) => own.map((change, turn) => [change, turn] as const)),
  );
  return changes.toSorted((a, b) => (turns.get(a) ?? 0) - (turns.get(b) ?? 0));
}

/** Finds the changes that come after the first ones of a crowd. */
function surplusOf(changes: readonly Change[]): Change[] {
  const firstWordOf = (run: Action): string => keyOf(run).split(/[ [\d]/, 1)[0] ?? '';
  const groups = groupsOf(changes, ([run]) => `${run.by} ${firstWordOf(run)}`);
  return groups.flatMap((alike) =>
    alike.filter(([{ at }], index) => {
      const firstOfCrowd = alike[index - CROWD.size]?.[0];
      return firstOfCrowd !== undefined && Math.abs(at - firstOfCrowd.at) < CROWD.ms;
    }),
  );
}

/**
 * Lists the changes up to `end`, in the order in which they get a row in an answer about `at`. A nightly job is a
 * change for about two hours. A typed command always is one, but waits for a free row if it is routine.
 */
export function changesAround(at: number, end: number, { byHost, readMs }: HostActions): Change[] {
  const isBefore = (run: Action): boolean => run.at <= at + SLACK_MS;
  const byDistance = (a: Action, b: Action): number => Math.abs(a.at - at) - Math.abs(b.at - at);
  const all = [...byHost.values()].flatMap(changesOfHost).filter((action) => action.at <= end);
  const [unusual, typed]: [Action[][], Action[][]] = [[], []];
  for (const similar of groupsOf(all, (run) => `${run.host} ${run.kind} ${run.by} ${keyOf(run)}`)) {
    const count = similar.filter(isBefore).length;
    for (const runs of groupsOf(similar, rowKeyOf)) {
      const last = (runs.findLast(isBefore) ?? runs[0]) as Action;
      const loggedMs = Math.min(at - last.loggedSince, readMs);
      if (count <= ROUTINE.runs || count * Math.abs(at - last.at) <= ROUTINE.chance * loggedMs)
        unusual.push(runs);
      else if (isFromSudo(last))
        typed.push(runs.filter(({ message }) => count <= MAX_TYPED_RUNS || isFromTerminal(message)));
    }
  }
  const nearestFirst = (runs: readonly Action[]): Change[] =>
    groupsOf(
      runs.toSorted((a, b) => Number(isBefore(b)) - Number(isBefore(a)) || byDistance(a, b)),
      rowKeyOf,
    )
      .map((same) => same as [Action, ...Action[]])
      .sort(([a], [b]) => byDistance(a, b));
  const changes = nearestFirst(unusual.flat());
  const surplus = new Set(surplusOf(changes));
  return [changes.filter((change) => !surplus.has(change)), nearestFirst(typed.flat()), [...surplus]].flatMap(
    inTurns,
  );
}
