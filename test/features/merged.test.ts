import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, it } from 'node:test';
import { fileURLToPath } from 'node:url';
import { mergeLogs } from '../../server/src/features/logs/merged.ts';
import { asciiPunctuation } from '../../server/src/features/logs/mergedText.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { incident } from '../support/ensemble.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const SAMPLE = join(import.meta.dirname, '../../samples/recorded/incident');

describe('merged logs', () => {
  it('list records in true time order, with their server and time difference', async () => {
    const folder = new LogFolder({
      ...incident,
      'node8/log/zookeeper.log':
        incident['node8/log/zookeeper.log'] +
        'java.net.SocketTimeoutException: Read timed out\n\tat java.net.SocketInputStream.read(SocketInputStream.java:171)\n',
      // Another program, in another time zone.
      'app/orders.log': ['31.000', '31.690', '39.000', '40.000', '41.000']
        .map((time) => `2023-10-24T09:32:${time}+07:00 ERROR Orders - no answer\n`)
        .join(''),
    });
    const { snapshot } = await openPaths([folder.path], {
      ...DEFAULT_SETTINGS,
      zones: [{ pattern: '*', value: '+08:00' }],
    });
    const around = Date.parse('2023-10-24T10:32:31.687+08:00');
    const answer = await mergeLogs(snapshot, { from: around - 1_000, to: around + 1_000, around });
    assert.deepEqual(answer.notes, ['2023-10-24, times in +08:00. Click a time to open its line.']);
    const lines = answer.text.split('\n');
    assert.deepEqual(lines, [
      '10:32:31.000      -0.687 s  app       orders.log:1      ERROR  Orders - no answer',
      '10:32:31.666      -0.021 s  server 9  zookeeper.log:11  WARN   ******* GOODBYE /10.255.0.141:41168 ********',
      '10:32:31.687       0.000 s  server 8  zookeeper.log:10  WARN   Exception when following the leader',
      '10:32:31.690      +0.003 s  app       orders.log:2      ERROR  Orders - no answer',
      '10:32:31.700      +0.013 s  server 8  zookeeper.log:11  INFO   LOOKING | java.net.SocketTimeoutException: Read timed out',
    ]);
    const [, start = 0, length = 0] = answer.tokens;
    assert.equal(lines[answer.tokens[0] ?? 0]?.slice(start, start + length), 'ERROR');
    // `columns` says where each message starts in its original log line. Hovers need that.
    const logLines = answer.uris.map((uri) => readFileSync(fileURLToPath(uri), 'utf8').split('\n'));
    for (const [index, [log, line]] of answer.places.entries())
      assert.equal(
        logLines[log]?.[line]?.slice(answer.columns[index]),
        lines[index]?.slice(answer.prefixLength).replace(/ \| .*/, ''),
      );
    assert.deepEqual(
      answer.places.map(([log, line]) => `${basename(answer.uris[log] ?? '')}:${line + 1}`),
      ['orders.log:1', 'zookeeper.log:11', 'zookeeper.log:10', 'orders.log:2', 'zookeeper.log:11'],
    );
  });

  it('show a transaction once for all servers, and use only ASCII in generated text', async () => {
    const { snapshot } = await openPaths([SAMPLE], DEFAULT_SETTINGS);
    const around = Date.parse('2026-12-25T17:49:45.795+08:00');
    const { text, notes } = await mergeLogs(snapshot, { from: around - 15_000, to: around + 15_000, around });
    const [line = '', ...copies] = text.split('\n').filter((row) => row.includes('zxid 0x100000076'));
    assert.match(line, / 5 servers +log\.100000001:118 +INFO +closeSession/);
    assert.deepEqual(copies, []);
    assert.match(text, /gc\.log:\d+ .* MB -> /);
    assert.doesNotMatch([text, ...notes].join('\n'), /[^\n -~]/);
    assert.equal(asciiPunctuation('it’s 3× 1–2\u00a0ms\u200b（连接）'), "it's 3x 1-2 ms (连接)");
  });

  it('show a transaction once in a terminal, and every copy in JSON', async () => {
    const logs = [1, 2, 3].map((myid) => join(SAMPLE, `zk-${myid}/version-2/log.100000001`));
    const at = '2026-12-25T17:49:45.795+08:00';
    const args = ['merge', ...logs, '--from', at, '--to', at];
    assert.match((await runCli(args)).out, /^[^\n]*zxid 0x100000076 \(on 3 servers\)\n$/);
    assert.equal((await runCli([...args, '--json'])).out.trimEnd().split('\n').length, 3);
  });

  it('are cut at the same instant for all logs if there are too many records', async () => {
    const from = Date.parse('2023-10-24T10:00:00Z');
    const logOf = (first: number): string =>
      Array.from({ length: 15_000 }, (_, index) => {
        const time = new Date(from + first + 4 * index).toISOString().slice(11, 23).replace('.', ',');
        return zookeeperLine(time, `number ${first + 4 * index}`);
      }).join('');
    const folder = new LogFolder(
      Object.fromEntries([0, 1, 2, 3].map((node) => [`zk-${node}/zookeeper.log`, logOf(node)])),
    );
    const { snapshot } = await openPaths([folder.path], {
      ...DEFAULT_SETTINGS,
      zones: [{ pattern: '*', value: 'UTC' }],
    });
    const { text, cutAt } = await mergeLogs(snapshot, { from, to: from + 60_000, around: from });
    const numbers = text.split('\n').map((line) => Number(line.split('number ')[1]));
    assert.deepEqual(numbers, [...Array(20_000).keys()]);
    assert.equal(cutAt, from + 20_000);
  });
});
