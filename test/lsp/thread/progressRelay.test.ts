import assert from 'node:assert/strict';
import { once } from 'node:events';
import { it } from 'node:test';
import { MessageChannel } from 'node:worker_threads';
import {
  type Connection,
  createConnection,
  createMessageConnection,
  type MessageConnection,
  PortMessageReader,
  PortMessageWriter,
  type ProgressToken,
  ProposedFeatures,
} from 'vscode-languageserver/node';
import { relayProgress } from '../../../server/src/lsp/thread/progressRelay.ts';

it("a thread's progress bar is shown in the editor, can be cancelled there, and ends when the thread does", async (context) => {
  /** Connects a server to a client that supports progress, and initializes it. */
  async function pair(): Promise<[MessageConnection, Connection]> {
    const { port1, port2 } = new MessageChannel();
    context.after(() => port1.close());
    const client = createMessageConnection(new PortMessageReader(port1), new PortMessageWriter(port1));
    const server = createConnection(
      ProposedFeatures.all,
      new PortMessageReader(port2),
      new PortMessageWriter(port2),
    );
    client.listen();
    server.listen();
    await client.sendRequest('initialize', { capabilities: { window: { workDoneProgress: true } } });
    return [client, server];
  }
  const [[editor, main], [toThread, thread]] = [await pair(), await pair()];
  relayProgress(toThread, main);
  const shown = new EventTarget();
  const steps: unknown[] = [];
  let token: ProgressToken | undefined;
  editor.onRequest(
    'window/workDoneProgress/create',
    (params: { token: string }) => void (token = params.token),
  );
  editor.onUnhandledProgress(({ value }: { value: { kind: string } }) => {
    steps.push(JSON.stringify(value));
    shown.dispatchEvent(new Event(value.kind));
  });

  const bar = await thread.window.createWorkDoneProgress();
  bar.begin('Reading logs', 0, undefined, true);
  bar.report(40);
  await once(shown, 'report');
  const cancelled = new Promise((resolve) => bar.token.onCancellationRequested(resolve));
  await editor.sendNotification('window/workDoneProgress/cancel', { token });
  await cancelled;
  toThread.dispose();
  await once(shown, 'end');
  assert.deepEqual(steps, [
    '{"kind":"begin","title":"Reading logs","cancellable":true,"percentage":0}',
    '{"kind":"report","percentage":40}',
    '{"kind":"end"}',
  ]);
});
