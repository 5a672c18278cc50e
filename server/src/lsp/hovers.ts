import { t } from '#translate';
import {
  CancellationToken,
  type Hover,
  type HoverParams,
  HoverRequest,
  MarkupContent,
  type Position,
} from 'vscode-languageserver/node';
import { findCauseOf, withCause } from '../features/hover/cause.ts';
import type { HoverContext } from '../features/hover/context.ts';
import { hover, zoneIndependentHover } from '../features/hover/hover.ts';
import { queryOtherLogs } from '../features/hover/queryOtherLogs.ts';
import { cached } from '../log/cached.ts';
import { tokenAt } from '../log/lineSource.ts';
import { copyFilterLink, copyLink, correlateLink, referencesLink } from '../output/markdownText.ts';
import { markdownAsText, tablesAsLists } from '../output/plainText.ts';
import { parseSliceUri } from '../protocol/documentUris.ts';
import type { ListedFinding } from '../protocol/incidents.ts';
import { pathAt } from '../search/znodePaths.ts';
import { TooManyFiles } from '../workspace/workspace.ts';
import type { Context } from './context.ts';
import {
  type DocumentInLog,
  documentInLog,
  type DocumentWithClock,
  lastKnownClock,
  withClock,
} from './documents.ts';
import type { Editor } from './editor.ts';
import { LateAnswers } from './lateAnswers.ts';
import { sessionHover } from './sessionHover.ts';
import { znodeHover } from './znodeHover.ts';

/** How long a hover waits for the other logs, in ms. The work then goes on, for the next hover. */
const WORKSPACE_WAIT_MS = 150;
/** The wait for a search whose result is what the user hovers for. */
const SEARCH_WAIT_MS = 2_000;

type LocatedToken = NonNullable<ReturnType<typeof tokenAt>>;

/** What the pointer is on. `requestedAt` is from `performance.now`. */
interface Target {
  readonly document: DocumentInLog;
  readonly located: LocatedToken | undefined;
  readonly position: Position;
  readonly requestedAt: number;
}

const answersByEditor = cached(() => new LateAnswers<{ readonly response: unknown }>());

/** Explains the token under the pointer. If the other logs take too long, it explains the line alone. */
export async function hoverAt(request: Context, { textDocument, position }: HoverParams): Promise<unknown> {
  const { editor } = request;
  const { uri } = textDocument;
  const requestedAt = performance.now();
  const document = await documentInLog(editor, uri, position.line, position.character);
  if (!document) return null;
  const located = tokenAt(document.source, document.dialect, position);
  const path = pathAt(document.source, located?.token, position);
  if (!located && !path) return null;
  const target = { document, located, position, requestedAt };
  // A line alone shows nothing about a znode.
  const isSearch = !located || path?.isZnode || (request.followUp.hasReadLogs && needsSearch(located));
  const place = [uri, position.line, located?.token.start, located?.token.end, path?.start];
  const answer = await answersByEditor(editor).within(
    requestedAt + (isSearch ? SEARCH_WAIT_MS : WORKSPACE_WAIT_MS) - performance.now(),
    [...place, editor.documents.all.get(uri)?.version, document.log, editor.workspace.setup.settings],
    async () => ({ response: await explainOrDelegate(request, target) }),
  );
  return answer ? answer.response : inSupportedFormat(editor, await explainLineAlone(editor, target));
}

const needsSearch = ({ token }: LocatedToken): boolean =>
  token.kind === 'session' ||
  token.kind === 'endpoint' ||
  (token.kind === 'fact' && token.explanation.ping !== undefined);

async function explainOrDelegate(request: Context, target: Target): Promise<unknown> {
  const { editor, delegate } = request;
  try {
    return inSupportedFormat(editor, await explainWithAllLogs(request, target));
  } catch (error) {
    if (!delegate || !(error instanceof TooManyFiles)) throw error;
    const params: HoverParams = { textDocument: { uri: target.document.uri }, position: target.position };
    return delegate.answer({ method: HoverRequest.method, params }, CancellationToken.None);
  }
}

/** Explains a token without reading any other log, and says that this is provisional. */
async function explainLineAlone(
  editor: Editor,
  { document, located, position }: Target,
): Promise<Hover | null> {
  const clock = await lastKnownClock(document.log, editor.workspace.setup.settings);
  const context = clock && { ...document, ...displayOptions(editor, document), clock, zones: [] };
  const result = context && hover(context, position, located);
  if (!result || !MarkupContent.is(result.contents)) return null;
  const note = t('The logs are still being read. Hover again in a moment.');
  return { ...result, contents: { kind: 'markdown', value: `${result.contents.value}\n\n${note}` } };
}

