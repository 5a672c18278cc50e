import { t } from '#translate';
import { type Dialect, ENDING, type TimeBase, type Purpose, type Section } from '../../../log/format.ts';
import { type Stamp, stamp as stampOf } from '../../../log/instant.ts';
import type { LogRecord } from '../../../log/record.ts';
import type { GcEvent, CpuTimes } from '../gcEvent.ts';
import { limitLine } from '../limitLine.ts';
import { parseDecimal } from '../quantities.ts';
import { eventSpan, recordOf } from '../records.ts';
import { hideRepeatedStops, isRoutineSafepoint, LINES_AROUND } from '../repeatedStops.ts';
import { type DecoratedLine, decoratorsOf, type DecoratorLayout } from './decorators.ts';
import { isExit } from './exit.ts';
import { UnifiedHeaderFinder } from './headerFinder.ts';
import { landmarkOf } from './landmarks.ts';
import { type GcMessage, messageOf, TROUBLE_WORDS } from './messages.ts';
import { tokensOf } from './tokens.ts';

/** The detected traits of an -Xlog file. */
export interface UnifiedTraits {
  readonly name: string;
  readonly timeBase: TimeBase;
  readonly writtenOffset?: string;
  readonly layout: DecoratorLayout;
  /** Whether the file also has the lines of `-Xlog:gc*`, such as the heap summary at exit. */
  readonly isDetailed?: boolean;
}

/**
 * How far a pause's start line may be from the start that its summary line implies. A larger difference means
 * another JVM run, which reuses GC ids. Measured differences stay below 1 ms on an idle host.
 */
const START_TOLERANCE_MS = 50;

/** The dialect of JDK 9 and later. Every line is a record, and a pause is printed when it ends. */
export function unifiedDialect(traits: UnifiedTraits): Dialect {
  return {
    name: traits.name,
    timeBase: traits.timeBase,
    resolution: 1,
    ...(traits.writtenOffset !== undefined && { writtenOffset: traits.writtenOffset }),
    headerFinder: () => new UnifiedHeaderFinder(traits.layout),
    hasPauses: true,
    linesAround: LINES_AROUND,
    ...(traits.isDetailed && { logsShutdown: true as const }),
    stepAt: (bytes, start, end) => (isExit(bytes, start, end) ? ENDING : 0),
    read: (section, _memory, purpose) => hideRepeatedStops(recordsIn(section, traits, purpose)),
    tokens: (lines, index) => tokensOf(lines[index] ?? '', traits.layout),
  };
}

interface SectionLine {
  readonly index: number;
  readonly stamp: Stamp;
  readonly decorated: DecoratedLine;
  readonly message: GcMessage;
  readonly text: string;
  /** The index of its last continuation line. */
  endIndex: number;
  cpu?: CpuTimes;
  /** The exact start of a pause, from the line that the JVM logged when the pause began. */
  start?: Stamp;
  /** The VM operation of a safepoint, if another line names it. */
  operation?: string | undefined;
}

const ENTERING = 'Entering safepoint region: ';

/**
 * Matches every line of a pause, safepoint, stall or heap change, CPU times and a JVM's first line. Nine of ten lines of `-Xlog:gc*` are
 * details.
 */
const EVENT_LINE =
  /Pause |User=|Using [A-Z]|Safepoint "|Total time|Entering safepoint| Stall \(|(?:Concurrent|Collection|Generation) .{0,200}->/;

/** Matches those lines, and every other one that may be more than a detail. */
const NOTABLE_LINE = new RegExp(`${EVENT_LINE.source}|Concurrent |warning|error|${TROUBLE_WORDS}`, 'i');

function recordsIn(section: Section, { layout }: UnifiedTraits, purpose: Purpose | undefined): LogRecord[] {
  const lines = linesIn(section, layout, purpose);
  linkSummaries(lines);
  return lines.map((line) => {
    const { index, endIndex, stamp, text } = line;
    const position = {
      line: section.firstLine + index,
      endLine: section.firstLine + endIndex,
      byteOffset: section.offsets[index] ?? 0,
    };
    const record = recordOf(eventOnLine(line), position, stamp, text);
    const tags = line.decorated.decorators.find(({ kind }) => kind === 'tags')?.text;
    const landmark = landmarkOf(line.message.gcEvent, tags);
    const adjusted =
      record.kind === 'other'
        ? { ...record, ...levelOf(line), ...(landmark !== undefined && { landmark }) }
        : record;
    return line.start === undefined
      ? adjusted
      : { ...adjusted, eventPeriod: { start: line.start, end: stamp } };
  });
}

