import { ACTOR_KINDS, actorsIn } from '../../log/actors.ts';
import { countBelow } from '../../log/bisect.ts';
import type { Focus } from './focus.ts';
import { traitsOf } from './messageTraits.ts';
import { isAppearance, type LocatedObservation, maxBy, type Observation } from './observations.ts';

/** The same observation in one or more logs. It cites the one with the greatest weight. */
export interface SharedObservation extends LocatedObservation {
  readonly all: readonly LocatedObservation[];
}

/** What becomes one row. */
export interface UnusualEvent {
  /** The most specific first. */
  readonly members: readonly [SharedObservation, ...SharedObservation[]];
  readonly weight: number;
}

interface RunLimits {
  readonly maxGapMs: number;
  readonly maxMs: number;
}

/** Lines that were written together. */
const BURST: RunLimits = { maxGapMs: 2_000, maxMs: 20_000 };
/** What one program writes about one thing. */
const STRETCH: RunLimits = { maxGapMs: 30_000, maxMs: 60_000 };
/** The same message in several logs. */
const ROLLOUT: RunLimits = { maxGapMs: 1_800_000, maxMs: Infinity };
/** Before one moment, the time of a row must hold for all of its hosts. */
const SAME_TIME: RunLimits = { maxGapMs: 10_000, maxMs: 20_000 };
/** What was done once on each of several hosts weighs this much more than a stray line on one. */
const ROLLOUT_FACTOR = 1.5;
/** A job that more hosts run is likely to be housekeeping. */
const MAX_JOB_HOSTS = 3;
/** A burst with this many other new messages is a start, and its settings are no changes. */
const MIN_START_LINES = 6;
/** A log in whole seconds may show an effect just before its command. */
const WHOLE_SECOND_MS = 1_000;

const timeOf = ({ citations }: Observation): number => citations[0].at;
const byTime = (a: Observation, b: Observation): number =>
  timeOf(a) - timeOf(b) || a.citations[0].line - b.citations[0].line;

/** Joins the same observation in several logs, and then what belongs together on one host. Best first. */
export function findEvents(observations: readonly LocatedObservation[], focus: Focus): UnusualEvent[] {
  const shared = [
    ...Map.groupBy(withoutLoginsOfCommands(observations.toSorted(byTime)), ({ key }) => key).values(),
  ]
    .flatMap((same) => runsOf(same, focus.moment ? SAME_TIME : ROLLOUT))
    .filter((same) => same.some(({ standsAlone }) => standsAlone))
    .map(share)
    .sort(byTime);
  return [...Map.groupBy(shared, hostOf).values()]
    .flatMap((ofHost) =>
      joinToActions(
        [...Map.groupBy(ofHost, (found) => stretchKeyOf(found, focus)).values()].flatMap(stretchesOf),
      ),
    )
    .map(toEvent)
    .sort((a, b) => b.weight - a.weight);
}

/** A log whose host is unknown stands for a host of its own. */
const hostOf = ({ origin, log }: LocatedObservation): unknown => origin.host || log;

/** A login is shown by its commands, if it has any. */
function withoutLoginsOfCommands(sorted: readonly LocatedObservation[]): LocatedObservation[] {
  const commands = Map.groupBy(
    sorted.filter(({ message }) => traitsOf(message).activity === 'command'),
    hostOf,
  );
  const hasCommand = (login: LocatedObservation): boolean =>
    (commands.get(hostOf(login)) ?? []).some(
      (run) => timeOf(login) <= timeOf(run) && timeOf(run) <= timeOf(login) + STRETCH.maxMs,
    );
  return sorted.filter((found) => traitsOf(found.message).activity !== 'login' || !hasCommand(found));
}

const programOf = ({ message, origin }: LocatedObservation): string =>
  traitsOf(message).program || (origin.program ?? '');

/** A stretch does not cross the start of trouble, so that no effect hides what came before it. */
function stretchKeyOf(found: SharedObservation, { starts }: Focus): string {
  const { kind, message } = found;
  const isTransaction = message.template.kind === 'transaction';
  const phase = countBelow(starts, timeOf(found) + 1);
  return [programOf(found), isAppearance(found) || kind, isTransaction, phase].join();
}

/** Splits the lines of one program. A command, a number and a change are never part of a longer stretch. */
function stretchesOf(lines: readonly SharedObservation[]): SharedObservation[][] {
  const isAlone = ({ kind, message }: Observation): boolean => kind === 'number' || traitsOf(message).isRun;
  const isChange = ({ message }: Observation): boolean => traitsOf(message).isChange;
  const apart = lines.filter(isAlone).map((found) => [found]);
  const rest: SharedObservation[] = [];
  for (const burst of runsOf(
    lines.filter((found) => !isAlone(found)),
    BURST,
  )) {
    const isDeed = ({ message }: Observation): boolean =>
      message.template.kind === 'transaction' || traitsOf(message).activity === 'action';
    const isStart = burst.filter((found) => !isChange(found)).length >= MIN_START_LINES;
    if (burst.some(isDeed) || (!isStart && burst.some(isChange))) apart.push(burst);
    else
      rest.push(...burst.map((found, index) => (isChange(found) && index > 0 ? asOrdinary(found) : found)));
  }
  return [...apart, ...runsOf(rest, STRETCH)];
}

