// The process that runs tests for `npm run mutate`. It stays alive, so that the code is compiled once.
import { Switches } from './switches.mts';
import { runFile } from './testApi.mts';

/** What a test, or the setup of its file, does without mutants. */
export interface Trace {
  readonly reached: readonly number[];
  readonly passes: number;
  readonly ms: number;
}

/** What the tests of a file do without mutants. */
export interface Survey {
  readonly setup: Trace;
  readonly tests: readonly Trace[];
  readonly reachedAtLoad: readonly number[];
}

/** A run of tests with some mutants switched on. */
export interface Trial {
  /** The index of the only test to run. */
  readonly test: number | undefined;
  readonly mutants: readonly number[];
  readonly usualPasses: number;
}

/** Asks for a trial of a bundled test file, or else for its survey. */
export interface Request {
  readonly bundleUrl: string;
  readonly trial?: Trial;
}

/** The answer to a request. A trial that passes lists the mutants that it reached. */
export type Reply = { readonly error: string } | { readonly reached: readonly number[] } | Survey;

const switches = new Switches();
Object.assign(globalThis, { __switches: switches });

async function load(bundleUrl: string): Promise<() => unknown> {
  const module = (await import(bundleUrl)) as { default: () => unknown };
  return module.default;
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

async function survey(bundleUrl: string): Promise<Survey> {
  switches.start([]);
  const file = await load(bundleUrl);
  const setups: Trace[] = [];
  const tests: Trace[] = [];
  let startedAt = cpuMs();
  const takeTrace = (): Trace => {
    const trace = { reached: [...switches.reached], passes: switches.passes, ms: cpuMs() - startedAt };
    switches.start([]);
    startedAt = cpuMs();
    return trace;
  };
  await runFile(file, async (_, run) => {
    setups.push(takeTrace());
    await run();
    tests.push(takeTrace());
  });
  const setup = {
    reached: setups.flatMap(({ reached }) => reached),
    passes: setups.reduce((sum, { passes }) => sum + passes, 0),
    ms: setups.reduce((sum, { ms }) => sum + ms, 0),
  };
  return { setup, tests, reachedAtLoad: [...switches.reachedAtLoad] };
}

async function tryMutants(bundleUrl: string, { test, mutants, usualPasses }: Trial): Promise<Reply> {
  switches.start(mutants, usualPasses);
  await runFile(await load(bundleUrl), async (index, run) => {
    if (test === undefined || test === index) await run();
  });
  return { reached: mutants.filter((mutant) => switches.reached.has(mutant)) };
}

// Work that an earlier mutant left behind may still fail. That says nothing about the present one.
process.on('uncaughtException', () => undefined);
process.on('disconnect', () => process.exit());
process.on('message', ({ bundleUrl, trial }: Request) => {
  const reply = trial ? tryMutants(bundleUrl, trial) : survey(bundleUrl);
  void reply.catch((error: unknown) => ({ error: String(error) })).then((result) => process.send!(result));
});
