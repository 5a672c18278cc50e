import { listsBy } from '../../log/listsBy.ts';
import { firstTimeIn } from './dates.ts';
import { LEVEL, STACK_TRACE } from './loggerTextStart.ts';

// Most platforms store each line of a stack trace as an event, and sort events by time alone. So the lines of
// one instant may be exported in written order, in reverse, or grouped by level.

/** A message as a platform stored it. */
export interface CollectedEvent {
  readonly text: string;
  /** The pod, host or stream that it comes from. Empty if unknown. */
  readonly source: string;
  /** The collection time in ms, or else the first date in the text. NaN if it has neither. */
  readonly time: number;
  /** The nanoseconds after that millisecond. */
  readonly nanos: number;
}

export const byTime = (a: CollectedEvent, b: CollectedEvent): number => a.time - b.time || a.nanos - b.nanos;

/** `exception` is the first line of a stack trace, and `frame` any later one. */
type Role = 'warning' | 'record' | 'exception' | 'frame' | 'other';

interface Entry<Event extends CollectedEvent = CollectedEvent> {
  readonly event: Event;
  readonly role: Role;
  /** The time that the logger wrote. NaN unless it begins a record. */
  readonly loggedAt: number;
}

const EXCEPTION_NAME = /\w\.\w{0,80}(?:Exception|Error)\b/;
/** ZooKeeper logs this stack trace at level INFO. */
const SHUTDOWN_TRACE = 'java.lang.Exception: shutdown';
const HEADER_LENGTH = 200;

function entryOf<Event extends CollectedEvent>(event: Event): Entry<Event> {
  const start = event.text.slice(0, HEADER_LENGTH).trimStart();
  if (STACK_TRACE.test(start))
    return { event, role: /^(?:at |\.\.\. |Caused by)/.test(start) ? 'frame' : 'exception', loggedAt: NaN };
  const level = LEVEL.exec(start)?.[0];
  if (level === undefined) return { event, role: 'other', loggedAt: NaN };
  return { event, role: /INFO|DEBUG|TRACE/.test(level) ? 'record' : 'warning', loggedAt: firstTimeIn(start) };
}

/**
 * Puts the events of each instant into written order. `events` are oldest first. `hasStrayTraces` says that some
 * lines of stack traces may still not be below their record.
 */
export function inWrittenOrder<Event extends CollectedEvent>(
  events: readonly Event[],
): { events: Event[]; hasStrayTraces: boolean } {
  const sources = listsBy(events.map(entryOf), ({ event }) => event.source);
  const given = [...sources.values()].map(byInstant);
  const reversed = given.map((instants) => instants.map((entries) => entries.toReversed()));
  const oriented = disorderOf(reversed) < disorderOf(given) ? reversed : given;
  const isUnordered = oriented.some(hasStrays);
  const written = isUnordered ? oriented.map(withTracesBelowWarnings) : oriented;
  const remaining = new Map([...sources.keys()].map((source, at) => [source, written[at]?.flat().values()]));
  return {
    events: events.map((event) => remaining.get(event.source)?.next().value?.event ?? event),
    hasStrayTraces:
      isUnordered && written.some((instants) => hasStrays(instants) || instants.some(isAmbiguous)),
  };
}

function byInstant<Item extends Entry>(entries: readonly Item[]): Item[][] {
  const instants: Item[][] = [];
  for (const [at, entry] of entries.entries()) {
    const before = entries[at - 1]?.event;
    if (before?.time === entry.event.time && before.nanos === entry.event.nanos) instants.at(-1)?.push(entry);
    else instants.push([entry]);
  }
  return instants;
}

/** The entries of one source, grouped by instant. */
type Instants = readonly (readonly Entry[])[];

/** Counts the stray lines of stack traces, and the records that are older than the one above. */
function disorderOf(sources: readonly Instants[]): number {
  let count = 0;
  for (const instants of sources)
    for (const [at, entries] of instants.entries()) {
      count += countStrays(instants, at);
      count += entries.filter(({ loggedAt }, index) => {
        const previous = entries[index - 1];
        return previous !== undefined && loggedAt < previous.loggedAt;
      }).length;
    }
  return count;
}

/** Counts the lines of stack traces in one instant that cannot belong to the line above them. */
function countStrays(instants: Instants, at: number): number {
  const entries = instants[at] ?? [];
  const hasBareWarning = entries.some(
    ({ role }, index) =>
      role === 'warning' && (entries[index + 1] ?? instants[at + 1]?.[0])?.role !== 'exception',
  );
  return entries.filter(({ role, event }, index) => {
    const above = index > 0 ? entries[index - 1] : instants[at - 1]?.at(-1);
    // An export may begin within a stack trace, and a message may have several lines.
    if (!above || above.role === 'other') return false;
    if (role === 'frame') return !isInTrace(above) && !EXCEPTION_NAME.test(above.event.text);
    if (role !== 'exception' || !hasBareWarning) return false;
    return above.role === 'record' ? !event.text.startsWith(SHUTDOWN_TRACE) : above.role !== 'warning';
  }).length;
}

const hasStrays = (instants: Instants): boolean => instants.some((_, at) => countStrays(instants, at) > 0);

/** Whether a stack trace could belong to another warning of its instant than the line above it. */
function isAmbiguous(entries: readonly Entry[]): boolean {
  const start = entries.findIndex(({ role }) => role === 'exception');
  return start >= 0 && entries.some(({ role }, at) => role === 'warning' && at !== start - 1);
}

const isInTrace = ({ role }: Entry): boolean => role === 'exception' || role === 'frame';

/** Moves a stray stack trace below its warning, if it is in one piece and its instant has only one of each. */
const withTracesBelowWarnings = <Item extends Entry>(instants: readonly Item[][]): Item[][] =>
  instants.map((entries, at) => {
    if (countStrays(instants, at) === 0) return entries;
    const hasOne = (role: Role): boolean => entries.filter((entry) => entry.role === role).length === 1;
    const trace = entries.slice(entries.findIndex(isInTrace), entries.findLastIndex(isInTrace) + 1);
    const isWhole = trace[0]?.role === 'exception' && trace.every(isInTrace);
    if (!isWhole || !hasOne('warning') || !hasOne('exception')) return entries;
    return entries.flatMap((entry) => {
      if (entry.role === 'warning') return [entry, ...trace];
      return isInTrace(entry) ? [] : entry;
    });
  });
