import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { measure, shellQuote } from './commands.mjs';
import { MAX_PEAK, ratioFigure } from './figures.mjs';
import { checkCount, medianRuns, recordedCase } from './workloads.mjs';

const HOSTS = ['zk1', 'zk2', 'zk3'];
const FILES = 50_000;

/** Times `incidents` on three sosreports against their logs alone, less the time of `find` or `tar -t`. */
export async function bundles(run) {
  const root = join(run.dir ?? join(tmpdir(), 'log-lens-bench'), 'support-bundles');
  if (!existsSync(join(root, 'complete'))) writeBundles(root, recordedCase('stack', 'two-down', run.dir));
  const time = async (form) =>
    (await medianRuns({ ...run, against: undefined }, [['incidents', join(root, form)]]))[0];
  const { length } = checkCount(run, join(root, 'logs'));
  const alone = await time('logs');
  const figures = [];
  for (const [form, action] of [
    ['extracted', ''],
    ['packed', String.raw`-exec tar -tf {} \;`],
  ]) {
    checkCount(run, join(root, form), length);
    const listing = await measure(`find ${shellQuote(join(root, form))} -type f ${action}`);
    const { seconds, cpu, peak } = await time(form);
    const ratio = (seconds - listing.wall) / alone.seconds;
    const details = { seconds, peak, maxPeak: MAX_PEAK, cpuRatio: (cpu - listing.cpu) / alone.cpu };
    figures.push(
      ratioFigure(`Three sosreports, ${form}: \`incidents\``, ratio, 'their logs alone', 3, details),
    );
  }
  return figures;
}

function writeBundles(root, recording) {
  process.stderr.write(`writing ${root}\n`);
  mkdirSync(join(root, 'packed'), { recursive: true });
  for (const host of HOSTS) {
    const name = `sosreport-${host}-2026-12-31-abcdefg`;
    for (const form of ['logs', 'extracted'])
      cpSync(join(recording, host), join(root, form, name, 'var/log'), { recursive: true });
    for (let index = 0; index < FILES; index++) {
      const [path, text] = otherFile(index);
      const file = join(root, 'extracted', name, path);
      if (index % 20 === 0) mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    execFileSync('tar', [
      '-czf',
      join(root, 'packed', `${name}.tar.gz`),
      '-C',
      join(root, 'extracted'),
      name,
    ]);
  }
  writeFileSync(join(root, 'complete'), '');
}

/** Returns the path and text of a command's output, a configuration or a kernel file. A folder has twenty. */
function otherFile(index) {
  const folder = Math.floor(index / 20);
  const word = index.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[digit]);
  if (index < 800)
    return [`sos_commands/plugin${folder}/show_${word}`, `${word}  up  1500  default\n`.repeat(60)];
  if (index < 3_000) return [`etc/package${folder}/${word}.conf`, `# A setting.\n${word} = 1\n`.repeat(20)];
  return [`${folder % 2 ? 'proc' : 'sys/devices'}/${folder}/${word}`, `${index % 7}\n`];
}
