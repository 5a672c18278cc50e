import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Location } from 'vscode-languageserver/node';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { gcLog, tcpmonLine, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { runCli } from '../support/terminal.ts';

const UNTITLED = 'untitled:Untitled-1';

type Correlate = (uri: string, line: number) => Promise<Correlation>;

async function withEditor(
  folder: LogFolder,
  check: (correlate: Correlate, client: Client) => Promise<void>,
  clientCommands = true,
): Promise<void> {
  const settings = { zones: { 'zookeeper.log': '+08:00' } };
  const client = await connectClient({ folders: [folder], settings, clientCommands });
  const correlate: Correlate = async (uri, line) =>
    (await client.execute('logLens.correlate', {
      uri,
      line,
      provisional: false,
      scope: 'workspace',
    })) as Correlation;
  try {
    await check(correlate, client);
  } finally {
    client.dispose();
  }
}

const markIn = ({ logs }: Correlation, uri: string): number | undefined =>
  logs.find((log) => log.uri === uri)?.marked?.line;

describe('Correlate in a log that the editor shows differently', () => {
  const first = zookeeperLine('10:00:00,000', 'first');
  const warning = zookeeperLine('10:32:31,666', 'Read timed out', 'WARN');

  it('accepts a line that was decoded as GBK', async () => {
    const folder = new LogFolder();
    const [before = '', after = ''] = zookeeperLine('10:32:31,666', 'path /NAME/7 is gone').split('NAME');
    // The second byte of the last character is a letter in ASCII.
    const bytes = Buffer.of(0xc5, 0xe4, 0xd6, 0xc3, 0x81, 0x41);
    const name = new TextDecoder('gbk').decode(bytes);
    const uri = folder.write(
      'a/zookeeper.log',
      Buffer.concat([Buffer.from(first + before), bytes, Buffer.from(after)]),
    );
    await withEditor(folder, async (correlate, client) => {
      await client.open(uri, first + before + name + after);
      assert.equal((await correlate(uri, 1)).pivot.line, 1);
      await client.close(uri);
      await client.open(uri, first + before + name + after.replace('7', '8'));
      await assert.rejects(correlate(uri, 1), /has changed on disk/);
    });
  });

  it('gives a reference the columns of such a line', async () => {
    const folder = new LogFolder();
    const id = '0x2001776d0d90000';
    const [before = '', after = ''] = zookeeperLine('10:32:31,666', `/NAME belongs to ${id}`).split('NAME');
    const bytes = Buffer.of(0xc5, 0xe4, 0xd6, 0xc3);
    const uri = folder.write(
      'a/zookeeper.log',
      Buffer.concat([Buffer.from(before), bytes, Buffer.from(after)]),
    );
    const shown = before + new TextDecoder('gbk').decode(bytes) + after;
    await withEditor(folder, async (_, client) => {
      await client.open(uri, shown);
      const position = { line: 0, character: shown.indexOf(id) };
      const params = { textDocument: { uri }, position, context: { includeDeclaration: true } };
      const [found] = await client.connection.sendRequest<Location[]>('textDocument/references', params);
      assert.deepEqual(found?.range.start, position);
    });
  });

  const withProgressBar = `${first}10 %\r20 %\r30 %\r\n${warning}`;
  const logs = { 'a/zookeeper.log': warning, 'b/zookeeper.log': withProgressBar };

  it('counts lone carriage returns as VS Code does, before and after the log is opened', async () => {
    const folder = new LogFolder(logs);
    const uri = folder.uri('b/zookeeper.log');
    await withEditor(folder, async (correlate, client) => {
      assert.equal(markIn(await correlate(folder.uri('a/zookeeper.log'), 0), uri), 4);
      await client.open(uri, withProgressBar.replaceAll(/\r\n?/g, '\n'));
      const correlation = await correlate(uri, 4);
      assert.deepEqual([correlation.pivot.line, correlation.pivot.text], [4, 'Read timed out']);
      const again = await client.connection.sendRequest<Correlation>('logLens/members', { correlation });
      assert.equal(again.pivot.line, 4);
    });
  });

  it('does not count them for an editor that keeps them in its line', async () => {
    const folder = new LogFolder(logs);
    const uri = folder.uri('b/zookeeper.log');
    const check = async (correlate: Correlate, client: Client): Promise<void> => {
      await client.open(uri, withProgressBar);
      assert.equal(markIn(await correlate(folder.uri('a/zookeeper.log'), 0), uri), 2);
    };
    await withEditor(folder, check, false);
  });
});

describe('Correlate from a pasted line', () => {
  const lineOf = (myid: number): string =>
    `2023-10-24 10:32:3${myid},000 [myid:${myid}] - WARN  [QuorumPeer[myid=${myid}]:Follower@100] - Exception when following the leader\n`;
  const logs = {
    'zk-1/zookeeper.log': zookeeperLine('10:00:00,000', 'first') + lineOf(1),
    'zk-2/zookeeper.log': zookeeperLine('10:00:00,000', 'second', 'INFO', '2023-10-23') + lineOf(2),
  };

  for (const [name, text] of Object.entries({ 'two servers': lineOf(1) + lineOf(2), 'one line': lineOf(2) }))
    it(`starts in its own log, in an unsaved file of ${name}`, async () => {
      const folder = new LogFolder(logs);
      await withEditor(folder, async (correlate, client) => {
        await client.open(UNTITLED, text);
        const { pivot } = await correlate(UNTITLED, text.split('\n').length - 2);
        assert.deepEqual([pivot.uri, pivot.line], [folder.uri('zk-2/zookeeper.log'), 1]);
      });
    });

  it('takes a listed time below it for a time, and lets the editor ask for the day', async () => {
    const notes = `# Dropout\n\n${lineOf(2)}- 10:33:00 paged\n- \`10:32:20~10:32:21\` 重传 1 个 ~20s\n`;
    const folder = new LogFolder({ ...logs, 'notes.md': notes });
    await withEditor(folder, async (correlate) => {
      const uri = folder.uri('notes.md');
      await assert.rejects(correlate(uri, 3), { data: { timeWithoutDay: '10:33:00' } });
      await assert.rejects(correlate(uri, 4), { data: { timeWithoutDay: '10:32:20~10:32:21' } });
    });
  });
});

describe('the time zone of an answer', () => {
  it("is the servers' for a tcpmon row, as in the compact view", async () => {
    const folder = new LogFolder({
      'a/zookeeper.log': zookeeperLine('18:32:31,000', 'first'),
      'a/tcpmon.txt': tcpmonLine(1_698_143_551).repeat(3),
    });
    await withEditor(folder, async (correlate) =>
      assert.equal((await correlate(folder.uri('a/tcpmon.txt'), 0)).pivot.zoneOffsetMinutes, 480),
    );
  });

  it('is that of a GC log without other logs', async () => {
    const pause = gcLog('2023-10-24T10:32:31.000+0800').replace('12.345ms', '20000.000ms');
    const { path } = new LogFolder({ 'gc.log': gcLog('2023-10-24T10:00:00.000+0800') + pause });
    assert.match((await runCli(['incidents', path])).out, /times in \+08:00\n[^]*10:32:11/);
  });
});
