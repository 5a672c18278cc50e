import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { WITHOUT_LOGS } from '../../server/src/facts/cluster.ts';
import { Omissions } from '../../server/src/facts/omissions.ts';
import { silencesIn } from '../../server/src/facts/pauses/logSilences.ts';
import { silencesOf } from '../../server/src/facts/pauses/serverPauses.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { openLogText } from '../../server/src/files/recogniseLog.ts';
import { utcClock } from '../../server/src/log/clock.ts';
import { instant } from '../../server/src/log/instant.ts';
import { countedLog } from '../support/countedLog.ts';
import { zookeeperLine } from '../support/lines.ts';

const clock = utcClock({ name: 'UTC', reason: 'set', assumed: false });
const at = (time: string): ReturnType<typeof instant> => instant(Date.parse(`2023-10-24T${time}Z`));

/** A log with a record every 200 ms from 10:00:00 to 10:01:00, except for two gaps. */
async function logWithSilences(): Promise<ReturnType<typeof countedLog>> {
  const lines = Array.from({ length: 300 }, (_, index) => {
    const second = index / 5;
    const isSilent = (second > 20 && second < 23) || (second > 27 && second < 29);
    const time = `10:00:${second.toFixed(3).padStart(6, '0').replace('.', ',')}`;
    return isSilent ? '' : zookeeperLine(time, 'Accepted socket connection');
  });
  const log = await openLogText('untitled:log', 1, lines.join(''));
  assert.ok(isLog(log));
  await log.timeIndex();
  return countedLog(log);
}

describe('silences (periods in which a log has no record)', () => {
  it('are listed longest first, and the surrounding blocks are read only once', async () => {
    const { log, read } = await logWithSilences();
    const silences = await silencesIn(
      { log, clock, node: undefined },
      { from: at('10:00:15'), to: at('10:00:35') },
    );
    assert.deepEqual(
      silences.map(({ from, to, isUnusual }) => [from - at('10:00:00'), to - at('10:00:00'), isUnusual]),
      [
        [20_000, 23_000, false],
        [27_000, 29_000, false],
      ],
    );
    assert.ok(read() < 1.5 * log.size, `${read()} of ${log.size} bytes`);
  });

  it('are found anywhere in many megabytes of log, and an unread block is not mistaken for one', async () => {
    const filler = 'x'.repeat(400);
    const lines = Array.from({ length: 30_000 }, (_, index) => {
      const time = new Date(at('10:00:00') + 20 * index).toISOString().slice(11, 23).replace('.', ',');
      return index > 25_000 && index < 25_250 ? '' : zookeeperLine(time, filler);
    });
    const log = await openLogText('untitled:dense', 1, lines.join(''));
    assert.ok(isLog(log));
    const span = { from: at('10:00:00'), to: at('10:10:00') };
    assert.deepEqual(
      (await silencesIn({ log, clock, node: undefined }, span)).map(({ from, to }) => [from, to]),
      [[at('10:08:20'), at('10:08:25')]],
    );
  });

  it('are reported as possibly missing only if an unread block spans enough time to hide one', async () => {
    const notesFor = async (stepMs: number): Promise<string[]> => {
      const lines = Array.from({ length: 12_000 }, (_, index) => {
        const time = new Date(at('10:00:00') + stepMs * index).toISOString().slice(11, 23).replace('.', ',');
        return zookeeperLine(time, 'x'.repeat(400));
      });
      const log = await openLogText(`untitled:every-${stepMs}`, 1, lines.join(''));
      assert.ok(isLog(log));
      const omissions = new Omissions();
      const span = { from: at('10:00:00'), to: at('10:10:00') };
      const logs = [{ log, clock, node: undefined }];
      await silencesOf({ ...WITHOUT_LOGS, node: 'zk-1', myid: 1, completeLogs: logs, omissions }, span, {});
      return omissions.within(span).map(({ note }) => note);
    };
    assert.deepEqual(await notesFor(40), [
      'The log of server 1 is too large to examine every gap in it. Freezes may be missing.',
    ]);
    assert.deepEqual(await notesFor(2), []);
  });

  it("are not searched outside the log's time range, so nothing is read", async () => {
    const { log, read } = await logWithSilences();
    const span = { from: at('11:00:00'), to: at('11:00:10') };
    assert.deepEqual(await silencesIn({ log, clock, node: undefined }, span), []);
    assert.equal(read(), 0);
  });
});
