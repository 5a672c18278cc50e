import type { FindingAtLine, IncidentLine, LineLocation, PauseOrFreeze, ServerName } from './incidents.ts';
import type { LogWriter } from './member.ts';
import type { FindingTarget } from './page.ts';
import type { UnreadFile } from './unread.ts';
import type { Unusual } from './unusual.ts';
import type { GcVerdict, PacketVerdict, Pause } from './verdicts.ts';

export type * from './verdicts.ts';

/**
 * Asks what all logs recorded around a line or a time. `text` is the content of a document that is neither on
 * disk nor synchronised, such as lines pasted into a plain text editor. `character` selects a message in an
 * export that has many on one line.
 */
export type CorrelateParams = CorrelateOptions &
  ({ uri: string; line: number; character?: number; text?: string } | TypedTime);

export interface TypedTime {
  time: string;
  /** The file that was open when it was typed. If that is a log, the time is read in its time zone. */
  beside?: string;
}

/**
 * Asks for partial results, which are sent as `$/progress` with this token. They hold the `logs` of a long
 * correlation.
 */
export interface PartialResultOptions {
  partialResultToken?: string | number;
}

/**
 * The number of logs in one partial result. If the logs are sent that way, the final answer's `logs` is
 * empty.
 */
export const LOGS_PER_PARTIAL_RESULT = 500;

export interface CorrelateOptions {
  /** Half the width of the window, in ms. Default: 5,000. */
  windowMs?: number;
  /** The maximum number of hits per log. Default: 20. */
  maxPerLog?: number;
  /**
   * Whether a log that is still being indexed may give a quick, preliminary result. See
   * {@link LogHits.provisional}.
   */
  provisional?: boolean;
  /** Whether to fill in {@link Hit.kind}, which takes longer than everything else. */
  kinds?: boolean;
  /** Whether to wait for {@link Correlation.before}. By default, only with `provisional: false`. */
  before?: boolean | 'ifQuick';
  /** Which logs to query: those open in the editor, or all in the workspace. Defaults to the setting. */
  scope?: 'open' | 'workspace';
}

/** What all logs recorded around one line or time, which is called the pivot. */
export interface Correlation {
  /** The record that the line belongs to. A stack trace belongs to its first line. */
  pivot: PivotHit;
  window: CorrelationWindow;
  /** Which logs were queried, and why. With `isComplete`, they are the whole workspace, as was asked for. */
  scope: { name: 'open' | 'workspace' | 'paths'; reason: string; isComplete?: true; isOneEnsemble?: true };
  /**
   * Every other log in scope, nearest first. The other end and the logs of {@link overlappingPauses} come before all others.
   */
  logs: LogHits[];
  /** For an editor: its open logs that {@link logs} lacks or has only in part, such as copies. */
  openLogs?: LogHits[];
  /** The names that stand for the writers of excerpts which show no host or myid: `server at line 12`. */
  placeholderNames?: string[];
  /** URIs of the archives, folders and files whose captures and tcpmon data are still being read. No cause is named until then. */
  pending: string[];
  /** Files that look like logs, archives or supported data but were not read. */
  unread?: UnreadFile[];
  /** The JVM pauses around the window according to GC logs. One entry for every server, sorted by name. */
  gc?: GcVerdict[];
  /**
   * The servers that stopped sending to a peer, longest first. Absent if there are none, or no packet
   * captures.
   */
  packets?: PacketVerdict[];
  /** The finding that the pivot belongs to. A problem has the `kind` `problem`, and no outages. */
  incident?: FindingAtLine;
  /** Without an `incident`: the finding that is nearest in time. */
  nearestFinding?: NearestFinding;
  /** Whether ZooKeeper was serving. That does not show whether a client reached it. */
  state?: EnsembleState;
  /** Up to four unusual events before the pivot, or within a typed minute. They are facts, not causes. */
  before?: Unusual;
  /**
   * Sentences about data that was not analysed, because of a limit or a damaged file. `window.notes` repeats
   * them.
   */
  omissions?: string[];
  /** Every server that was paused or frozen during the window, longest first. */
  still?: PauseOrFreeze[];
  /** The sessions that wrote most in the window, the busiest first; absent without transaction logs. */
  writers?: Writer[];
  /**
   * The few lines that explain this moment and the incident, the most important first. The line that shows
   * the cause is in `incident` instead.
   */
  highlights?: Highlight[];
  /**
   * Up to five of the most important lines, including the cause, in time order. Their times are corrected for
   * clock errors.
   */
  keyLines?: KeyLine[];
  /**
   * Present if the pivot reports a duration that pauses overlap: one for each server, the pivot's own server
   * first.
   */
  overlappingPauses?: OverlappingPause[];
  /**
   * Present if the servers of the logs were not known yet, so that no `member` is set. `logLens/settled`
   * signals when to ask again.
   */
  membersPending?: true;
  /** Present if the finding takes a search of large logs. `logLens/members` adds it. */
  findingPending?: true;
}

