import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, ensemble, type Files, serverLog } from '../support/diagnosis.ts';

const connects = (time: string): string =>
  `${time} INFO LearnerHandler: Follower sid: 1 : info : zk1:2888:3888:participant`;

const fails = (time: string, method: string): string =>
  `${time} WARN Follower: Exception when following the leader
java.io.IOException: Leaders epoch, 1 is less than accepted epoch, 70
\tat org.apache.zookeeper.server.quorum.Learner.${method}(Learner.java:353)`;

const LEADER_LOSES_IT = [
  connects('10:00:02.100'),
  '10:01:00 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\njava.io.EOFException',
];

/** The leader loses server 1 at 10:01:00, and then logs `lines`. */
function withLeaderLines(lines: readonly string[], ownLog?: string): Files {
  const { 'zk-1/zookeeper.log': _own, ...others } = ensemble({ 3: [...LEADER_LOSES_IT, ...lines] });
  return { ...others, ...(ownLog && { 'zk-1/zookeeper.log': ownLog }) };
}

async function isStillOut(files: Files): Promise<boolean> {
  const { incidents } = await diagnose(files);
  assert.equal(incidents.length, 1);
  return incidents[0]?.open === true;
}

describe('a connection that the leader logs', () => {
  it('is a join, if nothing follows', async () =>
    assert.equal(await isStillOut(withLeaderLines([connects('10:02:00')])), false));

  it('is no join in a series of attempts that lasts until the logs end', async () => {
    const attempts = ['58.000', '58.400', '58.800', '59.200', '59.600'].map((at) => connects(`10:04:${at}`));
    assert.equal(await isStillOut(withLeaderLines(attempts)), true);
  });

  it('leaves the end open if it is a second attempt, and the logs end with it', async () => {
    const reset =
      '10:04:59.400 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.io.EOFException';
    const { incidents } = await diagnose(
      withLeaderLines([connects('10:04:59.300'), reset, connects('10:04:59.600')]),
    );
    assert.deepEqual(
      incidents.map(({ open, endUnknown }) => [open, endUnknown]),
      [[undefined, true]],
    );
  });

  it('is a join at the end of such a series, if the leader keeps it', async () => {
    const attempts = ['00.000', '00.400', '00.800'].map((at) => connects(`10:02:${at}`));
    assert.equal(await isStillOut(withLeaderLines(attempts)), false);
  });

  for (const method of ['registerWithLeader', 'syncWithLeader'])
    it(`is no join if the server's own warnings show a failure in ${method}`, async () => {
      const warnings = serverLog(1, fails('10:01:00', 'readPacket'), fails('10:02:03', method));
      assert.equal(await isStillOut(withLeaderLines([connects('10:02:00')], warnings)), true);
    });
});
