import { setTimeout as sleep } from 'node:timers/promises';
import { durationFigure, median, runFigure } from './figures.mjs';
import { startServer } from './fiveLogs.mjs';
import { weeksFolder } from './folders.mjs';
import { sessionId } from './weeksLog.mjs';

/** Times the editor's list of incidents in three weeks of logs, and then a hover on a session id. */
export async function editor({ size, dir, server, rounds }) {
  const { folder } = weeksFolder({ size }, dir);
  const runs = [];
  for (let round = 0; round < rounds; round++) runs.push(await timeEditor(server, folder, sessionId(1_000)));
  const medianOf = (name) => median(runs.map((run) => run[name]));
  return [
    durationFigure('Editor, three weeks: the newest incidents', medianOf('newestMs')),
    runFigure('Editor, three weeks: all incidents', medianOf('allMs') / 1000, medianOf('peak')),
    durationFigure('Editor, three weeks: a session hover is complete', medianOf('hoverMs')),
  ];
}

/** Starts a language server, lists the incidents, and hovers over an id until all logs were searched for it. */
export async function timeEditor(program, folder, id) {
  const startedAt = performance.now();
  const server = await startServer(program, { folder });
  const uri = 'untitled:session';
  const text = `2026-06-01 00:10:00,000 [myid:1] - INFO  [NIOWorkerThread-1:Learner@130] - Revalidating client: ${id}\n`;
  server.notify('textDocument/didOpen', {
    textDocument: { uri, languageId: 'zookeeper-log', version: 1, text },
  });
  let newestMs;
  server.onNotification = (method) => {
    if (method === '$/progress') newestMs ??= performance.now() - startedAt;
  };
  await server.execute('logLens.incidents', { partialResultToken: 'newest' });
  const allMs = performance.now() - startedAt;
  const peak = server.memory('VmHWM');
  const params = { textDocument: { uri }, position: { line: 0, character: text.indexOf(id) + 3 } };
  while ((await server.request('textDocument/hover', params)).contents.value.includes('still being read'))
    await sleep(100);
  const hoverMs = performance.now() - startedAt - allMs;
  await server.stop();
  return { newestMs: newestMs ?? allMs, allMs, peak, hoverMs };
}
