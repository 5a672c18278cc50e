import type { LineLocation } from './lineLocation.ts';

/** A change that an operator made, according to notes or logs. */
export interface Change extends LineLocation {
  instant: number;
  /** The change as text: `systemctl restart zookeeper on node-41`. */
  words: string;
  /** A short name that says what was done: `systemctl restart irqbalance`. */
  title?: string;
  /** `words` split into the command and the host, if it names a host. */
  command?: { text: string; host: string };
  /** The heading above it in the notes. */
  heading?: string;
  /** The difference that the logs show afterwards: `Server 8: maximum heap 92MB → 185MB`. */
  logged?: string;
  /** The number of incidents before the change, and after it. */
  before: number;
  after: number;
  /** Its effect on the most frequent recurrence, up to the next change. */
  verdict: Verdict;
  /** The verdict with its figures, `No effect: 3 in 4 min before, 4 in 5 min after.`, or what is missing for one. */
  verdictWords: string;
  /** How long the logs continue after it, up to the next change. */
  observedAfterMs: number;
  /** What happened since the previous change, and up to the next one. Only the first step of a change has them. */
  figures?: { before: PeriodFigures; after: PeriodFigures };
}

/** What happened on all servers between two changes. A count is absent if no log would show it. */
export interface PeriodFigures {
  /** How much of that time the server logs cover. Absent for excerpts. */
  coveredMs?: number;
  /** Planned restarts do not count. */
  dropouts?: number;
  dropoutsAtLeast?: true;
  expiredSessions?: number;
  expiredSessionsAtLeast?: true;
  /** Those of 1 s or more, in GC logs or by the pause monitor. */
  longPauses?: number;
}

/** The effect of a change on a recurring fault. */
export type Verdict = 'helped' | 'no-effect' | 'worse' | 'too-early' | 'unknown';
