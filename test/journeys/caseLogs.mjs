import fs from 'node:fs';
import { listCases } from '../../scripts/cases/caseFiles.ts';
import { createLogFolder } from '../support/workspaceCopy.mjs';

/**
 * Writes the logs of a case into a new folder, which is removed after `use`.
 * @param {string} name as `SET/CASE`
 * @param {(folder: string) => Promise<void>} use
 */
export async function withCaseLogs(name, use) {
  const folder = createLogFolder();
  try {
    await listCases([name])[0].writeTo(folder);
    await use(folder);
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
}
