import type { Anchor, Dialect } from '../../log/format.ts';
import { stamp } from '../../log/instant.ts';
import type { LogCollector } from '../layouts/collector.ts';
import { learnCollector } from '../layouts/learnCollector.ts';
import { jsonStart } from '../layouts/loggerTextStart.ts';
import { type LineMapping, mappedDialect } from '../mappedDialect.ts';
import { prefixBefore } from './legacy/prefix.ts';
import { FOREIGN_LINE } from './lineSyntax.ts';

// "Collector" in this file means a log collector, such as Docker or syslog, and not a garbage collector.

/** The maximum length of a log collector's prefix before a GC line. */
const MAX_PREFIX_LENGTH = 400;

/** Matches the decorators of a unified GC line, which end with its tags or precede its GC id. */
const UNIFIED =
  /(?:\[[^\][]{1,100}\]){0,20}(?:\[(?:gc|safepoint)(?:,[a-z0-9_]{1,30})* *\](?= |$)|\[[^\][]{1,100}\](?= ?GC\(\d+\) ))/;
/** Matches the start of an event in the legacy format. */
const LEGACY =
  /\[(?:Full GC|Inc GC|GC)(?![a-z])|(?:Total time for which application threads were stopped|Application time): /;

/**
 * Returns the column at which the JVM's own part of a GC line starts, or undefined if it is not recognisable.
 */
export function gcTextStart(line: string): number | undefined {
  const beginning = line.slice(0, MAX_PREFIX_LENGTH);
  if (!/GC|\[gc|\[safepoint|stopped: |time: /.test(beginning) || FOREIGN_LINE.test(beginning))
    return undefined;
  const unified = UNIFIED.exec(beginning)?.index;
  const event = unified === undefined ? LEGACY.exec(beginning)?.index : undefined;
  const start = unified ?? (event === undefined ? undefined : prefixBefore(beginning, event).start);
  return start !== undefined && beginning.slice(0, start).trim() === '' ? 0 : start;
}

/** Learns what a log collector wrapped around GC lines. Undefined if the lines are as the JVM wrote them. */
export function learnLogCollector(lines: readonly string[]): LogCollector | undefined {
  const starts = lines.map(gcTextStart).filter((start) => start !== undefined);
  if (starts.filter((start) => start > 0).length * 2 <= starts.length) return undefined;
  return learnCollector(lines, (line) => jsonStart(line) ?? gcTextStart(line));
}

/**
 * Reads GC lines that a log collector wrapped. If the JVM prints only uptimes, the collector's dates give its
 * start time.
 */
export function withLogCollector(dialect: Dialect, collector: LogCollector): Dialect {
  const mapping: LineMapping = {
    mapLine: collector,
    mapBytes: (bytes, start, end) => encoder.encode(collector(textOf(bytes, start, end)).text),
  };
  const mapped = mappedDialect(dialect, mapping);
  if (dialect.timeBase !== 'uptime') return mapped;
  return {
    ...mapped,
    anchorAt: (bytes, start, end): Anchor | undefined => {
      const { text, collectedAt } = collector(textOf(bytes, start, end));
      if (collectedAt === undefined) return undefined;
      const line = encoder.encode(text);
      const uptime = dialect.headerFinder().stampAt(line, 0, line.length);
      if (!Number.isFinite(uptime)) return undefined;
      return {
        wall: stamp(collectedAt),
        timeBase: 'utc',
        resolution: 1,
        stamp: uptime,
        position: 'before',
        isLate: true,
      };
    },
  };
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
const encoder = new TextEncoder();
const textOf = (bytes: Uint8Array, start: number, end: number): string =>
  decoder.decode(bytes.subarray(start, end));
