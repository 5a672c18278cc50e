import { t } from '#translate';
import {
  type CancellationToken,
  type Connection,
  ErrorCodes,
  ExecuteCommandRequest,
  LSPErrorCodes,
  ResponseError,
} from 'vscode-languageserver/node';
import { CannotAnswer } from '../correlation/pivot.ts';
import type { MissingDay } from '../protocol/methods.ts';
import { inDocumentLines } from '../files/excerpts/documentLines.ts';
import type { SystemProblem } from '../protocol/bundle.ts';
import { TooManyFiles } from '../workspace/workspace.ts';
import { DeferredTraffic } from '../workspace/deferredTraffic.ts';
import { Background } from './background.ts';
import type { Context, Delegate, Handler, RawRequest } from './context.ts';
import { Editor } from './editor.ts';
import { FollowUp } from './followUp.ts';
import { withCanonicalUris } from './incomingUris.ts';
import { commandRequests, requests, type Route } from './requests.ts';
import { trafficReader } from './trafficReader.ts';

/** Options for running work in threads. Without them, everything runs on the calling thread. */
export interface ServerOptions {
  /** The script for the threads that read large files. */
  readonly indexer?: string;
  readonly delegateFor?: (editor: Editor) => Delegate;
}

/**
 * Registers all request handlers on the connection, and returns the connected editor. The caller starts
 * listening.
 */
export function serve(connection: Connection, { indexer, delegateFor }: ServerOptions = {}): Editor {
  const background = new Background();
  const editor = new Editor(connection, indexer);
  const delegate = delegateFor?.(editor);
  const followUp = new FollowUp(connection, background);
  const context = { connection, editor, background, delegate, followUp };
  editor.workspace.update({ traffic: new DeferredTraffic(trafficReader(connection, background, followUp)) });
  if (delegate) editor.workspace.update({ fileLimit: delegate.fileLimit });
  editor.onReady = () =>
    void editor.workspace.logsFirst().catch((error: unknown) => {
      if (error instanceof TooManyFiles) delegate?.start();
    });

  /** Forwards a request to the delegate if its handler finds too many files. */
  const withDelegation = (
    { handler, fallback }: Route,
    raw: RawRequest,
    token: CancellationToken,
  ): Route => ({
    fallback,
    handler: async (...args) => {
      try {
        return await handler(...args);
      } catch (error) {
        if (delegate && error instanceof TooManyFiles) return delegate.answer(raw, token);
        throw error;
      }
    },
  });

  for (const [method, request] of Object.entries(requests))
    connection.onRequest(method, (first: unknown, second?: CancellationToken) => {
      // A request without parameters has only its token.
      const [params, token] = second ? [withCanonicalUris(first), second] : [{}, first as CancellationToken];
      return answer(context, method, withDelegation(request, { method, params }, token), params, token);
    });
  connection.onExecuteCommand((params, token) => {
    const { command } = params;
    const argument = withCanonicalUris<unknown>(params.arguments?.[0] ?? {});
    const request = commandRequests[command];
    const raw = { method: ExecuteCommandRequest.method, params: { ...params, arguments: [argument] } };
    return request
      ? answer(context, command, withDelegation(request, raw, token), argument, token)
      : new ResponseError(LSPErrorCodes.RequestFailed, `There is no command ${command}`);
  });
  return editor;
}

/**
 * Runs the handler of one request. A cancelled request does no work, and one that has no answer gets the
 * reason as an error. After an internal error, the response is the request's `fallback` value.
 */
async function answer(
  context: Context,
  name: string,
  { handler, fallback }: Route,
  params: unknown,
  token: CancellationToken,
): Promise<unknown> {
  const { state } = context.editor;
  if (state !== 'running') return state === 'uninitialized' ? notInitialized() : shutDown();
  context.background.noteRequest();
  // Let a cancellation that is already in the pipe arrive first.
  await new Promise((resolve) => setImmediate(resolve));
  const abort = new AbortController();
  const subscription = token.onCancellationRequested(() => abort.abort());
  try {
    if (token.isCancellationRequested) return cancelled();
    // Race against the abort, because a handler that is waiting for the disk cannot check its signal.
    const aborted = new Promise((resolve) => abort.signal.addEventListener('abort', resolve)).then(cancelled);
    const result = await Promise.race([
      (handler as Handler<unknown, unknown>)(context, params, abort.signal),
      aborted,
    ]);
    const notes = context.editor.workspace.catalogue.known().filter(({ quoted }) => quoted);
    return inDocumentLines(result, { logs: notes.flatMap(({ parts = [] }) => parts) });
  } catch (error) {
    if (abort.signal.aborted) return cancelled();
    if (error instanceof CannotAnswer) {
      const { code, timeWithoutDay } = (error.cause ?? {}) as Partial<SystemProblem & MissingDay>;
      const data = timeWithoutDay === undefined ? code && { code } : { timeWithoutDay };
      return new ResponseError(LSPErrorCodes.RequestFailed, error.message, data);
    }
    const details = error instanceof Error ? (error.stack ?? error.message) : String(error);
    context.connection.console.error(`${name}: ${details}`);
    return fallback === undefined ? internalError() : fallback;
  } finally {
    subscription.dispose();
    context.background.noteResponse();
  }
}

/** The error shown after an internal failure, so that a waiting user always gets a response. */
const internalError = (): ResponseError =>
  new ResponseError(
    LSPErrorCodes.RequestFailed,
    t('Log Lens hit an internal error. See its output channel for details.'),
  );

const cancelled = (): ResponseError => new ResponseError(LSPErrorCodes.RequestCancelled, 'cancelled');
const notInitialized = (): ResponseError =>
  new ResponseError(ErrorCodes.ServerNotInitialized, 'The first request has to be initialize.');
const shutDown = (): ResponseError =>
  new ResponseError(ErrorCodes.InvalidRequest, 'This server is shutting down.');
