// The paths and arguments that start desktop VS Code. The platform is a parameter, so that any system can test all.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

/** Quotes an argument for cmd.exe. A final backslash, as in `D:\`, would escape the closing quote. */
const quoteForCmd = (text) => `"${text}${text.endsWith('\\') ? '\\' : ''}"`;

/**
 * Returns the options of `runTests` that hold paths. On Windows, it passes them to a shell without quoting them.
 * @param {{ workspace: string, extension: string, tests: string, profile: string }} paths
 * @param {NodeJS.Platform} platform
 */
export function testArguments({ workspace, extension, tests, profile }, platform) {
  const windows = platform === 'win32';
  const quote = windows ? quoteForCmd : (text) => text;
  return {
    extensionDevelopmentPath: quote(extension),
    extensionTestsPath: quote(tests),
    launchArgs: [
      `--folder-uri=${quote(pathToFileURL(workspace, { windows }).href)}`,
      `--user-data-dir=${quote(profile)}`,
      `--extensions-dir=${quote((windows ? path.win32 : path.posix).join(profile, 'extensions'))}`,
    ],
  };
}

/**
 * Returns what `spawn` needs to start a program. Only a shell can start a batch file, such as `code.cmd`.
 * @param {string} file
 * @param {string[]} args
 */
export function spawnArguments(file, args) {
  return /\.cmd$/i.test(file)
    ? { command: [file, ...args].map(quoteForCmd).join(' '), args: [], shell: true }
    : { command: file, args, shell: false };
}

/**
 * Lists the names and paths of an installed VS Code's command. On macOS, it is not on the PATH by default.
 * @param {NodeJS.Platform} platform
 * @param {string} home
 */
export function editorCommands(platform, home) {
  const folders = platform === 'darwin' ? ['/Applications', `${home}/Applications`] : [];
  return [
    'code',
    'codium',
    ...folders.map((folder) => `${folder}/Visual Studio Code.app/Contents/Resources/app/bin/code`),
    ...folders.map((folder) => `${folder}/VSCodium.app/Contents/Resources/app/bin/codium`),
  ];
}

/**
 * Returns the profile in which `npm start` opens some folders. Each selection has its own, because a profile has
 * only one window for an extension in development, which a second start would reload with its old folder. On
 * macOS, a profile holds a socket whose path may have 103 bytes, so it cannot be in the checkout.
 * @param {NodeJS.Platform} platform
 * @param {{ home: string, cacheFolder: string, folders: string[] }} paths
 */
export function startProfile(platform, { home, cacheFolder, folders }) {
  const name = createHash('sha256').update(JSON.stringify(folders)).digest('hex').slice(0, 8);
  return platform === 'darwin'
    ? `${home}/Library/Caches/log-lens-editor/${name}`
    : path.join(cacheFolder, 'start-profile-desktop', name);
}

/**
 * Returns the folder for temporary profiles. That of a macOS user takes over half of a socket's path.
 * @param {NodeJS.Platform} platform
 * @param {string} usual the system's temporary folder
 */
export const shortTemporaryFolder = (platform, usual) => (platform === 'darwin' ? '/private/tmp' : usual);

/**
 * Corrects the path that `@vscode/test-electron` 2 gives for a download. VS Code 1.110 renamed its macOS executable.
 * @param {string} file
 */
export const downloadedExecutable = (file) =>
  fs.existsSync(file) ? file : file.replace(/Electron$/, 'Code');
