import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { eventually } from './eventually.mjs';

export const name =
  'Lists the incidents in a folder of logs that are named after their pods, and in a new collection';

export default async (open) => {
  const folder = createLogFolder();
  try {
    for (const pod of [0, 1, 2].map((ordinal) => `solr-solrcloud-zookeeper-${ordinal}`))
      fs.copyFileSync(
        path.join(samplesFolder, 'recorded/kubernetes', pod, 'zookeeper.log'),
        path.join(folder, `${pod}.log`),
      );
    const workbench = await open({ folder });
    await eventually(
      workbench.incidentCounts,
      (text) => /\d+ incident.* · 3 servers/.test(text),
      'the incidents, without an open file',
    );

    fs.writeFileSync(path.join(folder, '.log-lens'), '');
    const collection = await open({ folder, openFile: 'solr-solrcloud-zookeeper-0.log', line: 100 });
    await collection.page.locator('.sidebar').getByText('3 servers').waitFor();
    // The view that opened by itself has left the focus in the log.
    await collection.press('Control+Alt+k');
    await collection.page.locator('.quick-input-title', { hasText: 'Around' }).waitFor();
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
};
