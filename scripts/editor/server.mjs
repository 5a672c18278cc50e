import { spawn } from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { SetupError } from './programs.mjs';
import { editorSettings } from './settings.mjs';

const startLimitMs = 60_000;
const stopLimitMs = 3_000;
const programmingTools =
  /^(?:debug-|emmet|git|merge-conflict|ms-vscode\.|npm$|terminal-|(?:css|html|json|php|typescript)-language)/;

/**
 * @typedef {object} RunningServer
 * @property {number} port
 * @property {string} token the secret that the workbench URL must contain
 * @property {(target: WorkbenchTarget) => string} urlFor the address of a workbench window
 * @property {(file: string) => string} uriFor the workbench's URI for a local file
 * @property {Promise<number>} exited resolves with the exit code when the server ends, by itself or by stop()
 * @property {() => string} output what the server printed so far
 * @property {() => Promise<void>} stop ends the server and every process that it started
 */

/**
 * @typedef {object} WorkbenchTarget
 * @property {string} [folder]
 * @property {string} [workspace] a .code-workspace file
 * @property {[string, string][]} [payload] the equivalent of the desktop's command line options
 */

/**
 * Starts a VS Code server that listens on loopback only and requires a secret token.
 * @param {object} options
 * @param {import('./installServer.mjs').InstalledServer} options.server
 * @param {string} options.runFolder where sockets and temporary files go
 * @param {string} [options.dataFolder] where user data goes; in the run folder by default
 * @param {object} [options.settings] user settings that override the defaults
 * @param {string} [options.node] the Node that runs it and its extensions; this one by default
 * @param {number} [options.port] a free port by default
 * @param {boolean} [options.forTests] allow a page to run an extension's tests in the extension host; toasts are
 *   off then
 * @param {string[]} [options.extensions] the extensions to install, as .vsix files or folders
 * @param {string[]} [options.builtIn] folders of extensions that are loaded as built-in
 * @param {boolean} [options.isLean] leave out the built-in tools for programmers, which slow down each window
 * @param {Record<string, string>} [options.env] environment variables for the extension host
 * @returns {Promise<RunningServer>}
 */
export async function startServer(options) {
  const {
    server,
    runFolder,
    settings,
    node = process.execPath,
    port = 0,
    forTests = false,
    extensions = [],
    builtIn = [],
    isLean = false,
    env,
  } = options;
  const data = options.dataFolder ?? path.join(runFolder, 'data');
  writeSettings(data, settings);
  const isPackage = (extension) => extension.endsWith('.vsix');
  const extensionsFolder = path.join(runFolder, 'extensions');
  linkExtensions(
    extensionsFolder,
    extensions.filter((extension) => !isPackage(extension)),
  );
  const token = crypto.randomBytes(24).toString('hex');
  const tokenFile = path.join(runFolder, 'token');
  fs.writeFileSync(tokenFile, token, { mode: 0o600 });
  const args = [
    path.join(server.root, 'out/server-main.js'),
    ...['--host', '127.0.0.1', '--port', String(port), '--connection-token-file', tokenFile],
    ...[
      '--server-data-dir',
      data,
      '--extensions-dir',
      extensionsFolder,
      '--builtin-extensions-dir',
      linkBuiltInExtensions(server, runFolder, builtIn, isLean),
    ],
    ...['--telemetry-level', 'off', '--accept-server-license-terms'],
    ...['--disable-getting-started-override', '--disable-update-check'],
    // Without this flag, recent versions load no extension under test and run no tests.
    ...(forTests ? ['--enable-smoke-test-driver'] : []),
    ...extensions.filter(isPackage).flatMap((file) => ['--install-extension', file, '--start-server']),
  ];
  const child = spawn(node, args, {
    stdio: ['ignore', 'pipe', 'pipe'],
    // The server gets its own process group, so that extension hosts end with the server.
    detached: true,
    env: {
      ...cleanEnvironment(),
      XDG_RUNTIME_DIR: runFolder,
      XDG_CACHE_HOME: path.join(data, 'cache'),
      TMPDIR: runFolder,
      EXTENSIONS_GALLERY: '{}',
      ...env,
    },
  });
  const signalGroup = (signal) => {
    try {
      process.kill(-child.pid, signal);
    } catch {
      // Every process of the group has ended already.
    }
  };
  const killOnExit = () => signalGroup('SIGKILL');
  // Must run before the run folder is removed, which also happens at exit.
  process.prependOnceListener('exit', killOnExit);

  let serverOutput = '';
  const exited = new Promise((resolve) => child.once('exit', (code) => resolve(code ?? 1)));
  const boundPort = await listeningPort(
    child,
    exited,
    () => serverOutput,
    (text) => (serverOutput += text),
  ).catch((error) => {
    signalGroup('SIGKILL');
    throw error;
  });
  const authority = `127.0.0.1:${boundPort}`;
  return {
    port: boundPort,
    token,
    urlFor: (target) => workbenchUrl(authority, token, target),
    uriFor: (file) => `vscode-remote://${authority}${encodeURI(path.resolve(file))}`,
    exited,
    output: () => serverOutput,
    stop: async () => {
      signalGroup('SIGTERM');
      const killTimer = setTimeout(() => signalGroup('SIGKILL'), stopLimitMs);
      await exited;
      clearTimeout(killTimer);
      signalGroup('SIGKILL');
      process.removeListener('exit', killOnExit);
    },
  };
}

