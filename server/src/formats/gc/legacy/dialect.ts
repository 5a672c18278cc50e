import type { Dialect, Section } from '../../../log/format.ts';
import type { Stamp } from '../../../log/instant.ts';
import type { LogRecord } from '../../../log/record.ts';
import type { Collection } from '../collection.ts';
import { recordOf } from '../describe.ts';
import { limitLine } from '../limitLine.ts';
import { hideRepeatedStops, LINES_AROUND } from '../repeatedStops.ts';
import { anchorAt } from './anchors.ts';
import { LegacyClock, type LegacyTimeBase, JvmStarts } from './clock.ts';
import { eventsIn, type LegacyEvent } from './events.ts';
import { LegacyHeads } from './heads.ts';
import { type Joined, joinLines, lineAt } from './joined.ts';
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

/** The dialect of JDK 8 and earlier, in which each outermost bracket is an event. */
export function legacyDialect(traits: LegacyTraits): Dialect {
  const starts = new JvmStarts(traits.startedAt);
  const clock = (): LegacyClock => new LegacyClock(traits.timeBase, starts);
  return {
    name: traits.name,
    timeBase: traits.timeBase,
    resolution: 1,
    ...(traits.writtenOffset !== undefined && { writtenOffset: traits.writtenOffset }),
    headerFinder: () => new LegacyHeads(clock()),
    hasPauses: true,
    linesAround: LINES_AROUND,
    anchorAt,
    read: (section) => hideRepeatedStops(recordsIn(section, clock())),
    tokens: (lines, index) => tokensOf(lines, index, clock()),
  };
}

/** A head line and its continuation lines. */
interface LineGroup {
  readonly from: number;
  readonly stamp: Stamp;
  /** The JVM start time, which dates nested events. */
  readonly startedAt: number;
  readonly open: boolean[];
}

function recordsIn(section: Section, clock: LegacyClock): LogRecord[] {
  const heads = new LegacyHeads(clock);
  const encoder = new TextEncoder();
  const records: LogRecord[] = [];
  let group: LineGroup | undefined;
  const finish = (): void => {
    for (const record of group ? recordsOf(section, group, clock) : []) records.push(record);
  };
  section.lines.forEach((line, index) => {
    const bytes = encoder.encode(line);
    if (heads.beginsAt(bytes, 0, bytes.length)) {
      finish();
      group = { from: index, stamp: heads.stamp, startedAt: clock.startedAt, open: [] };
    }
    group?.open.push(heads.depth > 0);
  });
  finish();
  return records;
}

/**
 * Returns the records of one group. All start at its head line, because a reader that walks the file sees the
 * line of a nested event as a continuation.
 */
function recordsOf(section: Section, group: LineGroup, clock: LegacyClock): LogRecord[] {
  const lines = section.lines.slice(group.from, group.from + group.open.length).map(limitLine);
  const joined = joinLines(lines, group.open);
  const line = section.firstLine + group.from;
  const byteOffset = section.offsets[group.from] ?? 0;
  const placed = (through: number) => ({ line, endLine: line + lineAt(joined, through), byteOffset });
  const events = eventsIn(joined.text);
  const records = events.map((event) => {
    const stamp = isAtHead(joined, event)
      ? group.stamp
      : clock.stampOf(event.prefix.date, event.prefix.uptime, group.startedAt);
    const text = joined.text.slice(event.open, event.end).split('\n', 1)[0] ?? '';
    return recordOf(
      event.collection,
      placed(event.through - 1),
      stamp,
      event.collection.detail ? text : undefined,
    );
  });
  if (events.some((event) => isAtHead(joined, event))) return records;
  return [plainRecord(joined, placed(0), group.stamp), ...records];
}

/** Whether the group's head line starts with `event`. */
const isAtHead = ({ text }: Joined, { prefix }: LegacyEvent): boolean =>
  /^ *$/.test(text.slice(0, prefix.start));

/** Creates the record of a head line without a known event: `4.567: Application time: 0.4720950 seconds`. */
function plainRecord({ text }: Joined, place: Parameters<typeof recordOf>[1], stamp: Stamp): LogRecord {
  const line = text.split('\n', 1)[0] ?? '';
  const prefix = prefixLength(line);
  const { uptime } = prefixBefore(line, prefix);
  const collection: Collection = {
    kind: 'other',
    name: '',
    title: '',
    remarks: [],
    full: false,
    generations: [],
    ...(!Number.isNaN(uptime) && { uptimeS: uptime / 1000 }),
    stamped: 'start',
    detail: true,
  };
  return recordOf(collection, place, stamp, line.slice(prefix));
}
