// Lints the shipped shell script with the ShellCheck on the PATH, or else with Debian's.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { unpackDebianPackages } from './debianPackages.mjs';
import { findOnPath } from './editor/programs.mjs';
import { projectRoot } from './editor/releases.mjs';

const program =
  findOnPath('shellcheck') ??
  (findOnPath('apt-get') && path.join(unpackDebianPackages(['shellcheck']), 'usr/bin/shellcheck'));
if (program) {
  const args = ['--shell=sh', 'server/src/collect/collect.sh'];
  process.exitCode = spawnSync(program, args, { cwd: projectRoot, stdio: 'inherit' }).status ?? 1;
} else console.log('Skipped collect.sh, because ShellCheck is not installed.');
