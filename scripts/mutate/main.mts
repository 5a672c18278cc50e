// `npm run mutate`: see test/README.md.
import { chmodSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, relative, resolve, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { filesUnder } from '../../test/runner/filesUnder.mjs';
import { root, unitTestFiles } from '../../test/runner/testFiles.mjs';
import { needsOwnProcess } from '../../test/runner/testProcesses.mjs';
import { bundleWithMutants } from './bundle.mts';
import { findTests } from './findTests.mts';
import { hunt } from './hunt.mts';
import { type Mutant, mutate } from './mutants.mts';
import { Runner } from './runner.mts';

const USAGE = `Usage: npm run mutate -- FILE… [OPTION…]

Changes the source in many small ways, in memory, and lists the changes that no quick test notices.
  FILE          A TypeScript file, or a folder of them
  --tests PART  Use only the test files with PART in their path, which is faster. Can be repeated
  --jobs N      Run N tests at a time. The default is one for each core`;
const MAX_QUOTE_LENGTH = 70;

function sourcesAt(typed: string): string[] {
  const path = resolve(process.env['INIT_CWD'] ?? '', typed);
  if (!existsSync(path)) throw new Error(`There is no file ${typed}.`);
  const files = statSync(path).isDirectory() ? filesUnder(path, /\.ts$/) : [path];
  return files.map((file) => relative(root, file).replaceAll(sep, '/'));
}

function quote(code: string): string {
  const line = code.replaceAll(/\s+/g, ' ');
  return line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH - 1)}…` : line;
}

function report(mutants: readonly Mutant[], isCaught: (mutant: Mutant) => boolean): string {
  const score = (some: readonly Mutant[]): string => {
    const caught = some.filter(isCaught).length;
    return `${caught} caught, ${some.length - caught} survived`;
  };
  const survivors = mutants
    .filter((mutant) => !isCaught(mutant))
    .map(
      ({ file, line, original, replacement }) =>
        `${file}:${line}  ${quote(original)}  →  ${quote(replacement)}`,
    );
  const files = [...new Set(mutants.map(({ file }) => file))];
  const scores = files.map((name) => `${name}: ${score(mutants.filter(({ file }) => file === name))}`);
  return [...survivors, '', ...(files.length > 1 ? scores : []), score(mutants)].join('\n');
}

/** Returns a function that prints the progress at each tenth. */
function progressPrinter(): (share: number, caught: number) => void {
  let printed = 0;
  return (share, caught) => {
    const percent = Math.floor(share * 10) * 10;
    if (percent <= printed) return;
    console.error(`${percent}% of the tests done: ${caught} caught so far.`);
    printed = percent;
  };
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      tests: { type: 'string', multiple: true, default: [''] },
      jobs: { type: 'string', default: String(availableParallelism()) },
      help: { type: 'boolean' },
    },
  });
  if (values.help) return console.log(USAGE);
  if (positionals.length === 0 || !/^[1-9]\d*$/.test(values.jobs)) throw new Error(USAGE);
  const { mutants, texts } = await mutate(root, [...new Set(positionals.flatMap(sourcesAt))]);
  const isChosen = (file: string): boolean => values.tests.some((part) => file.includes(part));
  const tests = unitTestFiles().quick.filter((file) => isChosen(file) && !needsOwnProcess(file));
  if (tests.length === 0) throw new Error(`No quick test has ${values.tests.join(' or ')} in its path.`);

  // The bundles must be in the project, to find the packages that are not bundled.
  const bundles = join(root, 'dist-test', `mutate-${process.pid}`);
  const temporary = mkdtempSync(join(tmpdir(), 'log-lens-mutate-'));
  // As root, some tests read their files as another user.
  chmodSync(temporary, 0o755);
  process.once('SIGINT', () => process.exit(130));
  process.once('exit', () => {
    for (const folder of [bundles, temporary])
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  const { script, files } = await bundleWithMutants(tests, texts, bundles);
  const runners = Array.from(
    { length: Number(values.jobs) },
    (_, job) => new Runner(script, join(temporary, String(job))),
  );
  const caught = await hunt(await findTests(files, mutants, runners), runners, progressPrinter());
  await Promise.all(runners.map((runner) => runner.stop()));
  console.log(report(mutants, (mutant) => caught.has(mutant)));
}

await main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exit(2);
});
