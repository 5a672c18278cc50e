import type { PauseStatistics } from './pauseStatistics.ts';
import type {
  Change,
  EnsembleName,
  Incident,
  LineLocation,
  Pattern,
  Problem,
  Recurrence,
  SummaryEntry,
  ServerName,
  PauseOrFreeze,
} from './incidents.ts';
import type { LogLineCount } from './logLines.ts';
import type { NotedLine, NotesLead, NotesParams } from './notes.ts';
import type { ServerLoad } from './serverLoad.ts';
import type { ClientLane } from './session.ts';
import type { RoleSpan } from './timeline.ts';
import type { UnreadFile } from './unread.ts';
import type { Unusual } from './unusual.ts';

/**
 * The subject of a report: one incident or problem, or the time between two instants. If empty, it covers everything.
 */
export interface ReportSubject {
  /** Its 1-based number. Problems are numbered after the incidents. */
  incident?: number;
  /** The instant at which the incident began. */
  began?: number;
  /** With `began`: the title of a problem, and the start of the occurrence to describe. */
  problem?: { title: string; at?: number | undefined };
  from?: number;
  to?: number;
}

/** Asks for a report as the text of a file. */
export interface ReportParams extends NotesParams {
  about: ReportSubject;
  /** A `ticket` is Markdown with only that incident or problem. */
  format: 'html' | 'markdown' | 'ticket';
}

/** What happened in a period, for readers who do not have the logs. */
export interface Report {
  /** The period shown: the events, with some margin. */
  from: number;
  to: number;
  /** The time zone in which all times are shown. */
  zone: string;
  /** Present if the logs do not show that time zone. */
  zoneAssumed?: true;
  /** Present if all logs are excerpts. */
  fromExcerpts?: true;
  /** The indexes in `summary` and `recurrences` refer to this report's lists. */
  summary: SummaryEntry[];
  recurrences: Recurrence[];
  /** The incidents of this period, in time order. */
  incidents: ReportedIncident[];
  /** Present if only the latest incidents are listed: the number of outages in the requested period. */
  totalOutages?: number;
  problems: Problem[];
  /**
   * A pattern's `newIn` is the incident in which it first appears, as a 0-based index among all incidents of
   * these logs, not only this report's.
   */
  patterns: Pattern[];
  /** The counted log lines of the requested period. */
  logLines?: LogLineCount[];
  ensembles: EnsembleName[];
  changes: Change[];
  /** How the user's notes begin. Absent from the report on one incident. */
  lead?: NotesLead;
  /** The lines that the user's notes quote. Absent if there are none. */
  noted?: NotedLine[];
  /** The hosts whose names say more than their servers' numbers. */
  hosts?: { myid: number; host: string }[];
  /** What is unusual before and during the findings. Absent if the logs are too large to compare unasked. */
  unusual?: Unusual;
  /** When writes were certainly impossible. Of several ensembles, see each of the `sections`. */
  noWrites?: { from: number; to: number }[];
  servers: ReportedServer[];
  /** The servers whose roles only their peers' logs show. */
  serversWithoutLogs?: ReportedServer[];
  /** The clients whose own logs show a disruption in this period. */
  clients: ClientLane[];
  /** The pauses in each server's GC logs. */
  pauses: ReportedPauses[];
  /** One sentence for each lost connection that the logs have measurements of. */
  connections: string[];
  /** The time zone and clock correction that were applied to each log. */
  clocks: ReportedClock[];
  /**
   * Sentences about data that was not analysed, because of a limit or a damaged file. `notes` repeats them.
   */
  omissions?: string[];
  /** Sentences that say what is unknown. */
  notes: string[];
  /** Files that look like logs and were not read. */
  unread: UnreadFile[];
  /** With several ensembles, the report on each. Not included in the JSON. */
  sections?: Report[] | undefined;
}

export interface ReportedIncident extends Incident {
  /** Its 1-based number among all incidents of these logs. */
  number: number;
}

export interface ReportedServer extends ServerName {
  /** Present if there are several ensembles. */
  ensemble?: string | undefined;
  address?: string;
  /** Present for the writer of an excerpt that names no server. It may be any of the others. */
  anonymous?: true;
  /** As collected, whatever period the report has. */
  load?: ServerLoad;
  /** Its roles in time order, clipped to the period. */
  roles: RoleSpan[];
  /** Its pauses and freezes. */
  still: PauseOrFreeze[];
  /** Its key lines, in time order. */
  lines: ReportedLine[];
}

export interface ReportedPauses {
  /** Present if there are several ensembles. */
  ensemble?: string | undefined;
  node?: string;
  /** Shown in place of `node` for a client. */
  writerName?: string;
  /** Says whether there were any pauses, and gives the evidence. */
  words: string;
  /** How many took over 50 ms. */
  count: number;
  /** Absent if there was none. */
  longest?: { from: number; to: number; text: string };
  /** Of all pauses in its GC logs, whatever period the report has. */
  statistics?: PauseStatistics;
}

export interface ReportedLine extends LineLocation {
  instant: number;
  /** The timestamp as the log wrote it, on its own clock. */
  written: string;
  /** Our summary of the line. */
  title?: string;
  /** The line's own message. */
  text: string;
}

export interface ReportedClock {
  uri: string;
  node?: string;
  zone: string;
  /** Why that time zone was chosen, as a phrase: `from the log's timestamps`. */
  reason: string;
  /** How far the clock was ahead, in ms. Already subtracted from all times. */
  offsetMs: number;
}
