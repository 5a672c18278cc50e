import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, ensemble, runs } from '../support/diagnosis.ts';
import { padLogs } from '../support/padding.ts';

const everySecond = (minute: string, from: number, count: number): string[] =>
  Array.from({ length: count }, (_, index) => runs(`10:${minute}:${String(from + index).padStart(2, '0')}`));

describe('in the middle of large logs', () => {
  it('lines that are written late are not a clock step', async () => {
    const files = ensemble({
      1: [...everySecond('02', 10, 20), runs('10:02:05'), ...everySecond('02', 30, 20)],
    });
    assert.deepEqual((await diagnose(padLogs(files, 6_000_000))).problems, []);
  });

  it('a message that repeats too often to be read in full prevents an unqualified "No incident found"', async () => {
    const flood = Array.from(
      { length: 12_000 },
      () =>
        '10:02:00 INFO JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 60ms',
    );
    const { notes, omissions = [] } = await diagnose(ensemble({ 1: flood }));
    assert.match(JSON.stringify(omissions), /thousands of times/);
    assert.doesNotMatch(notes.join('\n'), /No incident found between [^,]*\.$/m);
  });
});
