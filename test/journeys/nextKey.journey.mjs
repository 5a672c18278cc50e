import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertEventually, assertThroughout, eventually } from './eventually.mjs';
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

export const name = 'After Correlate, Enter keeps the logs lined up, and each pane says whose log it is';

const logOf = (host) => `hci-${host}/var/log/zookeeper/zookeeper.log`;
const LEADER = logOf('33-23');
/** Its clock is 1.7 s ahead. */
const SERVER_6 = logOf('31-69');
const SERVER_3 = logOf('31-56');
const TIMEOUT_LINE = 224;
const FOLLOWER_LINE = 122;
const CUT_OFF = /Servers 3 and 5 were cut off/;

export default async (open) => {
  const parent = createLogFolder();
  try {
    const openLog = (...place) => openInstalled(open, ...place);
    const workbench = await openLog(await unpackCase('five-hosts/rack-uplink', parent), LEADER, TIMEOUT_LINE);
    await openInColumn(workbench, SERVER_3);
    await openInColumn(workbench, SERVER_6);
    await checkEnter(workbench);
    await checkLines(workbench);
    await checkWordWrap(workbench);
    await checkTcpmon(workbench);
    await checkRotated(await openLog(await unpackCase('five-hosts/rotated-logs', parent), SERVER_3));
  } finally {
    fs.rmSync(parent, { recursive: true });
  }
};

async function checkEnter(workbench) {
  const { press } = workbench;
  const firstLabels = [
    /^server 12 · starting line$/,
    /^server 3 · −1 ms$/,
    /^server 6 · .* · clock 1\.7 s fast$/,
  ];
  await correlate(workbench, CUT_OFF);
  await waitForLabels(workbench, firstLabels);
  await waitUntilReadable(workbench, '13:06:41,963', 1);
  await workbench.screenshot('next-key-pick');
  await closePick(workbench, 'Enter');
  const marked = await waitForCursorsOnMarks(workbench);
  assert.deepEqual(marked.slice(0, 2), [TIMEOUT_LINE, FOLLOWER_LINE]);
  await waitForPanes(workbench, 'isActive', [true, false, false]);
  await waitForLabels(workbench, firstLabels);
  await workbench.screenshot('next-key-enter');

  for (const [key, pane] of [
    ['Right', 1],
    ['Right', 2],
    ['Right', 0],
    ['Left', 2],
  ]) {
    await press(`Control+Alt+Bracket${key}`);
    await waitForPanes(
      workbench,
      'isActive',
      [0, 1, 2].map((index) => index === pane),
    );
  }
  await waitForPanes(workbench, 'cursor', marked);
  await eventually(workbench.statusBarText, (text) => text.includes('1.7 s fast'), 'the clock of server 6');

  // The second question is about the same moment, and Escape brings the first answer back.
  await focusPane(workbench, 1);
  assert.match(await correlate(workbench, CUT_OFF), /^Around 13:06:41\.963/);
  await waitForLabels(workbench, [
    /^server 12 · about server 3 · \+2 ms$/,
    /^server 3 · starting line$/,
    /^server 6/,
  ]);
  await workbench.screenshot('next-key-second-question');
  await closePick(workbench, 'Escape');
  await waitForLabels(workbench, firstLabels);
  assert.deepEqual(await waitForCursorsOnMarks(workbench), marked);

  await press('Control+Alt+h');
  await waitForPanes(workbench, 'cursor', [TIMEOUT_LINE, 1, 1]);
  await waitForPanes(workbench, 'isActive', [true, false, false]);
  await waitForLabels(workbench, [/^$/, /^$/, /^$/]);
  await press('Control+Alt+h');
  await eventually(
    workbench.notifications,
    (texts) => /no earlier place/.test(texts.join()),
    'nothing to undo',
  );
  await workbench.runCommand('Notifications: Clear All Notifications');
}

