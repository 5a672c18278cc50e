import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { randomInt, seeded } from '../log/random.ts';
import { diagnose, ensemble, type Files, follows, runs } from '../support/diagnosis.ts';
import { accepts, dropsFollower, losesLeader } from '../support/faults.ts';

const START = Date.UTC(2026, 2, 2, 10);
const at = (seconds: number): string => new Date(START + 1_000 * seconds).toISOString().slice(11, 19);

/** The clock of server 1 steps at 10:02:00. The server is cut off 10 s later, and is back at 10:02:30. */
function withStep(
  bySeconds: number,
  daemonLine = `chronyd[700]: System clock was stepped by ${bySeconds}.000000 seconds`,
): Files {
  const shown = (seconds: number): string => at(seconds + bySeconds);
  const timeout = `${at(140)} ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open
java.net.SocketTimeoutException: Read timed out`;
  return {
    ...ensemble({
      1: [runs(at(119)), runs(shown(121)), runs(shown(135)), losesLeader(shown(140)), follows(shown(150))],
      3: [accepts(1), timeout, dropsFollower(at(140), 1)],
    }),
    'zk-1/messages': `Mar  2 10:00:00 zk-1 systemd[1]: Started ZooKeeper.\nMar  2 ${shown(120)} zk-1 ${daemonLine}\n`,
  };
}

const outline = async (files: Files): Promise<string[]> =>
  (await diagnose(files)).incidents.map(
    ({ cause, from, to }) => `${cause.id} ${from - START} to ${to - START}`,
  );

describe('a step that the time daemon logged', () => {
  it('changes no incident, whatever its size and direction', async () => {
    const expected = await outline(withStep(0));
    assert.equal(expected.length, 1);
    const random = seeded(6);
    for (let trial = 0; trial < 8; trial++) {
      const bySeconds = randomInt(random, 10, 90) * (trial % 2 === 0 ? 1 : -1);
      assert.deepEqual(await outline(withStep(bySeconds)), expected, `${bySeconds} s`);
    }
  });

  it("is a problem of its own, with the daemon's line", async () => {
    const [problem] = (await diagnose(withStep(40, 'ntpd[700]: time reset +40.000000 s'))).problems;
    assert.match(
      problem?.words ?? '',
      /The clock of server 1 stepped forward by 40 s\. Its times are corrected/,
    );
    assert.match(problem?.lines[0]?.text ?? '', /time reset \+40/);
  });

  it('is ignored if it came before the server started', async () => {
    const line = 'Mar  2 09:59:50 zk-1 chronyd[700]: System clock was stepped by 40.000000 seconds\n';
    assert.deepEqual((await diagnose({ ...withStep(0), 'zk-1/messages': line })).problems, []);
  });
});
