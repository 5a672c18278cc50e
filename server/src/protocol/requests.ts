// Declares each request once. The server's handlers and the client's calls are checked against these types.
import type { AskAnswer, AskParams, PromptSubject } from './assistants.ts';
import type {
  BundleBytes,
  BundleEntry,
  BundleParams,
  BundleReadParams,
  BundleStat,
  OpenedBundle,
} from './bundle.ts';
import type { Chart, ChartsParams } from './charts.ts';
import type { ClocksAnswer } from './clocks.ts';
import type { CompactParams, CompactRange, TroubleLines } from './compactView.ts';
import type {
  BeforeParams,
  CorrelateParams,
  Correlation,
  PartialResultOptions,
  TypedTime,
} from './correlation.ts';
import type { CursorAnswer, CursorParams } from './cursor.ts';
import type { DetectionAnswer, DetectionParams } from './detection.ts';
import type { ChosenEnsemble, EnsembleChoice } from './ensembleChoice.ts';
import type { IncidentsParams } from './incidents.ts';
import type { LineLocation } from './lineLocation.ts';
import type { OwnersAnswer } from './member.ts';
import type { LogLineAnswer, MergedLog, MergedParams, NewRows, NewRowsParams } from './merged.ts';
import type {
  DaysParams,
  DefaultZone,
  EvidenceParams,
  InventoryAnswer,
  MembersParams,
  RecogniseAnswer,
  RecogniseParams,
  Subject,
  SubjectParams,
  TimeOnDay,
  UpdateOptions,
} from './methods.ts';
import type { NodesAnswer, NodesParams } from './nodes.ts';
import type { NoteEntryParams, NotesAddition, NotesAnswer, NotesFormat, NotesParams } from './notes.ts';
import type { EditorPage, PageParams } from './page.ts';
import type { RecordsAnswer, RecordsParams } from './records.ts';
import type { ReportParams } from './report.ts';
import type { ShareParams, ShareSummary } from './share.ts';
import type { SessionAnswer, SessionParams, SessionsAnswer, SessionsParams } from './session.ts';
import type {
  FindAnswer,
  FindParams,
  LogDisplayInfo,
  LogDisplayInfoParams,
  NamedLog,
  SliceAnswer,
  SliceParams,
  SliceState,
  SliceStateParams,
} from './slice.ts';
import type { Timeline, TimelineLine, TimelineLineParams, TimelineParams } from './timeline.ts';
import type { IncidentsWithUnassigned } from './unassignedLogs.ts';
import type { Unusual } from './unusual.ts';

declare const types: unique symbol;

/** The name of a request. Its parameters and its result exist only for the compiler. */
export type Request<Params, Result> = string & { readonly [types]: { params: Params; result: Result } };
/** The same for a command of `workspace/executeCommand`. */
export type Command<Params, Result> = string & { readonly [types]: { argument: Params; result: Result } };

type NoParams = Record<string, never>;

const request = <Params, Result>(name: string): Request<Params, Result> => name as Request<Params, Result>;
const command = <Params, Result>(name: string): Command<Params, Result> => name as Command<Params, Result>;

/** Commands of `workspace/executeCommand`. Each takes one JSON object and returns plain JSON. */
export const commands = {
  correlate: command<CorrelateParams & PartialResultOptions & UpdateOptions, Correlation>(
    'logLens.correlate',
  ),
  records: command<RecordsParams, RecordsAnswer>('logLens.records'),
  session: command<SessionParams, SessionAnswer>('logLens.session'),
  sessions: command<SessionsParams, SessionsAnswer>('logLens.sessions'),
  nodes: command<NodesParams & UpdateOptions, NodesAnswer>('logLens.nodes'),
  clocks: command<NoParams, ClocksAnswer>('logLens.clocks'),
  incidents: command<IncidentsParams & UpdateOptions, IncidentsWithUnassigned>('logLens.incidents'),
};

