import assert from 'node:assert/strict';
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { convertJson, convertLines } from '../../server/src/files/exports/exportedLog.ts';
import {
  bundleRequests,
  type Correlation,
  type CursorAnswer,
  type OpenedBundle,
  type RecordsAnswer,
} from '../../server/src/protocol/index.ts';
import { incident } from '../support/ensemble.ts';
import { convertedText, isExport } from '../support/exports.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';
import { runCli } from '../support/terminal.ts';
import { openEditor } from '../support/testEditor.ts';

const logOf = (json: string): Promise<string> => convertedText(convertJson, json);

const pretty = (value: unknown): string => JSON.stringify(value, undefined, 2);
const isoTime = (second: number): string => `2023-10-24T02:32:3${second}.000Z`;

describe('a JSON export', () => {
  it('becomes a log with the oldest line first, each prefixed with its pod and time', async () => {
    const entries = [
      { textPayload: '\tat Leader.lead', timestamp: isoTime(2), resource: { labels: { pod_name: 'zk-1' } } },
      {
        textPayload: 'two "lines"\nof one',
        timestamp: isoTime(2),
        resource: { labels: { pod_name: 'zk-1' } },
      },
      { textPayload: 'first } ]', timestamp: isoTime(1), resource: { labels: { pod_name: 'zk-0' } } },
    ];
    assert.equal(
      await logOf(pretty(entries)),
      [
        `zk-0 | ${isoTime(1)} first } ]`,
        `zk-1 | ${isoTime(2)} two "lines"`,
        `zk-1 | ${isoTime(2)} of one`,
        `zk-1 | ${isoTime(2)} \tat Leader.lead`,
        '',
      ].join('\n'),
    );
  });

  it('is found inside an envelope that has its own message', async () => {
    const data = [1, 2, 3].map((second) => ({ line: `line ${second}` }));
    assert.equal(await logOf(pretty({ message: 'success', data })), 'line 1\nline 2\nline 3\n');
  });

  it('keeps the message of an entry that has nested messages', async () => {
    assert.equal(await logOf(pretty([{ causes: [{ message: 'inner' }], message: 'outer' }])), 'outer\n');
  });

  it('joins the separate fields of a record into one line', async () => {
    const entry = { timestamp: isoTime(1), level: 'WARN', thread: 'main', logger: 'Leader', message: 'late' };
    assert.equal(await logOf(pretty([entry])), `${isoTime(1)} WARN [main] Leader - late\n`);
  });

  const rows = [3, 2, 1].map((second) => ({
    pod: `zk-${second % 2}`,
    time: isoTime(second),
    text: `line ${second}`,
  }));
  const shapes = {
    'CloudWatch Logs Insights': {
      results: rows.map(({ pod, time, text }) => [
        { field: '@timestamp', value: time.replace('T', ' ').slice(0, -1) },
        { field: '@message', value: text },
        { field: '@logStream', value: pod },
      ]),
    },
    "Elasticsearch's fields": {
      hits: {
        hits: rows.map(({ pod, time, text }) => ({
          fields: {
            '@timestamp': [time],
            'host.name': ['n1'],
            'kubernetes.pod.name': [pod],
            message: [text],
          },
        })),
      },
    },
    Loki: {
      data: {
        result: ['zk-0', 'zk-1'].map((pod) => ({
          stream: { pod, detected_level: 'unknown' },
          values: rows
            .filter((row) => row.pod === pod)
            .map(({ time, text }) => [`${Date.parse(time)}000000`, text]),
        })),
      },
    },
  };
  for (const [name, shape] of Object.entries(shapes))
    it(`is read in the shape of ${name}`, async () => {
      for (const json of [pretty(shape), JSON.stringify(shape)]) {
        assert.ok(await isExport(json));
        assert.equal(
          await logOf(json),
          `zk-1 | ${isoTime(1)} line 1\nzk-0 | ${isoTime(2)} line 2\nzk-1 | ${isoTime(3)} line 3\n`,
        );
      }
    });

  it('is read up to a truncation or excessive nesting, which is reported', async () => {
    assert.equal(await logOf('[{"log":"whole"},{"log":"ha'), 'whole\n(the JSON is truncated)');
    assert.equal(
      await logOf(`[{"log":"whole"},${'['.repeat(99)}`),
      'whole\n(the JSON is nested more than 64 levels deep)',
    );
  });

  it('is not confused with a JSON Lines log or a configuration', async () => {
    const line = `${JSON.stringify({ time: isoTime(1), log: 'LOOKING' })}\n`;
    const texts = [line.repeat(4), `{"time":"20\n${line.repeat(4)}`, pretty({ name: 'x', version: '1.0.0' })];
    assert.deepEqual(await Promise.all(texts.map(isExport)), [false, false, false]);
  });
});

