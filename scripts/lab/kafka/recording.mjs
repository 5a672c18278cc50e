// Judges the logs that a run with Kafka collected before the repair. It needs no server.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mainCause, runLogLens } from '../diagnose.mjs';
import { judgeAllLogs, judgeBrokersLogs } from './judge.mjs';

const TRUTH = 'truth.json';

/** @param {string} folder @param {import('./judge.d.mts').Truth} truth */
export function saveTruth(folder, truth) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, TRUTH), `${JSON.stringify(truth, undefined, 2)}\n`);
}

/** @param {string} folder @returns {boolean} */
export const isRecording = (folder) => [TRUTH, 'before'].every((name) => existsSync(join(folder, name)));

/**
 * Asks log-lens about some logs, prints the gist, and saves the answers in `file`.
 * @param {string[]} paths
 * @param {number} at
 * @param {string} file
 */
async function ask(paths, at, file) {
  const run = async (...args) => JSON.parse(await runLogLens(...args, '--json', ...paths));
  const answers = {
    incidents: await run('incidents'),
    sessions: await run('sessions'),
    correlation: await run('correlate', '--at', new Date(at).toISOString()),
  };
  writeFileSync(file, JSON.stringify(answers, undefined, 2));
  for (const { cause, words } of answers.incidents.summary) console.log(`     ${cause.id}: ${words}`);
  const { title = 'No state.', details = '' } = answers.correlation.state ?? {};
  console.log(`     Correlate: ${title} ${details}`);
  return answers;
}

/**
 * @param {string} folder
 * @param {import('../faults/index.mjs').Fault} fault
 * @returns {Promise<{ cause?: import('../diagnose.mjs').Cause, failures: string[] }>}
 */
export async function judgeRecording(folder, fault) {
  const truth = JSON.parse(readFileSync(join(folder, TRUTH), 'utf8'));
  const expected = { cause: fault.cause, ...fault.kafka };
  const logs = join(folder, 'before');
  console.log('  From all logs:');
  const all = await ask([logs], truth.at, join(folder, 'all-logs.json'));
  console.log("  From the brokers' logs:");
  const brokers = [...truth.lost, ...truth.others].sort().map((name) => join(logs, name));
  const alone = await ask(brokers, truth.at, join(folder, 'brokers-logs.json'));
  return {
    cause: mainCause(all.incidents),
    failures: [
      ...judgeAllLogs(all, truth, expected).map((text) => `All logs: ${text}`),
      ...judgeBrokersLogs(alone, truth, expected).map((text) => `Brokers' logs: ${text}`),
    ],
  };
}
