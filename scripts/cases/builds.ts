import { execFileSync, execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const PROJECT = join(import.meta.dirname, '../..');

type Manifest = Partial<Record<'dependencies' | 'devDependencies', object>>;

const git = (cwd: string, ...args: string[]): string =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();

/** What the bundles in `dist` need beside them. */
const BESIDE_DIST = ['l10n', 'package.json'];

function runBuild(cwd: string, ...options: string[]): void {
  execFileSync(process.execPath, ['scripts/build.mjs', '--minify', ...options], { cwd, stdio: 'pipe' });
}

/** Builds the working tree, and returns the folder of the bundles. It is not `dist/`, which tests may be using. */
export function build(): string {
  const folder = mkdtempSync(join(tmpdir(), 'log-lens-build-'));
  process.once('exit', () => rmSync(folder, { recursive: true, maxRetries: 5 }));
  runBuild(PROJECT, '--out', join(folder, 'dist'));
  for (const name of BESIDE_DIST) cpSync(join(PROJECT, name), join(folder, name), { recursive: true });
  return join(folder, 'dist');
}

/** Lends a checkout the packages that are installed now, or installs its own if it needs one that is gone. */
function installPackages(checkout: string): void {
  const manifest = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as Manifest;
  const names = Object.keys({ ...manifest.dependencies, ...manifest.devDependencies });
  const installed = join(PROJECT, 'node_modules');
  if (names.every((name) => existsSync(join(installed, name))))
    symlinkSync(installed, join(checkout, 'node_modules'), 'junction');
  else execSync('npm ci --ignore-scripts', { cwd: checkout, stdio: 'pipe' });
}

/** Builds a commit once. Returns the folder that keeps its `dist`. */
export function buildCommit(commit: string): string {
  const hash = git(PROJECT, 'rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`);
  const kept = join(PROJECT, 'node_modules/.cache/cases', hash);
  if (existsSync(join(kept, 'package.json'))) return kept;
  const checkout = mkdtempSync(join(tmpdir(), 'log-lens-checkout-'));
  try {
    git(PROJECT, 'clone', '--shared', '--no-checkout', '.', checkout);
    git(checkout, 'checkout', hash);
    installPackages(checkout);
    runBuild(checkout);
    // The first release has no translations.
    const names = ['dist', ...BESIDE_DIST].filter((name) => existsSync(join(checkout, name)));
    for (const name of names) cpSync(join(checkout, name), join(kept, name), { recursive: true });
  } finally {
    rmSync(checkout, { recursive: true });
  }
  return kept;
}
