import { t } from '@vscode/l10n';
import {
  type CancellationToken,
  type Connection,
  ErrorCodes,
  type ExecuteCommandParams,
  LSPErrorCodes,
  ResponseError,
} from 'vscode-languageserver/node';
import { CannotAnswer } from '../correlation/pivot.ts';
import type { SystemProblem } from '../protocol/bundle.ts';
import { Background } from './background.ts';
import type { Context, Handler } from './context.ts';
import { Editor } from './editor.ts';
import { FollowUp } from './followUp.ts';
import { commandRequests, type Request, requests } from './requests.ts';

/**
 * Registers on the connection everything that the server answers. The caller listens. `indexer` is the bundle that reads large files
 * in a thread.
 */
export function serve(connection: Connection, indexer?: string): void {
  const background = new Background();
  const editor = new Editor(connection, indexer);
  const context = { connection, editor, background, followUp: new FollowUp(connection, background) };
  for (const [method, request] of Object.entries(requests))
    // A request without parameters comes with its token alone.
    connection.onRequest(method, (first: unknown, token?: CancellationToken) =>
      token
        ? answer(context, method, request, first, token)
        : answer(context, method, request, {}, first as CancellationToken),
    );
  connection.onExecuteCommand(({ command, arguments: [argument] = [] }: ExecuteCommandParams, token) => {
    const request = commandRequests[command];
    return request
      ? answer(context, command, request, argument ?? {}, token)
      : new ResponseError(LSPErrorCodes.RequestFailed, `There is no command ${command}`);
  });
}

/**
 * Answers one request of an editor that is there: without work where it was cancelled already, with an error in words where the user asked for
 * something that cannot be, and as the table says where a defect of ours is met.
 */
async function answer(
  context: Context,
  name: string,
  { handler, failed }: Request,
  params: unknown,
  token: CancellationToken,
): Promise<unknown> {
  const { state } = context.editor;
  if (state !== 'here') return state === 'expected' ? notInitialized() : shutDown();
  context.background.asked();
  // A cancel that waits in the pipe comes first.
  await new Promise((resolve) => setImmediate(resolve));
  const abort = new AbortController();
  const subscription = token.onCancellationRequested(() => abort.abort());
  try {
    if (token.isCancellationRequested) return cancelled();
    // A handler that waits for a disk cannot look at its signal.
    const givenUp = new Promise((resolve) => abort.signal.addEventListener('abort', resolve)).then(cancelled);
    return await Promise.race([(handler as Handler<unknown>)(context, params, abort.signal), givenUp]);
  } catch (error) {
    if (abort.signal.aborted) return cancelled();
    if (error instanceof CannotAnswer) {
      const { code } = (error.cause ?? {}) as Partial<SystemProblem>;
      return new ResponseError(LSPErrorCodes.RequestFailed, error.message, code && { code });
    }
    const words = error instanceof Error ? (error.stack ?? error.message) : String(error);
    context.connection.console.error(`${name}: ${words}`);
    return failed === undefined ? failure() : failed;
  } finally {
    subscription.dispose();
  }
}

/** What a user who waits for something is told after a fault of ours: never a silent nothing. */
const failure = (): ResponseError =>
  new ResponseError(
    LSPErrorCodes.RequestFailed,
    t('Log Lens failed at this; its output channel tells more.'),
  );

const cancelled = (): ResponseError => new ResponseError(LSPErrorCodes.RequestCancelled, 'cancelled');
const notInitialized = (): ResponseError =>
  new ResponseError(ErrorCodes.ServerNotInitialized, 'The first request has to be initialize.');
const shutDown = (): ResponseError =>
  new ResponseError(ErrorCodes.InvalidRequest, 'This server was told to shut down.');
