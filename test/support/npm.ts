import { spawnSync } from 'node:child_process';

/** Restores NODE_EXTRA_CA_CERTS for npm. `unitTests.mjs` unsets it, because it slows down Node's start. */
const env = { NODE_EXTRA_CA_CERTS: process.env['LOG_LENS_NPM_CA_CERTS'], ...process.env };

/** Runs npm in a folder, preferring its cache. Throws with npm's output if it fails. */
export function npm(folder: string, ...args: readonly string[]): void {
  const { status, stderr, error } = spawnSync(
    'npm',
    [...args, '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'],
    { cwd: folder, env, encoding: 'utf8', shell: process.platform === 'win32' },
  );
  if (status !== 0) throw new Error(`npm ${args.join(' ')} failed in ${folder}: ${error?.message ?? stderr}`);
}
