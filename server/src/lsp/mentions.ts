import { t } from '#translate';
import {
  type DocumentHighlight,
  type Location,
  MessageType,
  ProgressType,
  type ReferenceParams,
  ShowMessageNotification,
  type TextDocumentPositionParams,
  type WorkDoneProgressParams,
  type WorkDoneProgressReporter,
} from 'vscode-languageserver/node';
import { hasSockets } from '../correlation/connections/followConnection.ts';
import { connectionAt, type ConnectionOfAddress } from '../features/navigation/connectionAt.ts';
import { referencesOfConnection } from '../features/navigation/connectionReferences.ts';
import { definition } from '../features/navigation/definition.ts';
import { documentHighlights } from '../features/navigation/documentHighlights.ts';
import { referencesInNotes } from '../features/navigation/notesReferences.ts';
import { toSliceLocations } from '../features/slices/sliceLocations.ts';
import type { LogFile } from '../files/logFile.ts';
import { tokenAt } from '../log/lineSource.ts';
import {
  alignedWithLine,
  decodedLogsToSearch,
  findReferences,
  logsToSearch,
  MAX_REFERENCES,
} from '../search/references.ts';
import { searchTargetOf, searchTargetOfPath } from '../search/searchTarget.ts';
import { pathAt } from '../search/znodePaths.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import type { Context } from './context.ts';
import { type DocumentInLog, documentInLog, withClock } from './documents.ts';

/** Finds every mention of a session, a transaction, an endpoint or a znode, in all logs and Markdown notes. */
export async function referencesAt(
  { connection, editor }: Context,
  { textDocument, position, workDoneToken, partialResultToken }: ReferenceParams,
  signal: AbortSignal,
): Promise<Location[]> {
  const document = await documentInLog(editor, textDocument.uri, position.line, position.character);
  const located = document && tokenAt(document.source, document.dialect, position);
  const path = document && pathAt(document.source, located?.token, position)?.path;
  const named = path === undefined ? located && searchTargetOf(located.token) : searchTargetOfPath(path);
  if (!document || !named) return [];
  const snapshot = await editor.workspace.snapshot(document.log, signal);
  const ofAddress =
    located && path === undefined ? await connectionOfToken(located, document, snapshot) : undefined;
  const target = ofAddress?.target ?? named;
  // Search other programs' logs only for session ids and paths, the only values that they print as the servers do.
  const logs = logsToSearch([
    ...snapshot.logs,
    ...(path !== undefined || located?.token.kind === 'session' ? snapshot.otherLogs : []),
  ]).filter(({ dialect }) => !(ofAddress && hasSockets(dialect)));
  const progressBar = connection.window.attachWorkDoneProgress(workDoneToken);
  const progress = startProgress(progressBar, logs);
  try {
    const sendPartial =
      partialResultToken === undefined
        ? undefined
        : (locations: Location[]) =>
            void connection.sendProgress(LOCATIONS_PROGRESS, partialResultToken, locations);
    const skipped = new Set<string>();
    const onSkipped = (uri: string): void => void skipped.add(uri);
    // The mentions of a connection's port are sorted out before they are sent.
    const mentions = await findReferences(logs, target, ofAddress ? undefined : sendPartial, {
      signal,
      progress,
      onSkipped,
    });
    const inLogs = ofAddress
      ? await referencesOfConnection(mentions, ofAddress, snapshot, { signal, onSkipped })
      : mentions;
    if (ofAddress) sendPartial?.(inLogs);
    const openText = (uri: string): string | undefined => editor.documents.all.get(uri)?.getText();
    const noted = await referencesInNotes(snapshot, target, inLogs, { signal, onSkipped, openText });
    const inNotes = noted.map(({ location }) => location);
    sendPartial?.(inNotes);
    const inDecoded: Location[] = [];
    for (const log of decodedLogsToSearch(snapshot.logs, target)) {
      const locations = await toSliceLocations(
        log,
        await findReferences([log], target, undefined, { signal, onSkipped }),
        { signal },
        snapshot,
      );
      sendPartial?.(locations);
      for (const location of locations) inDecoded.push(location);
    }
    if (skipped.size > 0)
      void connection.sendNotification(ShowMessageNotification.type, {
        type: MessageType.Warning,
        // Editors render links in a message, so it does not quote file names.
        message: t(
          'References may be missing. Files that are too large, unreadable or beyond {0} results: {1}.',
          MAX_REFERENCES,
          skipped.size,
        ),
      });
    // Results that were sent as partial results are not repeated.
    if (sendPartial) return [];
    const aligned = inLogs.map((location) => {
      const { line } = location.range.start;
      return alignedWithLine(
        location,
        editor.documents.lines(location.uri)?.lines(line, line + 1)[0],
        target,
      );
    });
    return [...aligned, ...inNotes, ...inDecoded];
  } finally {
    progressBar.done();
  }
}

