import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { DocumentSymbol } from 'vscode-languageserver/node';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { CursorAnswer } from '../../server/src/protocol/cursor.ts';
import { openEditor } from '../support/testEditor.ts';
import { incident, ServerLog } from '../support/ensemble.ts';

const LEADER = 'node9/zookeeper.log';
const GOODBYE = incident[LEADER].split('\n').findIndex((line) => line.includes('GOODBYE'));

describe('a server is named by its id', () => {
  it('in the hover on its connection, in the outline, at the cursor and in messages', async () => {
    const { client, folder, hover } = await openEditor(incident);
    const uri = folder.uri(LEADER);
    const correlate = { uri, line: GOODBYE, provisional: false, scope: 'workspace' };
    const { pivot } = (await client.execute('logLens.correlate', correlate)) as Correlation;
    assert.equal(pivot.text, '******* GOODBYE /10.255.0.141:41168 ********');
    assert.equal(pivot.named, '******* GOODBYE /10.255.0.141:41168 (server 8) ********');
    assert.match(await hover(LEADER, GOODBYE, '10.255.0.141'), /^Server 8's connection to the leader/);
    const cursor: CursorAnswer = await client.connection.sendRequest('logLens/cursor', {
      uri,
      line: GOODBYE,
    });
    assert.deepEqual(cursor.about, [8]);
    const symbols: DocumentSymbol[] = await client.connection.sendRequest('textDocument/documentSymbol', {
      textDocument: { uri },
    });
    const all = symbols.flatMap(function withDescendants(symbol): DocumentSymbol[] {
      return [symbol, ...(symbol.children ?? []).flatMap(withDescendants)];
    });
    const { name, detail = '' } = all.find((symbol) => symbol.name.startsWith('GOODBYE')) ?? assert.fail();
    assert.equal(name, 'GOODBYE to server 8');
    assert.match(detail, /10\.255\.0\.141:41168/);
    client.dispose();
  });

  it("even if its leader's log begins after it connected", async () => {
    const thread = 'LearnerHandler-/10.255.0.141:41168:LearnerHandler';
    const lines = incident[LEADER].split('\n').filter((line) => !line.includes('Follower sid'));
    const lost = new ServerLog(9, '10.255.0.143:2181').line(
      '10:32:31,660',
      thread,
      'Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out',
      'ERROR',
    );
    const at = lines.findIndex((line) => line.includes('GOODBYE'));
    const text = [...lines.slice(0, at), lost.text.trimEnd(), ...lines.slice(at)].join('\n');
    const { client, folder } = await openEditor({ ...incident, [LEADER]: text });
    const correlate = { uri: folder.uri(LEADER), line: at + 2, provisional: false, scope: 'workspace' };
    const answer = (await client.execute('logLens.correlate', correlate)) as Correlation;
    // The timeout shows the cause, so it is in the incident's lines and not in `highlights`.
    const evidence = answer.incident?.lines ?? [];
    assert.ok(
      evidence.some(({ title }) => title === 'server 9 (leader) timed out waiting for server 8'),
      evidence.map(({ title }) => title).join('\n'),
    );
    client.dispose();
  });
});
