import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import * as fc from 'fast-check';
import { placeIn } from '../../server/src/formats/paste/pastedLine.ts';
import { restorePaste } from '../../server/src/formats/paste/restorePaste.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { diagnose, serverLog } from '../support/diagnosis.ts';
import { FORMS, retype, wrapAtWords } from '../support/retype.ts';
import { runCli } from '../support/terminal.ts';

const FULL_DISK = serverLog(
  1,
  '10:01:00 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1',
  'java.io.IOException: No space left on device',
  '\tat org.apache.zookeeper.server.persistence.FileTxnLog.commit(FileTxnLog.java:394)',
  '\tat org.apache.zookeeper.server.SyncRequestProcessor.<init>(SyncRequestProcessor.java:169)',
  '\t... 2 more',
);
const REFUSALS = serverLog(
  2,
  '10:01:00 WARN QuorumCnxManager: Cannot open channel to 3 at election address zk-3/10.0.0.3:3888',
  'java.net.ConnectException: Connection refused (Connection refused)',
  '\tat org.apache.zookeeper.server.quorum.QuorumCnxManager.connectOne(QuorumCnxManager.java:558)',
  '10:01:03 WARN NIOServerCnxnFactory: Too many connections from /10.0.0.9 - max is 60',
);
const SLOW_DISK = `[2026-03-02 10:01:00,000] WARN fsync-ing the write ahead log in SyncThread:1 took 8200ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide (org.apache.zookeeper.server.persistence.FileTxnLog)
[2026-03-02 10:01:09,000] WARN fsync-ing the write ahead log in SyncThread:1 took 6100ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide (org.apache.zookeeper.server.persistence.FileTxnLog)
`;
const LOST_SESSION = `2026-03-02 10:01:00.120 [main-SendThread(zk-1:2181)] WARN  org.apache.zookeeper.ClientCnxn - Client session timed out, have not heard from server in 20003ms for sessionid 0x100021d7c6d0004
2026-03-02 10:01:14.530 [main-SendThread(zk-2:2181)] INFO  org.apache.zookeeper.ClientCnxn - Unable to reconnect to ZooKeeper service, session 0x100021d7c6d0004 has expired, closing socket connection
`;
const DROPOUT = serverLog(
  2,
  '10:01:00 WARN Follower: Exception when following the leader',
  'java.io.EOFException',
);
const PASTES = [FULL_DISK, REFUSALS, SLOW_DISK, LOST_SESSION];

const restored = (...lines: readonly string[]): string[] => restorePaste(lines).map(({ text }) => text);

const causesIn = ({ incidents, problems }: IncidentsAnswer): string[] =>
  [...incidents, ...problems].map(({ cause }) => cause.id).sort();

const piped = async (input: string): Promise<IncidentsAnswer> =>
  JSON.parse((await runCli(['incidents', '-', '--json'], { input })).out) as IncidentsAnswer;

describe('a paste has the causes of its clean lines with', () => {
  for (const form of Object.keys(FORMS) as (keyof typeof FORMS)[])
    it(form, async () => {
      for (const text of PASTES) {
        const expected = causesIn(await piped(text));
        assert.notDeepEqual(expected, []);
        const hasSameCauses = async (seed: number): Promise<void> => {
          const retyped = retype(text, form, seed);
          assert.deepEqual(causesIn(await piped(retyped)), expected, retyped);
          assert.deepEqual(
            causesIn(await diagnose({ 'paste.txt': retyped }, ['paste.txt'])),
            expected,
            retyped,
          );
        };
        await fc.assert(fc.property(fc.nat(), hasSameCauses), {
          numRuns: 2,
          seed: 7,
          endOnFailure: true,
        });
      }
    });
});

