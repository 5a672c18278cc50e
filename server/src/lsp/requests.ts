import { type CodeActionParams } from 'vscode-languageserver/node';
import { evidenceToShare } from '../features/correlate/evidence.ts';
import { codeActions } from '../features/document/codeActions.ts';
import { closeBundle, listBundle, openBundle, readBundle, statBundle } from '../features/logs/bundle.ts';
import { hasClientText } from '../files/clientText.ts';
import { recogniseDocument } from '../features/logs/recognise.ts';
import { editorPage } from '../features/page/editorPage.ts';
import { cutSlice, findFromSlice } from '../features/slices/slice.ts';
import { logDisplayInfo, sliceState } from '../features/slices/sliceState.ts';
import { timeline, timelineLine } from '../features/timeline/timeline.ts';
import {
  type BundleParams,
  type BundleReadParams,
  bundleRequests,
  commands,
  type CorrelateParams,
  type EnsembleChoice,
  type EvidenceParams,
  type FindParams,
  type LogDisplayInfoParams,
  type RecogniseParams,
  requests as customRequests,
  type SliceParams,
  type SliceStateParams,
  type TimelineLineParams,
} from '../protocol/index.ts';
import type { PageParams } from '../protocol/page.ts';
import { readCharts } from './chartRequests.ts';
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
import { hoverAt } from './hovers.ts';
import { listIncidents } from './listIncidents.ts';
import {
  addServers,
  answerAssistant,
  correlateWithPartialResults,
  countLogs,
  explainSession,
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
import { describeLine, listNotes, mergeLogs, readRecordText, writeNote } from './mergeRequests.ts';
import { shareReporter } from './shareRead.ts';
import { findDefaultZone, listDays, withNotesText } from './timeRequests.ts';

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

/** All requests that the server handles, by method. */
export const requests: Readonly<Record<string, Request>> = {
  'textDocument/hover': request(hoverAt, null),
  'textDocument/definition': request(definitionAt, []),
  'textDocument/references': request(referencesAt, []),
  'textDocument/implementation': request(otherLogsAt),
  'textDocument/documentHighlight': request(highlightsAt, []),
  'textDocument/documentSymbol': request(outline, []),
  'textDocument/foldingRange': request(folding, []),
  'textDocument/semanticTokens/full': request(colours, { data: [] }),
  'textDocument/semanticTokens/range': request(colours, { data: [] }),
  'textDocument/codeLens': request(lenses, []),
  'textDocument/codeAction': request(
    (_, { textDocument, range }: CodeActionParams) => codeActions(textDocument.uri, range),
    [],
  ),
  'workspace/symbol': request(findSymbols, []),

  [customRequests.recognise]: request(
    ({ editor }, params: RecogniseParams) => recogniseDocument(editor.workspace.catalogue, params),
    null,
  ),
  [customRequests.clientText]: request(
    (_, params: { texts: string[] }) => Promise.resolve(hasClientText(params)),
    false,
  ),
  [customRequests.detection]: request(detect, null),
  [customRequests.cursor]: request(cursorAt, null),
  [customRequests.compact]: request(compactLines, null),
  [customRequests.trouble]: request(trouble, null),
  [customRequests.inventory]: request(countLogs, null),
  [customRequests.owners]: request(listServersOfLogs, null),
  [customRequests.members]: request(addServers, null),
  [customRequests.before]: request(listRowsBefore),
  [customRequests.zone]: request(findDefaultZone, null),
  [customRequests.days]: request(listDays),
  [customRequests.logs]: request(listLogs),
  [customRequests.ask]: request(answerAssistant),
  [customRequests.prompt]: request(writePrompt),
  [customRequests.evidence]: request(
    async ({ editor: { workspace } }, { correlation, all }: EvidenceParams, signal) =>
      evidenceToShare(
        correlation,
        await workspace.snapshot(undefined, signal),
        'markdown',
        (uri) => workspace.shownPath(uri),
        all,
      ),
  ),
  [customRequests.page]: request(({ editor, connection }, params: PageParams, signal) =>
    editorPage(params, editor.workspace, {
      signal,
      progress: shareReporter(connection, params.progressToken),
    }),
  ),
  [customRequests.report]: request(reportText),
  [customRequests.merged]: request(mergeLogs),
  [customRequests.line]: request(describeLine),
  [customRequests.recordText]: request(readRecordText),
  [customRequests.notes]: request(listNotes),
  [customRequests.noteEntry]: request(writeNote),
  [customRequests.timeline]: request(async ({ editor }, choice: EnsembleChoice, signal) =>
    timeline(await editor.workspace.snapshot(undefined, signal), { signal }, choice),
  ),
  [customRequests.charts]: request(readCharts),
  [customRequests.timelineLine]: request(async ({ editor }, params: TimelineLineParams, signal) =>
    timelineLine(await editor.workspace.snapshot(undefined, signal), params, { signal }),
  ),
  [customRequests.slice]: request(({ editor }, params: SliceParams, signal) =>
    cutSlice(editor.workspace, params, { signal }),
  ),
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
  [commands.correlate]: request((context, params: CorrelateParams, signal) =>
    correlateWithPartialResults(context, withNotesText(context, params), signal),
  ),
  [commands.records]: request(recordsBetween),
  [commands.session]: request(explainSession),
  [commands.sessions]: request(listSessions),
  [commands.nodes]: request(listNodes),
  [commands.clocks]: request(measureClocks),
  [commands.incidents]: request(listIncidents),
};
