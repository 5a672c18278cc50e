import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { HOSTILE_LINES } from '../support/hostileText.mjs';
import { copySamples } from '../support/workspaceCopy.mjs';
import { eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Shows links, HTML, icons and commands in logs as plain text';

export default async (open) => {
  const runFolder = createRunFolder();
  try {
    await showsPlainText(open, copySamples(runFolder));
  } finally {
    removeRunFolder(runFolder);
  }
};

async function showsPlainText(open, folder) {
  addHostileText(folder);
  const timeout = event('first.readTimedOut');
  const workbench = await open({ folder, openFile: inIncident(timeout.file), line: timeout.line });
  const { page } = workbench;
  const requests = [];
  page.on('request', (request) => request.url().includes('evil.example') && requests.push(request.url()));
  const assertNothingInjected = async (where) => {
    assert.deepEqual(await page.evaluate(injectedElements), [], where);
    await workbench.screenshot(`hostile-${where}`);
  };

  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.hoverText(timeout.line, '14:17:48', /UTC/);
  await assertNothingInjected('hover');
  await workbench.press('Escape');

  await workbench.press('Control+Alt+k');
  await eventually(
    () => workbench.pickItems(),
    (items) => items.some(({ label, description, detail }) => /evil|\$\(/.test(label + description + detail)),
    'hostile text in the list',
  );
  await assertNothingInjected('pick');
  await workbench.press('Enter');
  await workbench.showCorrelatedLogs();
  await workbench.tree('Correlated Logs');
  await assertNothingInjected('correlated');
  await workbench.tree('Incidents');
  await assertNothingInjected('incidents');

  await workbench.clickTreeRow('Incidents', 'Summary');
  await workbench.webview().getByRole('heading', { name: 'Summary' }).waitFor();
  assert.deepEqual(
    await workbench
      .webview()
      .locator('main')
      .locator('img, script, iframe, a:not([href^="command:logLens."])')
      .all(),
    [],
    'page',
  );
  await workbench.runCommand('View: Close Editor');

  await workbench.runCommand('Show Timeline');
  const timeline = workbench.webview();
  await eventually(
    () => timeline.locator('#announcement').innerText(),
    (text) => /incident/.test(text),
    'the timeline',
  );
  await timeline.locator('#stage').focus();
  await page.keyboard.press('n');
  assert.deepEqual(await timeline.locator('body').evaluate(injectedElements), [], 'timeline');
  assert.deepEqual(requests, [], 'no request goes to another host');
}

/** Appends hostile text to each warning and error in the sample's server logs. */
function addHostileText(folder) {
  const texts = HOSTILE_LINES.filter((text) => text.includes('evil') || text.includes('$('));
  let next = 0;
  for (const server of fs.readdirSync(path.join(folder, 'incident'))) {
    const log = path.join(folder, 'incident', server, 'zookeeper.log');
    if (!fs.existsSync(log)) continue;
    const lines = fs.readFileSync(log, 'utf8').split('\n');
    const changed = lines.map((line) =>
      / (?:WARN|ERROR) /.test(line) ? `${line} ${texts[next++ % texts.length]}` : line,
    );
    fs.writeFileSync(log, changed.join('\n'));
  }
}

/** Runs in the page: finds elements that only hostile text can have created. */
function injectedElements() {
  const linksAndImages = [
    'a[href*="evil"]',
    '[data-href*="evil"]',
    '[data-href*="workbench.action"]',
    'img[src*="evil"]',
    'img[src="x"]',
  ];
  const icons = ['bug', 'alert'].map(
    (icon) => `:is(.monaco-list, .monaco-hover, .notifications-toasts) .codicon-${icon}`,
  );
  return [...document.querySelectorAll([...linksAndImages, ...icons].join())].map(
    (element) => element.outerHTML,
  );
}
