import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { figure, MAX_PEAK, median, megabytes, ms } from './figures.mjs';
import { weeksFolder } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';

const DURATION_MS = 300_000;
const IDLE_MS = 20_000;
const FILTER = { hidesRoutine: true };

/** Measures five logs of `size` bytes together that gain 100 lines a second, with All Logs following their end. */
export async function growing({ server: program, size, dir }) {
  const root = mkdtempSync(join(tmpdir(), 'growing-'));
  const folder = join(root, 'logs');
  cpSync(weeksFolder({ size: size / 5, files: 1, hours: 24 }, dir).folder, folder, { recursive: true });
  const server = new LanguageServer(program);
  const cpuShareFor = async (durationMs) => {
    const before = server.cpu();
    await setTimeout(durationMs);
    return (100_000 * (server.cpu() - before)) / durationMs;
  };
  try {
    await server.initialize(folder, {
      clientCommands: true,
      watchesLogs: true,
      storage: join(root, 'cache'),
    });
    const [writtenAt, delays] = [new Map(), []];
    const views = await openViews(server, ({ text }) => {
      if (writtenAt.has(text)) delays.push(performance.now() - writtenAt.get(text));
      writtenAt.delete(text);
    });
    await setTimeout(IDLE_MS);
    const idle = await cpuShareFor(IDLE_MS);
    const timer = startWriting(folder, (text) => writtenAt.set(text, performance.now()));
    const busy = await cpuShareFor(DURATION_MS);
    clearInterval(timer);
    await setTimeout(5_000);
    await views.close();
    if (writtenAt.size > 0) throw new Error(`${writtenAt.size} lines never reached All Logs`);
    const [slowest, peak] = [Math.max(...delays), server.memory('VmHWM')];
    return [
      figure(
        'Growing logs: a line reaches All Logs',
        `median ${ms(median(delays))}, slowest ${ms(slowest)}`,
        '≤ 2 s',
        slowest <= 2_000,
      ),
      figure(
        'Growing logs: share of one core',
        `${busy.toFixed(1)}%, ${megabytes(peak)}, ${views.renewals} renewals`,
        `≤ 15%, ${megabytes(MAX_PEAK)}`,
        busy <= 15 && peak <= MAX_PEAK,
      ),
      figure('Unchanged logs: share of one core', `${idle.toFixed(1)}%`, '0%', idle < 0.05),
    ];
  } finally {
    await server.stop();
    rmSync(root, { recursive: true });
  }
}

/** Sends the requests of the list, the summary, the timeline and All Logs, whenever the extension would. */
async function openViews(server, onRow) {
  let sources;
  let [merging, renewing] = [Promise.resolve(), Promise.resolve()];
  const merge = (method) =>
    (merging = merging.then(async () => {
      const answer = await server.request(method, { filter: FILTER, sources });
      sources = answer?.sources ?? sources;
      answer?.rows.forEach(onRow);
    }));
  const renew = async () => {
    const summary = await server.execute('logLens.incidents', { isUpdate: true });
    await Promise.all([
      server.request('logLens/page', { about: { summary } }),
      server.request('logLens/notes', {}),
      server.request('logLens/timeline', {}).then(() => server.request('logLens/charts', {})),
      merge('logLens/merged'),
      merge('logLens/newRows'),
    ]);
  };
  await renew();
  const views = {
    renewals: 0,
    close() {
      server.onNotification = () => undefined;
      return Promise.all([merging, renewing]);
    },
  };
  server.onNotification = (_, { hasGrown, isDue }) => {
    if (hasGrown) void merge('logLens/newRows');
    if (isDue) renewing = renewing.then(renew).then(() => views.renewals++);
  };
  return views;
}

/** Repeats the last lines of each log with new times. About once a second, one gets a warning that is never folded. */
function startWriting(folder, onWarning) {
  const logs = [1, 2, 3, 4, 5].map((id) => {
    const path = join(folder, `zk-${id}`, 'zookeeper.log');
    return {
      path,
      lines: readFileSync(path)
        .subarray(-1e6)
        .toString()
        .split('\n')
        .slice(1, -1)
        .filter((line) => / INFO .*(?:session|command)/.test(line)),
    };
  });
  const end = Date.parse(`${logs[0].lines.at(-1).slice(0, 19).replace(' ', 'T')}Z`) + 2_000;
  const startedAt = performance.now();
  let step = 0;
  return setInterval(() => {
    for (; step * 10 < performance.now() - startedAt; step++) {
      const { path, lines } = logs[step % logs.length];
      const old = lines[Math.floor(step / logs.length) % lines.length];
      const line =
        new Date(end + step * 10).toISOString().slice(0, 23).replace('T', old[10]).replace('.', ',') +
        old.slice(23);
      const warning = step % 113 === 0 && `Probe ${step}`;
      appendFileSync(
        path,
        `${warning ? line.slice(0, line.lastIndexOf('] - ') + 4).replace('INFO', 'WARN') + warning : line}\n`,
      );
      if (warning) onWarning(warning);
    }
  }, 10);
}
