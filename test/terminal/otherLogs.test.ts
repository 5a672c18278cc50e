import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';
import { runCli } from '../support/terminal.ts';

const GC =
  '[2023-10-24T10:32:31.700+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms\n';
const folder = new LogFolder({
  'node8/zookeeper.log':
    zookeeperLine('10:32:30,000', 'first') + zookeeperLine('10:32:32,687', 'Connection broken', 'WARN'),
  'node8/gc.log': GC,
  'app/orders.log':
    '2023-10-24 10:32:31,600 ERROR [main] Orders - no lock\n2023-10-24 10:32:40,000 INFO  [main] Orders - lock taken\n',
  'app/messages': 'Oct 24 10:32:20 host kernel: eth0 up\nOct 24 10:32:31 host kernel: eth0 down\n',
});
const AT = '2023-10-24T10:32:31.6+08:00';

interface LogRecordJson {
  readonly format: string;
  readonly level: string;
  readonly time: string;
  readonly instant: number;
  readonly message: string;
}

const nearestTexts = ({ logs }: Correlation): string[] =>
  logs.map(({ uri, nearest }) => `${uri.replace(`${folder.uri()}/`, '')} ${nearest?.text ?? '-'}`);

describe('logs of other programs', () => {
  it('are listed in a correlation after the server logs', async () => {
    const { code, out, err } = await runCli(['correlate', folder.path, '--at', AT, '--format', 'json']);
    assert.equal(code, 0);
    assert.equal(err, '');
    const answer = JSON.parse(out) as Correlation;
    assert.deepEqual(nearestTexts(answer), [
      'node8/gc.log Young GC (Allocation Failure) 12.3 ms, 100 MB → 20 MB of 300 MB',
      'node8/zookeeper.log Connection broken',
      'app/orders.log [main] Orders - no lock',
      'app/messages host kernel: eth0 down',
    ]);
    assert.deepEqual(answer.unread, []);
    const syslog = answer.logs.at(-1);
    assert.match(syslog?.zone.reason ?? '', /its dates have no year, so 2023 is assumed/);
  });

  it('can be the start of a correlation', async () => {
    const { out } = await runCli(['correlate', folder.path, '--at', 'app/messages:2', '--format', 'json']);
    const { pivot, logs } = JSON.parse(out) as Correlation;
    assert.equal(pivot.instant, Date.parse('2023-10-24T10:32:31+08:00'));
    assert.equal(logs.length, 3);
  });

  it('are merged with the server logs, but do not count as servers', async () => {
    const merged = await runCli(['merge', folder.path, '--from', '2023-10-24T10:32:31+08:00', '--to', AT]);
    assert.match(
      merged.out,
      /messages:2 +host kernel: eth0 down\n.*orders\.log:1 +ERROR +\[main\] Orders - no lock\n$/,
    );
    const { out, err } = await runCli(['nodes', folder.path]);
    assert.match(out, /node8/);
    assert.doesNotMatch(out + err, /orders|messages/);
  });

  it('are printed by the records command only if they are passed as an argument', async () => {
    const { code, out } = await runCli(['records', join(folder.path, 'app/orders.log'), '--zone', '+08:00']);
    assert.equal(code, 0);
    const [first] = out
      .split('\n')
      .map((line) => (line === '' ? undefined : (JSON.parse(line) as LogRecordJson)));
    assert.deepEqual(
      [first?.format, first?.level, first?.time, first?.message],
      ['other', 'ERROR', '2023-10-24T10:32:31.600+08:00', '[main] Orders - no lock'],
    );
    const all = await runCli(['records', folder.path]);
    assert.doesNotMatch(all.out, /"format":"other"/);
  });

  it('are recognised by their timestamps', async () => {
    const { code, out } = await runCli(['detect', join(folder.path, 'app/messages')]);
    assert.equal(code, 0);
    assert.match(
      out,
      /: other \(50 %\), timestamped lines: the lines have timestamps such as Oct 24 10:32:20\n {2}time zone /,
    );
  });

  it('get the most recent possible year if they are piped in and have none', async () => {
    const month = new Date(Date.now() + 40 * 86_400_000).toUTCString().slice(8, 11);
    const { out } = await runCli(['records', '-', '--zone', 'UTC'], {
      input: `${month} 10 10:32:20 host kernel: eth0 up\n${month} 10 10:32:31 host kernel: eth0 down\n`,
    });
    const { instant } = JSON.parse(out.split('\n')[0] ?? '') as LogRecordJson;
    const age = Date.now() - instant;
    assert.ok(age > 0 && age < 366 * 86_400_000, out);
  });

  it('are left out if the settings say so', async () => {
    const settings = { correlate: { otherLogs: false } };
    const client = await connectClient({ folders: [folder], settings });
    const answer = (await client.execute('logLens.correlate', {
      time: AT,
      scope: 'workspace',
    })) as Correlation;
    assert.deepEqual(nearestTexts(answer).length, 2);
    client.dispose();
  });
});
