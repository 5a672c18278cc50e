#!/usr/bin/env node
// Replaces desktop VS Code's executable in tests. It parses the same command line, opens a VS Code server in
// a headless Chromium, relays the tests' output and exits with the suite's exit code.
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { openPage, PAINTED } from './chromium.mjs';
import { readCommandLine } from './commandLine.mjs';
import { ensureVsCodeServer } from './installServer.mjs';
import { SetupError } from './programs.mjs';
import { createRunFolder, removeRunFolder } from './runFolder.mjs';
import { startServer } from './server.mjs';

const relay = path.join(path.dirname(fileURLToPath(import.meta.url)), 'testOutputRelay.cjs');
const timeoutExitCode = 124;
const crashExitCode = 70;
/** Turns off highlighting, which extension host tests cannot see. It takes a tenth of their CPU time. */
const settingsForTests = {
  'editor.maxTokenizationLineLength': 1,
  'editor.experimental.asyncTokenization': false,
  'editor.cursorBlinking': 'solid',
};

const request = readCommandLine(process.argv.slice(2));
const version = process.env.LOG_LENS_EDITOR_VERSION;
const limitMs = Number(process.env.LOG_LENS_EDITOR_LIMIT_MS ?? 600_000);
/** How long the workbench may take to load. It is generous, because a busy machine is very slow. */
const pageLimitMs = 120_000;
const artefacts = process.env.LOG_LENS_EDITOR_ARTEFACTS ?? '.';
const isVerbose = Boolean(process.env.LOG_LENS_EDITOR_VERBOSE);

const runFolder = createRunFolder();
const outputFile = path.join(runFolder, 'test-output');
let server;
let page;
let isEnding = false;
let flushOutput = () => {};

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => end(130));
try {
  await launch();
} catch (error) {
  console.error(error instanceof SetupError ? error.message : error);
  await end(1);
}

async function launch() {
  relayFile(outputFile);
  server = await startServer({
    server: await ensureVsCodeServer(version),
    runFolder,
    settings: { ...(request.tests && settingsForTests), ...settingsIn(request.userDataFolder) },
    node: process.env.LOG_LENS_EDITOR_NODE,
    forTests: true,
    isLean: true,
    env: { LOG_LENS_TEST_OUTPUT: outputFile, LOG_LENS_TEST_ENTRY: request.tests ?? '' },
  });
  void server.exited.then(() => end(crashExitCode, 'The VS Code server ended.'));
  page = await openPage(runFolder, { paints: !request.tests });
  page.on('crash', () => end(crashExitCode, 'The workbench page crashed.'));
  if (isVerbose) page.on('console', (message) => console.error(`[workbench] ${message.text()}`));
  await page.exposeFunction('codeAutomationLog', () => {});
  await page.exposeFunction('codeAutomationExit', (code) => void end(code));
  await page.goto(
    server.urlFor({ folder: request.folder, workspace: request.workspace, payload: payload() }),
    { timeout: pageLimitMs },
  );
  if (request.tests) setTimeout(endOnTimeout, limitMs);
  endWithParent();
}

/** Exits if the parent process dies, so that the server and the browser do not outlive it. */
function endWithParent() {
  const parent = process.ppid;
  setInterval(() => {
    if (process.ppid !== parent) void end(130);
  }, 1_000).unref();
}

function payload() {
  const pairs = request.extensions.map((folder) => ['extensionDevelopmentPath', server.uriFor(folder)]);
  if (request.tests) pairs.push(['extensionTestsPath', server.uriFor(relay)]);
  if (request.file) pairs.push(['openFile', server.uriFor(request.file)]);
  if (request.goto) pairs.push(['gotoLineMode', 'true']);
  return pairs;
}

function settingsIn(userDataFolder) {
  const file = path.join(userDataFolder ?? '', 'User/settings.json');
  return userDataFolder && fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
}

function relayFile(file) {
  fs.writeFileSync(file, '');
  const input = fs.openSync(file, 'r');
  const buffer = Buffer.alloc(65_536);
  flushOutput = () => {
    for (let size; (size = fs.readSync(input, buffer)) > 0;) fs.writeSync(1, buffer, 0, size);
  };
  setInterval(flushOutput, 50).unref();
}

async function endOnTimeout() {
  const screenshot = path.join(artefacts, 'vscode-timeout.png');
  fs.mkdirSync(artefacts, { recursive: true });
  await page.screenshot({ path: screenshot, style: PAINTED, timeout: 10_000 }).catch(() => {});
  await end(
    timeoutExitCode,
    `The tests did not end within ${limitMs / 1000} s; the screen then: ${screenshot}`,
  );
}

async function end(code, message) {
  if (isEnding) return;
  isEnding = true;
  flushOutput();
  if (message) console.error(message);
  if (message && isVerbose) console.error(server?.output());
  await page
    ?.context()
    .browser()
    .close()
    .catch(() => {});
  await server?.stop();
  removeRunFolder(runFolder);
  process.exit(code);
}
