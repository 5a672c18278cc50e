import type { CodeActionParams, Location, TextDocumentPositionParams } from 'vscode-languageserver/node';
import { evidenceToShare } from '../features/correlate/evidence.ts';
import { codeActions } from '../features/document/codeActions.ts';
import {
  closeBundle,
  isCollectedBundle,
  listBundle,
  openBundle,
  readLogIn,
  readBundle,
  statBundle,
} from '../features/logs/bundle.ts';
import { recogniseDocument } from '../features/logs/recognise.ts';
import { editorPage } from '../features/page/editorPage.ts';
import { cutSlice, findFromSlice } from '../features/slices/slice.ts';
import { withLargeLogsSliced } from '../features/slices/sliceLocations.ts';
import { logDisplayInfo, sliceState } from '../features/slices/sliceState.ts';
import { timelineLine } from '../features/timeline/timeline.ts';
import { findSubject } from '../files/subject.ts';
import {
  type BundleParams,
  type BundleReadParams,
  bundleRequests,
  commands,
  type CorrelateParams,
  type EvidenceParams,
  type FindParams,
  type LogDisplayInfoParams,
  type RecogniseParams,
  requests as customRequests,
  type SliceParams,
  type SliceStateParams,
  type SubjectParams,
  type TimelineLineParams,
  type UpdateOptions,
} from '../protocol/index.ts';
import type { PageParams } from '../protocol/page.ts';
import type { Handler } from './context.ts';
import {
  colours,
  compactLines,
  cursorAt,
  detect,
  folding,
  lenses,
  outline,
  trouble,
} from './documentRequests.ts';
import { locationsInEditor, toEditorLines, toEngineLines } from './editorLines.ts';
import { hoverAt } from './hovers.ts';
import { listIncidents } from './listIncidents.ts';
import {
  addServers,
  answerAssistant,
  correlateWithPartialResults,
  countLogs,
  answerSessionCommand,
  findSymbols,
  listLogs,
  listNodes,
  listRowsBefore,
  listServersOfLogs,
  listSessions,
  measureClocks,
  otherLogsAt,
  recordsBetween,
  reportText,
  writePrompt,
} from './logRequests.ts';
import { definitionAt, highlightsAt, referencesAt } from './mentions.ts';
import {
  appendNote,
  describeLine,
  listNewRows,
  listNotes,
  mergeLogs,
  readNotesFormat,
  readRecordText,
  writeNote,
} from './mergeRequests.ts';
import { shareReporter } from './shareRead.ts';
import { readCharts, readTimeline } from './timelineRequests.ts';
import { findDefaultZone, listDays, withNotesText } from './timeRequests.ts';
import { paced } from './paced.ts';

/**
 * A request's handler, and the response to send after an internal error. If `fallback` is undefined, the
 * error is shown to the user.
 */
export interface Request {
  readonly handler: Handler;
  readonly fallback: unknown;
}

const request = <Params>(handler: Handler<Params>, fallback?: unknown): Request => ({
  handler,
  fallback,
});

/** A request that a view repeats when the findings are renewed. Its work delays the next renewal. */
const charged = <Params>(handler: Handler<Params>, fallback?: unknown): Request =>
  request<Params>(
    (context, params, signal) => context.editor.watcher.charge(() => handler(context, params, signal)),
    fallback,
  );

/** A request that is answered from the logs as they are now, unless it is only an update. */
const renewing = <Params>(handler: Handler<Params>, fallback?: unknown): Request =>
  charged<Params>((context, params, signal) => {
    if (!(params as UpdateOptions).isUpdate) context.editor.watcher.renew();
    return handler(context, params, signal);
  }, fallback);

/** A handler whose locations are converted to the documents and lines that the editor shows. */
const located =
  <Params extends TextDocumentPositionParams>(
    handler: (...args: Parameters<Handler<Params>>) => Promise<Location[]>,
  ): Handler<Params> =>
  async (context, params, signal) => {
    const { editor } = context;
    const locations = await locationsInEditor(await handler(context, params, signal), editor);
    if (!editor.hasOurCommands) return locations;
    return withLargeLogsSliced(locations, params.textDocument.uri, editor.workspace, { signal });
  };

/** A handler that gets a correlation back from the client, with the lines that the editor shows. */
const continuing =
  <Params>(handler: Handler<Params>): Handler<Params> =>
  async (context, params, signal) => {
    const { editor } = context;
    return toEditorLines(await handler(context, toEngineLines(params, editor), signal), [], editor);
  };

