import assert from 'node:assert/strict';
import { assertEventually, eventually } from './eventually.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Shows hovers, views and the timeline in Chinese';

export default async (open) => {
  const expiring = event('first.expiring');
  const workbench = await open({
    openFile: inIncident(expiring.file),
    line: expiring.line,
    language: 'zh-cn',
  });
  await workbench.waitForLanguageMode('ZooKeeper Log');
  const session = await workbench.hoverText(expiring.line, '0x80000af480856bb', /会话/);
  assert.match(session, /会话 0x80000af480856bb/);
  await workbench.screenshot('chinese-hover');
  await workbench.press('Escape');

  await workbench.runCommand('显示时间线');
  const timeline = workbench.webview();
  const statusText = () => timeline.locator('#announcement').innerText();
  await eventually(statusText, (text) => text.includes('2 次故障'), 'the timeline');
  await timeline.locator('#stage').focus();
  await workbench.page.keyboard.press('n');
  await assertEventually(async () => {
    assert.match(await statusText(), /^故障 1\/2 · 14:17:38\.\d{3} · 服务器 8 .*12\.9 s/);
  });
  await workbench.screenshot('chinese-timeline');
};
