import assert from 'node:assert/strict';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { it } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { CancellationTokenSource, LSPErrorCodes, type ResponseError } from 'vscode-languageserver/node';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { requests } from '../../server/src/protocol/requests.ts';
import { incident } from '../support/ensemble.ts';
import { gcLog } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

/**
 * The number of requests. To send more, run `LOG_LENS_QUESTIONS=10000 npm test -- test/lsp/leaks.test.ts`.
 */
const REQUEST_COUNT = Number(process.env['LOG_LENS_QUESTIONS'] ?? 180);
/** How much the heap may grow after the first third of the requests. */
const MAX_HEAP_GROWTH_BYTES = 2_500_000;

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

const openFiles = (): number => (existsSync('/proc/self/fd') ? readdirSync('/proc/self/fd').length : 0);

/** Counts the open files, after waiting for those that are kept open briefly for reuse. */
async function countRemainingFiles(max: number): Promise<number> {
  for (let waited = 0; waited < 30 && openFiles() > max; waited++)
    await new Promise((resolve) => setTimeout(resolve, 200));
  return openFiles();
}

/** Returns the heap in use after a garbage collection. */
async function heapInUse(): Promise<number> {
  collectGarbage();
  // The test runner tracks every promise, and forgets the collected ones only in the next turn of the event loop.
  await new Promise((resolve) => setImmediate(resolve));
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

it(`${REQUEST_COUNT} requests leak neither memory nor file descriptors`, async () => {
  const folder = new LogFolder({ ...incident, 'node8/log/gc.log': gcLog('2023-10-24T10:32:31.666+0800') });
  const client = await connectClient({ folders: [folder], settings: { zones: { '*': '+08:00' } } });
  const { connection } = client;
  const uri = folder.uri('node9/zookeeper.log');
  await client.open(uri, incident['node9/zookeeper.log']);
  const textDocument = { uri };
  const correlate = (line: number): Promise<unknown> => client.execute('logLens.correlate', { uri, line });
  const around = Date.parse('2023-10-24T10:32:31.666+08:00');
  const requestTypes: ((round: number) => Promise<unknown>)[] = [
    (round) => client.hover(uri, round % 12, 40 + (round % 60)),
    (round) => correlate(round % 12),
    () => connection.sendRequest('textDocument/documentSymbol', { textDocument }),
    () => connection.sendRequest('textDocument/semanticTokens/full', { textDocument }),
    () => client.execute('logLens.incidents'),
    () => client.execute('logLens.session', { id: '0x80000af480856bb' }),
    () => connection.sendRequest(requests.merged, { filter: { hidesRoutine: true }, at: around }),
    () => connection.sendRequest(requests.timeline),
    // A log that is created and deleted.
    async (round) => {
      const name = `passing/zookeeper-${round}.log`;
      // With the same timestamps, it would be left out as a copy.
      const temporaryUri = folder.write(
        name,
        incident['node8/log/zookeeper.log'].replace(/,\d{3} /g, ',999 '),
      );
      const answer = (await client.execute('logLens.correlate', { uri, line: 10 })) as Correlation;
      assert.ok(answer.logs.some((log) => log.uri === temporaryUri));
      rmSync(folder.at(name));
    },
  ];
  // Cancels many requests, which must all be answered as cancelled.
  const cancelMany = async (): Promise<void> => {
    const source = new CancellationTokenSource();
    const requests = Array.from({ length: 50 }, (_, line) => {
      const params = { command: 'logLens.correlate', arguments: [{ uri, line: line % 12 }] };
      return connection.sendRequest('workspace/executeCommand', params, source.token);
    });
    source.cancel();
    const outcomes = await Promise.allSettled(requests);
    for (const outcome of outcomes)
      assert.equal(
        outcome.status === 'rejected' && (outcome.reason as ResponseError).code,
        LSPErrorCodes.RequestCancelled,
      );
  };
  const sendRequests = async (from: number, to: number): Promise<void> => {
    for (let round = from; round < to; round++) await requestTypes[round % requestTypes.length]?.(round);
  };
  const third = Math.ceil(REQUEST_COUNT / 3);
  await cancelMany();
  await sendRequests(0, third);
  const before = { heap: await heapInUse(), files: openFiles() };
  await cancelMany();
  await sendRequests(third, REQUEST_COUNT);
  const now = { files: await countRemainingFiles(before.files), heap: await heapInUse() };
  client.dispose();
  console.log(`heap ${before.heap} → ${now.heap} bytes, open files ${before.files} → ${now.files}`);
  assert.ok(
    now.heap - before.heap < MAX_HEAP_GROWTH_BYTES,
    `the heap gained ${now.heap - before.heap} bytes`,
  );
  assert.ok(now.files <= before.files, `${now.files - before.files} more files are open`);
});
