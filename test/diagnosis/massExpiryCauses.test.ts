import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { javaConnects, kafkaLog } from '../support/clientLogs.ts';
import { diagnose, ensemble } from '../support/diagnosis.ts';

const SESSIONS = Array.from({ length: 12 }, (_, index) => `0x100007a1b2c00${10 + index}`);

/** Returns the causes of the incidents, if each session has its own client whose GC pause ends at 10:02:40. */
async function causesWith(pauseMsOf: (index: number) => number): Promise<string[]> {
  const expiries = SESSIONS.map(
    (id) => `10:02:26 INFO ZooKeeperServer: Expiring session ${id}, timeout of 6000ms exceeded`,
  );
  const clientFiles = SESSIONS.flatMap((id, index): [string, string][] => [
    [
      `app${index}/app.log`,
      kafkaLog(
        javaConnects('10:01:00', id),
        `10:02:40.010 Client session timed out, have not heard from server in ${pauseMsOf(index) + 500}ms for session id ${id}`,
        `10:02:41 Unable to reconnect to ZooKeeper service, session ${id} has expired`,
      ),
    ],
    [
      `app${index}/gc.log`,
      `[2026-03-02T10:02:40.000+0000][90.000s][info][gc] GC(3) Pause Full (Allocation Failure) 900M->800M(1000M) ${pauseMsOf(index)}.000ms\n`,
    ],
  ]);
  const { incidents } = await diagnose({ ...ensemble({ 3: expiries }), ...Object.fromEntries(clientFiles) });
  return incidents.map(({ cause }) => cause.id);
}

describe('many sessions that expire at once', () => {
  it('have one cause if their clients paused together', async () =>
    assert.deepEqual(await causesWith(() => 20_000), ['client-gc/pause']));

  it("are not explained by one client's pause if the others paused at other times", async () =>
    assert.deepEqual(await causesWith((index) => 19_000 + 400 * index), ['client-silent/many-sessions']));
});
