import assert from 'node:assert/strict';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';
import { event } from './incident.mjs';
import { readPanes, waitForPanes } from './panes.mjs';

export const name = 'One key lines up every open log, and Escape and Back undo that';

const LEADER = 'zk-9-node-143/zookeeper.log';
const FOLLOWER = 'zk-8-node-141/zookeeper.log';
const GC_LOG = 'zk-8-node-141/gc.log.0.current';
/** Its timestamps are seconds since 1970, and those of the server logs are in +08:00. */
const TCPMON = 'zk-9-node-143/tcpmon-export.txt';
const FOLLOWER_LINE = 'Exception when following the leader';
const FIRST_RETRANSMISSION_LINE = 7404;
const GAP = /Not lined up: starts 24 min 5 s later/;

export default async (open) => {
  const folder = path.join(samplesFolder, 'generated');
  const firstLine = event('first.readTimedOut').line;
  const openLeader = async (options) => {
    const workbench = await open({ folder, openFile: LEADER, line: firstLine, ...options });
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await workbench.waitForLanguageMode('ZooKeeper Log');
    return workbench;
  };

  const workbench = await openLeader();
  await workbench.press('Control+b');
  await checkSideBySide(workbench);
  await checkThreeLogs(workbench);
  await checkAllLogs(workbench);
  await checkTabs(await openLeader({ hasWorkspace: false }), firstLine);
  const stacked = await openLeader({ settings: { 'editor.codeLens': false } });
  await checkStacked(stacked, firstLine);
  await checkThreeStacked(stacked);
  await checkSliceAndClient(
    await openLeader({
      folder: path.join(samplesFolder, 'recorded/incident'),
      openFile: 'zk-5/zookeeper.log',
      line: 286,
      settings: { 'logLens.slice.megabytes': 0.0625 },
    }),
  );
};

const firstLines = async ({ editorGroups }) => (await editorGroups()).map(({ firstLine }) => firstLine);

const waitUntilReadable = ({ isReadable }, text, group) =>
  eventually(() => isReadable(text, group), Boolean, `${text} in view in group ${group}`);

const waitForPlaces = (workbench, places) =>
  assertEventually(async () => assert.deepEqual(await firstLines(workbench), places));

/** Opens a log in a new last column, and returns to the first. */
async function openInNewColumn(workbench, file, language) {
  await workbench.runCommand('View: Focus Last Editor Group');
  await workbench.runCommand('View: New Editor Group to the Right');
  await workbench.openFile(file);
  await workbench.waitForLanguageMode(language);
  await focusLeader(workbench);
}

async function focusLeader(workbench) {
  await workbench.runCommand('View: Focus First Editor Group');
  await waitForActive(workbench, LEADER);
  await workbench.waitUntilStill();
}

const waitForActive = ({ activeTab }, file) =>
  eventually(activeTab, (tab) => tab?.path.endsWith(file), `the focus in ${file}`);

async function correlate(workbench, finding = /Server 8 paused/) {
  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(finding);
}

async function checkSideBySide(workbench) {
  const { page, press } = workbench;
  await openInNewColumn(workbench, FOLLOWER, 'ZooKeeper Log');
  const before = await firstLines(workbench);

  await correlate(workbench);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 1);
  await workbench.screenshot('line-up-side-by-side');
  assert.equal((await firstLines(workbench)).length, 2, 'the selected line of the GC log opens no pane');
  assert.equal((await firstLines(workbench))[0], before[0]);
  await press('Escape');
  await waitForPlaces(workbench, before);

  // A row of a log that is not open gets its preview below, and the lined-up line stays clear of the pick.
  await correlate(workbench);
  await workbench.selectPickItem(/Full GC \(Allocation Failure\)/);
  await waitUntilReadable(workbench, '12.8713889 secs', 2);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 1);
  await workbench.screenshot('line-up-preview-below');
  await workbench.acceptMatch('Exception when following');
  await waitForActive(workbench, FOLLOWER);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 1);
  await assertEventually(async () => assert.equal((await firstLines(workbench)).length, 2));
  await workbench.screenshot('line-up-after-enter');
  await press('Control+Alt+h');
  await waitForActive(workbench, LEADER);
  await waitForPlaces(workbench, before);

  // A click into the other log closes the pick, and leaves that log at the moment.
  await correlate(workbench);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 1);
  const linedUp = await firstLines(workbench);
  await page.mouse.click(1100, 600);
  await waitForActive(workbench, FOLLOWER);
  await assertThroughout(1_000, async () => assert.deepEqual(await firstLines(workbench), linedUp));
  await press('Control+Alt+h');
  await waitForPlaces(workbench, before);
}

