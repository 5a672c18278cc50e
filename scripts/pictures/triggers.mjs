import path from 'node:path';
import { eventually } from '../../test/journeys/eventually.mjs';
import { openWorkbench } from '../../test/journeys/workbench.mjs';

const SAMPLE = 'samples/recorded/firewall';
const TRIGGER = 'iptables -P INPUT DROP';

/** Takes the pictures of Unusual and All Logs, on the sample with a trigger. */
export async function captureTriggers(targetFolder, editor) {
  const workbench = await openWorkbench({ ...editor, folder: SAMPLE });
  const { page } = workbench;
  const save = async (name) => {
    await page.mouse.move(300, 10);
    await page.waitForTimeout(4_000);
    await page.screenshot({ path: path.join(targetFolder, `${name}.png`), animations: 'disabled' });
  };
  try {
    await page.setViewportSize({ width: 1366, height: 440 });
    await workbench.runCommand('Show Incidents');
    await eventually(workbench.incidentCounts, (text) => text.includes('1 incident'), 'the incident');
    await workbench.runCommand('Show Unusual');
    const trigger = workbench.webview().getByRole('link', { name: TRIGGER });
    await trigger.waitFor();
    await save('unusual');

    await trigger.click();
    await eventually(workbench.activeTab, (tab) => tab?.name === 'All Logs', 'All Logs');
    await save('all-logs');
  } finally {
    await workbench.close();
  }
}
