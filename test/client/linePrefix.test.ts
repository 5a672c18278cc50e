import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { messageSpan, prefixOf } from '../../client/src/linePrefix.ts';

/** Returns the line as the editor shows it after a jump. */
const foldPrefix = (line: string): string =>
  (prefixOf(line)?.foldable ?? []).reduceRight(
    (text, [start, end]) => `${text.slice(0, start)}…${text.slice(end)}`,
    line,
  );

describe('a line with its prefix folded', () => {
  const cases: Record<string, readonly [line: string, shown: string]> = {
    'keeps the timestamp, level and message of ZooKeeper': [
      '2024-03-01T10:00:01,250 [myid:] - WARN  [QuorumPeer[myid=3](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled):Follower@100] - Closing [a] - b',
      '2024-03-01T10:00:01,250 … WARN  … Closing [a] - b',
    ],
    'keeps the name of its container': [
      'zk-2  | 2024-03-01 10:00:01,250 [myid:2] - ERROR [main:QuorumPeerMain@91] - Invalid config',
      'zk-2  | 2024-03-01 10:00:01,250 … ERROR … Invalid config',
    ],
    'hides a thread and a logger': [
      '2024-03-01 10:00:01,250 INFO  [main-SendThread(zk-1:2181)] zookeeper.ClientCnxn: Socket closed',
      '2024-03-01 10:00:01,250 INFO  … Socket closed',
    ],
    'hides a logger without a thread': [
      '2024-03-01 10:00:01,250 WARN org.apache.zookeeper.server.quorum.Learner: Got zxid 0x100000001',
      '2024-03-01 10:00:01,250 WARN … Got zxid 0x100000001',
    ],
    'keeps the pause in unified GC logging': [
      '[2024-03-01T10:00:01.250+0100][12.500s][info][gc] GC(7) Pause Full (System.gc()) 90M->20M(128M) 812.1ms',
      '[2024-03-01T10:00:01.250+0100]… GC(7) Pause Full (System.gc()) 90M->20M(128M) 812.1ms',
    ],
    'keeps the cause and the total pause in a Java 8 GC log': [
      '2024-03-01T10:00:01.250+0100: 12.500: [GC (Allocation Failure) [DefNew: 900K->70K(999K), 0.0100000 secs] 1900K->800K(4000K), 2.5000000 secs] [Times: user=0.10 sys=0.00, real=2.50 secs]',
      '2024-03-01T10:00:01.250+0100: 12.500: [GC (Allocation Failure) … 2.5000000 secs] [Times: user=0.10 sys=0.00, real=2.50 secs]',
    ],
  };
  for (const [name, [line, shown]] of Object.entries(cases))
    it(name, () => assert.equal(foldPrefix(line), shown));

  it('loses no part of a message', () => {
    for (const line of [
      '[2024-03-01 10:00:01,250] WARN Session 0x1 for server zk-1 - closing (org.apache.zookeeper.ClientCnxn)',
      '2024-03-01 10:00:01,250 backup finished with status ERROR [disk full on /data] - retrying',
      '2024-03-01T10:00:01.250+0100: 12.500: [GC (Allocation Failure) [ParNew: 900K->70K(999K)',
      'java.net.SocketTimeoutException: Read timed out',
      '\tat org.apache.zookeeper.server.quorum.Learner.readPacket(Learner.java:153)',
    ])
      assert.equal(foldPrefix(line), line);
  });
});

describe('the part of a line that is scrolled into view', () => {
  const shown = (line: string, message?: string): string => line.slice(...messageSpan(line, message));

  it('starts after the prefix', () => {
    assert.equal(
      shown('2024-03-01 10:00:01,250 [myid:1] - INFO  [main:Leader@1] - Shutting down'),
      'Shutting down',
    );
  });

  it('starts at the given message in an unknown layout, and otherwise at the start of the line', () => {
    const line = '{"thread":"main","message":"Shutting down"}';
    assert.equal(shown(line, 'Shutting down'), 'Shutting down"}');
    assert.equal(shown(line), line);
  });
});