/** Finds the connection of an address. Undefined for any other token, and on a line without a date. */
async function connectionOfToken(
  { token, recordContext }: NonNullable<ReturnType<typeof tokenAt>>,
  document: DocumentInLog,
  snapshot: Snapshot,
): Promise<ConnectionOfAddress | undefined> {
  const stamp = recordContext?.record.stamp;
  if (token.kind !== 'endpoint' || stamp === undefined || !Number.isFinite(stamp)) return undefined;
  // Identifying the servers corrects their clocks.
  await snapshot.ensemble();
  const dated = await withClock(document, snapshot);
  return dated && connectionAt({ token, uri: dated.log.uri, at: dated.clock.toInstant(stamp) }, snapshot);
}

const LOCATIONS_PROGRESS = new ProgressType<Location[]>();

/** Finds where the session or other item at a position originated. */
export async function definitionAt(
  { connection, editor }: Context,
  { textDocument, position, workDoneToken }: TextDocumentPositionParams & WorkDoneProgressParams,
  signal: AbortSignal,
): Promise<Location[]> {
  const document = await documentInLog(editor, textDocument.uri, position.line, position.character);
  const located = document && tokenAt(document.source, document.dialect, position);
  if (!located) return [];
  const { log } = document;
  const snapshot = await editor.workspace.snapshot(log, signal);
  const progressBar = connection.window.attachWorkDoneProgress(workDoneToken);
  progressBar.begin(t('Searching logs'), undefined, undefined, true);
  try {
    return await definition(
      located.token,
      snapshot,
      { log, stamp: located.recordContext?.record.stamp },
      { signal },
    );
  } finally {
    progressBar.done();
  }
}

/** Finds every mention in one document of the id or address at a position. */
export async function highlightsAt(
  { editor }: Context,
  { textDocument, position }: TextDocumentPositionParams,
  signal: AbortSignal,
): Promise<DocumentHighlight[]> {
  const document = await documentInLog(editor, textDocument.uri, position.line, position.character);
  const located = document && tokenAt(document.source, document.dialect, position);
  const target = located && searchTargetOf(located.token);
  if (target) return documentHighlights(document.source, document.dialect, target, signal);
  if (located?.token.kind !== 'timestamp') return [];
  // Without an answer, the editor would highlight the same year on every line.
  const { line } = position;
  const { start, end } = located.token;
  return [{ range: { start: { line, character: start }, end: { line, character: end } } }];
}

/** Starts a progress bar, and returns a function that reports the bytes searched. */
function startProgress(
  progressBar: WorkDoneProgressReporter,
  logs: readonly LogFile[],
): (bytes: number) => void {
  const total = logs.reduce((sum, { size }) => sum + size, 0);
  progressBar.begin(t('Searching logs'), 0, undefined, true);
  let shownPercent = 0;
  return (bytes) => {
    const percent = Math.min(100, Math.floor((100 * bytes) / Math.max(1, total)));
    if (percent > shownPercent) progressBar.report((shownPercent = percent));
  };
}
