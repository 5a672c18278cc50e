/** Memory use before and after a GC, in KiB. May be fractional. */
export interface HeapChange {
  readonly beforeKb: number;
  readonly afterKb: number;
  /** The committed size after the GC, if the line gives it. */
  readonly capacityKb?: number;
}

/** The effect of a GC on one generation: `[DefNew: 144922K->4957K(157376K), 0.0059715 secs]`. */
export interface Generation extends HeapChange {
  readonly name: string;
  /** The time spent on this generation. It is always part of the pause's duration. */
  readonly durationMs?: number;
}

/**
 * CPU times in seconds, accurate to 10 ms: `[Times: user=0.14 sys=0.06, real=0.21 secs]` or
 * `User=0.14s Sys=0.06s Real=0.21s`.
 */
export interface CpuTimes {
  readonly userS: number;
  readonly sysS: number;
  readonly realS: number;
}

/**
 * - `pause`: a stop-the-world GC.
 * - `concurrent`: GC work while the application ran.
 * - `stop`: a safepoint, for any reason.
 * - `other`: anything else.
 */
export type GcEventKind = 'pause' | 'concurrent' | 'stop' | 'other';

/** One event of a GC log, in the legacy or the unified format. */
export interface GcEvent {
  readonly kind: GcEventKind;
  /** The name in the log: `DefNew`, `Full GC`, `Pause Young (Normal)`, `CMS-initial-mark`. */
  readonly name: string;
  /** The name to display: `Young GC`. */
  readonly title: string;
  /** The trigger, if the log gives it: `Allocation Failure`. */
  readonly cause?: string;
  /** Short phrases for failures and special conditions: `promotion failed`. */
  readonly remarks: readonly string[];
  /** Whether the log calls the event a full GC. */
  readonly isFull: boolean;
  /**
   * Whether both the young and the old generation were collected, whatever the name. Undefined if unknown.
   */
  readonly collectsWholeHeap?: boolean;
  /** Undefined for an instantaneous event and for a truncated one. */
  readonly durationMs?: number;
  /** True for the start of a pause without its end: a line of its own, or a bracket that is still open. */
  readonly beginsPause?: boolean;
  /** The time to safepoint: the part of a stop spent waiting for all threads to reach it. */
  readonly timeToSafepointMs?: number;
  readonly heap?: HeapChange;
  readonly generations: readonly Generation[];
  readonly cpu?: CpuTimes;
  /** The JVM's uptime in seconds, as printed in the timestamp. */
  readonly uptimeS?: number;
  readonly gcId?: number;
  /** Which end of the event its timestamp marks: the start for legacy pauses, the end for everything else. */
  readonly timestampMarks: 'start' | 'end';
  /** Whether the event only adds detail to a neighbouring one. */
  readonly isDetail: boolean;
}

/** The generations that hold old objects; permanent generation and metaspace do not count. */
export const OLD_GENERATION = /^(?:Tenured|Train|CMS|ASCMS|ParOldGen|PSOldGen)$/;

/** The generations that hold class data and no Java objects. */
export const CLASS_DATA = /^(?:CMS Perm|Perm|PSPermGen|Metaspace)$/;
