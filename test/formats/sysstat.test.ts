import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const banner = (date: string): string => `Linux 6.1.0-18-amd64 (zk-1) \t${date} \t_x86_64_\t(2 CPU)\n\n`;

/** A report of `sar -W` with a heading at the first time, and a row at each of the others. */
const swapping = (date: string, heading: string, ...times: readonly string[]): string =>
  `${banner(date)}${heading}     pswpin/s pswpout/s\n${times.map((time) => `${time}         0.00    812.00\n`).join('')}Average:         0.00    812.00\n`;

async function run(files: Readonly<Record<string, string | Buffer>>, ...args: readonly string[]) {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  return runCli([...args, '--zone', 'UTC'], { cwd: folder.path });
}

const rowsOf = (json: string): string[] =>
  json
    .split('\n')
    .filter(Boolean)
    .map((text) => JSON.parse(text) as { line: number; time: string; message: string })
    .map(({ line, time, message }) => `${line} ${time.slice(5, 19)} ${message}`);

const rowsIn = async (report: string): Promise<string[]> =>
  rowsOf((await run({ 'sar.txt': report }, 'records', 'sar.txt')).out);

describe('a report of sysstat', () => {
  const ROWS = ['4 03-24T23:59:59', '5 03-25T00:00:00'].map((row) => `${row} pswpin/s=0.00 pswpout/s=812.00`);
  const REPORT = swapping('03/24/26', '23:59:58', '23:59:59', '00:00:00');

  for (const [locale, report] of Object.entries({
    C: REPORT,
    American: swapping('03/24/2026', '11:59:58 PM', '11:59:59 PM', '12:00:00 AM'),
    British: swapping('24/03/26', '23:59:58', '23:59:59', '00:00:00'),
    German: swapping('24.03.2026', '23:59:58', '23:59:59', '00:00:00'),
    Chinese: swapping('2026年03月24日', '23时59分58秒', '23时59分59秒', '00时00分00秒'),
    ISO: swapping('2026-03-24', '23:59:58', '23:59:59', '00:00:00'),
  }))
    it(`is dated across midnight in the ${locale} locale`, async () =>
      assert.deepEqual(await rowsIn(report), ROWS));

  it('is read from a pipe, and compressed', async () => {
    assert.deepEqual(rowsOf((await runCli(['records', '-', '--zone', 'UTC'], { input: REPORT })).out), ROWS);
    const { out } = await run({ 'sar.gz': gzipSync(REPORT) }, 'merge', 'sar.gz');
    assert.match(out, /2026-03-25 00:00:00\.000 UTC +zk-1 · \S+:5 +pswpin\/s=0\.00/);
  });

  it('begins each table of sar -A on the day of the banner', async () => {
    const second = '\n23:59:58       proc/s\n23:59:59         1.00\n00:00:00         2.00\n';
    assert.deepEqual((await rowsIn(REPORT + second)).slice(2), [
      '9 03-24T23:59:59 proc/s=1.00',
      '10 03-25T00:00:00 proc/s=2.00',
    ]);
  });

  it('stays on its day if the clock is set back, and after a restart', async () => {
    const report = `${swapping('03/24/26', '02:40:01', '02:50:01', '02:00:01')}\n09:12:30     LINUX RESTART\t(2 CPU)\n`;
    assert.deepEqual((await rowsIn(report)).slice(1), [
      '5 03-24T02:00:01 pswpin/s=0.00 pswpout/s=812.00',
      '8 03-24T09:12:30 LINUX RESTART (2 CPU)',
    ]);
  });

  it('keeps the arguments of a command, and reads Unix times', async () => {
    const report = `${banner('03/24/26')}#      Time   PID  %CPU  Command\n 1774346400   811  97.0  java -Xmx1g\n`;
    assert.deepEqual(await rowsIn(report), ['4 03-24T10:00:00 PID=811 %CPU=97.0 Command=java -Xmx1g']);
  });

  it('is correlated with a server, which settles the order of day and month', async () => {
    for (const date of ['03/02/26', '02/03/26']) {
      const files = {
        'zk-1/zookeeper.log': serverLog(1, '10:01:00 INFO QuorumPeer: LOOKING'),
        'zk-1/sar.txt': swapping(date, '10:00:58', '10:00:59', '10:01:00'),
      };
      const { out } = await run(files, 'correlate', '--at', 'zk-1/zookeeper.log:1', '.', '--all');
      assert.match(out, /10:01:00\.000 UTC +5 +pswpin\/s=0\.00 pswpout\/s=812\.00/);
    }
  });

  describe('for each day', () => {
    const daily = (day: string, end = '23:50:01'): string =>
      swapping(`2026-${day}`, '00:00:01', '00:10:01', '10:01:00', end);
    const server = { 'zk-1/zookeeper.log': serverLog(1, '10:01:00 INFO QuorumPeer: LOOKING') };

    it('is correlated only on its own day, if it is named after that', async () => {
      const files = {
        ...server,
        'zk-1/sar28': daily('02-28'),
        'zk-1/sar02': daily('03-02'),
        'zk-1/sa03.txt': daily('03-03'),
        'zk-1/sar04': daily('02-27') + daily('03-02', '23:40:01'),
      };
      const { out } = await run(files, 'correlate', '--at', 'zk-1/zookeeper.log:1', '.', '--json');
      const landings = (JSON.parse(out) as Correlation).logs.map(
        ({ uri, nearest, explanation }) => `${basename(uri)} ${nearest?.deltaMs ?? explanation}`,
      );
      assert.deepEqual(landings.sort(), [
        'sa03.txt skipped, because it is the report of 2026-03-03',
        'sar02 0',
        'sar04 0',
        'sar28 skipped, because it is the report of 2026-02-28',
      ]);
    });

    for (const [name, reports] of Object.entries({
      'beside that of today': { 'zk-1/sar01': daily('03-01'), 'zk-1/sar02': daily('03-02', '10:10:01') },
      alone: { 'zk-1/sar01': daily('03-01') },
    }))
      it(`gets no other time zone if it is from yesterday, ${name}`, async () => {
        const early = { 'zk-1/zookeeper.log': serverLog(1, '06:01:00 INFO QuorumPeer: LOOKING') };
        const { path } = new LogFolder({ ...early, ...reports });
        const { out } = await runCli(['incidents', '.', '--json'], { cwd: path });
        assert.doesNotMatch(out, /would fit|the only time zone/);
        assert.equal(/No server log overlaps zk-1\/sar01/.test(out), name === 'alone');
      });
  });

  it('is not made of a banner alone', async () => {
    const iostat = `${banner('03/24/26')}avg-cpu:  %user   %idle\n           1.00   99.00\n`;
    assert.deepEqual(await rowsIn(iostat), []);
  });

  it('must be converted if it is binary', async () => {
    const { err } = await run({ sa24: Buffer.from('96d575210c06010050010000', 'hex') }, 'records', 'sa24');
    assert.match(err, /binary data of sysstat; convert it on its host with .*sar -A -t -f FILE/);
  });
});

describe('a row of sar in Correlate', () => {
  const markAt = async (time: string, report: string): Promise<number | undefined> => {
    const files = {
      'zk-1/zookeeper.log': serverLog(1, `${time} WARN Follower: Exception when following the leader`),
      'zk-1/sar.txt': report,
    };
    const { out } = await run(files, 'correlate', '.', '--at', 'zk-1/zookeeper.log:1', '--json');
    return (JSON.parse(out) as Correlation).logs.find(({ uri }) => uri.includes('sar.txt'))?.marked?.line;
  };
  const report = swapping(
    '2026-03-02',
    '10:00:01',
    '10:10:01',
    '10:20:01',
    '10:30:01',
    '14:00:01',
    '14:10:01',
  );

  it('covers the interval before its time', async () => {
    assert.equal(await markAt('10:10:04', report), 5);
    assert.equal(await markAt('10:00:30', report), 4);
  });

  it('covers no gap in the report', async () => assert.equal(await markAt('10:31:00', report), 6));
});
