import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import type { ClientCapabilities, Hover } from 'vscode-languageserver/node';
import { gcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient, HOVER_AGAIN } from '../support/lspClient.ts';

const clients: Client[] = [];
after(() => {
  for (const client of clients) client.dispose();
});

const LOG = 'zk-1/zookeeper.log';
const TEXT = zookeeperLine('10:32:31,666', 'Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded');

/** Connects an editor with these capabilities and one open log. */
async function connectEditor(capabilities: ClientCapabilities, settings?: unknown) {
  const folder = new LogFolder({ [LOG]: TEXT, 'zk-1/gc.log': gcLog('2023-10-24T10:32:30.000+0800') });
  const pullsSettings = capabilities.workspace?.configuration === true;
  const client = await connectClient({ folders: [folder], capabilities, settings, pullsSettings });
  clients.push(client);
  const uri = folder.uri(LOG);
  await client.open(uri, TEXT);
  const hover = async (part: string): Promise<Hover['contents'] | undefined> => {
    const position = { line: 0, character: TEXT.indexOf(part) + 1 };
    const params = { textDocument: { uri }, position };
    const result = await client.connection.sendRequest<Hover | null>('textDocument/hover', params);
    return JSON.stringify(result).includes(HOVER_AGAIN) ? hover(part) : result?.contents;
  };
  return { client, hover };
}

describe('registration for settings changes', () => {
  for (const dynamicRegistration of [true, false, undefined]) {
    const registration =
      dynamicRegistration === undefined ? {} : { didChangeConfiguration: { dynamicRegistration } };
    it(`${dynamicRegistration ? 'happens' : 'does not happen'} if dynamicRegistration is ${dynamicRegistration}`, async () => {
      const capabilities = { workspace: { configuration: true, ...registration } };
      const { client, hover } = await connectEditor(capabilities, { zones: { 'zk-1': 'UTC' } });
      const timestampHover = (await hover('10:32')) as { value: string };
      assert.match(timestampHover.value, /UTC set by you/, 'it requests the settings either way');
      assert.deepEqual(client.registered, dynamicRegistration ? ['workspace/didChangeConfiguration'] : []);
      assert.deepEqual(client.messages, []);
    });
  }
});

describe('a hover', () => {
  it('is plain text for an editor that supports nothing else', async () => {
    const { hover } = await connectEditor({ textDocument: { hover: { contentFormat: ['plaintext'] } } });
    assert.deepEqual(await hover('10:32'), {
      kind: 'plaintext',
      value: [
        '2023-10-24 10:32:31.666 +08:00 · Tuesday',
        '',
        'UTC: 02:32:31.666 UTC',
        'Time zone: +08:00 from the nearby JVM GC log (gc.log)',
      ].join('\n'),
    });
  });

  it('has lists instead of tables for an editor that declares no Markdown parser', async () => {
    const { hover } = await connectEditor({ textDocument: { hover: { contentFormat: ['markdown'] } } });
    assert.deepEqual(await hover('10:32'), {
      kind: 'markdown',
      value: [
        '**2023-10-24 10:32:31.666 +08:00** · Tuesday',
        '',
        '---',
        '',
        '- UTC: 02:32:31.666 UTC',
        '- Time zone: +08:00 from the nearby JVM GC log (gc.log)',
      ].join('\n'),
    });
  });

  it('is Markdown for an editor that prefers it or states no preference', async () => {
    for (const format of [['markdown', 'plaintext'] as const, undefined]) {
      const contentFormat = format && { contentFormat: [...format] };
      const { hover } = await connectEditor({ textDocument: { hover: contentFormat ?? {} } });
      assert.equal(((await hover('0x2001')) as { kind: string }).kind, 'markdown');
    }
  });
});
