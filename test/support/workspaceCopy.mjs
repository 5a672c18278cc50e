import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';

/**
 * Copies a folder of logs, so that tests may add, change and delete files.
 * @param {string} into existing folder that receives the copy
 * @param {string} [from] defaults to samples/
 * @returns {string} the path of the copy
 */
export function copySamples(into, from = samplesFolder) {
  const copy = path.join(into, path.basename(from));
  // Skip samples/recorded: it is a second cluster, whose logs would show up in results for the first.
  fs.cpSync(from, copy, { recursive: true, filter: (file) => file !== path.join(samplesFolder, 'recorded') });
  return copy;
}
