import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import {
  CancellationTokenSource,
  type CodeAction,
  type CodeLens,
  LSPErrorCodes,
  type ResponseError,
} from 'vscode-languageserver/node';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { InventoryAnswer, RecogniseAnswer } from '../../server/src/protocol/methods.ts';
import type { RecordsAnswer } from '../../server/src/protocol/records.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { gcLog, tcpmonLine, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient, type EditorOptions } from '../support/lspClient.ts';
import { assertHarmless, visibleLines } from '../support/markdown.ts';

const clients: Client[] = [];
after(() => {
  for (const client of clients) client.dispose();
});
async function connectEditor(editor: EditorOptions = {}): Promise<Client> {
  const client = await connectClient(editor);
  clients.push(client);
  return client;
}

/** Servers 9 and 8 in Shanghai and server 7 in New York, each with a GC log that shows its time zone. */
const TEXTS = {
  'node9/zookeeper.log':
    zookeeperLine('10:32:21,662', 'before') +
    zookeeperLine('10:32:31,666', 'Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded', 'WARN'),
  'node9/gc.log': gcLog('2023-10-24T10:32:30.000+0800'),
  'node9/metrics.txt': tcpmonLine(1698114751),
  'node8/zookeeper.log': zookeeperLine('10:32:31,687', 'GOODBYE', 'WARN'),
  'node8/gc.log': gcLog('2023-10-24T10:00:00.000+0800'),
  'node7/zookeeper.log': zookeeperLine('22:32:31,766', 'Notification', 'INFO', '2023-10-23'),
  'node7/gc.log': gcLog('2023-10-23T22:00:00.000-0400'),
};
const PIVOT = 'node9/zookeeper.log';
const incident = (): LogFolder => new LogFolder(TEXTS);
const text = (name: keyof typeof TEXTS): string => TEXTS[name];

const explanations = ({ logs }: Correlation, folder: LogFolder): string[] =>
  logs.map(({ uri, explanation }) => `${decodeURI(uri.slice(folder.uri().length + 1))}: ${explanation}`);

async function correlate(client: Client, argument: unknown): Promise<Correlation> {
  return (await client.execute('logLens.correlate', argument)) as Correlation;
}

const isResponseError = (code: number, message: RegExp) => (error: ResponseError) => {
  assert.equal(error.code, code);
  assert.match(error.message, message);
  return true;
};

describe('the server announces its capabilities', () => {
  it('to any editor', async () => {
    const { initialized } = await connectEditor();
    assert.deepEqual(initialized.serverInfo, { name: 'ZooKeeper Log Lens' });
    const { hoverProvider, executeCommandProvider, codeActionProvider, codeLensProvider } =
      initialized.capabilities;
    assert.equal(hoverProvider, true);
    for (const command of ['logLens.correlate', 'logLens.records', 'logLens.session']) {
      assert.ok(executeCommandProvider?.commands.includes(command), command);
    }
    assert.equal(codeActionProvider, undefined, 'an editor without our commands gets no action');
    assert.equal(codeLensProvider, undefined, 'nor lenses');
  });

  it('including code actions and lenses, to an editor that has our commands', async () => {
    const { initialized } = await connectEditor({ clientCommands: true });
    assert.equal(initialized.capabilities.codeActionProvider, true);
    assert.deepEqual(initialized.capabilities.codeLensProvider, {});
  });
});

