import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { assertThroughout, eventually } from './eventually.mjs';

export const name = 'A project with only a GC log gets colours and hovers, and nothing else';

const GC_LOG = [
  '[2026-03-02T10:00:00.010+0000][0.010s][info][gc] Using G1',
  '[2026-03-02T10:00:05.000+0000][5.000s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 60M->20M(1024M) 8.100ms',
  '[2026-03-02T10:00:30.000+0000][30.000s][info][gc] GC(1) Pause Full (G1 Compaction Pause) 1020M->990M(1024M) 14200.400ms',
  '[2026-03-02T10:00:41.000+0000][41.000s][info][gc] GC(2) Pause Young (Normal) (G1 Evacuation Pause) 999M->991M(1024M) 9.300ms',
];

const APPLICATION_LOG = [
  '2026-03-02 10:00:01.120  INFO 4100 --- [           main] com.example.shop.Application : Started Application',
  '2026-03-02 10:00:31.480  WARN 4100 --- [nio-8080-exec-2] com.example.shop.Carts       : Session 0x1000a2b3c4d0001 expired for user 7',
  '2026-03-02 10:00:32.010  INFO 4100 --- [nio-8080-exec-3] com.example.shop.Carts       : Saved cart 12',
  'java.io.IOException: closed',
  '\tat com.example.shop.Carts.save(Carts.java:12)',
  '\tat com.example.shop.Application.main(Application.java:4)',
];

export default async (open) => {
  const folder = createLogFolder();
  try {
    fs.mkdirSync(path.join(folder, 'logs'));
    fs.writeFileSync(path.join(folder, 'logs/gc.log'), `${GC_LOG.join('\n')}\n`);
    fs.writeFileSync(path.join(folder, 'logs/shop.log'), `${APPLICATION_LOG.join('\n')}\n`);
    const workbench = await open({ folder, openFile: 'logs/gc.log' });
    const { page } = workbench;
    await page.setViewportSize({ width: 1366, height: 768 });
    const assertUnnoticed = async () => {
      assert.equal(await page.locator('.activitybar [aria-label^="Log Lens"]:visible').count(), 0);
      assert.equal(await page.locator('.statusbar-item[id*="logLens"]:visible').count(), 0);
      assert.match(await page.locator('#status\\.problems').getAttribute('aria-label'), /No Problems/);
    };

    await workbench.waitForLanguageMode('JVM GC Log');
    assert.match(await workbench.hoverText(3, 'Pause Full'), /14\.2/);
    await assertThroughout(3_000, assertUnnoticed);
    await workbench.screenshot('only-gc-log');

    await workbench.openFile('logs/shop.log');
    await assertThroughout(3_000, async () => {
      await assertUnnoticed();
      assert.equal(await workbench.drawnLine(2), APPLICATION_LOG[1]);
      // The language server runs here, and still no frame is folded.
      assert.match((await workbench.drawnLine(6)) ?? '', /Application\.main/);
    });

    await workbench.openFile(path.join(samplesFolder, 'generated/zk-8-node-141/zookeeper.log'));
    await eventually(workbench.incidentCounts, (counts) => /\d incident/.test(counts), 'the incidents');
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};
