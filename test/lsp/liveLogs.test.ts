import assert from 'node:assert/strict';
import { appendFileSync, renameSync, writeFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { generateLog } from '../reading/generatedLog.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';

const LARGE = generateLog({ seed: 95, records: 60_000, disorder: 900 });
const IN_UTC = { zones: { '*': 'UTC' } };

const correlate = async (client: Client, argument: object): Promise<Correlation> =>
  (await client.execute('logLens.correlate', { scope: 'workspace', ...argument })) as Correlation;

describe('requests about logs that are being written', () => {
  it('give a final answer with line numbers for appended lines, in a large log too', async () => {
    const folder = new LogFolder({ 'node9/zookeeper.log': zookeeperLine('10:00:00,000', 'old') });
    folder.write('node8/zookeeper.log', '');
    writeFileSync(folder.at('node8/zookeeper.log'), LARGE.bytes);
    const client = await connectClient({ folders: [folder], settings: IN_UTC });
    await correlate(client, { time: '2023-10-24T10:40:00Z', provisional: false });
    for (let round = 0; round < 3; round++) {
      for (const [name, message] of [
        ['node8', 'large'],
        ['node9', 'small'],
      ] as const)
        appendFileSync(
          folder.at(`${name}/zookeeper.log`),
          zookeeperLine(`10:0${round}:00,000`, `${message} ${round}`, 'WARN', '2024-01-01'),
        );
      const { logs } = await correlate(client, { time: `2024-01-01T10:0${round}:00Z` });
      assert.deepEqual(
        new Set(logs.map(({ nearest, provisional }) => [nearest?.text, nearest?.line, provisional])),
        new Set([
          [`small ${round}`, 1 + round, undefined],
          [`large ${round}`, LARGE.lineCount + round, undefined],
        ]),
      );
    }
    client.dispose();
  });

  /**
   * Opens a log in an editor, with a second log in the workspace. `show` replaces the editor's text, and
   * `ask` correlates from a line and returns the message that the server found there.
   */
  async function openWithNeighbour(lines: readonly string[]): Promise<{
    client: Client;
    folder: LogFolder;
    uri: string;
    show: (text: string) => Promise<void>;
    ask: (line: number) => Promise<string>;
  }> {
    const folder = new LogFolder({ 'node9/zookeeper.log': zookeeperLine('10:00:00,000', 'neighbour') });
    const uri = folder.write('node8/zookeeper.log', lines.join(''));
    const client = await connectClient({ folders: [folder], settings: IN_UTC });
    await client.open(uri, lines.join(''));
    let version = 1;
    const setEditorText = (text: string): Promise<void> =>
      client.connection.sendNotification('textDocument/didChange', {
        textDocument: { uri, version: ++version },
        contentChanges: [{ text }],
      });
    const correlatedText = async (line: number): Promise<string> =>
      (await correlate(client, { uri, line })).pivot.text;
    return { client, folder, uri, show: setEditorText, ask: correlatedText };
  }

  const line = (second: number): string =>
    zookeeperLine(`10:00:${String(second).padStart(2, '0')},000`, `second ${second}`);

  it('use the lines that the editor shows, both before and after it reloads the file', async () => {
    const {
      client,
      folder,
      uri,
      show: setEditorText,
      ask: correlatedText,
    } = await openWithNeighbour([line(1), line(2)]);
    const text = line(3);
    appendFileSync(folder.at('node8/zookeeper.log'), text);
    assert.equal(await correlatedText(1), 'second 2');
    assert.ok(await client.hover(uri, 1, 5));
    assert.equal(await client.hover(uri, 2, 5), undefined);
    await setEditorText(line(1) + line(2) + text);
    assert.match((await client.hover(uri, 2, 15)) ?? '', /10:00:03/);
    assert.equal(await correlatedText(2), 'second 3');
    assert.equal(await correlatedText(3), 'second 3', 'the empty line after the last');
    // A line that is written in two parts.
    appendFileSync(folder.at('node8/zookeeper.log'), line(4).slice(0, 60));
    await setEditorText(line(1) + line(2) + text + line(4).slice(0, 60));
    assert.ok(
      line(4)
        .slice(0, 60)
        .endsWith(await correlatedText(3)),
    );
    appendFileSync(folder.at('node8/zookeeper.log'), line(4).slice(60));
    await setEditorText(line(1) + line(2) + text + line(4));
    assert.equal(await correlatedText(3), 'second 4');
    client.dispose();
  });

  it('do not take wrapped lines that were joined for a change on disk', async () => {
    const { client, ask: correlatedText } = await openWithNeighbour([
      '[2023-10-24 10:00:01,000] INFO Opening socket connection to server zk1/10.0.0.1:2181. (org.apache.zookeeper.ClientCnxn)\n',
      '[2023-10-24 10:00:02,000] ERROR Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)\n',
      "kafka.common.InconsistentClusterIdException: The Cluster ID abc doesn't match stored clusterId Some(def) in meta.properties.\n",
    ]);
    assert.match(await correlatedText(1), /^Fatal error during KafkaServer startup/);
    client.dispose();
  });

  it('find the displayed line after it has moved in the file', async () => {
    const { client, folder, ask: correlatedText } = await openWithNeighbour([1, 2, 3, 4].map(line));
    writeFileSync(folder.at('node8/zookeeper.log'), line(3) + line(4) + line(5) + line(6));
    assert.equal(await correlatedText(2), 'second 3');
    assert.equal(await correlatedText(3), 'second 4');
    client.dispose();
  });

  it('are rejected with a message for a line that was rotated away, and answered after a reload', async () => {
    const {
      client,
      folder,
      uri,
      show: setEditorText,
      ask: correlatedText,
    } = await openWithNeighbour([line(1), line(2)]);
    renameSync(folder.at('node8/zookeeper.log'), folder.at('node8/zookeeper.log.1'));
    writeFileSync(folder.at('node8/zookeeper.log'), line(11) + line(12));
    await assert.rejects(
      correlatedText(1),
      /node8\/zookeeper\.log has changed on disk, and line 2 is no longer the line shown/,
    );
    assert.ok(await client.hover(uri, 1, 5), 'the displayed text still has hovers');
    await setEditorText(line(11) + line(12));
    assert.equal(await correlatedText(1), 'second 12');
    const { logs } = await correlate(client, { time: '2023-10-24T10:00:02Z' });
    assert.ok(
      logs.some(({ nearest }) => nearest?.text === 'second 2'),
      'the renamed one answers',
    );
    client.dispose();
  });
});
