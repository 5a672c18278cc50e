// The process that runs tests for `npm run mutate`. It stays alive, so that the code is compiled once.
import { Switches } from './switches.mts';
import { runFile, type TestPath } from './testApi.mts';

/** What a test, or the setup of its file, did. `passes` counts the switches that it passed. */
export interface Trace {
  readonly reached: readonly number[];
  readonly passes: number;
  readonly ms: number;
}

/** What the tests of a file do without mutants. */
export interface Survey {
  readonly setup: Trace;
  readonly tests: readonly (Trace & { readonly path: TestPath })[];
  readonly reachedAtLoad: readonly number[];
}

/** A run of tests with some mutants switched on. */
export interface Trial {
  readonly path: TestPath;
  readonly mutants: readonly number[];
  readonly usualPasses: number;
  /** The process ends if the trial takes more of its own time. */
  readonly limitMs: number;
}

/** Asks for a trial of a bundled test file, or else for its survey. */
export interface Request {
  readonly bundleUrl: string;
  readonly trial?: Trial;
}

/** The answer to a request: a failure, the trace of a trial that passed, or a survey. */
export type Reply = { readonly error: string } | Trace | Survey;

const switches = new Switches();
Object.assign(globalThis, { __switches: switches });

async function load(bundleUrl: string): Promise<() => unknown> {
  const module = (await import(bundleUrl)) as { default: () => unknown };
  return module.default;
}

/** The time spent computing or waiting, without that in which other programs had the CPU. */
function ownMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + performance.eventLoopUtilization().idle;
}

async function survey(bundleUrl: string): Promise<Survey> {
  switches.start([]);
  const file = await load(bundleUrl);
  const setups: Trace[] = [];
  const tests: Survey['tests'][number][] = [];
  let startedAt = ownMs();
  const takeTrace = (): Trace => {
    const trace = { reached: [...switches.reached], passes: switches.passes, ms: ownMs() - startedAt };
    switches.start([]);
    startedAt = ownMs();
    return trace;
  };
  await runFile(file, [], async (path, run) => {
    setups.push(takeTrace());
    await run();
    tests.push({ ...takeTrace(), path });
  });
  const setup = {
    reached: setups.flatMap(({ reached }) => reached),
    passes: setups.reduce((sum, { passes }) => sum + passes, 0),
    ms: setups.reduce((sum, { ms }) => sum + ms, 0),
  };
  return { setup, tests, reachedAtLoad: [...switches.reachedAtLoad] };
}

async function tryMutants(bundleUrl: string, { path, mutants, usualPasses, limitMs }: Trial): Promise<Reply> {
  switches.start(mutants, usualPasses);
  const file = await load(bundleUrl);
  const startedAt = ownMs();
  const watchdog = setInterval(() => ownMs() - startedAt > limitMs && process.exit(), 100).unref();
  // A test that waits for nothing then ends the process at once.
  process.channel?.unref();
  try {
    await runFile(file, path);
  } finally {
    process.channel?.ref();
    clearInterval(watchdog);
  }
  const reached = mutants.filter((mutant) => switches.reached.has(mutant));
  return { reached, passes: switches.passes, ms: ownMs() - startedAt };
}

// Work that an earlier mutant left behind may still fail. That says nothing about the present one.
process.on('uncaughtException', () => undefined);
process.on('disconnect', () => process.exit());
process.on('message', ({ bundleUrl, trial }: Request) => {
  const reply = trial ? tryMutants(bundleUrl, trial) : survey(bundleUrl);
  void reply.catch((error: unknown) => ({ error: String(error) })).then((result) => process.send!(result));
});
