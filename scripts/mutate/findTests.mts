import type { TestFile } from './bundle.mts';
import type { Mutant } from './mutants.mts';
import { type Runner, shareAmong } from './runner.mts';
import type { TestPath } from './testApi.mts';
import type { Survey, Trace } from './testProcess.mts';

/** Nearly every test reaches some code. A mutant is tried against this many, the nearest by imports. */
const MAX_TESTS_PER_MUTANT = 1_000;
/** A file whose setup takes longer is run as a whole, because each of its tests would repeat the setup. */
const MAX_SETUP_MS = 50;
const SURVEY_LIMIT_MS = 10 * 60_000;

/** A test, or a whole test file, with the mutants to try against it. */
export interface Test {
  readonly file: TestFile;
  readonly path: TestPath;
  readonly passes: number;
  readonly ms: number;
  readonly mutants: Mutant[];
}

export interface Coverage {
  /** The tests that reach a mutant, the quickest first. */
  readonly tests: readonly Test[];
  /** Each file that loads a mutant, as one test. */
  readonly wholeFiles: readonly Test[];
  readonly reachedAtLoad: readonly Mutant[];
}

/** Runs each file that imports a mutated one without mutants, to learn which tests reach which mutants. */
export async function findTests(
  files: readonly TestFile[],
  mutants: readonly Mutant[],
  runners: readonly Runner[],
): Promise<Coverage> {
  const mutatedFiles = [...new Set(mutants.map(({ file }) => file))];
  const importing = files.filter(({ distances }) => mutatedFiles.some((file) => distances.has(file)));
  console.error(`Looking for the tests of ${mutants.length} mutants in ${importing.length} test files.`);
  const reachedBy = new Map<Test, ReadonlySet<number>>();
  const wholeFiles: Test[] = [];
  const atLoad = new Set<number>();
  await shareAmong(runners, importing, async (file, runner) => {
    const reply = await runner.ask({ bundleUrl: file.bundleUrl }, SURVEY_LIMIT_MS);
    if ('error' in reply) console.error(`Left out ${file.name}, which fails without mutants: ${reply.error}`);
    if (!('tests' in reply)) return;
    const whole = sumOf([reply.setup, ...reply.tests]);
    wholeFiles.push({ file, path: [], passes: whole.passes, ms: whole.ms, mutants: [] });
    for (const id of reply.reachedAtLoad) atLoad.add(id);
    for (const [path, { reached, passes, ms }] of partsOf(reply))
      reachedBy.set({ file, path, passes, ms, mutants: [] }, new Set(reached));
  });
  const quickestFirst = [...reachedBy.keys()].sort((a, b) => a.ms - b.ms);
  for (const mutant of mutants) {
    const reaching = quickestFirst.filter((test) => reachedBy.get(test)!.has(mutant.id));
    for (const test of nearestTo(mutant, reaching).slice(0, MAX_TESTS_PER_MUTANT)) test.mutants.push(mutant);
  }
  return {
    tests: quickestFirst.filter((test) => test.mutants.length > 0),
    wholeFiles,
    reachedAtLoad: mutants.filter(({ id }) => atLoad.has(id)),
  };
}

/** Returns the tests that load the file of a mutant, those with the fewest imports between them first. */
export function nearestTo(mutant: Mutant, tests: readonly Test[]): Test[] {
  const distanceOf = ({ file }: Test): number => file.distances.get(mutant.file)!;
  return tests
    .filter(({ file }) => file.distances.has(mutant.file))
    .sort((a, b) => distanceOf(a) - distanceOf(b));
}

/** Splits a file into the parts that run by themselves: each test, or else the whole file. */
function partsOf({ setup, tests }: Survey): Map<TestPath, Trace> {
  const hasOwnWork = setup.reached.length > 0 || setup.ms > MAX_SETUP_MS;
  if (hasOwnWork) return new Map([[[], sumOf([setup, ...tests])]]);
  return new Map(tests.map((test) => [test.path, sumOf([setup, test])]));
}

const sumOf = (traces: readonly Trace[]): Trace => ({
  reached: traces.flatMap(({ reached }) => reached),
  passes: traces.reduce((sum, { passes }) => sum + passes, 0),
  ms: traces.reduce((sum, { ms }) => sum + ms, 0),
});
