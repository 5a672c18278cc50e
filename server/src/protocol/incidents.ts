import { t } from '#translate';
import type { IncidentCause, ServerName } from './cause.ts';
import type { Change, Verdict } from './changes.ts';
import type { WithVerdict } from './findingVerdict.ts';
import type { IncidentLine } from './incidentLine.ts';
import type { KnownBug } from './knownBug.ts';
import type { LineLocation } from './lineLocation.ts';
import type { LogExtent, LogLineCount } from './logLines.ts';
import type { Description, Statement } from './statements.ts';
import type { Title, TitleParts } from './title.ts';
import type { WithTraffic } from './traffic.ts';
import type { UnreadFile } from './unread.ts';
import type { UnusualRow } from './unusual.ts';

export type * from './cause.ts';
export type * from './findingVerdict.ts';
export * from './statements.ts';
export type * from './title.ts';
export * from './traffic.ts';
export type { Change, IncidentLine, KnownBug, LineLocation, Verdict };

/** Asks for the incidents of the cluster, optionally between two instants. */
export interface IncidentsParams {
  from?: number;
  to?: number;
}

export interface IncidentsAnswer {
  /** At most three entries, the most important first. Empty if nothing is wrong. */
  summary: SummaryEntry[];
  /** Causes that recur on one server, the most frequent first. */
  recurrences: Recurrence[];
  /** In time order. */
  incidents: Incident[];
  /** The number of all outages in the requested span. Present only if `incidents` was cut to the latest. */
  totalOutages?: number;
  /** Harm or misconfiguration that caused no outage, in time order. */
  problems: Problem[];
  /** Repeated warnings and errors, most notable first. */
  patterns: Pattern[];
  /** The counted log lines, the most serious first. */
  logLines?: LogLineCount[];
  extents?: LogExtent[];
  /** Present if all logs are excerpts: short with gaps, or a few lines of one process about one event. */
  fromExcerpts?: true;
  /** Present if the only input is notes, a paste or a short file, and has lines about ZooKeeper. */
  fromShortInput?: true;
  /** The warnings among such lines that belong to no finding, the most notable first. Absent if there are none. */
  otherWarnings?: IncidentLine[];
  /** The ensembles that the logs belong to. */
  ensembles: EnsembleName[];
  /**
   * The changes that operators made since these logs begin, in time order. Absent if neither notes nor logs
   * show one.
   */
  changes?: Change[];
  /**
   * Sentences about data that was not analysed, because of a limit or a damaged file. `notes` repeats them.
   * Absent if there are none.
   */
  omissions?: string[];
  /** Sentences that say what is unknown, and which span and servers the answer covers. */
  notes: string[];
  /** Files that look like logs and were not read. */
  unread: UnreadFile[];
  /** URIs of logs that are still being read. `logLens/settled` signals when to ask again. */
  pending: string[];
  /** The number of servers found in the logs. */
  servers: number;
  /** From the first record of these logs to the last. */
  span?: { from: number; to: number };
  /** Present if no server log reaches into the requested time. The first omission then says when they end. */
  outsideLogs?: true;
  /** The UTC offset of most logs in minutes, in which to show all times. If absent, use local time. */
  zoneOffsetMinutes?: number;
  /** Present if the logs do not show that time zone. */
  zoneAssumed?: true;
}

/** Whether an answer has nothing to count, because the logs are from another time. */
export const isOutsideLogs = ({ outsideLogs, incidents, problems }: IncidentsAnswer): boolean =>
  outsideLogs === true && incidents.length + problems.length === 0;

/** Returns an answer's notes without its omissions, for outputs that show the omissions separately. */
export const otherNotes = ({
  notes,
  omissions = [],
}: Pick<IncidentsAnswer, 'notes' | 'omissions'>): string[] =>
  notes.filter((note) => !omissions.includes(note));

