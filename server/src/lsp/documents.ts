import { t } from '#translate';
import { TextDocuments } from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import type { OpenTexts } from '../files/catalogue.ts';
import { readOnlyIds } from '../files/excerpts/notesLog.ts';
import { isFromOtherProgram, isLog, type LogFile, orGenericLog, type Unusable } from '../files/logFile.ts';
import { partAt } from '../files/partAt.ts';
import { viewThrough } from '../files/slices/sliceView.ts';
import { cached } from '../log/cached.ts';
import type { Clock } from '../log/clock.ts';
import { withPlainSpaces } from '../log/copiedText.ts';
import type { Dialect } from '../log/format.ts';
import type { LineSource } from '../log/lineSource.ts';
import { parseSliceUri, type Slice } from '../protocol/documentUris.ts';
import { quotesIds } from '../protocol/notes.ts';
import { waitUpTo } from '../reading/promises.ts';
import { findDatedLog, type DatedLog } from '../workspace/clocks/datedLogs.ts';
import { isNewLine } from '../workspace/clocks/withNewLines.ts';
import { clocksOf } from '../workspace/clocks/zones.ts';
import type { Settings } from '../workspace/settings.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import type { Workspace } from '../workspace/workspace.ts';

/** The documents that the editor has open and synchronises. */
export class Documents implements OpenTexts {
  readonly all = new TextDocuments<TextDocument>({
    create: (...parts) => TextDocument.create(...parts),
    // A change of language reopens a document with its latest text, and may overtake the edit that led to it.
    update: (document, changes, version) =>
      version > document.version ? TextDocument.update(document, changes, version) : document,
  });
  /**
   * The last text that was sent with a request. Its version is negative, so that it never equals that of a
   * synchronised document.
   */
  #sentText = { uri: '', version: 0, text: '' };

  /** The documents in plain text that turned out to be notes. */
  readonly plainNotes = new WeakSet<TextDocument>();

  /**
   * Returns the editor's text of a document that is not on disk. Notes always come from the editor, because
   * they are queried while they are edited.
   */
  unsaved(uri: string): ReturnType<OpenTexts['unsaved']> {
    const document = this.all.get(uri);
    if (document && (document.languageId === 'markdown' || this.plainNotes.has(document)))
      return { version: document.version, text: document.getText(), isMarkdown: true };
    if (uri.startsWith('file:')) return undefined;
    if (document) return { version: document.version, text: document.getText() };
    return this.#sentText.uri === uri ? this.#sentText : undefined;
  }

