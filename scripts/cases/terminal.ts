import { type ChildProcess, fork } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

export interface Command {
  readonly args: readonly string[];
  readonly cwd: string;
  /** The time zone of the machine. */
  readonly zone: string;
  readonly stdin?: Uint8Array | undefined;
}

export interface Output {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/**
 * A command does not free everything when it ends, so its process is replaced at this size. A new process takes as
 * long as 30 commands to compile the product.
 */
const MAX_PROCESS_BYTES = 1.5e9;
/** Fewer GCs save time on small cases, and so does code that stays compiled. */
export const V8_FLAGS = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=128',
  '--initial-old-space-size=768',
  '--no-flush-bytecode',
];
const TIMEOUT_MS = 300_000;
const EXIT_LIMIT_MS = 30_000;

/** `cli.js` loads the modules of `command.js` anew each time. A compared commit may have only `cli.js`. */
function entryOf(dist: string): string {
  const command = join(dist, 'command.js');
  return existsSync(command) ? command : join(dist, 'cli.js');
}

/** Runs the `log-lens` of a build, one command at a time. */
export class Terminal {
  readonly dist: string;
  #host: ChildProcess | undefined;

  constructor(dist: string) {
    this.dist = dist;
  }

  async run(command: Command): Promise<Output> {
    const host = (this.#host ??= fork(join(import.meta.dirname, 'commandHost.cjs'), [entryOf(this.dist)], {
      execArgv: V8_FLAGS,
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      env: { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined },
    }));
    const timer = setTimeout(() => host.kill(), TIMEOUT_MS);
    try {
      const { processBytes, ...output } = await new Promise<Output & { processBytes: number }>(
        (resolve, reject) => {
          let errors = '';
          host.stderr?.on('data', (chunk: Buffer) => (errors += String(chunk)));
          host.once('message', resolve);
          host.once('close', () => {
            this.#host = undefined;
            reject(
              new Error(`log-lens ${command.args.join(' ')} crashed or timed out. ${errors.slice(-2000)}`),
            );
          });
          host.send(command);
        },
      );
      if (processBytes > MAX_PROCESS_BYTES) this.close();
      return output;
    } finally {
      clearTimeout(timer);
      host.removeAllListeners('close').stderr?.removeAllListeners('data');
    }
  }

  close(): void {
    const host = this.#host;
    if (!host) return;
    this.#host = undefined;
    host.disconnect();
    // A process that does not exit would keep this one alive.
    setTimeout(() => host.kill('SIGKILL'), EXIT_LIMIT_MS).unref();
  }
}
