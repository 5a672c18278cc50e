import type { DetailPattern } from './detailPattern.ts';

/** Lines written at JVM startup and at log rotation. */
export const STARTUP_DETAILS: readonly DetailPattern[] = [
  [/^Using Serial/, 'Serial collector', 'Collects with one thread in stop-the-world pauses.'],
  [
    /^Using Parallel/,
    'Parallel collector',
    'Collects with several threads in stop-the-world pauses. A full GC of a large heap takes seconds.',
  ],
  [/^Using G1/, 'G1 collector', 'Collects in short pauses and marks concurrently.'],
  [/^Using Concurrent Mark Sweep/, 'CMS collector', 'Removed in JDK 14.'],
  [
    /^Using Shenandoah/,
    'Shenandoah collector',
    'Collects concurrently, with up to four short pauses per cycle.',
  ],
  [
    /^Using The Z|^Initializing The Z/,
    'Z collector (ZGC)',
    'Collects concurrently. Since JDK 16, pauses are typically under 1 ms.',
  ],
  [
    /^Using \d+ (?:of \d+ )?[Ww]orkers|^Using \d+ workers of \d+|using \d+ out of \d+ workers/,
    'Number of GC worker threads',
    '',
  ],
  [/^Version: /, 'JVM version', ''],
  [/^CPUs: /, 'CPUs available to the JVM', 'In a container, this reflects the CPU limit.'],
  [/^Memory: /, 'Host memory, or the container’s memory limit', ''],
  [/^Large Page Support|^NUMA (?:Support|Nodes)|^Transparent/, 'Large page and NUMA settings', ''],
  [
    /^Compressed (?:Oops|Class)|^CardTable|^CDS |^Narrow klass/,
    'Compressed pointer, card table or CDS setting',
    '',
  ],
  [/^Heap Region Size/, 'Heap region size', 'Objects of at least half this size are humongous.'],
  [
    /^Heap (?:Min|Initial|Max) Capacity|^(?:Initial|Minimum|Maximum) heap/i,
    'Heap size',
    'Set with -Xms and -Xmx.',
  ],
  [/^Pre-touch|^AlwaysPreTouch/, 'Whether heap pages are touched in advance (-XX:+AlwaysPreTouch)', ''],
  [
    /^(?:Parallel|Concurrent|Concurrent Refinement|GC|Runtime) Workers|^Alignments/,
    'GC thread or alignment setting',
    '',
  ],
  [/^Periodic GC/, 'Whether an idle JVM runs periodic GCs', ''],
  [/^Heuristics/, 'GC heuristics', ''],
  [/^(?:OpenJDK|Java HotSpot)/, 'JVM name and version', ''],
  [/^CommandLine flags:/, 'JVM flags, including those the JVM chose for this host', ''],
  [
    /GC log file (?:created|has reached)|GC log rotation request/,
    'GC log rotation',
    'The timestamp is local time in whole seconds, with no time zone.',
  ],
  [/^-Xloggc is deprecated/, 'Deprecated flag: the JVM uses unified logging (-Xlog) instead', ''],
];
