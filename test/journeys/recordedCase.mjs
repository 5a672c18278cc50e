import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { listCases } from '../../scripts/cases/caseFiles.ts';

/**
 * Writes the logs of a case into a new folder, with each host's archive unpacked.
 * @param {string} name `SET/CASE`
 * @param {string} parent
 * @returns {Promise<string>} that folder
 */
export async function unpackCase(name, parent) {
  const folder = path.join(parent, path.basename(name));
  await listCases([name])[0].writeTo(folder);
  for (const archive of fs.readdirSync(folder).filter((file) => file.endsWith('.tar.gz'))) {
    execFileSync('tar', ['-xzf', archive], { cwd: folder });
    fs.rmSync(path.join(folder, archive));
  }
  return folder;
}
