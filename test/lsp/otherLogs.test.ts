import assert from 'node:assert/strict';
import { it } from 'node:test';
import type { Location } from 'vscode-languageserver/node';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

it('an editor without our commands can jump from a line to the same time in other logs', async () => {
  const folder = new LogFolder({
    'node8/zookeeper.log':
      zookeeperLine('10:32:21,000', 'Started') + zookeeperLine('10:32:31,700', 'Shutdown called', 'WARN'),
    'node9/zookeeper.log': zookeeperLine('10:32:31,666', 'Closing session 0x2001776d0d90000'),
    'node7/zookeeper.log': zookeeperLine('09:00:00,000', 'Long before'),
  });
  const client = await connectClient({ folders: [folder] });
  try {
    assert.equal(client.initialized.capabilities.implementationProvider, true);
    const locations = await client.connection.sendRequest<Location[]>('textDocument/implementation', {
      textDocument: { uri: folder.uri('node9/zookeeper.log') },
      position: { line: 0, character: 0 },
    });
    assert.deepEqual(
      locations.map(({ uri, range }) => [uri, range.start.line]),
      [[folder.uri('node8/zookeeper.log'), 1]],
    );
  } finally {
    client.dispose();
  }
});