async function checkThreeLogs(workbench) {
  await openInNewColumn(workbench, TCPMON, 'tcpmon Export');
  const before = await firstLines(workbench);

  // The export begins after the first incident.
  await correlate(workbench);
  await waitUntilReadable(workbench, '14:17:51,', 1);
  await assertEventually(async () => assert.match((await workbench.textsBeforeLines(2)).join(), GAP));
  assert.equal((await firstLines(workbench))[2], before[2]);
  await workbench.screenshot('line-up-not-covered');
  await workbench.press('Escape');
  await waitForPlaces(workbench, before);
  await assertEventually(async () => assert.doesNotMatch((await workbench.textsBeforeLines(2)).join(), GAP));

  await workbench.goToLine(event('second.readTimedOut').line);
  await workbench.waitUntilStill();
  const atSecond = await firstLines(workbench);
  await correlate(workbench, /packet loss|Packets/);
  await waitUntilReadable(workbench, '14:42:1', 1);
  await assertEventually(async () => {
    const linesAbove = FIRST_RETRANSMISSION_LINE - (await firstLines(workbench))[2];
    assert.ok(linesAbove >= 14 && linesAbove <= 30, `${linesAbove} lines above the retransmission`);
  });
  await workbench.screenshot('line-up-three-logs');
  await workbench.press('Escape');
  await waitForPlaces(workbench, atSecond);
  await workbench.runCommand('View: Focus Last Editor Group');
  await workbench.runCommand('View: Close Editor');
  await focusLeader(workbench);
}

async function checkAllLogs(workbench) {
  await workbench.runCommand('View: Focus Last Editor Group');
  await workbench.runCommand('Show All Logs');
  await eventually(workbench.activeTab, (tab) => tab?.name === 'All Logs', 'All Logs');
  await focusLeader(workbench);
  const before = await firstLines(workbench);
  await correlate(workbench, /packet loss|Packets/);
  await waitUntilReadable(workbench, '14:42:17.263', 1);
  await workbench.screenshot('line-up-all-logs');
  await workbench.press('Escape');
  await waitForPlaces(workbench, before);
}

/** Has no folder, and all logs in tabs of one group. */
async function checkTabs(workbench, leaderLine) {
  const { page } = workbench;
  await workbench.runCommand('View: Keep Editor');
  await workbench.openFile(FOLLOWER);
  await workbench.openFile(GC_LOG);
  const showTab = async (index, file) => {
    await page.locator('.editor-group-container').first().locator('.tab').nth(index).click();
    await waitForActive(workbench, file);
  };
  await showTab(0, LEADER);
  await workbench.goToLine(leaderLine);

  await correlate(workbench);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 1);
  await workbench.press('Escape');
  await eventually(workbench.editorGroups, (groups) => groups.length === 1, 'the preview to close');
  await showTab(1, FOLLOWER);
  await assertThroughout(1_000, async () => assert.deepEqual(await firstLines(workbench), [1]));
  await showTab(0, LEADER);

  await correlate(workbench);
  await workbench.selectPickItem(/Full GC \(Allocation Failure\)/);
  await waitUntilReadable(workbench, '12.8713889 secs', 1);
  await workbench.press('Enter');
  await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
  await workbench.waitUntilStill();
  await waitForActive(workbench, path.basename(GC_LOG));
  await showTab(1, FOLLOWER);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 0);
  await workbench.waitUntilStill();
  await workbench.screenshot('line-up-tab');
  await assertEventually(async () => {
    const [{ marks, cursor }] = await readPanes(workbench);
    assert.deepEqual(marks, [cursor]);
  });

  // It is lined up only once.
  await workbench.goToLine(1);
  await showTab(0, LEADER);
  await showTab(1, FOLLOWER);
  await assertThroughout(1_000, async () => assert.equal((await firstLines(workbench))[0], 1));

  // A hidden tab that is opened at a line stays there.
  await page.keyboard.press('Control+p');
  await workbench.fillInput('gc.log.0.current:20');
  await workbench.pickItems();
  await workbench.press('Enter');
  await waitForActive(workbench, path.basename(GC_LOG));
  await assertThroughout(1_000, async () => assert.ok((await firstLines(workbench))[0] <= 20));
}

