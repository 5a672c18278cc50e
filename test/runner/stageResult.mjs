import { SetupError } from '../../scripts/editor/programs.mjs';

/**
 * @typedef {object} StageResult
 * @property {number} passed
 * @property {number} failed
 * @property {number} [skipped]
 * @property {string[]} [failures] the name of each failed test, with the reason on the following lines
 * @property {Record<string, number>} [secondsByFile]
 */

/**
 * Turns a setup error into one failure with a one-line message.
 * @param {() => Promise<StageResult>} run
 * @returns {Promise<StageResult>}
 */
export async function withSetupFailures(run) {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(error.message);
    return { passed: 0, failed: 1, failures: [error.message] };
  }
}

/**
 * Prints the result and sets the exit code of a stage that was started directly.
 * @param {StageResult} result
 */
export function reportAlone({ passed, failed }) {
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed > 0 ? 1 : 0;
}
