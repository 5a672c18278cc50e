// Judges a folder of kept stories, and prints each false statement and the totals by kind.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runBuild } from '../diagnose.mjs';
import { HISTORY } from './judge/history.mjs';
import { KINDS, MARKS } from './judge/judge.mjs';
import { judgeReductions, judgeStory } from './judgeRun.mjs';
import { findFlaw } from './truth.mjs';

/** @typedef {import('./judgeRun.mjs').Result} Result */

const SOURCES = ['incidents', 'correlate'];
const VERDICTS = ['right', 'absent', 'false'];

/** Returns the seeds of the stories that a folder keeps. @param {string} folder @returns {string[]} */
export function keptSeeds(folder) {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names
    .filter((name) => name.startsWith('seed-') && existsSync(join(folder, name, 'truth.json')))
    .map((name) => name.slice('seed-'.length))
    .sort(new Intl.Collator('en', { numeric: true }).compare);
}

/** @param {Result[]} results @param {string} verdict */
const withVerdict = (results, verdict) =>
  results.flatMap(({ judgements }) => judgements).filter((judgement) => judgement.verdict === verdict);

/** @param {Result[][]} stories @returns {string} */
export function describeTotals(stories) {
  const from = (source, results = stories.flat()) => results.filter((result) => result.source === source);
  const count = (source, kind, verdict) =>
    withVerdict(from(source), verdict).filter((any) => any.kind === kind).length;
  const row = (first, cells) => first.padEnd(10) + cells.map((cell) => String(cell).padStart(8)).join('');
  const hasFalse = (results) => withVerdict(results, 'false').length > 0;
  const whole = stories.map((results) => SOURCES.flatMap((source) => from(source, results)));
  const named = count('incidents', 'cause', 'right');
  const reduced = from('reduced');
  return [
    ' '.repeat(10) + SOURCES.map((source) => source.padStart(24)).join(''),
    row(
      '',
      SOURCES.flatMap(() => VERDICTS),
    ),
    ...[...KINDS, HISTORY, MARKS].map((kind) =>
      row(
        kind,
        SOURCES.flatMap((source) => VERDICTS.map((verdict) => count(source, kind, verdict))),
      ),
    ),
    '',
    `Stories with a false statement: ${whole.filter(hasFalse).length} of ${stories.length}`,
    `Faults whose cause incidents names: ${named} of ${named + count('incidents', 'cause', 'absent')}`,
    `Harmless commands that incidents names as a possible coincidence: ${withVerdict(from('incidents'), 'coincidence').length}`,
    ...(reduced.length > 0
      ? [
          `Reduced copies with a false statement: ${reduced.filter((result) => hasFalse([result])).length} of ${reduced.length}`,
        ]
      : []),
  ].join('\n');
}

/** @param {Result[]} results @param {boolean} showsAll @returns {string[]} */
export function describeResults(results, showsAll) {
  return results.flatMap(({ question, judgements }) => {
    const shown = judgements.filter(({ verdict }) => showsAll || verdict === 'false');
    const lines = shown.map(({ verdict, kind, text }) => `    ${verdict} ${kind}: ${text}`);
    return lines.length > 0 ? [`  ${question}`, ...lines] : [];
  });
}

/**
 * @param {string} folder @param {string[]} seeds
 * @param {{ build?: string, reduced?: boolean, verbose?: boolean }} options
 * @returns {Promise<number>} the exit code
 */
export async function judgeRuns(folder, seeds, { build, reduced, verbose = false }) {
  const ask = (cwd, args) => runBuild(args, { checkout: build, cwd, env: { TZ: 'UTC' } });
  const stories = [];
  for (const seed of seeds) {
    const story = join(folder, `seed-${seed}`);
    const truth = JSON.parse(readFileSync(join(story, 'truth.json'), 'utf8'));
    const flaw = findFlaw(truth);
    if (flaw) {
      console.log(`${story}: not judged, because ${flaw}`);
      continue;
    }
    const logs = join(story, 'logs');
    const results = await judgeStory(logs, truth, ask);
    if (reduced) results.push(...(await judgeReductions(logs, truth, ask)));
    const lines = describeResults(results, verbose);
    console.log([`${story}${lines.length === 0 ? ': nothing false' : ''}`, ...lines].join('\n'));
    stories.push(results);
  }
  console.log(`\n${describeTotals(stories)}`);
  return withVerdict(stories.flat(), 'false').length > 0 ? 1 : 0;
}
