import { limitLine } from './limitLine.ts';

/**
 * The GC log format that a single line indicates. `foreign` is a line of another Java log, and `none` proves
 * nothing.
 */
export type LineSyntax = 'legacy' | 'unified' | 'foreign' | 'none';

/** The prefix of a legacy event. See legacy/prefix.ts. */
const PREFIX = String.raw`^ ?(?:\d{4}-\d\d-\d\dT[\d:]{8}[.,]\d{3}(?:[+-]\d\d:?\d\d|Z)?: {0,9})*(?:\d{1,10}[.,]\d{3,9}: {0,9})?(?:#\d{1,10}: {0,9})?`;
const SIZE = String.raw`\d{1,20}(?:[.,]\d{1,20})?[BKMG]`;

/**
 * Lines of ZooKeeper and similar Java logs, which may quote a GC log. They have a comma before the
 * milliseconds and no time zone.
 */
export const FOREIGN_LINE = /^\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d,\d{3}(?![+-]\d{4}|Z)|\[myid:/;

const LEGACY: readonly RegExp[] = [
  new RegExp(String.raw`${PREFIX}(?<=: {0,9})\[(?:Full GC|Inc GC|GC)(?![a-z])`),
  /^\[(?:Full GC|Inc GC|GC)(?:--)?[\s(].*(?:->|secs\]|\[PSYoungGen|\[ParNew|\[DefNew|pause)/,
  new RegExp(
    String.raw`${PREFIX}(?<=: {0,9})\[(?:Pause|Concurrent) [\w -]{1,60}(?:\([^)]{0,100}\))?(?: ${SIZE}->\S{1,60})?, (?:[\d.,]{1,40} ms|start)\]`,
  ),
  /\[Times: user=\d+[.,]\d+ sys=\d+[.,]\d+,? real=\d+[.,]\d+ secs\]/,
  new RegExp(
    String.raw`\[(?:PSYoungGen|ParNew|DefNew|Tenured|CMS|PSOldGen|ParOldGen)\b[^\[\]]*: ${SIZE}->${SIZE}\(${SIZE}\)`,
  ),
  /\[(?:CMS-concurrent-|GC concurrent-)[a-z-]+/,
  new RegExp(String.raw`${PREFIX}Total time for which application threads were stopped: \d+[.,]\d+ seconds`),
  new RegExp(String.raw`${PREFIX}Application time: \d+[.,]\d+ seconds`),
  /^- age +\d+: +\d+ bytes, +\d+ total/,
  /^ ?\{?Heap (?:before|after) (?:GC|gc) invocations=\d+/,
  /^(?:OpenJDK|Java HotSpot\(TM\)).* VM \([\d.]+-b\d+\) for \S+ JRE/,
  /^CommandLine flags: -XX:/,
  /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d GC log (?:file|rotation)/,
  /^ ?(?:PS\w+|Par\w+|par new generation|def new generation|garbage-first heap|Metaspace) +total \d+K, used \d+K\b/,
];

/** Words that HotSpot prints after `GC(5) `. The id alone is not proof. */
const MESSAGE_STARTS =
  '\\| *\\d+\\|0x|Pause |Concurrent |Garbage Collection |Minor Collection |Major Collection |Using \\d+ |Eden regions: |Survivor regions: |Old regions: |Archive regions: |Humongous regions: |Metaspace: |User=\\d|To-space exhausted|Phase \\d: |AdaptiveSize|PSYoungGen: |ParOldGen: |DefNew: |Tenured: |ParNew: |CMS: |[yYO]: |Heap (?:before|after) GC|Pre Evacuate |Evacuate |Post Evacuate |Old: |Load: |MMU: |Marking Phase|Cleaned string';
const TIME_DECORATOR = String.raw`^\[(?:\d{4}-\d\d-\d\dT[\d:]{8}[.,]\d{3}(?:[+-]\d{4}|Z)|\d+[.,]\d{3}s|\d+[mn]s)\]`;
const TIMED_LINE = new RegExp(TIME_DECORATOR);

const UNIFIED: readonly RegExp[] = [
  new RegExp(String.raw`^(?:\[[^\]]*\])* ?GC\(\d+\) +(?:${MESSAGE_STARTS})`),
  new RegExp(String.raw`^(?:\[[^\]]*\])*\[(?:gc|safepoint)(?:,[a-z0-9_]+)* *\](?: |$)`),
  /^(?:\[[^\]]*\])* ?Safepoint "\w+", Time since last: \d+ ns/,
  /^(?:\[[^\]]*\])* ?(?:Using (?:Serial|Parallel|G1|Shenandoah|The Z Garbage Collector|Concurrent Mark Sweep)|Heuristics ergonomically sets -XX:\S+)$/,
  new RegExp(
    String.raw`${TIME_DECORATOR}(?:\[[^\]]*\])* (?:(?:Entering|Leaving) safepoint region|Total time for which application threads were stopped: \d)`,
  ),
];

/** Each line that the patterns above match has one of these texts. */
const GC_WORD =
  /GC|gc|afepoint|[BKMG]->|\[(?:Pause|Concurrent|Times|CMS)|pplication t|- age|VM \(|-XX:|K, used|Using /;

/** Returns the format that a line proves by itself, or `none` if the line could appear in any file. */
export function syntaxOf(fullLine: string): LineSyntax {
  const line = limitLine(fullLine);
  if (FOREIGN_LINE.test(line)) return 'foreign';
  if (!GC_WORD.test(line)) return 'none';
  if (line.charCodeAt(0) === 0x5b && UNIFIED.some((pattern) => pattern.test(line))) return 'unified';
  if (LEGACY.some((pattern) => pattern.test(line))) return 'legacy';
  return UNIFIED.some((pattern) => pattern.test(line)) ? 'unified' : 'none';
}

const LEGACY_CONTINUATION =
  /^(?:\s|$|, \d|: \d|\}|\]|- age|Desired survivor|Heap$|[A-Z][\w. ]*:(?: |$)|-{10,}|\[|AdaptiveSize|No shared spaces|\/proc\/meminfo|\d+[.,]\d{3}: )/;

/** Whether `line`, which proves nothing by itself, may follow a line of the given format. */
export function mayContinue(syntax: LineSyntax, line: string): boolean {
  if (syntax === 'unified') return TIMED_LINE.test(line) || /^(?:\s|$|GC\(\d+\))/.test(line);
  return syntax === 'legacy' && LEGACY_CONTINUATION.test(line);
}
