import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const projectRoot = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');

/** Everything that is downloaded or kept between runs. Git ignores it. */
export const cacheFolder = path.join(projectRoot, '.vscode-test');

/** The extension that arranges the window of `npm start`. */
export const startView = path.join(projectRoot, 'scripts/editor/startView');

/** The logs that are opened by default. Tests work on a copy of them. */
export const samplesFolder = path.join(projectRoot, 'samples');

/**
 * @typedef {object} Release
 * @property {string} vscode the version that `vscode.version` reports
 * @property {string} codeServer the npm version of `code-server` that bundles that VS Code
 */

/**
 * The oldest VS Code that the extension supports, and the newest that code-server bundles.
 * @type {Record<'1.100' | 'latest', Release>}
 */
export const releases = {
  '1.100': { vscode: '1.100.3', codeServer: '4.100.3' },
  latest: { vscode: '1.151.0', codeServer: '4.151.0' },
};

/** Whether the VS Code server runs on this platform without a compiler. Otherwise desktop VS Code is used. */
export function isServerSupported() {
  return process.platform === 'linux' && process.arch === 'x64';
}
