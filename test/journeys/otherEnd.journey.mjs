import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, eventually } from './eventually.mjs';
import { readPanes, waitForPanes } from './panes.mjs';
import { unpackCase } from './recordedCase.mjs';
import {
  closePick,
  correlate,
  focusPane,
  openInColumn,
  openInstalled,
  waitForCursorsOnMarks,
  waitForLabels,
  waitUntilReadable,
} from './sideBySide.mjs';

export const name =
  "Correlate goes to the leader's line about a follower, also in a copy and in a log of 60 MB";

const logOf = (host) => `hci-${host}/var/log/zookeeper/zookeeper.log`;
const LEADER = logOf('33-23');
const SERVER_3 = logOf('31-56');
const SERVER_5 = logOf('31-57');
const SERVER_11 = logOf('33-21');
const CUT_OFF = /Servers 3 and 5 were cut off/;

export default async (open) => {
  const parent = createLogFolder();
  try {
    const uplink = await unpackCase('five-hosts/rack-uplink', parent);
    await checkTwoFollowers(await openInstalled(open, uplink, SERVER_3, 122));
    const twoReasons = await unpackCase('five-hosts/two-reasons', parent);
    await checkOneLog(await openInstalled(open, twoReasons, SERVER_11, 220));
    const copies = collectTwice(uplink, path.join(parent, 'copies'));
    await checkCopies(await openInstalled(open, copies, `second/${SERVER_3}`, 122));
    const addedLines = padLeaderLog(uplink);
    await checkLargeLog(await openInstalled(open, uplink, SERVER_3, 122), addedLines);
  } finally {
    fs.rmSync(parent, { recursive: true });
  }
};

const trafficRows = async ({ pickItems }) =>
  (await pickItems()).flatMap(({ label }) => /server \d+ → server \d+/.exec(label)?.[0] ?? []).sort();

/** The leader logged the same error about both followers, 1 ms apart. */
async function checkTwoFollowers(workbench) {
  await openInColumn(workbench, SERVER_5);
  await openInColumn(workbench, LEADER);
  await correlate(workbench, CUT_OFF);
  await waitForLabels(workbench, [
    /starting line$/,
    /^server 5 · 0 ms$/,
    /^server 12 · about server 3 · \+2 ms$/,
  ]);
  assert.deepEqual(await trafficRows(workbench), ['server 12 → server 3', 'server 3 → server 12']);
  await workbench.screenshot('other-end-pick');
  await closePick(workbench, 'Enter');
  assert.deepEqual(await waitForCursorsOnMarks(workbench), [122, 121, 237]);
  await workbench.screenshot('other-end-server-3');
  await workbench.press('Control+Alt+BracketRight');
  await waitForPanes(workbench, 'isActive', [false, false, true]);

  // The starting line comes back into view.
  await focusPane(workbench, 1);
  await workbench.page.mouse.move(680, 500);
  await eventually(
    async () => {
      await workbench.page.mouse.wheel(0, -600);
      return readPanes(workbench);
    },
    (panes) => panes[1].lines[0] === 1,
    'the start of the log',
  );
  await correlate(workbench, CUT_OFF);
  await waitForLabels(workbench, [
    /^server 3 · 0 ms$/,
    /starting line$/,
    /^server 12 · about server 5 · \+1 ms$/,
  ]);
  assert.deepEqual(await trafficRows(workbench), ['server 12 → server 5', 'server 5 → server 12']);
  await closePick(workbench, 'Enter');
  assert.deepEqual(await waitForCursorsOnMarks(workbench), [122, 121, 224]);
  await workbench.screenshot('other-end-server-5');
}

async function checkOneLog(workbench) {
  await correlate(workbench, /Server 11 was cut off/);
  await waitUntilReadable(workbench, '13:22:45,755', 1);
  const rows = await workbench.pickItems();
  assert.match(rows.find(({ separator }) => separator === 'other end')?.label ?? '', /server 12/);
  assert.ok(!rows.some(({ label }) => label.includes('−1 min')), 'no row of the earlier incident');
  await workbench.screenshot('other-end-one-log-pick');
  await closePick(workbench, 'Enter');
  await waitForPanes(workbench, 'isActive', [false, true]);
  assert.deepEqual(await waitForCursorsOnMarks(workbench), [220, 162]);
  await waitForLabels(workbench, [/starting line$/, /^server 12 · about server 11 · −480 ms$/]);
  await workbench.screenshot('other-end-one-log');
}

/** Writes two whole collections, and an earlier one of the leader's log. */
function collectTwice(collection, folder) {
  for (const copy of ['first', 'second']) fs.cpSync(collection, path.join(folder, copy), { recursive: true });
  const lines = fs.readFileSync(path.join(collection, LEADER), 'utf8').split('\n');
  fs.mkdirSync(path.dirname(path.join(folder, 'earlier', LEADER)), { recursive: true });
  fs.writeFileSync(path.join(folder, 'earlier', LEADER), `${lines.slice(0, 218).join('\n')}\n`);
  return folder;
}

async function checkCopies(workbench) {
  await openInColumn(workbench, `second/${LEADER}`);
  await openInColumn(workbench, `earlier/${LEADER}`);
  await correlate(workbench, CUT_OFF);
  await waitForLabels(workbench, [/starting line$/, /^server 12 · about server 3 · \+2 ms$/, /^$/]);
  await closePick(workbench, 'Enter');
  await waitForPanes(workbench, 'cursor', [122, 237, 1]);
  await assertEventually(async () =>
    assert.match((await workbench.textsBeforeLines(2)).join(), /Not lined up: ends 44\.\d s earlier/),
  );
  await workbench.screenshot('other-end-copies');
}

/** Repeats a health check of the leader until its log has 60 MB, and returns the number of added lines. */
function padLeaderLog(collection) {
  const file = path.join(collection, LEADER);
  const lines = fs.readFileSync(file, 'utf8').split('\n');
  const index = lines.findIndex((line) => line.includes('Processing srvr command'));
  const count = Math.ceil((60 << 20) / lines[index].length);
  fs.writeFileSync(file, lines.toSpliced(index, 0, `${lines[index]}\n`.repeat(count).trimEnd()).join('\n'));
  return count;
}

async function checkLargeLog(workbench, addedLines) {
  await focusPane(workbench, 1);
  await workbench.chooseFile(path.join(workbench.folder, LEADER));
  await waitForPanes(workbench, 'marks', [[], []]);
  await workbench.page.locator('.notification-toast', { hasText: /too large for highlighting/ }).waitFor();
  await focusPane(workbench, 0);
  await correlate(workbench, CUT_OFF);
  await waitForLabels(workbench, [/starting line$/, /^server 12 · about server 3 · \+2 ms$/]);
  await closePick(workbench, 'Enter');
  await waitForCursorsOnMarks(workbench);
  await workbench.press('Control+Alt+BracketRight');
  await eventually(
    workbench.statusBarText,
    (text) => text.includes(`Line ${(237 + addedLines).toLocaleString('en')} of zookeeper.log`),
    'the error about server 3',
  );
  await workbench.screenshot('other-end-large-log');
  await workbench.press('Control+Alt+h');
  await waitForPanes(workbench, 'tab', ['zookeeper.log', 'zookeeper.log']);
  await waitForPanes(workbench, 'isActive', [true, false]);
}
