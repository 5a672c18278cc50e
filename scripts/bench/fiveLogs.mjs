import { performance } from 'node:perf_hooks';
import { incidentFolder, warmPageCache } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';
import { seededRandom } from './random.mjs';

/** Generates five ZooKeeper logs of `size` bytes each, and loads them into the page cache. */
export function fiveLogs({ size, dir }) {
  const generated = incidentFolder(size, dir);
  warmPageCache(generated.logs);
  return generated;
}

/** Starts a language server that has not read the logs yet. */
export async function startServer(program, { folder }, options) {
  const server = new LanguageServer(program);
  await server.initialize(folder, options);
  return server;
}

/**
 * Returns a function that correlates all logs at the next random instant and reports the time taken in ms.
 */
export function correlator(server, { span, format = 'zookeeper' }, seed) {
  const random = seededRandom(seed);
  return async () => {
    const time = new Date(span.from + random.next() * (span.to - span.from)).toISOString();
    const startedAt = performance.now();
    const answer = await server.execute('logLens.correlate', { time, scope: 'workspace' });
    const took = performance.now() - startedAt;
    if (
      answer?.logs.length !== 5 ||
      answer.logs.some((log) => log.hits.length === 0 || log.format !== format)
    )
      throw new Error(`five logs should answer as ${format}: ${JSON.stringify(answer).slice(0, 400)}`);
    return { took, isProvisional: answer.logs.some(({ provisional }) => provisional) };
  };
}

/** Correlates once and waits until the server has read all logs. Resolves to the total time in seconds. */
export async function readAll(server, correlateOnce) {
  const settled = new Promise((resolve) => {
    server.onNotification = (method, params) => {
      // `logLens/settled` is also sent when the servers or their clocks are known. Ignore those.
      const isAboutLogs = method === 'logLens/settled' && !params.members && !params.clocks;
      if (isAboutLogs && params.uris.length > 0) resolve();
    };
  });
  const startedAt = performance.now();
  const { isProvisional } = await correlateOnce();
  if (isProvisional) await settled;
  return (performance.now() - startedAt) / 1000;
}
