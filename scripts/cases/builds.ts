import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const PROJECT = join(import.meta.dirname, '../..');

const git = (cwd: string, ...args: string[]): string =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();

/** Builds a checkout, and returns its `dist` folder. */
export function build(checkout = PROJECT): string {
  execFileSync(process.execPath, ['scripts/build.mjs', '--minify'], { cwd: checkout, stdio: 'pipe' });
  return join(checkout, 'dist');
}

/** Builds a commit once, with the packages that are installed now. Returns the folder that keeps its `dist`. */
export function buildCommit(commit: string): string {
  const hash = git(PROJECT, 'rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`);
  const kept = join(PROJECT, 'node_modules/.cache/cases', hash);
  if (existsSync(join(kept, 'package.json'))) return kept;
  const checkout = mkdtempSync(join(tmpdir(), 'log-lens-checkout-'));
  try {
    git(PROJECT, 'clone', '--shared', '--no-checkout', '.', checkout);
    git(checkout, 'checkout', hash);
    symlinkSync(join(PROJECT, 'node_modules'), join(checkout, 'node_modules'), 'junction');
    build(checkout);
    for (const name of ['dist', 'l10n', 'package.json'])
      cpSync(join(checkout, name), join(kept, name), { recursive: true });
  } finally {
    rmSync(checkout, { recursive: true });
  }
  return kept;
}
