import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { mayBeNotes } from '../../server/src/files/excerpts/notesLog.ts';
import { detectAny } from '../../server/src/formats/detect.ts';
import { LogFolder } from '../support/logFolder.ts';
import { dropsOut, logsWith, syslog, timeAt } from '../support/recurringDropouts.ts';
import { countAsyncSteps, countSteps } from '../support/steps.ts';
import { runCli } from '../support/terminal.ts';

const stepsIn = (steps: ReadonlyMap<string, number>, name: string): number =>
  [...steps].reduce((sum, [place, count]) => sum + (place.startsWith(`${name} at `) ? count : 0), 0);

describe('the budget of work for the logs of other programs', () => {
  it('holds for In common, which parses only new messages in the compared windows', async () => {
    const starts = [410, 1_130, 1_420, 2_110];
    const noise = Array.from(
      { length: 4_800 },
      (_, at) => [at / 2, `proxy[7]: request ${at} served`] as const,
    );
    const job = starts.map((start) => [start - 3, 'archiver[9]: copying the volume'] as const);
    const { path } = new LogFolder({
      ...logsWith(starts.map(dropsOut), 2_400),
      'zk-1/messages': syslog([...noise, ...job]),
    });
    const steps = await countAsyncSteps(async () => {
      const { out } = await runCli(['incidents', path, '--zone', 'UTC', '--no-cache']);
      assert.match(out, /In common .*copying the volume/);
    });
    const parsing = stepsIn(steps, 'readSyslogRecord');
    assert.ok(parsing > 0 && parsing < noise.length, `${parsing} steps`);
  });

  const linesOf = (length: number, message: (at: number) => string): string[] =>
    Array.from({ length }, (_, at) => `2026-03-02 ${timeAt(at)}.120 INFO [pool-1] ${message(at)}`);

  for (const second of [
    'shop.Cart - started',
    'org.apache.zookeeper.ClientCnxn - Opening socket connection to server zk-1/10.0.0.1:2181.',
  ])
    it(`holds for a small rotated file, which is not searched as a paste: ${second}`, () => {
      const stepsFor = (length: number): number => {
        const lines = linesOf(length, (at) => (at === 1 ? second : `shop.Cart - order ${at} stored`));
        const head = { name: 'shop-2026-03-02.log', lines, isWhole: true };
        return stepsIn(
          countSteps(() => assert.equal(detectAny(head)?.format.id, 'other')),
          'readHeaderLine',
        );
      };
      assert.ok(stepsFor(400) < stepsFor(20));
    });

  it('holds for a rotated file, of which the formats see only a few lines', () => {
    const stepsFor = (length: number): number => {
      const lines = linesOf(length, (at) => `shop.Cart - order ${at} stored`);
      const head = { name: 'shop.log.7', lines, isWhole: true };
      return stepsIn(
        countSteps(() => assert.equal(detectAny(head)?.format.id, 'other')),
        'syntaxOf',
      );
    };
    const forFew = stepsFor(40);
    assert.ok(forFew > 0 && stepsFor(400) <= forFew);
  });

  it('still recognises a rotated GC log, which names no class of a server either', () => {
    const lines = Array.from(
      { length: 90 },
      (_, at) =>
        `[2026-03-02T${timeAt(at)}.120+0000][info][gc] GC(${at}) Pause Young (Normal) 90M->9M(256M) 3.100ms`,
    );
    assert.equal(detectAny({ name: 'jvm.log.7', lines, isWhole: true })?.format.id, 'gc');
  });

  it('holds for a thread dump and a short syslog, which are not searched as notes', () => {
    const dump =
      '2026-03-02 10:00:00\nFull thread dump OpenJDK 64-Bit Server VM:\n\nThreads class SMR info:\n';
    const log = syslog(Array.from({ length: 60 }, (_, at) => [at, 'systemd[1]: Started the daily cleanup.']));
    for (const text of [dump, log]) {
      assert.equal(mayBeNotes('saved', Buffer.from(text)), false);
      assert.equal(
        mayBeNotes('saved', Buffer.from(`${text}\nThen:\n${linesOf(1, () => 'LOOKING').join()}\n`)),
        true,
      );
    }
  });

  it('still finds the messages of a server in a long text without classes', () => {
    const lines = linesOf(
      60,
      (at) => `Expiring session 0x100000a4c1e00${10 + at}, timeout of 4000ms exceeded`,
    );
    assert.equal(detectAny({ name: '', lines, isWhole: true })?.format.id, 'zookeeper');
  });
});
