import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { convertCsv } from '../../server/src/files/exports/exportedLog.ts';
import { convertedText, isExport } from '../support/exports.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { openEditor } from '../support/testEditor.ts';

const logOf = (csv: string): Promise<string> => convertedText(convertCsv, csv);

const isoTime = (second: number): string => `2023-10-24T02:32:3${second}.000Z`;
const record = (second: number, message: string): string =>
  `2023-10-24 10:32:3${second},000 [myid:] - WARN  [main:Learner@1] - ${message}`;
const TRACE = ['java.io.EOFException', '\tat org.apache.Learner.read(Learner.java:1)'];

/** Time, host and message, newest first. */
const ROWS = [
  [isoTime(3), 'zk-1', record(3, 'a "quoted" word; and, more')],
  [isoTime(2), 'zk-2', [record(2, 'lost'), ...TRACE].join('\n')],
  [isoTime(1), 'zk-1', record(1, 'first')],
  [isoTime(0), 'zk-2', record(0, 'start')],
] as const;
const LOG = ROWS.toReversed()
  .flatMap(([time, host, text]) => text.split('\n').map((line) => `${host} | ${time} ${line}\n`))
  .join('');

type Row = readonly string[];
const csv = (rows: readonly Row[], delimiter = ','): string =>
  rows
    .map((row) => row.map((cell) => (/[\s",;]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)))
    .map((row) => `${row.join(delimiter)}\n`)
    .join('');
const HEADER = ['_time', 'host', '_raw'];
const PLAIN = csv([HEADER, ...ROWS]);
const table = (header: Row, rowOf: (row: (typeof ROWS)[number]) => Row): string =>
  csv([header, ...ROWS.map(rowOf)]);

describe('a CSV export becomes a log with the oldest line first', () => {
  const forms = {
    commas: PLAIN,
    semicolons: csv([HEADER, ...ROWS], ';'),
    tabs: csv([HEADER, ...ROWS], '\t'),
    'title rows': `sep=,\nReport,ZooKeeper,\nExported 2023-10-25 08:00:00\n\n${PLAIN}`,
    'a byte order mark and CRLF': `\ufeff${PLAIN.replaceAll('\n', '\r\n')}`,
    'the oldest first': csv([HEADER, ...ROWS.toReversed()]),
    'empty rows and a repeated header': csv([HEADER, ROWS[0], [], ['', '', ''], HEADER, ...ROWS.slice(1)]),
    'the message first': table(['_raw', '_time', 'host'], ([time, host, text]) => [text, time, host]),
    'unknown column names': table(['Date', 'Box', 'Content'], (row) => row),
    'a pod and its host': table(['host.name', '@timestamp', 'kubernetes.pod.name', 'message'], (row) => [
      'filebeat-0',
      ...row,
    ]),
    "Grafana's labels and guessed level": table(['labels', 'Time', 'level', 'Line'], ([time, pod, text]) => [
      JSON.stringify({ pod }),
      String(Date.parse(time)),
      'unknown',
      text,
    ]),
    'a space after each delimiter': [HEADER, ...ROWS].map((row) => `${row.join('| ')}\n`).join(''),
    'no quotation marks': [HEADER, ...ROWS].map((row) => `${row.join(';')}\n`).join(''),
  };
  for (const [name, text] of Object.entries(forms))
    it(`with ${name}`, async () => assert.equal(await logOf(text), LOG));

  it('with times that have no time zone, without adding one', async () => {
    const kibana = PLAIN.replaceAll(/2023-10-24T([\d:.]+)Z/g, '"Oct 24, 2023 @ $1"');
    assert.equal(await logOf(kibana), LOG.replaceAll('.000Z', '.000'));
  });

  it('with the parts of a record in columns', async () => {
    const text = csv([
      ['@timestamp', 'log.level', 'log.logger', 'message'],
      ['Oct 24, 2023 @ 10:32:31.000', 'INFO', 'QuorumPeer', 'LOOKING'],
    ]);
    assert.equal(await logOf(text), '2023-10-24T10:32:31.000 INFO [] QuorumPeer - LOOKING\n');
  });

  it('with stack traces that span parsing chunks', async () => {
    const long = [isoTime(1), 'zk-1', [record(1, 'lost'), ...Array<string>(900).fill(TRACE[1]!)].join('\n')];
    const lines = (await logOf(csv([HEADER, ...Array<Row>(9).fill(long)]))).split('\n');
    assert.deepEqual([lines.length, lines.at(-1)], [9 * 901 + 1, '']);
  });
});

describe('a CSV file', () => {
  it('is not taken for notes because of its title', async () => {
    const rows = Array.from({ length: 60 }, () => [isoTime(1), 'zk-1', record(1, 'LOOKING')]);
    const text = `# Search results\n${csv([HEADER, ...rows])}`;
    for (const name of ['found.csv', 'found.txt']) {
      const { out } = await runCli(['merge', new LogFolder({ [name]: text }).at(name), '--json']);
      assert.match(out, /!\/found\.log/);
    }
  });

  it('reports a truncated cell, and rows that do not match the header', async () => {
    assert.equal(
      await logOf(`${PLAIN}${isoTime(0)},zk-1,"2023`),
      `${LOG}(the CSV ends inside a quoted cell)`,
    );
    assert.equal(
      await logOf(`${PLAIN}Total,4\n`),
      `${LOG}(skipped 1 row that does not match the header (line 8))`,
    );
  });

  it('is not an export without a header or without log records', async () => {
    const texts = [
      csv(ROWS.toReversed()),
      `time,message\n${isoTime(1)},restarted zk-1\n${isoTime(2)},raised the heap\n`,
      `Lines of zk-1, zk-2\n${record(1, 'a')}\n${record(2, 'b')}\n`,
    ];
    for (const text of texts) assert.equal(await isExport(text), false, text);
  });

  it('maps each line of its log to its CSV line', async () =>
    assert.deepEqual(
      Array.from((await convertCsv(Buffer.from(PLAIN))).lines, ({ line }) => line),
      [6, 5, 2, 3, 4, 1],
    ));

  it('is detected as the log that it contains, and keeps its hovers', async () => {
    const kibana = csv([
      HEADER,
      ...[4, 3, 2, 1].map((second) => [
        `Oct 24, 2023 @ 10:32:3${second}.000`,
        `zk-${second % 2}`,
        record(second, 'Expiring session 0x80000af480856bb'),
      ]),
    ]);
    const { client, folder, hover } = await openEditor({ 'export.csv': kibana });
    assert.match(await hover('export.csv', 1, '0x80000af480856bb'), /^myid \| 0x08 \| 8$/m);
    client.dispose();
    const { out } = await runCli(['detect', 'export.csv'], { cwd: folder.path });
    assert.match(out, /^export\.csv!\/export\.log: zookeeper/);
  });

  it('gives each record once, in UTF-16 too, and can be correlated from a row', async () => {
    const folder = new LogFolder({ 'a/export.csv': PLAIN });
    folder.write('b/export.csv', Buffer.from(`\ufeff${csv([HEADER, ...ROWS], '\t')}`, 'utf16le'));
    for (const name of ['a', 'b']) {
      const { out } = await runCli(['records', name], { cwd: folder.path });
      assert.deepEqual(out.match(/(?<="node":")[^"]+/g)?.sort(), ['zk-1', 'zk-1', 'zk-2', 'zk-2']);
    }
    const { out } = await runCli(['correlate', 'a', '--at', 'a/export.csv:6'], { cwd: folder.path });
    assert.match(out, /export\.csv!\/export\.log:2\b/);
  });
});