async function listeningPort(child, exited, outputSoFar, append) {
  const listening = new Promise((resolve) => {
    const read = (chunk) => {
      append(String(chunk));
      const port = /Extension host agent listening on (\d+)/.exec(outputSoFar())?.[1];
      if (port) resolve(Number(port));
    };
    child.stdout.on('data', read);
    child.stderr.on('data', read);
  });
  let timer;
  const timeout = new Promise((resolve) => (timer = setTimeout(resolve, startLimitMs)));
  const port = await Promise.race([listening, exited.then(() => undefined), timeout]);
  clearTimeout(timer);
  if (port) return port;
  const busy = /EADDRINUSE.*:(\d+)/.exec(outputSoFar());
  if (busy) throw new SetupError(`Port ${busy[1]} is in use: choose another one, or leave out --port.`);
  throw new Error(`The VS Code server did not start:\n${outputSoFar()}`);
}

/** @param {WorkbenchTarget} target */
function workbenchUrl(authority, token, { folder, workspace, payload = [] }) {
  const url = new URL(`http://${authority}/`);
  url.searchParams.set('tkn', token);
  if (workspace) url.searchParams.set('workspace', path.resolve(workspace));
  else if (folder) url.searchParams.set('folder', path.resolve(folder));
  else url.searchParams.set('ew', 'true');
  const pairs = [['skipWelcome', 'true'], ['skipReleaseNotes', 'true'], ...payload];
  url.searchParams.set('payload', JSON.stringify(pairs));
  return url.href;
}

/**
 * Creates a folder of links to the built-in extensions and to `others`. VS Code switches to any theme that it
 * finds inside the extension under development. The server's cache is inside this project, so its themes must
 * appear to be elsewhere.
 */
function linkBuiltInExtensions(server, runFolder, others, isLean) {
  const folder = path.join(runFolder, 'built-in-extensions');
  fs.mkdirSync(folder);
  const builtInFolder = path.join(server.root, 'extensions');
  const names = fs.readdirSync(builtInFolder).filter((name) => !(isLean && programmingTools.test(name)));
  for (const extension of [...names.map((name) => path.join(builtInFolder, name)), ...others]) {
    fs.symlinkSync(extension, path.join(folder, path.basename(extension)));
  }
  return folder;
}

/**
 * Writes the user settings. Earlier changes in a reused data folder are kept, unless `settings` overrides
 * them.
 */
function writeSettings(dataFolder, settings = {}) {
  const file = path.join(dataFolder, 'data/User/settings.json');
  const existing = readSettings(file);
  if (!existing) return;
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, JSON.stringify({ ...editorSettings, ...existing, ...settings }, undefined, 2));
}

/**
 * Reads the existing settings. Undefined if they are not plain JSON: rewriting them would lose comments.
 */
function readSettings(file) {
  if (!fs.existsSync(file)) return {};
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}

function linkExtensions(extensionsFolder, extensions) {
  for (const folder of extensions) {
    const manifest = JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8'));
    const name = `${manifest.publisher}.${manifest.name}-${manifest.version}`;
    const link = path.join(extensionsFolder, name);
    fs.mkdirSync(path.dirname(link), { recursive: true });
    fs.symlinkSync(path.resolve(folder), link);
  }
}

/** Drops the variables that a terminal inside VS Code sets, which would tie our server to that VS Code. */
function cleanEnvironment() {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(VSCODE|ELECTRON)_/.test(name)),
  );
}
