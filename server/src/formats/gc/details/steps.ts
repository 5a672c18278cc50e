import type { DetailPattern } from './detailPattern.ts';

const WORKER_STATISTICS_NOTE =
  'Min, Avg, Max, Diff and Sum are across the GC workers. A large Diff means the work was uneven.';

/**
 * The steps of a collection (`g1GCPhaseTimes.cpp`, `psParallelCompact.cpp`, `genMarkSweep.cpp`, CMS of JDK
 * 8).
 */
export const STEP_DETAILS: readonly DetailPattern[] = [
  [/^Phase 1: |^Marking Phase/, 'Full GC phase 1: mark live objects', ''],
  [/^Phase 2: |^Summary Phase/, 'Full GC phase 2: compute new object addresses', ''],
  [/^Phase 3: |^Adjust (?:Roots|Pointers)/i, 'Full GC phase 3: adjust pointers', ''],
  [/^Phase 4: |^Compaction Phase|^Move (?:Objects|and compact)/i, 'Full GC phase 4: compact the heap', ''],
  [/^Post[- ]Compact/i, 'Full GC: cleanup after compaction', ''],
  [
    /^Pre Evacuate Collection Set|^Choose CSet/,
    'G1 prepares the collection set (the regions to evacuate)',
    '',
  ],
  [/^Merge Heap Roots/, 'G1 merges the remembered sets of the collection set', ''],
  [
    /^Evacuate Collection Set|^Evacuate Optional/,
    'G1 copies live objects out of the collection set',
    'Usually the largest part of the pause.',
  ],
  [/^Post Evacuate (?:Collection Set|Cleanup)/, 'G1 cleans up after evacuation', ''],
  [/^Parallel Time:/, 'Parallel part of the pause', WORKER_STATISTICS_NOTE],
  [
    /^GC Worker (?:Start|End|Total|Other)/,
    'Start time, end time or duration of the GC workers',
    WORKER_STATISTICS_NOTE,
  ],
  [/^Ext Root Scanning/, 'GC workers scan roots, such as thread stacks', WORKER_STATISTICS_NOTE],
  [/^SATB Filtering/, 'GC workers filter the SATB buffers of concurrent marking', WORKER_STATISTICS_NOTE],
  [
    /^(?:Update RS|Scan RS|Scan HCC|Processed Buffers|Merge RS|Logged Cards|Scan Heap Roots)/,
    'GC workers process remembered sets (references from other regions)',
    WORKER_STATISTICS_NOTE,
  ],
  [/^Code Root/, 'GC workers process references in compiled code', WORKER_STATISTICS_NOTE],
  [/^Object Copy/, 'GC workers copy live objects', 'The time grows with the amount of surviving data.'],
  [
    /^Termination Attempts/,
    'Number of times GC workers ran out of work and tried to terminate',
    WORKER_STATISTICS_NOTE,
  ],
  [/^Termination/, 'Idle GC workers wait for the others to finish', WORKER_STATISTICS_NOTE],
  [/^(?:Clear CT|Clear Card Table)/, 'G1 clears the card table', ''],
  [
    /^(?:Ref Proc|Reference Processing)/,
    'Processing of soft, weak, final and phantom references',
    'Many finalizers or reference-based caches make this slow.',
  ],
  [/^Ref Enq/, 'Cleared references are added to their reference queues', ''],
  [/^Redirty Cards/, 'G1 marks cards as dirty again (card table)', ''],
  [/^Humongous (?:Register|Reclaim)/, 'G1 checks or reclaims humongous objects', ''],
  [/^Free CSet/, 'G1 frees the evacuated regions', ''],
  [
    /^(?:Evacuation Failure|Recalculate Used|Remove Self Forwards|Restore RemSet)/,
    'G1 recovers from an evacuation failure',
    'G1 could not copy all live objects. A full GC may follow.',
  ],
  [/^Root Region Scan Waiting/, 'The pause waited for the concurrent root region scan', ''],
  [
    /^(?:Queue Fixup|Mark Stack Scanning|GC Worker(?: Times)? \(ms\)|Evacuation )/,
    'GC phase with one value per worker',
    WORKER_STATISTICS_NOTE,
  ],
  [/^(?:Avg|Min|Max): /, 'Statistics across the GC workers', WORKER_STATISTICS_NOTE],
  [
    /^(?:SATB Drain|Parallel Other|Expand Heap After|Verify|Preserve CM|Young Free|Non-Young Free|Queue$|Table$|Last Exec|Inspected|Skipped|Hashed|Known|New|Deduplicated|Young:|Old:|Total Exec)/,
    'G1 subphase or counter',
    '',
  ],
  [/^CMS: abort preclean/, 'CMS stopped waiting for a young GC', 'The remark pause follows.'],
  [/^, \d+[.,]\d+ (?:secs?|ms)\]/, 'End of a GC event that started on an earlier line', ''],
  [/^: ?\d+K->/, 'Continuation of a GC event that started on an earlier line', ''],
  [/^\d+: +\d+ +\d+ {2}/, 'Class histogram row: rank, instances, bytes, class name', ''],
  [/^Other: /, 'Remaining time of the pause', ''],
  [
    /^YG occupancy/,
    'Young generation at the start of remark: used (capacity)',
    'A full young generation makes remark slow. -XX:+CMSScavengeBeforeRemark runs a young GC first.',
  ],
  [/^Rescan /, 'CMS rescans objects changed during concurrent marking', ''],
  [/^grey object rescan|^root rescan/, 'Subphase of the CMS rescan', ''],
  [/^weak refs processing/, 'CMS processes soft, weak, final and phantom references', ''],
  [/^class unloading|^Unloading$|^Unloading,/, 'Unloading of unused classes', ''],
  [/^scrub (?:symbol|string) table|^scrub symbol & string/, 'Cleanup of the symbol and string tables', ''],
  [/^1 CMS-(?:initial-mark|remark)/, 'Old generation: used (capacity)', ''],
  [
    /^(?:Soft|Weak|Final|Phantom)Reference,|^JNI Weak Reference/,
    'Number of references of this type, and their processing time',
    '',
  ],
  [/^(?:Finalize Marking|GC ref-proc)/, 'Subphase of the remark pause', ''],
  [/^CMS-concurrent-|^GC concurrent-/, 'Start of a concurrent phase', 'The application keeps running.'],
  [/^Concurrent /, 'Start or end of a concurrent phase', 'The application keeps running.'],
  [
    /^(?:Garbage|Minor|Major) Collection \(/,
    'Start of a ZGC cycle',
    'The application keeps running, apart from a few short pauses.',
  ],
  [/^(?:Young|Old) Generation$/, 'ZGC starts collecting this generation', ''],
  [
    /^Entering safepoint region/,
    'Start of a safepoint: all application threads stop',
    'The following lines give the duration.',
  ],
  [/^Leaving safepoint region/, 'End of the safepoint: application threads resume', ''],
  [/^Application time/, 'Time the application ran between two safepoints', ''],
  [/^Heap Dump/, 'Heap dump, written in a stop-the-world pause', ''],
  [/^Class Histogram/, 'Class histogram, taken in a stop-the-world pause', ''],
];
