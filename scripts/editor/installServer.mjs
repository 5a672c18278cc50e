import fs from 'node:fs';
import path from 'node:path';
import { writeNativeStubs } from './nativeStubs.mjs';
import { runNpm, unpackNpmPackage } from './npmDownload.mjs';
import { SetupError, findOnPath } from './programs.mjs';
import { cacheFolder, releases, isServerSupported } from './releases.mjs';

// Chat agents and other platforms' binaries make up more than half of a recent server's size.
const unneededExtensions = ['copilot', 'mermaid-markdown-features', 'mermaid-chat-features'];
const unneededModules = [
  '@anthropic-ai',
  '@devcontainers',
  '@github',
  '@microsoft/mxc-sdk',
  '@vscode/copilot-api',
  '@vscode/sandbox-runtime',
  '@vscode/sqlite3',
  'cpu-features',
  'katex',
  'ssh2',
];
const foldersPerPlatform = ['node-pty/prebuilds', '@vscode/ripgrep-universal/bin'];

/**
 * @typedef {object} InstalledServer
 * @property {string} root folder that holds `out/server-main.js`
 * @property {string} version the value of `vscode.version` in this server
 */

/**
 * Installs a VS Code server into the project's cache if it is missing. Uses only npm packages, and runs no
 * compiler or install script.
 * @param {'oldest' | 'latest'} [version]
 * @param {(line: string) => void} [report] receives progress lines
 * @returns {Promise<InstalledServer>}
 */
export async function ensureVsCodeServer(version = 'latest', report = console.log) {
  if (!isServerSupported()) {
    throw new SetupError(
      `The VS Code server is set up for Linux on x64 only (this is ${process.platform} on ${process.arch}): ` +
        'use desktop VS Code (--editor code).',
    );
  }
  const release = releases[version];
  fs.mkdirSync(cacheFolder, { recursive: true });
  removeAbandonedInstalls();
  const root = path.join(cacheFolder, `server-${release.vscode}`);
  if (!fs.existsSync(root)) {
    const started = Date.now();
    report(`VS Code server ${release.vscode}: installing from npm into ${path.relative('', root)}, once …`);
    await installAt(root, (folder) => installServer(folder, release, report));
    report(`VS Code server ${release.vscode}: installed in ${secondsSince(started)} s`);
  }
  return { root, version: release.vscode };
}

/** @param {import('./releases.mjs').Release} release */
async function installServer(folder, release, report) {
  const reportStep = (step) => report(`VS Code server ${release.vscode}: ${step}`);
  reportStep('downloading');
  await unpackNpmPackage({
    spec: `code-server@${release.codeServer}`,
    into: folder,
    part: 'lib/vscode',
    leaveOut: ['*.map', ...unneededExtensions.map((name) => `package/lib/vscode/extensions/${name}`)],
  });
  reportStep('adding its dependencies');
  // On Node 26, the server's own version of yauzl hangs while it installs a .vsix.
  const subject = `the dependencies of VS Code server ${release.vscode}`;
  await runNpm(['pkg', 'delete', 'overrides.yauzl'], folder, subject);
  await runNpm(['install', '--omit=dev', '--ignore-scripts', 'yauzl@^3.4.0'], folder, subject);
  const nodeModules = path.join(folder, 'node_modules');
  writeNativeStubs(nodeModules);
  removeUnneeded(nodeModules);
  await addRipgrep(nodeModules, reportStep);
  // The server's loader looks for its modules at the path of the desktop build's archive.
  fs.symlinkSync('node_modules', path.join(folder, 'node_modules.asar'));
}

function removeUnneeded(nodeModules) {
  for (const name of unneededModules)
    fs.rmSync(path.join(nodeModules, name), { recursive: true, force: true });
  for (const folder of foldersPerPlatform.map((name) => path.join(nodeModules, name))) {
    if (!fs.existsSync(folder)) continue;
    for (const platform of fs.readdirSync(folder)) {
      if (platform !== 'linux-x64') fs.rmSync(path.join(folder, platform), { recursive: true });
    }
  }
}

/**
 * Adds ripgrep, which its package would download in an install script. Only file search and `findFiles` need
 * it.
 */
async function addRipgrep(nodeModules, reportStep) {
  const packageFolder = path.join(nodeModules, '@vscode/ripgrep');
  const target = path.join(packageFolder, 'bin/rg');
  if (!fs.existsSync(packageFolder) || fs.existsSync(target)) return;
  fs.mkdirSync(path.dirname(target), { recursive: true });
  const onPath = findOnPath('rg');
  if (onPath) return fs.copyFileSync(onPath, target);
  reportStep('adding ripgrep');
  const folder = fs.mkdtempSync(path.join(nodeModules, '.ripgrep-'));
  await unpackNpmPackage({ spec: '@vscode/ripgrep-linux-x64', into: folder, part: 'bin' });
  fs.renameSync(path.join(folder, 'rg'), target);
  fs.rmSync(folder, { recursive: true });
}

/**
 * Fills a temporary folder and renames it to `target` when it is complete. An interrupted install then never
 * looks finished, and concurrent installs do not interfere.
 */
async function installAt(target, fill) {
  const unfinished = `${target}.installing-${process.pid}`;
  fs.rmSync(unfinished, { recursive: true, force: true });
  fs.mkdirSync(unfinished);
  try {
    await fill(unfinished);
    if (!fs.existsSync(target)) fs.renameSync(unfinished, target);
  } finally {
    fs.rmSync(unfinished, { recursive: true, force: true });
  }
}

function removeAbandonedInstalls() {
  for (const name of fs.readdirSync(cacheFolder)) {
    const pid = /\.installing-(\d+)/.exec(name)?.[1];
    if (pid && !isRunning(Number(pid)))
      fs.rmSync(path.join(cacheFolder, name), { recursive: true, force: true });
  }
}

function isRunning(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM';
  }
}

function secondsSince(started) {
  return ((Date.now() - started) / 1000).toFixed(0);
}
