import { t } from '#translate';
import type { Dialect, TimeBase, FileHead } from '../../log/format.ts';
import { formatOffset, isOffset } from '../../log/zone.ts';
import { truncated } from '../../protocol/truncated.ts';
import { layoutText } from '../layoutNames.ts';
import { isRestart, LegacyClock, type LegacyTimeBase } from './legacy/clock.ts';
import { legacyDialect } from './legacy/dialect.ts';
import { LegacyHeaderFinder } from './legacy/headerFinder.ts';
import { mayContinue, type LineSyntax, syntaxOf } from './lineSyntax.ts';
import { StampReader } from './stamps.ts';
import { decoratorsOf, type DecoratorLayout, layoutOf } from './unified/decorators.ts';
import { unifiedDialect } from './unified/dialect.ts';

/** The result of examining a file's first lines: a reason, and a dialect if it is a GC log. */
export interface GcDetection {
  /** From 0 (not a GC log) to 1 (certain). */
  readonly confidence: number;
  readonly reason: string;
  readonly dialect?: Dialect;
  /** Set if only some of the lines are GC output. */
  readonly isPartialMatch?: true;
}

/** A dummy clock for the header finder, which is used here only to count open `[` brackets. */
const NO_CLOCK = new LegacyClock('none');

/** How many unrecognised lines in a row count as GC output while the `[` of a GC event is still open. */
const MAX_EVENT_LINES = 60;

/**
 * The share of lines that must be GC output. The lower share applies if there are at least three proofs:
 * lines that are unmistakably GC output by themselves.
 */
const MIN_SHARE = 0.5;
const MIN_SHARE_WITH_PROOFS = 0.3;
const MIN_PROOFS = 3;

/** Recognises a GC log and its format from the first lines. The file name is ignored. */
export function recognise(head: FileHead): GcDetection {
  const counts = countLines(head.lines);
  const { legacy, unified, foreign, gcLines, total } = counts;
  const proofs = Math.max(legacy, unified.length);
  if (proofs === 0) return { confidence: 0, reason: reasonForNoEvents(head, foreign) };
  const share = gcLines / total;
  if (share < MIN_SHARE && !(proofs >= MIN_PROOFS && share >= MIN_SHARE_WITH_PROOFS)) {
    const reason =
      foreign > 0
        ? t('only {0} of {1} lines are GC output, and {2} are from another log', gcLines, total, foreign)
        : t('only {0} of {1} lines are GC output', gcLines, total);
    return { confidence: 0, reason, isPartialMatch: true };
  }
  const baseConfidence = proofs >= MIN_PROOFS ? 0.4 : 0.3;
  const confidence = Math.min(1, baseConfidence + 0.6 * share);
  const dialect = unified.length > legacy ? unifiedDialectFor(unified) : legacyDialectFor(head.lines);
  return {
    confidence,
    reason: t('{0} of {1} lines are GC output: {2}', gcLines, total, layoutText(dialect.name)),
    dialect,
  };
}

interface LineCounts {
  legacy: number;
  /** The unified lines themselves, which are examined again later. */
  readonly unified: string[];
  foreign: number;
  /** Lines that prove a GC log or follow one that does. */
  gcLines: number;
  /** Lines that are not blank. */
  total: number;
}

function countLines(lines: readonly string[]): LineCounts {
  const counts: LineCounts = { legacy: 0, unified: [], foreign: 0, gcLines: 0, total: 0 };
  let syntax: LineSyntax = 'none';
  let finder = new LegacyHeaderFinder(NO_CLOCK);
  let linesSinceProof = 0;
  for (const line of lines) {
    if (line.trim() === '') continue;
    counts.total++;
    const evidence = syntaxOf(line);
    linesSinceProof = evidence === 'none' ? linesSinceProof + 1 : 0;
    const isInBracket = finder.depth > 0 && linesSinceProof <= MAX_EVENT_LINES;
    if (evidence === 'legacy' || isInBracket) {
      const bytes = Buffer.from(line);
      finder.startsRecord(bytes, 0, bytes.length);
    }
    if (evidence !== 'none') {
      syntax = evidence;
      if (evidence === 'unified') counts.unified.push(line);
      else counts[evidence]++;
    } else if (!isInBracket && !mayContinue(syntax, line)) {
      syntax = 'none';
    }
    if (evidence === 'foreign') finder = new LegacyHeaderFinder(NO_CLOCK);
    if (syntax === 'legacy' || syntax === 'unified') counts.gcLines++;
  }
  return counts;
}

function reasonForNoEvents({ lines }: FileHead, foreign: number): string {
  const first = lines.find((line) => line.trim() !== '');
  if (first === undefined) return t('no GC events found, the file is empty');
  if (foreign > 0) return t('no GC events found, this looks like a Java server log');
  const shown = truncated(first, 60);
  return t('no GC events found, the first line is "{0}"', shown);
}