describe('a hover', () => {
  it('shows the time in the time zone of the nearby GC log, whether or not that is open', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    await client.open(folder.uri(PIVOT), text(PIVOT));
    assert.deepEqual(visibleLines((await client.hover(folder.uri(PIVOT), 1, 3))!), [
      '2023-10-24 10:32:31.666 +08:00 · Tuesday',
      'UTC | 02:32:31.666 UTC',
      '-04:00 | 2023-10-23 22:32:31.666 -04:00',
      'Time zone | +08:00 from the nearby JVM GC log (gc.log)',
      'Gaps | +10.004 s since the previous entry',
    ]);
  });

  it('waits for the settings only if it depends on the time zone', async () => {
    const folder = incident();
    const settings = { zones: { node9: 'UTC' } };
    const client = await connectEditor({
      folders: [folder],
      settings,
      pullsSettings: true,
      configurationDelayMs: 1_000,
    });
    const uri = folder.uri(PIVOT);
    await client.open(uri, text(PIVOT));
    const order: string[] = [];
    const [timeHover, classHover] = await Promise.all([
      client.hover(uri, 1, 3).finally(() => order.push('moment')),
      client.hover(uri, 1, text(PIVOT).indexOf('QuorumPeer')).finally(() => order.push('class')),
    ]);
    assert.deepEqual(order, ['class', 'moment']);
    assert.match(visibleLines(timeHover!).join(), /Time zone \| UTC set by you for "node9"/);
    assert.match(visibleLines(classHover!).join(), /QuorumPeer/);
  });

  it('has a link to correlate only if the editor has the command', async () => {
    const folder = incident();
    for (const clientCommands of [undefined, false, true]) {
      const client = await connectEditor({
        folders: [folder],
        ...(clientCommands === undefined ? {} : { clientCommands }),
      });
      await client.open(folder.uri(PIVOT), text(PIVOT));
      const markdown = (await client.hover(folder.uri(PIVOT), 1, 3))!;
      assert.equal(markdown.includes('command:'), clientCommands === true);
      if (!clientCommands) assertHarmless(markdown);
    }
  });

  it('is absent outside tokens, in a file that is not a log, and in one that is not open', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const notes = folder.write('notes.txt', 'session 0x2001776d0d90000\n');
    await client.open(folder.uri(PIVOT), text(PIVOT));
    await client.open(notes, 'session 0x2001776d0d90000\n');
    assert.equal(await client.hover(folder.uri(PIVOT), 0, 40), undefined);
    assert.equal(await client.hover(folder.uri(PIVOT), 99, 0), undefined);
    assert.equal(await client.hover(notes, 0, 12), undefined);
    assert.equal(await client.hover(folder.uri('node8/zookeeper.log'), 0, 0), undefined);
  });

  it('works in an unsaved text, and does not use that text after it is closed', async () => {
    const client = await connectEditor();
    const uri = 'untitled:Untitled-1';
    await client.open(uri, zookeeperLine('10:00:00,000', 'first'));
    assert.match((await client.hover(uri, 0, 0))!, /10:00:00\.000/);
    await client.close(uri);
    await client.open(uri, 'session 0x2001776d0d90000 in a note that is no log');
    assert.equal(await client.hover(uri, 0, 10), undefined);
  });

  it('works in pasted lines without timestamps, and shows no time there', async () => {
    const client = await connectEditor();
    await client.open(
      'untitled:Untitled-1',
      'Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded',
    );
    assert.match((await client.hover('untitled:Untitled-1', 0, 20))!, /0x2001776d0d90000/);
    const meaning = (await client.hover('untitled:Untitled-1', 0, 2))!;
    assert.match(meaning, /expiring this session/);
    assert.doesNotMatch(meaning, /\d\d:\d\d/);
    const trace = `org.apache.zookeeper.KeeperException$SessionExpiredException: KeeperErrorCode = Session expired
\tat org.apache.zookeeper.ZooKeeper.exists(ZooKeeper.java:1)`;
    await client.open('untitled:Untitled-2', trace);
    assert.match((await client.hover('untitled:Untitled-2', 0, 85))!, /ephemeral znodes/);
  });

  it('counts a lone carriage return as a line break, as editors do', async () => {
    const client = await connectEditor();
    const uri = 'untitled:Untitled-1';
    const progressBar = zookeeperLine('10:00:00,000', '10 %\r20 %\r30 %');
    await client.open(uri, progressBar + zookeeperLine('10:00:01,000', 'session 0x2001776d0d90000'));
    assert.equal(await client.hover(uri, 1, 0), undefined);
    assert.match((await client.hover(uri, 3, 0))!, /10:00:01\.000/);
    assert.match((await client.hover(uri, 3, 81))!, /0x2001776d0d90000/);
    assert.equal(
      visibleLines((await client.hover(uri, 0, 0))!).at(-1),
      'Gaps | 1.000 s until the next entry',
    );
  });

  it('follows the text after an edit', async () => {
    const client = await connectEditor();
    const uri = 'untitled:Untitled-1';
    await client.open(uri, zookeeperLine('10:00:00,000', 'first'));
    await client.connection.sendNotification('textDocument/didChange', {
      textDocument: { uri, version: 2 },
      contentChanges: [
        {
          range: { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } },
          text: zookeeperLine('09:00:00,000', 'earlier'),
        },
      ],
    });
    assert.match((await client.hover(uri, 0, 0))!, /09:00:00\.000/);
    assert.match((await client.hover(uri, 1, 0))!, /10:00:00\.000/);
  });
});

