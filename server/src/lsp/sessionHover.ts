import type { Hover, Position } from 'vscode-languageserver/node';
import type { HoverSessions } from '../features/hover/context.ts';
import { explainSession } from '../features/hover/session.ts';
import { sessionAnswer } from '../features/sessions/session.ts';
import { MAX_ANALYSED_BYTES, withDisruptions } from '../findings/clients/disruptions.ts';
import { cached } from '../log/cached.ts';
import { tokenAt } from '../log/lineSource.ts';
import { copyLink, correlateLink, historyLink, referencesLink } from '../output/markdownText.ts';
import type { SessionAnswer } from '../protocol/session.ts';
import type { SessionCatalogue } from '../workspace/sessions/sessionCatalogue.ts';
import type { Context } from './context.ts';
import { type DocumentInLog, type DocumentWithClock, isNewerThan, withClock } from './documents.ts';
import type { Editor } from './editor.ts';
import { LateAnswers } from './lateAnswers.ts';

/**
 * How long the hover waits for the logs, in ms. The rest of a hover's 200 ms budget is left for rendering.
 */
const SESSION_WAIT_MS = 70;
/** The wait once the logs have been read. Little work is left then, but the machine may be busy. */
const MAX_WAIT_WHEN_READ_MS = 1_500;

/** The information about a session that has been found so far. */
interface SessionInfo extends Omit<HoverSessions, 'links'> {
  readonly documentWithClock?: DocumentWithClock | undefined;
}

const NO_INFO: SessionInfo = { answer: undefined, skippedLogs: 0 };

const answersByEditor = cached(() => new LateAnswers<SessionInfo>());

/**
 * Explains a session id: what it encodes, and as much of its history as can be found quickly. `requestedAt`
 * is from `performance.now`.
 */
export async function sessionHover(
  { editor, followUp }: Context,
  document: DocumentInLog,
  { line, character, requestedAt }: Position & { readonly requestedAt: number },
  id: bigint,
): Promise<Hover | null> {
  const { uri } = document;
  const answers = answersByEditor(editor);
  const { documentWithClock, ...info } =
    (await answers.within(
      requestedAt + (followUp.hasReadLogs ? MAX_WAIT_WHEN_READ_MS : SESSION_WAIT_MS) - performance.now(),
      [id, uri, document.log, editor.workspace.setup.settings],
      (offer) => lookUp(id, document, line, editor, offer),
    )) ?? NO_INFO;
  const { dialect } = documentWithClock ?? document;
  const located = tokenAt(document.source, dialect, { line, character });
  if (!located) return null;
  const links = {
    history: historyLink,
    references: (lineNumber: number, column: number): string => referencesLink(uri, lineNumber, column),
    copy: copyLink,
    correlate: correlateLink,
  };
  const text = explainSession(
    id,
    { line, character: located.token.start, record: located.recordContext?.record },
    {
      dialect,
      clock: documentWithClock?.clock,
      ...(editor.hasOurCommands && editor.supportsMarkdown
        ? {
            sessions: { ...info, links },
            correlateLink: (lineNumber: number) => correlateLink(uri, lineNumber),
          }
        : { sessions: info }),
    },
  );
  const { start, end } = located.token;
  return {
    contents: { kind: 'markdown', value: text },
    range: { start: { line, character: start }, end: { line, character: end } },
  };
}

const lookupsByEditor = new WeakMap<Editor, AbortController>();

/** Cancels the search for the session that was hovered before. */
function beginLookup(editor: Editor): AbortSignal {
  lookupsByEditor.get(editor)?.abort();
  const lookup = new AbortController();
  lookupsByEditor.set(editor, lookup);
  return lookup.signal;
}

/**
 * Finds the document's clock, then the session's history, then the causes of its disruptions. Passes each
 * intermediate result to `offer`, so that the hover can show it if time runs out.
 */
async function lookUp(
  id: bigint,
  document: DocumentInLog,
  line: number,
  editor: Editor,
  offer: (partial: SessionInfo) => void,
): Promise<SessionInfo> {
  const signal = beginLookup(editor);
  let snapshot = await editor.workspace.quickSnapshot(document.log);
  if (await isNewerThan(snapshot, document, line)) {
    editor.watcher.renew();
    snapshot = await editor.workspace.quickSnapshot(document.log);
  }
  const documentWithClock = await withClock(document, snapshot);
  offer({ ...NO_INFO, documentWithClock });
  const offerFrom = (catalogue: SessionCatalogue): SessionInfo & { readonly answer: SessionAnswer } => {
    const answer = sessionAnswer(id, { catalogue, nameOf: snapshot.nameOf });
    const found = { documentWithClock, answer, skippedLogs: catalogue.skipped.length };
    offer({ ...found, isPartial: true });
    return found;
  };
  const known = await snapshot.sessionsSoon();
  if (!known) return { ...NO_INFO, documentWithClock };
  let info = offerFrom(known);
  // A hover does not extract the logs that were skipped.
  if (known.pending.length > 0 && known.skipped.length === 0)
    info = offerFrom(await snapshot.sessions.about(id, { signal }).catch(() => known));
  const { answer } = info;
  // The history is useful even without the causes.
  const explained = await withDisruptions(answer, snapshot, MAX_ANALYSED_BYTES).catch(() => answer);
  return { ...info, answer: explained };
}