describe('the command line, given a JSON export', () => {
  const messages = ['10:32:33,000', '10:32:32,000', '10:32:31,000'].map((time) => ({
    message: zookeeperLine(time, 'LOOKING'),
  }));
  const { path: cwd } = new LogFolder({ 'export.json': pretty(messages) });

  it('prints each record once, with its line number in the converted log', async () => {
    const { code, out } = await runCli(['records', 'export.json', '--zone', 'UTC'], { cwd });
    const records = out.trimEnd().split('\n');
    assert.deepEqual(
      records.map((record) =>
        /"file":"(.*?)","line":(\d).*"time":".{11}(.{8})/.exec(record)?.slice(1).join(' '),
      ),
      ['1 10:32:31', '2 10:32:32', '3 10:32:33'].map((rest) => `export.json!/export.log ${rest}`),
    );
    assert.equal(code, 0);
  });

  it('detects the log in it', async () => {
    assert.match(
      (await runCli(['detect', 'export.json'], { cwd })).out,
      /^export\.json!\/export\.log: zookeeper/,
    );
  });

  it('does not treat a line number of the JSON as a line number of the converted log', async () => {
    const { out } = await runCli(['correlate', '.', '--at', 'export.json:9', '--json'], { cwd });
    const { uri, line } = (JSON.parse(out) as Correlation).pivot;
    assert.match(`${uri}:${line}`, /\/export\.log:1$/);
  });

  it('reports an export of an unknown shape, and reads none of it', async () => {
    const lines = messages.map(({ message }) => message);
    const { path } = new LogFolder({
      'rows.json': JSON.stringify({ tables: [{ rows: lines.map((line) => ['zk-1', line]) }] }),
      'lists.json': pretty(lines.map((line) => ({ message: [line, line] }))),
    });
    const { out, err } = await runCli(['records', '.'], { cwd: path });
    assert.equal(out, '');
    assert.equal(
      err.match(/not read: the JSON has log lines, but no field that is known to hold the message/g)?.length,
      2,
      err,
    );
  });

  it('rejects an export that is too large, and says what to do', async () => {
    const { path } = new LogFolder({ 'export.json': pretty(messages) });
    truncateSync(join(path, 'export.json'), 257 * 2 ** 20);
    const { err } = await runCli(['incidents', '.'], { cwd: path });
    assert.match(
      err,
      /export\.json: not read: exports larger than 256 MiB are not supported\. Export a shorter period/,
    );
  });
});

it('names the limit for a CSV export above it, instead of reading it newest first', async () => {
  const rows = [5, 4, 3, 2, 1].map(
    (second) => `zk-1,"2026-03-02 10:00:0${second},000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING"\n`,
  );
  const { path } = new LogFolder({
    'export.csv': `pod,message\n${rows.flatMap((row, at) => (at < 4 ? row : row.repeat(2_000))).join('')}`,
  });
  truncateSync(join(path, 'export.csv'), 257 * 2 ** 20);
  const { err } = await runCli(['incidents', '.'], { cwd: path });
  assert.match(err, /export\.csv: not read: exports larger than 256 MiB/);
});

describe('a log with its newest line first', () => {
  const reversed = async (lines: readonly string[]): Promise<string[]> =>
    (await convertedText(convertLines, lines.join('\n'))).split('\n').slice(0, -1);
  const [early, late] = [`${isoTime(1)} INFO early`, `${isoTime(3)} INFO late`];

  for (const [name, record] of Object.entries({
    'a stack trace': [`${isoTime(2)} INFO lost`, 'java.io.EOFException', '\tat Leader.lead(Leader.java:1)'],
    'an exception without frames': [`${isoTime(2)} WARN lost`, 'java.io.EOFException'],
  }))
    it(`is reversed with ${name}, whether it was exported by record or by line`, async () => {
      const inOrder = [early, ...record, late];
      assert.deepEqual(await reversed(['Date,Message', late, ...record, early]), [
        'Date,Message',
        ...inOrder,
      ]);
      assert.deepEqual(await reversed(inOrder.toReversed()), inOrder);
    });

  it('counts once among the logs of an archive', async () => {
    const folder = new LogFolder();
    const lines = incident['node9/zookeeper.log'].trimEnd().split('\n');
    folder.write('zookeeper.log.gz', gzipSync(lines.reverse().join('\n')));
    const client = await connectClient();
    const opened: OpenedBundle = await client.connection.sendRequest(bundleRequests.open, {
      uri: folder.uri('zookeeper.log.gz'),
    });
    client.dispose();
    assert.deepEqual([opened.files, opened.logs], [1, 1]);
  });

  it('has hovers, a role and records in an editor, and its lines map to the reversed log', async () => {
    const name = 'node9/zookeeper.log';
    const inOrder = incident[name].trimEnd().split('\n');
    const lines = inOrder.toReversed();
    const isGoodbye = (text: string): boolean => text.includes('GOODBYE');
    const { client, folder, hover } = await openEditor({ ...incident, [name]: `${lines.join('\n')}\n` });
    const position = { uri: folder.uri(name), line: lines.findIndex(isGoodbye) };
    const { pivot, logs } = (await client.execute('logLens.correlate', {
      ...position,
      provisional: false,
      scope: 'open',
    })) as Correlation;
    assert.match(pivot.uri ?? '', /zookeeper\.log%21\/zookeeper\.log$/);
    assert.deepEqual([pivot.line, pivot.member?.role], [inOrder.findIndex(isGoodbye), 'leading']);
    assert.ok(logs.length > 0 && logs.every(({ node }) => node !== 'node9'), 'its own server is not listed');
    assert.match(await hover(name, position.line, '10.255.0.141'), /^Server 8's connection to the leader/);
    const cursor: CursorAnswer = await client.connection.sendRequest('logLens/cursor', position);
    assert.equal(cursor.member?.role, 'leading');
    const params = { uri: position.uri, fromLine: position.line, limit: 1 };
    const { records } = (await client.execute('logLens.records', params)) as RecordsAnswer;
    assert.match(records[0]?.message ?? '', /GOODBYE/);
    client.dispose();
  });
});
