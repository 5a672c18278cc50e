import { allLogs } from '../features/allLogs/allLogs.ts';
import { familyTemplate } from '../features/allLogs/familyTemplate.ts';
import { locateRecord, logLine, recordText } from '../features/allLogs/logLine.ts';
import { type MergedLogs, newRows } from '../features/allLogs/newRows.ts';
import { isInRawSamples } from '../features/allLogs/rawSamples.ts';
import { withLineOnDisk } from '../features/correlate/lineOnDisk.ts';
import { newEntries } from '../features/notes/newEntries.ts';
import { notedLines } from '../features/notes/notedLines.ts';
import { fromSliceToLog } from '../features/slices/sliceOrigin.ts';
import { appendToNotes, formatOfNotes } from '../files/notes.ts';
import {
  type LineLocation,
  type LogLineAnswer,
  type MergedLog,
  type MergedParams,
  type NewRows,
  type NewRowsParams,
  type NoteEntryParams,
  type NotesAddition,
  type NotesAnswer,
  type NotesFormat,
  type NotesParams,
  sourceUriOf,
} from '../protocol/index.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import type { Context } from './context.ts';
import type { Editor } from './editor.ts';
import { shareReporter } from './shareRead.ts';

// Handlers for All Logs and for notes.

/** New rows continue the last answer, so that they never wait for an analysis. */
const lastMerged = new WeakMap<Editor, MergedLogs>();

export async function mergeLogs(
  { editor, connection }: Context,
  params: MergedParams,
  signal: AbortSignal,
): Promise<MergedLog> {
  const progress = shareReporter(connection, params.progressToken);
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  const noted = await notedLines(snapshot, { texts: editor.documents }, { signal });
  const pinned = noted.flatMap(({ original }) => original ?? []).concat(params.filter.pinned ?? []);
  const needsRawData = params.filter.pinned?.some((line) => isInRawSamples(line, snapshot));
  return allLogs(
    snapshot,
    { ...params, filter: { ...params.filter, pinned }, ...(needsRawData && { defersRawData: false }) },
    { signal, progress, onSources: (sources) => lastMerged.set(editor, { snapshot, sources }) },
  );
}

export function listNewRows(
  { editor }: Context,
  params: NewRowsParams,
  signal: AbortSignal,
): Promise<NewRows> | null {
  editor.workspace.checkFileLimit();
  const merged = lastMerged.get(editor);
  const { latest } = editor.watcher;
  return merged && latest ? newRows(merged, latest, params, { signal }) : null;
}

/** Returns the files with the lines that a held snapshot lacks. */
const latestFiles = async ({ workspace }: Editor, held: Snapshot, uri: string): Promise<Snapshot> =>
  workspace.snapshots.growth ? (await workspace.peek(sourceUriOf(uri))).snapshot : held;

export async function describeLine(
  { editor }: Context,
  location: LineLocation,
  signal: AbortSignal,
): Promise<LogLineAnswer> {
  const snapshot = await editor.workspace.snapshot(sourceUriOf(location.uri), signal);
  const latest = await latestFiles(editor, snapshot, location.uri);
  const line = await lineInLog(editor, latest, location, signal);
  const answer = await logLine(snapshot, line, { signal, latest });
  const family = await familyTemplate(await locateRecord(snapshot, line, { signal, latest }));
  return { ...answer, template: family ?? answer.template };
}

export async function readRecordText(
  { editor }: Context,
  location: LineLocation,
  signal: AbortSignal,
): Promise<string[]> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  return recordText(snapshot, location, { signal, latest: await latestFiles(editor, snapshot, '') });
}

export async function listNotes(
  { editor }: Context,
  params: NotesParams,
  signal: AbortSignal,
): Promise<NotesAnswer> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  const noted = await notedLines(snapshot, { ...params, texts: editor.documents }, { signal });
  return { files: snapshot.notes.filter((uri) => uri.startsWith('file:')), noted };
}

export const readNotesFormat = (_: Context, { notesUri = '' }: NotesParams): Promise<NotesFormat> =>
  formatOfNotes(notesUri);

export async function appendNote(_: Context, { notesUri, base64 }: NotesAddition): Promise<undefined> {
  await appendToNotes(notesUri, Buffer.from(base64, 'base64'));
}

export async function writeNote(
  { editor }: Context,
  params: NoteEntryParams,
  signal: AbortSignal,
): Promise<string> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  const ranges = await mapConcurrently(params.ranges, 1, async (range) => {
    const { uri, line } = await lineInLog(editor, snapshot, range, signal);
    return { uri, line, endLine: line + range.endLine - range.line };
  });
  return newEntries(snapshot, { ...params, ranges, texts: editor.documents }, { signal });
}

/** Translates a line of a document, which may be a slice or outdated, to its log on disk. */
export async function lineInLog<Params>(
  { documents }: Editor,
  snapshot: Snapshot,
  params: Params,
  signal: AbortSignal,
): Promise<Params> {
  const onDisk = await withLineOnDisk(snapshot, (uri) => documents.lines(uri), params, signal);
  return fromSliceToLog(snapshot, onDisk, signal, (uri) => documents.all.get(uri)?.lineCount);
}
