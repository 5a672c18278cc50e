import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { diagnose, type Files } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { dropsOut, logsWith, syslog, timeAt } from '../../support/recurringDropouts.ts';
import { runCli } from '../../support/terminal.ts';

const TIMINGS = ['tickTime set to 2000', 'syncLimit set to 5'].map(
  (text) => `${timeAt(3)} INFO QuorumPeer: ${text}`,
);
const DROPOUT = logsWith([...TIMINGS, dropsOut(410)], 1_000);

/** Builds a unified GC log with a pause every 5 s from second `from`. Each also has its safepoint's line. */
const gcLog = (lengths: readonly number[], from = 0): string =>
  lengths
    .map((ms, index) => {
      const second = from + 5 * index;
      const header = `[2026-03-02T${timeAt(second)}.500+0000][${second}.500s][info]`;
      return (
        `${header}[gc] GC(${second}) Pause Young (Normal) (G1 Evacuation Pause) 90M->20M(256M) ${ms}.000ms\n` +
        `${header}[safepoint] Total time for which application threads were stopped: ${ms / 1000} seconds, Stopping threads took: 0.0000100 seconds\n`
      );
    })
    .join('');

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);

describe('the pauses of one JVM', () => {
  const rotated = gcLog(range(1, 100));
  const current = gcLog(range(101, 200), 500);
  const files = {
    ...DROPOUT,
    'zk-1/gc.log.0': rotated,
    'zk-1/gc.log': current,
    'zk-1/kafka-gc.log': gcLog([900, 901]),
    'zk-2/gc.log': gcLog([7]),
  };
  const rankOf = async (ms: number): Promise<string | undefined> => {
    const marked = current.replace(`Pause) 90M->20M(256M) ${ms}.`, '<|>$&');
    return /^Rank.*/m.exec(await hoverIn({ ...files, 'zk-1/gc.log': marked }))?.[0];
  };

  it('rank a hovered pause, with those of rotated files and without those of other JVMs', async () => {
    assert.match(
      (await rankOf(200)) ?? '',
      /The longest of 200 · median 0\.100 s · 99% within 0\.198 s · timeout 10 s$/,
    );
    assert.match((await rankOf(190)) ?? '', /No\. 11 of 200 · .* · longest 0\.200 s · timeout 10 s$/);
  });

  it('have the same figures in nodes and in the report', async () => {
    const folder = new LogFolder(files);
    const figures = '200 pauses · median 0.100 s · 99% within 0.198 s · longest 0.200 s';
    const { out } = await runCli(['nodes', folder.path]);
    assert.deepEqual(out.match(/(?<=^ {2}GC +)\S.*/gm), [figures, '1 pause of 7.0 ms']);
    await runCli(['report', folder.path, '--output', folder.at('report.md')]);
    assert.ok(readFileSync(folder.at('report.md'), 'utf8').includes(`Whole GC log: ${figures}`));
  });
});

describe('GC as the cause of one lost connection', () => {
  const short = range(1, 200).map(() => 12);
  const ruledOut = async (gcLogs: Files): Promise<string[] | undefined> =>
    (await diagnose({ ...DROPOUT, ...gcLogs })).incidents[0]?.ruledOut;

  it('is ruled out by the GC logs of both ends', async () => {
    assert.deepEqual(await ruledOut({ 'zk-1/gc.log': gcLog(short), 'zk-3/gc.log': gcLog(short) }), [
      'Not GC: no pause over 50 ms on servers 1 and 3.',
    ]);
  });

  it('names the end whose log does not cover the time', async () => {
    assert.deepEqual(
      await ruledOut({ 'zk-1/gc.log': gcLog(short), 'zk-3/gc.log': gcLog(short.slice(0, 20)) }),
      ['No GC pause over 50 ms on server 1. No GC log of server 3 covers that time.'],
    );
  });

  it('stays open after a long pause on one end, and without a GC log', async () => {
    const withLong = gcLog(short.with(81, 1_500));
    assert.equal(await ruledOut({ 'zk-1/gc.log': gcLog(short), 'zk-3/gc.log': withLong }), undefined);
    assert.equal(await ruledOut({}), undefined);
  });
});

describe('the step for a freeze', () => {
  const pause = `${timeAt(409)} WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 15000 ms, total pause: info level: 0, warn level: 1\nNo GCs detected`;
  const stepsWith = async (seconds: readonly number[]): Promise<string> => {
    const { incidents } = await diagnose({
      ...logsWith([pause, dropsOut(410)], 1_000),
      'zk-1/messages': syslog(seconds.map((second) => [second, 'agent[7]: still running'])),
    });
    return incidents[0]?.cause.steps?.map(({ words }) => words).join('\n') ?? '';
  };

  it('suspects no VM snapshot if another program on the host kept logging', async () => {
    assert.match(await stepsWith(range(380, 430)), /^Check the process of server 1 .* kept running\.$/m);
  });

  it('suspects one if that program was silent too', async () => {
    assert.match(await stepsWith([...range(380, 394), ...range(409, 430)]), /VM snapshot/);
  });
});
