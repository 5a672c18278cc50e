import assert from 'node:assert/strict';
import { assertEventually, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Correlates from a read timeout to the GC pause behind it';

export default async (open) => {
  const timeout = event('first.readTimedOut');
  const pause = event('first.fullGc');
  const workbench = await open({ openFile: inIncident(timeout.file), line: timeout.line });
  await workbench.waitForLanguageMode('ZooKeeper Log');

  const hover = await workbench.hoverText(timeout.line, '14:17:48', /06:17:48\.213 UTC/);
  assert.match(hover, /2023-10-25 14:17:48\.213 \+08:00 · Wednesday/);
  assert.match(hover, /06:17:48\.213 UTC/);
  assert.match(hover, /Correlate around this line/);
  await workbench.waitUntilStill();
  await workbench.screenshot('hover-timestamp');
  await workbench.press('Escape');

  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(/Server 8 paused for 12\.9 s \(Full GC\)/);
  await eventually(
    workbench.visibleEditors,
    (editors) => editors.length === 2 && editors.every(({ name }) => name === 'zookeeper.log'),
    'the preview of the other end',
  );
  await eventually(() => workbench.isReadable('Exception when following', 1), Boolean, "the follower's line");
  await workbench.waitUntilStill();
  await workbench.screenshot('pick');
  await workbench.selectPickItem(/Full GC/);
  await eventually(
    workbench.visibleEditors,
    (editors) => editors.some(({ name }) => name === 'gc.log.0.current'),
    'the preview of the row below',
  );
  await workbench.press('Enter');
  await eventually(workbench.activeTab, (tab) => tab?.name === 'gc.log.0.current', 'the landing');
  await eventually(
    workbench.cursorPosition,
    (cursor) => cursor?.line === pause.line,
    'the line of the pause',
  );
  assert.equal((await workbench.visibleEditors()).length, 2, 'the landing is below the starting line');
  await workbench.showCorrelatedLogs();
  await assertEventually(async () => {
    const tree = await workbench.tree('Correlated Logs');
    assert.match(tree[1]?.label ?? '', /^Full GC 12\.9 s · server 8/);
  });
  // Scroll to bring the GC row into view.
  await workbench.page.locator('[role="tree"][aria-label="Correlated Logs"]').hover();
  await workbench.page.mouse.wheel(0, 100);
  const [verdict] = await eventually(
    async () =>
      (await workbench.tree('Correlated Logs')).filter(
        ({ label, description }) => label === 'GC' && /12\.9 s Full GC/.test(description),
      ),
    (rows) => rows.length > 0,
    'the verdict on the pause',
  );
  assert.match(verdict?.description ?? '', /covers this time \(from 9\.999 s before/);
  await workbench.waitUntilStill();
  await workbench.screenshot('landings');

  await workbench.press('Control+Alt+BracketLeft');
  await eventually(workbench.activeTab, (tab) => tab?.name !== 'gc.log.0.current', 'the previous log');
  await workbench.press('Control+Alt+h');
  await eventually(workbench.cursorPosition, (cursor) => cursor?.line === timeout.line, 'the way back');
};