describe('logLens.correlate', () => {
  const settings = { correlate: { scope: 'open' } };

  it('answers from all logs of the workspace, whatever else is open', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    await client.connection.sendNotification('logLens/openTabs', {
      uris: [folder.uri(PIVOT), folder.uri('node8/zookeeper.log')],
    });
    const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
    assert.deepEqual(answer.scope, {
      name: 'workspace',
      reason: 'all logs in the workspace',
      isComplete: true,
    });
    assert.equal(answer.logs.length, Object.keys(TEXTS).length - 1);
  });

  it('uses only open tabs if that is set, with time zones from closed logs', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder], settings });
    for (const name of [PIVOT, 'node7/zookeeper.log', 'node8/zookeeper.log'] as const) {
      await client.open(folder.uri(name), text(name));
    }
    const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
    assert.deepEqual(answer.scope, { name: 'open', reason: 'the logs in open tabs' });
    assert.deepEqual(explanations(answer, folder), [
      'node8/zookeeper.log: 21 ms after, the first entry in this log',
      'node7/zookeeper.log: 0.1 s after, the first entry in this log',
    ]);
    assert.deepEqual(
      answer.logs.map(({ node, zone }) => [node, zone.name, zone.assumed]),
      [
        ['node8', '+08:00', false],
        ['node7', '-04:00', false],
      ],
    );
  });

  it('returns the documented fields', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const argument = { uri: folder.uri(PIVOT), line: 1, windowMs: 2000, maxPerLog: 5, scope: 'workspace' };
    const answer = await correlate(client, argument);
    const instant = 1698114751666;
    const zone = { name: '+08:00', reason: 'from the nearby JVM GC log (gc.log)', assumed: false };
    assert.deepEqual(answer.pivot, {
      line: 1,
      endLine: 1,
      byteOffset: Buffer.byteLength(zookeeperLine('10:32:21,662', 'before')),
      instant,
      deltaMs: 0,
      level: 'WARN',
      text: 'Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded',
      uri: folder.uri(PIVOT),
      node: 'node9',
      zone,
      offsetMs: 0,
      zoneOffsetMinutes: 480,
    });
    assert.deepEqual(answer.window, { from: instant - 2000, to: instant + 2000, reason: '±2 s' });
    assert.deepEqual(answer.pending, []);
    const hit = {
      line: 0,
      endLine: 0,
      byteOffset: 0,
      instant: instant + 21,
      deltaMs: 21,
      level: 'WARN',
      text: 'GOODBYE',
    };
    assert.deepEqual(answer.logs[0], {
      uri: folder.uri('node8/zookeeper.log'),
      node: 'node8',
      format: 'zookeeper',
      zone,
      offsetMs: 0,
      landing: 'after',
      explanation: '21 ms after, the first entry in this log',
      nearest: hit,
      marked: { ...hit, rule: 'warning' },
      hits: [hit],
      more: 0,
    });
    assert.equal(answer.logs.length, Object.keys(TEXTS).length - 1, 'every other log is listed');
  });

  it('answers around a time with a UTC offset', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const answer = await correlate(client, { time: '2023-10-24T02:32:31.666Z', scope: 'workspace' });
    assert.equal(answer.pivot.instant, 1698114751666);
    assert.equal(answer.pivot.uri, undefined);
    assert.equal(explanations(answer, folder).length, Object.keys(TEXTS).length);
    assert.equal(explanations(answer, folder)[0], 'node9/zookeeper.log: same millisecond');
  });

  it('widens to the workspace when no other log is open, and says so', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder], settings });
    await client.open(folder.uri(PIVOT), text(PIVOT));
    const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
    assert.deepEqual(answer.scope, {
      name: 'workspace',
      reason: 'all logs in the workspace, because no other log is open',
    });
    assert.equal(answer.logs.length, Object.keys(TEXTS).length - 1);
  });

  it('does not widen an explicit scope', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    await client.open(folder.uri(PIVOT), text(PIVOT));
    const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1, scope: 'open' });
    assert.deepEqual([answer.scope.name, answer.logs], ['open', []]);
  });

  it('includes open tabs for which the editor sent no didOpen', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder], settings });
    await client.open(folder.uri(PIVOT), text(PIVOT));
    await client.connection.sendNotification('logLens/openTabs', {
      uris: [folder.uri(PIVOT), folder.uri('node7/zookeeper.log')],
    });
    const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
    assert.deepEqual(
      [answer.scope.name, ...explanations(answer, folder)],
      ['open', 'node7/zookeeper.log: 0.1 s after, the first entry in this log'],
    );
  });

  it('reports a tab whose file is missing, and leaves out non-logs', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder], settings });
    const uris = [folder.uri(PIVOT), folder.uri('gone/zookeeper.log'), folder.uri('node8/zookeeper.log')];
    uris.push(folder.write('notes.txt', 'Dear diary\n'));
    await client.connection.sendNotification('logLens/openTabs', { uris });
    assert.deepEqual(explanations(await correlate(client, { uri: uris[0], line: 1 }), folder), [
      'node8/zookeeper.log: 21 ms after, the first entry in this log',
      'gone/zookeeper.log: cannot be read: no such file',
    ]);
  });

  it('counts a log once, however the editor encodes its URI', async () => {
    const folder = new LogFolder({
      'it (8)/zookeeper.log': zookeeperLine('10:00:00,000', 'LOOKING'),
      'a+b/zookeeper.log': zookeeperLine('10:00:00,000', 'LOOKING'),
    });
    const client = await connectEditor({ folders: [folder] });
    const encoded = (name: string): string =>
      `${folder.uri()}/${name.split('/').map(encodeURIComponent).join('/')}`.replace(
        /[()]/g,
        (sign) => `%${sign.charCodeAt(0).toString(16)}`,
      );
    await client.open(encoded('it (8)/zookeeper.log'), zookeeperLine('10:00:00,000', 'LOOKING'));
    const answer = await correlate(client, { uri: encoded('it (8)/zookeeper.log'), line: 0 });
    assert.equal(answer.pivot.uri, encoded('it (8)/zookeeper.log'));
    assert.deepEqual(
      answer.logs.map(({ uri }) => decodeURIComponent(uri.split('/').at(-2)!)),
      ['a+b'],
    );
  });

  const invalidArguments: [string, (folder: LogFolder) => unknown, RegExp][] = [
    ['an invalid time', () => ({ time: '2023-10-24T25:32:31' }), /is not a valid time/],
    ['a line past the end', (folder) => ({ uri: folder.uri(PIVOT), line: 9 }), /^Line 10 is past the end/],
    [
      'a file that is gone',
      (folder) => ({ uri: folder.uri('x.log'), line: 0 }),
      /^x\.log: cannot be read: no such file/,
    ],
    [
      'a file that is not a log',
      (folder) => ({ uri: folder.write('n.txt', 'Hi\n'), line: 0 }),
      /^n\.txt: not in a supported log format/,
    ],
    ['nothing', () => ({}), /^Specify either/],
    [
      'a line that is not a number',
      (folder) => ({ uri: folder.uri(PIVOT), line: 'first' }),
      /^Specify either/,
    ],
    ['an invalid URI', () => ({ uri: 7, line: 0 }), /^Specify either/],
  ];
  for (const [what, argument, message] of invalidArguments) {
    it(`rejects ${what} with a message`, async () => {
      const folder = incident();
      const client = await connectEditor({ folders: [folder] });
      await assert.rejects(
        correlate(client, argument(folder)),
        isResponseError(LSPErrorCodes.RequestFailed, message),
      );
      assert.deepEqual(client.messages, [], 'it is not logged as an internal error');
    });
  }
});

