import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { isInstalled, measure, shellQuote } from './commands.mjs';
import { MAX_PEAK, median, megabytes, ratioFigure, runFigure } from './figures.mjs';
import { backupsFolder, brokersFolder, weeksFolder } from './folders.mjs';
import { sessionId } from './weeksLog.mjs';

/** Times the terminal's questions about three weeks of logs, beside other programs that read the same files. */
export async function weeks(run) {
  const options = { size: run.size, hasMassExpiry: true, hasFollowerStall: true };
  const { folder, logs } = weeksFolder(options, run.dir);
  if (
    !checkCount(run, folder, 11).some(
      ({ kind, cause }) => kind === 'sessions-expired' && cause.id === 'frozen/process',
    )
  )
    throw new Error('log-lens did not find the freeze before the mass expiry');
  const at = `${join(folder, 'zk-2/zookeeper.log.5')}:500`;
  return [
    ...(await timeCommands(run, {
      'Three weeks: `incidents`': ['incidents', folder],
      'Three weeks: `correlate --at` after that': ['correlate', folder, '--at', at],
    })),
    await shareFigure(run, 'Three weeks: `share --incident`', folder, ['--incident', '3']),
    ...(await timeCommands(run, { 'Three weeks: `session ID`': ['session', sessionId(1_000), folder] })),
    ...(await timeCommands(run, { 'Three weeks: a script that reads and parses each line': logs }, [
      process.execPath,
      join(import.meta.dirname, 'readAndParse.mjs'),
    ])),
    ...(isInstalled('lnav')
      ? await timeCommands(run, { 'Three weeks: lnav loads and filters them': logs }, [
          'lnav',
          '-n',
          '-c',
          ':filter-in GOODBYE',
        ])
      : []),
  ];
}

/** Times `incidents` on the same weeks in compressed files, and in hourly files. */
export async function rotated(run) {
  const [compressed, hourly] = [{ gzip: true }, { files: 21 * 24 }].map(
    (options) => weeksFolder({ size: run.size, ...options }, run.dir).folder,
  );
  return timeCommands(run, {
    'Three weeks as `.gz`: `incidents`': ['incidents', compressed],
    'Three weeks as `.gz`: `incidents` again': ['incidents', compressed],
    'Three weeks in 2,520 hourly files: `incidents`': ['incidents', hourly],
    'Three weeks in 2,520 hourly files: `incidents` again': ['incidents', hourly],
  });
}

/** Times only the first `incidents`: on the three weeks in all three forms, and on the given folder. */
export async function firstIncidents(run) {
  const weeksWith = (options) => weeksFolder({ size: run.size, ...options }, run.dir).folder;
  const folders = {
    'Three weeks': weeksWith({}),
    'Three weeks as `.gz`': weeksWith({ gzip: true }),
    'Three weeks in 2,520 hourly files': weeksWith({ files: 21 * 24 }),
    [`\`${run.folder}\``]: run.folder,
  };
  const figures = [];
  for (const [name, folder] of Object.entries(folders))
    figures.push(
      ...(await timeCommands(run, { [`${name}: the first \`incidents\``]: ['incidents', folder] })),
    );
  return figures;
}

/** Times `incidents` on folders of typical size. */
export function small(run) {
  const { folder } = weeksFolder({ size: 2.5e6, hours: 1, files: 3, debugServer: 1 }, run.dir);
  return timeCommands(run, {
    'One hour with a server at DEBUG, 40 MB: `incidents`': ['incidents', folder],
    [`\`${run.folder}\`: \`incidents\``]: ['incidents', run.folder],
  });
}

/** Times `incidents` on a day of tcpmon backups, against a tenth of the data files and against another build. */
export async function backups(run) {
  const [day, tenth] = [1, 0.1].map((share) => backupsFolder(share, run.dir));
  if (!checkCount(run, day, 4).some(({ cause }) => cause?.id.startsWith('network/packet-loss')))
    throw new Error('log-lens did not find the packet loss in the backups');
  const [{ otherSeconds, ...whole }] = await medianRuns(run, [['incidents', day]]);
  const [part] = await medianRuns({ ...run, against: undefined }, [['incidents', tenth]]);
  const row = (seconds, baseline, maxRatio) =>
    ratioFigure('A day of backups: `incidents`', whole.seconds / seconds, baseline, maxRatio, {
      ...whole,
      maxPeak: MAX_PEAK,
    });
  return [
    ...(run.against ? [row(otherSeconds, 'the other build', 0.2)] : []),
    row(part.seconds, 'a tenth of the data files', 2),
  ];
}