/** Asks for the {@link Correlation.before} of an answer. */
export type BeforeParams = { [Field in 'incident' | 'keyLines']?: Correlation[Field] | undefined } & {
  pivot: PivotHit;
};

/** The state of the ensemble in a correlation's window, and in the 30 s before its pivot. */
export interface EnsembleState {
  /** `no` if writes were impossible for any of that time. `yes` needs a quorum at the pivot. */
  writes: 'yes' | 'no' | 'unknown';
  /** One sentence: `ZooKeeper kept its quorum.` */
  title: string;
  /** Present if writes were possible again at the pivot. */
  resumed?: true;
  /** Sentences with the evidence. May be empty. */
  details: string;
  /** A line that shows it. */
  at?: LineLocation;
  /** With `unknown`: the clients that logged a lost connection within 30 s, and those that logged none. */
  clients?: { lost: string[]; others: string[] };
}

export interface NearestFinding {
  title: string;
  from: number;
  /** Identifies it in the list of incidents. */
  page: FindingTarget;
}

/** Whether a correlation is about a typed minute, a day or a selection, and not about an instant. */
export const isAboutPeriod = ({ uri, resolutionMs = 0 }: PivotHit): boolean =>
  uri === undefined && resolutionMs > 1_000;

/** Drops the empty seconds from the formatted start of a period. */
export const withPrecisionOf = (pivot: PivotHit, time: string): string =>
  isAboutPeriod(pivot) ? time.replace(/(?::00)?\.000/, '') : time;

/** A key line around an instant, with our summary: `server 9 timed out waiting for server 8`. */
export interface Highlight extends LineLocation, Partial<ServerName> {
  instant: number;
  /** Milliseconds after the pivot; negative before it. */
  deltaMs: number;
  /** Present for a line of zoo.cfg. `instant` and `deltaMs` then only keep the order. */
  undated?: true;
  level?: string;
  /** Our summary: `fsync took 23 to 91 ms, 16 ×`. */
  title: string;
  /** The line's own message. */
  text: string;
  /** `text` with server names after their addresses. Absent if it has no known address. */
  named?: string;
  /** How many similar lines it represents, including itself. */
  count: number;
}

/** The writes of one session in a time range, according to a transaction log. */
export interface Writer {
  session: string;
  /** The address of its client, if a server's log names it. */
  client?: string;
  /** The name of the application whose log has this session. */
  clientName?: string;
  transactions: number;
  /** Present if `multi` requests make them more than its transactions. */
  operations?: number;
  bytes: number;
  /**
   * The transactions (`ofAll`) and bytes of all sessions together. Only the first 100,000 transactions are
   * counted.
   */
  ofAll: number;
  allBytes: number;
  /** The znode paths that got most of its bytes. `*` replaces a number. */
  paths: string[];
  /** Its first transaction in the span. */
  first: IncidentLine;
}

export interface KeyLine extends Highlight {
  /** A short statement to show before a message that does not explain itself, such as a packet. */
  brief?: string;
}

/** A pause that overlaps a duration which the pivot reports, such as that of a slow fsync. */
export interface OverlappingPause extends Pause {
  overlapMs: number;
  /** Whether it paused the server that reported the duration. */
  sameServer: boolean;
  /** Whether it paused that server for at least half of the duration. */
  isCause: boolean;
  /** The overlap as text: `covers 0.463 s of the reported 0.468 s`. */
  words: string;
}

/** The time range around the pivot that was searched. */
export interface CorrelationWindow {
  from: number;
  to: number;
  /** Why it has this width: `±5 s`, or `10 s before: tickTime 2000 × syncLimit 5`. */
  reason: string;
  /** The assumptions behind the window, as complete clauses. */
  notes?: string[];
  /** Present while it is unknown how far to look back. The same request will soon return a wider window. */
  provisional?: true;
  /** The note on when TCP trouble began. It is in `notes`, unless measured traffic replaces it. */
  tcpNote?: string;
}

/** The record or time that a correlation starts from. */
export interface PivotHit extends Hit, LogWriter {
  /** Absent if the correlation is around a time instead of a line. */
  uri?: string;
  zone: LogTimeZone;
  /** How far its server's clock is ahead, in ms. Already subtracted from its instant. */
  offsetMs?: number;
  /** See {@link LogHits.clockStepMs}. */
  clockStepMs?: number;
  /** See {@link LogHits.clockAheadMs}. */
  clockAheadMs?: number;
  /** How long after its instant it extends: a second in a log without milliseconds, or a typed minute. */
  resolutionMs?: number;
  /** The UTC offset of that time zone at the pivot, in minutes. */
  zoneOffsetMinutes: number;
  /** Its message without host, thread and logger. Set together with the key lines. */
  brief?: string;
  /** Why this record was used. Present if it is not the one on the requested line. */
  reason?: string;
}

