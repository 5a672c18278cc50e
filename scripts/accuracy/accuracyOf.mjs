import { stat } from 'node:fs/promises';
import path from 'node:path';
import { measureForeignFiles } from './foreignFiles.mjs';
import { filesUnder } from './files.mjs';
import { measureGcPauses } from './gcPauses.mjs';
import { measureIncidents } from './incidents.mjs';
import { measureFreezes } from './freezes.mjs';
import { asMarkdown } from './table.mjs';
import { measureEdgeCases } from './tcpmonEdge.mjs';
import { measureRawValues } from './tcpmonRaw.mjs';
import { measureRetransmissions } from './tcpmonSteps.mjs';
import { measureZookeeperRecords } from './zookeeperRecords.mjs';

const MEASURES = [
  measureGcPauses,
  measureZookeeperRecords,
  measureRawValues,
  measureRetransmissions,
  measureEdgeCases,
  measureForeignFiles,
  measureIncidents,
  measureFreezes,
];

/**
 * Compares what is read from logs with the ground truth next to them. README.md describes the ground truth
 * files.
 * @param {string[]} folders as they are named on the command line
 * @returns {Promise<{code: 0 | 1 | 2, out: string, err: string}>} a Markdown table, with code 1 if a
 * threshold is missed. With code 2, `err` says why there is nothing to measure.
 */
export async function accuracyOf(folders) {
  const usageError = (message) => ({ code: 2, out: '', err: `${message}\n` });
  if (folders.length === 0 || folders.some((argument) => argument.startsWith('-')))
    return usageError('npm run accuracy -- FOLDER…: folders of logs, with files of truth beside them');
  for (const folder of folders) {
    const isFolder = await stat(folder).then(
      (stats) => stats.isDirectory(),
      () => false,
    );
    if (!isFolder) return usageError(`${folder}: no such folder`);
  }
  const rows = [];
  for (const folder of folders) {
    const files = filesUnder(path.resolve(folder));
    for (const measure of MEASURES) {
      for (const row of await measure(files)) rows.push({ folder, ...row });
    }
  }
  if (rows.length === 0)
    return usageError('no file of truth, no ZooKeeper log and no folder of foreign logs: nothing to measure');
  return { code: rows.every((row) => row.met) ? 0 : 1, out: asMarkdown(rows), err: '' };
}
