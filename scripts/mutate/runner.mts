import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { TEST_ENVIRONMENT, V8_FLAGS } from '../../test/runner/testProcesses.mjs';
import type { Reply, Request } from './testProcess.mts';

/** Tests leave folders and caches behind, so a process is replaced after this many requests. */
const MAX_REQUESTS = 3_000;

/** Sends requests to a test process, and replaces it if it ends or hangs. */
export class Runner {
  readonly #script: string;
  readonly #temporary: string;
  #child: ChildProcess | undefined;
  #requests = 0;

  constructor(script: string, temporary: string) {
    this.#script = script;
    this.#temporary = temporary;
  }

  async ask(request: Request, limitMs: number): Promise<Reply> {
    if (++this.#requests > MAX_REQUESTS) await this.stop();
    const child = (this.#child ??= this.#start());
    const timer = setTimeout(() => child.kill('SIGKILL'), limitMs);
    const reply = await new Promise<Reply>((resolve) => {
      child.removeAllListeners('exit').once('exit', () => {
        this.#child = undefined;
        resolve({ error: 'The process ended or timed out.' });
      });
      child.once('message', resolve).send(request);
    });
    clearTimeout(timer);
    return reply;
  }

  /** Ends the process. The next request starts a new one. */
  async stop(): Promise<void> {
    if (this.#child?.kill('SIGKILL')) await once(this.#child, 'exit');
  }

  #start(): ChildProcess {
    const folder = this.#temporary;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    this.#requests = 0;
    const places = { TMPDIR: folder, TEMP: folder, LOG_LENS_CACHE: join(folder, 'cache') };
    return fork(this.#script, {
      execArgv: V8_FLAGS,
      env: { ...process.env, ...TEST_ENVIRONMENT, ...places },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
  }
}

/** Gives each item to the next free runner. The list may grow meanwhile. */
export async function shareAmong<Item>(
  runners: readonly Runner[],
  items: readonly Item[],
  handle: (item: Item, runner: Runner, index: number) => Promise<void>,
): Promise<void> {
  let next = 0;
  const work = async (runner: Runner): Promise<void> => {
    while (next < items.length) {
      const index = next++;
      await handle(items[index]!, runner, index);
    }
  };
  await Promise.all(runners.map(work));
}
