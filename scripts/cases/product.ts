import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import type { Output, Terminal } from './terminal.ts';

/** How the user of a case calls `log-lens`. */
export interface Invocation {
  /** The file that `incidents` gets instead of the whole folder. */
  readonly input?: string;
  /** The file that is piped in instead. */
  readonly stdin?: string;
  /** Options for every command. */
  readonly options?: readonly string[];
  /** The time zone of the user's machine. UTC by default. */
  readonly readerZone?: string;
}

/** The fields of `merge --json` that checks read. */
export interface MergedRecord {
  readonly file: string;
  readonly line: number;
  readonly endLine: number;
  readonly instant: number;
  readonly format: string;
  readonly kind?: string;
  readonly message: string;
}

export interface Run extends Output {
  readonly args: readonly string[];
}

/** A build of Log Lens in the folder of one case. It runs each command once. */
export class Product {
  readonly folder: string;
  readonly dist: string;
  /** The argument that names the case's logs. */
  readonly input: string;
  readonly #terminal: Terminal;
  readonly #invocation: Invocation;
  readonly #outputs = new Map<string, Output>();
  readonly #runs: Run[] = [];

  constructor(terminal: Terminal, folder: string, invocation: Invocation) {
    this.folder = folder;
    this.dist = terminal.dist;
    this.input = invocation.stdin ? '-' : (invocation.input ?? '.');
    this.#terminal = terminal;
    this.#invocation = invocation;
  }

  async run(args: readonly string[], zone = this.#invocation.readerZone ?? 'UTC'): Promise<Output> {
    const { stdin, options = [] } = this.#invocation;
    const key = JSON.stringify([args, zone]);
    const output =
      this.#outputs.get(key) ??
      (await this.#terminal.run({
        args: [...args, ...options, '--no-cache'],
        cwd: this.folder,
        zone,
        stdin: stdin === undefined ? undefined : readFileSync(join(this.folder, stdin)),
      }));
    this.#outputs.set(key, output);
    this.#runs.push({ args, ...output });
    return output;
  }

  /** Whether `incidents` reads what an editor on the case's folder reads, and in the same way. */
  get readsWholeFolder(): boolean {
    const { options = [], readerZone = 'UTC' } = this.#invocation;
    return this.input === '.' && options.length === 0 && readerZone === 'UTC';
  }

  /** Returns the JSON answers so far to the commands that begin with `start`, and have one more argument. */
  answersSoFar<Answer>(start: readonly string[]): Answer[] {
    return [...this.#outputs].flatMap(([key, { stdout }]) => {
      const [args] = JSON.parse(key) as [string[]];
      const isWanted =
        start.every((arg, index) => args[index] === arg) && args[start.length + 1] === '--json';
      return isWanted && args.length === start.length + 2 && stdout ? (JSON.parse(stdout) as Answer) : [];
    });
  }

  /** Returns the commands that were asked for since the last call. */
  takeRuns(): Run[] {
    return this.#runs.splice(0);
  }

  /** The answer has no fields if the input was refused. */
  async json<Answer>(args: readonly string[], zone?: string): Promise<Partial<Answer>> {
    return JSON.parse((await this.run([...args, '--json'], zone)).stdout || '{}') as Partial<Answer>;
  }

  incidents(): Promise<Partial<IncidentsAnswer>> {
    return this.json(['incidents', this.input]);
  }

  async merge(options: readonly string[], zone?: string): Promise<MergedRecord[]> {
    const { stdout } = await this.run(['merge', this.input, ...options, '--json'], zone);
    return stdout.split('\n').flatMap((line) => (line ? (JSON.parse(line) as MergedRecord) : []));
  }
}
