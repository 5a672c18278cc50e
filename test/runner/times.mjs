import fs from 'node:fs';
import path from 'node:path';
import { artefacts } from './testFiles.mjs';

/**
 * Writes the seconds of a stage and of its files into test/artefacts/times/, the longest first.
 * @param {string} stage
 * @param {number} seconds
 * @param {Record<string, number>} [secondsByFile]
 */
export function saveTimes(stage, seconds, secondsByFile = {}) {
  const files = Object.entries(secondsByFile).sort(([, a], [, b]) => b - a);
  const rows = [['total', seconds], ...files].map(([name, time]) => `${time.toFixed(1)}\t${name}\n`);
  const folder = path.join(artefacts, 'times');
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, `${stage}.tsv`), rows.join(''));
}
