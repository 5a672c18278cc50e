import type { LineLocation } from './lineLocation.ts';

/** A log line that is quoted as evidence. */
export interface IncidentLine extends LineLocation {
  /** When its event began. For a pause or a slow fsync, that is before the line was logged. */
  instant: number;
  /** Present for a line of zoo.cfg, which has no time. `instant` then only keeps the order. */
  undated?: true;
  /** For an undated line in a table of kubectl: its rounded age, `3m4s`. `instant` is then only an estimate. */
  age?: string;
  node?: string;
  myid?: number;
  level?: string;
  /** Our summary of what the line proves: `server 8 rejoined`. Every line of an incident has one. */
  title?: string;
  /** Its part in the finding, if that is known. A `cause` is only as certain as the finding's cause. */
  role?: 'cause' | 'effect' | 'end';
  /** Present if it only shows that a server took a role. Not part of the terminal's JSON. */
  isRoleChange?: true;
  /** Present if only its time matters, as for the last line before an end. Not part of the terminal's JSON. */
  isTimeMark?: true;
  /** The line's own message. */
  text: string;
  /** `text` with the names of servers and clients after their addresses and session ids, if it has any. */
  named?: string;
  /** How many similar lines it represents, if more than one. */
  count?: number;
}
