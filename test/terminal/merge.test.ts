import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { ProtocolRecord } from '../../server/src/protocol/records.ts';
import { tcpmonLine, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_SHELL } from '../support/platform.ts';
import { runCli, shell } from '../support/terminal.ts';
import { randomInt, seeded } from '../log/random.ts';

const folder = new LogFolder({
  'node8/zookeeper.log':
    zookeeperLine('10:32:31,600', 'eight first') +
    zookeeperLine('10:32:31,687', 'Exception when following the leader', 'WARN') +
    'java.net.SocketTimeoutException: Read timed out\n\tat a.B.c(B.java:1)\n' +
    zookeeperLine('10:32:31,680', 'eight, written late') +
    zookeeperLine('10:33:00,000', 'eight last'),
  'node9/zookeeper.log':
    zookeeperLine('02:32:31,666', 'nine first') +
    zookeeperLine('02:32:31,687', 'nine, same millisecond') +
    zookeeperLine('02:40:00,000', 'nine last'),
  'node9/export.txt': tcpmonLine(1698114751) + tcpmonLine(1698114800),
  'node7/gc.log':
    '[0.005s][info][gc] Using Serial\n[5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms\n',
});
/** Two servers in different time zones, which their GC logs show. */
const twoZones = new LogFolder({
  'node8/zookeeper.log': zookeeperLine('10:32:31,600', 'eight'),
  'node8/gc.log':
    '[2023-10-24T10:32:31.700+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms\n',
  'node9/zookeeper.log': zookeeperLine('02:32:31,666', 'nine'),
  'node9/gc.log':
    '[2023-10-24T02:32:31.650+0000][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms\n',
});
const TIME_RANGE = ['--from', '2023-10-24T10:32:00+08:00', '--to', '2023-10-24T10:33:00+08:00'];

const messages = (out: string): string[] =>
  out
    .trimEnd()
    .split('\n')
    .map((line) => (JSON.parse(line) as ProtocolRecord).message);

