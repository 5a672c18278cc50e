import type { IncidentLine } from './incidentLine.ts';

/** The one action on a host that came just before a finding. It is a fact in time, and never a cause. */
export interface PrecedingAction {
  /** `first-start`: a process failed at its first start since one of its configuration files was edited. */
  form: 'just-before' | 'first-start';
  /** One sentence: `It began 0.5 s after cron ran “vm-snapshot” on rs1.` */
  words: string;
  hosts: string[];
  /** The line that logs it, for each host. */
  lines: IncidentLine[];
  /** Set if such an action can cause this fault. Not part of the terminal's JSON. */
  fitsFault?: true;
}

/** The answer in at most three statements: ZooKeeper's state, what happened, and what came just before. */
export interface FindingVerdict {
  /** Whether ZooKeeper was serving while the finding lasted. Absent if the logs do not show that. */
  state?: { writes: 'yes' | 'no'; words: string };
  /** What happened to whom: `HBase on rs1 froze for 58 s, and lost its session.` */
  headline: string;
  /** The sentences of the finding's `brief`, besides the first, that the headline has too. */
  covers?: string[];
  /** All of `statements`, as one text. */
  words: string;
  /** Each gets a line, in this order. Not part of the terminal's JSON. */
  statements: string[];
}

/** What incidents and problems add to their diagnosis. */
export interface WithVerdict {
  verdict?: FindingVerdict;
  /** For a client: the latest time at which the fault can have begun, if its start is only the last sign of health. */
  beganBy?: number;
  /** Present if exactly one action came just before it. If several servers failed, each may have one. */
  precededBy?: PrecedingAction[];
}

/** Returns when the occurrence that a finding describes began. */
export const startOf = ({ from, occurrenceFrom = from }: { from: number; occurrenceFrom?: number }): number =>
  occurrenceFrom;
