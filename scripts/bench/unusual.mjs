import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isInstalled, measure, shellQuote } from './commands.mjs';
import { figure, MAX_PEAK, median, ratioFigure, runFigure } from './figures.mjs';
import { otherProgramsFolder } from './folders.mjs';
import { PLANTED, START } from './otherPrograms.mjs';

const isPlanted = ({ words }) => words.includes(PLANTED);

/** Times `unusual` on the logs of other programs against the time that lnav needs to load them, and `correlate` against it. */
export async function unusual({ size, dir, rounds, cli }) {
  const figures = [];
  for (const [name, isEveryLineDifferent] of [
    ['Other programs', false],
    ['Other programs, every line different', true],
  ]) {
    const { folder, logs } = otherProgramsFolder(size / 2, isEveryLineDifferent, dir);
    const command = [cli, 'unusual', folder, '--zone', 'UTC'];
    const answerTo = (words) =>
      JSON.parse(execFileSync(process.execPath, [...words, '--json', '--no-cache']).toString());
    const { rows } = answerTo(command);
    const change = rows.find(isPlanted);
    const at = new Date((change?.instant ?? START) + 90_000).toISOString();
    const correlate = [cli, 'correlate', folder, '--zone', 'UTC', '--at', at];
    const [own, lnav, around, prompts] = [[], [], [], []];
    for (let round = 0; round < rounds; round++) {
      own.push(await measureAfresh([process.execPath, ...command]));
      around.push(await measureAfresh([process.execPath, ...correlate]));
      prompts.push(await measureAfresh([process.execPath, ...correlate, '--format', 'prompt']));
      // Without a query, lnav would also print every line.
      if (isInstalled('lnav')) lnav.push(await measureAfresh(['lnav', '-n', '-c', ';select 1', ...logs]));
    }
    if ([...own, ...lnav, ...around, ...prompts].some(({ code }) => code !== 0))
      throw new Error(`${name}: a command failed`);
    const medianOf = (runs, field) => median(runs.map((run) => run[field]));
    const [label, seconds, peak] = [`${name}: \`unusual\``, medianOf(own, 'wall'), medianOf(own, 'peak')];
    const { before } = answerTo(correlate);
    const againstUnusual = (what, runs, bound) =>
      ratioFigure(`${name}: ${what}`, medianOf(runs, 'wall') / seconds, '`unusual`', bound, {
        seconds: medianOf(runs, 'wall'),
        cpuRatio: medianOf(runs, 'cpu') / medianOf(own, 'cpu'),
        peak: medianOf(runs, 'peak'),
        maxPeak: MAX_PEAK,
      });
    figures.push(
      lnav.length === 0
        ? runFigure(label, seconds, peak)
        : ratioFigure(label, seconds / medianOf(lnav, 'wall'), 'lnav', 1, {
            seconds,
            cpuRatio: medianOf(own, 'cpu') / medianOf(lnav, 'cpu'),
            peak,
            maxPeak: MAX_PEAK,
          }),
      figure(`${name}: rows`, `${rows.length}`, 'has the one change', change !== undefined),
      againstUnusual('`correlate` with its rows', around, 0.5),
      againstUnusual('the prompt', prompts, 1.2),
      figure(
        `${name}: rows before`,
        `${before.rows.length}`,
        'has the one change',
        before.rows.some(isPlanted),
      ),
    );
  }
  return figures;
}

/** Runs a command with an empty cache. lnav keeps its state in the home folder. */
async function measureAfresh(words) {
  const cache = mkdtempSync(join(tmpdir(), 'log-lens-cache-'));
  const run = await measure(
    ['env', `LOG_LENS_CACHE=${cache}`, `HOME=${cache}`, ...words].map(shellQuote).join(' '),
  );
  rmSync(cache, { recursive: true });
  return run;
}
