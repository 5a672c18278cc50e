import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { eventually } from './eventually.mjs';

export const name = "Goes from a broker's failed start to ZooKeeper's lost data";

const refusal = (time) => [
  time,
  'ZooKeeperServer',
  'Refusing session request for client /10.4.1.7:50012 as it has seen zxid 0x500000010 our last zxid is 0x0 client must try another server',
];

const SERVER_LOG = [
  ['10:00:00', 'QuorumPeerConfig', 'Reading configuration from: /conf/zoo.cfg'],
  ['10:00:01', 'ZooKeeperServerMain', 'Starting server'],
  ['10:00:02', 'NIOServerCnxnFactory', 'binding to port 0.0.0.0/0.0.0.0:2181'],
  ['10:00:03', 'FileTxnSnapLog', 'Snapshotting: 0x0 to /data/version-2/snapshot.0'],
  ...['10:00:05', '10:00:15', '10:00:25', '10:01:30', '10:02:30'].map(refusal),
].map(([time, logger, text]) => `2026-03-02 ${time},000 [myid:] - INFO  [main:${logger}@100] - ${text}\n`);

const BROKER_LOG = [
  '[2026-03-02 10:01:59,000] INFO Opening socket connection to server zk1/10.0.0.1:2181. (org.apache.zookeeper.ClientCnxn)\n',
  '[2026-03-02 10:02:00,000] ERROR Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)\n',
  "kafka.common.InconsistentClusterIdException: The Cluster ID abc doesn't match stored clusterId Some(def) in meta.properties.\n",
];

export default async (open) => {
  const runFolder = createRunFolder();
  try {
    const folder = path.join(runFolder, 'logs');
    for (const [file, lines] of [
      ['zk-1/zookeeper.log', SERVER_LOG],
      ['mq-1/server.log', BROKER_LOG],
    ]) {
      fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      fs.writeFileSync(path.join(folder, file), lines.join(''));
    }
    const workbench = await open({ folder, openFile: 'mq-1/server.log', line: 2 });
    await eventually(workbench.incidentCounts, (status) => status.includes('problems'), 'the problems');
    const tabs = () => workbench.page.locator('.tab.active').allInnerTexts();

    // The finding's line is the starting line, so both rows lead to a page.
    for (const [index, words, title] of [
      [1, 'cluster id', 'cluster id'],
      [0, 'lost all its data', 'Data lost'],
    ]) {
      await workbench.openFile('mq-1/server.log', 2);
      await workbench.press('Control+Alt+k');
      const rows = await eventually(
        workbench.pickItems,
        (items) => items.some(({ label }) => label.includes('lost all its data')),
        'the row of the lost data',
      );
      assert.ok(rows[index].label.includes(words), rows[index].label);
      await workbench.selectPickItem(words);
      await workbench.press('Enter');
      await eventually(tabs, (names) => names.some((tab) => tab.includes(title)), `the page "${title}"`);
    }
  } finally {
    removeRunFolder(runFolder);
  }
};
