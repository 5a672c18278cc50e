import type { CancellationToken, Connection, ResponseError } from 'vscode-languageserver/node';
import type { Background } from './background.ts';
import type { Editor } from './editor.ts';
import type { FollowUp } from './followUp.ts';

/** A request as the editor sent it. */
export interface RawRequest {
  readonly method: string;
  readonly params: unknown;
}

/**
 * A second server that takes over the requests that need all logs, once there are `fileLimit` files or more.
 */
export interface Delegate {
  readonly fileLimit: number;
  /** Opens the logs before the first request. */
  start(): void;
  answer(request: RawRequest, token: CancellationToken): Promise<unknown>;
}

/** The services available to request handlers. */
export interface Context {
  readonly connection: Connection;
  readonly editor: Editor;
  readonly background: Background;
  readonly followUp: FollowUp;
  readonly delegate?: Delegate | undefined;
}

/** Answers one request; the signal is aborted when the client cancels it. */
export type Handler<Params, Result> = (
  context: Context,
  params: Params,
  signal: AbortSignal,
) => Result | ResponseError | Promise<Result | ResponseError>;