/** Whether there is a time to draw: that of the server logs, or of a finding. */
export const hasTimeline = ({ span, incidents, problems }: IncidentsAnswer): boolean =>
  span !== undefined || incidents.length > 0 || problems.some(({ undated }) => !undated);

/** Formats `3 servers`, or `logs of 1 server` if the logs mention others, which the timeline also draws. */
export function serverCountText({
  servers,
  ensembles,
}: Pick<IncidentsAnswer, 'servers' | 'ensembles'>): string {
  const count = servers === 1 ? t('1 server') : t('{0} servers', servers);
  const known = ensembles.flatMap((ensemble) => ensemble.servers).filter(({ myid }) => myid !== undefined);
  return servers > 0 && known.length > servers ? t('logs of {0}', count) : count;
}

/**
 * The impact of an incident or problem. From most to least serious: data lost or diverged, a server still
 * down, writes stopped, clients affected, a recurring cause, anything else, an orderly restart.
 */
export type Harm = 'data' | 'down' | 'writes' | 'clients' | 'recurring' | 'other' | 'restart';

/** An incident with its repeats, or a problem. */
export interface SummaryEntry {
  /** What happened, and its impact. */
  words: string;
  /** The parts of `words`. The first is the headline. */
  sentences?: string[];
  /** What views show of it. Not part of the terminal's JSON. */
  statements: readonly Statement[];
  /** For dropouts with several causes: `Dropped out · server 6 · 5×`. */
  title?: string;
  /** Not part of the terminal's JSON. */
  titleParts?: TitleParts;
  cause: IncidentCause;
  harm: Harm;
  /** Indexes into the answer's `incidents`. Empty for a problem. */
  incidents: number[];
  /** An index into `recurrences`, if the incidents with this `cause` form one. */
  recurrence?: number;
  /** An index into `problems`. */
  problem?: number;
}

/** Returns the problem that an entry of the summary is about, if it is about one. */
export const problemOf = (
  { problem }: Pick<SummaryEntry, 'problem'>,
  problems: readonly Problem[],
): Problem | undefined => (problem === undefined ? undefined : problems[problem]);

/** Returns the problem that an entry of the summary is about, or else the latest of its incidents. */
export function latestFindingOf(
  entry: SummaryEntry,
  { incidents, problems }: Pick<IncidentsAnswer, 'incidents' | 'problems'>,
): ListedFinding | undefined {
  const latest = entry.incidents.at(-1);
  return latest === undefined ? problemOf(entry, problems) : incidents[latest];
}

/** Three or more incidents with the same cause and server. The cause may be unknown. */
export interface Recurrence {
  findingType: 'recurrence';
  /** The first part of `title`. */
  label?: string;
  /** The only server that all failed links share, if different servers dropped out. */
  host?: ServerName;
  cause: IncidentCause;
  /** Indexes into the answer's `incidents`, which lists every one. */
  incidents: number[];
  /** The index of the incident whose evidence represents all of them. */
  example: number;
  /** A short label, cause first: `Full GC · server 8 · 7×`. */
  title: string;
  /** Not part of the terminal's JSON. */
  titleParts?: TitleParts;
  /** `Server 8 froze 7 times, for 11 to 15 s, about every 80 s. ZooKeeper kept its quorum.` */
  words: string;
  sentences: string[];
  /** The same with their roles. Not part of the terminal's JSON. */
  statements: readonly Statement[];
  /** The traits that most occurrences share, the strongest first. These are correlations, not causes. */
  inCommon: CommonTrait[];
  /** Says what a limit kept out of the search for `inCommon`. */
  inCommonNote?: string;
  /** Sentences about the causes that the logs rule out. */
  ruledOut: string[];
}

/** Something that most occurrences of a recurrence share, such as a message that precedes them. */
export interface CommonTrait {
  words: string;
  /** For a message or an event: what came before the occurrences, as `words` names it. */
  subject?: string;
  /** For a message: its text, with numbers, ids and addresses masked. */
  template?: string;
  /** A line that shows it. */
  at?: LineLocation;
}