describe('other commands', () => {
  it('logLens.records returns the records of part of a log', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const answer = (await client.execute('logLens.records', {
      uri: folder.uri(PIVOT),
      fromLine: 0,
      toLine: 1,
      limit: 1,
    })) as RecordsAnswer;
    assert.equal(answer.next, 1);
    assert.deepEqual(
      answer.records.map(({ line, time, zone, node }) => [line, time, zone, node]),
      [[0, '2023-10-24T10:32:21.662+08:00', '+08:00', 'node9']],
    );
  });

  it('logLens.session parses an id in any form, and rejects other text', async () => {
    const client = await connectEditor();
    const expected = {
      id: '0x2001776d0d90000',
      myid: 2,
      counter: 0,
      stampMs: 393_662_681,
      clock: 'monotonic',
      hash: -757_524_618,
    };
    for (const id of ['0x2001776d0d90000', '144140987153317888', '0x0x2001776d0d90000']) {
      const { reason, ...decoded } = (await client.execute('logLens.session', { id })) as { reason: string };
      assert.deepEqual(decoded, expected);
      assert.match(reason, /^The timestamp is host uptime /);
    }
    await assert.rejects(
      client.execute('logLens.session', { id: 'mine' }),
      isResponseError(LSPErrorCodes.RequestFailed, /"mine" is not a session id/),
    );
  });

  it('logLens/recognise returns the language of a text, or why it has none', async () => {
    const { connection } = await connectEditor();
    const recognise = (name: string, head: string): Promise<RecogniseAnswer> =>
      connection.sendRequest('logLens/recognise', { name, head });
    const languages = await Promise.all(
      [text(PIVOT), text('node9/gc.log'), text('node9/metrics.txt')].map((head) => recognise('a.txt', head)),
    );
    assert.deepEqual(
      languages.map(({ languageId }) => languageId),
      ['zookeeper-log', 'gc-log', 'tcpmon-export'],
    );
    const refused = await recognise('zookeeper.log', 'Dear diary');
    assert.equal(refused.languageId, undefined);
    assert.match(refused.reason, /ZooKeeper server log: .*JVM GC log: .*tcpmon export: /);
  });

  it('logLens/inventory counts the logs of the workspace and their servers', async () => {
    const { connection } = await connectEditor({ folders: [incident()] });
    const { formats, nodes } = await connection.sendRequest<InventoryAnswer>('logLens/inventory', {});
    assert.equal(nodes, 3);
    assert.deepEqual(Object.fromEntries(formats.map(({ title, count }) => [title, count])), {
      'ZooKeeper server log': 3,
      'JVM GC log': 3,
      'tcpmon export': 1,
    });
  });

  it('logLens/evidence renders a correlation as Markdown, with relative paths', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const correlation = await correlate(client, { uri: folder.uri(PIVOT), line: 1, scope: 'workspace' });
    const markdown = await client.connection.sendRequest<string>('logLens/evidence', { correlation });
    assert.match(
      markdown,
      /^### Around 2023-10-24 10:32:31\.666 \+08:00 on node9\/zookeeper\.log:2 \(±5 s\)\n/,
    );
    assert.match(markdown, /^#### node8\/zookeeper\.log:1 · 21 ms after, the first entry in this log$/m);
  });

  it('an unknown command is rejected', async () => {
    const client = await connectEditor();
    await assert.rejects(
      client.execute('logLens.dance'),
      isResponseError(LSPErrorCodes.RequestFailed, /There is no command logLens\.dance/),
    );
  });
});