/** All requests that the server handles, by method. */
export const requests: Readonly<Record<string, Request>> = {
  'textDocument/hover': request(hoverAt, null),
  'textDocument/definition': renewing(located(definitionAt), []),
  'textDocument/references': renewing(located(referencesAt), []),
  'textDocument/implementation': renewing(located(otherLogsAt)),
  'textDocument/documentHighlight': request(highlightsAt, []),
  'textDocument/documentSymbol': request(paced(outline), []),
  'textDocument/foldingRange': request(paced(folding), []),
  'textDocument/semanticTokens/full': request(colours, { data: [] }),
  'textDocument/semanticTokens/range': request(colours, { data: [] }),
  'textDocument/codeLens': request(paced(lenses), []),
  'textDocument/codeAction': request(
    (_, { textDocument, range }: CodeActionParams) => codeActions(textDocument.uri, range),
    [],
  ),
  'workspace/symbol': request(findSymbols, []),

  [customRequests.recognise]: request(
    ({ editor }, params: RecogniseParams) => recogniseDocument(editor.workspace.catalogue, params),
    null,
  ),
  [customRequests.subject]: request(
    ({ editor }, params: SubjectParams) => findSubject(editor.workspace.catalogue, params),
    null,
  ),
  [customRequests.detection]: request(detect, null),
  [customRequests.cursor]: request(cursorAt, null),
  [customRequests.compact]: request(compactLines, null),
  [customRequests.trouble]: request(trouble, null),
  [customRequests.inventory]: request(countLogs, null),
  [customRequests.owners]: request(listServersOfLogs, null),
  [customRequests.members]: charged(continuing(addServers), null),
  [customRequests.before]: charged(continuing(listRowsBefore)),
  [customRequests.zone]: request(findDefaultZone, null),
  [customRequests.days]: request(listDays),
  [customRequests.logs]: request(listLogs),
  [customRequests.ask]: renewing(answerAssistant),
  [customRequests.prompt]: renewing(writePrompt),
  [customRequests.evidence]: request(async ({ editor }, { correlation, all }: EvidenceParams, signal) =>
    evidenceToShare(
      toEngineLines(correlation, editor),
      await editor.workspace.snapshot(undefined, signal),
      'markdown',
      (uri) => editor.workspace.shownPath(uri),
      all,
    ),
  ),
  [customRequests.page]: charged(({ editor, connection }, params: PageParams, signal) =>
    editorPage(params, editor.workspace, {
      signal,
      progress: shareReporter(connection, params.progressToken),
    }),
  ),
  [customRequests.report]: renewing(reportText),
  [customRequests.merged]: charged(mergeLogs),
  [customRequests.newRows]: request(listNewRows, null),
  [customRequests.line]: request(describeLine),
  [customRequests.recordText]: request(readRecordText),
  [customRequests.notes]: charged(listNotes),
  [customRequests.noteEntry]: renewing(writeNote),
  [customRequests.notesFormat]: request(readNotesFormat),
  [customRequests.appendToNotes]: request(appendNote),
  [customRequests.timeline]: charged(readTimeline),
  [customRequests.charts]: charged(readCharts),
  [customRequests.timelineLine]: request(async ({ editor }, params: TimelineLineParams, signal) =>
    timelineLine(await editor.workspace.snapshot(undefined, signal), params, { signal }),
  ),
  [customRequests.slice]: request(({ editor }, params: SliceParams, signal) => {
    // A time is looked up in a snapshot.
    if ('at' in params && ('time' in params.at || 'instant' in params.at)) editor.watcher.renew();
    return cutSlice(editor.workspace, params, { signal });
  }),
  [customRequests.sliceState]: request(({ editor }, params: SliceStateParams, signal) =>
    sliceState(editor.workspace, params, signal),
  ),
  [customRequests.find]: request(({ editor, connection }, params: FindParams, signal) =>
    findFromSlice(editor.workspace, params, {
      signal,
      progress: shareReporter(connection, params.progressToken),
    }),
  ),
  [customRequests.showing]: request(({ editor }, params: LogDisplayInfoParams, signal) =>
    logDisplayInfo(editor.workspace, params, signal),
  ),

  [bundleRequests.open]: request(({ editor }, params: BundleParams, signal) =>
    openBundle(editor.workspace, params, { signal }),
  ),
  [bundleRequests.isCollected]: request(
    (_, params: BundleParams, signal) => isCollectedBundle(params, signal),
    false,
  ),
  [bundleRequests.readLog]: request(({ editor }, params: BundleParams, signal) =>
    readLogIn(editor.workspace, params, signal),
  ),
  [bundleRequests.close]: request(({ editor }, params: BundleParams) =>
    closeBundle(editor.workspace, params),
  ),
  [bundleRequests.list]: request(({ editor }, params: BundleParams, signal) =>
    listBundle(editor.workspace, params, { signal }),
  ),
  [bundleRequests.stat]: request(({ editor }, params: BundleParams, signal) =>
    statBundle(editor.workspace, params, { signal }),
  ),
  [bundleRequests.read]: request(({ editor }, params: BundleReadParams, signal) =>
    readBundle(editor.workspace, params, { signal }),
  ),
};

/** The handlers of `workspace/executeCommand`, by command. */
export const commandRequests: Readonly<Record<string, Request>> = {
  [commands.correlate]: renewing((context, params: CorrelateParams, signal) =>
    correlateWithPartialResults(context, withNotesText(context, params), signal),
  ),
  [commands.records]: renewing(recordsBetween),
  [commands.session]: renewing(answerSessionCommand),
  [commands.sessions]: renewing(listSessions),
  [commands.nodes]: renewing(listNodes),
  [commands.clocks]: renewing(measureClocks),
  [commands.incidents]: renewing(listIncidents),
};