/** Anything that has a cause, evidence and advice. `findingType` names its shape, and is not in the terminal's JSON. */
export type Finding = Incident | Problem | ProblemOccurrence | DisruptedSession;

/** A row of the list of incidents. */
export type ListedFinding = Incident | Problem;

/** What Correlate finds at a line. */
export type FindingAtLine = Incident | ProblemOccurrence | DisruptedSession;

/** A period in which servers of the cluster were unavailable, or many sessions were lost. */
export interface Incident extends IncidentFields {
  findingType: 'incident';
}

/** The occurrence of a problem at a line. Its `kind` is `problem`. */
export interface ProblemOccurrence extends IncidentFields {
  findingType: 'occurrence';
}

/** What happened to one session at a line. Its `kind` is `session-disrupted`. */
export interface DisruptedSession extends IncidentFields {
  findingType: 'disruption';
}

/** The released JSON gives these fields to every finding at a line. Only an incident has outages. */
export interface IncidentFields extends WithTraffic, Title, Description, WithVerdict {
  from: number;
  to: number;
  /** Present if it is still ongoing when the logs end. */
  open?: true;
  /** Present if writes are still impossible when the logs end. */
  writesStopped?: true;
  /** When its server was started again, if that was long after the stop and `cause` is why that start failed. */
  startFailedAt?: number;
  /** Present if the logs show only that one server dropped out. */
  plainDropout?: true;
  /** For `flapping`: how often its first server dropped out. */
  dropouts?: number;
  /** How long its first server ran without finding the leader that the others had. */
  failedElectionMs?: number;
  /**
   * Present when the logs do not show when it ended, as in an excerpt. `to` is then the last line about it,
   * not its end.
   */
  endUnknown?: true;
  /**
   * Present when the logs do not show whether the quorum was kept. `noWritesMs` is then 0 and means nothing.
   */
  quorumUnknown?: true;
  kind:
    | 'leader-lost'
    | 'quorum-lost'
    | 'follower-lost'
    | 'flapping'
    | 'rolling-restart'
    | 'sessions-expired'
    | 'not-joined'
    | (string & {});
  /** The server at fault, or the first one that became unavailable. */
  first: ServerName;
  /** Present if that server was the leader. */
  firstWasLeader?: true;
  /** The name of one of the answer's `ensembles`. */
  ensemble: string;
  /** The main cause, which the operator must act on. */
  cause: IncidentCause;
  /** Other findings, such as the restart before a DNS failure. */
  alsoSeen: IncidentCause[];
  /** A circumstance that is no fault itself, such as a tight timeout. `cause` includes its steps. */
  remark?: Pick<IncidentCause, 'words' | 'fix' | 'steps'>;
  /** The outage of each affected server: the one at fault first, then the others in time order. */
  outages: Outage[];
  /** The bounds of the longest outage. `atMostMs` is absent if the logs set no upper one. */
  longestOutage?: { atLeastMs: number; atMostMs?: number };
  /** How long writes were impossible, in ms. */
  noWritesMs: number;
  /** The bounds of that time between `from` and `to`. Absent if no server was out, or the start or end is unknown. */
  noWrites?: { atLeastMs: number; atMostMs: number };
  sessionsExpired: number;
  /** Set if more sessions may have expired, because a limit left some lines out. */
  sessionsExpiredAtLeast?: true;
  /** Sentences about the impact on clients that are not in `words`. Set only in the list of incidents. */
  clientImpact?: string[];
  /** The applications whose own logs show that it cost them their connection, or their session too. */
  affectedClients?: AffectedClient[];
  /** In a correlation: the row of the list that this is one occurrence or one effect of. */
  listedAs?: ListRow;
  /** In a correlation: another finding of that time, by which ZooKeeper lost data. */
  dataLoss?: { title: string; page: ListRow };
  /** For a restart that is recorded in notes: the line that records it. */
  planned?: LineLocation;
  /** How long it lasted, if that is known: `about 8 s`. */
  duration?: string;
  quorumKept?: true;
  /** For a rollout: true if one of its new pods then failed. */
  ledToFailure?: true;
  /** The impact, for the same row: `quorum kept · rejoined after 15.8 s`. */
  effect: string;
  /** For a lost connection or a freeze: sentences about the causes that the logs rule out. */
  ruledOut?: string[];
  /** A few lines that prove it, in time order. */
  lines: IncidentLine[];
  /** In a report, for the findings of its summary: up to three unusual rows around it. */
  unusual?: UnusualRow[];
}

