import { closeSync, existsSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { runRounds } from './commands.mjs';
import { durationFigure, median } from './figures.mjs';
import { warmPageCache } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';
import { rawData } from './rawData.mjs';
import { seededRandom } from './random.mjs';

const SOCKETS = 300;
const SECONDS = 333;
const START = Date.UTC(2026, 10, 20, 2);
const WINDOW_MS = 500;

/** Times the lookup of an instant in an unindexed file of raw tcpmon data. */
export async function raw({ dir, server: program, rounds }) {
  const folder = join(dir ?? join(tmpdir(), 'log-lens-bench'), `raw-2-${SOCKETS}-${SECONDS}`, 'zk-9');
  const path = join(folder, 'tcpmon-dataf-1');
  if (!existsSync(path)) write(folder, path);
  warmPageCache([path]);
  const times = await runRounds(rounds, async (round) => {
    const server = new LanguageServer(program);
    await server.initialize(folder);
    const second = Math.floor(seededRandom(500 + round).next() * SECONDS);
    const time = new Date(START + second * 1000).toISOString();
    const request = { time, windowMs: WINDOW_MS, scope: 'workspace' };
    const startedAt = performance.now();
    const answer = await server.execute('logLens.correlate', request);
    const took = performance.now() - startedAt;
    await server.stop();
    if (answer?.logs[0]?.landing !== 'exact')
      throw new Error(`the raw data should answer: ${JSON.stringify(answer).slice(0, 400)}`);
    return took;
  });
  return [durationFigure('Raw tcpmon data, 23 MB, unindexed: look up an instant', median(times), 200)];
}

function write(folder, path) {
  mkdirSync(folder, { recursive: true });
  const handle = openSync(path, 'w');
  for (const chunk of rawData({ sockets: SOCKETS, seconds: SECONDS, seed: 400, start: START }))
    writeSync(handle, chunk);
  closeSync(handle);
}
