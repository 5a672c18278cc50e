import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import type { Location } from 'vscode-languageserver/node';
import { explainSessionId } from '../../../server/src/features/sessions/session.ts';
import { sourceUriOf } from '../../../server/src/protocol/documentUris.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { type Client, connectClient } from '../../support/lspClient.ts';
import { transactionLog } from '../../support/transactionLog.ts';

const ID = '0x2001776d0d90000';
const CREATE_SESSION = `2023-10-24T02:32:20.000Z ${ID} 0x0 0x100000001 createSession 6000`;
const SET_DATA = `2023-10-24T02:32:40.000Z ${ID} 0x7 0x200000002 setData /app`;
const EXPIRY = `2023-10-24T02:32:30.000Z ${ID} 0x0 0x100000002 closeSession`;
const CLIENT_CLOSE = `2023-10-24T02:32:50.000Z ${ID} 0x8 0x200000003 closeSession`;

/** Creates a folder for each server, with its own log and its transactions. */
function servers(transactions: readonly (readonly string[])[]): LogFolder {
  const folder = new LogFolder();
  for (const [index, lines] of transactions.entries()) {
    const node = `zk-${index + 1}`;
    const name = `[QuorumPeer[myid=${index + 1}]/0:0:0:0:0:0:0:0:2181:QuorumPeer@1000] - LOOKING\n`;
    folder.write(`${node}/zookeeper.log`, `2023-10-24 10:32:00,000 [myid:${index + 1}] - INFO  ${name}`);
    folder.write(`${node}/version-2/log.100000001`, transactionLog(lines.join('\n'), 1000));
  }
  return folder;
}

async function historyOf(transactions: readonly (readonly string[])[]): Promise<string[]> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [servers(transactions).uri()] });
  const catalogue = await (await workspace.snapshot()).sessions.all({ readAll: true });
  const answer = explainSessionId(ID, { catalogue, nameOf: (uri) => workspace.shownPath(uri) });
  return (answer?.logs?.life ?? []).map(
    ({ instant, words, times, doubt }) =>
      `${new Date(instant).toISOString().slice(11, 19)} ${words}, ${times}${doubt ? ` | ${doubt.certain ? 'certain' : 'perhaps'}: ${doubt.words}` : ''}`,
  );
}

describe('the transactions of a session', () => {
  it('show when it began, its timeout, and who ended it', async () => {
    const all = [CREATE_SESSION, SET_DATA, CLIENT_CLOSE];
    assert.deepEqual(await historyOf([all, all, all]), [
      '02:32:20 createSession (timeout 6000 ms), 3',
      '02:32:50 closeSession (requested by the client), 3',
    ]);
  });

  it('are marked as never committed if only a deposed leader has them', async () => {
    const others = [CREATE_SESSION, SET_DATA];
    assert.deepEqual(await historyOf([others, others, [CREATE_SESSION, EXPIRY, SET_DATA]]), [
      '02:32:20 createSession (timeout 6000 ms), 3',
      '02:32:30 closeSession (expired), 1 | certain: only 1 of 3 servers have this transaction; a deposed leader wrote it, and it was never committed',
    ]);
  });

  it('are trusted if no other server has a transaction log', async () => {
    assert.deepEqual(await historyOf([[CREATE_SESSION, EXPIRY]]), [
      '02:32:20 createSession (timeout 6000 ms), 1',
      '02:32:30 closeSession (expired), 1',
    ]);
  });
});

describe('references', () => {
  const clients: Client[] = [];
  after(() => clients.forEach((client) => client.dispose()));

  it('lead from a session id in a server log to its transactions, decoded as text', async () => {
    const folder = servers([[CREATE_SESSION, SET_DATA]]);
    const text = zookeeperLine('10:32:31,100', `Expiring session ${ID}, timeout of 6000ms exceeded`);
    folder.write('zk-1/zookeeper.log', text);
    const client = await connectClient({ folders: [folder] });
    clients.push(client);
    await client.open(folder.uri('zk-1/zookeeper.log'), text);
    const found = await client.connection.sendRequest<Location[]>('textDocument/references', {
      textDocument: { uri: folder.uri('zk-1/zookeeper.log') },
      position: { line: 0, character: text.indexOf(ID) + 4 },
      context: { includeDeclaration: true },
    });
    const inSlices = found.filter(({ uri }) => uri.startsWith('log-lens-slice:'));
    assert.deepEqual(
      inSlices.map(({ uri, range }) => [sourceUriOf(uri), range.start.line, range.start.character]),
      [0, 1].map((line) => [folder.uri('zk-1/version-2/log.100000001'), line, 33]),
    );
    const { text: shown } = await client.connection.sendRequest<{ text: string }>('logLens/slice', {
      slice: inSlices[0]?.uri,
    });
    assert.match(shown, /createSession, 36 bytes, timeout 6000 ms\n.* setData \/app, 40 bytes\n$/);
  });
});
