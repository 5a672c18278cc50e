import path from 'node:path';
import { filesUnder } from './filesUnder.mjs';
import { SLOW_TESTS } from './slowTests.mjs';

export const root = path.join(import.meta.dirname, '../..');
/** Where a run leaves its screenshots and times. */
export const artefacts = path.join(root, 'test/artefacts');

/** Returns the stage that runs a test file. */
function stageOf(file) {
  if (file.endsWith('.journey.mjs')) return 'journeys';
  return /^test\/(vscode|corpus)\//.exec(file)?.[1] ?? 'unit';
}

/** Lists all test files, as paths from the project root. */
const allFiles = () =>
  filesUnder(path.join(root, 'test'), /\.(?:test\.ts|journey\.mjs)$/, ['artefacts', 'fixtures']).map((file) =>
    path.relative(root, file).replaceAll(path.sep, '/'),
  );

/** Lists the test files of a stage. */
export const filesOfStage = (stage) => allFiles().filter((file) => stageOf(file) === stage);

/** Lists the tests that need no editor. Each is quick, unless it is listed as slow. */
export function unitTestFiles() {
  const files = filesOfStage('unit');
  const slow = SLOW_TESTS.map((file) => `test/${file}`).filter((file) => files.includes(file));
  return { quick: files.filter((file) => !slow.includes(file)), slow };
}

/**
 * Returns the share of one of several machines.
 * @param {readonly string[]} files
 * @param {{ index: number, count: number }} [shard] counted from 1
 */
export const filesOfShard = (files, { index, count } = { index: 1, count: 1 }) =>
  files.toSorted().filter((_, at) => at % count === index - 1);

/**
 * Finds the test files whose path contains one of the strings, grouped by stage. Throws if one has no match.
 * @param {readonly string[]} texts
 * @returns {Record<string, string[]>}
 */
export function filesByStage(texts) {
  const files = allFiles();
  const byStage = {};
  for (const text of texts) {
    const part = path.posix.normalize(
      (path.isAbsolute(text) ? path.relative(root, text) : text).replaceAll('\\', '/'),
    );
    // The corpus is not in the repository, so its tests match only if the text names their folder.
    const matches = (file) => file.includes(part) && (stageOf(file) !== 'corpus' || part.includes('corpus'));
    const matching = files.includes(part) ? [part] : files.filter(matches);
    if (matching.length === 0) throw new Error(`No test file has ${text} in its path.`);
    for (const file of matching) (byStage[stageOf(file)] ??= new Set()).add(file);
  }
  return Object.fromEntries(Object.entries(byStage).map(([stage, chosen]) => [stage, [...chosen]]));
}
