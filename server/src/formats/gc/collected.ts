import type { Anchor, Dialect } from '../../log/format.ts';
import { stamp } from '../../log/instant.ts';
import { type LineMapping, mappedDialect } from '../mappedDialect.ts';
import type { Collector } from '../layouts/collector.ts';
import { learnCollector } from '../layouts/learnCollector.ts';
import { jsonStart } from '../layouts/ownStart.ts';
import { FOREIGN } from './evidence.ts';
import { prefixBefore } from './legacy/prefix.ts';

/** Columns in which a GC line behind a collector's prefix begins. */
const REACH = 400;

/** What only GC lines have: tags of the unified log or the number of a collection, behind all decorators. */
const UNIFIED =
  /(?:\[[^\][]{1,100}\]){0,20}(?:\[(?:gc|safepoint)(?:,[a-z0-9_]{1,30})* *\](?= |$)|\[[^\][]{1,100}\](?= ?GC\(\d+\) ))/;
/** What events of the bracket language begin with. */
const LEGACY =
  /\[(?:Full GC|Inc GC|GC)(?![a-z])|(?:Total time for which application threads were stopped|Application time): /;

/** The column at which the JVM's own part of a GC line begins; undefined where nothing shows it. */
export function gcStart(line: string): number | undefined {
  const reach = line.slice(0, REACH);
  if (!/GC|\[gc|\[safepoint|stopped: |time: /.test(reach) || FOREIGN.test(reach)) return undefined;
  const unified = UNIFIED.exec(reach)?.index;
  const event = unified === undefined ? LEGACY.exec(reach)?.index : undefined;
  const start = unified ?? (event === undefined ? undefined : prefixBefore(reach, event).start);
  return start !== undefined && reach.slice(0, start).trim() === '' ? 0 : start;
}

/** Learns what a collector put around GC lines; undefined where they stand as the JVM wrote them. */
export function collectorOf(lines: readonly string[]): Collector | undefined {
  const starts = lines.map(gcStart).filter((start) => start !== undefined);
  if (starts.filter((start) => start > 0).length * 2 <= starts.length) return undefined;
  return learnCollector(lines, (line) => jsonStart(line) ?? gcStart(line));
}

/** Reads GC lines behind what a collector put around them. Its dates tell when a JVM started that prints uptimes only. */
export function collectedDialect(dialect: Dialect, collector: Collector): Dialect {
  const mapping: LineMapping = {
    ofLine: collector,
    ofBytes: (bytes, start, end) => encoder.encode(collector(textOf(bytes, start, end)).text),
  };
  const mapped = mappedDialect(dialect, mapping);
  if (dialect.face !== 'uptime') return mapped;
  return {
    ...mapped,
    anchorAt: (bytes, start, end): Anchor | undefined => {
      const { text, taken } = collector(textOf(bytes, start, end));
      if (taken === undefined) return undefined;
      const line = encoder.encode(text);
      const uptime = dialect.heads().stampAt(line, 0, line.length);
      if (!Number.isFinite(uptime)) return undefined;
      return {
        wall: stamp(taken),
        face: 'utc',
        resolution: 1,
        stamp: uptime,
        stands: 'before',
        isLate: true,
      };
    },
  };
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
const encoder = new TextEncoder();
const textOf = (bytes: Uint8Array, start: number, end: number): string =>
  decoder.decode(bytes.subarray(start, end));
