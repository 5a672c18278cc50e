import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { unknownCauseLogs } from '../support/unknownCause.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'The timeline and a page follow a changed clock, and survive a reload';

/** By its name alone, this log does not bring the extension back after a reload. */
const NAME = 'node.log';

export default async (open) => {
  const folder = createLogFolder();
  try {
    for (const [file, text] of Object.entries(unknownCauseLogs([130]))) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file.replace('zookeeper.log', NAME)), text);
    }
    // A window that was opened on a file restores no editors.
    const workbench = await open({ folder });
    await workbench.openFile(`zk-3/${NAME}`);
    await eventually(workbench.incidentCounts, (text) => text.startsWith('1 incident'), 'the incident');
    await timelineFollowsClock(workbench);
    await pageKeepsFinding(workbench);
    await survivesReload(workbench);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

/** Returns the text of an element in whichever webview has it, or else an empty text. */
async function textOf({ page }, selector) {
  const texts = await Promise.all(
    page.frames().map((frame) =>
      frame
        .locator(selector)
        .allInnerTexts()
        .catch(() => []),
    ),
  );
  return texts.flat().join();
}

async function timelineFollowsClock(workbench) {
  const span = () => textOf(workbench, '#span');
  const isInUtc = (text) => /^2026-03-02 10:00:00.* UTC$/.test(text);
  await workbench.runCommand('Show Timeline');
  await eventually(span, isInUtc, 'the timeline');
  await workbench.runCommand('View: Move Editor into Next Group');
  await eventually(workbench.visibleEditors, ({ length }) => length === 2, 'the log beside the timeline');
  await workbench.page.locator('.tab', { hasText: NAME }).click();
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.runCommand('Set the Clock of This Log…');
  await eventually(workbench.pickItems, (items) => items.some(({ description }) => description), 'the zones');
  const offers = (title) => (items) => items.length === 1 && items[0].label.includes(title);
  await workbench.fillInput('-90s');
  await eventually(workbench.pickItems, offers('Enter a clock offset'), 'the row for a typed clock offset');
  await workbench.fillInput('-03:30');
  await eventually(workbench.pickItems, offers('Enter a UTC offset'), 'the row for a typed UTC offset');
  await workbench.acceptMatch('Asia/Tokyo');
  // A notification stays while the pointer is on it.
  await workbench.page.locator('.notification-toast', { hasText: 'Undo' }).hover();
  await eventually(span, (text) => text !== '' && !isInUtc(text), 'the timeline in the new time zone');
  await workbench.screenshot('timeline-after-clock');
  await workbench.clickNotificationButton('Undo');
  await eventually(span, isInUtc, 'the timeline as it was');
}

async function pageKeepsFinding(workbench) {
  const isIncident = ({ description }) => description.startsWith('10:02');
  const rows = await eventually(
    () => workbench.tree('Incidents'),
    (all) => all.some(isIncident),
    'the row',
  );
  await workbench.page.locator('.tab', { hasText: NAME }).click();
  await workbench.clickTreeRow('Incidents', rows.find(isIncident).label);
  await waitForIncidentPage(workbench, '10:02:');

  const offsets = { 'zk-1': '+60s', 'zk-2': '+60s', 'zk-3': '+60s' };
  const settings = path.join(workbench.folder, '.vscode/settings.json');
  fs.mkdirSync(path.dirname(settings), { recursive: true });
  fs.writeFileSync(settings, JSON.stringify({ 'logLens.clockOffsets': offsets }));
  await waitForIncidentPage(workbench, '10:01:');
}

const waitForIncidentPage = (workbench, minute) =>
  assertEventually(async () => {
    // The summary has no link to itself.
    assert.match(await textOf(workbench, '#page nav'), /^Summary/);
    assert.match(await textOf(workbench, '#page .story'), new RegExp(minute));
  });

async function survivesReload(workbench) {
  await workbench.reload();
  await waitForIncidentPage(workbench, '10:01:');
  await eventually(
    () => textOf(workbench, '#span'),
    (text) => text.includes('09:59'),
    'the timeline',
  );
  await eventually(workbench.incidentCounts, (text) => text.startsWith('1 incident'), 'our icon');
  await workbench.screenshot('views-after-reload');
  await workbench.runCommand('Show Timeline');
  await eventually(workbench.activeTab, (tab) => tab?.name === 'Timeline', 'the same timeline');
  assert.equal(await workbench.page.locator('.tab', { hasText: 'Timeline' }).count(), 1);
}
