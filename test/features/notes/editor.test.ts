import assert from 'node:assert/strict';
import { describe, it, type TestContext } from 'node:test';
import type { Correlation } from '../../../server/src/protocol/correlation.ts';
import type { IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { type Client, connectClient } from '../../support/lspClient.ts';
import { visibleLines } from '../../support/markdown.ts';
import { FULL_GC, GOODBYE, LOST_LEADER, NOTES, positionOf, TIMED_OUT } from './notes.ts';

const LOGS = {
  'zk-b/zookeeper.log': `${LOST_LEADER}\n`,
  'zk-b/gc.log': `${FULL_GC}\n`,
  'zk-c/zookeeper.log': `${TIMED_OUT}\njava.net.SocketTimeoutException: Read timed out\n${GOODBYE}\n`,
};

interface OpenNotes {
  readonly client: Client;
  readonly uri: string;
  readonly hover: (text: string) => Promise<string | undefined>;
  readonly correlate: (text: string) => Promise<Correlation>;
}

/** Opens notes in an editor. The file on disk is empty, as if they were not saved yet. */
async function openNotes(context: TestContext, logs = {}, text = NOTES): Promise<OpenNotes> {
  const folder = new LogFolder({ ...logs, 'notes.md': '' });
  const client = await connectClient({ folders: [folder] });
  context.after(() => client.dispose());
  const uri = folder.uri('notes.md');
  await client.connection.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: 'markdown', version: 1, text },
  });
  return {
    client,
    uri,
    async hover(target) {
      const { line, character } = positionOf(target, text);
      const markdown = await client.hover(uri, line, character);
      return markdown && visibleLines(markdown).join('\n');
    },
    correlate: (target) =>
      client.execute('logLens.correlate', {
        uri,
        line: positionOf(target, text).line,
        provisional: false,
      }) as Promise<Correlation>,
  };
}

const nameOf = (uri = ''): string =>
  uri
    .split('/')
    .slice(-2)
    .join('/')
    .replace(/^.*\/(?=notes)/, '');

describe('a hover in Markdown notes', () => {
  it('decodes a session id outside a log line, even if the workspace has no logs', async (context) => {
    const { hover } = await openNotes(context, {}, '# zk-2\n```\ns=0x2001776d0d90000\n```\n');
    assert.match((await hover('0x2001776d0d90000')) ?? '', /myid\W+0x02\W+2\b[^]*counter\W+0x0000\W+0\b/);
  });

  it('explains zxids, ping payloads, timestamps, messages, exceptions and GC lines', async (context) => {
    const { hover } = await openNotes(context);
    for (const [text, expected] of [
      ['0x500000a1f', /epoch\W+5\b/i],
      ['AgAXdtDZ', /0x2001776d0d90000/],
      ['2024-03-05T09:15:12,310', /01:15:12\.310/],
      ['Exception when following', /leader/],
      ['SocketTimeoutException', /^Read timeout/],
      ['Full GC (Ergonomics)', /10\.4/],
    ] as const)
      assert.match((await hover(text)) ?? `no hover on ${text}`, expected);
  });

  it('does not mistake the time between two quoted lines for a gap in the log', async (context) => {
    const { hover } = await openNotes(context);
    const text = (await hover('2024-03-05T09:15:12,042')) ?? '';
    assert.match(text, /01:15:12\.042/);
    assert.doesNotMatch(text, /previous entry/);
  });

  it('appears on an id in prose, but not on unrelated numbers', async (context) => {
    const { hover } = await openNotes(context);
    assert.match((await hover('0x2001776d0d90001')) ?? '', /counter\W+0x0001/);
    assert.equal(await hover('0x7f3a2c001000'), undefined);
  });

  it('uses the new text after an edit', async (context) => {
    const { client, uri } = await openNotes(context);
    await client.hover(uri, 0, 0);
    await client.connection.sendNotification('textDocument/didChange', {
      textDocument: { uri, version: 2 },
      contentChanges: [{ text: '```zookeeper\n0x3001776d0d90007\n```' }],
    });
    assert.match(visibleLines((await client.hover(uri, 1, 3)) ?? '').join('\n'), /counter\W+0x0007\W+7\b/);
  });

  it("leaves outline and folding to the editor's Markdown support", async (context) => {
    const { client, uri } = await openNotes(context);
    for (const method of ['textDocument/documentSymbol', 'textDocument/foldingRange'])
      assert.deepEqual(await client.connection.sendRequest(method, { textDocument: { uri } }), []);
  });
});

describe('Correlate from a quoted line', () => {
  it('starts from the original line, and lists that log too', async (context) => {
    const { pivot, logs } = await (await openNotes(context, LOGS)).correlate('GOODBYE /');
    assert.deepEqual([nameOf(pivot.uri), pivot.line], ['zk-c/zookeeper.log', 2]);
    assert.deepEqual(logs.map(({ uri }) => nameOf(uri)).sort(), Object.keys(LOGS).sort());
  });

  it('starts from the quotation if its log was not collected, in the time zone of the other logs', async (context) => {
    const { 'zk-c/zookeeper.log': _, ...others } = LOGS;
    const { pivot, logs } = await (await openNotes(context, others)).correlate('GOODBYE /');
    assert.equal(new Date(pivot.instant).toISOString(), '2024-03-05T01:15:12.042Z');
    assert.equal(logs.find(({ uri }) => uri.endsWith('zk-b/zookeeper.log'))?.nearest?.deltaMs, 268);
  });

  it('correlates with the other quoted lines if the workspace has only notes', async (context) => {
    const { pivot, logs } = await (await openNotes(context)).correlate('GOODBYE /');
    assert.equal(pivot.node, 'zk-c');
    assert.deepEqual(logs.map(({ node, nearest }) => [node, nearest?.line]).sort(), [
      ['zk-b', positionOf(LOST_LEADER).line],
      ['zk-b', positionOf(FULL_GC).line],
    ]);
  });

  it('tells the user to pick a log line if the cursor is on prose', async (context) => {
    await assert.rejects((await openNotes(context)).correlate('Tuesday'), /Put the cursor on a log line/);
  });
});

describe('the incidents of open notes', () => {
  const evidenceOf = async ({ client }: OpenNotes): Promise<string[][]> => {
    const { incidents } = (await client.execute('logLens.incidents', {})) as IncidentsAnswer;
    return incidents.map(({ lines }) => [
      ...new Set(lines.map(({ uri }) => /\w+\.(?:md|log)/.exec(nameOf(uri))?.[0] ?? '')),
    ]);
  };

  it('are listed if there is no server log', async (context) => {
    assert.deepEqual(await evidenceOf(await openNotes(context)), [['notes.md']]);
  });

  it('are not counted twice if the quoted logs are present', async (context) => {
    const evidence = await evidenceOf(await openNotes(context, LOGS));
    assert.equal(evidence.length, 1);
    assert.ok(!evidence.flat().includes('notes.md'));
  });
});