/** Custom requests from client to server. */
export const requests = {
  /** The language id for a text, if it is a log. */
  recognise: request<RecogniseParams, RecogniseAnswer | null>('logLens/recognise'),
  /** The {@link Subject} of a document. Null if it has nothing of ours. */
  subject: request<SubjectParams, Subject | null>('logLens/subject'),
  /** The format of an open file, and the lines that show it. */
  detection: request<DetectionParams, DetectionAnswer | null>('logLens/detection'),
  /** The logs in the workspace, for the status item. */
  inventory: request<NoParams, InventoryAnswer | null>('logLens/inventory'),
  /** Completes a correlation with the server of each log. */
  members: request<MembersParams, Correlation | null>('logLens/members'),
  /** What was unusual before the pivot of a correlation. */
  before: request<BeforeParams, Unusual>('logLens/before'),
  /** The server of each log, if known. */
  owners: request<NoParams, OwnersAnswer | null>('logLens/owners'),
  /** The {@link DefaultZone}: that of the log `beside`, or else that of the server logs. Null if they use several. */
  zone: request<Pick<TypedTime, 'beside'>, DefaultZone | null>('logLens/zone'),
  /** The days on which the logs have a typed time. */
  days: request<DaysParams, TimeOnDay[]>('logLens/days'),
  /** The server, time zone and time difference at the cursor, for the status bar. */
  cursor: request<CursorParams, CursorAnswer | null>('logLens/cursor'),
  /** How the compact view draws some lines of an open log. */
  compact: request<CompactParams, CompactRange[] | null>('logLens/compact'),
  /** The lines of an open log to mark in the overview ruler. */
  trouble: request<{ uri: string }, TroubleLines | null>('logLens/trouble'),
  /** A correlation as Markdown. */
  evidence: request<EvidenceParams, string>('logLens/evidence'),
  /** The incident report, as text to share. */
  report: request<ReportParams, string>('logLens/report'),
  /** Writes an anonymised zip of the logs. */
  share: request<ShareParams, ShareSummary>('logLens/share'),
  /** The records of all logs that a filter keeps. */
  merged: request<MergedParams, MergedLog>('logLens/merged'),
  /** The rows that the logs of the last `merged` have gained since. */
  newRows: request<NewRowsParams, NewRows | null>('logLens/newRows'),
  /** The data for the timeline of the whole cluster. */
  timeline: request<TimelineParams, (Timeline & ChosenEnsemble) | null>('logLens/timeline'),
  /** The values to draw below the timeline. */
  charts: request<ChartsParams, Chart[]>('logLens/charts'),
  /** A server's most relevant line around an instant. */
  timelineLine: request<TimelineLineParams & EnsembleChoice, TimelineLine | null>('logLens/timelineLine'),
  /** A slice: part of a log as a separate document. */
  slice: request<SliceParams, SliceAnswer>('logLens/slice'),
  /** Whether a slice's log has changed since the slice was cut. */
  sliceState: request<SliceStateParams, SliceState>('logLens/sliceState'),
  /** The next or previous match in the whole log of a slice. */
  find: request<FindParams, FindAnswer>('logLens/find'),
  /** A log's size, and whether an editor can open it. */
  showing: request<LogDisplayInfoParams, LogDisplayInfo>('logLens/showing'),
  /** The logs in the workspace, by name. */
  logs: request<NoParams, NamedLog[]>('logLens/logs'),
  /** The record on a line of any log, with its time and template. */
  line: request<LineLocation, LogLineAnswer>('logLens/line'),
  /** The text of a log from one line to the end of its record. */
  recordText: request<LineLocation, string[]>('logLens/recordText'),
  /** The log lines that the user's notes quote. */
  notes: request<NotesParams, NotesAnswer>('logLens/notes'),
  /** The Markdown that quotes some lines in the notes. */
  noteEntry: request<NoteEntryParams, string>('logLens/noteEntry'),
  /** The encoding and line ends of the notes, and whether they can be written. */
  notesFormat: request<NotesParams, NotesFormat>('logLens/notesFormat'),
  /** Appends to the notes, where saving them in the editor would change what they have. */
  appendToNotes: request<NotesAddition, undefined>('logLens/appendToNotes'),
  /** The summary, an incident, a problem, a session or some log lines as a page for the editor. */
  page: request<PageParams, EditorPage>('logLens/page'),
  /** A question that an assistant asks through a tool; the answer is text. */
  ask: request<AskParams, AskAnswer>('logLens/ask'),
  /** The text with which the user asks an assistant about a line, a time, a finding or pasted lines. */
  prompt: request<PromptSubject, string>('logLens/prompt'),
};

/** Custom requests about archives (bundles). */
export const bundleRequests = {
  /** Opens an archive, and includes its logs in later answers. */
  open: request<BundleParams, OpenedBundle>('logLens/bundle/open'),
  /** Says whether `log-lens collect` or `share` wrote an archive, without opening it. */
  isCollected: request<BundleParams, boolean>('logLens/bundle/isCollected'),
  /** Returns the URI of a log that has been read from an archive or a compressed file, or else null. */
  readLog: request<BundleParams, string | null>('logLens/bundle/readLog'),
  /** Excludes its logs again. */
  close: request<BundleParams, null>('logLens/bundle/close'),
  /** Lists a folder in an archive. */
  list: request<BundleParams, BundleEntry[]>('logLens/bundle/list'),
  /** Returns the type and size of an entry. */
  stat: request<BundleParams, BundleStat>('logLens/bundle/stat'),
  /** Reads bytes of a file in an archive. */
  read: request<BundleReadParams, BundleBytes>('logLens/bundle/read'),
};

/** The one request of the LSP that our client sends by itself. */
export const foldingRanges = request<
  { textDocument: { uri: string } },
  { startLine: number; endLine: number; kind?: string }[]
>('textDocument/foldingRange');