describe('settings', () => {
  const settings = {
    correlate: { windowSeconds: 1, scope: 'workspace' },
    zones: { node9: 'UTC' },
    codeLens: { enabled: true },
  };

  for (const pullsSettings of [true, false]) {
    it(`apply from the first request when the editor ${pullsSettings ? 'is asked for them' : 'pushes them'}`, async () => {
      const folder = incident();
      const client = await connectEditor({
        folders: [folder],
        settings,
        pullsSettings,
        configurationDelayMs: 50,
      });
      const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
      assert.equal(answer.window.reason, '±1 s');
      assert.equal(answer.scope.reason, 'all logs in the workspace');
      assert.deepEqual(answer.pivot.zone, { name: 'UTC', reason: 'set by you for "node9"', assumed: false });
    });

    it(`can change while the server runs when the editor ${pullsSettings ? 'is asked for them' : 'pushes them'}`, async () => {
      const folder = incident();
      const client = await connectEditor({ folders: [folder], settings, pullsSettings });
      await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
      client.settings = { correlate: { windowSeconds: 2 } };
      await client.connection.sendNotification('workspace/didChangeConfiguration', {
        settings: pullsSettings ? null : { logLens: client.settings },
      });
      const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
      assert.equal(answer.window.reason, '±2 s');
      assert.equal(answer.pivot.zone.name, '+08:00');
    });
  }

  it('show code lenses above warnings if they are enabled', async () => {
    const folder = incident();
    const uri = folder.uri(PIVOT);
    const lensesWith = async (section: unknown): Promise<CodeLens[]> => {
      const client = await connectEditor({ folders: [folder], clientCommands: true, settings: section });
      await client.open(uri, text(PIVOT));
      return client.connection.sendRequest('textDocument/codeLens', { textDocument: { uri } });
    };
    assert.deepEqual(await lensesWith({}), []);
    const start = { line: 1, character: 0 };
    assert.deepEqual(await lensesWith(settings), [
      {
        range: { start, end: start },
        command: {
          title: 'Correlate Around This Line',
          command: 'logLens.correlateAroundThisLine',
          arguments: [{ uri, line: 1 }],
        },
      },
    ]);
  });
});

