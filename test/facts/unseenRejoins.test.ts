import assert from 'node:assert/strict';
import { it } from 'node:test';
import { diagnose, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';

const handler = (time: string, port: number, level: string, message: string): string =>
  `2026-03-02 ${time} [myid:2] - ${level} [LearnerHandler-/10.0.0.1:${port}:LearnerHandler@1] - ${message}\n`;
const connects = (time: string, port: number): string =>
  handler(time, port, 'INFO ', 'Follower sid: 1 : info : 10.0.0.1:2888:3888:participant');
const loses = (time: string, port: number, exception: string): string =>
  handler(time, port, 'ERROR', `Unexpected exception in LearnerHandler: \njava.net.${exception}`);

/** What the leader's log alone says about the dropout of server 1. */
async function dropoutIn(...lines: string[]): Promise<string> {
  const log = [
    serverLog(2, starts('10:00:00'), leads('10:00:01')),
    connects('10:00:02,000', 4001),
    ...lines,
    serverLog(2, runs('10:04:00')),
  ];
  const { incidents } = await diagnose({ 'zk-2/zookeeper.log': log.join('') });
  const dropout = incidents.find(({ first }) => first.myid === 1);
  assert.ok(dropout);
  return dropout.words;
}

it('the end of an old connection does not end the new one', async () => {
  const resetOf = (port: number): Promise<string> =>
    dropoutIn(
      connects('10:03:30,000', 4002),
      loses('10:03:30,200', port, 'SocketException: Connection reset'),
    );
  assert.doesNotMatch(await resetOf(4001), /still/);
  assert.match(await resetOf(4002), /still/);
});

it('the log of a replaced leader does not show that a server stayed out', async () => {
  const timeout = loses('10:02:00,000', 4001, 'SocketTimeoutException: Read timed out');
  const replaced = serverLog(2, '10:02:30 INFO QuorumPeer: LOOKING', follows('10:02:32'));
  assert.doesNotMatch(await dropoutIn(timeout, replaced), /still/);
  assert.match(await dropoutIn(timeout), /still/);
});

const FAILED_START = serverLog(
  1,
  '08:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
  '08:00:00.200 INFO QuorumPeerMain: Starting quorum peer',
  '08:00:00.300 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
  '08:00:00.400 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally',
  'java.net.BindException: Address already in use',
);

it('a recovery is not denied if a log after a gap shows it', async () => {
  const later = serverLog(1, starts('10:00:00'), follows('10:00:02'), runs('10:04:00'));
  const { incidents } = await diagnose({
    'zk-1/bin/zookeeper.out': FAILED_START,
    'zk-1/zookeeper.out': later.replaceAll('2026-03-02', '2026-03-05'),
  });
  assert.match(incidents[0]?.words ?? '', /in use\. The duration is unknown\.$/);
});

it('a server is not named after the folder of its start script', async () => {
  const { incidents } = await diagnose({ 'zk-1/bin/zookeeper.out': FAILED_START });
  assert.equal(incidents[0]?.first.node, 'zk-1');
});
