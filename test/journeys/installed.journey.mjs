import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../scripts/editor/releases.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';
import { packagedExtension } from './packagedExtension.mjs';
import { checkStoriesFit } from './storyFit.mjs';

export const name = 'Works when installed from the .vsix, without the project';

/** Far above the real size. It catches `node_modules` or the samples being packed by mistake. */
const sizeLimit = 5_000_000;

/** A theme changes no layout, so each sample is checked in one. */
const sampleThemes = {
  'recorded/incident': 'Default Dark Modern',
  'recorded/firewall': 'Default Light Modern',
  'recorded/client-pause': 'Default Dark Modern',
  generated: 'Default Light Modern',
};

export default async (open) => {
  const folder = createRunFolder();
  try {
    const vsix = await packagedExtension();
    const { size } = fs.statSync(vsix);
    assert.ok(size < sizeLimit, `${size} bytes`);

    const timeout = event('first.readTimedOut');
    const workbench = await open({
      extension: vsix,
      openFile: inIncident(timeout.file),
      line: timeout.line,
    });
    await workbench.waitForLanguageMode('ZooKeeper Log');
    const hover = await workbench.hoverText(timeout.line, '14:17:48', /06:17:48\.213 UTC/);
    assert.match(hover, /06:17:48\.213 UTC/);
    await workbench.press('Escape');
    await workbench.press('Control+Alt+k');
    // The quick pick may open before the incidents are known.
    await workbench.waitForFinding(/Server 8 paused for 12\.9 s \(Full GC\)/);

    const empty = await open({ extension: vsix, folder: fs.mkdtempSync(path.join(folder, 'empty-')) });
    await checkExtensionPage(empty);
    await checkSampleOpens(empty);

    for (const [sample, theme] of Object.entries(sampleThemes)) {
      const logs = path.join(fs.mkdtempSync(path.join(folder, 'sample-')), 'logs');
      fs.cpSync(path.join(projectRoot, 'samples', sample), logs, { recursive: true });
      const settings = { 'editor.minimap.enabled': undefined, 'workbench.colorTheme': theme };
      await checkStoriesFit(
        await open({ extension: vsix, folder: logs, settings }),
        `story-${sample.replace('/', '-')}`,
      );
    }
  } finally {
    removeRunFolder(folder);
  }
};

/** Checks that the extension's page begins with the sample, and that it and the changelog have no dead link. */
async function checkExtensionPage(workbench) {
  const { page } = workbench;
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.locator('.activitybar .codicon-extensions-view-icon').click();
  await page.locator('.extension-list-item', { hasText: 'Log Lens for Apache ZooKeeper' }).first().click();
  const assertTabShows = async (text) => {
    await workbench.webview().getByText(text).first().waitFor();
    assert.equal(
      await workbench.webview().locator('img, a:not([href^="https:"], #scroll-to-top)').count(),
      0,
    );
  };
  await assertTabShows('Log Lens: Open a Sample…');
  assert.doesNotMatch(await workbench.webview().locator('body').innerText(), /npm/);
  await workbench.screenshot('extension-page');
  await page.locator('.extension-editor .navbar .action-label', { hasText: 'Changelog' }).click();
  await assertTabShows('1.9.0');
  await workbench.runCommand('Close All Editors');
}

/** Checks that the empty Incidents view offers the packaged sample, and that the sample opens. */
async function checkSampleOpens(workbench) {
  await workbench.runCommand('Log Lens: Show Incidents');
  const { page } = workbench;
  await page.locator('.welcome-view-content', { hasText: 'No ZooKeeper server log found' }).waitFor();
  await workbench.screenshot('no-logs');
  await page.getByRole('button', { name: 'Open the Sample Incident' }).click();
  await eventually(
    () => workbench.tree('Incidents'),
    (rows) => rows.filter(({ description }) => /^\d\d:/.test(description)).length === 2,
    'both incidents',
  );
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.screenshot('sample-from-package');
}
