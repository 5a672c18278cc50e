import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import type { Location, SymbolInformation } from 'vscode-languageserver/node';
import type { EditorPage, PageSubject } from '../../server/src/protocol/page.ts';
import type { SessionAnswer, SessionsAnswer } from '../../server/src/protocol/session.ts';
import { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { visibleLines } from '../support/markdown.ts';
import { ids, sessionLogs } from '../support/sessionLogs.ts';

const clients: Client[] = [];
after(() => clients.forEach((client) => client.dispose()));

const SERVER_8_LOG = 'node8/zookeeper.log';
const SERVER_9_LOG = 'node9/zookeeper.log';

async function openSessionEditor(clientCommands?: boolean): Promise<{ client: Client; folder: LogFolder }> {
  const folder = new LogFolder(sessionLogs);
  const client = await connectClient({
    folders: [folder],
    settings: { zones: { '*': '+08:00' } },
    ...(clientCommands === undefined ? {} : { clientCommands }),
  });
  clients.push(client);
  for (const name of [SERVER_8_LOG, SERVER_9_LOG] as const)
    await client.open(folder.uri(name), sessionLogs[name]);
  return { client, folder };
}

/** Finds the last occurrence of a text in a log. */
function positionOf(name: keyof typeof sessionLogs, text: string): { line: number; character: number } {
  const lines = sessionLogs[name].split('\n');
  const line = lines.findLastIndex((candidate) => candidate.includes(text));
  return { line, character: lines[line]!.indexOf(text) + 3 };
}

/**
 * Repeats a hover until the logs have been read. On a busy machine, the first hover may answer before that.
 */
async function completeHover(
  { client, folder }: Awaited<ReturnType<typeof openSessionEditor>>,
  id: string,
): Promise<string> {
  const { line, character } = positionOf(SERVER_9_LOG, id);
  for (;;) {
    const markdown = await client.hover(folder.uri(SERVER_9_LOG), line, character);
    assert.ok(markdown);
    if (!/still being read/i.test(markdown)) return markdown;
    assert.match(markdown, /myid \| `0x0[89]`/);
  }
}

describe('a hover on a session id that occurs in the logs', () => {
  it('decodes the id, summarises its lifetime, and names the command for its history', async () => {
    const editor = await openSessionEditor();
    const lines = visibleLines(await completeHover(editor, ids.falselyExpired));
    assert.deepEqual(lines, [
      `Session ${ids.falselyExpired} = 0x09 0078b320f9 0000`,
      'myid | 0x09 | 9 · node9 (10.255.0.143)',
      'timestamp | 0x0078b320f9 | host uptime 23 d 10:30:05.305 · role started 2023-10-24 10:30:05.305 +08:00',
      'counter | 0x0000 | 0',
      'Created 10:30:12 · closed by the client 10:41:00',
      `Full history: log-lens session ${ids.falselyExpired} FOLDER`,
    ]);
  });

  it('has the whole myid of a server above 255', async () => {
    const text = sessionLogs[SERVER_9_LOG].replaceAll(/(?<=myid[:=])9\b/g, '265');
    const folder = new LogFolder({ [SERVER_9_LOG]: text });
    const client = await connectClient({ folders: [folder] });
    clients.push(client);
    await client.open(folder.uri(SERVER_9_LOG), text);
    const [, myid = ''] = visibleLines(await completeHover({ client, folder }, ids.falselyExpired));
    assert.match(myid, /^myid \| 0x09 \| 265 · /);
  });

  it('is complete the first time after the incidents were listed, even on a busy machine', async (context) => {
    const { client, folder } = await openSessionEditor();
    await client.connection.sendRequest('workspace/executeCommand', { command: 'logLens.incidents' });
    context.mock.method(Snapshot.prototype, 'sessionsSoon', async function (this: Snapshot) {
      await new Promise((resolve) => setTimeout(resolve, 100));
      return this.sessions.all();
    });
    const { line, character } = positionOf(SERVER_9_LOG, ids.falselyExpired);
    const text = visibleLines(
      (await client.firstHover(folder.uri(SERVER_9_LOG), line, character)) ?? '',
    ).join('\n');
    assert.match(text, /closed by the client/);
    assert.doesNotMatch(text, /still being read/);
  });

  it('has History, References, Correlate and Copy links in our own client', async () => {
    const editor = await openSessionEditor(true);
    const markdown = await completeHover(editor, ids.expired);
    const links = [...markdown.matchAll(/\[([^\]]*)\]\(command:([\w.]+)\?([^)]*)\)/g)].map(
      ([, label, command, argument = '']) => [
        label,
        command,
        JSON.parse(decodeURIComponent(argument)) as unknown,
      ],
    );
    const position = positionOf(SERVER_9_LOG, ids.expired);
    assert.deepEqual(links, [
      ['History', 'logLens.showSessionHistory', [{ id: ids.expired }]],
      [
        'References',
        'logLens.findReferencesAt',
        [{ uri: editor.folder.uri(SERVER_9_LOG), ...position, character: position.character - 3 }],
      ],
      [
        'Correlate',
        'logLens.correlateAroundThisLine',
        [{ uri: editor.folder.uri(SERVER_9_LOG), line: position.line }],
      ],
      ['Copy', 'logLens.copyText', [{ text: ids.expired }]],
    ]);
  });
});

