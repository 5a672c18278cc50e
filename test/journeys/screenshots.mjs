import path from 'node:path';
import { PAINTED } from '../../scripts/editor/chromium.mjs';
import { artefacts } from '../runner/testFiles.mjs';
import { waitUntilStill } from './waitUntilStill.mjs';

/** Taking a screenshot lets the window draw about this many frames. */
const FRAMES_OF_SCREENSHOT = 3;

/**
 * Saves a screenshot in test/artefacts/.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 * @returns {Promise<string>} the image's path
 */
export async function saveScreenshot(page, name) {
  const file = path.join(artefacts, `${name}.png`);
  await page.screenshot({ path: file, animations: 'disabled', style: PAINTED });
  return file;
}

/**
 * Saves a screenshot if `--screenshots` asks for them. The window draws either way, so both runs behave alike.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 */
export async function screenshotOnRequest(page, name) {
  if (process.env.LOG_LENS_SCREENSHOTS) await saveScreenshot(page, name);
  else await waitUntilStill(page, FRAMES_OF_SCREENSHOT);
}
