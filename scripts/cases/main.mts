// `npm run cases`: see test/cases/README.md.
import { readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build, buildCommit } from './builds.ts';
import { type Case, CASES_FOLDER, listCases } from './caseFiles.ts';
import { judgeViews, SETS_WITH_ALL_VIEWS } from './checks/views.ts';
import { judgeZones, SETS_WITH_ALL_ZONES } from './checks/zones.ts';
import { compare } from './compare.ts';
import { LanguageServers } from './languageServer.ts';
import { caseOfEntry, parseKnownFailures, report } from './report.ts';
import { answersOf, compareReworded } from './reworded.ts';
import { type FailedCheck, judge } from './truth.ts';
import { visitCases } from './visitCases.ts';

const USAGE = `Usage: npm run cases -- [SET[/CASE]…] [OPTION]

Judges the answers about the cases in test/cases.
  --compare COMMIT  Show how the answers differ from those of COMMIT. Also takes ./FOLDER with any logs
  --reworded        Also check that nothing else changes when every text of ours is replaced by another
  --all-views       Compare the terminal, Correlate and the report with the list in every set
  --all-zones       Compare the findings in three time zones of the reader in every set
  --commit COMMIT   Use COMMIT instead of the working tree
  --extract FOLDER  Only write the logs of the cases into FOLDER`;

const typedPath = (path: string): string => resolve(process.env['INIT_CWD'] ?? '', path);
const isPath = (name: string): boolean => name.startsWith('.') || isAbsolute(name);

const caseOfFolder = (folder: string): Case => ({
  name: `${basename(dirname(folder))}/${basename(folder)}`,
  truth: { labelled: 'no', checks: [] },
  writeTo: (target) => cp(folder, target, { recursive: true, preserveTimestamps: true }),
});

async function judgeAll(
  cases: readonly Case[],
  dist: string,
  { rewords = false, allViews = false, allZones = false },
): Promise<number> {
  const known = parseKnownFailures(readFileSync(join(CASES_FOLDER, 'knownFailures.txt'), 'utf8'));
  // This throws if a listed case does not exist.
  listCases(known.map(caseOfEntry));
  const results = new Map<string, FailedCheck[]>(cases.map(({ name }) => [name, []]));
  const plain = new Map<Case, unknown>();
  const editors = new LanguageServers(dist);
  await visitCases(cases, dist, async (each, product) => {
    const failures = await judge(each.truth, product);
    const isThorough = allViews || SETS_WITH_ALL_VIEWS.includes(dirname(each.name));
    failures.push(...(await judgeViews(product, editors, isThorough)));
    if (allZones || SETS_WITH_ALL_ZONES.includes(dirname(each.name)))
      failures.push(...(await judgeZones(product)));
    results.set(each.name, failures);
    if (rewords) plain.set(each, await answersOf(each.truth, product));
  }).finally(() => editors.close());
  const changed = rewords ? await compareReworded(plain, dist) : 0;
  if (rewords) console.log(`Reworded: ${cases.length - changed} same, ${changed} changed`);
  const { text, failed } = report(results, known);
  console.log(text);
  return failed + changed;
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: {
      compare: { type: 'string' },
      commit: { type: 'string' },
      extract: { type: 'string' },
      reworded: { type: 'boolean' },
      'all-views': { type: 'boolean' },
      'all-zones': { type: 'boolean' },
      help: { type: 'boolean' },
    },
    allowPositionals: true,
  });
  if (values.help) return console.log(USAGE);
  const folders = values.compare ? positionals.filter(isPath) : [];
  const names = positionals.filter((name) => !folders.includes(name));
  const cases = [
    ...(names.length > 0 || folders.length === 0 ? listCases(names) : []),
    ...folders.map(typedPath).map(caseOfFolder),
  ];
  if (values.extract) {
    for (const { name, writeTo } of cases) await writeTo(join(typedPath(values.extract), name));
    return;
  }
  const dist = values.commit ? join(buildCommit(values.commit), 'dist') : build();
  const count = await (values.compare
    ? compare(cases, dist, values.compare)
    : judgeAll(cases, dist, {
        rewords: values.reworded === true,
        allViews: values['all-views'] === true,
        allZones: values['all-zones'] === true,
      }));
  if (values.compare) console.log(`${cases.length - count} same, ${count} changed`);
  process.exitCode = count > 0 ? 1 : 0;
}

await main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
});
