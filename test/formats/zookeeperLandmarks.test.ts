import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { recordOf } from './zookeeperCatalogueHelpers.ts';

describe('the outline label of a ZooKeeper record', () => {
  const timeout = 'java.net.SocketTimeoutException: Read timed out';
  const cases: [
    className: string,
    level: string,
    message: string,
    exception: string | undefined,
    title: string | undefined,
  ][] = [
    ['QuorumPeer', 'INFO', 'LOOKING', undefined, 'Election started'],
    [
      'Follower',
      'WARN',
      'Exception when following the leader',
      timeout,
      'Leader lost · SocketTimeoutException: Read timed out',
    ],
    [
      'Follower',
      'WARN',
      'Exception when following the leader',
      'java.io.EOFException: null',
      'Leader lost · EOFException',
    ],
    [
      'LearnerHandler',
      'WARN',
      '******* GOODBYE /10.255.0.141:42652 ********',
      undefined,
      'GOODBYE to 10.255.0.141:42652',
    ],
    ['LearnerHandler', 'WARN', '******* GOODBYE null ********', undefined, 'GOODBYE'],
    [
      'Leader',
      'INFO',
      'Have quorum of supporters, sids: [[2, 3, 7]]; starting up and setting last processed zxid: 0x11200000000',
      undefined,
      'Leader started epoch 274',
    ],
    [
      'FileTxnLog',
      'WARN',
      'fsync-ing the write ahead log in SyncThread:2 took 5003ms which will adversely effect operation latency. See',
      undefined,
      'Slow fsync: 5003 ms',
    ],
    [
      'FileTxnLog',
      'WARN',
      'fsync-ing the write ahead log in SyncThread:2 took 136ms which will adversely effect operation latency. See',
      undefined,
      undefined,
    ],
    ['Follower', 'INFO', 'shutdown called', 'java.lang.Exception: shutdown Follower', undefined],
    [
      'UnknownClass',
      'WARN',
      'An unknown message',
      timeout,
      'Exception: SocketTimeoutException: Read timed out',
    ],
    ['UnknownClass', 'INFO', 'An unknown message', timeout, undefined],
    ['UnknownClass', 'ERROR', 'An unknown message', undefined, undefined],
    [
      'LearnerHandler',
      'ERROR',
      'Exception while sending packets in LearnerHandler',
      'java.net.SocketException: Broken pipe (Write failed)',
      'Exception: SocketException: Broken pipe (Write failed)',
    ],
    [
      'NIOServerCnxn',
      'WARN',
      'Close of session 0x0',
      'java.io.IOException: ZooKeeperServer not running',
      undefined,
    ],
    [
      'UnknownClass',
      'WARN',
      'x',
      'org.apache.zookeeper.server.ServerCnxn$EndOfStreamException: Unable',
      'Exception: EndOfStreamException: Unable',
    ],
    [
      'UnknownClass',
      'WARN',
      'x',
      `java.io.IOException: ${'y'.repeat(300)}`,
      `Exception: IOException: ${'y'.repeat(87)}…`,
    ],
  ];
  for (const [className, level, message, exception, title] of cases) {
    it(`is ${title === undefined ? 'absent' : `"${title}"`} for: ${message.slice(0, 60)}`, () =>
      assert.equal(
        recordOf(className, level, message, ...(exception === undefined ? [] : [exception])).landmark,
        title,
      ));
  }
});
