import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import path from 'node:path';
import { projectRoot } from '../../scripts/editor/releases.mjs';
import { eventually } from './eventually.mjs';

/** The time limit for a window to open on a busy machine. */
export const windowLimitMs = 90_000;

/**
 * Runs what `npm start` runs, without opening a browser.
 * @param {string[]} [args]
 * @returns {Promise<{ address: string, stop: () => Promise<void> }>} the address that it prints
 */
export async function npmStart(args = []) {
  const child = spawn(process.execPath, [path.join(projectRoot, 'scripts/start.mjs'), '--no-open', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = new Promise((resolve) => child.once('exit', resolve));
  const stop = async () => {
    child.kill('SIGINT');
    assert.equal(await exited, 0);
  };
  let output = '';
  child.stdout.on('data', (chunk) => (output += chunk));
  try {
    const [address] = await eventually(
      () => /http:\/\/127\.0\.0\.1:\S+/.exec(output) ?? [],
      ([url]) => url !== undefined,
      'the address',
      windowLimitMs,
    );
    return { address, stop };
  } catch (error) {
    child.kill('SIGINT');
    throw error;
  }
}
