import assert from 'node:assert/strict';
import { assertEventually, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Reads logs in Restricted Mode';

export default async (open) => {
  const timeout = event('first.readTimedOut');
  const workbench = await open({
    openFile: inIncident(timeout.file),
    line: timeout.line,
    settings: {
      'security.workspace.trust.enabled': true,
      'security.workspace.trust.startupPrompt': 'never',
    },
  });
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await eventually(workbench.statusBarText, (text) => /Restricted Mode/.test(text), 'Restricted Mode');
  const hover = await workbench.hoverText(timeout.line, '14:17:48', /UTC/);
  assert.match(hover, /2023-10-25 14:17:48\.213 \+08:00/);
  await workbench.press('Escape');
  await workbench.press('Control+Alt+k');
  await assertEventually(async () => {
    assert.ok((await workbench.pickItems()).length > 5);
  });
  await workbench.screenshot('restricted');
  await workbench.press('Escape');
  await workbench.runCommand('Collect Logs…');
  await workbench.page.locator('.notification-toast', { hasText: 'needs a trusted window' }).waitFor();
};
