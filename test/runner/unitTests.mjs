import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { run } from 'node:test';
import { root } from './testFiles.mjs';
import { groupByProcess, TEST_ENVIRONMENT, V8_FLAGS } from './testProcesses.mjs';
import { report } from './unitReport.mjs';

/** Lower than the priority of the editor tests, and higher than that of a server's reading threads. */
const BACKGROUND_PRIORITY = 5;
/** The timeout after which a hanging test process is killed. */
const PROCESS_LIMIT_MS = 30 * 60_000;

/**
 * Runs tests that need no editor.
 * @param {string[]} files paths from the project root
 * @param {object} [options]
 * @param {boolean} [options.listsTests] print every test
 * @param {boolean} [options.inBackground] run at a low priority, while the editor tests wait for their editor
 * @returns {Promise<import('./stageResult.mjs').StageResult>}
 */
export async function runUnitTests(files, { listsTests = false, inBackground = false } = {}) {
  const folder = path.join(root, 'dist-test', `unit-${process.pid}`);
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }));
  const processes = writeEntryPoints(files, folder);
  if (inBackground) os.setPriority(BACKGROUND_PRIORITY);
  Object.assign(process.env, TEST_ENVIRONMENT);
  // Without it, each process would strip the types of the whole engine again.
  process.env.NODE_COMPILE_CACHE = path.join(root, 'node_modules/.cache/compiled');
  process.execArgv.push(...V8_FLAGS);
  keepCertificatesForNpm();
  const concurrency = os.availableParallelism();
  const events = run({ files: [...processes.keys()], concurrency, timeout: PROCESS_LIMIT_MS });
  return report(events, processes, listsTests);
}

/**
 * Writes one script per process, which runs its test files.
 * @returns {Map<string, string[]>} the test files of each script
 */
function writeEntryPoints(files, folder) {
  fs.mkdirSync(folder, { recursive: true });
  const loader = JSON.stringify(new URL('loadInOrder.mjs', import.meta.url));
  return new Map(
    groupByProcess(files).map((group, index) => {
      const script = path.join(folder, `process-${index}.mjs`);
      fs.writeFileSync(
        script,
        `import { loadInOrder } from ${loader};\nawait loadInOrder(${JSON.stringify(group)});\n`,
      );
      return [script, group];
    }),
  );
}

/**
 * Hides extra CA certificates from all child processes except npm. Node parses them at every start, which can
 * triple its startup time.
 */
function keepCertificatesForNpm() {
  const { NODE_EXTRA_CA_CERTS: file } = process.env;
  if (file === undefined) return;
  process.env.LOG_LENS_NPM_CA_CERTS = file;
  delete process.env.NODE_EXTRA_CA_CERTS;
}
