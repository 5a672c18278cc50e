// Finds the mutants that a test catches. Most pass most tests, so many are switched on at once, and the group is
// split if the test fails. A mutant is caught only if the test fails with it alone, and passes without it.
import { type Coverage, nearestTo, type Test } from './findTests.mts';
import type { Mutant } from './mutants.mts';
import { type Runner, shareAmong } from './runner.mts';
import type { Reply } from './testProcess.mts';

/** A test times out after this much of its own time, plus `TIMEOUT_FACTOR` times what it usually takes. */
const TIMEOUT_MS = 4_000;
const TIMEOUT_FACTOR = 10;
/** A process that cannot even notice its timeout is killed after this many times as long. */
const KILL_FACTOR = 10;
/** A test that takes this much longer alone shares work with others of its file. It is tried last. */
const MAX_EXTRA_MS = 150;
/** A mutant that runs at load is tried against this many whole files, in a process of its own. */
const MAX_FILES_AT_LOAD = 3;

/** Returns the test that caught each mutant. */
export async function hunt(
  { tests, wholeFiles, reachedAtLoad }: Coverage,
  runners: readonly Runner[],
  onProgress: (share: number, caught: number) => void,
): Promise<Map<Mutant, Test>> {
  const caught = new Map<Mutant, Test>();
  const queue = [...tests];
  const firstCount = queue.length;
  await shareAmong(runners, queue, async (test, runner, index) => {
    onProgress(index / queue.length, caught.size);
    if (test.mutants.every((mutant) => caught.has(mutant))) return;
    const alone = await ask(runner, test, []);
    if (!('ms' in alone)) return;
    const measured = {
      ...test,
      ms: Math.max(test.ms, alone.ms),
      passes: Math.max(test.passes, alone.passes),
    };
    const isPostponed = index < firstCount && alone.ms > test.ms + MAX_EXTRA_MS;
    if (isPostponed) queue.push(measured);
    else for (const mutant of await failingMutants(runner, measured, caught)) caught.set(mutant, measured);
  });
  await shareAmong(runners, reachedAtLoad, async (mutant, runner) => {
    const test = caught.get(mutant) ?? (await catcherAtLoad(runner, mutant, wholeFiles, caught));
    if (test) caught.set(mutant, test);
  });
  return caught;
}

/** Finds those of the mutants of a test that fail it, and that no other test has caught. */
async function failingMutants(
  runner: Runner,
  test: Test,
  caught: ReadonlyMap<Mutant, Test>,
): Promise<Mutant[]> {
  const waiting = new Set(test.mutants.filter((mutant) => !caught.has(mutant)));
  const failing: Mutant[] = [];
  /** Returns whether a group passes. A mutant that another kept from running goes on waiting. */
  const tryGroup = async (all: readonly Mutant[], isLikelyToFail = false): Promise<boolean> => {
    for (const mutant of all) if (caught.has(mutant)) waiting.delete(mutant);
    const group = all.filter((mutant) => waiting.has(mutant));
    if (group.length === 0) return false;
    const reply = isLikelyToFail && group.length > 1 ? undefined : await ask(runner, test, group);
    if (reply && 'reached' in reply) {
      const reached = group.filter(({ id }) => reply.reached.includes(id));
      for (const mutant of reached.length > 0 ? reached : group) waiting.delete(mutant);
      return true;
    }
    if (group.length === 1) {
      waiting.delete(group[0]!);
      failing.push(group[0]!);
    } else {
      // Neighbours often fail only together, such as two guards against the same input.
      const hasPassed = await tryGroup(group.filter((_, index) => index % 2 === 0));
      await tryGroup(
        group.filter((_, index) => index % 2 === 1),
        hasPassed && reply !== undefined,
      );
    }
    return false;
  };
  while (waiting.size > 0) await tryGroup(apart(waiting));
  if (failing.length === 0 || (await passes(runner, test, []))) return failing;
  // A mutant has spoilt a cache, and so failed the test for all after it.
  await runner.stop();
  return [];
}

/** Chooses mutants that can be on together, because none replaces the code of another. */
function apart(mutants: Iterable<Mutant>): Mutant[] {
  const chosen: Mutant[] = [];
  for (const mutant of mutants) {
    const overlaps = ({ file, start, end }: Mutant): boolean =>
      file === mutant.file && start < mutant.end && mutant.start < end;
    if (!chosen.some(overlaps)) chosen.push(mutant);
  }
  return chosen;
}

/** Tries the files that caught the most other mutants of its file, and then the nearest by imports. */
async function catcherAtLoad(
  runner: Runner,
  mutant: Mutant,
  wholeFiles: readonly Test[],
  caught: ReadonlyMap<Mutant, Test>,
): Promise<Test | undefined> {
  const catchers = [...caught].filter(([{ file }]) => file === mutant.file).map(([, { file }]) => file);
  const countOf = (test: Test): number => catchers.filter((file) => file === test.file).length;
  const bestFirst = nearestTo(mutant, wholeFiles).sort((a, b) => countOf(b) - countOf(a));
  await runner.stop();
  for (const test of bestFirst.slice(0, MAX_FILES_AT_LOAD))
    if (!(await passes(runner, test, [mutant]))) return test;
  return undefined;
}

const passes = async (runner: Runner, test: Test, group: readonly Mutant[]): Promise<boolean> =>
  'reached' in (await ask(runner, test, group));

function ask(runner: Runner, test: Test, group: readonly Mutant[]): Promise<Reply> {
  const limitMs = TIMEOUT_MS + TIMEOUT_FACTOR * test.ms;
  const usualPasses = group.length > 0 ? test.passes : Number.MAX_SAFE_INTEGER;
  const trial = { path: test.path, mutants: group.map(({ id }) => id), usualPasses, limitMs };
  return runner.ask({ bundleUrl: test.file.bundleUrl, trial }, KILL_FACTOR * limitMs);
}
