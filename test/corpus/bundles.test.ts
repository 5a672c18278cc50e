import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { findLogsInArchives } from '../../server/src/files/archives/bundleDiscovery.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { nodeNames } from '../../server/src/workspace/nodes/nodeNames.ts';
import { dataPath } from './dataFolder.ts';

const REAL = dataPath('corpus/ensemble-a/zookeeper-log-zk-bj-08.tar.gz');

describe('a real archive of files collected from a server', () => {
  it('gives its logs, its transaction log and its snapshot', async () => {
    const catalogue = new LogCatalogue();
    const uri = `file://${REAL}`;
    const { uris, notes, unusable } = await findLogsInArchives(catalogue.bundles, { named: [uri] });
    assert.deepEqual([notes, unusable], [[], []]);
    const { logs } = await catalogue.findAll(uris);
    assert.deepEqual(
      logs.map(({ path }) => path?.slice(REAL.length)),
      [
        ...['log.500000002', 'snapshot.400001cf4'].map((name) => `!/var/lib/zookeeper/version-2/${name}`),
        ...['gc.log', 'gc.log.start01', 'gc.log.start02', 'zookeeper.log', 'zookeeper.out'].map(
          (name) => `!/var/log/zookeeper/${name}`,
        ),
      ],
    );
    assert.deepEqual([...new Set(nodeNames(logs).values())], ['zk-bj-08']);
  });
});
