import { spawn } from 'node:child_process';
import os from 'node:os';
import path from 'node:path';
import { downloadAndUnzipVSCode } from '@vscode/test-electron';
import { downloadedExecutable, editorCommands, spawnArguments, startProfile } from './desktopLaunch.mjs';
import { SetupError, findOnPath } from './programs.mjs';
import { cacheFolder, projectRoot, releases, isServerSupported, startView } from './releases.mjs';

/**
 * Opens a window of desktop VS Code with the extension loaded from this project.
 * @param {string[]} folders
 * @returns {Promise<number>} the exit code of the editor's command
 */
export async function openDesktop(folders) {
  const profile = startProfile(process.platform, { home: os.homedir(), cacheFolder, folders });
  const editor = await chooseEditor(profile);
  const extensions = [projectRoot, startView].map((folder) => `--extensionDevelopmentPath=${folder}`);
  const { command, args, shell } = spawnArguments(editor.file, [
    ...editor.args,
    `--user-data-dir=${profile}`,
    '--new-window',
    ...extensions,
    ...folders,
  ]);
  const child = spawn(command, args, { stdio: 'inherit', shell });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code) => resolve(code ?? 1));
  });
}

/**
 * Downloads desktop VS Code, once.
 * @param {string} version
 * @returns {Promise<string>} its executable
 */
export async function downloadDesktop(version) {
  try {
    return downloadedExecutable(await downloadAndUnzipVSCode({ version, cachePath: cacheFolder }));
  } catch (error) {
    throw new SetupError(`VS Code ${version} could not be downloaded (${error.message}).`);
  }
}

/** An installed VS Code keeps the user's extensions, and a downloaded one has none. @param {string} profile */
async function chooseEditor(profile) {
  const installed = editorCommands(process.platform, os.homedir()).map(findOnPath).find(Boolean);
  if (installed) return { file: installed, args: [] };
  if (isServerSupported()) {
    throw new SetupError(
      'Neither code nor codium is on PATH: install VS Code, or leave out --editor to use the embedded one.',
    );
  }
  console.log('Neither code nor codium is on PATH. Using a downloaded VS Code instead.');
  return {
    file: await downloadDesktop(releases.latest.desktop),
    args: [`--extensions-dir=${path.join(profile, 'extensions')}`],
  };
}
