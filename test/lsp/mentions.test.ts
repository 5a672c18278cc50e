import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import type { DocumentHighlight, Location } from 'vscode-languageserver/node';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';

const clients: Client[] = [];
after(() => clients.forEach((client) => client.dispose()));

/** Messages that mention one session, each with the spelling of the id in that message. */
const MENTIONS: readonly (readonly [message: string, name: string])[] = [
  ['Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded', '0x2001776d0d90000'],
  ['Closed session 0X2001776D0D90000', '0X2001776D0D90000'],
  ['Unable to closeSession() for session: 0x0x2001776d0d90000', '0x0x2001776d0d90000'],
  ['Revalidating client: 144140987153317888', '144140987153317888'],
  ['Unknown packet type: REVALIDATE 0 sessionid = 144140987153317888', '144140987153317888'],
  ['Somehow session 2001776d0d90000 expired right after being renewed! (impossible)', '2001776d0d90000'],
  ['é€𝄞 sessionid:0x2001776d0d90000 type:create cxid:0x1 zxid:0x11100000003 txntype:1', '0x2001776d0d90000'],
];
/** Messages that contain the same characters but name something else. */
const NEAR_MISSES = [
  'Expiring session 0x2001776d0d900001, timeout of 4000ms exceeded',
  'Expiring session 0x12001776d0d90000, timeout of 4000ms exceeded',
  'Creating new log file: log.2001776d0d90000',
  'Revalidating client: 1144140987153317888',
];

const lines = (messages: readonly string[]): string =>
  messages.map((message, at) => zookeeperLine(`10:32:31,${String(100 + at)}`, message)).join('');

async function openLogs(texts: Record<string, string>): Promise<{ client: Client; folder: LogFolder }> {
  const folder = new LogFolder(texts);
  const client = await connectClient({ folders: [folder] });
  clients.push(client);
  for (const [name, text] of Object.entries(texts)) await client.open(folder.uri(name), text);
  return { client, folder };
}

const sessionLogs = {
  'node9/zookeeper.log': lines(['Closing session 0x2001776d0d90000']),
  'node8/zookeeper.log': lines([...NEAR_MISSES, ...MENTIONS.map(([message]) => message)]),
};
const column = sessionLogs['node9/zookeeper.log'].indexOf('0x2001') + 5;

describe('references to a session', () => {
  const at = (uri: string) => ({
    textDocument: { uri },
    position: { line: 0, character: column },
    context: { includeDeclaration: true },
  });

  it('are found in every log and every printed form, without false matches', async () => {
    const { client, folder } = await openLogs(sessionLogs);
    const found = await client.connection.sendRequest<Location[]>(
      'textDocument/references',
      at(folder.uri('node9/zookeeper.log')),
    );
    const names = found
      .filter(({ uri }) => uri === folder.uri('node8/zookeeper.log'))
      .map(({ range }) => {
        const line = sessionLogs['node8/zookeeper.log'].split('\n')[range.start.line] ?? '';
        return [
          range.start.line - NEAR_MISSES.length,
          line.slice(range.start.character, range.end.character),
        ];
      });
    assert.deepEqual(
      names,
      MENTIONS.map(([, name], index) => [index, name]),
    );
    assert.equal(found.length, MENTIONS.length + 1);
  });

  it('are sent as partial results to an editor that supports them', async () => {
    const { client, folder } = await openLogs(sessionLogs);
    const received: Location[] = [];
    client.connection.onNotification(
      '$/progress',
      ({ token, value }: { token: string; value: Location[] }) => {
        if (token === 'parts') received.push(...value);
      },
    );
    const rest = await client.connection.sendRequest<Location[]>('textDocument/references', {
      ...at(folder.uri('node9/zookeeper.log')),
      partialResultToken: 'parts',
    });
    assert.deepEqual(rest, []);
    assert.equal(received.length, MENTIONS.length + 1);
  });

  it('are highlighted in the open log', async () => {
    const { client, folder } = await openLogs(sessionLogs);
    const uri = folder.uri('node8/zookeeper.log');
    const line = NEAR_MISSES.length;
    const character = (sessionLogs['node8/zookeeper.log'].split('\n')[line] ?? '').indexOf('0x2001') + 1;
    const found = await client.connection.sendRequest<DocumentHighlight[]>('textDocument/documentHighlight', {
      textDocument: { uri },
      position: { line, character },
    });
    assert.deepEqual(
      found.map(({ range }) => range.start.line - NEAR_MISSES.length),
      MENTIONS.map((_, index) => index),
    );
  });

  it('are not highlighted if the cursor is on a timestamp, which highlights only itself', async () => {
    const { client, folder } = await openLogs(sessionLogs);
    const found = await client.connection.sendRequest<DocumentHighlight[]>('textDocument/documentHighlight', {
      textDocument: { uri: folder.uri('node8/zookeeper.log') },
      position: { line: 0, character: 2 },
    });
    assert.deepEqual(
      found.map(({ range }) => range.start),
      [{ line: 0, character: 0 }],
    );
  });
});

it('finds a session inside the Base64 payloads of learner pings', async () => {
  const ping = (payload: string): string =>
    `Learner ping writePacket() takes 0ms, data len: 48, view: 0ms, data: ${payload}`;
  const { client, folder } = await openLogs({
    'node7/zookeeper.log': lines([
      'Closing session 0x902bc7d15917881',
      ping('AwCO4WgXCLEAAAfQCAAAov6oJMQAAAfQBwKV6mzCdeUAAAu4CQK8fRWReIEAAAu4'),
      ping('CQK8fRWReIEAAAu4'),
      ping('CQK8fRWReIIAAAu4'),
    ]),
  });
  const character = lines(['Closing session 0x']).indexOf('0x') + 3;
  const found = await client.connection.sendRequest<Location[]>('textDocument/references', {
    textDocument: { uri: folder.uri('node7/zookeeper.log') },
    position: { line: 0, character },
    context: { includeDeclaration: true },
  });
  assert.deepEqual(
    found.map(({ range }) => range.start.line),
    [0, 1, 2],
  );
});

it('all references to a zxid are found, and ordinary text has none', async () => {
  const log = lines([
    'Snapshotting: 0x11100000003 to /data/snapshot.11100000003',
    'zxid: 0x111000000031',
    'Getting a diff from the leader 0x11100000003',
  ]);
  const { client, folder } = await openLogs({ 'node7/zookeeper.log': log });
  const uri = folder.uri('node7/zookeeper.log');
  const find = (text: string): Promise<Location[]> =>
    client.connection.sendRequest('textDocument/references', {
      textDocument: { uri },
      position: { line: 0, character: log.indexOf(text) + 1 },
      context: { includeDeclaration: true },
    });
  const found = await find('0x111');
  assert.deepEqual(
    found.map(({ range: { start, end } }) => [
      start.line,
      log.split('\n')[start.line]?.slice(start.character, end.character),
    ]),
    [
      [0, '0x11100000003'],
      [0, '11100000003'],
      [2, '0x11100000003'],
    ],
  );
  assert.deepEqual(await find('Snapshotting'), []);
});
