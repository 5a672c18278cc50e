import type { DetailPattern } from './detailPattern.ts';

/** Lines about the collector's decisions and failures. */
export const POLICY_DETAILS: readonly DetailPattern[] = [
  [
    /^To-space exhausted/,
    'G1 ran out of free regions',
    'Some live objects could not be evacuated. Expect a long pause, and possibly a full GC.',
  ],
  [/^Out Of Memory/, 'A thread failed to allocate memory', ''],
  [
    /^Failed to allocate/,
    'Shenandoah allocation failure',
    'Shenandoah cancels the concurrent cycle and completes it in a pause.',
  ],
  [
    /^Cancelling (?:concurrent )?GC/,
    'Concurrent cycle cancelled',
    'After an allocation failure, a degenerated or full GC follows.',
  ],
  [/^Concurrent .{0,60}(?:[Aa]bort|cancelled)/, 'Concurrent cycle aborted', ''],
  [/^Trigger: /, 'Why Shenandoah started a cycle', ''],
  [/^Pacer for |^Adaptive CSet/, 'Shenandoah allocation pacing or collection set selection', ''],
  [/^G1Ergonomics/, 'G1 ergonomics decision', ''],
  [
    /^(?:PS)?AdaptiveSize|^avg_|^(?:minor|major) pause|^Minor_pause|^(?:Adjusting|Scaled) |^GC time would exceed/,
    'Adaptive sizing of the generations (Parallel GC)',
    '',
  ],
  [/^GC locker|^GCLocker/, 'A thread in a JNI critical section delayed the GC', ''],
  [/^Load: /, 'Host load average over 1, 5 and 15 minutes', ''],
  [/^MMU: /, 'Minimum mutator utilization: lowest share of time the application ran, per window', ''],
  [
    /^(?:Mark|Relocation|NMethods|Forwarding Usage|Age Table|Mark Stack Usage): /,
    'Statistics for this ZGC cycle',
    '',
  ],
  [/^TLAB|^ThreadLocalAllocBuffer/, 'Thread-local allocation buffers (TLABs)', ''],
  [
    /^(?:Encountered|Discovered|Dropped|Enqueued|Processing) [Rr]eference|^Skipped phase/,
    'Reference processing',
    '',
  ],
  [
    /^(?:Statistics for BinaryTreeDictionary|Total Free Space|Max Chunk Size|Number of Blocks|Av\. +Block|Tree +Height)/,
    'Free space in the CMS old generation',
    'A small maximum chunk size indicates fragmentation, which can cause promotion failures.',
  ],
  [/^(?:Before|After) GC(?: RS summary)?:/, 'Statistics before or after the GC', ''],
  [
    /^GC STATISTICS|^All times are wall-clock/,
    'Totals since the JVM started',
    'These lines are a summary, not GC events.',
  ],
  [/^icms_dc/, 'Duty cycle of incremental CMS, in percent', ''],
];