/** A log's time zone, and how it was determined. It is `assumed` if there is no evidence for it. */
export interface LogTimeZone {
  name: string;
  reason: string;
  assumed: boolean;
  /** Present if it is assumed because `collected.txt` names it as the time zone of the log's host. */
  isCollected?: true;
  /** The uncertainty of all instants, in ms, if the log was dated from other sources. */
  plusMinusMs?: number;
}

/**
 * Where a log's nearest record is relative to the pivot. `silent` means that the log covers the pivot but has
 * no record in the window, and `no-time` that it has no dates.
 */
export type Landing =
  | 'exact'
  | 'before'
  | 'after'
  | 'silent'
  | 'ends-before'
  | 'starts-after'
  | 'no-time'
  | 'unreadable';

/** The position of a file among the parts of a rotated log. */
export interface RotationPosition {
  /** The name of the active file: `zookeeper.log`. */
  name: string;
  /** 1 for the oldest part. */
  part: number;
  /** The number of parts, including the pivot's. */
  of: number;
  /** URI of the newest part. It distinguishes logs with the same name on different servers. */
  newest: string;
}

/** The records of one log around the pivot. */
export interface LogHits extends LogWriter {
  uri: string;
  /** For another program's log: that program, unless it is a log of the whole host. */
  program?: string;
  format: string;
  zone: LogTimeZone;
  /** How far this server's clock is ahead of true time, in ms. Already subtracted from all instants here. */
  offsetMs: number;
  /** Present after a corrected step of that clock: its size, which is subtracted besides {@link offsetMs}. */
  clockStepMs?: number;
  landing: Landing;
  /** One sentence for the user. */
  explanation: string;
  /**
   * The part of the explanation that goes beyond the time difference: `its pause of 12.9 s covers this
   * moment`.
   */
  remark?: string;
  /** Present if the log's clock is proven to be wrong. Also included in {@link explanation}. */
  clockNote?: string;
  /**
   * How far that clock was measured to be ahead of the others, beyond the configured offset, in ms. Such a
   * log ranks last.
   */
  clockAheadMs?: number;
  /** Present when the log is one part of a rotated log. */
  set?: RotationPosition;
  nearest?: Hit;
  /**
   * The line that every view shows for this log. Present if the log covers the pivot, or has the other end or the
   * cause.
   */
  marked?: Mark;
  /**
   * Present if {@link nearest} is a routine message, such as a probe. `nearestOther` is the
   * nearest of the {@link hits} that is not. Set together with the key lines.
   */
  routine?: { nearestOther?: Hit };
  /** In time order, ties in file order. */
  hits: Hit[];
  /** The number of records in the window that are not in {@link hits}. */
  more: number;
  /**
   * Present if the log was searched without an index. Its hits then have no line numbers, and records may be
   * missing where its clock was set back. `logLens/settled` signals when the log has been read.
   */
  provisional?: true;
}

/** A log record near the pivot. */
export interface Hit {
  line?: number;
  /** Last line of the record. */
  endLine?: number;
  /**
   * The offset of the record in the file. For a file that is compressed, in UTF-16 or begins with NULs, it is
   * the offset in the decoded UTF-8 text. For a packet without a line number, it is an opaque position for
   * requests that take a `byte`.
   */
  byteOffset: number;
  instant: number;
  /** Milliseconds after the pivot; negative before it. */
  deltaMs: number;
  level?: string;
  /** The kind of event. For ZooKeeper's own logs, it is set only on request. */
  kind?: string;
  text: string;
  /** `text` with server names after their addresses. Absent if it has no known address. */
  named?: string;
}

/** The one record that stands for the pivot in another log. */
export interface Mark extends Hit {
  /** What chose it: the pivot's connection or session, its finding, a warning in the window, or its time alone. */
  rule: 'connection' | 'session' | 'cause' | 'warning' | 'nearest';
  /** Present if it is the other end of the pivot's connection or session. Views put its log first. */
  isOtherEnd?: true;
}

/**
 * Lists the logs that must still be read before a provisional answer is final. It includes the pivot's own
 * log while that log's server is unknown.
 */
export function awaitedUris(answer: Correlation): string[] {
  const { logs, openLogs = [], gc = [], window, pivot, pending } = answer;
  const probed = [...logs, ...openLogs].filter(({ provisional }) => provisional).map(({ uri }) => uri);
  const unreadGcLogs = gc.filter(({ provisional }) => provisional).flatMap((verdict) => verdict.logs);
  const pivotUris = window.provisional && pivot.uri !== undefined ? [pivot.uri] : [];
  return [...new Set([...probed, ...unreadGcLogs, ...pivotUris, ...pending])];
}