/** The starting log is the lower one, and moves up while the pick is open. Without CodeLens, a label is in its line. */
async function checkStacked(workbench, leaderLine) {
  await workbench.runCommand('View: Keep Editor');
  await workbench.runCommand('View: New Editor Group Above');
  await workbench.openFile(FOLLOWER);
  await workbench.runCommand('View: Focus Last Editor Group');
  await waitForActive(workbench, LEADER);
  await workbench.goToLine(leaderLine);

  await correlate(workbench);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 1);
  await workbench.press('Enter');
  await waitForPanes(workbench, 'cursor', [event('first.exception').line, leaderLine]);
  await assertEventually(async () =>
    assert.match((await workbench.textsBeforeLines(0)).join(), /server 8 · about server 9 · \+2\.9 s/),
  );
  await workbench.screenshot('line-up-stacked');
  await workbench.press('Control+Alt+h');
  await waitForPanes(workbench, 'cursor', [1, leaderLine]);
  await waitForPanes(workbench, 'isActive', [false, true]);
}

/** The top pane grows while the pick is open, and tabs of the same name show their servers. */
async function checkThreeStacked(workbench) {
  const heights = () =>
    workbench.page
      .locator('.editor-group-container')
      .evaluateAll((groups) => groups.map(({ offsetHeight }) => offsetHeight));
  await workbench.runCommand('View: New Editor Group Below');
  await workbench.openFile(GC_LOG);
  await workbench.runCommand('View: Reset Editor Group Sizes');
  await workbench.runCommand('View: Focus Previous Editor Group');
  await waitForActive(workbench, LEADER);
  await workbench.waitUntilStill();
  const before = await heights();

  await correlate(workbench);
  await waitUntilReadable(workbench, FOLLOWER_LINE, 0);
  await workbench.screenshot('line-up-three-stacked');
  await workbench.press('Enter');
  await assertEventually(async () => {
    assert.deepEqual(await heights(), before);
    assert.deepEqual((await readPanes(workbench))[0].marks, [event('first.exception').line]);
    const badges = await workbench.page
      .locator('.tab.active .monaco-icon-label')
      .evaluateAll((labels) => labels.map((label) => window.getComputedStyle(label, '::after').content));
    assert.deepEqual(badges.join().match(/#\d/g), ['#8', '#9']);
  });
  await workbench.screenshot('line-up-three-stacked-kept');
}

/** A capture opens as a slice, and its first one ends before the moment. */
async function checkSliceAndClient(workbench) {
  const tabNames = () => workbench.page.locator('.editor-group-container .tab').allInnerTexts();
  await workbench.press('Control+b');
  await workbench.runCommand('View: New Editor Group to the Right');
  await workbench.chooseFile(path.join(workbench.folder, 'zk-4/capture/quorum.pcap'));
  await eventually(workbench.activeTab, (tab) => tab?.name.startsWith('quorum.pcap ('), 'the packets');
  await workbench.runCommand('View: New Editor Group to the Right');
  await workbench.openFile('apps/backup-a.log');
  await workbench.page.mouse.move(1200, 400);
  await eventually(
    () => workbench.page.mouse.wheel(0, 500).then(() => firstLines(workbench)),
    (lines) => lines[2] > 10,
    "the end of the client's log",
  );
  await workbench.runCommand('View: Focus First Editor Group');
  await waitForActive(workbench, 'zk-5/zookeeper.log');
  await workbench.waitUntilStill();
  const before = { tabs: await tabNames(), places: await firstLines(workbench) };

  await correlate(workbench, /Server 4 paused/);
  await assertEventually(async () => assert.match((await workbench.textsBeforeLines(1)).join(), /17:49:4/));
  await waitUntilReadable(workbench, '17:49:4', 2);
  await assertEventually(async () => {
    const [own, capture] = await readPanes(workbench);
    assert.deepEqual([own.label, capture.label], ['server 5 · starting line', 'server 4 · −28 ms']);
  });
  await workbench.screenshot('line-up-slice-and-client');
  await workbench.press('Escape');
  await assertEventually(async () => {
    assert.deepEqual({ tabs: await tabNames(), places: await firstLines(workbench) }, before);
  });
}
