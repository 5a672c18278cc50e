// This runs before any package is installed, so it may import none.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { projectRoot } from './editor/releases.mjs';

/** Runs `npm ci` unless the locked packages are installed. Exits if that fails, or Node is too old. */
export function ensureDependencies() {
  requireRecentNode();
  if (hasLockedPackages()) return;
  console.log('Installing the dependencies in package-lock.json with npm ci…');
  // On Windows, npm is a batch file, which needs a shell. NODE_ENV=production would omit every package.
  const { status } = spawnSync('npm ci --include=dev --no-audit --no-fund', {
    cwd: projectRoot,
    shell: true,
    stdio: 'inherit',
  });
  if (status === 0) return;
  console.error('npm ci failed. Fix the error above, then run this command again.');
  process.exit(1);
}

function requireRecentNode() {
  const needed = Number.parseInt(fs.readFileSync(path.join(projectRoot, '.nvmrc'), 'utf8'), 10);
  if (Number.parseInt(process.versions.node, 10) >= needed) return;
  console.error(`This needs Node ${needed} or later, but runs on ${process.versions.node}.`);
  process.exit(1);
}

/** Compares the lock file with npm's record of what it installed. File times change with each checkout. */
function hasLockedPackages() {
  const locked = packagesIn('package-lock.json');
  const installed = packagesIn('node_modules/.package-lock.json');
  if (!locked || !installed) return false;
  return Object.entries(locked)
    .filter(([folder]) => folder.startsWith('node_modules/'))
    .every(([folder, { version, optional }]) =>
      // An optional package may be for another system.
      folder in installed ? installed[folder].version === version : optional,
    );
}

/** Returns the packages of a lock file by folder, or nothing if it is missing or damaged. */
function packagesIn(file) {
  try {
    return JSON.parse(fs.readFileSync(path.join(projectRoot, file), 'utf8')).packages;
  } catch {
    return undefined;
  }
}
