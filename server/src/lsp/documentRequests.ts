import type {
  CodeLens,
  CodeLensParams,
  DocumentSymbol,
  DocumentSymbolParams,
  FoldingRange,
  FoldingRangeParams,
  SemanticTokens,
  SemanticTokensParams,
  SemanticTokensRangeParams,
  SymbolInformation,
} from 'vscode-languageserver/node';
import { memberIdentity } from '../correlation/members.ts';
import { codeLens } from '../features/document/codeLens.ts';
import { compactNotes } from '../features/document/compactNotes.ts';
import { compactView } from '../features/document/compactView.ts';
import { cursor } from '../features/document/cursor.ts';
import { documentSymbols } from '../features/document/documentSymbols.ts';
import { foldingRanges } from '../features/document/foldingRanges.ts';
import { allSemanticTokens, semanticTokens } from '../features/document/semanticTokens.ts';
import { mayHavePeerThread } from '../features/document/threadPeer.ts';
import { troubleLines } from '../features/document/troubleLines.ts';
import { addressesWithinTimeout } from '../features/hover/queryOtherLogs.ts';
import { detection } from '../features/logs/detection.ts';
import { isFromOtherProgram, isLog, orGenericLog } from '../files/logFile.ts';
import { incidentsIfReady } from '../incidents/incidents.ts';
import {
  type CompactParams,
  type CompactRange,
  type CursorAnswer,
  type CursorParams,
  type DetectionAnswer,
  type DetectionParams,
  parseSliceUri,
  sourceUriOf,
  type TroubleLines,
} from '../protocol/index.ts';
import { clientOfLog } from '../workspace/clients/clientLog.ts';
import { findLearners } from '../workspace/nodes/learnerConnections.ts';
import { reasonText } from '../workspace/nodes/ownerTexts.ts';
import { processName, originOf } from '../workspace/origin.ts';
import type { Context } from './context.ts';
import { documentInLog, isNewerThan, notesIn, withClock } from './documents.ts';

// Handlers for requests about one open document.

export async function outline(
  { editor }: Context,
  { textDocument }: DocumentSymbolParams,
  signal: AbortSignal,
): Promise<DocumentSymbol[] | SymbolInformation[]> {
  const document = await documentInLog(editor, textDocument.uri);
  if (!document) return [];
  const { source, dialect, log } = document;
  // Only server logs refer to peers by address.
  const snapshot = dialect.messages && (await editor.workspace.quickSnapshot(log));
  const addresses = snapshot && (await addressesWithinTimeout(snapshot, log.uri));
  const symbols = await documentSymbols(source, dialect, signal, addresses);
  return editor.supportsNestedSymbols ? symbols : flattenSymbols(symbols, textDocument.uri);
}

/** Flattens nested symbols, giving each the name of its container. */
function flattenSymbols(
  symbols: readonly DocumentSymbol[],
  uri: string,
  containerName?: string,
): SymbolInformation[] {
  return symbols.flatMap(({ name, kind, range, children = [] }) => [
    { name, kind, location: { uri, range }, ...(containerName === undefined ? {} : { containerName }) },
    ...flattenSymbols(children, uri, name),
  ]);
}

export async function folding(
  { editor }: Context,
  { textDocument }: FoldingRangeParams,
  signal: AbortSignal,
): Promise<FoldingRange[]> {
  const document = await documentInLog(editor, textDocument.uri);
  if (document) return foldingRanges(document.source, document.dialect, signal);
  // An application's log is found only with a line. Only its stack frames fold.
  const isInLogLanguage = editor.documents.all.get(textDocument.uri)?.languageId === 'log';
  const source = isInLogLanguage && editor.documents.lines(textDocument.uri);
  return source ? foldingRanges(source, undefined, signal) : [];
}

/** Returns the semantic tokens of the visible range, or of all of a short document. */
export async function colours(
  { editor }: Context,
  params: SemanticTokensParams | SemanticTokensRangeParams,
  signal: AbortSignal,
): Promise<SemanticTokens> {
  const { uri } = params.textDocument;
  const notes = await notesIn(editor, uri);
  const { source, dialect } = notes
    ? { source: editor.documents.lines(uri), dialect: notes.dialect }
    : ((await documentInLog(editor, uri)) ?? {});
  if (!source || !dialect) return { data: [] };
  const options = { isOwnClient: editor.hasOurCommands, signal, ...(notes && { notes }) };
  return 'range' in params
    ? semanticTokens(source, dialect, { ...options, range: params.range })
    : allSemanticTokens(source, dialect, options);
}

