import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import { performance } from 'node:perf_hooks';
import { runRounds } from './commands.mjs';
import { durationFigure, figure, median } from './figures.mjs';
import { warmPageCache } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';
import { seededRandom } from './random.mjs';
import { largeCapture, largeTransactionLog, START } from './recordedFiles.mjs';

const CAPTURE_BYTES = 500e6;
const LOG_BYTES = 64e6;
const SMALL_LOG_BYTES = 16e3;
const WINDOW_MS = 500;

/** Sends a request to a new server. Resolves to the answer and the wall and CPU seconds it took. */
async function timeRequest(program, path, send) {
  const server = new LanguageServer(program);
  await server.initialize(dirname(path));
  const [startedAt, before] = [performance.now(), server.cpu()];
  const answer = await send(server);
  const wall = (performance.now() - startedAt) / 1000;
  const cpu = server.cpu() - before;
  await server.stop();
  return { answer, wall, cpu };
}

/** Times a correlation at the instant `at`. Throws if it finds no records. */
async function timeLookup(program, path, at) {
  const request = { time: new Date(at).toISOString(), windowMs: WINDOW_MS, scope: 'workspace' };
  const result = await timeRequest(program, path, (server) => server.execute('logLens.correlate', request));
  if (!(result.answer?.logs[0]?.hits.length > 0))
    throw new Error(`the file should answer: ${JSON.stringify(result.answer).slice(0, 400)}`);
  return result;
}

/** Times the lookup of an instant in a large capture. */
export async function captures({ dir, server: program, rounds }) {
  const { path, seconds } = largeCapture(CAPTURE_BYTES, dir);
  warmPageCache([path]);
  const times = await runRounds(rounds, async (round) => {
    const second = Math.floor(seededRandom(800 + round).next() * seconds);
    return (await timeLookup(program, path, START + second * 1000)).wall * 1000;
  });
  return [durationFigure('Capture, 500 MB, unindexed: look up an instant', median(times), 300)];
}

/** Measures how fast a large transaction log is read, minus the time of the same request on a small one. */
export async function transactions({ dir, server: program, rounds }) {
  const [large, small] = [LOG_BYTES, SMALL_LOG_BYTES].map((size) => largeTransactionLog(size, dir));
  warmPageCache([large.path, small.path]);
  const secondsOf = async ({ path, middle }) => (await timeLookup(program, path, middle)).cpu;
  const times = await runRounds(rounds, async () =>
    Math.max(0.01, (await secondsOf(large)) - (await secondsOf(small))),
  );
  const speed = statSync(large.path).size / 1e6 / median(times);
  return [figure('Transaction log read per CPU second', `${Math.round(speed)} MB`, '≥ 150 MB', speed >= 150)];
}
