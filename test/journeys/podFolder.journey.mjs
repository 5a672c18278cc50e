import fs from 'node:fs';
import path from 'node:path';
import { samplesFolder } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { eventually } from './eventually.mjs';

export const name = 'Lists the incidents in a folder of logs that are named after their pods';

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
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
};
