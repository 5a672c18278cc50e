import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** The first version with the key bindings that our documentation names. */
const MIN_VERSION = [0, 11] as const;
const INSTALL_FOLDER = join(import.meta.dirname, '../../.vscode-test/neovim');

/**
 * Returns the command for a recent Neovim, or undefined. If there is none, tries to install it from
 * conda-forge with micromamba, which takes a few seconds.
 */
export function findNeovim(): string | undefined {
  const installed = join(INSTALL_FOLDER, 'bin/nvim');
  if (isRecent('nvim')) return 'nvim';
  if (isRecent(installed)) return installed;
  const packages = ['--channel', 'conda-forge', `nvim>=${MIN_VERSION.join('.')}`];
  spawnSync('micromamba', ['create', '--yes', '--quiet', '--prefix', INSTALL_FOLDER, ...packages]);
  return isRecent(installed) ? installed : undefined;
}

function isRecent(program: string): boolean {
  const { stdout, error } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  if (error) return false;
  const [, major, minor] = /^NVIM v(\d+)\.(\d+)/.exec(stdout) ?? [];
  return (
    Number(major) > MIN_VERSION[0] || (Number(major) === MIN_VERSION[0] && Number(minor) >= MIN_VERSION[1])
  );
}
