import { performance } from 'node:perf_hooks';
import { runRounds, measure, shellQuote } from './commands.mjs';
import { median, ratioFigure } from './figures.mjs';
import { fiveLogs, startServer } from './fiveLogs.mjs';

/**
 * Times the search for incidents in five unindexed logs with thousands of outages, in the terminal and in the
 * language server, including its start.
 */
export async function incidents({ size, dir, server, cli, rounds }) {
  const logs = fiveLogs({ size, dir });
  const runs = await runRounds(rounds, async () => {
    const baselineSeconds = (await measure(`wc -l ${logs.logs.map(shellQuote).join(' ')}`)).wall;
    const { wall, peak = NaN } = await measure(
      [process.execPath, cli, 'incidents', '--no-cache', logs.folder].map(shellQuote).join(' '),
    );
    return { baselineSeconds, Terminal: { seconds: wall, peak }, Editor: await timeServer(server, logs) };
  });
  return ['Terminal', 'Editor'].map((frontEnd) => {
    const medianOf = (name) => median(runs.map((run) => run[frontEnd][name]));
    const ratio = median(runs.map((run) => run[frontEnd].seconds / run.baselineSeconds));
    const details = { seconds: medianOf('seconds'), peak: medianOf('peak'), maxPeak: 250e6 };
    return ratioFigure(`${frontEnd}: incidents, five mixed logs`, ratio, '`wc -l`', 5, details);
  });
}

async function timeServer(program, logs) {
  const startedAt = performance.now();
  const server = await startServer(program, logs);
  const { servers, pending } = await server.execute('logLens.incidents', {});
  const seconds = (performance.now() - startedAt) / 1000;
  if (servers !== 5 || pending.length > 0)
    throw new Error(`${servers} servers, ${pending.length} logs not read`);
  const peak = server.memory('VmHWM');
  await server.stop();
  return { seconds, peak };
}
