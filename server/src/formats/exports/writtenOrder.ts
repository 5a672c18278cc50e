import { only } from '../../log/lists.ts';
import { LEVEL, STACK_TRACE } from '../layouts/loggerTextStart.ts';
import { byPlace, bySource, byTime, type Entry, HEADER_LENGTH, isShuffled, loggedAt } from './disorder.ts';

// Most platforms store each line of a stack trace as an event, and sort events by time alone. So the lines of
// one instant may be exported in written order, in reverse, grouped by level, or in no order at all.

/** `exception` is the first line of a stack trace, and `frame` any later one. */
type Role = 'warning' | 'record' | 'exception' | 'frame' | 'other';

interface Event<Item extends Entry = Entry> {
  readonly entry: Item;
  readonly role: Role;
  /** See {@link loggedAt}. */
  readonly loggedAt: number;
}

const EXCEPTION_NAME = /\w\.[\w$]{0,120}(?:Exception|Error)\b/;
/** ZooKeeper logs this stack trace at level INFO. */
const SHUTDOWN_TRACE = 'java.lang.Exception: shutdown';

function roleOf({ text }: Entry): Role {
  const start = text.slice(0, HEADER_LENGTH).trimStart();
  if (STACK_TRACE.test(start)) return /^(?:at |\.\.\. |Caused by)/.test(start) ? 'frame' : 'exception';
  const level = LEVEL.exec(start)?.[0];
  if (level === undefined) return 'other';
  return /INFO|DEBUG|TRACE/.test(level) ? 'record' : 'warning';
}

function eventOf<Item extends Entry>(entry: Item): Event<Item> {
  const role = roleOf(entry);
  return { entry, role, loggedAt: isInTrace({ role }) ? NaN : loggedAt(entry) };
}

export interface Ordered<Item extends Entry> {
  readonly entries: readonly Item[];
  /** Whether some lines of stack traces may still not be below their record. */
  readonly hasStrayTraces: boolean;
}

/**
 * Puts the entries of each source into written order. They are oldest first on the whole. With `sorts`, they are
 * sorted by the collector's time, unless one has none.
 */
export function inWrittenOrder<Item extends Entry>(all: readonly Item[], sorts: boolean): Ordered<Item> {
  const isSorted = sorts && all.every(({ time }) => !Number.isNaN(time));
  const entries = isSorted ? all.toSorted(byTime) : all;
  const given = bySource(entries).map((own) => (isSorted ? own.sort(byPlace) : own).map(eventOf));
  const reversed = given.map((own) => mapInstants(own, ({ events }) => events.toReversed()));
  const oriented = disorderOf(reversed) < disorderOf(given) ? reversed : given;
  const isUnordered = oriented.some(hasStrays);
  const areShuffled = isShuffled(oriented.map(loggerTimesOf));
  const joined = isUnordered ? oriented.map((own) => mapInstants(own, withTraceBelowWarning)) : oriented;
  const certain =
    isUnordered && areShuffled ? joined.map((own) => mapInstants(own, withoutGuessedTraces)) : joined;
  const written = areShuffled ? certain.map(byLoggersTime) : certain;
  const remaining = new Map(written.map((events) => [events[0]?.entry.source, events.values()]));
  return {
    entries: entries.map((entry) => remaining.get(entry.source)?.next().value?.entry ?? entry),
    hasStrayTraces: isUnordered && joined.some((own) => hasStrays(own) || someInstant(own, isAmbiguous)),
  };
}

const hasLevel = ({ role }: Event): boolean => role === 'record' || role === 'warning';

const loggerTimesOf = (events: readonly Event[]): number[] =>
  events.filter(hasLevel).map((event) => event.loggedAt);

/**
 * In a shuffled instant, a stack trace is below a warning only by chance. It is moved below the only one, or else away
 * from all, so that no warning is quoted with another's exception.
 */
function withoutGuessedTraces<Item extends Event>({ events }: Instant<Item>): readonly Item[] {
  const withRole = (role: Role): Item[] => events.filter((event) => event.role === role);
  const exceptions = withRole('exception');
  const owner = (exceptions.length === 1 && only(withRole('warning'))) || withRole('record').at(-1);
  if (!owner || exceptions.length === 0) return events;
  const trace = [...exceptions, ...withRole('frame')];
  return events
    .filter((event) => !isInTrace(event))
    .flatMap((event) => (event === owner ? [event, ...trace] : event));
}

