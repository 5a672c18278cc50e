// Takes copies of the servers' data, and reads them with `log-lens znodes`.
import { cpSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { runLogLens } from './diagnose.mjs';
import { PLACEHOLDERS } from './sentenceHandlers.mjs';

/**
 * @typedef {import('./server.mjs').Server} Server
 * @typedef {{ folder: string, archives: Map<Server, string> }} Copies
 */

const OTHER_HOST = `/srv/${PLACEHOLDERS.OTHER_HOST}`;

/**
 * Runs the command that copies the data on one server after another, and gathers the archives in a new folder.
 * @param {import('./ensemble.mjs').Ensemble} ensemble
 * @param {string} command
 * @returns {Promise<Copies>}
 */
export async function takeCopies(ensemble, command, servers = ensemble.servers) {
  mkdirSync(ensemble.results, { recursive: true });
  const copies = { folder: mkdtempSync(join(ensemble.results, 'copies-')), archives: new Map() };
  for (const server of servers) {
    await server.runOrThrow(command);
    const name = readdirSync(server.path(OTHER_HOST)).sort().at(-1);
    copies.archives.set(server, join(copies.folder, name));
    cpSync(server.path(`${OTHER_HOST}/${name}`), join(copies.folder, name));
  }
  return copies;
}

/**
 * Runs a printed command, with a folder for its placeholder.
 * @param {string} folder
 * @returns {Promise<string[]>} the verdict on each pair of copies
 */
export async function compareCopies(folder, command = 'log-lens znodes FOLDER') {
  const [, ...args] = command.split(' ').map((word) => (word.includes('FOLDER') ? folder : word));
  const { copies, comparisons } = JSON.parse(await runLogLens(...args, '--json'));
  const verdicts = comparisons.map(({ verdict }) => verdict);
  console.log(`     Znodes: ${copies.map(({ znodes }) => znodes).join(', ')}. ${verdicts.join(', ')}`);
  for (const doubt of new Set(copies.flatMap(({ doubts }) => doubts))) console.log(`     ${doubt}`);
  return verdicts;
}

/** Lists the markers in one copy. One that cannot be read has none. @param {string} path @returns {Promise<string[]>} */
export async function markersIn(path) {
  const list = await runLogLens('znodes', '--list', '--json', path).catch(({ message }) => {
    console.log(`     ${message.trim()}`);
    return '';
  });
  return list.match(/(?<="\/)marker-\d+(?=")/g) ?? [];
}
