import assert from 'node:assert/strict';
import { appendFileSync, chmodSync, readFileSync, rmSync, renameSync, writeFileSync } from 'node:fs';
import { after, describe, it } from 'node:test';
import {
  CancellationTokenSource,
  type CodeAction,
  type CodeLens,
  type DocumentSymbol,
  type FoldingRange,
  LSPErrorCodes,
  type ResponseError,
  type SemanticTokens,
} from 'vscode-languageserver/node';
import { sliceUri } from '../../../server/src/protocol/documentUris.ts';
import {
  type Correlation,
  type NamedLog,
  type RecordsAnswer,
  requests,
  type LogDisplayInfo,
  type SliceAnswer,
  type SliceParams,
  type SliceState,
} from '../../../server/src/protocol/index.ts';
import { gcLog, uptimeGcLog, zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { type Client, connectClient, type EditorOptions } from '../../support/lspClient.ts';
import { IS_WINDOWS, NEEDS_UNLINK } from '../../support/platform.ts';

const clients: Client[] = [];
after(() => {
  for (const client of clients) client.dispose();
});
async function editorWith(editor: EditorOptions = {}): Promise<Client> {
  const client = await connectClient(editor);
  clients.push(client);
  return client;
}

const refusedWith =
  (message: RegExp) =>
  (error: ResponseError): true => {
    assert.equal(error.code, LSPErrorCodes.RequestFailed);
    assert.match(error.message, message);
    return true;
  };

/**
 * The large log has ten records per second from 10:00:00, and a warning with a stack trace every 1,000
 * records.
 */
const RECORDS = 20_000;
const time = (index: number): string =>
  new Date(Date.UTC(2023, 9, 24, 10) + index * 100).toISOString().slice(11, 23).replace('.', ',');
const INDEX_OF_TRACE = 500;
const record = (index: number): string =>
  index % 1_000 === INDEX_OF_TRACE
    ? `${zookeeperLine(time(index), `Exception when following the leader ${index}`, 'WARN')}java.net.SocketTimeoutException: Read timed out\n\tat java.net.SocketInputStream.read(SocketInputStream.java:171)\n`
    : zookeeperLine(
        time(index),
        `Expiring session 0x2001776d0d9${(index + 0x1000).toString(16)}, timeout of 4000ms exceeded`,
      );
const LARGE_LOG = Array.from({ length: RECORDS }, (_, index) => record(index)).join('');
const LINES = LARGE_LOG.split('\n').slice(0, -1);
const SIZE = 128 * 1024;

const logs = (): LogFolder =>
  new LogFolder({
    'node1/zookeeper.log': LARGE_LOG,
    'node1/gc.log': gcLog('2023-10-24T10:20:00.000+0800'),
    'node2/zookeeper.log': zookeeperLine('10:20:00,000', 'LOOKING'),
    'node2/gc.log': gcLog('2023-10-24T10:20:00.000+0800'),
  });

const requestSlice = (client: Client, params: SliceParams): Promise<SliceAnswer> =>
  client.connection.sendRequest(requests.slice, { bytes: SIZE, ...params });

/** Opens a slice as an editor would. */
async function openSlice(client: Client, params: SliceParams): Promise<SliceAnswer> {
  const answer = await requestSlice(client, params);
  await client.open(answer.uri, answer.text);
  return answer;
}

const linesOf = ({ text }: SliceAnswer): string[] => text.split('\n').slice(0, -1);

describe('a slice of a large log', () => {
  it("has the lines around a given line, and the log's language", async () => {
    const folder = logs();
    const client = await editorWith({ folders: [folder] });
    const source = folder.uri('node1/zookeeper.log');
    const answer = await requestSlice(client, { source, at: { line: 9_000 } });
    const { fromLine, toLine } = answer.slice;
    assert.deepEqual(linesOf(answer), LINES.slice(fromLine, toLine));
    assert.ok(fromLine < 8_900 && toLine > 9_100 && toLine - fromLine < 1_500);
    assert.equal(answer.languageId, 'zookeeper-log');
    assert.deepEqual([answer.line, answer.isStart, answer.isEnd, answer.notes], [9_000, false, false, []]);
    const byte = Buffer.byteLength(LINES.slice(0, 9_000).join('\n')) + 1;
    const byByte = await requestSlice(client, { source, at: { byte } });
    assert.deepEqual([byByte.line, byByte.uri], [9_000, answer.uri]);
    assert.equal(answer.lineCount, LINES.length);
  });

  it('has the server, the time as the log writes it, and the place in its title', async () => {
    const everyMinute = (line: (date: string, index: number) => string): string =>
      Array.from({ length: 5_000 }, (_, index) =>
        line(new Date(Date.UTC(2023, 9, 24, 10, index)).toISOString().slice(0, 19), index),
      ).join('');
    const folder = new LogFolder({
      'node1/zookeeper.log': LARGE_LOG,
      'node2/zookeeper.log': zookeeperLine('10:20:00,000', 'LOOKING'),
      'node3/gc.log': everyMinute((date) => gcLog(`${date}.000+0800`)),
      'node4/gc.log': everyMinute(
        (_, index) => `${index}.000: [GC (Allocation Failure)  10K->1K(20K), 0.0010000 secs]\n`,
      ),
    });
    const client = await editorWith({ folders: [folder] });
    const titleAt = async (file: string, line: number): Promise<string | undefined> => {
      const { uri } = await requestSlice(client, { source: folder.uri(file), at: { line } });
      return decodeURIComponent(new URL(uri).pathname).split('/').at(-1);
    };
    assert.deepEqual(
      [
        await titleAt('node1/zookeeper.log', 9_000),
        await titleAt('node1/zookeeper.log', LINES.length),
        await titleAt('node2/zookeeper.log', 0),
        await titleAt('node3/gc.log', 0),
        await titleAt('node4/gc.log', 0),
      ],
      [
        'zookeeper.log (node1, 2023-10-24 10:14–10:15, at 45%)',
        'zookeeper.log (node1, 2023-10-24 10:31–10:33, at 100%)',
        'zookeeper.log (node2, line 1)',
        'gc.log (node3, 2023-10-24 10:00–10-25 00:29 +08:00, at 0%)',
        'gc.log (node4, lines 1–1,507, at 0%)',
      ],
    );
  });

  it('steps to both ends of the log without gaps, and marks the ends', async () => {
    const folder = logs();
    const client = await editorWith({ folders: [folder] });
    const source = folder.uri('node1/zookeeper.log');
    for (const step of ['earlier', 'later'] as const) {
      let answer = await requestSlice(client, { source, at: { line: 9_000 } });
      for (let steps = 0; !(step === 'earlier' ? answer.isStart : answer.isEnd); steps++) {
        assert.ok(steps < 100);
        const next: SliceAnswer = await requestSlice(client, { slice: answer.uri, step });
        const [previous, current] = [answer.slice, next.slice];
        assert.ok(
          step === 'earlier' ? current.fromLine < previous.fromLine : current.toLine > previous.toLine,
        );
        assert.ok(current.fromLine <= previous.toLine && previous.fromLine <= current.toLine, 'they touch');
        assert.equal(next.line, step === 'earlier' ? previous.fromLine - 1 : previous.toLine);
        assert.deepEqual(linesOf(next), LINES.slice(current.fromLine, current.toLine));
        answer = next;
      }
      assert.ok(step === 'earlier' ? answer.slice.fromLine === 0 : answer.slice.toLine === LINES.length);
    }
  });

  it("opens around a time in the log's time zone or another, and around an instant", async () => {
    const folder = logs();
    const client = await editorWith({ folders: [folder] });
    const source = folder.uri('node1/zookeeper.log');
    const expected = LINES.findIndex((line) => line.includes('10:20:00,000'));
    const instant = Date.UTC(2023, 9, 24, 2, 20);
    for (const at of [
      { time: '2023-10-24 10:20:00' },
      { time: '2023-10-24 10:20:00,000' },
      { time: '2023-10-24 02:20:00.000 UTC' },
      { time: '2023-10-23T22:20:00.000-04:00' },
      { instant },
    ]) {
      const answer = await requestSlice(client, { source, at });
      assert.deepEqual([answer.line, answer.words], [expected, undefined], JSON.stringify(at));
    }
    const between = await requestSlice(client, { source, at: { instant: instant + 30 } });
    assert.deepEqual([between.line, between.words, between.isFar], [expected, '30 ms before', undefined]);
  });

  it('says when the time is outside the log, and shows the nearest end', async () => {
    const folder = logs();
    const client = await editorWith({ folders: [folder] });
    const source = folder.uri('node1/zookeeper.log');
    const late = await requestSlice(client, { source, at: { time: '2023-10-24 13:00:00' } });
    assert.match(late.words ?? '', /^ends 2 h 26 min earlier \(10:33:19 \+08:00\)/);
    assert.deepEqual([late.isFar, late.isEnd, late.line], [true, true, LINES.length - 1]);
    const early = await requestSlice(client, { source, at: { time: '2023-10-24 08:00:00' } });
    assert.match(early.words ?? '', /^starts 2 h later/);
    assert.deepEqual([early.isFar, early.isStart, early.line], [true, true, 0]);
  });

  it('explains why a request is refused', async () => {
    const folder = logs();
    folder.write('node1/uptime.log', uptimeGcLog.replace('Using Serial', 'Using Parallel'));
    folder.write('lonely/gc.log', uptimeGcLog);
    folder.write('notes.txt', 'nothing\n');
    folder.write('locked.log', LARGE_LOG.slice(0, 1_000));
    const client = await editorWith({ folders: [folder] });
    const source = folder.uri('node1/zookeeper.log');
    const at = { line: 0 };
    await assert.rejects(
      requestSlice(client, { source, at: { time: 'noon' } }),
      refusedWith(/"noon" is not a valid time/),
    );
    await assert.rejects(
      requestSlice(client, { source: folder.uri('lonely/gc.log'), at: { time: '2023-10-24 10:20:00' } }),
      refusedWith(/lonely.gc\.log has only JVM uptimes.*Open it around a line instead\./),
    );
    assert.ok((await requestSlice(client, { source: folder.uri('lonely/gc.log'), at })).isStart);
    await assert.rejects(
      requestSlice(client, { source: folder.uri('gone.log'), at }),
      refusedWith(/gone\.log: cannot be read: no such file\./),
    );
    await assert.rejects(
      requestSlice(client, { source: folder.uri('notes.txt'), at }),
      refusedWith(/notes\.txt: not a supported log file/),
    );
    await assert.rejects(
      requestSlice(client, { slice: 'log-lens-slice:/a.log' }),
      refusedWith(/is not a valid log slice/),
    );
    const range = { fromByte: 0, toByte: 5e8, fromLine: 0, toLine: 1, sum: 0 };
    await assert.rejects(
      requestSlice(client, { slice: sliceUri({ source, ...range }, '') }),
      refusedWith(/is not a valid log slice/),
    );
    if (!IS_WINDOWS && process.getuid?.() !== 0) {
      chmodSync(folder.at('locked.log'), 0);
      await assert.rejects(
        requestSlice(client, { source: folder.uri('locked.log'), at }),
        refusedWith(/permission denied/),
      );
    }
  });

  it('can be cancelled while the log is being read', async () => {
    const folder = logs();
    const client = await editorWith({ folders: [folder] });
    const cancel = new CancellationTokenSource();
    const params: SliceParams = { source: folder.uri('node1/zookeeper.log'), at: { line: 0 } };
    const request = client.connection.sendRequest(requests.slice, params, cancel.token);
    cancel.cancel();
    await assert.rejects(request, (error: ResponseError) => error.code === LSPErrorCodes.RequestCancelled);
  });

  it('handles CRLF and a last line without a line break', async () => {
    const folder = new LogFolder({
      'zookeeper.log': LARGE_LOG.slice(0, 400_000)
        .replaceAll('\n', '\r\n')
        .replace(/[\r\n]*$/, ''),
    });
    const client = await editorWith({ folders: [folder] });
    const all = readFileSync(folder.at('zookeeper.log'), 'utf8').split('\r\n');
    const answer = await requestSlice(client, {
      source: folder.uri('zookeeper.log'),
      at: { line: all.length - 1 },
    });
    assert.ok(answer.isEnd && !answer.isStart);
    assert.deepEqual(answer.text.split('\r\n'), all.slice(answer.slice.fromLine));
    assert.equal(answer.slice.toLine, all.length);
  });

  it('says when a record or a line is too long for it', async () => {
    const frame = '\tat org.apache.zookeeper.server.quorum.QuorumPeer.run(QuorumPeer.java:1539)\n';
    const firstLine = zookeeperLine('10:00:00,000', 'first');
    const folder = new LogFolder({
      'record.log': `${firstLine}${firstLine}${frame.repeat(20_000)}${firstLine}`,
      'line.log': `${firstLine}${zookeeperLine('10:00:00,001', 'x'.repeat(1_000_000))}${firstLine}`,
    });
    const client = await editorWith({ folders: [folder] });
    const inRecord = await requestSlice(client, { source: folder.uri('record.log'), at: { line: 10_000 } });
    assert.deepEqual(inRecord.notes, ['This log entry is too long for a slice. Only part of it is shown.']);
    const inLine = await requestSlice(client, { source: folder.uri('line.log'), at: { line: 1 } });
    assert.deepEqual(inLine.notes, ['Line 2 is too long for a slice. Only its beginning is shown.']);
    const again = await requestSlice(client, { slice: inLine.uri });
    assert.deepEqual([again.text, again.notes], [inLine.text, inLine.notes]);
  });
});

describe('in a slice', () => {
  const traceLine = LINES.findIndex((line) => line.includes(`leader ${12_000 + INDEX_OF_TRACE}`));

  async function inSlice(): Promise<{
    client: Client;
    folder: LogFolder;
    source: string;
    answer: SliceAnswer;
    at: number;
  }> {
    const folder = logs();
    const client = await editorWith({ folders: [folder], clientCommands: true });
    const source = folder.uri('node1/zookeeper.log');
    const answer = await openSlice(client, { source, at: { line: traceLine } });
    return { client, folder, source, answer, at: traceLine - answer.slice.fromLine };
  }

  it("a hover matches that of the whole log, and links to the slice's line", async () => {
    const { client, source, answer, at } = await inSlice();
    await client.open(source, LARGE_LOG);
    const fromSlice = await client.hover(answer.uri, at, 3);
    const fromLog = await client.hover(source, traceLine, 3);
    const link = /\(command:[^)]*\)/;
    assert.equal(fromSlice?.replace(link, ''), fromLog?.replace(link, ''));
    assert.match(fromSlice ?? '', /\+08:00 from the nearby JVM GC log/);
    const argument = JSON.parse(
      decodeURIComponent(/command:[^?]*\?([^)]*)/.exec(fromSlice ?? '')?.[1] ?? ''),
    ) as unknown;
    assert.deepEqual(argument, [{ uri: answer.uri, line: at }]);
    const session = await client.hover(answer.uri, at - 1, LINES[traceLine - 1]!.indexOf('0x20') + 4);
    assert.match(session ?? '', /0x2001776d0d9/);
  });

  it("outline, folding, actions, lenses and colours use the slice's line numbers", async () => {
    const { client, source, answer, at } = await inSlice();
    const textDocument = { uri: answer.uri };
    const symbols: DocumentSymbol[] = await client.connection.sendRequest('textDocument/documentSymbol', {
      textDocument,
    });
    assert.ok(symbols.some(({ selectionRange }) => selectionRange.start.line === at));
    const folds: FoldingRange[] = await client.connection.sendRequest('textDocument/foldingRange', {
      textDocument,
    });
    assert.deepEqual(
      folds.filter(({ startLine }) => startLine === at).map(({ endLine }) => endLine),
      [at + 2],
    );
    const range = { start: { line: at, character: 0 }, end: { line: at, character: 0 } };
    const [action] = await client.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
      textDocument,
      range,
      context: { diagnostics: [] },
    });
    assert.deepEqual(action?.command?.arguments, [{ uri: answer.uri, line: at }]);
    await client.open(source, LARGE_LOG);
    const colours = async (uri: string, line: number): Promise<SemanticTokens> =>
      client.connection.sendRequest('textDocument/semanticTokens/range', {
        textDocument: { uri },
        range: { start: { line, character: 0 }, end: { line: line + 3, character: 0 } },
      });
    const fromSlice = (await colours(answer.uri, at)).data;
    const fromLog = (await colours(source, traceLine)).data;
    assert.ok(fromSlice.length > 0);
    // The first number is the line, relative to the start of the document.
    assert.deepEqual([(fromSlice[0] ?? 0) + answer.slice.fromLine, ...fromSlice.slice(1)], fromLog);
    const editorWithLenses = await editorWith({
      clientCommands: true,
      settings: { codeLens: { enabled: true } },
    });
    await editorWithLenses.open(answer.uri, answer.text);
    const lenses: CodeLens[] = await editorWithLenses.connection.sendRequest('textDocument/codeLens', {
      textDocument,
    });
    assert.ok(lenses.some(({ command }) => (command!.arguments![0] as { line: number }).line === at));
    assert.equal((lenses[0]!.command!.arguments![0] as { uri: string }).uri, answer.uri);
  });

  it('a correlation uses the line of the original log, and never lists a slice', async () => {
    const { client, source, answer, at } = await inSlice();
    await client.connection.sendNotification('logLens/openTabs', { uris: [answer.uri] });
    const fromSlice = (await client.execute('logLens.correlate', {
      uri: answer.uri,
      line: at + 2,
      scope: 'workspace',
    })) as Correlation;
    const fromLog = (await client.execute('logLens.correlate', {
      uri: source,
      line: traceLine + 2,
      scope: 'workspace',
    })) as Correlation;
    assert.deepEqual(fromSlice, fromLog);
    assert.deepEqual(
      [fromSlice.pivot.uri, fromSlice.pivot.line, fromSlice.pivot.endLine],
      [source, traceLine, traceLine + 2],
    );
    assert.equal(fromSlice.logs.length, 3);
    assert.ok(!JSON.stringify(fromSlice).includes('log-lens-slice'));
    const last = (await client.execute('logLens.correlate', {
      uri: answer.uri,
      line: answer.slice.toLine - answer.slice.fromLine,
    })) as Correlation;
    assert.ok(
      (last.pivot.endLine ?? Infinity) < answer.slice.toLine,
      'the empty line after the last is no other record',
    );
  });

  it('the scope "open" includes the original log, once even if that is open too', async () => {
    const { client, folder, source, answer, at } = await inSlice();
    const other = folder.uri('node2/zookeeper.log');
    const correlate = async (uris: string[], uri: string, line: number): Promise<Correlation> => {
      await client.connection.sendNotification('logLens/openTabs', { uris });
      return (await client.execute('logLens.correlate', { uri, line, scope: 'open' })) as Correlation;
    };
    for (const uris of [
      [answer.uri, other],
      [answer.uri, source, other],
    ]) {
      const found = await correlate(uris, answer.uri, at);
      assert.deepEqual([found.scope.name, found.logs.map(({ uri }) => uri)], ['open', [other]]);
      const back = await correlate(uris, other, 0);
      assert.deepEqual([back.scope.name, back.logs.map(({ uri }) => uri)], ['open', [source]]);
    }
  });

  it('records have the line numbers of the original log', async () => {
    const { client, source, answer, at } = await inSlice();
    const { fromLine, toLine } = answer.slice;
    const all = (await client.execute('logLens.records', { uri: answer.uri, limit: 5_000 })) as RecordsAnswer;
    assert.equal(all.records[0]?.line, fromLine);
    assert.equal(all.records.at(-1)?.endLine, toLine - 1);
    assert.ok(all.records.every(({ file }) => file === source));
    const single = (await client.execute('logLens.records', {
      uri: answer.uri,
      fromLine: at,
      toLine: at,
    })) as RecordsAnswer;
    assert.deepEqual(
      single.records.map(({ line, endLine }) => [line, endLine]),
      [[traceLine, traceLine + 2]],
    );
  });

  it('requests still work after the log has grown, and the last slice reports the growth', async () => {
    const { client, folder, source, answer, at } = await inSlice();
    const end = await requestSlice(client, { source, at: { line: LINES.length - 1 } });
    const state = (slice: SliceAnswer): Promise<SliceState> =>
      client.connection.sendRequest(requests.sliceState, { slice: slice.uri, isEnd: slice.isEnd });
    assert.deepEqual(await state(end), { state: 'same' });
    appendFileSync(folder.at('node1/zookeeper.log'), record(RECORDS));
    assert.equal((await state(end)).state, 'grown');
    assert.match((await state(end)).words ?? '', /zookeeper\.log has grown\. Click "Later"/);
    assert.deepEqual(await state(answer), { state: 'same' });
    const correlation = (await client.execute('logLens.correlate', {
      uri: answer.uri,
      line: at,
    })) as Correlation;
    assert.equal(correlation.pivot.line, traceLine);
    const later = await requestSlice(client, { slice: end.uri, step: 'later' });
    assert.equal(linesOf(later).at(-1), record(RECORDS).trimEnd());
  });

  it('names the file that has its lines after a rotation', NEEDS_UNLINK, async () => {
    const { client, folder, answer } = await inSlice();
    renameSync(folder.at('node1/zookeeper.log'), folder.at('node1/zookeeper.log.1'));
    writeFileSync(folder.at('node1/zookeeper.log'), record(RECORDS));
    const params = { slice: answer.uri, isEnd: false };
    const { words } = await client.connection.sendRequest<SliceState>(requests.sliceState, params);
    assert.match(words ?? '', /zookeeper\.log was rotated\..* now in \S*zookeeper\.log\.1\./);
  });

  it('requests are refused after the log was replaced', NEEDS_UNLINK, async () => {
    const { client, folder, answer, at } = await inSlice();
    const state = (): Promise<SliceState> =>
      client.connection.sendRequest(requests.sliceState, { slice: answer.uri, isEnd: false });
    const replacements = [
      // Rotated: the same size, but other lines.
      Buffer.from(LARGE_LOG.replaceAll('4000ms', '6000ms')),
      // Truncated, as by copytruncate.
      Buffer.from(LARGE_LOG.slice(0, 2_000)),
      // The same bytes at the same offset, but earlier lines were joined.
      Buffer.from(
        LARGE_LOG.slice(0, 100_000).replaceAll('\n', ' ').replace(/ $/, '\n') + LARGE_LOG.slice(100_000),
      ),
    ];
    for (const bytes of replacements) {
      writeFileSync(folder.at('node1/zookeeper.log'), bytes);
      assert.equal((await state()).state, 'replaced');
      const isRefused = refusedWith(/zookeeper\.log was replaced after this slice was read/);
      await assert.rejects(client.execute('logLens.correlate', { uri: answer.uri, line: at }), isRefused);
      await assert.rejects(client.execute('logLens.records', { uri: answer.uri }), isRefused);
      await assert.rejects(requestSlice(client, { slice: answer.uri }), isRefused);
      await assert.rejects(requestSlice(client, { slice: answer.uri, step: 'later' }), isRefused);
      await assert.rejects(
        client.connection.sendRequest(requests.line, { uri: answer.uri, line: at }),
        isRefused,
      );
    }
    rmSync(folder.at('node1/zookeeper.log'));
    const gone = await state();
    assert.equal(gone.state, 'gone');
    assert.match(gone.words ?? '', /can no longer be read: no such file/);
    await assert.rejects(
      client.execute('logLens.correlate', { uri: answer.uri, line: at }),
      refusedWith(/cannot be read: no such file/),
    );
  });
});

