import fs from 'node:fs';
import path from 'node:path';
import { runProgram } from '../../scripts/editor/programs.mjs';
import { projectRoot } from '../../scripts/editor/releases.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { copyProject } from '../support/projectCopy.mjs';

let packaging;

/** @returns {Promise<string>} the path of the .vsix, which is built once and deleted when the process exits */
export const packagedExtension = () => (packaging ??= packageCopy());

/** Runs `npm run package` in a copy of the project, which is deleted before the package is used. */
async function packageCopy() {
  const vsix = path.join(createRunFolder(), 'log-lens.vsix');
  const copy = createRunFolder();
  try {
    copyProject(projectRoot, copy);
    await runProgram('npm', ['run', 'package'], { cwd: copy });
    const built = fs.readdirSync(copy).find((file) => file.endsWith('.vsix'));
    fs.copyFileSync(path.join(copy, built), vsix);
    return vsix;
  } finally {
    removeRunFolder(copy);
  }
}
