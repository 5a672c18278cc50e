import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { projectRoot } from './editor/releases.mjs';

/**
 * Unpacks Debian packages, and the dependencies that this machine lacks, into the project's cache. It installs
 * nothing on the machine, and runs no package script.
 * @param {string[]} names
 * @returns {string} the folder that stands for `/`
 */
export function unpackDebianPackages(names) {
  const root = path.join(projectRoot, 'node_modules', '.cache', 'debian', names.join('+'));
  if (fs.existsSync(root)) return root;
  console.log(`Getting ${names.join(', ')} with apt-get, once …`);
  fs.mkdirSync(path.dirname(root), { recursive: true });
  const work = fs.mkdtempSync(`${root}-`);
  const run = (program, ...args) =>
    execFileSync(program, args, { cwd: work, encoding: 'utf8', stdio: 'pipe' });
  try {
    // With package lists of its own, apt-get needs neither root nor the machine's lock.
    fs.mkdirSync(path.join(work, 'lists', 'partial'), { recursive: true });
    const ownFolders = ['-o', `Dir::State::Lists=${work}/lists`, '-o', `Dir::Cache=${work}`];
    const aptGet = (...args) => run('apt-get', ...ownFolders, '-o', 'Acquire::Retries=3', ...args);
    aptGet('update');
    const lacking = aptGet('install', '--simulate', '--no-install-recommends', ...names).match(
      /(?<=^Inst )\S+/gm,
    );
    aptGet('download', ...new Set([...names, ...(lacking ?? [])]));
    for (const file of fs.readdirSync(work))
      if (file.endsWith('.deb')) run('dpkg', '--extract', file, 'root');
    if (!fs.existsSync(root)) fs.renameSync(path.join(work, 'root'), root);
    return root;
  } finally {
    fs.rmSync(work, { recursive: true, force: true });
  }
}
