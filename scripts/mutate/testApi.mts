// Stands in for `node:test`, which can neither run one test of a loaded file nor run it again.
import { mock } from 'node:test';

export { mock };

type Body = (context: object) => unknown;
type Definition = [name: string, body: Body] | [name: string, options: { skip?: unknown }, body: Body];

interface Test {
  readonly name: string;
  readonly body: Body;
}

/** A test file, or a `describe` in it. */
interface Suite {
  readonly children: (Test | { readonly suite: Test })[];
  readonly hooks: Record<'before' | 'after' | 'beforeEach' | 'afterEach', Body[]>;
}

/** The position of a test in its file and in each of its suites. The empty path stands for the whole file. */
export type TestPath = readonly number[];

/** Is called to run each test. */
type Visit = (path: TestPath, run: () => Promise<void>) => Promise<void>;

const emptySuite = (): Suite => ({
  children: [],
  hooks: { before: [], after: [], beforeEach: [], afterEach: [] },
});
let current = emptySuite();

function testOf(definition: Definition): Test | undefined {
  if (definition.length === 2) return { name: definition[0], body: definition[1] };
  const [name, { skip }, body] = definition;
  return skip ? undefined : { name, body };
}

export function it(...definition: Definition): void {
  const test = testOf(definition);
  if (test) current.children.push(test);
}

export function describe(...definition: Definition): void {
  const suite = testOf(definition);
  if (suite) current.children.push({ suite });
}

export const before = (hook: Body): unknown => current.hooks.before.push(hook);
export const after = (hook: Body): unknown => current.hooks.after.push(hook);
export const beforeEach = (hook: Body): unknown => current.hooks.beforeEach.push(hook);
export const afterEach = (hook: Body): unknown => current.hooks.afterEach.push(hook);

/** Runs the body of a test file, and the tests at a path. Throws at the first failure. */
export async function runFile(file: Body, only: TestPath, visit: Visit = (_, run) => run()): Promise<void> {
  const runSuite = async (body: Body, parents: readonly Suite[], path: TestPath): Promise<void> => {
    const suite = emptySuite();
    const suites = [...parents, suite];
    current = suite;
    try {
      await body({});
      await runAll(suite.hooks.before);
      for (const [index, child] of suite.children.entries()) {
        if ((only[path.length] ?? index) !== index) continue;
        if ('suite' in child) await runSuite(child.suite.body, suites, [...path, index]);
        else await visit([...path, index], () => runTest(child, suites));
      }
    } finally {
      await runAll(suite.hooks.after);
    }
  };
  try {
    await runSuite(file, [], []);
  } finally {
    mock.reset();
  }
}

async function runTest({ name, body }: Test, suites: readonly Suite[]): Promise<void> {
  const cleanUps = suites.flatMap(({ hooks }) => hooks.afterEach);
  const context = {
    name,
    signal: new AbortController().signal,
    after: (hook: Body) => cleanUps.push(hook),
    diagnostic: () => undefined,
    get mock() {
      cleanUps.push(() => mock.reset());
      return mock;
    },
  };
  try {
    await runAll(suites.flatMap(({ hooks }) => hooks.beforeEach));
    await body(context);
  } finally {
    await runAll(cleanUps);
  }
}

async function runAll(hooks: readonly Body[]): Promise<void> {
  for (const hook of hooks) await hook({});
}
