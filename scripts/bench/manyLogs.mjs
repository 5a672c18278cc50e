import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { runRounds } from './commands.mjs';
import { durationFigure, median } from './figures.mjs';
import { startServer } from './fiveLogs.mjs';
import { manyLogsFolder } from './folders.mjs';

const HOVER_INTERVAL_MS = 20;
const MAX_WAIT_MS = 200;

/** Measures the slowest hover during the first correlation of 1,000 logs, incident analysis included. */
export async function many({ dir, server: program, rounds }) {
  const logs = manyLogsFolder(1_000, dir);
  const runs = await runRounds(rounds, () => hoverDuringCorrelation(program, logs));
  const medianOf = (name) => median(runs.map((run) => run[name]));
  return [
    durationFigure(
      'Editor: slowest hover during a correlation of 1,000 logs',
      Math.max(medianOf('onClass'), medianOf('onTime')),
      MAX_WAIT_MS,
    ),
  ];
}

async function hoverDuringCorrelation(program, { folder, logs }) {
  const server = await startServer(program, { folder });
  const [uri, text] = [pathToFileURL(logs[0]).href, readFileSync(logs[0], 'utf8')];
  server.notify('textDocument/didOpen', {
    textDocument: { uri, languageId: 'zookeeper-log', version: 1, text },
  });
  const hoverAt = (character) => async () => {
    const position = { line: 0, character };
    if (!(await server.request('textDocument/hover', { textDocument: { uri }, position })))
      throw new Error('a hover should be answered');
  };
  const hovers = [hoverAt(text.indexOf('@') - 2), hoverAt(text.indexOf(':'))];
  for (const hover of hovers) await hover();
  let isDone = false;
  const correlation = server
    .execute('logLens.correlate', { uri, line: 0, provisional: false })
    .finally(() => (isDone = true));
  const longestWait = async (hover) => {
    let longest = 0;
    while (!isDone) {
      const startedAt = performance.now();
      await hover();
      longest = Math.max(longest, performance.now() - startedAt);
      await setTimeout(HOVER_INTERVAL_MS);
    }
    return longest;
  };
  const [onClass, onTime] = await Promise.all(hovers.map(longestWait));
  if ((await correlation).logs.length !== logs.length - 1) throw new Error('all other logs should answer');
  await server.stop();
  return { onClass, onTime };
}
