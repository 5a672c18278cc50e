import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect } from '../../server/src/formats/detect.ts';

const times = (count: number, line: string): string[] => Array.from({ length: count }, () => line);

const SERVER =
  '2026-03-01 10:00:00,000 [myid:1] - INFO  [CommitProcessor:1:LearnerSessionTracker@116] - Committing global session 0x100000a2b3c0001';
const ENVIRONMENT =
  '2026-03-01 10:00:00,000 [myid:] - INFO  [main:Environment@98] - Client environment:os.name=Linux';
const CLIENT =
  '2026-03-01 10:00:01,000 [myid:] - INFO  [main-SendThread(zk-1:2181):ClientCnxn$SendThread@1171] - Opening socket connection to server zk-1/10.0.0.1:2181';
const FRAME = '\tat org.apache.zookeeper.server.NIOServerCnxn.doIO(NIOServerCnxn.java:326)';

const detected = (name: string, lines: readonly string[]): ReturnType<typeof detect> =>
  detect({ name, lines, isWhole: false });

describe('a rotated file', () => {
  it("is recognised by its first 40 lines if they are a server's", () => {
    const lines = times(400, SERVER);
    assert.match(detected('zookeeper.log.7', lines)?.reason ?? '', /^40 of 40 /);
    assert.match(detected('zookeeper.log', lines)?.reason ?? '', /^400 of 400 /);
    assert.equal(
      detected('zookeeper.log.7', lines)?.dialect.name,
      detected('zookeeper.log', lines)?.dialect.name,
    );
  });

  it('is recognised by later lines if it begins within a stack trace', () => {
    const found = detected('zookeeper.log.7', [...times(60, FRAME), ...times(100, SERVER)]);
    assert.match(found?.reason ?? '', /^100 of 100 /);
  });

  it("is a client's log if only later lines show that", () => {
    assert.ok(detected('zookeeper.log.7', [...times(60, ENVIRONMENT), CLIENT])?.dialect.clients);
  });
});