describe('restoring a paste', () => {
  const [LINE = '', EXPIRED = ''] = LOST_SESSION.split('\n');

  it('gives back the lines that were wrapped at any width', () => {
    for (const text of PASTES)
      for (let width = 70; width < 94; width++) {
        const lines = text.replaceAll(/ {2,}/g, ' ').trimEnd().split('\n');
        assert.deepEqual(restored(...lines.flatMap((line) => wrapAtWords(line, width))), lines, `${width}`);
      }
  });

  it('finds each letter and digit in the document', () =>
    fc.assert(
      fc.property(
        fc.constantFrom(...PASTES),
        fc.constantFrom(...Object.keys(FORMS)),
        fc.nat(),
        (text, form, seed) => {
          const document = retype(text, form as keyof typeof FORMS, seed).split('\n');
          for (const pasted of restorePaste(document))
            for (const { 0: character, index } of pasted.text.matchAll(/\w/g)) {
              const { line, column } = placeIn(pasted, index);
              assert.equal(document[line]?.[column], character);
            }
        },
      ),
      { seed: 7 },
    ));

  it('keeps a remark apart from the longest line', () => {
    for (const remark of ['Thanks in advance', '然后就连不上了', 'and then nothing happened for a while'])
      assert.deepEqual(restored(LINE, EXPIRED, remark), [LINE, EXPIRED, remark]);
  });

  it('takes no remark for evidence', async () => {
    for (const remark of [
      '磁盘没有报 No space left on device',
      'We never saw java.lang.OutOfMemoryError: Java heap space',
      '\n磁盘没有满，不是 No space left on device，请问是什么原因？',
      '\nThe disk is not full, so this is not No space left on device.',
    ]) {
      const text = `${DROPOUT}${remark}\n`;
      assert.deepEqual(causesIn(await piped(text)), causesIn(await piped(DROPOUT)));
      assert.deepEqual(causesIn(await diagnose({ 'paste.txt': text })), causesIn(await piped(DROPOUT)));
    }
  });

  it('keeps the second line of a message with its wrapped first line', async () => {
    const pause = serverLog(
      1,
      '10:01:00 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 9100ms',
      "GC pool 'ParNew' had collection(s): count=1 time=9050ms",
    );
    const { problems } = await piped(retype(pause, 'wrapping between words', 5));
    assert.deepEqual(
      problems.map(({ words }) => words),
      (await piped(pause)).problems.map(({ words }) => words),
    );
  });

  it("restores an application's line beside those of a server", async () => {
    const text = `2026-03-02 09:00:00,410 WARN  [JvmPauseMonitor] util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 52100ms
GC pool 'ParNew' had collection(s): count=1 time=52310ms
2026-03-02 09:00:01,000 FATAL [main] regionserver.HRegionServer: ABORTING region server rs-2
${serverLog(1, '10:01:00 INFO QuorumPeer: tickTime set to 2000', '10:01:00 INFO QuorumPeer: minSessionTimeout set to -1')}`;
    assert.deepEqual(causesIn(await piped(retype(text, 'wrapping between words', 5))), [
      'jvm-pause/application',
    ]);
  });

  it('joins a message that is an exception', () => {
    const line =
      '2026-03-02 10:01:00,000 ERROR [catalogue-worker-12] [shop eu] s.c.Registry java.io.IOException: the registry did not answer in time.';
    assert.deepEqual(restored(...wrapAtWords(line, 72)), [line]);
  });

  it('joins lines with a hanging indent', () => {
    const [line = ''] = SLOW_DISK.split('\n');
    assert.deepEqual(restored(...wrapAtWords(line, 72).join('\n    ').split('\n')), [line]);
  });

  it('keeps the punctuation of Chinese text', () => {
    const line = '2026-03-02 10:01:00,000 WARN 连接失败，正在重试（第 2 次）';
    assert.deepEqual(restored(line), [line]);
  });

  it('splits lines that were joined without a space', () => {
    const lines = [LINE, EXPIRED, ...FULL_DISK.trimEnd().split('\n')];
    assert.deepEqual(restored(lines.map((line) => line.trim()).join('')), lines);
  });

  it("keeps a collector's timestamp on its line", () => {
    const line = `2026-03-02 10:01:00,121 INFO [logging handler] ${LINE}`;
    assert.deepEqual(restored(line), [line]);
  });

  it('joins the reason of an exception, however short its line is', () =>
    assert.deepEqual(restored('java.io.IOException:', ' Broken pipe'), ['java.io.IOException: Broken pipe']));

  it('also serves the records of a pipe', async () => {
    const { out } = await runCli(['records', '-'], { input: retype(SLOW_DISK, 'wrapping between words', 0) });
    assert.deepEqual(out.match(/"line":\d+|took \d+ms/g), [
      '"line":1',
      'took 8200ms',
      '"line":5',
      'took 6100ms',
    ]);
  });
});
