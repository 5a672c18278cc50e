import { type Hover, type HoverParams, MarkupContent, type Position } from 'vscode-languageserver/node';
import { tokenAt } from '../features/document/lineSource.ts';
import { findCauseOf, withCause } from '../features/hover/cause.ts';
import type { HoverContext } from '../features/hover/context.ts';
import { hover, zoneIndependentHover } from '../features/hover/hover.ts';
import { queryOtherLogs } from '../features/hover/queryOtherLogs.ts';
import { copyFilterLink, copyLink, correlateLink } from '../features/text/markdown.ts';
import { plainText, tablesAsLists } from '../features/text/plainText.ts';
import { parseSliceUri } from '../protocol/documentUris.ts';
import type { Incident, Problem } from '../protocol/incidents.ts';
import { waitUpTo } from '../reading/promises.ts';
import type { Context } from './context.ts';
import { type DocumentInLog, documentInLog, withClock } from './documents.ts';
import type { Editor } from './editor.ts';
import { sessionHover } from './sessionHover.ts';
import { znodeHover } from './znodeHover.ts';

/** Explains the token under the pointer, in a format that the editor supports. */
export async function hoverAt(request: Context, params: HoverParams): Promise<Hover | null> {
  const { editor } = request;
  const result = await explainAt(request, params);
  if (!result || !MarkupContent.is(result.contents)) return result;
  const { value } = result.contents;
  if (!editor.supportsMarkdown)
    return { ...result, contents: { kind: 'plaintext', value: plainText(value) } };
  return editor.supportsTables
    ? result
    : { ...result, contents: { kind: 'markdown', value: tablesAsLists(value) } };
}

async function explainAt(request: Context, { textDocument, position }: HoverParams): Promise<Hover | null> {
  const { editor } = request;
  const requestedAt = performance.now();
  const document = await documentInLog(editor, textDocument.uri, position.line, position.character);
  const located = document && tokenAt(document.source, document.dialect, position);
  const ofZnode = document && (await znodeHover(editor, document, located?.token, position));
  if (ofZnode) return ofZnode;
  if (!located) return null;
  const hasLinks = editor.hasOurCommands && editor.supportsMarkdown;
  if (located.token.kind === 'session')
    return sessionHover(request, document, { ...position, requestedAt }, located.token.id);
  const popup = hasLinks ? { copyLink } : undefined;
  const cause = await waitUpTo(CAUSE_WAIT_MS, causeAt(editor, document, located, position));
  // A hover that does not depend on the time zone, such as on a class name, need not wait for the other logs.
  const zoneIndependent = zoneIndependentHover(
    withCauseExplanation(located, cause, hasLinks),
    position,
    popup,
  );
  if (zoneIndependent) return zoneIndependent;
  const documentWithClock = await withClock(document, await editor.workspace.quickSnapshot(document.log));
  // Find the token again, because the document's dialect may have changed now that its clock is known.
  const finalToken =
    documentWithClock && tokenAt(documentWithClock.source, documentWithClock.dialect, position);
  if (!finalToken) return null;
  const context: HoverContext = {
    ...documentWithClock,
    popup,
    isExcerpt: documentWithClock.log.quoted !== undefined,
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
    ...(hasLinks ? { correlateLink: (line: number) => correlateLink(documentWithClock.uri, line) } : {}),
  };
  return hover(context, position, withCauseExplanation(finalToken, cause, hasLinks)) ?? null;
}

/** How long a hover on a message waits to learn whether it is the evidence for a cause, in ms. */
const CAUSE_WAIT_MS = 150;

type LocatedToken = NonNullable<ReturnType<typeof tokenAt>>;

/** Finds the incident or problem whose cause is shown by the message or exception under the pointer. */
async function causeAt(
  editor: Editor,
  document: DocumentInLog,
  { token, recordContext }: LocatedToken,
  { line }: Position,
): Promise<Incident | Problem | undefined> {
  // A `fact` token is a part of the line with a ready explanation, such as a known message or exception.
  if (token.kind !== 'fact' || !recordContext || !document.dialect.catalogue) return undefined;
  const { line: firstLine, endLine } = recordContext.record;
  const lines = document.source.lines(firstLine, endLine + 1);
  const [record] = document.dialect.read({ firstLine, lines, offsets: lines.map(() => 0) });
  const text = lines[line - firstLine]?.slice(token.start, token.end);
  if (!record || text === undefined) return undefined;
  const recordText = [record.message, record.fields['exception'], ...(record.causes ?? [])].join('\n');
  if (!recordText.includes(text.replace(/^Caused by: /, ''))) return undefined;
  const documentWithClock = await withClock(document, await editor.workspace.quickSnapshot(document.log));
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
  cause: Incident | Problem | undefined,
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
