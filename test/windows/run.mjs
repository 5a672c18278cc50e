// Runs the terminal command and the language server with Windows Node under Wine, and compares their answers
// with those on Linux.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { buildSync } from 'esbuild';
import { root } from '../runner/testFiles.mjs';
import { writeLogs } from './logs.mjs';
import { missingPrograms, Wine } from './wine.mjs';

const missing = missingPrograms();
if (missing.length > 0) {
  console.error(missing.join('\n'));
  process.exit(2);
}
execFileSync(process.execPath, ['scripts/build.mjs'], { cwd: root, stdio: 'inherit' });

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'log-lens-windows-'));
const wine = new Wine(path.join(scratch, 'wine'));
process.once('exit', () => {
  wine.stop();
  fs.rmSync(scratch, { recursive: true, force: true });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

console.log('Starting Wine…');
wine.start();
const folder = path.join(wine.driveC, '故障 logs (1)');
writeLogs(folder);

/** Collects the answers with one system's Node. `runNode` takes Linux paths. */
function answersOn(system, runNode) {
  console.log(`Asking on ${system}…`);
  const output = path.join(scratch, `${system}.json`);
  runNode([path.join(import.meta.dirname, 'answers.mjs'), folder, output]);
  return JSON.parse(fs.readFileSync(output, 'utf8'));
}

const onLinux = answersOn('Linux', (paths) => execFileSync(process.execPath, paths, { stdio: 'inherit' }));
const onWindows = answersOn('Windows', (paths) => wine.runNode(paths));

const home = path.join(wine.driveC, 'Program Files (x86)', 'R&D');

/** Runs the collector of "Collect Logs…" under cmd.exe, from a folder whose name cmd.exe could misread. */
function checkCollecting() {
  fs.cpSync(path.join(root, 'dist'), path.join(home, 'dist'), { recursive: true });
  fs.writeFileSync(path.join(home, 'collected.txt'), 'log-lens collect 1\nend\n');
  execFileSync('tar', ['-czf', 'host.tar.gz', './collected.txt'], { cwd: home });
  buildSync({
    entryPoints: [path.join(root, 'client/src/commands/waitingCommand.ts')],
    outfile: path.join(home, 'waitingCommand.mjs'),
  });
  wine.runNode([path.join(import.meta.dirname, 'collecting.mjs'), home]);
}

/** Uses the stand-in for ssh that {@link checkCollecting} has left. */
function checkQuestions() {
  const env = {
    LOG_LENS_COLLECT: Buffer.from(JSON.stringify(['asks', '--output=asked'])).toString('base64'),
  };
  assert.match(wine.runInTerminal(home, '--require ./preload.cjs dist/collector.js', env), /Password:/);
}

/** @type {[name: string, check: () => void][]} */
const checks = Object.entries(onLinux).map(([name, expected]) => [
  name,
  () => {
    // The same failure on both systems is no success.
    assert.equal(expected.error ?? onWindows[name].error, undefined);
    assert.deepEqual(onWindows[name], expected);
  },
]);
checks.push(
  ['the terminal of Collect Logs… waits for a key', checkCollecting],
  ['the terminal of Collect Logs… shows the questions of ssh', checkQuestions],
);

let failed = 0;
for (const [name, check] of checks) {
  try {
    check();
    console.log(`✔ ${name}`);
  } catch (error) {
    failed++;
    console.log(`✖ ${name}\n${error.message}`);
  }
}
console.log(`\n${checks.length - failed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;
