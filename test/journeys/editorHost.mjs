import fs from 'node:fs';
import path from 'node:path';
import { openPage } from '../../scripts/editor/chromium.mjs';
import { ensureVsCodeServer } from '../../scripts/editor/installServer.mjs';
import { projectRoot } from '../../scripts/editor/releases.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { startServer } from '../../scripts/editor/server.mjs';
import { editorSettings } from '../../scripts/editor/settings.mjs';
import { eventually } from './eventually.mjs';

const SHUTDOWN_LIMIT_MS = 15_000;

/** @typedef {Awaited<ReturnType<typeof startEditorHost>>} EditorHost */

/**
 * Starts a VS Code server with the extension, and a headless browser. Together they show one window at a time.
 * @param {object} [options]
 * @param {string} [options.extension] the folder or .vsix of the extension; defaults to the project
 * @param {Record<string, string | undefined>} [options.env] changes to the server's environment
 * @param {boolean} [options.paints] whether windows are painted all the time, and not only by `saveScreenshot`
 */
export async function startEditorHost({ extension = projectRoot, env, paints = false } = {}) {
  const runFolder = createRunFolder();
  const dataFolder = path.join(runFolder, 'data');
  const inUserData = (name) => path.join(dataFolder, 'data/User', name);
  const isWorkingCopy = extension === projectRoot;
  let server;
  let context;
  const stop = async () => {
    await context?.browser().close();
    await server?.stop();
    removeRunFolder(runFolder);
  };
  try {
    const installed = await ensureVsCodeServer();
    server = await startServer({
      server: installed,
      runFolder,
      dataFolder,
      extensions: [extension],
      // The installed package runs beside all built-in extensions, as it does for users.
      isLean: isWorkingCopy,
      env: {
        // Each of its processes would parse the certificates, and none needs them.
        NODE_EXTRA_CA_CERTS: undefined,
        // The windows share compiled code. The installed package keeps its own, as it does for users.
        NODE_COMPILE_CACHE: isWorkingCopy ? path.join(runFolder, 'compiled') : undefined,
        ...env,
      },
    });
    const firstPage = await openPage(runFolder, { paints });
    context = firstPage.context();
    // All pages of the server share a process. While this one is open, that keeps VS Code's compiled code.
    await firstPage.goto(new URL('/version', server.urlFor({})).href);
  } catch (error) {
    await stop();
    throw error;
  }
  const countInLog = (text) => server.output().split(text).length - 1;

  return {
    server,
    runFolder,
    stop,

    /**
     * Opens an empty page for the next window.
     * @param {object} [settings] user settings that override the defaults
     */
    newPage(settings) {
      fs.writeFileSync(inUserData('settings.json'), JSON.stringify({ ...editorSettings, ...settings }));
      return context.newPage();
    },

    /** Closes a window, and deletes VS Code's and the extension's state. Only compiled code stays cached. */
    async reset(page) {
      const { origin } = new URL(page.url());
      // Unlike closing the page, navigating away lets VS Code shut down its extension host.
      await page.goto('about:blank');
      await eventually(
        () => countInLog('Launched Extension Host Process') - countInLog('Extension Host Process exited'),
        (running) => running === 0,
        'the extension host to exit',
        SHUTDOWN_LIMIT_MS,
      );
      const devTools = await context.newCDPSession(page);
      await devTools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb,local_storage' });
      await page.close();
      for (const name of ['globalStorage', 'workspaceStorage'])
        fs.rmSync(inUserData(name), { recursive: true, force: true });
    },
  };
}
