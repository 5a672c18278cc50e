// Runs the collector under cmd.exe, as "Collect Logs…" does on Windows. Windows Node runs this file.
// Usage: collecting.mjs FOLDER. FOLDER has waitingCommand.mjs, host.tar.gz and a copy of dist.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

/** How long cmd.exe must still wait after the collector's last words. */
const WATCH_MS = 5_000;

const [folder] = process.argv.slice(2);
const { waitingCommand } = await import(pathToFileURL(path.join(folder, 'waitingCommand.mjs')).href);
process.chdir(folder);

// Windows starts only an .exe without a shell, so a preloaded module puts this script in the place of ssh.
// It also hides consoles, as the editor's Node does.
fs.writeFileSync(
  'ssh.cjs',
  `if (process.argv.includes('denied')) { console.error('Permission denied (publickey).'); process.exit(255); }
  // Like OpenSSH, it asks on its console, and not on its standard streams.
  const fs = require('node:fs');
  if (process.argv.includes('asks')) fs.writeSync(fs.openSync('//./CONOUT$', 'r+'), 'Password:');
  console.log('==== log-lens archive ====');
  process.stdout.write(fs.readFileSync('host.tar.gz'));
  process.stdin.resume();`,
);
fs.writeFileSync(
  'preload.cjs',
  `const processes = require('node:child_process');
  const { spawn } = processes;
  processes.spawn = (_, args, options) => spawn(process.execPath, ['ssh.cjs', ...args], { ...options, windowsHide: true });`,
);

/** Returns what the terminal shows, and its exit code after a key. @param {string[]} args */
async function collect(...args) {
  const command = waitingCommand(process.execPath, path.join(folder, 'dist', 'collector.js'));
  const child = spawn('cmd.exe', [command], {
    windowsVerbatimArguments: true,
    env: {
      ...process.env,
      NODE_OPTIONS: '--require ./preload.cjs',
      LOG_LENS_COLLECT: Buffer.from(JSON.stringify(args)).toString('base64'),
    },
  });
  const exited = once(child, 'exit');
  let text = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (text += chunk));
  const isWaiting = () => text.includes('Press Enter') || child.exitCode !== null;
  while (!isWaiting()) await sleep(100);
  await sleep(WATCH_MS);
  assert.equal(child.exitCode, null, `The terminal closed by itself:\n${text}`);
  child.stdin.write('\r\n');
  const [code] = await exited;
  return { code, text };
}

const failed = await collect('denied', '--output=none');
assert.match(failed.text, /Missing\s+denied: Permission denied[^]*Press Enter to close/);
assert.equal(failed.code, 2);

const saved = await collect('denied', 'zk1', '--output=some');
assert.match(saved.text, /Collected 1 of 2[^]*Press Enter to open the logs/);
assert.equal(saved.code, 0);
assert.deepEqual(fs.readFileSync('some/zk1.tar.gz'), fs.readFileSync('host.tar.gz'));
