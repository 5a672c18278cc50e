import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runRounds, isInstalled, measure, shellQuote } from './commands.mjs';
import { figure, median, ratioFigure } from './figures.mjs';
import { startServer } from './fiveLogs.mjs';
import { stormFolder, warmPageCache } from './folders.mjs';

const shellWords = (paths) => paths.map(shellQuote).join(' ');
const cliCommand = (cli, ...args) => shellWords([process.execPath, cli, ...args]);

/** The goal for a command's peak memory, in bytes. */
const MAX_PEAK = 350e6;

/** Times `log-lens incidents` and `session` on a folder of typical size, against another build. */
export async function small(run) {
  if (run.against === undefined) return [];
  const [{ id }] = runJson(run, 'sessions', run.folder).sessions;
  const name = 'the other build';
  const against = (...args) => ({
    baseline: cliCommand(join(run.against, 'cli.js'), ...args),
    commands: [cliCommand(run.cli, ...args)],
  });
  return [
    ...(await compare(run, name, against('incidents', run.folder), [
      ['`incidents`, a small real folder', 0.65],
    ])),
    ...(await compare(run, name, against('session', id, run.folder), [
      ['`session ID`, the same folder', 0.5],
    ])),
  ];
}

/** Times `log-lens incidents` on five large logs, and then `correlate --at` with the cache that it filled. */
export function large(run) {
  const { folder, logs, outages } = run.large ? filesIn(run.large) : stormFolder(run.size, run.dir);
  warmPageCache(logs);
  const { incidents } = runJson(run, 'incidents', folder);
  checkCount(incidents, outages);
  const at = new Date(incidents[incidents.length >> 1].from).toISOString();
  const commands = [
    cliCommand(run.cli, 'incidents', folder),
    cliCommand(run.cli, 'correlate', folder, '--at', at),
  ];
  return compare(run, '`wc -l`', { baseline: `wc -l ${shellWords(logs)}`, commands }, [
    ['`incidents`, five large logs', 7],
    ['`correlate --at` right after that', 3],
  ]);
}

function filesIn(folder) {
  const paths = readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
  return { folder, logs: paths.filter((path) => statSync(path).isFile()) };
}

/** Measures how soon the editor gets the newest incidents of five large logs, and then all incidents. */
export async function newest({ size, dir, server: program, rounds }) {
  const logs = stormFolder(size, dir);
  warmPageCache(logs.logs);
  const runs = await runRounds(rounds, async () => {
    const startedAt = performance.now();
    const server = await startServer(program, logs);
    let first;
    server.onNotification = (method) => {
      if (method === '$/progress') first ??= performance.now() - startedAt;
    };
    await server.execute('logLens.incidents', { partialResultToken: 'newest' });
    const all = performance.now() - startedAt;
    await server.stop();
    return { first: first ?? all, all };
  });
  const [first, all] = ['first', 'all'].map((name) =>
    (median(runs.map((run) => run[name])) / 1000).toFixed(1),
  );
  return [figure('Editor: newest incidents, five storm logs', `${first} s; all after ${all} s`)];
}

/**
 * Times `log-lens incidents` on logs of which three quarters are in rotated `.gz` files. They are storm logs
 * (generated logs of a troubled ensemble), each 40% of `run.size`.
 */
export function rotated(run) {
  const { folder, logs, outages } = stormFolder(0.4 * run.size, run.dir, 3);
  warmPageCache(logs);
  checkCount(runJson(run, 'incidents', folder).incidents, outages);
  const grep = isInstalled('rg') ? 'rg -z -c' : 'zgrep -c';
  const commandSet = {
    baseline: `${grep} WARN ${shellWords(logs)} | cat`,
    commands: [cliCommand(run.cli, 'incidents', folder)],
  };
  return compare(run, `\`${grep}\``, commandSet, [['`incidents`, storm logs in rotated `.gz`', 3]]);
}

