import { t } from '#translate';
import {
  type CallToolResult,
  type InitializeResult,
  type ProgressNotification,
  type ProgressToken,
  ProtocolError,
  ProtocolErrorCode,
  Server,
  type Tool,
} from '@modelcontextprotocol/server';
import { serveStdio, StdioServerTransport } from '@modelcontextprotocol/server/stdio';
import { once } from 'node:events';
import { PassThrough, Readable } from 'node:stream';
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
  const input = new PassThrough();
  const transport = new StdioServerTransport(input);
  const refuse = (id: string | number | undefined): void => {
    const message = `The message is larger than ${MAX_MESSAGE_BYTES >> 20} MiB. Save the text as a file beside the logs.`;
    void transport.send({ jsonrpc: '2.0', id, error: { code: ProtocolErrorCode.InvalidRequest, message } });
  };
  const onerror = (): void => warn(t('mcp: ignored a line that is not one JSON-RPC 2.0 message'));
  const connection = serveStdio(() => createServer(offer), { transport, onerror });
  const messages = Readable.from(limitedMessages(process.stdin, refuse));
  messages.on('data', (line: Buffer) => {
    // The library reports other JSON, but skips this silently.
    if (!isJson(line)) onerror();
  });
  // At the end of its input, the library would drop the calls that a script has piped in.
  messages.pipe(input, { end: false });
  process.stdout.once('close', () => {
    // A file has no `unref`, and ends by itself.
    if ('unref' in process.stdin) process.stdin.unref();
    void connection.close();
  });
  await once(process, 'beforeExit');
}

function isJson(line: Buffer): boolean {
  try {
    JSON.parse(String(line));
    return true;
  } catch {
    return false;
  }
}

/* eslint-disable @typescript-eslint/no-deprecated -- McpServer would check the arguments, in words of its own */
function createServer(offer: ToolServer): Server {
  const { serverInfo, instructions, tools } = offer;
  const server = new Server(serverInfo, { capabilities: { tools: {} }, instructions });
  server.setRequestHandler('tools/list', () => ({ tools: tools as Tool[] }));
  server.setRequestHandler('tools/call', ({ params }, { mcpReq: { signal, notify } }) => {
    const names = tools.map(({ name }) => name);
    if (!names.includes(params.name))
      throw new ProtocolError(
        ProtocolErrorCode.InvalidParams,
        `Unknown tool. Available tools: ${names.join(', ')}.`,
      );
    const token = params._meta?.progressToken;
    const stop = token === undefined ? undefined : reportProgress(token, notify);
    return offer.call(params.name, params.arguments, signal).finally(stop);
  });
  return server;
}
/* eslint-enable @typescript-eslint/no-deprecated */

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
