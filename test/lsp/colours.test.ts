import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import type { SemanticTokens } from 'vscode-languageserver/node';
import type { DetectionAnswer } from '../../server/src/protocol/detection.ts';
import { gcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient, type EditorOptions } from '../support/lspClient.ts';

const clients: Client[] = [];
after(() => {
  for (const client of clients) client.dispose();
});
async function connectEditor(editor: EditorOptions = {}): Promise<Client> {
  const client = await connectClient(editor);
  clients.push(client);
  return client;
}

const LOG = zookeeperLine('10:32:21,662', 'LOOKING').repeat(3);

async function openLog(
  client: Client,
  folder: LogFolder,
  name = 'zookeeper.log',
  text = LOG,
): Promise<string> {
  await client.open(folder.uri(name), text);
  return folder.uri(name);
}

const requestTokens = (
  client: Client,
  uri: string,
  method: string,
  lines?: [number, number],
): Promise<SemanticTokens> =>
  client.connection.sendRequest(`textDocument/semanticTokens/${method}`, {
    textDocument: { uri },
    ...(lines && {
      range: { start: { line: lines[0], character: 0 }, end: { line: lines[1], character: 0 } },
    }),
  });

/** Describes each token by its line, its length and the name of its type. */
function describeTokens(client: Client, { data }: SemanticTokens): string[] {
  const types = client.initialized.capabilities.semanticTokensProvider?.legend.tokenTypes ?? [];
  let line = 0;
  return Array.from({ length: data.length / 5 }, (_, index) => {
    const [deltaLine = 0, , length = 0, type = 0] = data.slice(5 * index, 5 * index + 4);
    line += deltaLine;
    return `${line} ${length} ${types[type] ?? ''}`;
  });
}

describe('semantic tokens', () => {
  it('are sent for a range, with custom token types, to the VS Code extension', async () => {
    const folder = new LogFolder({ 'zookeeper.log': LOG });
    const client = await connectEditor({ folders: [folder], clientCommands: true });
    const { range, full } = client.initialized.capabilities.semanticTokensProvider!;
    assert.deepEqual([range, full], [true, false]);
    const uri = await openLog(client, folder);
    assert.deepEqual(describeTokens(client, await requestTokens(client, uri, 'range', [1, 1])), [
      '1 23 logTimestamp',
      '1 4 logKey',
      '1 4 logThread',
      '1 10 logClass',
      '1 4 logQuiet',
      '1 7 logKeyword',
    ]);
  });

  it('are sent for the whole document, with standard types, to other editors', async () => {
    const folder = new LogFolder({ 'zookeeper.log': LOG });
    const client = await connectEditor({ folders: [folder] });
    const uri = await openLog(client, folder);
    const all = describeTokens(client, await requestTokens(client, uri, 'full'));
    assert.equal(all.length, 21);
    assert.deepEqual(all.slice(14, 17), ['2 23 comment', '2 4 parameter', '2 4 keyword']);
  });

  it('are empty for a file that is not a log', async () => {
    const folder = new LogFolder({ 'notes.txt': 'a note\n' });
    const client = await connectEditor({ folders: [folder] });
    const uri = await openLog(client, folder, 'notes.txt', 'a note\n');
    assert.deepEqual((await requestTokens(client, uri, 'range', [0, 1])).data, []);
  });
});

describe('format detection', () => {
  const ask = (client: Client, uri: string): Promise<DetectionAnswer | null> =>
    client.connection.sendRequest('logLens/detection', { uri });

  it('returns the format, the time zone and the lines that show versions', async () => {
    const banner = zookeeperLine(
      '10:32:21,662',
      'Server environment:zookeeper.version=3.5.9-83df9301, built on x',
    );
    const text = `${LOG}${banner}`;
    const folder = new LogFolder({
      'zookeeper.log': text,
      'gc.log': gcLog('2023-10-24T10:32:30.000+0800'),
    });
    const client = await connectEditor({ folders: [folder] });
    const answer = await ask(client, await openLog(client, folder, 'zookeeper.log', text));
    assert.deepEqual(answer, {
      format: 'ZooKeeper server log',
      dialect: 'log4j 1.2 layout, [myid:]',
      reason: '4 of 4 timestamped lines: log4j 1.2 layout, [myid:]',
      zone: { name: '+08:00', reason: 'from the nearby JVM GC log (gc.log)', assumed: false },
      clues: [{ what: 'ZooKeeper', value: '3.5.9-83df9301, built on x', line: 3 }],
    });
  });

  it('says why a file is not a log', async () => {
    const folder = new LogFolder({ 'notes.txt': 'a note\n' });
    const client = await connectEditor({ folders: [folder] });
    const answer = await ask(client, await openLog(client, folder, 'notes.txt', 'a note\n'));
    assert.deepEqual(answer?.clues, []);
    assert.match(answer.reason, /the file is not a JVM GC log, ZooKeeper server log/);
    assert.equal(answer.format, undefined);
    assert.equal(await ask(client, folder.uri('gone.log')), null);
  });
});
