import { spawnSync } from 'node:child_process';
import { installProgram } from './condaForge.ts';

/** The first version with the key bindings that our documentation names. */
const MIN_VERSION = [0, 11] as const;

/**
 * Returns the command for a recent Neovim, or undefined. If there is none, tries to install it from
 * conda-forge with micromamba, which takes a few seconds.
 */
export function findNeovim(): string | undefined {
  return isRecent('nvim') ? 'nvim' : installProgram('nvim', `nvim>=${MIN_VERSION.join('.')}`);
}

function isRecent(program: string): boolean {
  const { stdout, error } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  if (error) return false;
  const [, major, minor] = /^NVIM v(\d+)\.(\d+)/.exec(stdout) ?? [];
  return (
    Number(major) > MIN_VERSION[0] || (Number(major) === MIN_VERSION[0] && Number(minor) >= MIN_VERSION[1])
  );
}
