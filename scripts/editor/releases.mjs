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
 * @property {string} desktop the version to download where the server does not run
 */

/**
 * The newest VS Code that code-server bundles, and the oldest that the extension supports. For the latter,
 * code-server has no release from 1.123 to 1.132, so only the desktop runs the floor itself.
 * @type {Record<'oldest' | 'latest', Release>}
 */
export const releases = {
  oldest: { vscode: '1.133.0', codeServer: '4.133.0', desktop: '1.123.0' },
  latest: { vscode: '1.151.0', codeServer: '4.151.0', desktop: '1.151.0' },
};

/** Whether the VS Code server runs on this platform without a compiler. Otherwise desktop VS Code is used. */
export function isServerSupported() {
  return process.platform === 'linux' && process.arch === 'x64';
}
