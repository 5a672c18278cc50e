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
  bundleRequests,
  type Command,
  commands,
  type Request,
  requests as customRequests,
  type UpdateOptions,
} from '../protocol/index.ts';
import type { Context, Handler } from './context.ts';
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
import { shareLogs } from './shareLogs.ts';
import { shareReporter } from './shareRead.ts';
import { readCharts, readTimeline } from './timelineRequests.ts';
import { findDefaultZone, listDays, withNotesText } from './timeRequests.ts';
import { paced } from './paced.ts';

/**
 * A request's handler, and the response to send after an internal error. If `fallback` is undefined, the
 * error is shown to the user.
 */
export interface Route<Params = never, Result = unknown> {
  readonly handler: Handler<Params, Result>;
  readonly fallback: Result | undefined;
}

/** The routes that some declared requests need, under the same keys. */
type Routes<Declared> = {
  readonly [Key in keyof Declared]: Declared[Key] extends Request<infer Params, infer Result>
    ? Route<Params, Result>
    : Declared[Key] extends Command<infer Params, infer Result>
      ? Route<Params, Result>
      : never;
};

const request = <Params, Result>(
  handler: Handler<Params, Result>,
  fallback?: Result,
): Route<Params, Result> => ({ handler, fallback });

/** A request that a view repeats when the findings are renewed. Its work delays the next renewal. */
const charged = <Params, Result>(
  handler: Handler<Params, Result>,
  fallback?: Result,
): Route<Params, Result> =>
  request<Params, Result>(
    (context, params, signal) => context.editor.watcher.charge(async () => handler(context, params, signal)),
    fallback,
  );

/** A request that is answered from the logs as they are now, unless it is only an update. */
const renewing = <Params, Result>(
  handler: Handler<Params, Result>,
  fallback?: Result,
): Route<Params, Result> =>
  charged<Params, Result>((context, params, signal) => {
    if (!(params as UpdateOptions).isUpdate) context.editor.watcher.renew();
    return handler(context, params, signal);
  }, fallback);

/** A handler whose locations are converted to the documents and lines that the editor shows. */
const located =
  <Params extends TextDocumentPositionParams>(
    handler: (context: Context, params: Params, signal: AbortSignal) => Promise<Location[]>,
  ): Handler<Params, Location[]> =>
  async (context, params, signal) => {
    const { editor } = context;
    const locations = await locationsInEditor(await handler(context, params, signal), editor);
    if (!editor.hasOurCommands) return locations;
    return withLargeLogsSliced(locations, params.textDocument.uri, editor.workspace, { signal });
  };

/** A handler that gets a correlation back from the client, with the lines that the editor shows. */
const continuing =
  <Params, Result>(handler: Handler<Params, Result>): Handler<Params, Result> =>
  async (context, params, signal) => {
    const { editor } = context;
    return toEditorLines(await handler(context, toEngineLines(params, editor), signal), [], editor);
  };

const standardRoutes: Readonly<Record<string, Route>> = {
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
};

const customRoutes: Routes<typeof customRequests> = {
  recognise: request(({ editor }, params) => recogniseDocument(editor.workspace.catalogue, params), null),
  subject: request(({ editor }, params) => findSubject(editor.workspace.catalogue, params), null),
  detection: request(detect, null),
  cursor: request(cursorAt, null),
  compact: request(compactLines, null),
  trouble: request(trouble, null),
  inventory: request(countLogs, null),
  owners: request(listServersOfLogs, null),
  members: charged(continuing(addServers), null),
  before: charged(continuing(listRowsBefore)),
  zone: request(findDefaultZone, null),
  days: request(listDays),
  logs: request(listLogs),
  ask: renewing(answerAssistant),
  prompt: renewing(writePrompt),
  evidence: request(async ({ editor }, { correlation, all }, signal) =>
    evidenceToShare(
      toEngineLines(correlation, editor),
      await editor.workspace.snapshot(undefined, signal),
      'markdown',
      (uri) => editor.workspace.shownPath(uri),
      all,
    ),
  ),
  page: charged(({ editor, connection }, params, signal) =>
    editorPage(params, editor.workspace, {
      signal,
      progress: shareReporter(connection, params.progressToken),
    }),
  ),
  report: renewing(reportText),
  share: renewing(shareLogs),
  merged: charged(mergeLogs),
  newRows: request(listNewRows, null),
  line: request(describeLine),
  recordText: request(readRecordText),
  notes: charged(listNotes),
  noteEntry: renewing(writeNote),
  notesFormat: request(readNotesFormat),
  appendToNotes: request(appendNote),
  timeline: charged(readTimeline),
  charts: charged(readCharts),
  timelineLine: request(async ({ editor }, params, signal) =>
    timelineLine(await editor.workspace.snapshot(undefined, signal), params, { signal }),
  ),
  slice: request(({ editor }, params, signal) => {
    // A time is looked up in a snapshot.
    if ('at' in params && ('time' in params.at || 'instant' in params.at)) editor.watcher.renew();
    return cutSlice(editor.workspace, params, { signal });
  }),
  sliceState: request(({ editor }, params, signal) => sliceState(editor.workspace, params, signal)),
  find: request(({ editor, connection }, params, signal) =>
    findFromSlice(editor.workspace, params, {
      signal,
      progress: shareReporter(connection, params.progressToken),
    }),
  ),
  showing: request(({ editor }, params, signal) => logDisplayInfo(editor.workspace, params, signal)),
};

const bundleRoutes: Routes<typeof bundleRequests> = {
  open: request(({ editor }, params, signal) => openBundle(editor.workspace, params, { signal })),
  isCollected: request((_, params, signal) => isCollectedBundle(params, signal), false),
  readLog: request(({ editor }, params, signal) => readLogIn(editor.workspace, params, signal)),
  close: request(({ editor }, params) => closeBundle(editor.workspace, params)),
  list: request(({ editor }, params, signal) => listBundle(editor.workspace, params, { signal })),
  stat: request(({ editor }, params, signal) => statBundle(editor.workspace, params, { signal })),
  read: request(({ editor }, params, signal) => readBundle(editor.workspace, params, { signal })),
};

const commandRoutes: Routes<typeof commands> = {
  correlate: renewing((context, params, signal) =>
    correlateWithPartialResults(context, withNotesText(context, params), signal),
  ),
  records: renewing(recordsBetween),
  session: renewing(answerSessionCommand),
  sessions: renewing(listSessions),
  nodes: renewing(listNodes),
  clocks: renewing(measureClocks),
  incidents: renewing(listIncidents),
};

const byName = <Key extends string>(
  names: Readonly<Record<Key, string>>,
  routes: Readonly<Record<Key, Route>>,
): Record<string, Route> =>
  Object.fromEntries((Object.keys(names) as Key[]).map((key) => [names[key], routes[key]]));

/** All requests that the server handles, by method. */
export const requests: Readonly<Record<string, Route>> = {
  ...standardRoutes,
  ...byName(customRequests, customRoutes),
  ...byName(bundleRequests, bundleRoutes),
};

/** The handlers of `workspace/executeCommand`, by command. */
export const commandRequests: Readonly<Record<string, Route>> = byName(commands, commandRoutes);
