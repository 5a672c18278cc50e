import assert from 'node:assert/strict';
import { it } from 'node:test';
import type { Location } from 'vscode-languageserver/node';
import { FIRST_SESSION, goLog, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

it("a decimal session id in an application's log has a hover and references", async () => {
  const text = goLog(
    `10:01:00 Authenticated: id=${BigInt(FIRST_SESSION)}, timeout=8000`,
    `10:01:01 user session_id=${BigInt(FIRST_SESSION)} logged in`,
  );
  const folder = new LogFolder({
    ...serversWithSessions(),
    'gateway/app.log': text,
    'broker/server.log': kafkaLog(javaConnects('10:01:00')),
  });
  const client = await connectClient({ folders: [folder] });
  try {
    const uri = folder.uri('gateway/app.log');
    await client.open(uri, text);
    assert.match((await client.hover(uri, 0, 45)) ?? '', new RegExp(`Session ${FIRST_SESSION}`));
    assert.equal(await client.hover(uri, 1, 45), undefined);
    const isClientText = async (line: string): Promise<boolean> => {
      const params = { uri, languageId: 'log', text: line };
      return (await client.connection.sendRequest('logLens/subject', params)) === 'zookeeper';
    };
    assert.equal(await isClientText('10:01:00 WARNING: Connection dropped: socket connection broken'), true);
    assert.equal(await isClientText('10:01:00 INFO Session has expired for user 7'), false);
    assert.equal(await isClientText('10:01:00 WARN Session 0x1000a2b3c4d0001 expired for user 7'), false);
    assert.equal(await isClientText('10:01:00 WARN Lost ZooKeeper session 0x1000a2b3c4d0001'), true);
    const locations = await client.connection.sendRequest<Location[]>('textDocument/references', {
      textDocument: { uri },
      position: { line: 0, character: 45 },
      context: { includeDeclaration: true },
    });
    assert.deepEqual(locations.map((location) => location.uri.split('/').at(-2)).sort(), [
      'broker',
      'gateway',
      'gateway',
      'zk-1',
      'zk-2',
      'zk-3',
    ]);
  } finally {
    client.dispose();
  }
});