describe('an editor can request', () => {
  it('the size of a log, the line at an offset, and the names of all logs', async () => {
    const folder = logs();
    folder.write('notes.txt', 'nothing\n');
    const client = await editorWith({ folders: [folder] });
    const uri = folder.uri('node1/zookeeper.log');
    const info: LogDisplayInfo = await client.connection.sendRequest(requests.showing, { uri });
    assert.deepEqual(info, { bytes: LARGE_LOG.length, isText: true, languageId: 'zookeeper-log' });
    for (const line of [0, 1, 9_000, LINES.length - 1]) {
      const byte = LINES.slice(0, line).reduce((sum, text) => sum + text.length + 1, 0);
      const found: LogDisplayInfo = await client.connection.sendRequest(requests.showing, { uri, byte });
      assert.equal(found.line, line);
    }
    const past: LogDisplayInfo = await client.connection.sendRequest(requests.showing, {
      uri,
      byte: LARGE_LOG.length,
    });
    assert.equal(past.line, undefined);
    const named: NamedLog[] = await client.connection.sendRequest(requests.logs, {});
    assert.deepEqual(
      named.map(({ name }) => name.replaceAll('\\', '/')),
      ['node1/gc.log', 'node1/zookeeper.log', 'node2/gc.log', 'node2/zookeeper.log'],
    );
    assert.deepEqual(
      [named[1]?.uri, named[1]?.bytes, named[1]?.format],
      [uri, LARGE_LOG.length, 'ZooKeeper server log'],
    );
  });
});
