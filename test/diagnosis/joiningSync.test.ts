import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  type Files,
  follows,
  leads,
  starts,
} from '../support/diagnosis.ts';
import { configs, restarted } from './joiningLogs.ts';

describe('syncing', () => {
  const syncs = (...then: readonly string[]): string[] => [
    '10:04:01 INFO QuorumPeer: FOLLOWING',
    '10:04:02 INFO Learner: Getting a snapshot from leader 0x100000005',
    ...then,
  ];

  it('finds a snapshot that outlasts initLimit', async () => {
    const timesOutAt = (time: string): Files => ({
      ...restarted(
        syncs(
          `${time}.500 WARN Follower: Exception when following the leader\njava.io.EOFException`,
          `${time}.600 INFO QuorumPeer: LOOKING`,
        ),
        {
          3: [
            '10:04:02 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
            '10:04:02.100 INFO LearnerHandler: Sending snapshot last zxid of peer is 0x0 zxid of leader is 0x100000005',
            `${time}.200 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out`,
          ],
        },
      ),
      ...configs(),
    });
    await checkDiagnosis('sync-timeout/init-limit', timesOutAt('10:04:22'), {
      certainty: 'proven',
      servers: [1],
      words: /That limit is 20 s \(10 × 2000 ms\)/,
      evidence: /initLimit=10/,
    });
    await checkNoDiagnosis('sync-timeout/init-limit', timesOutAt('10:04:12'));
  });

  it('uses the initLimit that the leader started with, although zoo.cfg has a larger one now', async () => {
    const startedWith = (
      ticks: number,
      then: readonly string[] = [],
      leaderThen: readonly string[] = [],
    ): Files => ({
      ...restarted(syncs('10:04:06.600 INFO QuorumPeer: LOOKING', ...then), {
        3: [
          `10:00:00.300 INFO QuorumPeer: initLimit set to ${ticks}`,
          '10:04:02 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
          '10:04:02.100 INFO LearnerHandler: Sending snapshot last zxid of peer is 0x0 zxid of leader is 0x100000005',
          '10:04:06.200 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out',
          ...leaderThen,
        ],
      }),
      ...configs(),
    });
    await checkDiagnosis('sync-timeout/init-limit', startedWith(2), {
      certainty: 'proven',
      words: /That limit is 4 s \(2 × 2000 ms\)/,
      evidence: /Sending snapshot/,
    });
    await checkNoDiagnosis('sync-timeout/init-limit', startedWith(10));
    const { incidents } = await diagnose(startedWith(2, [follows('10:04:20')]));
    assert.equal(incidents[0]?.cause.fix, 'initLimit has been raised to 10 since, and server 1 has joined.');
    const leaderRestarts = [
      starts('10:04:10'),
      '10:04:10.500 INFO QuorumPeer: initLimit set to 10',
      leads('10:04:12', 2),
    ];
    const raised = await diagnose(startedWith(2, [follows('10:04:20')], leaderRestarts));
    assert.match(
      raised.incidents[0]?.words ?? '',
      /initLimit was raised to 10 \(20 s\) at 2026-03-02 10:04:10/,
    );
    assert.equal(raised.incidents[0]?.cause.fix, 'This fault needs no further repair.');
  });

  it('finds a snapshot transfer that takes up most of an outage', async () => {
    const endsAt = (time: string): Files =>
      restarted(
        syncs(
          `${time} INFO Learner: Learner received NEWLEADER message`,
          `${time}.300 INFO Learner: Learner received UPTODATE message`,
        ),
      );
    await checkDiagnosis('sync-timeout/slow-sync', endsAt('10:04:42'), {
      certainty: 'proven',
      words: /needed 40 s to get a snapshot/,
      evidence: /Getting a snapshot/,
    });
    await checkNoDiagnosis('sync-timeout/slow-sync', endsAt('10:04:05'));
  });
});
