import fs from 'node:fs';
import path from 'node:path';
import { copySamples } from '../support/workspaceCopy.mjs';
import { editorArea } from './editorArea.mjs';
import { startEditorHost } from './editorHost.mjs';
import { eventually, waitLimitMs } from './eventually.mjs';
import { quickInput } from './quickInput.mjs';
import { saveScreenshot, screenshotOnRequest } from './screenshots.mjs';
import { waitUntilStill } from './waitUntilStill.mjs';
import { workbenchParts } from './workbenchParts.mjs';

/** @typedef {Awaited<ReturnType<typeof openWindow>>} Workbench */

/** Opens a window with its own server and browser. Takes the options of `startEditorHost` and `openWindow`. */
export async function openWorkbench({ extension, ...options } = {}) {
  const host = await startEditorHost({ extension, paints: true });
  try {
    return { ...(await openWindow(host, options)), close: host.stop };
  } catch (error) {
    await host.stop();
    throw error;
  }
}

/**
 * Opens a VS Code window, and returns functions that operate it and read what it shows.
 * @param {import('./editorHost.mjs').EditorHost} host
 * @param {object} [options]
 * @param {string} [options.folder] defaults to a copy of samples/
 * @param {boolean} [options.hasWorkspace] false for an empty window; `folder` then only resolves file names
 * @param {string} [options.openFile] a file to open, absolute or relative to the folder
 * @param {number} [options.line] the line of the cursor in that file
 * @param {object} [options.settings] user settings that override the defaults
 * @param {string} [options.language] such as `zh-cn`; applies to extensions only, since no language pack is installed
 */
export async function openWindow(
  host,
  { folder, hasWorkspace = true, openFile, line, settings, language } = {},
) {
  const { server, runFolder } = host;
  const workspaceFolder = folder
    ? path.resolve(folder)
    : copySamples(fs.mkdtempSync(path.join(runFolder, 'w')));
  const inFolder = (name) => path.resolve(workspaceFolder, name);
  const page = await host.newPage(settings);
  try {
    page.setDefaultTimeout(waitLimitMs);
    if (language)
      await page.addInitScript((name) => {
        globalThis._VSCODE_NLS_LANGUAGE = name;
      }, language);
    const payload = openFile ? filePayload(server, inFolder(openFile), line) : [];
    await page.goto(server.urlFor({ ...(hasWorkspace && { folder: workspaceFolder }), payload }));
    await page.locator('.statusbar-item').nth(3).waitFor();

    const input = quickInput(page);
    const area = editorArea(page, input);
    const waitForTab = (file) =>
      eventually(area.activeTab, (tab) => tab?.path === file, `the tab of ${file}`).then(() =>
        waitUntilRendered(page),
      );
    if (openFile) await waitForTab(inFolder(openFile));

    return {
      ...input,
      ...area,
      ...workbenchParts(page, input),
      /** The Playwright page, for actions that have no function here. */
      page,
      folder: workspaceFolder,

      /**
       * @param {string} file absolute, or relative to the folder
       * @param {number} [lineNumber] where to put the cursor
       */
      async openFile(file, lineNumber) {
        await input.chooseFile(inFolder(file));
        await waitForTab(inFolder(file));
        if (lineNumber !== undefined) await input.goToLine(lineNumber);
      },

      /** Reloads the window, which restarts the extension. */
      async reload() {
        const loaded = page.waitForEvent('load');
        await input.runCommand('Reload Window');
        await loaded;
      },

      waitUntilStill: () => waitUntilStill(page),

      /** @param {string} key in Playwright's notation, such as Control+Shift+P */
      press: (key) => page.keyboard.press(key),

      /** @param {string} name of the image that `--screenshots` saves */
      screenshot: (name) => screenshotOnRequest(page, name),
    };
  } catch (error) {
    await saveScreenshot(page, 'workbench-did-not-open').catch(() => {});
    throw error;
  }
}

function filePayload(server, file, line) {
  const openFile = ['openFile', server.uriFor(file) + (line === undefined ? '' : `:${line}:1`)];
  return line === undefined ? [openFile] : [openFile, ['gotoLineMode', 'true']];
}

/** Waits until the editor shows its first line, and the status bar its cursor. */
async function waitUntilRendered(page) {
  await page.locator('.editor-group-container.active .monaco-editor .view-line').first().waitFor();
  await page.locator('#status\\.editor\\.selection').waitFor();
}
