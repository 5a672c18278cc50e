import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Installs a package of conda-forge once, and returns the path of its program. Undefined without micromamba. */
export function installProgram(program: string, packageSpec: string): string | undefined {
  const folder = join(import.meta.dirname, '../../.vscode-test', packageSpec.replace(/\W+/g, '-'));
  const path = join(folder, 'bin', program);
  const options = ['--yes', '--quiet', '--prefix', folder, '--channel', 'conda-forge'];
  if (!existsSync(path)) spawnSync('micromamba', ['create', ...options, packageSpec]);
  return existsSync(path) ? path : undefined;
}

/** Installs the Node of the oldest supported VS Code. */
export const installOldestNode = (): string | undefined => installProgram('node', 'nodejs=24');
