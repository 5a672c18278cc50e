import type { HostChanges } from './hostChanges.ts';
import type { IncidentLine } from './incidentLine.ts';

/** A time in which something was wrong, and the names of the servers that it involved. */
export interface Trouble {
  from: number;
  to: number;
  /** Set if it had not ended when the logs end. */
  open?: true;
  title: string;
  nodes: string[];
}

/** The records of a message while it came much more often than usual. The row's `count` is their number. */
export interface UnusualFlood {
  /** The first and the last of them. */
  from: number;
  to: number;
  /** The files that have them. */
  logs: { uri: string }[];
  /** The address, user, session or path that has most of the excess, and its records. A known client stands for its sessions. */
  most?: { kind: 'address' | 'user' | 'session' | 'path'; value: string; count: number };
  /** If none has: how many different ones there are. */
  among?: { kind: 'address' | 'user' | 'session' | 'path'; count: number; atLeast?: true };
}

/** One message, event or change of behaviour. It is a fact, and says nothing about a cause. */
export interface UnusualRow {
  /**
   * - `new`: the first time in its log. `rare`: it came before, but seldom.
   * - `rate`: it came much more often than usual. `stopped`: a steady message came for the last time.
   * - `number`: a number in it left its range.
   * - `znode`: any of these, of a transaction.
   */
  kind: 'new' | 'rare' | 'rate' | 'stopped' | 'number' | 'znode';
  instant: number;
  /** What is unusual, in a word or two: `new`, `9 → 83,498`. With `flood`, it says who and how many. */
  label: string;
  /** Set if its line would be misread without the label. */
  needsLabel?: true;
  /** Where it was logged: `servers 1 and 2`, `db1 postgresql`. */
  source: string;
  /** The source, the label and the first line. */
  words: string;
  /** The first line's message, without host, process id, thread and logger. */
  text: string;
  /** How many records it stands for. */
  count: number;
  /** One to three. The first is the most specific, and is at `instant`. */
  lines: IncidentLine[];
  flood?: UnusualFlood;
  /** In a correlation: its place by weight, from 0. */
  rank?: number;
  /** Set if there are findings, and it shares no host, session or znode with them. */
  elsewhere?: true;
}

/** Returns the label of a row if its line would be misread without it. */
export const neededLabelOf = ({ label, needsLabel }: UnusualRow): string | undefined => needsLabel && label;

/** What is unusual in the logs. */
export interface Unusual {
  /** In time order. */
  rows: UnusualRow[];
  /** In a correlation: the best of the omitted rows, in time order. */
  folded?: UnusualRow[];
  /** In a correlation: what changed on all hosts, if anything did. */
  changes?: HostChanges;
  /** How many rows were left out, because they are more common or further from the trouble. */
  omitted: number;
  /** How many records were compared. */
  records: number;
  /** The trouble that the rows lead up to, in time order. */
  troubles: Trouble[];
  /** The end of the line or time that was asked about, if any. */
  until?: number;
  /** The files that a limit or an error kept out of the comparison. Absent if there are none. */
  omissions?: string[];
  /** What was not compared. */
  notes: string[];
}