/** Sorts records by the time that their logger wrote. Any other line stays below the one above it. */
function byLoggersTime<Item extends Event>(events: readonly Item[]): Item[] {
  let last = -Infinity;
  const keyed = events.map((event) => {
    if (!Number.isNaN(event.loggedAt)) last = event.loggedAt;
    else if (hasLevel(event)) last = event.entry.time;
    return { event, at: last };
  });
  return keyed.sort((a, b) => a.at - b.at || 0).map(({ event }) => event);
}

/** The events of one source that have the same time and place, and their neighbours. */
interface Instant<Item extends Event = Event> {
  readonly events: readonly Item[];
  readonly before: Event | undefined;
  readonly after: Event | undefined;
}

/** Yields the instants of one source. They are not kept, because most have a single event. */
function* instantsOf<Item extends Event>(all: readonly Item[]): Generator<Instant<Item>> {
  let from = 0;
  for (const [at, { entry }] of all.entries()) {
    const after = all[at + 1];
    if (after?.entry.time === entry.time && byPlace(entry, after.entry) === 0) continue;
    yield { events: all.slice(from, at + 1), before: all[from - 1], after };
    from = at + 1;
  }
}

/** Reorders the events within each instant of one source. */
function mapInstants<Item extends Event>(
  all: readonly Item[],
  reorder: (instant: Instant<Item>) => readonly Item[],
): Item[] {
  const reordered: Item[] = [];
  for (const instant of instantsOf(all)) for (const event of reorder(instant)) reordered.push(event);
  return reordered;
}

function someInstant(all: readonly Event[], test: (instant: Instant) => boolean): boolean {
  for (const instant of instantsOf(all)) if (test(instant)) return true;
  return false;
}

/** Counts the stray lines of stack traces, and the records that are older than the one above. */
function disorderOf(sources: readonly (readonly Event[])[]): number {
  let count = 0;
  for (const own of sources)
    for (const instant of instantsOf(own)) count += countStrays(instant) + countStepsBack(instant);
  return count;
}

const countStepsBack = ({ events }: Instant): number =>
  events.filter((event, index) => {
    const previous = index > 0 ? events[index - 1] : undefined;
    return (
      previous !== undefined && hasLevel(event) && hasLevel(previous) && event.loggedAt < previous.loggedAt
    );
  }).length;

/** Counts the lines of stack traces in one instant that cannot belong to the line above them. */
function countStrays({ events, before, after }: Instant): number {
  if (!events.some(isInTrace)) return 0;
  const hasBareWarning = events.some(
    ({ role }, index) => role === 'warning' && (events[index + 1] ?? after)?.role !== 'exception',
  );
  return events.filter(({ role, entry }, index) => {
    const above = index > 0 ? events[index - 1] : before;
    // An export may begin within a stack trace, and a message may have several lines.
    if (!above || above.role === 'other') return false;
    if (role === 'frame') return !isInTrace(above) && !EXCEPTION_NAME.test(above.entry.text);
    if (role !== 'exception' || !hasBareWarning) return false;
    return above.role === 'record' ? !entry.text.startsWith(SHUTDOWN_TRACE) : above.role !== 'warning';
  }).length;
}

const hasStrays = (all: readonly Event[]): boolean => someInstant(all, (instant) => countStrays(instant) > 0);

/** Whether a stack trace could belong to another warning of its instant than the line above it. */
function isAmbiguous({ events }: Instant): boolean {
  const start = events.findIndex(({ role }) => role === 'exception');
  return start >= 0 && events.some(({ role }, at) => role === 'warning' && at !== start - 1);
}

const isInTrace = ({ role }: Pick<Event, 'role'>): boolean => role === 'exception' || role === 'frame';

/** Moves a stray stack trace below its warning, if it is in one piece and its instant has only one of each. */
function withTraceBelowWarning<Item extends Event>(instant: Instant<Item>): readonly Item[] {
  const { events } = instant;
  if (countStrays(instant) === 0) return events;
  const hasOne = (role: Role): boolean => events.filter((event) => event.role === role).length === 1;
  const trace = events.slice(events.findIndex(isInTrace), events.findLastIndex(isInTrace) + 1);
  const isWhole = trace[0]?.role === 'exception' && trace.every(isInTrace);
  if (!isWhole || !hasOne('warning') || !hasOne('exception')) return events;
  return events.flatMap((event) => {
    if (event.role === 'warning') return [event, ...trace];
    return isInTrace(event) ? [] : event;
  });
}