/** Times `incidents` on dropouts that recur beside tcpmon backups, against the same number of different outages. */
export async function recurrence(run) {
  const [recurring, different] = [{ keepsLeader: true }, {}].map((options) =>
    backupsFolder(1, run.dir, options),
  );
  checkCount(run, recurring, 4);
  const [{ cpu, otherCpu, ...whole }] = await medianRuns(run, [['incidents', recurring]]);
  const [apart] = await medianRuns({ ...run, against: undefined }, [['incidents', different]]);
  const row = (baselineCpu, baseline, maxRatio) =>
    ratioFigure('A recurrence beside a day of backups: CPU time', cpu / baselineCpu, baseline, maxRatio, {
      ...whole,
      maxPeak: MAX_PEAK,
    });
  return [
    ...(run.against ? [row(otherCpu, 'the other build', 1.2)] : []),
    row(apart.cpu, 'different outages', 1.5),
  ];
}

/** Times `incidents` on the hourly files of Kafka brokers, without retries and with days of them. */
export async function brokers(run) {
  const figures = [];
  for (const [days, downDays, maxPeak] of [
    [28, 0, MAX_PEAK],
    [28, 4, MAX_PEAK],
    [44, 40, 500e6],
  ]) {
    const folder = brokersFolder({ hours: 24 * days, downHours: 24 * downDays }, run.dir);
    // A build that keeps every retry runs out of memory on the largest.
    const against = maxPeak === MAX_PEAK ? run.against : undefined;
    const [{ seconds, peak, cpu, otherCpu }] = await medianRuns({ ...run, against }, [['incidents', folder]]);
    const label = `Three brokers, ${days} days in hourly files, ${downDays} of retries: \`incidents\``;
    const note = otherCpu ? `, CPU ${(cpu / otherCpu).toFixed(2)} × the other build` : '';
    figures.push({
      ...runFigure(label, seconds, peak, note),
      ...(peak > 0 && { goal: `≤ ${megabytes(maxPeak)}`, isReached: peak <= maxPeak }),
    });
  }
  return figures;
}

/** Returns the incidents. Throws unless there is one per outage, because a wrong answer is not worth timing. */
export function checkCount({ cli }, folder, outages) {
  const options = { maxBuffer: Infinity, stdio: ['ignore', 'pipe', 'ignore'] };
  const args = [cli, 'incidents', folder, '--json', '--no-cache'];
  const { incidents } = JSON.parse(execFileSync(process.execPath, args, options));
  if (outages !== undefined && incidents.length !== outages)
    throw new Error(`log-lens found ${incidents.length} incidents in logs with ${outages} outages`);
  return incidents;
}

/** Creates a row for each command. */
async function timeCommands(run, argsByLabel, program) {
  const runs = await medianRuns(run, Object.values(argsByLabel), program);
  return Object.keys(argsByLabel).map((label, index) => {
    const { seconds, peak, cpu, otherSeconds, otherCpu } = runs[index];
    const note = otherSeconds
      ? `, ${(seconds / otherSeconds).toFixed(2)} × the other build, CPU ${(cpu / otherCpu).toFixed(2)} ×`
      : '';
    return runFigure(label, seconds, peak, note);
  });
}

/**
 * Times `log-lens`, or another program, with each list of arguments. Another build takes turns with this one, so
 * that a temporary slowdown of the machine affects both.
 */
export async function medianRuns({ rounds, cli, against }, commands, program) {
  const [own, other] = [[], []];
  for (let round = 0; round < rounds; round++) {
    own.push(await timeInOrder(program ?? [process.execPath, cli], commands));
    if (against && !program)
      other.push(await timeInOrder([process.execPath, join(against, 'cli.js')], commands));
  }
  return commands.map((args, index) => {
    if (own.some((run) => run[index].code > 1)) throw new Error(`${args.join(' ')}: the command failed`);
    const medianOf = (runs, name) => median(runs.map((run) => run[index][name]));
    return {
      seconds: medianOf(own, 'wall'),
      peak: medianOf(own, 'peak'),
      cpu: medianOf(own, 'cpu'),
      otherCpu: medianOf(other, 'cpu'),
      otherSeconds: medianOf(other, 'wall'),
    };
  });
}

/** Times `share` beside `incidents`, both with an empty cache. A zip is never replaced, so there is one round. */
export async function shareFigure(run, label, folder, options = []) {
  const once = { ...run, rounds: 1, against: undefined };
  const zip = join(mkdtempSync(join(tmpdir(), 'log-lens-zip-')), 'case.zip');
  const [listed] = await medianRuns(once, [['incidents', folder]]);
  const [shared] = await medianRuns(once, [['share', folder, '--output', zip, ...options]]);
  const { size } = statSync(zip);
  rmSync(dirname(zip), { recursive: true });
  return ratioFigure(`${label}, ${megabytes(size)} (CPU)`, shared.cpu / listed.cpu, '`incidents`', 3, {
    seconds: shared.cpu,
  });
}

/** Runs commands that share a cache, which starts empty. lnav keeps its state in the home folder. */
async function timeInOrder(program, commands) {
  const cache = mkdtempSync(join(tmpdir(), 'log-lens-cache-'));
  const words = ['env', `LOG_LENS_CACHE=${cache}`, `HOME=${cache}`, ...program];
  const runs = [];
  for (const args of commands) runs.push(await measure([...words, ...args].map(shellQuote).join(' ')));
  rmSync(cache, { recursive: true });
  return runs;
}
