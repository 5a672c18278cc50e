import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { MAIN_JOURNEYS, SOLO_JOURNEYS } from '../journeys/mainJourneys.mjs';
import { filesOfShard, filesOfStage, root, unitTestFiles } from './testFiles.mjs';

/** @typedef {import('./stageResult.mjs').StageResult} StageResult */
/** @typedef {{ files?: string[], shard?: { index: number, count: number } }} StageOptions */

/** The stages of a test run, in the order in which they start: the longest first, so that no core idles. */
export const stages = {
  build: () => command('scripts/build.mjs'),
  'more-journeys': (options) => {
    const listed = new Set([...MAIN_JOURNEYS, ...SOLO_JOURNEYS]);
    const others = filesOfStage('journeys').filter((file) => !listed.has(file));
    return journeys(others, options);
  },
  cases: () => {
    // A stage beside this one may be waiting for its editor.
    os.setPriority(os.constants.priority.PRIORITY_BELOW_NORMAL);
    return command('scripts/cases/main.mts', '--reworded');
  },
  'slow-unit': () => unitTests(unitTestFiles().slow, { inBackground: true }),
  'more-vscode': () => vsCodeSuite({ grep: '^(?!.*@main)' }),
  journeys: (options) => journeys(options.files ?? MAIN_JOURNEYS, options),
  corpus: async ({ files }) => {
    if (!process.env.LOG_LENS_RECORDINGS)
      return {
        passed: 0,
        failed: 1,
        failures: ['Set LOG_LENS_RECORDINGS to the folder with the recordings.'],
      };
    return unitTests(files ?? filesOfStage('corpus'), { listsTests: files !== undefined });
  },
  vscode: ({ files }) => vsCodeSuite({ files, grep: files ? undefined : '@main' }),
  'oldest-vscode': () => vsCodeSuite({ release: 'oldest', grep: '@main' }),
  unit: ({ files }) => unitTests(files ?? unitTestFiles().quick, { listsTests: files !== undefined }),
  lint: async () => {
    const results = [
      await command(toolScript('oxlint')),
      await command(toolScript('oxfmt'), '--check'),
      await command('scripts/shellcheck.mjs'),
    ];
    const failures = results.flatMap((result) => result.failures);
    return { passed: results.length - failures.length, failed: failures.length, failures };
  },
  types: () => command(toolScript('typescript', 'tsc'), '-b', 'client', 'server', 'test'),
  samples: () => command('samples/check.mjs'),
  'solo-journeys': (options) => journeys(SOLO_JOURNEYS, options),
};

export const stageNames = Object.keys(stages);

/** The stages of `npm run test:all`. */
export const allStageNames = stageNames.filter((name) => name !== 'cases' && name !== 'corpus');

/** The stages of `npm test`. */
export const defaultStageNames = ['build', 'vscode', 'unit', 'samples'];

/** The stages of `npm run test:quick`. */
export const quickStageNames = ['types', 'lint', 'unit'];

async function unitTests(files, options) {
  const { runUnitTests } = await import('./unitTests.mjs');
  return runUnitTests(files, options);
}

async function vsCodeSuite(options) {
  const { runVsCodeSuite } = await import('../vscode/run.mjs');
  return runVsCodeSuite(options);
}

async function journeys(files, { shard }) {
  const { runJourneys } = await import('../journeys/run.mjs');
  return runJourneys({ files: filesOfShard(files, shard) });
}

/** Returns the script of an installed tool. `npx` is a batch file on Windows, which only a shell can start. */
function toolScript(packageName, tool = packageName) {
  const folder = path.join('node_modules', packageName);
  const { bin } = JSON.parse(fs.readFileSync(path.join(root, folder, 'package.json'), 'utf8'));
  return path.join(folder, bin[tool]);
}

/**
 * Runs a Node script as one test, which passes if it exits with 0.
 * @returns {Promise<StageResult>}
 */
function command(...args) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'] });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text) => {
        output += text;
        process.stdout.write(text);
      });
    }
    child.on('close', (code) =>
      resolve(
        code === 0
          ? { passed: 1, failed: 0, failures: [] }
          : { passed: 0, failed: 1, failures: [`${['node', ...args].join(' ')}\n${output.trimEnd()}`] },
      ),
    );
  });
}
