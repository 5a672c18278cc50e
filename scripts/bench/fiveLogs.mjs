import { performance } from 'node:perf_hooks';
import { incidentFolder, warm } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';
import { seeded } from './random.mjs';

/** Five ZooKeeper logs of `size` bytes each, in the page cache. */
export function fiveLogs({ size, dir }) {
  const found = incidentFolder(size, dir, ['zookeeper']);
  warm(found.logs);
  return found;
}

/** Starts a server that knows nothing of the logs yet. */
export async function startServer(program, { folder }, options) {
  const server = new LanguageServer(program);
  await server.initialize(folder, options);
  return server;
}

/** Returns a function that asks what all logs say around the next random moment, and says how many ms that took. */
export function asker(server, { span, format = 'zookeeper' }, seed) {
  const random = seeded(seed);
  return async () => {
    const time = new Date(span.from + random.next() * (span.to - span.from)).toISOString();
    const begun = performance.now();
    const answer = await server.execute('logLens.correlate', { time, scope: 'workspace' });
    const took = performance.now() - begun;
    if (
      answer?.logs.length !== 5 ||
      answer.logs.some((log) => log.hits.length === 0 || log.format !== format)
    )
      throw new Error(`five logs should answer as ${format}: ${JSON.stringify(answer).slice(0, 400)}`);
    return { took, isProvisional: answer.logs.some(({ provisional }) => provisional) };
  };
}

/** Asks once, waits until the server has read all logs, and resolves to the seconds that took together. */
export async function readAll(server, ask) {
  const settled = new Promise((resolve) => {
    server.heard = (method, params) => {
      // What is told of servers and clocks comes by itself.
      const isOfLogs = method === 'logLens/settled' && !params.members && !params.clocks;
      if (isOfLogs && params.uris.length > 0) resolve();
    };
  });
  const begun = performance.now();
  const { isProvisional } = await ask();
  if (isProvisional) await settled;
  return (performance.now() - begun) / 1000;
}
