/**
 * Measures speed and memory on large logs, and prints one table of goals and results. `--help` lists the
 * options.
 */
import { execFileSync } from 'node:child_process';
import { cpus, loadavg, totalmem, type } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { firstRows } from './allLogs.mjs';
import { collection } from './collections.mjs';
import { correlate } from './correlate.mjs';
import { exactness } from './exactness.mjs';
import { tableOf } from './figures.mjs';
import { firstAnswers } from './firstAnswers.mjs';
import { firstDrawings } from './firstDrawings.mjs';
import { parseSize } from './folders.mjs';
import { growing } from './growingLogs.mjs';
import { many } from './manyLogs.mjs';
import { pods } from './pods.mjs';
import { raw } from './rawTcpmon.mjs';
import { requestParts } from './requests.mjs';
import { unusual } from './unusual.mjs';
import { backups, brokers, firstIncidents, recurrence, rotated, small, weeks } from './workloads.mjs';

/** The parts that can be measured separately, in the order of the report. */
const PARTS = {
  weeks,
  rotated,
  small,
  backups,
  recurrence,
  brokers,
  pods,
  incidents: firstIncidents,
  collection,
  ...requestParts,
  'first-answers': firstAnswers,
  'first-rows': firstRows,
  growing,
  unusual,
  correlate,
  exactness,
  many,
  raw,
  'first-drawings': firstDrawings,
};

const HELP = `npm run bench [-- OPTIONS]

  --size 200m       size of each of the five servers' logs: 64m, 1g
  --rounds 3        how often each part is measured; medians are printed
  --only NAME,NAME  measure only these parts: ${Object.keys(PARTS).join(', ')}
  --dir FOLDER      where the logs are written, once; default: the temporary folder
  --folder FOLDER   real logs for "small", "incidents", "first-answers", "first-drawings", "first-rows" and "requests-folder"; default: samples/generated
  --against FOLDER  bundles of another build, to compare times with
  --dist FOLDER     bundles to measure; default: build them first

bash is needed, GNU time for the memory, and zstd and tar for backups and recordings.
rg and lnav are used as baselines if they are installed.`;

const root = join(import.meta.dirname, '../..');
const { values } = parseArgs({
  options: {
    size: { type: 'string', default: '200m' },
    rounds: { type: 'string', default: '3' },
    only: { type: 'string', default: Object.keys(PARTS).join(',') },
    dir: { type: 'string' },
    folder: { type: 'string', default: 'samples/generated' },
    against: { type: 'string' },
    dist: { type: 'string' },
    help: { type: 'boolean', short: 'h' },
  },
});
const selectedParts = values.only.split(',');
const unknown = selectedParts.filter((name) => !(name in PARTS));
if (values.help) console.log(HELP);
else if (unknown.length > 0) {
  console.error(`--only ${unknown.join(',')}: give some of ${Object.keys(PARTS).join(',')}`);
  process.exitCode = 2;
} else await bench();

async function bench() {
  if (values.dist === undefined) {
    const quiet = { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] };
    execFileSync(process.execPath, ['scripts/build.mjs', '--minify'], quiet);
  }
  const dist = values.dist ?? join(root, 'dist');
  const run = {
    size: parseSize(values.size),
    rounds: Math.max(1, Number(values.rounds)),
    dir: values.dir,
    folder: values.folder,
    against: values.against,
    cli: join(dist, 'cli.js'),
    server: join(dist, 'server.js'),
  };
  const load = loadavg()[0].toFixed(1);
  const figures = [];
  for (const name of Object.keys(PARTS).filter((part) => selectedParts.includes(part)))
    figures.push(...(await PARTS[name](run)));
  const only = selectedParts.length < Object.keys(PARTS).length ? ` --only ${values.only}` : '';
  const command = `npm run bench -- --size ${values.size} --rounds ${run.rounds}${only}`;
  const machine = `${type()}, ${cpus().length} cores (${cpus()[0]?.model.trim() ?? 'unknown'}), ${Math.round(totalmem() / 1e9)} GB, Node ${process.versions.node}`;
  const date = new Date().toISOString().slice(0, 10);
  console.log(`\`${command}\` on ${date}: ${machine}; load ${load} from other work.\n\n${tableOf(figures)}`);
}