describe('the definition of a session', () => {
  it('is in the log of the server that created it, or else on the first line that names it', async () => {
    const { client, folder } = await openSessionEditor();
    const definition = async (
      id: string,
      name: keyof typeof sessionLogs = SERVER_9_LOG,
    ): Promise<string[]> => {
      const found = await client.connection.sendRequest<Location[]>('textDocument/definition', {
        textDocument: { uri: folder.uri(name) },
        position: positionOf(name, id),
      });
      return found.map(({ uri, range: { start, end } }) => {
        const file = uri === folder.uri(SERVER_8_LOG) ? SERVER_8_LOG : SERVER_9_LOG;
        const line = sessionLogs[file].split('\n')[start.line] ?? '';
        assert.equal(start.line, end.line);
        return `${file}: ${line.slice(0, 23)} ${line.slice(start.character, end.character)}`;
      });
    };
    assert.deepEqual(await definition(ids.expired), [
      `${SERVER_8_LOG}: 2023-10-24 10:30:11,000 ${ids.expired}`,
    ]);
    assert.deepEqual(await definition(ids.falselyExpired), [
      `${SERVER_9_LOG}: 2023-10-24 10:30:12,000 ${ids.falselyExpired}`,
    ]);
    assert.deepEqual(await definition(ids.foreign, SERVER_8_LOG), [
      `${SERVER_8_LOG}: 2023-10-24 10:30:13,000 ${ids.foreign}`,
    ]);
    // The definition of a zxid is its first occurrence.
    assert.deepEqual(await definition('0x11200000004'), [
      `${SERVER_9_LOG}: 2023-10-24 10:40:10,400 0x11200000004`,
    ]);
  });

  it('is found among the workspace symbols', async () => {
    const { client, folder } = await openSessionEditor();
    const query = ids.expired.slice(0, 14);
    const found = await client.connection.sendRequest<SymbolInformation[]>('workspace/symbol', { query });
    assert.deepEqual(
      found.map(({ name, location, containerName }) => [
        name,
        location.uri,
        location.range.start.line,
        containerName,
      ]),
      [
        [ids.closed, folder.uri(SERVER_8_LOG), 11, 'session created on server 8 · 2 logs, 3 lines'],
        [ids.expired, folder.uri(SERVER_8_LOG), 12, 'session created on server 8 · 2 logs, 5 lines'],
      ],
    );
  });
});

describe('the commands about sessions', () => {
  it('logLens.session returns the creating server, its role start and the line count', async () => {
    const { client } = await openSessionEditor();
    const answer = (await client.execute('logLens.session', { id: ids.second })) as SessionAnswer;
    assert.ok(Math.abs((answer.roleStart?.instant ?? 0) - Date.parse('2023-10-24T10:40:04.010+08:00')) <= 12);
    assert.deepEqual(
      [answer.logs?.mintedBy?.name, answer.logs?.seen?.lines, answer.logs?.pending],
      ['node8', 1, []],
    );
  });

  it('logLens/page links each event in the history of a session to its line', async () => {
    const { client, folder } = await openSessionEditor();
    const ask = (about: PageSubject): Promise<EditorPage> =>
      client.connection.sendRequest('logLens/page', { about });
    const { title, body } = await ask({ session: ids.falselyExpired });
    assert.equal(title, `Session ${ids.falselyExpired}`);
    assert.match(body, / = 0x09 0078b320f9 0000/);
    assert.deepEqual(
      [...body.matchAll(/href="command:logLens\.openEvidence\?([^"]*)"><code>([^<]*)/g)].map(
        ([, query = '', position]): unknown => [position, JSON.parse(decodeURIComponent(query))],
      ),
      (
        [
          [SERVER_9_LOG, 13],
          [SERVER_9_LOG, 17],
          [SERVER_8_LOG, 23],
        ] as const
      ).map(([name, line]) => [`${name}:${line}`, [{ uri: folder.uri(name), line: line - 1 }]]),
    );
    const decoded = await ask({ session: ids.falselyExpired, decodeOnly: true });
    assert.match(decoded.body, />counter<\/th><td>0x0000 · 0</);
    assert.doesNotMatch(decoded.body, /History/);
    await assert.rejects(ask({ session: 'nothing' }), /"nothing" is not a session id/);
  });

  it('logLens.sessions lists the sessions', async () => {
    const { client } = await openSessionEditor();
    const { sessions, more, collisions } = (await client.execute('logLens.sessions', {})) as SessionsAnswer;
    assert.deepEqual([sessions.length, more, collisions], [5, 0, []]);
  });
});
