import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { ensureDependencies } from './dependencies.mjs';
import { ensureVsCodeServer } from './editor/installServer.mjs';
import { SetupError, findOnPath } from './editor/programs.mjs';
import { cacheFolder, projectRoot, isServerSupported, startView } from './editor/releases.mjs';
import { createRunFolder, removeRunFolder } from './editor/runFolder.mjs';
import { startServer } from './editor/server.mjs';
import sample from './editor/startView/sample.cjs';

const help = `npm start [-- FOLDER… [OPTIONS]]

Installs missing dependencies, builds the extension, and opens VS Code on FOLDER or on the sample incident.
The Incidents view lists what happened to the cluster; for FOLDER, the timeline opens as well.

  --editor code   desktop VS Code (code or codium on PATH) instead of the embedded one in your browser
  --port N        port of the embedded VS Code (default: any free port)
  --no-open       only print the address, do not open the browser
  --no-build      use the last build
  --help          this text`;

const usageExitCode = 2;

/** Collected logs can come from anywhere, so they are opened untrusted. The extension works in that mode. */
const trustSettings = {
  'security.workspace.trust.enabled': true,
  'security.workspace.trust.startupPrompt': 'never',
  'security.workspace.trust.banner': 'never',
};

try {
  process.exitCode = await start(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof SetupError)) throw error;
  console.error(error.message);
  process.exitCode = error.exitCode ?? 1;
}

async function start(args) {
  const { values, positionals } = readOptions(args);
  if (values.help) {
    console.log(help);
    return 0;
  }
  const folders = positionals.length > 0 ? positionals.map(existingFolder) : [sample.folder];
  ensureDependencies();
  if (!values['no-build']) await build();
  // The extension in editor/startView reads this to distinguish a new start from a window reload.
  process.env.LOG_LENS_START = String(Date.now());
  if (values.editor === 'code') return openDesktop(folders);
  if (!isServerSupported()) {
    console.log('The embedded VS Code runs on Linux x64 only. Opening desktop VS Code instead.');
    return openDesktop(folders);
  }
  return serve(folders, Number(values.port), !values['no-open']);
}

function readOptions(args) {
  const options = {
    editor: { type: 'string', default: 'embedded' },
    port: { type: 'string', default: '0' },
    'no-open': { type: 'boolean' },
    'no-build': { type: 'boolean' },
    help: { type: 'boolean', short: 'h' },
  };
  let parsed;
  try {
    parsed = parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw usageError(error.message.split('. ')[0]);
  }
  const { editor, port } = parsed.values;
  if (!['code', 'embedded'].includes(editor))
    throw usageError(`Unknown editor: ${editor} (code or embedded)`);
  if (!/^\d+$/.test(port) || Number(port) > 65_535) throw usageError(`Not a port: ${port}`);
  return parsed;
}

function existingFolder(name) {
  // npm runs scripts in the project folder, but the argument is relative to where npm was called.
  const calledFrom = process.env.npm_lifecycle_event === 'start' ? process.env.INIT_CWD : undefined;
  const folder = path.resolve(calledFrom ?? '', name);
  const stat = fs.statSync(folder, { throwIfNoEntry: false });
  if (!stat) throw usageError(`No such folder: ${folder}`);
  if (!stat.isDirectory()) throw usageError(`Not a folder: ${folder}`);
  return folder;
}

function usageError(message) {
  return Object.assign(new SetupError(message), { exitCode: usageExitCode });
}

async function build() {
  const child = spawn(process.execPath, [path.join(projectRoot, 'scripts/build.mjs')], { stdio: 'inherit' });
  const code = await new Promise((resolve) => child.on('exit', resolve));
  if (code !== 0) throw new SetupError('The build failed.');
}

async function openDesktop(folders) {
  // This module imports a package, which an empty clone has only after the installation.
  const desktop = await import('./editor/desktop.mjs');
  return desktop.openDesktop(folders);
}

async function serve(folders, port, openBrowser) {
  const installed = await ensureVsCodeServer();
  const profile = path.join(cacheFolder, 'start-profile');
  const runFolder = createRunFolder();
  const server = await startServer({
    server: installed,
    runFolder,
    dataFolder: profile,
    port,
    settings: trustSettings,
    extensions: [projectRoot],
    builtIn: [startView],
  });
  const target =
    folders.length === 1 ? { folder: folders[0] } : { workspace: writeWorkspaceFile(folders, profile) };
  const address = server.urlFor({
    ...target,
    payload: samplePayload(folders, server),
  });
  console.log(
    `\nVS Code ${installed.version} with Log Lens for Apache ZooKeeper, on ${folders.join(', ')}:\n\n${address}\n`,
  );
  console.log('Keep this URL secret: anyone who has it can use this machine as you. Press Ctrl-C to stop.');
  if (openBrowser) openInBrowser(address);

  const interrupted = new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => resolve('asked'));
  });
  const ending = await Promise.race([interrupted, server.exited]);
  await server.stop();
  removeRunFolder(runFolder);
  if (ending === 'asked') return 0;
  throw new SetupError(`The VS Code server exited unexpectedly:\n${server.output()}`);
}

/** Returns the URL payload that opens the sample at its read timeout, before any extension is activated. */
function samplePayload([folder, ...others], server) {
  if (folder !== sample.folder || others.length > 0) return [];
  return [
    ['openFile', `${server.uriFor(sample.log)}:${sample.line}:${sample.column}`],
    ['gotoLineMode', 'true'],
  ];
}

function writeWorkspaceFile(folders, profile) {
  const file = path.join(profile, 'logs.code-workspace');
  fs.writeFileSync(
    file,
    JSON.stringify({ folders: folders.map((folder) => ({ path: folder })) }, undefined, 2),
  );
  return file;
}

function openInBrowser(address) {
  const hasDisplay = process.env.DISPLAY || process.env.WAYLAND_DISPLAY;
  const opener = hasDisplay ? findOnPath('xdg-open') : findOnPath('wslview');
  if (opener)
    spawn(opener, [address], { stdio: 'ignore', detached: true })
      .on('error', () => {})
      .unref();
}
