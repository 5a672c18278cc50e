import { type Hover, type HoverParams, MarkupContent, type Position } from 'vscode-languageserver/node';
import { tokenAt } from '../features/document/view.ts';
import { acrossLogs } from '../features/hover/acrossLogs.ts';
import { findCauseOf, withCause } from '../features/hover/cause.ts';
import type { HoverContext } from '../features/hover/context.ts';
import { hover, zoneIndependentHover } from '../features/hover/hover.ts';
import { copyFilterLink, copyLink, correlateLink } from '../features/text/markdown.ts';
import { plainText, tablesAsLists } from '../features/text/plainText.ts';
import { parseSliceUri } from '../protocol/documentUris.ts';
import type { Incident, Problem } from '../protocol/incidents.ts';
import { within } from '../reading/promises.ts';
import type { Context } from './context.ts';
import { dated, type DocumentInLog, documentInLog } from './documents.ts';
import type { Editor } from './editor.ts';
import { sessionHover } from './sessionHover.ts';

/** Explains the token under the pointer, in a format that the editor supports. */
export async function hoverAt({ editor }: Context, params: HoverParams): Promise<Hover | null> {
  const found = await explainAt(editor, params);
  if (!found || !MarkupContent.is(found.contents)) return found;
  const { value } = found.contents;
  if (!editor.supportsMarkdown) return { ...found, contents: { kind: 'plaintext', value: plainText(value) } };
  return editor.supportsTables
    ? found
    : { ...found, contents: { kind: 'markdown', value: tablesAsLists(value) } };
}

async function explainAt(editor: Editor, { textDocument, position }: HoverParams): Promise<Hover | null> {
  const askedAt = performance.now();
  const document = await documentInLog(editor, textDocument.uri, position.line);
  const found = document && tokenAt(document.source, document.dialect, position);
  if (!found) return null;
  const links = editor.hasOurCommands && editor.supportsMarkdown;
  if (found.token.kind === 'session')
    return sessionHover(editor, document, { ...position, askedAt }, found.token.id);
  const popup = links ? { copyLink } : undefined;
  // A hover that does not depend on the time zone, such as on a class name, need not wait for the other logs.
  const cause = await within(CAUSE_MS, causeAt(editor, document, found, position));
  const timeless = zoneIndependentHover(withCauseExplanation(found, cause, links), position, popup);
  if (timeless) return timeless;
  const datedDocument = await dated(document, await editor.workspace.quickSnapshot(document.log));
  const datedToken = datedDocument && tokenAt(datedDocument.source, datedDocument.dialect, position);
  if (!datedToken) return null;
  const context: HoverContext = {
    ...datedDocument,
    popup,
    isExcerpt: datedDocument.log.quoted !== undefined,
    across: await acrossLogs(
      datedDocument.snapshot,
      links ? copyFilterLink : undefined,
      { uri: datedDocument.log.uri, clock: datedDocument.clock },
      datedToken,
    ),
    ...(datedDocument.dialect.connections?.segment
      ? { frame: lineInLog(datedDocument.uri, position.line) + 1 }
      : {}),
    ...(links ? { correlateLink: (line: number) => correlateLink(datedDocument.uri, line) } : {}),
  };
  return hover(context, position, withCauseExplanation(datedToken, cause, links)) ?? null;
}

/** How long a hover on a message waits to learn whether it is the evidence for a cause, in ms. */
const CAUSE_MS = 150;

type TokenInPlace = NonNullable<ReturnType<typeof tokenAt>>;

/** Finds the incident or problem whose cause is shown by the message or exception under the pointer. */
async function causeAt(
  editor: Editor,
  document: DocumentInLog,
  { token, place }: TokenInPlace,
  { line }: Position,
): Promise<Incident | Problem | undefined> {
  if (token.kind !== 'fact' || !place || !document.dialect.catalogue) return undefined;
  const { line: firstLine, endLine } = place.record;
  const lines = document.source.lines(firstLine, endLine + 1);
  const [record] = document.dialect.read({ firstLine, lines, offsets: lines.map(() => 0) });
  const text = lines[line - firstLine]?.slice(token.start, token.end);
  if (!record || text === undefined) return undefined;
  const recordText = [record.message, record.fields['exception'], ...(record.causes ?? [])].join('\n');
  if (!recordText.includes(text.replace(/^Caused by: /, ''))) return undefined;
  const datedDocument = await dated(document, await editor.workspace.quickSnapshot(document.log));
  if (!datedDocument) return undefined;
  const inLog = { ...record, line: lineInLog(datedDocument.uri, record.line) };
  return findCauseOf(
    inLog,
    { uri: datedDocument.log.uri, at: datedDocument.clock.toInstant(record.stamp) },
    datedDocument.snapshot,
  );
}

const withCauseExplanation = (
  found: TokenInPlace,
  cause: Incident | Problem | undefined,
  hasPage: boolean,
): TokenInPlace =>
  cause && found.token.kind === 'fact'
    ? { ...found, token: { ...found.token, explanation: withCause(found.token.explanation, cause, hasPage) } }
    : found;

/** Converts a line number of a document, which may be a slice, to that of its log. */
const lineInLog = (uri: string, line: number): number => line + (parseSliceUri(uri)?.fromLine ?? 0);
