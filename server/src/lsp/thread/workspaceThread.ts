import { Worker } from 'node:worker_threads';
import {
  type CancellationToken,
  type Connection,
  createMessageConnection,
  DidCloseTextDocumentNotification,
  DidOpenTextDocumentNotification,
  ErrorCodes,
  type MessageConnection,
  NotificationType,
  PortMessageReader,
  PortMessageWriter,
  ResponseError,
} from 'vscode-languageserver/node';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { MANY_FILES } from '../../files/discover.ts';
import type { Delegate, RawRequest } from '../context.ts';
import type { Editor, EditorState } from '../editor.ts';
import { EncodedResult } from './encodedResult.ts';
import { relayProgress } from './progressRelay.ts';

/** Sent to the thread before a request, if the state has changed. */
export const EDITOR_STATE = new NotificationType<EditorState>('logLens/editorState');

/** The parameters in which requests name their document. */
interface DocumentParams {
  readonly uri?: string;
  readonly textDocument?: DocumentParams;
  readonly arguments?: readonly (DocumentParams | null)[];
}

function documentOf(params: unknown): string | undefined {
  const about = params as DocumentParams;
  return (about.textDocument ?? about.arguments?.[0] ?? about).uri;
}

/** A running thread, and what it has been sent. */
interface RunningThread {
  readonly connection: MessageConnection;
  /** The documents that the thread has open, with the version last sent. */
  readonly documents: Map<TextDocument, number>;
  /** The state last sent, as JSON. */
  state?: string;
}

/**
 * Runs a second language server in a thread, for workspaces with thousands of logs. It handles the requests
 * that need all logs, and holds their analysis, so that the main thread stays free.
 */
export class WorkspaceThread implements Delegate {
  readonly fileLimit: number;
  readonly #script: string;
  readonly #client: Connection;
  readonly #editor: Editor;
  #running: RunningThread | undefined;

  /** `script` is the bundle that calls `serveInThread`. */
  constructor(script: string, client: Connection, editor: Editor, fileLimit = MANY_FILES) {
    this.fileLimit = fileLimit;
    this.#script = script;
    this.#client = client;
    this.#editor = editor;
  }

  /** Starts the thread, which opens the logs. */
  start(): void {
    this.#synchronise();
  }

  /**
   * Forwards a request to the thread. Rejects if the thread exits first, for example when out of memory. The
   * next request then starts a new one.
   */
  async answer(request: RawRequest, token: CancellationToken): Promise<EncodedResult | ResponseError> {
    const { method, params } = request;
    await this.#editor.workspace.setup.configured;
    try {
      const thread = this.#synchronise(documentOf(params));
      return new EncodedResult(await thread.sendRequest<Uint8Array>(method, params, token));
    } catch (error) {
      if (error instanceof ResponseError && error.code !== ErrorCodes.PendingResponseRejected)
        return error as ResponseError;
      throw new Error('the workspace thread exited', { cause: error });
    }
  }

  /**
   * Sends the editor's current state to the thread, starting it if needed. Of the files on disk, only the
   * text of `requestedUri` is sent. The thread reads the others itself.
   */
  #synchronise(requestedUri?: string): MessageConnection {
    const running = (this.#running ??= this.#startThread());
    const { connection, documents } = running;
    const open = this.#editor.documents.all;
    for (const [document, version] of documents) {
      const { uri } = document;
      if (open.get(uri) === document && document.version === version) continue;
      documents.delete(document);
      void connection.sendNotification(DidCloseTextDocumentNotification.type, { textDocument: { uri } });
    }
    for (const document of open.all()) {
      const { uri, languageId, version } = document;
      if (documents.has(document) || (uri !== requestedUri && uri.startsWith('file:'))) continue;
      documents.set(document, version);
      const textDocument = { uri, languageId, version, text: document.getText() };
      void connection.sendNotification(DidOpenTextDocumentNotification.type, { textDocument });
    }
    const state = this.#editor.current();
    const json = JSON.stringify(state);
    if (running.state !== json) void connection.sendNotification(EDITOR_STATE, state);
    running.state = json;
    return connection;
  }

  #startThread(): RunningThread {
    const worker = new Worker(this.#script, { execArgv: [] });
    const connection = createMessageConnection(new PortMessageReader(worker), new PortMessageWriter(worker));
    worker.on('error', (error: Error) => this.#client.console.error(`workspace thread: ${error.stack}`));
    worker.on('exit', () => {
      this.#running = undefined;
      connection.dispose();
    });
    worker.unref();
    relayProgress(connection, this.#client);
    connection.onNotification((method, params) =>
      this.#client.sendNotification(method, params).catch(() => undefined),
    );
    connection.listen();
    connection.sendRequest('initialize', this.#editor.initializeParams).catch(() => undefined);
    void connection.sendNotification('initialized', {});
    return { connection, documents: new Map() };
  }
}