it('a code action correlates around the line', async () => {
  const folder = incident();
  const client = await connectEditor({ folders: [folder], clientCommands: true });
  const uri = folder.uri(PIVOT);
  await client.open(uri, text(PIVOT));
  const start = { line: 1, character: 7 };
  const actions = await client.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri },
    range: { start, end: start },
    context: { diagnostics: [] },
  });
  assert.deepEqual(
    actions.map(({ title, command }) => [title, command?.command, command?.arguments]),
    [['Correlate Around This Line', 'logLens.correlateAroundThisLine', [{ uri, line: 1 }]]],
  );
});

it('workspace folders can be added and removed', async () => {
  const first = incident();
  // Not a copy of the first folder: a copied log is left out as soon as the servers are identified.
  const second = new LogFolder({ 'node6/zookeeper.log': zookeeperLine('10:32:31,701', 'Notification') });
  const client = await connectEditor({ folders: [first] });
  const ask = async (): Promise<string[]> => {
    const argument = { uri: first.uri(PIVOT), line: 1, scope: 'workspace', provisional: false };
    return (await correlate(client, argument)).logs.map(({ uri }) => uri).sort();
  };
  const others = Object.keys(TEXTS)
    .flatMap((name) => (name === PIVOT ? [] : first.uri(name)))
    .sort();
  const both = [...others, second.uri('node6/zookeeper.log')].sort();
  assert.deepEqual(await ask(), others);
  const event = (added: LogFolder[], removed: LogFolder[]): Promise<void> =>
    client.connection.sendNotification('workspace/didChangeWorkspaceFolders', {
      event: {
        added: added.map((folder) => ({ uri: folder.uri(), name: 'case' })),
        removed: removed.map((folder) => ({ uri: folder.uri(), name: 'case' })),
      },
    });
  await event([second], []);
  assert.deepEqual(await ask(), both);
  await client.connection.sendNotification('workspace/didChangeWorkspaceFolders', {
    event: { added: [{ uri: 'vscode-vfs://github/a/b', name: 'elsewhere' }], removed: [] },
  });
  assert.deepEqual(await ask(), both, 'a virtual folder is ignored');
  await event([], [second]);
  assert.deepEqual(await ask(), others);
});

