import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { unknownCauseLogs } from '../support/unknownCause.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { eventually } from './eventually.mjs';

export const name = 'Explains an expiry in large logs, and moves no server when the reason arrives';

const SESSION = '0x300004d2e5f0001';
const line = (time, level, source, text) =>
  `2026-03-02 ${time} [myid:3] - ${level} [main:${source}@100] - ${text}\n`;
const EXPIRY = [
  line(
    '10:10:01,000',
    'INFO ',
    'ZooKeeperServer',
    `Established session ${SESSION} with negotiated timeout 10000 for client /10.0.0.9:40001`,
  ),
  line(
    '10:11:00,500',
    'WARN ',
    'NIOServerCnxn',
    `Unable to read additional data from client sessionid ${SESSION}, likely client has closed socket`,
  ),
  line(
    '10:11:12,000',
    'INFO ',
    'ZooKeeperServer',
    `Expiring session ${SESSION}, timeout of 10000ms exceeded`,
  ),
].join('');
/** Over 64 MiB of routine on another server. */
const PADDING = line('10:11:13,000', 'INFO ', 'Exporter', `Pushed metrics: ${'ok '.repeat(300)}`)
  .replace('myid:3', 'myid:2')
  .repeat(72_000);

export default async (open) => {
  const folder = createLogFolder();
  try {
    const logs = unknownCauseLogs([]);
    logs['zk-2/zookeeper.log'] += PADDING;
    logs['zk-3/zookeeper.log'] += EXPIRY;
    for (const [file, text] of Object.entries(logs)) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), text);
    }
    const workbench = await open({
      folder,
      openFile: path.join(folder, 'zk-3/zookeeper.log'),
      line: logs['zk-3/zookeeper.log'].split('\n').length - 1,
    });
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await eventually(workbench.incidentCounts, (status) => status.includes('no incidents'), 'the analysis');
    await workbench.press('Control+Alt+k');
    const places = new Set();
    await eventually(
      async () => {
        const rows = await workbench.pickItems();
        if (rows.length > 0) places.add(rows.findIndex(({ separator }) => separator === 'at this moment'));
        return rows;
      },
      ([first]) => first?.label.includes('its connection was closed, and no new one was logged'),
      'the reason for the expiry',
    );
    assert.deepEqual([...places], [1], 'the servers stay below the first row');
    await workbench.screenshot('late-finding');
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};