function asOrdinary(found: SharedObservation): SharedObservation {
  const { factor } = traitsOf(found.message);
  return { ...found, weight: found.weight / factor, ownWeight: found.ownWeight / factor };
}

/** Joins to a line of a syslog, such as a command, what the program or unit that it names logs at once. */
function joinToActions(stretches: SharedObservation[][]): SharedObservation[][] {
  const startOf = ([first]: readonly Observation[]): number =>
    first ? timeOf(first) - (traitsOf(first.message).isRun ? WHOLE_SECOND_MS : 0) : NaN;
  const joined: SharedObservation[][] = [];
  let open: SharedObservation[][] = [];
  for (const stretch of stretches.sort((a, b) => startOf(a) - startOf(b))) {
    const first = stretch[0] as SharedObservation;
    open = open.filter(([action]) => action && timeOf(first) - timeOf(action) <= BURST.maxGapMs);
    const owner = open.findLast(([action]) => action && leadsTo(action, first));
    if (owner) owner.push(...stretch);
    else joined.push(stretch);
    if (!owner && traitsOf(first.message).program !== '') open.push(stretch);
  }
  return joined;
}

function leadsTo({ message }: Observation, next: LocatedObservation): boolean {
  const action = traitsOf(message);
  const effect = traitsOf(next.message);
  if (effect.isRun || !isAppearance(next)) return false;
  if (!action.activity && (effect.program === '' || effect.program === action.program)) return false;
  const name = /(?:^| )([\w.-]+)\.service\b/.exec(effect.text)?.[1] ?? programOf(next);
  return name !== '' && action.text.split(/[^\w-]+/).includes(name);
}

function runsOf<Item extends Observation>(sorted: readonly Item[], { maxGapMs, maxMs }: RunLimits): Item[][] {
  const runs: Item[][] = [];
  for (const item of sorted) {
    const run = runs.at(-1) ?? [];
    const first = run[0];
    const last = run.at(-1);
    const continues =
      first && last && timeOf(item) - timeOf(last) <= maxGapMs && timeOf(item) - timeOf(first) <= maxMs;
    if (continues) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

function share(same: readonly LocatedObservation[]): SharedObservation {
  const all = [...Map.groupBy(same, ({ log }) => log).values()].flatMap(
    (ofLog) => maxBy(ofLog, ({ weight }) => weight) ?? [],
  );
  const weight = Math.max(...all.map((found) => found.weight));
  // The earliest shows when it began, unless it is far from the trouble.
  const cited = all.find((found) => found.weight >= weight / 2) as LocatedObservation;
  const counts = all.map(({ count }) => count);
  // Every server has a copy of each transaction.
  const isCopied = cited.message.template.kind === 'transaction';
  return {
    ...cited,
    all,
    weight: weight * (isCopied ? 1 : spreadFactor(cited, all)),
    count: isCopied ? Math.max(...counts) : counts.reduce((a, b) => a + b),
  };
}

function spreadFactor({ message: cited }: Observation, all: readonly Observation[]): number {
  const { activity } = traitsOf(cited);
  if (activity === 'job' || activity === 'action') return Math.min(1, MAX_JOB_HOSTS / all.length);
  const isRollout =
    all.length > 1 && all.every(({ kind, message }) => kind === 'new' && message.bursts === 1);
  return isRollout ? ROLLOUT_FACTOR : 1;
}

/** Of the messages of one flood, the one that says best who is behind it ranks highest. */
export function floodRank({ kind, message: { template } }: Observation): number {
  if (kind !== 'rate') return 0;
  if (template.kind === 'session-established') return ACTOR_KINDS.length + 1;
  const kinds = actorsIn(template.text).map((actor) => ACTOR_KINDS.indexOf(actor.kind));
  return ACTOR_KINDS.length - Math.min(ACTOR_KINDS.length, ...kinds);
}

/** Puts first the command, or else the most notable line. Of several changes, that is the one that names most. */
function toEvent(stretch: readonly SharedObservation[]): UnusualEvent {
  const isCommand = ({ message }: Observation): number => Number(traitsOf(message).activity === 'command');
  const namesIn = ({ message }: Observation): number =>
    traitsOf(message).isChange ? message.template.names.toString(2).replaceAll('0', '').length : 0;
  const members = stretch.toSorted(
    (a, b) =>
      isCommand(b) - isCommand(a) ||
      floodRank(b) - floodRank(a) ||
      b.ownWeight - a.ownWeight ||
      namesIn(b) - namesIn(a) ||
      byTime(a, b),
  ) as [SharedObservation, ...SharedObservation[]];
  return { members, weight: members.reduce((most, { weight }) => Math.max(most, weight), 0) };
}
