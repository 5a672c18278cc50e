import type { Covered } from './coverage.ts';
import type { EnsembleChoice } from './ensembleChoice.ts';
import type { Change, Incident, Problem, ServerName, PauseOrFreeze } from './incidents.ts';
import type { PackedTimes } from './packedTimes.ts';
import type { ClientLane } from './session.ts';

export interface TimelineParams extends EnsembleChoice {
  /** Asks for a provisional {@link Timeline} through `$/progress`, unless the result comes at once. */
  progressToken?: string;
}

/** The data for the timeline of the whole cluster. */
export interface Timeline {
  /** The axis. It covers the server logs and every finding. */
  from: number;
  to: number;
  zone: DisplayTimeZone;
  incidents: Incident[];
  /** The parts of the incidents in which writes were certainly impossible, in time order. */
  noWrites?: { from: number; to: number }[];
  /** Faults that caused no incident. */
  problems: Problem[];
  /** The number of further problems, whose time is unknown. Absent if there are none. */
  undatedProblems?: number;
  /** The changes that operators made. */
  changes: Change[];
  lanes: Lane[];
  /** The clients whose connection was disrupted. */
  clients?: ClientLane[];
  /** The time that the logs of any client cover. */
  clientsCovered?: Covered[];
  /**
   * The times of frequent events across the cluster, by kind (`is`). Kinds that never occurred are omitted.
   */
  counted: { is: 'sessions-expired' | 'disk-slow'; times: PackedTimes }[];
  /** URIs of logs that are still being read. `logLens/settled` signals when to ask again. */
  pending: string[];
  /**
   * Sentences about data that was not analysed, because of a limit or a damaged file. `notes` repeats them.
   */
  omissions?: string[];
  /** Sentences that say what is unknown. */
  notes: string[];
  /**
   * Present while the lanes have only their roles, and nothing is diagnosed. `suspects` are the servers that a
   * finding will probably name.
   */
  provisional?: { suspects: string[] };
}

/** The time zone in which times are shown. */
export interface DisplayTimeZone {
  name: string;
  /**
   * UTC offsets in minutes, each valid from an instant. Daylight saving time may begin within the timeline.
   */
  offsets: { from: number; minutes: number }[];
}

/** One server's row on the timeline. */
export interface Lane extends ServerName {
  address?: string;
  /** Whether its server log was collected, and a GC log with dates. */
  hasLog: boolean;
  hasGcLog: boolean;
  /** The time that its server logs cover. */
  covered: Covered[];
  /** Its roles, in time order. */
  roles: RoleSpan[];
  /** The server's pauses and freezes. `isInferred` is set if no line reports one. */
  still: { from: number; to: number; words: string; cause?: PauseOrFreeze['cause']; isInferred?: true }[];
  /** Pauses of its JVM over 50 ms, in time order, none within another. */
  pauses: { from: number; to: number }[];
  errors: PackedTimes;
  warnings: PackedTimes;
}

/** A period in which a server had one role. `serving` is false if it served no clients. */
export interface RoleSpan {
  from: number;
  to: number;
  /** As {@link NodeRole.role}, or `unavailable` for a server that its peers stopped hearing. */
  role: string;
  serving: boolean;
  epoch?: number;
}

/** Asks for a server's most relevant line around an instant. */
export interface TimelineLineParams extends ServerName {
  instant: number;
  /** How far to search in both directions, in ms. */
  withinMs: number;
}

export interface TimelineLine {
  uri: string;
  line: number;
  instant: number;
  level?: string;
  text: string;
  /** The number of the server's other records within `withinMs`. */
  more: number;
}