function linesIn(section: Section, layout: DecoratorLayout, purpose: Purpose | undefined): SectionLine[] {
  const finder = new UnifiedHeaderFinder(layout);
  const lines: SectionLine[] = [];
  section.lines.forEach((fullLine, index) => {
    if (purpose === 'collections' && !EVENT_LINE.test(fullLine)) return;
    if (purpose === 'events' && (!NOTABLE_LINE.test(fullLine) || isRoutineSafepoint(fullLine))) return;
    const bytes = Buffer.from(fullLine);
    const stamp = finder.stampAt(bytes, 0, bytes.length);
    if (Number.isNaN(stamp)) {
      const latest = lines.at(-1);
      if (latest) latest.endIndex = index;
      return;
    }
    const truncated = limitLine(fullLine);
    const decorated = decoratorsOf(truncated);
    const text = truncated.slice(decorated.messageStart);
    const tags = decorated.decorators.find(({ kind }) => kind === 'tags')?.text;
    const message = messageOf(text, tags);
    const shownText = message.isAnnouncement ? t('{0} (start)', text.trimEnd()) : text;
    lines.push({ index, endIndex: index, stamp, decorated, message, text: shownText });
  });
  return lines;
}

/**
 * Adds the exact start and the CPU times to the summary line of each pause, which is logged at its end. They
 * come from other lines with the same GC id.
 */
function linkSummaries(lines: readonly SectionLine[]): void {
  const announcedStarts = new Map<string, Stamp>();
  const summariesById = new Map<number, SectionLine>();
  let operation: string | undefined;
  for (const line of lines) {
    const { gcEvent, key, isAnnouncement, cpu } = line.message;
    // JDK 9 to 12 name the VM operation on a line before the one with the safepoint's duration.
    if (gcEvent.kind === 'other' && gcEvent.name.startsWith(ENTERING))
      operation = gcEvent.name.slice(ENTERING.length);
    if (gcEvent.kind === 'stop' && gcEvent.cause === undefined) {
      line.operation = operation;
      operation = undefined;
    }
    if (isAnnouncement) announcedStarts.set(key, line.stamp);
    if (gcEvent.kind === 'pause') {
      const start = announcedStarts.get(key);
      const computed = eventSpan(gcEvent, line.stamp)?.start;
      if (start !== undefined && computed !== undefined && Math.abs(start - computed) <= START_TOLERANCE_MS) {
        line.start = start;
      }
      if (gcEvent.gcId !== undefined) summariesById.set(gcEvent.gcId, line);
    }
    const summary = cpu && gcEvent.gcId !== undefined ? summariesById.get(gcEvent.gcId) : undefined;
    if (cpu && summary) {
      summary.cpu = cpu;
      summariesById.delete(gcEvent.gcId as number);
    } else if (cpu) {
      // In a shared file, the summary may be many lines above.
      line.cpu = cpu;
    }
  }
}

function eventOnLine({ message, decorated, cpu, operation }: SectionLine): GcEvent {
  const uptimeMs = uptimeOf(decorated);
  let { gcEvent } = message;
  if (operation !== undefined) gcEvent = { ...gcEvent, cause: operation };
  if (uptimeMs !== undefined) gcEvent = { ...gcEvent, uptimeS: uptimeMs / 1000 };
  return cpu ? { ...gcEvent, cpu } : gcEvent;
}

/** Returns the JVM's uptime in milliseconds, if a decorator gives it. */
export function uptimeOf({ decorators }: DecoratedLine): Stamp | undefined {
  for (const { kind, text } of decorators) {
    if (kind === 'uptime') return stampOf(Math.round(parseDecimal(text.slice(0, -1)) * 1e6) / 1e3);
    if (kind === 'uptimeMillis') return stampOf(Number(text.slice(0, -2)));
  }
  return undefined;
}

/** Returns the level of a line that is not a GC event. The JVM's warnings and errors are never details. */
function levelOf({ decorated, message }: SectionLine): Partial<LogRecord> {
  const level = decorated.decorators.find(({ kind }) => kind === 'level')?.text.trim();
  if (level === 'error') return { level: 'ERROR', detail: false };
  if (level === 'warning' || !message.gcEvent.isDetail) return { level: 'WARN', detail: false };
  return { level: 'DEBUG' };
}
