import { t } from '#translate';
import type { GcEvent, CpuTimes } from '../gcEvent.ts';
import { DECIMAL, parseDecimal, lastHeapChange, secondsToMs, SIZE } from '../quantities.ts';
import { type Bracket, bracketsOf, textWithoutNested } from './brackets.ts';
import { closingDuration, pauseOf } from './pauses.ts';
import { type EventPrefix, prefixBefore } from './prefix.ts';

/** One event in the legacy format, with its position in the text. */
export interface LegacyEvent {
  readonly gcEvent: GcEvent;
  readonly prefix: EventPrefix;
  /** The offset of its opening bracket, or of its first word. */
  readonly start: number;
  /** The offset after its closing bracket. */
  readonly end: number;
  /** The offset after the last bracket that adds detail to it: `[Times: …]`, `[Parallel Time: …]`. */
  readonly detailsEnd: number;
}

type MutableEvent = { -readonly [Key in keyof LegacyEvent]: LegacyEvent[Key] };

export const TIMES = new RegExp(
  String.raw`^Times: user=(${DECIMAL}) sys=(${DECIMAL}),? real=(${DECIMAL}) secs`,
);
/** Matches the start or end of a concurrent phase of CMS or G1. */
export const CONCURRENT =
  /^(?<name>CMS-concurrent-[a-z-]+?|GC concurrent-[a-z-]+?)(?:-end)?(?<start>-start)?(?=$|[:,\s])/;
/**
 * Matches an event of Shenandoah's backport to JDK 8. It prints milliseconds, and its timestamp marks the
 * end.
 */
const SHENANDOAH = new RegExp(
  String.raw`^(?<name>(?:Pause|Concurrent) [A-Za-z -]{1,60}?)(?:\s{0,9}\((?<kind>[^()]{0,100})\))?(?:\s{1,9}${SIZE}->${SIZE}\(${SIZE}\))?, (?:(?<ms>${DECIMAL}) ms|start)$`,
);
/** Matches the line that reports how long a safepoint stopped all threads. */
export const STOPPED = new RegExp(
  String.raw`Total time for which application threads were stopped: (?<stop>${DECIMAL}) seconds(?:, Stopping threads took: (?<reach>${DECIMAL}) seconds)?`,
  'g',
);

/** Returns the events in `text`, ordered by their start. The text holds the lines of one or a few records. */
export function eventsIn(text: string): LegacyEvent[] {
  const events: MutableEvent[] = [];
  collectEvents(text, bracketsOf(text), events, true);
  for (const match of text.matchAll(STOPPED)) events.push(stopOf(text, match));
  return events.sort((a, b) => a.start - b.start);
}

/**
 * Adds the events among `brackets`. At the outermost level, any non-event bracket adds detail to the event
 * before it. Inside another event only CPU times do, because the rest belongs to the enclosing event.
 */
function collectEvents(
  text: string,
  brackets: readonly Bracket[],
  events: MutableEvent[],
  outermost: boolean,
): void {
  let latest: MutableEvent | undefined;
  for (const bracket of brackets) {
    const bracketText = textWithoutNested(text, bracket);
    const gcEvent = pauseOf(text, bracket) ?? concurrentOf(bracketText) ?? shenandoahOf(bracketText);
    if (gcEvent) {
      latest = eventAt(text, gcEvent, bracket);
      events.push(latest);
    } else if (latest && (outermost || cpuOf(bracketText))) {
      latest.gcEvent = withDetail(latest.gcEvent, bracketText);
      latest.detailsEnd = bracket.close + 1;
    }
    collectEvents(text, bracket.inner, events, false);
  }
}

function eventAt(text: string, gcEvent: GcEvent, { open: start, close }: Bracket): MutableEvent {
  const prefix = prefixBefore(text, start);
  const { uptime, gcId } = prefix;
  const prefixFields = {
    ...(!Number.isNaN(uptime) && { uptimeS: uptime / 1000 }),
    ...(gcId !== undefined && { gcId }),
  };
  return { gcEvent: { ...gcEvent, ...prefixFields }, prefix, start, end: close + 1, detailsEnd: close + 1 };
}

/** Adds the contents of a later bracket to an event: the CPU times, or G1's total heap sizes. */
function withDetail(gcEvent: GcEvent, bracketText: string): GcEvent {
  const cpu = cpuOf(bracketText);
  if (cpu) return { ...gcEvent, cpu };
  const sizes = bracketText.indexOf('Heap:');
  const heap = sizes >= 0 ? lastHeapChange(bracketText.slice(sizes)) : undefined;
  return heap && gcEvent.kind === 'pause' ? { ...gcEvent, heap } : gcEvent;
}

/** Parses `Times: user=0.14 sys=0.06, real=0.21 secs`. Undefined for any other text. */
export function cpuOf(bracketText: string): CpuTimes | undefined {
  const match = TIMES.exec(bracketText);
  if (!match) return undefined;
  const [, user = '', sys = '', real = ''] = match;
  return { userS: parseDecimal(user), sysS: parseDecimal(sys), realS: parseDecimal(real) };
}

/**
 * Parses `CMS-concurrent-mark: 0.042/0.044 secs` (CPU time, wall time) or `GC concurrent-mark-end, 0.01 sec`.
 */
function concurrentOf(bracketText: string): GcEvent | undefined {
  const groups = CONCURRENT.exec(bracketText)?.groups;
  const name = groups?.['name'];
  if (name === undefined) return undefined;
  const durationMs = groups?.['start'] === undefined ? closingDuration(bracketText) : undefined;
  return {
    kind: durationMs === undefined ? 'other' : 'concurrent',
    name,
    title: name,
    remarks: [],
    isFull: false,
    ...(durationMs !== undefined && { durationMs }),
    generations: [],
    timestampMarks: 'end',
    isDetail: durationMs === undefined,
  };
}

function shenandoahOf(bracketText: string): GcEvent | undefined {
  const groups = SHENANDOAH.exec(bracketText)?.groups;
  const name = groups?.['name'];
  if (name === undefined) return undefined;
  const { ms, kind } = groups ?? {};
  const heap = lastHeapChange(bracketText);
  const phaseKind = name.startsWith('Pause') ? 'pause' : 'concurrent';
  return {
    kind: ms === undefined ? 'other' : phaseKind,
    name,
    title: name,
    remarks: kind === undefined ? [] : [kind],
    isFull: name === 'Pause Full',
    ...(ms !== undefined && { durationMs: parseDecimal(ms) }),
    ...(heap && { heap }),
    generations: [],
    timestampMarks: 'end',
    isDetail: ms === undefined,
  };
}

/** Creates the event for a safepoint, from a match of {@link STOPPED}. */
function stopOf(text: string, match: RegExpMatchArray): MutableEvent {
  const { stop = '', reach } = match.groups ?? {};
  const start = match.index ?? 0;
  const prefix = prefixBefore(text, start);
  const end = start + match[0].length;
  const gcEvent: GcEvent = {
    kind: 'stop',
    name: 'Stop',
    title: t('All threads stopped'),
    remarks: [],
    isFull: false,
    durationMs: secondsToMs(stop),
    ...(reach !== undefined && { timeToSafepointMs: secondsToMs(reach) }),
    generations: [],
    ...(!Number.isNaN(prefix.uptime) && { uptimeS: prefix.uptime / 1000 }),
    timestampMarks: 'end',
    isDetail: false,
  };
  return { gcEvent, prefix, start, end, detailsEnd: end };
}