async function checkLines(workbench) {
  // A line of the starting log is shown in its own pane.
  await correlate(workbench, CUT_OFF);
  await workbench.acceptMatch('zookeeper.log:237');
  await assertEventually(async () => assert.equal((await waitForCursorsOnMarks(workbench))[0], 237));
  await waitForPanes(workbench, 'isActive', [true, false, false]);
  await workbench.press('Control+Alt+h');
  await waitForPanes(workbench, 'cursor', [TIMEOUT_LINE, 1, 1]);

  // Another log opens below, and Back closes that pane.
  await correlate(workbench, CUT_OFF);
  await workbench.acceptMatch('server 5');
  await waitForPanes(workbench, 'isActive', [false, false, false, true]);
  await waitForLabels(workbench, [/^server 12/, /^server 3/, /^server 6/, /^server 5/]);
  await workbench.screenshot('next-key-other-log');
  await workbench.press('Control+Alt+h');
  await waitForPanes(workbench, 'cursor', [TIMEOUT_LINE, 1, 1]);
  await waitForPanes(workbench, 'isActive', [true, false, false]);
}

async function checkWordWrap(workbench) {
  await focusPane(workbench, 1);
  await workbench.press('Alt+z');
  await waitUntilReadable(workbench, '2027-01-04T', 1);
  await focusPane(workbench, 0);
  await correlate(workbench, CUT_OFF);
  await waitUntilReadable(workbench, '2027-01-04T13:06:41,963', 1);
  await waitUntilReadable(workbench, 'java.net.SocketTimeoutException', 1);
  await closePick(workbench, 'Enter');
  assert.equal((await waitForCursorsOnMarks(workbench))[1], FOLLOWER_LINE);
  await waitForLabels(workbench, [/^server 12/, /^server 3/, /^server 6/]);
  await workbench.screenshot('next-key-word-wrap');
  await focusPane(workbench, 1);
  assert.match(await correlate(workbench, CUT_OFF), /^Around 13:06:41\.963/);
  await closePick(workbench, 'Escape');
  await focusPane(workbench, 0);
  await workbench.runCommand('View: Close Editors in Other Groups');
  await waitForPanes(workbench, 'isActive', [true]);
}

async function checkTcpmon(workbench) {
  await openInColumn(workbench, 'hci-33-23/var/lib/tcpmon/db/tcpmon-dataf-1', 'tcpmon Export');
  await correlate(workbench, CUT_OFF);
  await waitUntilReadable(workbench, 'RetransTotal=', 1);
  await closePick(workbench, 'Enter');
  await waitForCursorsOnMarks(workbench);
  await waitForLabels(workbench, [/^server 12 · starting line$/, /^server 12 · same connection · −\d/]);
  await workbench.screenshot('next-key-tcpmon');
  await focusPane(workbench, 1);
  assert.match(await correlate(workbench, CUT_OFF), /^Around (?:13|05):06:[34]/);
  await closePick(workbench, 'Escape');
  await waitForPanes(workbench, 'isActive', [false, true]);
}

/** All logs were rotated after the leader's timeout. Only server 6 has logged much since. */
async function checkRotated(workbench) {
  await workbench.runCommand('View: Close Editor');
  await workbench.chooseFile(path.join(workbench.folder, `${LEADER}-20270104.gz`));
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.goToLine(115);
  await openInColumn(workbench, SERVER_6);
  const [{ tab }] = await readPanes(workbench);

  await correlate(workbench, /Server 6/);
  await waitForLabels(workbench, [/^server 12 · starting line$/, /^server 6 · /]);
  await closePick(workbench, 'Enter');
  assert.deepEqual(await waitForCursorsOnMarks(workbench), [115, 134]);
  assert.match((await readPanes(workbench))[1].tab, /^zookeeper\.log-20270104/);
  await workbench.screenshot('next-key-rotated');
  await focusPane(workbench, 1);
  assert.match(await correlate(workbench, /Server 6/), /^Around 13:16:3[89]/);
  await waitForLabels(workbench, [/^server 12 · about server 6 · −/, /^server 6 · starting line/]);
  await closePick(workbench, 'Escape');

  await workbench.press('Control+Alt+h');
  await waitForPanes(workbench, 'tab', [tab, 'zookeeper.log']);
  await waitForPanes(workbench, 'cursor', [115, 1]);
  await assertThroughout(500, () => waitForPanes(workbench, 'marks', [[], []]));
}
