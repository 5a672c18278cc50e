import type { Dialect, Purpose, Section } from '../../../log/format.ts';
import type { Stamp } from '../../../log/instant.ts';
import type { LogRecord } from '../../../log/record.ts';
import type { GcEvent } from '../gcEvent.ts';
import { limitLine } from '../limitLine.ts';
import { recordOf } from '../records.ts';
import { hideRepeatedStops, isRoutineSafepoint, LINES_AROUND } from '../repeatedStops.ts';
import { anchorAt } from './anchors.ts';
import { LegacyClock, type LegacyTimeBase, JvmStarts } from './clock.ts';
import { eventsIn, type LegacyEvent } from './events.ts';
import { LegacyHeaderFinder } from './headerFinder.ts';
import { type JoinedLines, joinLines, lineAt } from './joinLines.ts';
import { prefixBefore, prefixLength } from './prefix.ts';
import { tokensOf } from './tokens.ts';

/** The detected traits of a file in the legacy format. */
export interface LegacyTraits {
  readonly name: string;
  readonly timeBase: LegacyTimeBase;
  readonly writtenOffset?: string;
  /** Date minus uptime of the first line that prints both, in milliseconds. NaN if there is none. */
  readonly startedAt: number;
}

/** Creates the parser for GC logs of JDK 8 and earlier, in which each outermost `[…]` is one event. */
export function legacyDialect(traits: LegacyTraits): Dialect {
  const starts = new JvmStarts(traits.startedAt);
  const clock = (): LegacyClock => new LegacyClock(traits.timeBase, starts);
  return {
    name: traits.name,
    timeBase: traits.timeBase,
    resolution: 1,
    ...(traits.writtenOffset !== undefined && { writtenOffset: traits.writtenOffset }),
    headerFinder: () => new LegacyHeaderFinder(clock()),
    hasPauses: true,
    linesAround: LINES_AROUND,
    anchorAt,
    read: (section, _memory, purpose) => hideRepeatedStops(recordsIn(section, clock(), purpose)),
    tokens: (lines, index) => tokensOf(lines, index, clock()),
  };
}

/** A header line and its continuation lines. */
interface LineGroup {
  /** The index of its first line in the section. */
  readonly from: number;
  readonly stamp: Stamp;
  /** The JVM start time, which dates nested events. */
  readonly startedAt: number;
  /** For each line, whether a bracket is open at its end. */
  readonly endsInBracket: boolean[];
}

function recordsIn(section: Section, clock: LegacyClock, purpose: Purpose | undefined): LogRecord[] {
  const finder = new LegacyHeaderFinder(clock);
  const isRoutine =
    purpose === 'events' ? section.lines.map((line) => !line.includes('[') && isRoutineSafepoint(line)) : [];
  const records: LogRecord[] = [];
  let group: LineGroup | undefined;
  const finish = (): void => {
    if (!group) return;
    const isLoneRoutineLine = isRoutine[group.from] && group.endsInBracket.length === 1;
    if (!isLoneRoutineLine) for (const record of recordsOf(section, group, clock)) records.push(record);
  };
  section.lines.forEach((line, index) => {
    // The last line of a run is kept, because it dates the next lines, which may also continue it.
    if (isRoutine[index] && isRoutine[index + 1] && finder.depth === 0) {
      finish();
      group = undefined;
      return;
    }
    const bytes = Buffer.from(line);
    if (finder.startsRecord(bytes, 0, bytes.length)) {
      finish();
      group = { from: index, stamp: finder.stamp, startedAt: clock.startedAt, endsInBracket: [] };
    }
    group?.endsInBracket.push(finder.depth > 0);
  });
  finish();
  return records;
}

/**
 * Returns the records of one group. All are placed at its header line, because the header finder treats the
 * line of a nested event as a continuation line.
 */
function recordsOf(section: Section, group: LineGroup, clock: LegacyClock): LogRecord[] {
  const lines = section.lines.slice(group.from, group.from + group.endsInBracket.length).map(limitLine);
  const joined = joinLines(lines, group.endsInBracket);
  const line = section.firstLine + group.from;
  const byteOffset = section.offsets[group.from] ?? 0;
  const positionUpTo = (lastOffset: number) => ({
    line,
    endLine: line + lineAt(joined, lastOffset),
    byteOffset,
  });
  const events = eventsIn(joined.text);
  const records = events.map((event) => {
    const stamp = startsHeaderLine(joined, event)
      ? group.stamp
      : clock.stampOf(event.prefix, group.startedAt);
    const text = joined.text.slice(event.start, event.end).split('\n', 1)[0] ?? '';
    return recordOf(
      event.gcEvent,
      positionUpTo(event.detailsEnd - 1),
      stamp,
      event.gcEvent.isDetail ? text : undefined,
    );
  });
  if (events.some((event) => startsHeaderLine(joined, event))) return records;
  return [plainRecord(joined, positionUpTo(0), group.stamp), ...records];
}

/** Whether the group's header line starts with `event`. */
const startsHeaderLine = ({ text }: JoinedLines, { prefix }: LegacyEvent): boolean =>
  /^ *$/.test(text.slice(0, prefix.start));

/**
 * Creates the record of a header line without a known event: `4.567: Application time: 0.4720950 seconds`.
 */
function plainRecord(
  { text }: JoinedLines,
  position: Parameters<typeof recordOf>[1],
  stamp: Stamp,
): LogRecord {
  const line = text.split('\n', 1)[0] ?? '';
  const prefix = prefixLength(line);
  const { uptime } = prefixBefore(line, prefix);
  const gcEvent: GcEvent = {
    kind: 'other',
    name: '',
    title: '',
    remarks: [],
    isFull: false,
    generations: [],
    ...(!Number.isNaN(uptime) && { uptimeS: uptime / 1000 }),
    timestampMarks: 'start',
    isDetail: true,
  };
  return recordOf(gcEvent, position, stamp, line.slice(prefix));
}
