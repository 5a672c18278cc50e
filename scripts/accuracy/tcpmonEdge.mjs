import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { isLog } from '../../server/src/files/logFile.ts';
import { rawChecks } from './edgeRaw.mjs';
import { textChecks } from './edgeText.mjs';
import { filesNamed, shortPath } from './files.mjs';
import { openFile } from './logs.mjs';
import { formatShare } from './table.mjs';

/**
 * Checks that each damaged or unusual tcpmon file is read as its entry in NOTES.json describes.
 * @param {string[]} files
 */
export async function measureEdgeCases(files) {
  const rows = [];
  for (const truth of filesNamed(files, 'NOTES.json')) {
    const folder = path.dirname(truth);
    const absent = [];
    const problems = [];
    let [right, all] = [0, 0];
    for (const [name, note] of Object.entries(JSON.parse(readFileSync(truth, 'utf8')))) {
      const file = path.join(folder, name);
      if (!existsSync(file)) {
        absent.push(name);
        continue;
      }
      all++;
      const problem = await checkFile(file, name, files);
      if (problem === undefined) right++;
      else problems.push(`${name}: ${problem} (${note})`);
    }
    rows.push({
      label: `tcpmon: damaged and unusual files as their notes say, ${shortPath(folder)}`,
      measured: formatShare(right, all),
      bound: '100 %',
      met: right === all,
      notes: [...problems, ...(absent.length > 0 ? [`absent: ${absent.join(', ')}`] : [])],
    });
  }
  return rows;
}

/** Runs the check that is registered for a file name. Returns the problem, or undefined if it passes. */
function checkFile(file, name, files) {
  const [folder = ''] = name.split('/');
  const base = path.basename(name);
  if (folder.startsWith('not-')) return checkNotRecognised(file);
  const check = textChecks[base] ?? rawChecks[base];
  return check ? check(file, files) : Promise.resolve('nobody has written down what this demands');
}

async function checkNotRecognised(file) {
  const log = await openFile(file);
  return isLog(log) ? `taken for a ${log.recognition.format.title}` : undefined;
}