/** Checks that the time of `log-lens incidents` grows linearly with the number of dropouts. */
export function dropouts(run) {
  const [fewer, more] = [1_000, 2_000].map((count) =>
    cliCommand(run.cli, 'incidents', flappingFolder(count, run.dir)),
  );
  return compare(run, '1,000 dropouts', { baseline: fewer, commands: [more] }, [
    ['`incidents`, 2,000 dropouts', 2.3],
  ]);
}

/** Writes the logs of three servers, of which one drops out `count` times in three weeks. */
function flappingFolder(count, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, `flapping-${count}`);
  const end = 21 * 86_400;
  const times = Array.from({ length: count }, (_, index) => Math.floor(((index + 1) * (end - 100)) / count));
  for (const id of [1, 2, 3]) {
    const line = (second, source, message, level = 'INFO ') => {
      const time = new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString().slice(0, 19).replace('T', ' ');
      return `${time},000 [myid:${id}] - ${level} [main:${source}@1] - ${message}\n`;
    };
    const runs = (second) => line(second, 'NIOServerCnxn', 'Processing ruok command from /10.0.0.9:4000');
    const joins = (second, role) =>
      line(second, 'QuorumPeer', 'LOOKING') +
      line(second + 2, 'QuorumPeer', role.toUpperCase()) +
      line(second + 3, 'QuorumPeer', `Peer state changed: ${role} - broadcast`);
    const loss = 'Exception when following the leader\njava.net.SocketTimeoutException: Read timed out';
    const dropsOut = (second) => line(second, 'Follower', loss, 'WARN ') + joins(second, 'following');
    const lines = [joins(0, id === 3 ? 'leading' : 'following'), ...times.map(id === 1 ? dropsOut : runs)];
    mkdirSync(join(folder, `zk-${id}`), { recursive: true });
    writeFileSync(join(folder, `zk-${id}`, 'zookeeper.log'), lines.join('') + runs(end));
  }
  return folder;
}

function runJson({ cli }, ...args) {
  const options = { maxBuffer: Infinity, stdio: ['ignore', 'pipe', 'ignore'] };
  return JSON.parse(execFileSync(process.execPath, [cli, ...args, '--json', '--no-cache'], options));
}

/** Throws unless there is one incident per generated outage, because a wrong answer is not worth timing. */
function checkCount(incidents, outages) {
  if (outages && incidents.length !== outages.length)
    throw new Error(`log-lens found ${incidents.length} incidents in logs with ${outages.length} outages`);
}

/**
 * Runs a baseline and some commands alternately, so that a temporary slowdown of the machine affects them
 * all. The commands of a round share a cache, which starts empty. `name` labels the baseline. `rows` has
 * each command's label and its goal, the highest allowed ratio to the baseline's time.
 */
async function compare({ rounds }, name, { baseline, commands }, rows) {
  const runs = [];
  for (let round = 0; round < rounds; round++) {
    const cache = mkdtempSync(join(tmpdir(), 'log-lens-cache-'));
    const baselineRun = await measure(`LOG_LENS_CACHE=${shellQuote(join(cache, 'baseline'))} ${baseline}`);
    const ownRuns = [];
    for (const command of commands)
      ownRuns.push(await measure(`LOG_LENS_CACHE=${shellQuote(cache)} ${command}`));
    rmSync(cache, { recursive: true });
    runs.push(
      ownRuns.map(({ wall, cpu, peak = NaN }) => ({
        ratio: wall / baselineRun.wall,
        cpuRatio: cpu / baselineRun.cpu,
        seconds: wall,
        peak,
      })),
    );
  }
  return rows.map(([label, goal], index) => {
    const [ratio, cpuRatio, seconds, peak] = ['ratio', 'cpuRatio', 'seconds', 'peak'].map((figureName) =>
      median(runs.map((run) => run[index][figureName])),
    );
    return ratioFigure(`Terminal: ${label}`, ratio, name, goal, {
      seconds,
      cpuRatio,
      peak,
      maxPeak: MAX_PEAK,
    });
  });
}
