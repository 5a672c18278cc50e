// Asks a build of log-lens about one kept story, and judges its answers.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { judgeHistory } from './judge/history.mjs';
import { judgeCorrelation, judgeIncidents, judgeOtherEnd } from './judge/judge.mjs';
import { firstWarnings, withStrays } from './keptStory.mjs';
import { findPairs } from './pairs.mjs';
import { reductionsOf } from './reductions.mjs';

/**
 * @typedef {import('./truth.mjs').Truth} Truth
 * @typedef {(folder: string, args: string[]) => Promise<string>} Ask runs log-lens in a folder
 * @typedef {object} Result
 * @property {'incidents' | 'correlate' | 'reduced'} source
 * @property {string} question the command, or the name of the reduction
 * @property {import('./judge/judge.mjs').Judgement[]} judgements
 */

const INCIDENTS = ['incidents', '.'];

/** Only the report's JSON has the history of each server. @param {string} logs @param {Ask} ask */
async function reportOn(logs, ask) {
  const folder = mkdtempSync(join(tmpdir(), 'log-lens-judge-'));
  const path = join(folder, 'report.json');
  try {
    await ask(logs, ['report', '.', '--output', path]);
    return JSON.parse(readFileSync(path, 'utf8'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** @param {string} logs @param {Truth} recorded @param {Ask} ask @returns {Promise<Result[]>} */
export async function judgeStory(logs, recorded, ask) {
  const truth = withStrays(recorded, logs);
  const answerTo = async (args) => JSON.parse(await ask(logs, [...args, '--json']));
  const overview = await answerTo(INCIDENTS);
  const results = [
    { source: 'incidents', question: INCIDENTS.join(' '), judgements: judgeIncidents(overview, truth) },
  ];
  results.push({
    source: 'incidents',
    question: 'report .',
    judgements: judgeHistory(await reportOn(logs, ask), truth),
  });
  for (const warning of firstWarnings(truth, logs)) {
    const args = ['correlate', '.', '--at', warning.place];
    const judgements = judgeCorrelation(await answerTo(args), warning, overview, truth);
    results.push({ source: 'correlate', question: args.join(' '), judgements });
  }
  for (const pair of findPairs(truth, logs)) {
    const args = ['correlate', '.', '--at', pair.from];
    const judgements = judgeOtherEnd(await answerTo(args), pair);
    results.push({ source: 'correlate', question: args.join(' '), judgements });
  }
  return results;
}

/**
 * Reduced logs may say less, but nothing false. A copy with a false answer is kept in `reduced/`, beside the logs.
 * @param {string} logs @param {Truth} recorded @param {Ask} ask @returns {Promise<Result[]>}
 */
export async function judgeReductions(logs, recorded, ask) {
  const truth = withStrays(recorded, logs);
  const paths = readdirSync(logs, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(logs, path)).isFile(),
  );
  // Latin-1 keeps the bytes of a capture.
  const files = Object.fromEntries(
    paths.sort().map((path) => [path, readFileSync(join(logs, path), 'latin1')]),
  );
  const copies = join(dirname(logs), 'reduced');
  const results = [];
  rmSync(copies, { recursive: true, force: true });
  for (const [name, reduced] of Object.entries(reductionsOf(files, truth.end % 1000))) {
    const copy = join(copies, name.replace(/\W+/g, '-'));
    for (const [path, text] of Object.entries(reduced)) {
      mkdirSync(dirname(join(copy, path)), { recursive: true });
      writeFileSync(join(copy, path), text, 'latin1');
    }
    const answer = JSON.parse(await ask(copy, [...INCIDENTS, '--json']));
    // "No incident" is true of logs that end before the fault.
    const isAllClear = answer.incidents.length + answer.problems.length === 0;
    const judgements = isAllClear
      ? []
      : judgeIncidents(answer, truth).filter(({ verdict }) => verdict === 'false');
    results.push({ source: 'reduced', question: name, judgements });
    if (judgements.length === 0) rmSync(copy, { recursive: true });
  }
  return results;
}
