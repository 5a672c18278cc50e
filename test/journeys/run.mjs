import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { ensureChromium } from '../../scripts/editor/chromium.mjs';
import { ensureVsCodeServer } from '../../scripts/editor/installServer.mjs';
import { isServerSupported } from '../../scripts/editor/releases.mjs';
import { reportAlone, withSetupFailures } from '../runner/stageResult.mjs';
import { saveScreenshot } from './screenshots.mjs';
import { Windows } from './windows.mjs';

const journeysFolder = path.dirname(fileURLToPath(import.meta.url));
const journeyLimitMs = 600_000;
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * Runs the end-to-end UI tests, test/journeys/*.journey.mjs, one after another. Each exports a `name` and a
 * default function, which gets `open` from windows.mjs.
 * @param {object} [options]
 * @param {string[]} [options.files] only these, as paths from the project root
 * @param {string} [options.only] runs only journeys whose file name contains this text
 * @returns {Promise<import('../runner/stageResult.mjs').StageResult>}
 */
export function runJourneys(options = {}) {
  return withSetupFailures(() => runAll(options));
}

async function runAll({ files, only = '' }) {
  const names = (files ?? fs.readdirSync(journeysFolder))
    .map((file) => path.basename(file))
    .filter((name) => name.endsWith('.journey.mjs') && name.includes(only));
  if (!isServerSupported()) {
    console.log('Journeys need the VS Code server, which is set up for Linux on x64 only: none ran.');
    return { passed: 0, failed: 0, skipped: names.length };
  }
  await ensureVsCodeServer();
  await ensureChromium();
  const result = { passed: 0, failed: 0, failures: [], secondsByFile: {} };
  const windows = new Windows();
  const stopAndExit = () => void windows.stop().then(() => process.exit(130));
  for (const signal of signals) process.once(signal, stopAndExit);
  for (const file of inRunningOrder(names)) {
    const journey = await import(pathToFileURL(path.join(journeysFolder, file)).href);
    const started = Date.now();
    const failure = await runJourney(journey, path.basename(file, '.journey.mjs'), windows);
    const seconds = (Date.now() - started) / 1000;
    console.log(`  ${failure ? '✘' : '✔'} ${journey.name} (${seconds.toFixed(1)} s)`);
    result.secondsByFile[`test/journeys/${file}`] = seconds;
    result[failure ? 'failed' : 'passed']++;
    if (!failure) continue;
    const reason = failure.stack ?? String(failure);
    console.log(reason);
    result.failures.push(`${file}: ${journey.name}\n${reason}`);
  }
  await windows.stop();
  for (const signal of signals) process.removeListener(signal, stopAndExit);
  return result;
}

/** Keeps the journeys that install the package together, because each switch to or from it restarts VS Code. */
function inRunningOrder(names) {
  return names.toSorted().sort((a, b) => Number(installsPackage(a)) - Number(installsPackage(b)));
}

/** Whether a journey, or a helper that it imports, uses the .vsix. */
function installsPackage(name) {
  if (name === 'packagedExtension.mjs') return true;
  const source = fs.readFileSync(path.join(journeysFolder, name), 'utf8');
  return source.matchAll(/ from '\.\/([\w.]+)'/g).some(([, helper]) => installsPackage(helper));
}

/** @returns {Promise<Error | undefined>} the error, if the journey failed */
async function runJourney(journey, fileName, windows) {
  let timer;
  const timeout = new Promise((_, reject) => {
    const message = `${journey.name} did not end within ${journeyLimitMs / 1000} s`;
    timer = setTimeout(() => reject(new Error(message)), journeyLimitMs);
  });
  try {
    await Promise.race([journey.default(windows.open), timeout]);
    await windows.close();
    return undefined;
  } catch (error) {
    if (windows.current)
      await saveScreenshot(windows.current.page, `failed-${fileName}`).then(
        (file) => console.log(`    screenshot: ${path.relative('', file)}`),
        () => {},
      );
    await windows.stop();
    return error;
  } finally {
    clearTimeout(timer);
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { values } = parseArgs({ options: { only: { type: 'string' } } });
  reportAlone(await runJourneys(values));
}