/** Identifies a finding in the list of incidents. */
export type ListRow =
  | { is: 'incident'; began: number; ensemble: string }
  /** `at` is the start of one of its occurrences. */
  | { is: 'problem'; began: number; title: string; at?: number };

export interface EnsembleName {
  name: string;
  servers: ServerName[];
}

/** A fault that caused no outage. All its repeats count as one problem. */
export interface Problem extends Title, Description, WithVerdict {
  findingType: 'problem';
  ensemble: string;
  from: number;
  to: number;
  /** When the occurrence that its texts and lines describe began. Absent if that is the first. */
  occurrenceFrom?: number;
  /** When the latest ten occurrences began, if each is a lost session or connection. Absent for a single one. */
  occurrenceStarts?: number[];
  /** The clients that lost a connection in the occurrence that it describes. */
  clients?: AffectedClient[];
  count: number;
  /** Present if `count` counts log lines. Otherwise it counts how often the fault occurred. */
  unit?: 'lines';
  /** Present when only a part of large logs was counted. */
  atLeast?: true;
  /** Present if its lines have no time. `from` and `to` are then 0. */
  undated?: true;
  cause: IncidentCause;
  /** Present if a server stalled often, and for long enough to explain timeouts. */
  chronic?: true;
  /** The sentences of `words` that state the harm to clients, beyond a lost session. */
  clientImpact?: string[];
  /** Set for a client's failures, whose harm does not follow from their cause. */
  harm?: Harm;
  lines: IncidentLine[];
  /** As for an incident. */
  unusual?: UnusualRow[];
}

/** Warnings or errors that differ only in numbers, ids and addresses. */
export interface Pattern {
  /** Log text, with those parts masked. */
  template: string;
  level: string;
  /** Present if the meaning of the message is not known. */
  unknown?: true;
  count: number;
  from: number;
  to: number;
  servers: ServerName[];
  /** The first occurrence. */
  at: LineLocation;
  /** The index of the incident in which it first appears. */
  newIn?: number;
  /**
   * Present when only the newest part of large logs was counted. `from` and `at` are then the first in that
   * part.
   */
  atLeast?: true;
}

/** A period in which one server was unavailable. */
export interface Outage extends ServerName {
  from: number;
  to: number;
  /** Present if it may have begun well before `from`. */
  startUnknown?: true;
  /** Present if it may have ended well before or after `to`. */
  endUnknown?: true;
  /** Present if it is not over when the logs end. */
  open?: true;
  /** The pause or freeze that caused it. */
  pause?: { ms: number; atLeast?: true };
  /** A verb phrase that follows the server's name: `froze for 7 s`, `lost the connection to the leader`. */
  how: string;
  /** Its own cause. Absent if it is only an effect of another outage. */
  fault?: Pick<IncidentCause, 'id' | 'kind' | 'certainty'> & { label: string };
  /** Its leader, if the link between them failed. */
  leader?: ServerName;
  at?: LineLocation;
}

/** A pause or freeze of a server. */
export interface PauseOrFreeze extends ServerName {
  from: number;
  to: number;
  cause: 'gc' | 'process' | 'unknown';
  /** Describes the period and the evidence for it. */
  words: string;
  at?: LineLocation;
}

export interface AffectedClient {
  name: string;
  /** The program in `name`, if its host follows it there. Not part of the terminal's JSON. */
  programName?: string;
  lostSession: boolean;
}
