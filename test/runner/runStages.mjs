import { fork } from 'node:child_process';
import os from 'node:os';
import path from 'node:path';
import { saveTimes } from './times.mjs';

/** @typedef {import('./stageResult.mjs').StageResult} StageResult */

/** Stages that do not need the bundles in `dist/`. */
const WITHOUT_BUILD = ['types', 'lint', 'samples', 'cases'];
const SOLO_STAGE = 'solo-journeys';

/**
 * Builds if necessary, then runs the other test stages from one queue, one per core.
 * @param {{ stages: string[], files?: Record<string, string[]>, shard?: object }} run
 * @returns {Promise<number>} the exit code
 */
export async function runStages({ stages, files = {}, shard }) {
  const results = new Map();
  const output = new OrderedOutput();
  const run = async (name) => {
    const started = Date.now();
    const print = output.begin(name);
    const result = await runStage(name, { files: files[name], shard }, print);
    output.end(name);
    const seconds = (Date.now() - started) / 1000;
    results.set(name, { skipped: 0, failures: [], ...result, seconds });
    saveTimes(name, seconds, result.secondsByFile);
  };

  if (stages.some((name) => !WITHOUT_BUILD.includes(name))) {
    await run('build');
    if (results.get('build').failed > 0) return summarise(results);
    // A build that was only a prerequisite is left out of the summary.
    if (!stages.includes('build')) results.delete('build');
  }
  const waiting = stages.filter((name) => name !== 'build' && name !== SOLO_STAGE);
  const runNext = async () => {
    for (let name = waiting.shift(); name; name = waiting.shift()) await run(name);
  };
  await Promise.all(Array.from({ length: os.availableParallelism() }, runNext));
  if (stages.includes(SOLO_STAGE)) await run(SOLO_STAGE);
  return summarise(results);
}

/**
 * Runs a stage in its own process. A stage that ends without a result counts as one failure.
 * @returns {Promise<StageResult>}
 */
function runStage(name, options, print) {
  return new Promise((resolve) => {
    const colours = process.stdout.isTTY ? { FORCE_COLOR: '1' } : {};
    const stage = fork(path.join(import.meta.dirname, 'stage.mjs'), {
      silent: true,
      env: { ...process.env, ...colours },
    });
    let result = { passed: 0, failed: 1, failures: [`The stage ${name} ended without a result.`] };
    stage.stdout.on('data', print);
    stage.stderr.on('data', print);
    stage.once('message', (message) => (result = message));
    stage.once('close', () => resolve(result));
    stage.send({ name, options });
  });
}

/** Streams the output of one stage, and buffers that of the others until it ends. */
class OrderedOutput {
  /** The stages in starting order, each with its buffered output. */
  #stages = new Map();

  /** @returns {(text: Uint8Array | string) => void} */
  begin(name) {
    this.#stages.set(name, { buffered: [], hasEnded: false });
    const print = (text) => {
      this.#stages.get(name).buffered.push(text);
      this.#print();
    };
    print(`\n== ${name}\n`);
    return print;
  }

  end(name) {
    this.#stages.get(name).hasEnded = true;
    this.#print();
  }

  #print() {
    for (const [name, { buffered, hasEnded }] of this.#stages) {
      for (const text of buffered.splice(0)) process.stdout.write(text);
      if (!hasEnded) return;
      this.#stages.delete(name);
    }
  }
}

/** Repeats all failures, then prints the counts and the duration of each stage. */
function summarise(results) {
  const sum = (key) => [...results.values()].reduce((total, result) => total + result[key], 0);
  for (const [name, { failures }] of results) {
    for (const failure of failures) console.log(`\n✖ ${name}: ${failure}`);
  }
  console.log();
  for (const [name, { passed, failed, skipped, seconds }] of results) {
    const count = `${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}`;
    console.log(`${name.padEnd(13)} ${seconds.toFixed(0).padStart(4)} s   ${count}`);
  }
  console.log(`\n${sum('passed')} passed, ${sum('failed')} failed`);
  return sum('failed') > 0 ? 1 : 0;
}