function displayOptions(
  editor: Editor,
  { uri, log }: DocumentInLog,
): Pick<HoverContext, 'isExcerpt' | 'popup' | 'correlateLink' | 'referencesLink'> {
  const isExcerpt = log.quoted !== undefined;
  if (!editor.hasOurCommands || !editor.supportsMarkdown) return { isExcerpt };
  return {
    isExcerpt,
    popup: { copyLink },
    correlateLink: (line) => correlateLink(uri, line),
    referencesLink: (line, character) => referencesLink(uri, line, character),
  };
}

function inSupportedFormat(editor: Editor, result: Hover | null): Hover | null {
  if (!result || !MarkupContent.is(result.contents)) return result;
  const { value } = result.contents;
  if (!editor.supportsMarkdown)
    return { ...result, contents: { kind: 'plaintext', value: markdownAsText(value) } };
  return editor.supportsTables
    ? result
    : { ...result, contents: { kind: 'markdown', value: tablesAsLists(value) } };
}

async function explainWithAllLogs(request: Context, target: Target): Promise<Hover | null> {
  const { editor } = request;
  const { document, located, position, requestedAt } = target;
  const ofZnode = await znodeHover(editor, document, located?.token, position);
  if (ofZnode) return ofZnode;
  if (!located) return null;
  const hasLinks = editor.hasOurCommands && editor.supportsMarkdown;
  if (located.token.kind === 'session')
    return sessionHover(request, document, { ...position, requestedAt }, located.token.id);
  const popup = hasLinks ? { copyLink } : undefined;
  const cause = await causeAt(editor, document, located, position);
  // A hover that does not depend on the time zone, such as on a class name, need not wait for the other logs.
  const zoneIndependent = zoneIndependentHover(
    withCauseExplanation(located, cause, hasLinks),
    position,
    popup,
  );
  if (zoneIndependent) return zoneIndependent;
  const documentWithClock = await amongAllLogs(editor, document);
  // Find the token again, because the document's dialect may have changed now that its clock is known.
  const finalToken =
    documentWithClock && tokenAt(documentWithClock.source, documentWithClock.dialect, position);
  if (!finalToken) return null;
  const context: HoverContext = {
    ...documentWithClock,
    ...displayOptions(editor, documentWithClock),
    otherLogs: await queryOtherLogs(
      documentWithClock.snapshot,
      hasLinks ? copyFilterLink : undefined,
      { uri: documentWithClock.log.uri, clock: documentWithClock.clock },
      finalToken,
    ),
    // In a decoded capture, line N is the packet that Wireshark calls frame N.
    ...(documentWithClock.dialect.connections?.segment
      ? { frame: lineInLog(documentWithClock.uri, position.line) + 1 }
      : {}),
  };
  return hover(context, position, withCauseExplanation(finalToken, cause, hasLinks)) ?? null;
}

/** Finds the clock of a document, once all logs are found. */
async function amongAllLogs(editor: Editor, document: DocumentInLog): Promise<DocumentWithClock | undefined> {
  const snapshot = await editor.workspace.quickSnapshot(document.log);
  // Until then, the logs found so far give provisional hovers their time zone.
  if (snapshot.isPartial) await withClock(document, snapshot);
  return withClock(document, await snapshot.complete());
}

/** Finds the incident or problem whose cause is shown by the message or exception under the pointer. */
async function causeAt(
  editor: Editor,
  document: DocumentInLog,
  { token, recordContext }: LocatedToken,
  { line }: Position,
): Promise<ListedFinding | undefined> {
  // A `fact` token is a part of the line with a ready explanation, such as a known message or exception.
  if (token.kind !== 'fact' || !recordContext || !document.dialect.catalogue) return undefined;
  const { line: firstLine, endLine } = recordContext.record;
  const lines = document.source.lines(firstLine, endLine + 1);
  const [record] = document.dialect.read({ firstLine, lines, offsets: lines.map(() => 0) });
  const text = lines[line - firstLine]?.slice(token.start, token.end);
  if (!record || text === undefined) return undefined;
  const recordText = [record.message, record.fields['exception'], ...(record.causes ?? [])].join('\n');
  if (!recordText.includes(text.replace(/^Caused by: /, ''))) return undefined;
  const documentWithClock = await amongAllLogs(editor, document);
  if (!documentWithClock) return undefined;
  const inLog = { ...record, line: lineInLog(documentWithClock.uri, record.line) };
  return findCauseOf(
    inLog,
    { uri: documentWithClock.log.uri, at: documentWithClock.clock.toInstant(record.stamp) },
    documentWithClock.snapshot,
  );
}

/** Adds the cause and its advice to the explanation of a message's token. */
const withCauseExplanation = (
  located: LocatedToken,
  cause: ListedFinding | undefined,
  linksToPage: boolean,
): LocatedToken =>
  cause && located.token.kind === 'fact'
    ? {
        ...located,
        token: { ...located.token, explanation: withCause(located.token.explanation, cause, linksToPage) },
      }
    : located;

/** Converts a line number of a document, which may be a slice, to that of its log. */
const lineInLog = (uri: string, line: number): number => line + (parseSliceUri(uri)?.fromLine ?? 0);
