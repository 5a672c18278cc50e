// Judges the answers about one recorded chaos run: from its whole logs, and from reduced copies of them.
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runIncidents } from '../diagnose.mjs';
import { judge } from './judge.mjs';
import { reductionsOf } from './reductions.mjs';

/** @typedef {{ name: string, verdict: 'right' | 'incomplete' | 'false', reasons: string[] }} Result */

const WHOLE = 'whole logs';

/**
 * Reduced logs may say less, but nothing false. A copy with a false answer is kept.
 * @param {string} folder has `logs/` and `truth.json` @returns {Promise<Result[]>}
 */
export async function judgeRun(folder) {
  const truth = JSON.parse(readFileSync(join(folder, 'truth.json'), 'utf8'));
  const logs = join(folder, 'logs');
  const resultOf = async (name, path) => {
    const { falsehoods, missed } = judge(JSON.parse(await runIncidents(path, '--json')), truth);
    const reasons = [...new Set([...falsehoods, ...(name === WHOLE ? missed : [])])];
    return {
      name,
      reasons,
      verdict: falsehoods.length > 0 ? 'false' : reasons.length > 0 ? 'incomplete' : 'right',
    };
  };
  const paths = readdirSync(logs, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(logs, path)).isFile(),
  );
  const files = Object.fromEntries(
    paths.sort().map((path) => [path, readFileSync(join(logs, path), 'utf8')]),
  );
  const results = [await resultOf(WHOLE, logs)];
  rmSync(join(folder, 'reduced'), { recursive: true, force: true });
  for (const [name, reduced] of Object.entries(reductionsOf(files, truth.end % 1000))) {
    const copy = join(folder, 'reduced', name.replace(/\W+/g, '-'));
    for (const [path, text] of Object.entries(reduced)) {
      mkdirSync(dirname(join(copy, path)), { recursive: true });
      writeFileSync(join(copy, path), text);
    }
    results.push(await resultOf(name, copy));
    if (results.at(-1).verdict !== 'false') rmSync(copy, { recursive: true });
  }
  return results;
}

/** @param {Result[]} results */
export const describeResults = (results) =>
  results
    .map(({ name, verdict, reasons }) => [`${verdict.padEnd(11)}${name}`, ...reasons].join('\n             '))
    .join('\n');

/** @param {Result[]} results of all runs */
export function describeTotals(results) {
  const count = (isWhole, verdict) =>
    `${results.filter((result) => (result.name === WHOLE) === isWhole && result.verdict === verdict).length} ${verdict}`;
  return [
    `Whole logs: ${count(true, 'right')}, ${count(true, 'incomplete')}, ${count(true, 'false')}`,
    `Reduced logs: ${count(false, 'right')}, ${count(false, 'false')}`,
  ].join('\n');
}
