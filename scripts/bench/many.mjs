import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { inRounds } from './commands.mjs';
import { durationFigure, median } from './figures.mjs';
import { startServer } from './fiveLogs.mjs';
import { manyLogsFolder } from './folders.mjs';

const COUNTS = [1_000, 4_000, 10_000];
const BETWEEN_HOVERS_MS = 20;
const LONGEST_WAIT_MS = 200;

/** The first correlation among thousands of logs, with its incident, and how long a hover waits meanwhile. */
export async function many({ dir, server: program, rounds }) {
  const figures = [];
  for (const count of COUNTS) {
    const logs = manyLogsFolder(count, dir);
    const runs = await inRounds(rounds, () => correlateAmong(program, logs));
    const of = (name) => median(runs.map((run) => run[name]));
    figures.push(
      durationFigure(
        `Correlate: first whole answer among ${count.toLocaleString('en')} small logs`,
        of('took'),
      ),
      durationFigure('The longest wait of a hover meanwhile', of('longestWait'), LONGEST_WAIT_MS),
    );
  }
  return figures;
}

async function correlateAmong(program, { folder, logs }) {
  const server = await startServer(program, { folder });
  const [uri, text] = [pathToFileURL(logs[0]).href, readFileSync(logs[0], 'utf8')];
  server.notify('textDocument/didOpen', {
    textDocument: { uri, languageId: 'zookeeper-log', version: 1, text },
  });
  const onClass = { textDocument: { uri }, position: { line: 0, character: text.indexOf('@') - 2 } };
  if (!(await server.request('textDocument/hover', onClass))) throw new Error('a class should be explained');
  const begun = performance.now();
  let took;
  // As the extension asks.
  let answered = 0;
  server.heard = (method, params) => (answered += method === '$/progress' ? params.value.length : 0);
  const correlation = server
    .execute('logLens.correlate', { uri, line: 0, provisional: false, partialResultToken: 'logs' })
    .finally(() => (took = performance.now() - begun));
  let longestWait = 0;
  while (took === undefined) {
    const asked = performance.now();
    await server.request('textDocument/hover', onClass);
    longestWait = Math.max(longestWait, performance.now() - asked);
    await setTimeout(BETWEEN_HOVERS_MS);
  }
  if ((await correlation).logs.length + answered !== logs.length - 1)
    throw new Error('all other logs should answer');
  await server.stop();
  return { took, longestWait };
}
