import fs from 'node:fs';
import path from 'node:path';
import { unknownCauseLogs } from '../support/unknownCause.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { eventually } from './eventually.mjs';

export const name = 'Correlates at once in a log that was slow to load';

/** About 30 MB. While they load, the tab has no document, like that of a file above 50 MB. */
const PADDING =
  `2026-03-02 10:11:13,000 [myid:2] - INFO  [main:Exporter@100] - Pushed metrics: ${'ok '.repeat(40)}\n`.repeat(
    150_000,
  );

export default async (open) => {
  const folder = createLogFolder();
  try {
    const logs = unknownCauseLogs([]);
    logs['zk-2/zookeeper.log'] += PADDING;
    for (const [file, text] of Object.entries(logs)) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const workbench = await open({ folder, openFile: 'zk-3/zookeeper.log' });
    const { page } = workbench;
    await eventually(workbench.incidentCounts, (status) => status.includes('incident'), 'the analysis');
    await workbench.chooseFile(path.join(folder, 'zk-2/zookeeper.log'));
    await page.waitForFunction(() =>
      document.querySelector('.monaco-editor.focused[data-uri$="zk-2/zookeeper.log"]'),
    );
    await workbench.press('Control+Alt+k');
    await page.locator('.quick-input-title', { hasText: /Around .*server 2/ }).waitFor();
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};
