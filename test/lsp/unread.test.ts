import assert from 'node:assert/strict';
import { it } from 'node:test';
import type { UnreadFile } from '../../server/src/protocol/unread.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

it('every answer about the workspace names what was not read', async () => {
  const folder = new LogFolder({
    'node4/zookeeper.log':
      '2024-02-06 07:10:11,250 [myid:4] - INFO  [QuorumPeer[myid=4]:QuorumPeer@1000] - LOOKING\n',
    'node5/zookeeper.log': '[main] INFO QuorumPeer - LOOKING\n[main] INFO QuorumPeer - LEADING\n',
  });
  const client = await connectClient({ folders: [folder] });
  const expected = [{ uri: folder.uri('node5/zookeeper.log'), reason: 'the lines have no timestamps' }];
  const line = { uri: folder.uri('node4/zookeeper.log'), line: 0 };
  for (const [command, params, unread] of [
    ['correlate', { ...line, scope: 'workspace' }, expected],
    ['correlate', { ...line, scope: 'open' }, []],
    ['nodes', {}, expected],
    ['sessions', {}, expected],
    ['clocks', {}, expected],
    ['incidents', {}, expected],
  ] as const) {
    const answer = (await client.execute(`logLens.${command}`, params)) as { unread: UnreadFile[] };
    assert.deepEqual(answer.unread, unread, command);
  }
});