/** The banner of Java 8 or earlier on macOS. Its UTC offsets can have the wrong sign, so they are ignored. */
const MAC_BANNER = / for bsd-\w+ JRE \(1\.[678]\./;

function legacyDialectFor(lines: readonly string[]): Dialect {
  const ignoresOffset = lines.slice(0, 3).some((line) => MAC_BANNER.test(line));
  const reader = new StampReader();
  let dateCount = 0;
  let uptimeCount = 0;
  let offset = NaN;
  let startedAt = NaN;
  let uptime = -Infinity;
  let restarted = false;
  for (const line of lines) {
    const bytes = Buffer.from(line);
    if (!reader.readPrefix(bytes, 0, bytes.length)) continue;
    if (!Number.isNaN(reader.date)) {
      dateCount++;
      if (Number.isNaN(offset) && !ignoresOffset) offset = reader.offsetMinutes;
      if (Number.isNaN(startedAt) && !restarted)
        startedAt = (ignoresOffset ? reader.localDate : reader.date) - reader.uptime;
    }
    if (Number.isNaN(reader.uptime)) continue;
    uptimeCount++;
    // After a restart, it is unknown which run the lines before the first date belong to.
    if (isRestart(uptime, reader.uptime)) restarted = true;
    uptime = reader.uptime;
  }
  const timeBase = legacyTimeBase(lines, dateCount, uptimeCount, offset);
  const writtenOffset = isOffset(offset) ? formatOffset(offset) : undefined;
  return legacyDialect({
    name: `JDK 8 or earlier, ${TIME_BASE_NAMES[timeBase]}${writtenOffset === undefined ? '' : ` ${writtenOffset}`}`,
    timeBase,
    ...(writtenOffset !== undefined && { writtenOffset }),
    startedAt,
  });
}

const TIME_BASE_NAMES: Record<LegacyTimeBase, string> = {
  utc: 'timestamps with UTC offset',
  local: 'timestamps without a time zone',
  uptime: 'uptime only',
  none: 'no timestamps',
};

/** Chooses the timestamp type. Before the first event, only the flags in the banner show it. */
function legacyTimeBase(
  lines: readonly string[],
  dateCount: number,
  uptimeCount: number,
  offset: number,
): LegacyTimeBase {
  if (dateCount > 0) return Number.isNaN(offset) ? 'local' : 'utc';
  if (uptimeCount > 0) return 'uptime';
  const flags = lines.find((line) => line.startsWith('CommandLine flags:')) ?? '';
  if (flags.includes('-XX:+PrintGCDateStamps')) return 'utc';
  return flags.includes('-XX:+PrintGCTimeStamps') ? 'uptime' : 'none';
}

const TIME_BASES: Record<NonNullable<DecoratorLayout['timestamp']>['form'], TimeBase> = {
  date: 'utc',
  epochMillis: 'utc',
  uptime: 'uptime',
  uptimeMillis: 'uptime',
  nanos: 'uptime',
};

/** How many evenly spaced lines are sampled to learn the decorators. */
const LAYOUT_SAMPLES = 40;

/** Creates the unified dialect. `lines` are those that prove the unified format by themselves. */
function unifiedDialectFor(lines: readonly string[]): Dialect {
  const layouts = new Map<string, { layout: DecoratorLayout; lines: string[] }>();
  const step = Math.ceil(lines.length / LAYOUT_SAMPLES);
  for (const line of lines.filter((_, index) => index % step === 0)) {
    const layout = layoutOf(decoratorsOf(line));
    const group = layouts.get(layout.description);
    if (group) group.lines.push(line);
    else layouts.set(layout.description, { layout, lines: [line] });
  }
  const [commonest] = [...layouts.values()].sort((a, b) => b.lines.length - a.lines.length);
  const layout = commonest?.layout ?? { timestamp: undefined, description: '' };
  const timeBase = layout.timestamp ? TIME_BASES[layout.timestamp.form] : 'none';
  const writtenOffset = offsetIn(commonest?.lines[0] ?? '');
  return unifiedDialect({
    isDetailed: lines.some((line) => /\[gc,(?:init|heap|metaspace)/.test(line)),
    name: `JDK 9 and later, ${layout.description === '' ? 'no decorators' : layout.description}`,
    timeBase,
    ...(writtenOffset !== undefined && { writtenOffset }),
    layout,
  });
}

/** Returns the UTC offset of the first date among the decorators of `line`. `time` comes before `utctime`. */
function offsetIn(line: string): string | undefined {
  const date = decoratorsOf(line).decorators.find(({ kind }) => kind === 'date')?.text;
  if (date === undefined) return undefined;
  const reader = new StampReader();
  const bytes = new TextEncoder().encode(date);
  return reader.readDate(bytes, 0, bytes.length) && isOffset(reader.offsetMinutes)
    ? formatOffset(reader.offsetMinutes)
    : undefined;
}
