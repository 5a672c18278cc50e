import { Worker } from 'node:worker_threads';
import { waitUpTo } from '../reading/promises.ts';

/** A sound pattern needs a few milliseconds for a batch. */
const MAX_BATCH_MS = 5_000;

const SCRIPT = String.raw`
const { parentPort } = require('node:worker_threads');
parentPort.on('message', ({ patterns, texts }) =>
  parentPort.postMessage(
    texts.map((text) => text.split('\n').some((line) => patterns.some((pattern) => pattern.test(line)))),
  ),
);`;

/** Runs a user's regular expressions in a thread, because only a thread can be stopped in a runaway match. */
export class PatternThread {
  #worker: Worker | undefined;

  /**
   * Says for each text whether one of its lines matches one of the patterns. Undefined if that takes too long.
   * Calls must not overlap.
   */
  async test(patterns: readonly RegExp[], texts: readonly string[]): Promise<boolean[] | undefined> {
    const worker = (this.#worker ??= new Worker(SCRIPT, { eval: true, execArgv: [] }));
    const answer = new Promise<boolean[] | undefined>((resolve) => {
      // Too much backtracking can also overflow the stack.
      worker.removeAllListeners('error').once('error', () => resolve(undefined));
      worker.once('message', resolve).postMessage({ patterns, texts });
    });
    return waitUpTo(MAX_BATCH_MS, answer);
  }

  dispose(): void {
    void this.#worker?.terminate();
  }
}