describe('log-lens merge', { concurrency: 2 }, () => {
  it('puts the records of all logs in time order, each in the time zone of its log', async () => {
    const { code, out, err } = await runCli(['merge', twoZones.path, ...TIME_RANGE, '--json']);
    assert.deepEqual([code, err], [0, '']);
    const records = out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as ProtocolRecord);
    assert.deepEqual(
      records.map(({ message, time, node }) => [message.split(' ')[0], time, node]),
      [
        ['eight', '2023-10-24T10:32:31.600+08:00', 'node8'],
        ['Young', '2023-10-24T02:32:31.650Z', 'node9'],
        ['nine', '2023-10-24T02:32:31.666Z', 'node9'],
        ['Young', '2023-10-24T10:32:31.700+08:00', 'node8'],
      ],
    );
  });

  it('prints text with continuation lines', async () => {
    const { code, out } = await runCli(
      ['merge', 'node8/zookeeper.log', 'node9/export.txt', '--zone', '+08:00', ...TIME_RANGE],
      { cwd: folder.path },
    );
    assert.equal(code, 0);
    const [exported, ...lines] = out.split('\n');
    assert.match(exported!, /^2023-10-24 10:32:31\.000 \+08:00 {2}node9\/export\.txt:1 .*RetransTotal/);
    assert.deepEqual(lines, [
      '2023-10-24 10:32:31.600 +08:00  node8/zookeeper.log:1  INFO   eight first',
      '2023-10-24 10:32:31.680 +08:00  node8/zookeeper.log:5  INFO   eight, written late',
      '2023-10-24 10:32:31.687 +08:00  node8/zookeeper.log:2  WARN   Exception when following the leader',
      '    java.net.SocketTimeoutException: Read timed out',
      '     at a.B.c(B.java:1)',
      '2023-10-24 10:33:00.000 +08:00  node8/zookeeper.log:6  INFO   eight last',
      '',
    ]);
  });

  it('warns once about a time zone that is assumed for several logs', async () => {
    const { err } = await runCli(['merge', `${folder.path}/node8`, `${folder.path}/node9`]);
    assert.deepEqual(err.match(/.*assumed.*/g)?.length, 1);
    assert.match(err, /Time zone \S+ is assumed for 2 logs\./);
  });

  it('prints only what changed in a tcpmon sample, if routine is hidden', async () => {
    const sample = (second: number, total: number): string =>
      ['Rto=204', `RetransTotal=${total}`]
        .map((field) => tcpmonLine(second).replace('RetransTotal=1', field))
        .join('');
    const samples = new LogFolder({ 'export.txt': sample(1698114751, 1) + sample(1698114752, 2) });
    const { out } = await runCli(['merge', samples.path, '--hide-routine']);
    assert.match(out, /RetransTotal \+1/);
    assert.doesNotMatch(out, /Rto/);
  });

  it('breaks ties by the order in which the logs are named', async () => {
    const window = ['--from', '2023-10-24T02:32:31.687Z', '--to', '2023-10-24T02:32:31.687Z', '--json'];
    const zone = ['--zone', 'UTC'];
    const tiedLogs = new LogFolder({
      'a/x.log': zookeeperLine('02:32:31,687', 'one'),
      'b/x.log': zookeeperLine('02:32:31,687', 'two'),
    });
    const forward = await runCli([
      'merge',
      tiedLogs.at('a/x.log'),
      tiedLogs.at('b/x.log'),
      ...window,
      ...zone,
    ]);
    assert.deepEqual(messages(forward.out), ['one', 'two']);
    const backward = await runCli([
      'merge',
      tiedLogs.at('b/x.log'),
      tiedLogs.at('a/x.log'),
      ...window,
      ...zone,
    ]);
    assert.deepEqual(messages(backward.out), ['two', 'one']);
  });

  it('applies clock offsets', async () => {
    const { out } = await runCli(['merge', twoZones.path, ...TIME_RANGE, '--json', '--offset', 'node8=+1s']);
    assert.deepEqual(
      messages(out).map((message) => message.split(' ')[0]),
      ['eight', 'Young', 'Young', 'nine'],
    );
  });

  it('matches a sort of all records, across many blocks with timestamps out of order', async () => {
    const random = seeded(7);
    let text = '';
    const start = Date.UTC(2023, 9, 24);
    for (let index = 0; index < 6_000; index++) {
      const backwardMs = random() < 0.02 ? 400_000 : randomInt(random, 0, 299);
      const time = new Date(start + index * 100 - backwardMs).toISOString();
      const day = time.slice(0, 10);
      text += zookeeperLine(
        time.slice(11, 23).replace('.', ','),
        `record ${index} ${'x'.repeat(randomInt(random, 0, 89))}`,
        'INFO',
        day,
      );
      if (random() < 1 / 40) text += `\tat a.B.c(B.java:${index})\n`;
    }
    const many = new LogFolder({ 'zookeeper.log': text });
    const read = await runCli(['records', many.at('zookeeper.log'), '--zone', 'UTC']);
    const [from, to] = [start + 100_000, start + 500_000];
    const expected = read.out
      .trimEnd()
      .split('\n')
      .filter((line) => {
        const { instant } = JSON.parse(line) as ProtocolRecord;
        return instant! >= from && instant! <= to;
      })
      .map((line, index) => ({ line, index, at: (JSON.parse(line) as ProtocolRecord).instant! }))
      .sort((a, b) => a.at - b.at || a.index - b.index)
      .map(({ line }) => line);
    const window = ['--from', new Date(from).toISOString(), '--to', new Date(to).toISOString()];
    const { out } = await runCli(['merge', many.at('zookeeper.log'), '--zone', 'UTC', '--json', ...window]);
    assert.ok(expected.length > 3_000);
    assert.deepEqual(out.trimEnd().split('\n'), expected);
  });

  it('reports that it skips a log without dates', async () => {
    const { code, out, err } = await runCli(['merge', folder.at('node7/gc.log'), ...TIME_RANGE]);
    assert.deepEqual([code, out], [1, '']);
    assert.match(err, /gc\.log: skipped: its records have no dates/);
  });

  const usageErrors: [string[], RegExp][] = [
    [['merge'], /specify log files/],
    [['merge', folder.path, '--from', 'tomorrow'], /--from tomorrow: expected a time such as/],
    [['merge', folder.path, '--to', '2023-10-24T25:00:00'], /--to .*: expected a time such as/],
    [
      ['merge', folder.path, '--from', '2023-10-24T10:00:00Z', '--to', '2023-10-24T09:00:00Z'],
      /is after --to/,
    ],
    [['merge', folder.path, ...TIME_RANGE, '--format', 'markdown'], /text or json/],
  ];
  for (const [args, message] of usageErrors)
    it(`reports a usage error: ${args.slice(0, 1).concat(args.slice(2)).join(' ')}`, async () => {
      const { code, out, err } = await runCli(args);
      assert.deepEqual([code, out], [2, '']);
      assert.match(err, message);
      assert.match(err, /^[^\n]+\n$/);
    });

  it('exits quietly when the pipe is closed', NEEDS_SHELL, async () => {
    // The 2 MB of output exceed the buffer of a pipe, so the command is still writing when `head` exits.
    const large = new LogFolder({
      'zookeeper.log': zookeeperLine('10:32:31,600', 'word '.repeat(200)).repeat(2_000),
    });
    const merge = `log_lens merge ${large.path} ${TIME_RANGE.join(' ')} --zone +08:00`;
    const { out, err } = await shell(`{ ${merge}; echo "exit code $?" >&2; } | head -n 1`);
    assert.match(out, /^[^\n]+ word [^\n]+\n$/);
    assert.equal(err, 'exit code 0\n');
  });
});