  /** Keeps the text that a request carries for a document that the editor does not synchronise. */
  keepSentText(params: object): void {
    const { uri, text } = params as { readonly uri?: unknown; readonly text?: unknown };
    if (typeof uri !== 'string' || typeof text !== 'string' || this.all.get(uri)) return;
    if (uri === this.#sentText.uri && text === this.#sentText.text) return;
    this.#sentText = { uri, version: this.#sentText.version - 1, text };
  }

  /** The lines of an open document, without no-break spaces; undefined when it is not open. */
  lines(uri: string): LineSource | undefined {
    const document = this.all.get(uri);
    return document && lineSource(document);
  }
}

function lineSource(document: TextDocument): LineSource {
  return {
    lineCount: document.lineCount,
    length: document.getText().length,
    lines: (from, to) => {
      const text = document.getText({ start: { line: from, character: 0 }, end: { line: to, character: 0 } });
      const lines = withPlainSpaces(text).split(/\r\n|\n|\r/);
      return lines.slice(0, to - from);
    },
  };
}

/** An open document and its log. The document may be a file, a slice or an archive entry. */
export interface DocumentInLog {
  readonly uri: string;
  readonly source: LineSource;
  readonly log: LogFile;
  /** Parses the document's lines. In a slice, line numbers start at the slice's first line. */
  readonly dialect: Dialect;
}

/** A document with its clock and the snapshot of all logs. */
export interface DocumentWithClock extends DocumentInLog {
  readonly snapshot: Snapshot;
  readonly clock: Clock;
  /** The time zones of all logs. */
  readonly zones: readonly string[];
}

interface OpenFiles {
  readonly documents: Documents;
  readonly workspace: Workspace;
}

/** Returns an open document as notes, if it is Markdown or plain text that quotes logs or ids. */
export async function notesIn(
  { documents, workspace }: OpenFiles,
  uri: string,
): Promise<LogFile | undefined> {
  const document = documents.all.get(uri);
  if (document?.languageId !== 'markdown' && document?.languageId !== 'plaintext') return undefined;
  if (document.languageId === 'plaintext' && !documents.plainNotes.has(document)) {
    const file = await workspace.catalogue.find(uri);
    if (isLog(file) ? !file.quoted : (file.genericLog ?? !quotesIds(document.getText()))) return undefined;
    if (!isLog(file) && isAccountedFor(file, document)) return idsIn(document);
    documents.plainNotes.add(document);
  }
  const file = await workspace.catalogue.find(uri);
  return isLog(file) && file.quoted ? file : undefined;
}

/** Whether answers use a file, or name it as not read. Reading it as notes would then change them. */
function isAccountedFor(file: Unusable, { uri, version }: TextDocument): boolean {
  if (!uri.startsWith('file:')) return file.convertedUri !== undefined;
  const isEdited = version > 1;
  return Boolean(file.convertedUri ?? file.attachment ?? file.isKnown ?? (file.looksLikeLog && !isEdited));
}

const idsByDocument = new WeakMap<TextDocument, LogFile>();

/** Reads the ids of a document for its hovers. No analysis sees the result. */
function idsIn(document: TextDocument): LogFile {
  const fingerprint = `text:${document.version}`;
  let log = idsByDocument.get(document);
  if (log?.fingerprint !== fingerprint)
    idsByDocument.set(document, (log = readOnlyIds(document.uri, fingerprint, document.getText())));
  return log;
}

/**
 * Finds the log of an open document. If the file holds several logs, `line` and `column` select one.
 * Undefined if the document is not a log.
 */
export async function documentInLog(
  { documents, workspace }: OpenFiles,
  uri: string,
  line?: number,
  column = 0,
): Promise<DocumentInLog | undefined> {
  const source = documents.lines(uri);
  if (!source) return undefined;
  const notes = await notesIn({ documents, workspace }, uri);
  // Requests without a line (outline, folding) are not answered for notes.
  if (notes) return line === undefined ? undefined : excerptAt(uri, notes, source, line, column);
  if (line === undefined && documents.all.get(uri)?.languageId === 'markdown') return undefined;
  const slice = parseSliceUri(uri);
  const catalogued = await workspace.catalogue.find(slice?.source ?? uri);
  // Nor are they answered for the log of a program other than ZooKeeper.
  const file = line === undefined ? catalogued : orGenericLog(catalogued);
  if (!isLog(file)) {
    const exported = file.convertedUri === undefined ? undefined : documents.all.get(uri);
    return exported && line !== undefined ? excerptAt(uri, idsIn(exported), source, line, column) : undefined;
  }
  if (file.quoted) return excerptAt(uri, file, source, line ?? 0, column);
  const log = line === undefined ? file : await partAt(file, line + (slice?.fromLine ?? 0));
  return { uri, source, log, dialect: dialectFor(log, slice) };
}

/** Returns the log excerpt at a position of notes. All other lines read as empty. */
function excerptAt(
  uri: string,
  notes: LogFile,
  { lineCount }: LineSource,
  line: number,
  column: number,
): DocumentInLog {
  // Of the records that share the line, the last that begins before the column is shown.
  const pieces = (notes.parts ?? []).flatMap((part) =>
    (part.joined?.lines ?? [])
      .filter((piece) => piece.isJoined && !piece.continues && piece.line === line && piece.column <= column)
      .map((piece) => ({ ...piece, part })),
  );
  const joined = pieces.sort((a, b) => a.column - b.column).at(-1);
  const log = joined?.part ?? notes.parts?.find(({ quoted }) => quoted?.has(line)) ?? notes;
  const piece = joined ?? (log === notes ? pieceAround(column, log.quoted?.get(line)) : undefined);
  const textOn = (at: number): string =>
    piece && at === line ? '\0'.repeat(piece.column) + piece.text : (log.quoted?.get(at) ?? '');
  const lines = (from: number, to: number): string[] =>
    Array.from({ length: Math.max(0, to - from) }, (_, index) => textOn(from + index));
  return { uri, source: { lineCount, lines }, log, dialect: log.dialect };
}

/** A longer line, such as a whole export, is read only this far on each side of a position. */
const MAX_REACH = 4_000;

function pieceAround(column: number, line = ''): { column: number; text: string } | undefined {
  const start = Math.max(0, column - MAX_REACH);
  return line.length > 2 * MAX_REACH
    ? { column: start, text: line.slice(start, column + MAX_REACH) }
    : undefined;
}

/** How long a request waits for the other logs' clocks if its own log has only JVM uptimes and no dates. */
const CLOCK_WAIT_MS = 500;
/** The wait for a log that has dates of its own. The other logs can only refine its time zone. */
const SHORT_CLOCK_WAIT_MS = 20;

/** Finds the clock of a document, as far as it can be determined within a short wait. */
export async function withClock(
  document: DocumentInLog,
  snapshot: Snapshot,
): Promise<DocumentWithClock | undefined> {
  const needsDates = document.log.dialect.timeBase === 'uptime';
  const logs = await snapshot.datedLogsWithin(needsDates ? CLOCK_WAIT_MS : SHORT_CLOCK_WAIT_MS);
  const datedLog = document.log.quoted
    ? await snapshot.datedExcerpt(document.log, logs)
    : (findDatedLog(document.log.parts?.[0] ?? document.log, logs) ??
      (await otherProgramWithClock(document.log, snapshot)));
  if (!datedLog) return undefined;
  const clock = snapshot.isPartial ? asProvisional(datedLog.clock) : datedLog.clock;
  const log = document.log.parts ? document.log : datedLog.log;
  const dialect = dialectFor(log, parseSliceUri(document.uri));
  // The clock of a log that got its dates from others does not fit the stamps that its lines alone give.
  if (log.dialect === document.log.dialect) lastClocks(snapshot.settings).set(document.log, clock);
  return { ...document, snapshot, log, dialect, clock, zones: logs.map((entry) => entry.clock.zone.name) };
}

/** The clock that was last found for each open log, under some settings. */
const lastClocks = cached(() => new WeakMap<LogFile, Clock>());

/** Returns the clock that {@link withClock} last found, or else the one that the log and the settings give. */
export async function lastKnownClock(log: LogFile, settings: Settings): Promise<Clock | undefined> {
  const last = lastClocks(settings).get(log);
  if (last) return last;
  const own = (await clocksOf([log], settings)).get(log.uri);
  return own && asProvisional(own);
}

/** Marks an assumed time zone as provisional. A log that has not been found yet may show the real one. */
function asProvisional(clock: Clock): Clock {
  if (!clock.zone.assumed) return clock;
  const reason = t('assumed for now, because the other logs are still being read');
  return { ...clock, zone: { ...clock.zone, reason } };
}

/** Finds the clock of another program's log, which may depend on the servers' clocks. */
async function otherProgramWithClock(log: LogFile, snapshot: Snapshot): Promise<DatedLog | undefined> {
  if (!isFromOtherProgram(log)) return undefined;
  await waitUpTo(CLOCK_WAIT_MS, snapshot.ensemble());
  return findDatedLog(log, await snapshot.dateOtherLogs());
}

/** Whether a line of a document was written after a snapshot was taken. */
export const isNewerThan = (
  snapshot: Snapshot,
  { uri, log }: DocumentInLog,
  line: number,
): Promise<boolean> => isNewLine(snapshot, log, line + (parseSliceUri(uri)?.fromLine ?? 0));

const dialectFor = (log: LogFile, slice: Slice | undefined): Dialect =>
  (slice ? viewThrough(log, slice) : log).dialect;
