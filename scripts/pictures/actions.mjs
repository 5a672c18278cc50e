import path from 'node:path';
import { eventually } from '../../test/journeys/eventually.mjs';
import { openWorkbench } from '../../test/journeys/workbench.mjs';

const SAMPLE = 'samples/recorded/incident';
const LEADER_LOG = 'zk-5/zookeeper.log';
const FOLLOWER_LOG = 'zk-4/zookeeper.log';
const SESSION = '0x400021d7c6d0000';
/** Line numbers in the leader's log. */
const EXPIRY_LINE = 284;
const TIMEOUT_LINE = 286;

/**
 * Takes screenshots of the main actions on the sample incident, in a window of 1366 × 768.
 * @param {string} targetFolder where to save them
 * @param {{ settings: object, extension?: string }} editor
 */
export async function captureActions(targetFolder, editor) {
  const workbench = await openWorkbench({ ...editor, folder: SAMPLE, openFile: LEADER_LOG });
  const { page } = workbench;
  const save = async (name) => {
    await page.waitForTimeout(1_500);
    await page.screenshot({ path: path.join(targetFolder, `${name}.png`), animations: 'disabled' });
  };
  try {
    await page.setViewportSize({ width: 1366, height: 768 });
    await eventually(workbench.incidentCounts, (text) => text.includes('2 incidents'), 'the incidents');
    await workbench.runCommand('Focus on Incidents View');
    await workbench.clickTreeRow('Incidents', 'Full GC');
    await workbench.webview().getByRole('heading', { name: 'Evidence' }).waitFor();
    await page.mouse.move(24, 500);
    await save('incidents');

    await workbench.runCommand('View: Close All Editors');
    await workbench.openFile(LEADER_LOG, TIMEOUT_LINE);
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await eventually(() => workbench.isReadable(SESSION, 0), Boolean, 'the whole session id');
    await workbench.hoverText(EXPIRY_LINE, SESSION, /Full GC/);
    await save('hover');

    await workbench.runCommand('View: Close All Editors');
    await workbench.openFile(LEADER_LOG, TIMEOUT_LINE);
    await workbench.waitForLanguageMode('ZooKeeper Log');
    await eventually(() => workbench.isReadable(SESSION, 0), Boolean, 'the compact view');
    await workbench.press('Control+Alt+k');
    await workbench.pickItems();
    // Moves the mouse off the quick pick, whose tooltip would cover the first rows.
    await page.mouse.move(24, 500);
    await eventually(() => workbench.isReadable('Exception when following', 1), Boolean, 'the preview');
    await save('correlate');
    await workbench.press('Escape');
    await eventually(workbench.editorGroups, (groups) => groups.length === 1, 'the preview to close');

    await workbench.runCommand('View: Toggle Primary Side Bar Visibility');
    await workbench.runCommand('View: New Editor Group to the Right');
    await workbench.openFile(FOLLOWER_LOG);
    await workbench.runCommand('View: Focus First Editor Group');
    await page.mouse.move(24, 500);
    await workbench.press('Control+Alt+k');
    await eventually(() => workbench.isReadable('Exception when following', 1), Boolean, 'the other log');
    await workbench.press('Enter');
    await save('lined-up');
  } finally {
    await workbench.close();
  }
}
