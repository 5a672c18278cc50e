import { runRounds } from './commands.mjs';
import { durationFigure, FIRST_ANSWER_MS, median, percentile } from './figures.mjs';
import { correlator, fiveLogs, startServer } from './fiveLogs.mjs';

const INDEXED_REQUESTS = 500;

/** Times correlations at random instants: the first one, those during indexing, and those after it. */
export async function correlate({ size, dir, server: program, rounds }) {
  const logs = fiveLogs({ size, dir });
  const runs = await runRounds(rounds, async (round) => {
    const server = await startServer(program, logs);
    const correlateOnce = correlator(server, logs, 1000 + round);
    const { took: first } = await correlateOnce();
    const whileIndexing = [];
    for (let answer = await correlateOnce(); answer.isProvisional; answer = await correlateOnce())
      whileIndexing.push(answer.took);
    const afterIndexing = [];
    for (let count = 0; count < INDEXED_REQUESTS; count++) afterIndexing.push((await correlateOnce()).took);
    await server.stop();
    return { first, whileIndexing, afterIndexing };
  });
  const all = (name) => runs.flatMap((run) => run[name]);
  const slowest = Math.max(percentile(all('whileIndexing'), 99) ?? 0, percentile(all('afterIndexing'), 99));
  return [
    durationFigure('Editor: first correlation, five unindexed logs', median(all('first')), FIRST_ANSWER_MS),
    durationFigure('Editor: later correlations, during or after indexing, p99', slowest, 20),
  ];
}
