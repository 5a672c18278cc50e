import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { describe, it } from 'node:test';
import {
  type DocumentSymbol,
  ErrorCodes,
  type ProtocolConnection,
  type SymbolInformation,
} from 'vscode-languageserver/node';
import type { NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient, connectInMemory } from '../support/lspClient.ts';

const LEADER = 'node9/zookeeper.log';
const NODES = { command: 'logLens.nodes', arguments: [{}] };
const INITIALIZE = { processId: null, rootUri: null, capabilities: {} };

/** Checks that the server rejects these requests with this code. */
async function assertRejected(
  connection: ProtocolConnection,
  code: number,
  requests: Record<string, object>,
) {
  for (const [method, params] of Object.entries(requests))
    await assert.rejects(connection.sendRequest(method, params), { code }, method);
}

describe('the server', () => {
  const hover = { textDocument: { uri: 'file:///a.log' }, position: { line: 0, character: 0 } };
  const requests = { 'textDocument/hover': hover, 'workspace/executeCommand': NODES };

  it('rejects requests before initialize, and a second initialize', async () => {
    const { connection, dispose } = connectInMemory();
    connection.listen();
    await assertRejected(connection, ErrorCodes.ServerNotInitialized, requests);
    await connection.sendRequest('initialize', INITIALIZE);
    assert.equal(await connection.sendRequest('textDocument/hover', hover), null);
    await assertRejected(connection, ErrorCodes.InvalidRequest, { initialize: INITIALIZE });
    dispose();
  });

  it('rejects requests after shutdown', async () => {
    const client = await connectClient();
    await client.connection.sendRequest('shutdown');
    await assertRejected(client.connection, ErrorCodes.InvalidRequest, requests);
    client.dispose();
  });

  it('accepts a workspace folder given as rootPath', async () => {
    const { connection, dispose } = connectInMemory();
    connection.listen();
    const rootPath = fileURLToPath(new LogFolder(incident).uri());
    await connection.sendRequest('initialize', { ...INITIALIZE, rootPath });
    const { nodes } = await connection.sendRequest<NodesAnswer>('workspace/executeCommand', NODES);
    assert.ok(nodes.length > 1, `${nodes.length} nodes`);
    dispose();
  });
});

describe('an outline', () => {
  async function outline<Shape>(documentSymbol?: object): Promise<Shape[]> {
    const folder = new LogFolder(incident);
    const textDocument = documentSymbol ? { documentSymbol } : {};
    const client = await connectClient({ folders: [folder], capabilities: { textDocument } });
    const uri = folder.uri(LEADER);
    await client.open(uri, incident[LEADER]);
    const symbols = await client.connection.sendRequest<Shape[]>('textDocument/documentSymbol', {
      textDocument: { uri },
    });
    client.dispose();
    return symbols;
  }

  it('is nested, except for an editor that does not support that', async () => {
    const nested = await outline<DocumentSymbol>({ hierarchicalDocumentSymbolSupport: true });
    assert.deepEqual(await outline(), nested);
    const parent = nested.find(({ children }) => children) ?? assert.fail('no levels');
    const [child] = parent.children ?? [];
    const flat = await outline<SymbolInformation>({});
    const found = flat.find(({ name }) => name === child?.name);
    assert.equal(found?.containerName, parent.name);
    assert.deepEqual(found.location.range, child?.range);
    assert.ok(flat.every((symbol) => !('children' in symbol)));
  });
});