/** Says how the compact view draws some lines. Null if the document is not an open log. */
export async function compactLines(
  { editor }: Context,
  params: CompactParams,
): Promise<CompactRange[] | null> {
  const notes = await notesIn(editor, params.uri);
  if (notes) return compactNotes(notes, editor.documents.all.get(params.uri)?.lineCount ?? 0, params);
  // An application's log is found only with a line.
  const document =
    (await documentInLog(editor, params.uri)) ?? (await documentInLog(editor, params.uri, params.fromLine));
  if (!document) return null;
  const file = orGenericLog(await editor.workspace.catalogue.find(sourceUriOf(params.uri)));
  if (isLog(file) && file.quoted) return compactNotes(file, document.source.lineCount, params);
  const parts = (isLog(file) && file.parts) || [];
  const isShared =
    parts.some(({ dialect }) => dialect.prefix) ||
    document.log.recognition.parts?.some(({ isFromOwnServer }) => isFromOwnServer);
  const { source, log } = document;
  const hasPeers = source.lines(params.fromLine, params.toLine).some(mayHavePeerThread);
  // Drawing waits for no analysis. The client asks again when one has finished.
  const ensemble = editor.workspace.snapshots.latest?.ensembleIfBuilt;
  const learnerAt = hasPeers ? await findLearners(log, ensemble).catch(() => undefined) : undefined;
  return compactView(source, document.dialect, params, {
    parts: parts.map(({ dialect }) => dialect),
    isShared,
    learnerAt,
  });
}

/** Returns the lines to mark in the overview ruler. Null if the document is not an open log. */
export async function trouble(
  { editor }: Context,
  { uri }: { readonly uri: string },
  signal: AbortSignal,
): Promise<TroubleLines | null> {
  const document = await documentInLog(editor, uri);
  return document ? troubleLines(document.source, document.dialect, signal) : null;
}

export async function lenses(
  { editor }: Context,
  { textDocument: { uri } }: CodeLensParams,
  signal: AbortSignal,
): Promise<CodeLens[]> {
  await editor.workspace.setup.configured;
  if (!editor.workspace.setup.settings.lenses) return [];
  const document = await documentInLog(editor, uri);
  return document ? codeLens(uri, document.source, document.dialect, signal) : [];
}

/**
 * Returns the detected format of an open file, and the lines that identify it. Null if the file is not open.
 */
export async function detect({ editor }: Context, { uri }: DetectionParams): Promise<DetectionAnswer | null> {
  const source = editor.documents.lines(uri);
  if (!source) return null;
  const slice = parseSliceUri(uri);
  const log = await editor.workspace.catalogue.find(slice?.source ?? uri);
  if (!isLog(log)) return { reason: log.reason, clues: [] };
  const documentWithClock = await withClock(
    { uri, source, log, dialect: log.dialect },
    await editor.workspace.quickSnapshot(log),
  );
  // A slice (a part of a large log) does not begin with the first lines of that log, so pass none.
  const firstLines = slice ? { lineCount: 0, lines: () => [] } : source;
  return documentWithClock ? detection(log, firstLines, documentWithClock.clock) : null;
}

/**
 * Returns the server, role, time zone and time difference at the cursor. If the servers are not known yet,
 * they are identified in the background.
 */
export async function cursorAt(
  { editor, background, followUp }: Context,
  params: CursorParams,
): Promise<CursorAnswer | null> {
  const document = await documentInLog(editor, params.uri, params.line);
  const documentWithClock =
    document && (await withClock(document, await editor.workspace.quickSnapshot(document.log)));
  if (!documentWithClock) return null;
  const { snapshot } = documentWithClock;
  if (!snapshot.ensembleIfBuilt) background.whenIdle('servers', () => followUp.findServers(snapshot));
  const ensembleSnapshot = snapshot.forLog(documentWithClock.log.uri);
  const servers = ensembleSnapshot.ensembleIfBuilt;
  const history = incidentsIfReady(ensembleSnapshot)?.history;
  const uri = documentWithClock.log.convertedUri ?? documentWithClock.log.uri;
  const client = clientOfLog(uri, servers?.clients)?.name;
  const member = client ? undefined : servers?.memberOf(uri);
  const owner = client ? undefined : servers?.roster.owners.get(uri);
  const origin =
    !client && !member && isFromOtherProgram(documentWithClock.log) && processName(originOf(uri, snapshot));
  return {
    ...cursor({ ...documentWithClock, member, history, addresses: servers?.addresses }, params),
    // The role may have changed in the lines that are not analysed yet.
    ...(member && (await isNewerThan(snapshot, document, params.line)) && { member: memberIdentity(member) }),
    ...(client && { client }),
    ...(origin && { origin }),
    ...(owner && { reason: reasonText(owner.reason, snapshot.nameOf) }),
    // Without any server, a GC log may be that of any Java program.
    ...(servers && owner && !member && servers.members.length > 0 && { isUnassigned: true }),
  };
}
