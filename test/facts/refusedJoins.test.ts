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

  for (const [time, isEndKnown] of [
    ['10:02:00.050', true],
    ['10:02:00.600', false],
    ['10:02:03.000', false],
  ] as const)
    it(`${isEndKnown ? 'dates' : 'does not date'} the return if that server's vote arrives at ${time}`, async () => {
      const vote = `${time} INFO FastLeaderElection: Notification: my state:LEADING; n.sid:1, n.state:LOOKING, n.leader:1, n.round:0x2, n.peerEpoch:0x1, n.zxid:0x100000002, message format version:0x2, n.config version:0x0`;
      const { incidents } = await diagnose(withLeaderLines([connects('10:02:00'), vote]));
      assert.equal(incidents[0]?.outages[0]?.endUnknown === undefined, isEndKnown);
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

describe('a log that begins just before its server loses the leader', () => {
  async function impactAfter(method: string): Promise<string> {
    const log = serverLog(
      1,
      '10:00:59 INFO FastLeaderElection: Notification: my state:FOLLOWING; n.sid:2, n.state:LOOKING, n.leader:2, n.round:0x2, n.peerEpoch:0x1, n.zxid:0x100000002, message format version:0x2, n.config version:0x0',
      `10:01:00 WARN Follower: Exception when following the leader
java.net.SocketTimeoutException: Read timed out
\tat org.apache.zookeeper.server.quorum.Learner.${method}(Learner.java:581)`,
      '10:01:00.001 INFO QuorumPeer: LOOKING',
      '10:01:00.200 INFO QuorumPeer: FOLLOWING',
      '10:01:00.300 INFO Learner: Learner received UPTODATE message',
    );
    const { incidents } = await diagnose({ ...ensemble({}), 'zk-1/zookeeper.log': log });
    assert.equal(incidents.length, 1);
    return String(incidents[0]?.words);
  }

  it('says that the outage began earlier if the server was still syncing', async () =>
    assert.match(await impactAfter('syncWithLeader'), /began before the logs start/));

  it('does not say so if the server was serving', async () =>
    assert.doesNotMatch(await impactAfter('readPacket'), /began before/));
});
