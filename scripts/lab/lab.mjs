// `npm run lab`: checks what is installed, then runs the faults in a child process with its own namespaces.
// When the child exits, for whatever reason, the kernel removes its processes, mounts and network.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { faults } from './faults/index.mjs';
import { DEBIAN_SCRIPTS, findJars, findMissing, unshareFlags } from './requirements.mjs';

const USAGE = `Usage: npm run lab -- [OPTION…] [FAULT…]
       npm run lab -- [OPTION…] --chaos SEED…

  --chaos            Draw faults from each seed, and judge the answers against the truth
  --class-path PATH  ZooKeeper's jars instead of Debian's, such as 'apache-zookeeper/lib/*'
  --scripts FOLDER   The folder of zkServer.sh instead of Debian's
  --keep FOLDER      Keep the logs and the answers of log-lens there

Faults:
${faults.map(({ name, title }) => `  ${name.padEnd(23)} ${title}`).join('\n')}`;

/** @param {string} message @returns {never} */
function exitWithUsageError(message) {
  console.error(message);
  process.exit(2);
}

function readArguments() {
  const stringOption = { type: 'string' };
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        'class-path': stringOption,
        scripts: stringOption,
        keep: stringOption,
        chaos: { type: 'boolean' },
        help: { type: 'boolean' },
      },
    });
  } catch (error) {
    return exitWithUsageError(`${error.message}\n\n${USAGE}`);
  }
}

const { values, positionals } = readArguments();
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
if (values.chaos) {
  if (positionals.length === 0 || positionals.some((seed) => !/^\w+$/.test(seed)))
    exitWithUsageError(`--chaos takes seeds of letters and digits.\n\n${USAGE}`);
  values.keep ??= join('node_modules', '.cache', 'chaos');
} else {
  const unknown = positionals.find((name) => !faults.some((fault) => fault.name === name));
  if (unknown) exitWithUsageError(`There is no fault "${unknown}".\n\n${USAGE}`);
}

const installation = {
  jars: findJars(values['class-path']),
  scripts: resolve(values.scripts ?? DEBIAN_SCRIPTS),
};
const missing = findMissing(installation);
if (missing.length > 0) exitWithUsageError(missing.join('\n'));

const folder = mkdtempSync(join(tmpdir(), 'log-lens-lab-'));
/** @type {import('./runFaults.mjs').Plan} */
const plan = {
  names: positionals.length > 0 ? positionals : faults.map(({ name }) => name),
  installation,
  folder,
  keepFolder: values.keep && resolve(values.keep),
};
const script = fileURLToPath(new URL(values.chaos ? 'chaos/runSeeds.mjs' : 'runFaults.mjs', import.meta.url));
const child = spawn('unshare', [...unshareFlags(), process.execPath, script, JSON.stringify(plan)], {
  stdio: 'inherit',
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill('SIGKILL'));
const [code] = await once(child, 'exit');
rmdirSync(folder);
process.exitCode = code ?? 130;
