import { join, resolve } from 'node:path';
import { MAX_PEAK, median, ratioFigure } from './figures.mjs';
import { backupsFolder } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';

/**
 * Times when a new language server first sends the timeline's lanes, and a chart of tcpmon data. The baseline is
 * the complete answer: that of the other build, if there is one.
 */
export async function firstDrawings(run) {
  const chosen = await visitInTurns(run, resolve(run.folder));
  const backups = await visitInTurns(run, backupsFolder(1, run.dir));
  const row = (label, rounds, step, whole, maxRatio) => {
    const medianOf = (field) => median(rounds.map(({ own }) => own[step][field]));
    const ratioOf = (field) => median(rounds.map(({ own, other }) => own[step][field] / other[whole][field]));
    const baseline = `the ${run.against ? "other build's" : 'whole'} ${whole}`;
    return ratioFigure(label, ratioOf('seconds'), baseline, maxRatio, {
      seconds: medianOf('seconds'),
      cpuRatio: ratioOf('cpu'),
      peak: medianOf('peak'),
      maxPeak: MAX_PEAK,
    });
  };
  return [
    row(`\`${run.folder}\`: the lanes`, chosen, 'lanes', 'timeline', 0.5),
    row('A day of backups: the lanes', backups, 'lanes', 'timeline', 0.5),
    row('A day of backups: the chart around the first incident', backups, 'firstValues', 'chart', 0.1),
    row('A day of backups: the whole chart', backups, 'chart', 'chart', 1),
  ];
}

async function visitInTurns({ server, against, rounds }, folder) {
  const results = [];
  for (let round = 0; round < rounds; round++) {
    const own = await visit(server, folder);
    results.push({ own, other: against ? await visit(join(against, 'server.js'), folder) : own });
  }
  return results;
}

async function visit(program, folder) {
  const server = new LanguageServer(program);
  await server.initialize(folder);
  const timeline = await timeRequest(server, 'logLens/timeline', ({ lanes }) => lanes.length > 0);
  // The backups have retransmissions only before an incident.
  const charts = await timeRequest(server, 'logLens/charts', ({ chart }) => chart?.lines.length > 0);
  await server.stop();
  return { lanes: timeline.first, timeline: timeline.whole, firstValues: charts.first, chart: charts.whole };
}

/** Measures a request up to its first progress that draws something, and up to its answer. */
async function timeRequest(server, method, drawsSomething) {
  const startedAt = performance.now();
  const cpuBefore = server.cpu();
  const measure = () => ({
    seconds: (performance.now() - startedAt) / 1000,
    cpu: server.cpu() - cpuBefore,
    peak: server.memory('VmHWM'),
  });
  let first;
  await server.requestWithProgress(method, (value) => {
    if (drawsSomething(value)) first ??= measure();
  });
  const whole = measure();
  return { first: first ?? whole, whole };
}
