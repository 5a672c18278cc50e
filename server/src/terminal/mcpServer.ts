import { t } from '#translate';
import { Server } from '@modelcontextprotocol/sdk/server/index.js';
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js';
import {
  CallToolRequestSchema,
  type CallToolResult,
  ErrorCode,
  type InitializeResult,
  ListToolsRequestSchema,
  McpError,
  type ProgressNotification,
  type ProgressToken,
} from '@modelcontextprotocol/sdk/types.js';
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { warn } from './display.ts';
import { limitedMessages, MAX_MESSAGE_BYTES } from './mcpInput.ts';

/** A Model Context Protocol server that offers only tools. */
export interface ToolServer extends Pick<InitializeResult, 'serverInfo'> {
  readonly instructions: string;
  readonly tools: readonly { readonly name: string; readonly inputSchema: object }[];
  call(name: string, input: unknown, signal: AbortSignal): Promise<CallToolResult>;
}

/** The interval of progress reports, which keep clients from timing out. */
const PROGRESS_INTERVAL_MS = 1_000;

/** Answers standard input. Resolves when all input is answered, or the output is closed. */
export async function serveTools(offer: ToolServer): Promise<void> {
  const { serverInfo, instructions, tools } = offer;
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- McpServer takes no JSON schemas
  const server = new Server(serverInfo, { capabilities: { tools: {} }, instructions });
  server.setRequestHandler(ListToolsRequestSchema, () => ({ tools }));
  server.setRequestHandler(CallToolRequestSchema, ({ params }, { signal, sendNotification }) => {
    const names = tools.map(({ name }) => name);
    if (!names.includes(params.name))
      throw new McpError(ErrorCode.InvalidParams, `Unknown tool. Available tools: ${names.join(', ')}.`);
    const token = params._meta?.progressToken;
    const stop = token === undefined ? undefined : reportProgress(token, sendNotification);
    return offer.call(params.name, params.arguments, signal).finally(stop);
  });
  server.onerror = () => warn(t('mcp: ignored a line that is not one JSON-RPC 2.0 message'));
  process.stdout.once('close', () => {
    // A file has no `unref`, and ends by itself.
    if ('unref' in process.stdin) process.stdin.unref();
    void server.close();
  });
  const refuse = (id: string | number | undefined): void => {
    const message = `The message is larger than ${MAX_MESSAGE_BYTES >> 20} MiB. Save the text as a file beside the logs.`;
    void transport.send({ jsonrpc: '2.0', id, error: { code: ErrorCode.InvalidRequest, message } });
  };
  const transport = new StdioServerTransport(Readable.from(limitedMessages(process.stdin, refuse)));
  await server.connect(transport);
  await once(process, 'beforeExit');
}

/** Reports progress every second. Returns a function that stops it. */
function reportProgress(
  progressToken: ProgressToken,
  send: (notification: ProgressNotification) => Promise<void>,
): () => void {
  let progress = 0;
  const report = (): void =>
    void send({
      method: 'notifications/progress',
      params: { progressToken, progress: progress++, message: t('Reading logs') },
    });
  report();
  const timer = setInterval(report, PROGRESS_INTERVAL_MS);
  return () => clearInterval(timer);
}
