import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleTests } from './mutate/bundleTests.mjs';
import { root } from '../test/runner/testFiles.mjs';

/** The fuzzer's package. It is fetched on first use, because it is 30 MB and no test needs it. */
const JAZZER = '@jazzer.js/core@4.0.0';
/** Holds the inputs that reached new code, for reuse in the next run, and the inputs that failed. */
const CORPUS_FOLDER = path.join(root, 'node_modules', '.cache', 'fuzz');

/**
 * Runs Jazzer.js on the targets of test/properties/guided.ts, each until its time is up or it fails.
 * @param {{ minutes: number, only: string, folder: string }} options `minutes` is the total for all targets.
 * Only targets whose name contains `only` are run. The bundled code is written to `folder`.
 * @returns {Promise<number>} the exit code
 */
export async function fuzzGuided({ minutes, only, folder }) {
  const [bundle] = (await bundleTests(['test/properties/guided.ts'], folder)).keys();
  const { seeds } = await import(pathToFileURL(bundle).href);
  const targets = Object.keys(seeds).filter((name) => name.includes(only));
  if (targets.length === 0) {
    console.error(`The targets are ${Object.keys(seeds).join(', ')}.`);
    return 2;
  }
  let failures = 0;
  for (const target of targets) {
    const corpus = path.join(CORPUS_FOLDER, target);
    fs.mkdirSync(corpus, { recursive: true });
    for (const [index, bytes] of seeds[target].entries())
      fs.writeFileSync(path.join(corpus, `seed-${index}`), bytes);
    const jazzer = ['jazzer', bundle, corpus, '--fuzz_function', target, '--disable_bug_detectors', '.*'];
    const engine = [
      `-max_total_time=${Math.ceil((minutes * 60) / targets.length)}`,
      `-artifact_prefix=${corpus}-`,
      '-print_final_stats=1',
    ];
    const { status } = spawnSync('npx', ['--yes', `--package=${JAZZER}`, ...jazzer, '--', ...engine], {
      stdio: 'inherit',
    });
    console.log(`${status === 0 ? '✔' : '✖'} ${target}`);
    if (status !== 0) failures++;
  }
  return failures > 0 ? 1 : 0;
}
