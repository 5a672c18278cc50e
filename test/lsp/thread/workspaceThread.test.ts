import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { after, before, describe, it } from 'node:test';
import {
  CancellationTokenSource,
  createProtocolConnection,
  LSPErrorCodes,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { MANY_FILES } from '../../../server/src/files/discover.ts';
import type { Correlation, LogHits, SettledParams } from '../../../server/src/protocol/index.ts';
import { bundle } from '../../support/bundles.ts';
import { incident } from '../../support/ensemble.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { type Client, connectClient, initialize } from '../../support/lspClient.ts';

const folder = new LogFolder(incident);
const uri = folder.uri('node9/zookeeper.log');
const settings = { zones: { '*': '+08:00' } };
const question = { uri, line: 10, provisional: false };

async function opened(thread?: string): Promise<Client> {
  const client = await connectClient({ folders: [folder], settings, ...(thread && { thread }) });
  await client.open(uri, incident['node9/zookeeper.log']);
  return client;
}

describe('the workspace thread', () => {
  let [plain, threaded]: Client[] = [];
  before(async () => ([plain, threaded] = [await opened(), await opened(bundle('server.js'))]));
  after(() => [plain, threaded].forEach((client) => client!.dispose()));

  const request = (method: string, params: object) => (client: Client) =>
    client.connection.sendRequest(method, params);
  const questions: Record<string, (client: Client) => Promise<unknown>> = {
    'a correlation': (client) => client.execute('logLens.correlate', question),
    incidents: (client) => client.execute('logLens.incidents'),
    'a hover on a time': (client) => client.hover(uri, 0, 12),
    'the cursor': request('logLens/cursor', { uri, line: 10 }),
    'an outline': request('textDocument/documentSymbol', { textDocument: { uri } }),
    'a timeline': request('logLens/timeline', {}),
    'a slice around a time': request('logLens/slice', { source: uri, at: { time: '2023-10-24 10:32:31' } }),
    'an assistant': request('logLens/ask', { tool: 'nodes', input: {} }),
  };
  for (const [name, ask] of Object.entries(questions))
    it(`answers as the main thread would: ${name}`, async () => {
      const expected = await ask(plain!);
      assert.ok(JSON.stringify(expected).length > 50);
      assert.deepEqual(await ask(threaded!), expected);
    });

  it('rejects an invalid request with the same error as the main thread', async () => {
    const refusal = (client: Client): Promise<unknown> =>
      client.execute('logLens.correlate', { time: 'soon' }).catch((error: unknown) => error);
    const expected = await refusal(plain!);
    assert.ok(expected instanceof Error);
    assert.deepEqual(await refusal(threaded!), expected);
  });

  it('follows edits to an unsaved text, and changes of the settings', async () => {
    const pasted = 'untitled:paste';
    const instant = async (): Promise<string> => {
      const answer = await threaded!.execute('logLens.correlate', { uri: pasted, line: 0 });
      return new Date((answer as Correlation).pivot.instant).toISOString().slice(11, 19);
    };
    await threaded!.open(pasted, zookeeperLine('10:32:31,000', 'LOOKING'));
    assert.equal(await instant(), '02:32:31');
    await threaded!.connection.sendNotification('textDocument/didChange', {
      textDocument: { uri: pasted, version: 2 },
      contentChanges: [{ text: zookeeperLine('10:32:40,000', 'LOOKING') }],
    });
    assert.equal(await instant(), '02:32:40');
    await threaded!.close(pasted);
    await threaded!.open(pasted, zookeeperLine('10:32:50,000', 'LOOKING'), 2);
    assert.equal(await instant(), '02:32:50');
    await threaded!.connection.sendNotification('workspace/didChangeConfiguration', {
      settings: { logLens: { zones: { '*': '+01:00' } } },
    });
    assert.equal(await instant(), '09:32:50');
  });

  it('notifies the editor when it has identified the servers after a provisional answer', async (context) => {
    const client = await opened(bundle('server.js'));
    context.after(() => client.dispose());
    const notified = new Promise<SettledParams>((resolve) =>
      // On a busy machine, the notification that a log was read may come first.
      client.connection.onNotification('logLens/settled', (settled: SettledParams) => {
        if (settled.members) resolve(settled);
      }),
    );
    await client.execute('logLens.correlate', { uri, line: 10 });
    assert.deepEqual(await notified, { uris: [], members: true });
  });

  it('forwards a cancellation, and does not block hovers while it is busy', async (context) => {
    const scripts = new LogFolder({
      'silent.js': `const { parentPort } = require('node:worker_threads');
        parentPort.on('message', ({ method }) =>
          parentPort.postMessage({ jsonrpc: '2.0', method: 'got/' + method }));`,
    });
    const client = await opened(scripts.at('silent.js'));
    context.after(() => client.dispose());
    const got = (method: string): Promise<unknown> =>
      new Promise((resolve) => client.connection.onNotification(`got/${method}`, resolve));
    const [params, cancelled] = [got('logLens/timeline'), got('$/cancelRequest')];
    const source = new CancellationTokenSource();
    const answer = client.connection.sendRequest('logLens/timeline', {}, source.token);
    await params;
    const column = incident['node9/zookeeper.log'].indexOf('@') - 2;
    assert.equal(await client.hover(uri, 0, column), (await plain!.hover(uri, 0, column)) ?? 'a hover');
    assert.match(
      (await client.firstHover(uri, 0, 12)) ?? '',
      /^\*\*2023-10-24 10:30:00\.050 \+08:00.*until the next entry.*Hover again in a moment\.$/s,
    );
    source.cancel();
    await assert.rejects(answer, { code: LSPErrorCodes.RequestCancelled });
    await cancelled;
  });

  it('gives a repeated hover the answer that came too late for the first', async (context) => {
    const scripts = new LogFolder({
      'slow.js': `const { parentPort } = require('node:worker_threads');
        const result = Buffer.from(JSON.stringify({ contents: { value: 'complete' } }));
        parentPort.on('message', ({ id, method }) => {
          if (method === 'textDocument/hover')
            setTimeout(() => parentPort.postMessage({ jsonrpc: '2.0', id, result }), 500);
        });`,
    });
    const client = await opened(scripts.at('slow.js'));
    context.after(() => client.dispose());
    assert.equal(await client.hover(uri, 0, 12), 'complete');
  });

  it('fails a request if the thread exits, and starts a new thread for the next', async (context) => {
    const scripts = new LogFolder({
      'once.js': `const fs = require('node:fs');
        if (fs.existsSync(__filename + '.ended')) require(${JSON.stringify(bundle('server.js'))});
        else require('node:worker_threads').parentPort.on('message', ({ method }) => {
          if (method !== 'workspace/executeCommand') return;
          fs.writeFileSync(__filename + '.ended', '');
          throw new Error('no memory left');
        });`,
    });
    const client = await opened(scripts.at('once.js'));
    context.after(() => client.dispose());
    await assert.rejects(client.execute('logLens.correlate', question), /hit an internal error/);
    assert.match(client.messages.join('\n'), /workspace thread: Error: no memory left/);
    assert.deepEqual(
      await client.execute('logLens.correlate', question),
      await plain!.execute('logLens.correlate', question),
    );
  });
});

it('the bundled server handles a thousand logs in one thread, whole or in parts, and exits with its editor', async (context) => {
  // Equal files would be compared as possible copies, which takes long.
  const textOf = (at: number): string =>
    zookeeperLine(`10:32:31,${String(at).padStart(3, '0')}`, 'LOOKING 服务器');
  const names = Array.from({ length: MANY_FILES }, (_, at) => `zk-${at % 5}/zookeeper.log.${at}`);
  const many = new LogFolder(Object.fromEntries(names.map((name, at) => [name, textOf(at)])));
  const reportThreads = 'data:text/javascript,process.on("worker", () => process.stderr.write("a thread;"))';
  const server = spawn(process.execPath, ['--import', reportThreads, bundle('server.js'), '--stdio']);
  context.after(() => server.kill());
  let errors = '';
  server.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  const client = await initialize(connection, { folders: [many] }, () => connection.dispose());
  context.after(() => client.dispose());

  const params = { uri: many.uri(names[0]), line: 0, provisional: false };
  const whole = (await client.execute('logLens.correlate', params)) as Correlation;
  assert.equal(whole.logs.filter(({ hits }) => hits[0]?.text === 'LOOKING 服务器').length, MANY_FILES - 1);
  const logs: LogHits[] = [];
  connection.onNotification('$/progress', ({ value }: { value: LogHits[] }) => void logs.push(...value));
  const rest = (await client.execute('logLens.correlate', {
    ...params,
    partialResultToken: 1,
  })) as Correlation;
  assert.deepEqual({ ...rest, logs }, whole);

  const exited = once(server, 'exit');
  server.stdin.end();
  await exited;
  assert.deepEqual([errors, client.messages], ['a thread;', []]);
});