describe('error handling', () => {
  it('a cancelled request is answered as cancelled and does no work', async (t) => {
    const folder = incident();
    // A correlation begins with a snapshot for its log.
    const snapshot = t.mock.method(Workspace.prototype, 'logsFirst');
    const hasStarted = (): boolean =>
      snapshot.mock.calls.some((call) => call.arguments[0] === folder.uri(PIVOT));
    const client = await connectEditor({ folders: [folder] });
    const cancel = new CancellationTokenSource();
    const argument = { uri: folder.uri(PIVOT), line: 1, scope: 'workspace' };
    const answer = client.connection.sendRequest(
      'workspace/executeCommand',
      { command: 'logLens.correlate', arguments: [argument] },
      cancel.token,
    );
    cancel.cancel();
    await assert.rejects(answer, isResponseError(LSPErrorCodes.RequestCancelled, /cancelled/));
    assert.equal(hasStarted(), false);
    await correlate(client, argument);
    assert.equal(hasStarted(), true, 'the same request starts if it is not cancelled');
    assert.deepEqual(client.messages, []);
  });

  it('a cancelled request does not affect concurrent ones', async () => {
    const line = zookeeperLine('10:00:00,000', 'x'.repeat(150));
    const folder = new LogFolder({
      'a/zookeeper.log': line.repeat(60_000),
      'b/zookeeper.log': line.repeat(60_000),
    });
    const client = await connectEditor({ folders: [folder] });
    const argument = { uri: folder.uri('a/zookeeper.log'), line: 1, scope: 'workspace', maxPerLog: 1 };
    const cancel = new CancellationTokenSource();
    const cancelled = client.connection.sendRequest(
      'workspace/executeCommand',
      { command: 'logLens.correlate', arguments: [argument] },
      cancel.token,
    );
    const waiting = correlate(client, argument);
    const outcome = assert.rejects(cancelled, isResponseError(LSPErrorCodes.RequestCancelled, /cancelled/));
    await new Promise((resolve) => setTimeout(resolve, 3));
    cancel.cancel();
    await outcome;
    const answer = await waiting;
    assert.deepEqual(
      answer.logs.map(({ landing, more }) => [landing, more]),
      [['exact', 59_999]],
    );
    assert.deepEqual(client.messages, []);
  });

  it('an internal error fails only one request, and is logged', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const invalid = { correlation: { pivot: null } };
    const request = client.connection.sendRequest('logLens/evidence', invalid);
    await assert.rejects(
      request,
      isResponseError(LSPErrorCodes.RequestFailed, /See its output channel for details/),
    );
    assert.equal(client.messages.length, 1);
    assert.match(client.messages[0]!, /^logLens\/evidence: TypeError/);
    const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1, scope: 'workspace' });
    assert.equal(answer.logs.length, Object.keys(TEXTS).length - 1);
  });

  it('the empty line after the last maps to the last record, and a line beyond it is rejected', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const uri = folder.uri(PIVOT);
    const count = TEXTS[PIVOT].trimEnd().split('\n').length;
    // A provisional answer lacks the server until that is identified.
    const pivotOn = async (line: number): Promise<unknown> =>
      (await correlate(client, { uri, line, provisional: false })).pivot;
    assert.deepEqual(await pivotOn(count), await pivotOn(count - 1));
    const beyond = correlate(client, { uri, line: count + 1 });
    await assert.rejects(beyond, isResponseError(LSPErrorCodes.RequestFailed, /is past the end/));
  });

  it('a URI on another machine does not break a correlation', async () => {
    const folder = incident();
    const client = await connectEditor({ folders: [folder] });
    const uris = [
      folder.uri(PIVOT),
      folder.uri('node8/zookeeper.log'),
      'file://host/share/zookeeper.log',
      'file:///%2F',
    ];
    await client.connection.sendNotification('logLens/openTabs', { uris });
    const answer = await correlate(client, { uri: folder.uri(PIVOT), line: 1 });
    assert.equal(answer.logs[0]?.explanation, '21 ms after, the first entry in this log');
  });
});
