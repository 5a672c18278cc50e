import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LogHits } from '../../server/src/protocol/correlation.ts';
import { correlateAround, checkAround } from '../support/checkAround.ts';

const CHINA = { settings: { zones: [{ pattern: '*', value: 'Asia/Shanghai' }] } };

/** Three parts of one rotated log, in the layout of log4j 1.2. */
const ROTATED_LOG = `
// zookeeper: node8/zookeeper.log
2023-10-24 10:30:00,002 - INFO  [WorkerReceiver[myid=8]:FastLeaderElection@389] - Notification: my state: FOLLOWING
2023-10-24 10:40:00,000 - INFO  [NIOWorkerThread-22:NIOServerCnxn@518] - Processing mntr command from /127.0.0.1:33336
// zookeeper: node8/zookeeper.log.1
2023-10-24 10:20:00,003 - INFO  [NIOWorkerThread-22:NIOServerCnxn@518] - Processing ruok command from /127.0.0.1:33338
2023-10-24 10:25:00,000 - WARN  [QuorumPeer[myid=8]:Follower@129] - Exception when following the leader
2023-10-24 10:29:59,998 - INFO  [NIOWorkerThread-22:NIOServerCnxn@518] - Processing mntr command from /127.0.0.1:33340
// zookeeper: node8/zookeeper.log.2
2023-10-24 10:10:00,000 - INFO  [NIOWorkerThread-22:NIOServerCnxn@518] - Processing mntr command from /127.0.0.1:33342
2023-10-24 10:19:59,999 - INFO  [NIOWorkerThread-22:NIOServerCnxn@518] - Processing mntr command from /127.0.0.1:33344
`;

const byName = (logs: readonly LogHits[]): Record<string, LogHits> =>
  Object.fromEntries(logs.map((log) => [log.uri.split('/').slice(-2).join('/'), log]));

/** Returns `landing: explanation` by `folder/name`. The landing says where the time falls in that log. */
async function explanations(text: string, time: string): Promise<Record<string, string>> {
  const { answer } = await correlateAround(text, { time, ...CHINA });
  const logs = byName(answer.logs);
  return Object.fromEntries(
    Object.entries(logs).map(([name, { landing, explanation }]) => [name, `${landing}: ${explanation}`]),
  );
}

describe('a rotated log', () => {
  it('points from each part that does not cover the time to the one that does', () =>
    checkAround(
      ROTATED_LOG,
      `
at 10:25:00.000 +08:00: 2023-10-24T10:25:00+08:00
node8/zookeeper.log.1 exact: same millisecond
  · ±0 :2 WARN Exception when following the leader
node8/zookeeper.log.2 ends-before: ends 5 min earlier (10:19:59 +08:00); continues in zookeeper.log.1
node8/zookeeper.log starts-after: starts 5 min later (10:30:00 +08:00); this time is in zookeeper.log.1
`,
      { time: '2023-10-24T10:25:00+08:00', ...CHINA },
    ));

  it('lists every part with its position', async () => {
    const { answer } = await correlateAround(ROTATED_LOG, { time: '2023-10-24T10:35:00+08:00', ...CHINA });
    const { logs } = answer;
    assert.equal(logs.length, 3);
    const newest = logs.find(({ uri }) => uri.endsWith('/zookeeper.log'))?.uri;
    assert.deepEqual(
      logs.map(({ uri, set }) => [uri.slice(uri.lastIndexOf('/') + 1), set]),
      [
        ['zookeeper.log', { name: 'zookeeper.log', part: 3, of: 3, newest }],
        ['zookeeper.log.1', { name: 'zookeeper.log', part: 2, of: 3, newest }],
        ['zookeeper.log.2', { name: 'zookeeper.log', part: 1, of: 3, newest }],
      ],
    );
    const explained = await explanations(ROTATED_LOG, '2023-10-24T10:35:00+08:00');
    assert.match(explained['node8/zookeeper.log.1'] ?? '', /^ends-before: .*; continues in zookeeper\.log$/);
    assert.match(
      explained['node8/zookeeper.log.2'] ?? '',
      /^ends-before: .*; this time is in zookeeper\.log$/,
    );
  });

  it('links the neighbouring parts if the time is between two', async () => {
    assert.deepEqual(await explanations(ROTATED_LOG, '2023-10-24T10:30:00+08:00'), {
      'node8/zookeeper.log':
        'after: 2 ms after, the first entry in this file; continued from zookeeper.log.1, which ends 2 ms before this time',
      'node8/zookeeper.log.1':
        'before: 2 ms before, the last entry in this file; continues in zookeeper.log, which starts 2 ms after this time',
      'node8/zookeeper.log.2':
        'ends-before: ends 10 min earlier (10:19:59 +08:00); continues in zookeeper.log.1',
    });
  });

  it('names the missing parts if the time is in the gap that they leave', async () => {
    const withGap = ROTATED_LOG.replace('zookeeper.log.2', 'zookeeper.log.4').replace(
      'zookeeper.log.1',
      'zookeeper.log.2',
    );
    assert.deepEqual(await explanations(withGap, '2023-10-24T10:20:00+08:00'), {
      'node8/zookeeper.log.4':
        'before: 1 ms before, the last entry in this file; continues in zookeeper.log.2, which starts 3 ms after this time; zookeeper.log.3 is missing',
      'node8/zookeeper.log.2':
        'after: 3 ms after, the first entry in this file; continued from zookeeper.log.4, which ends 1 ms before this time; zookeeper.log.3 is missing',
      'node8/zookeeper.log':
        'starts-after: starts 10 min later (10:30:00 +08:00); the oldest rotated file is zookeeper.log.4',
    });
  });

  it('points to no further part for a time before its first part or after its last', async () => {
    const late = await explanations(ROTATED_LOG, '2023-10-24T12:00:00+08:00');
    assert.equal(late['node8/zookeeper.log'], 'ends-before: ends 1 h 20 min earlier (10:40:00 +08:00)');
    assert.match(late['node8/zookeeper.log.2'] ?? '', /; continues in zookeeper\.log\.1$/);
    const early = await explanations(ROTATED_LOG, '2023-10-24T09:00:00+08:00');
    assert.equal(early['node8/zookeeper.log.2'], 'starts-after: starts 1 h 10 min later (10:10:00 +08:00)');
    assert.match(early['node8/zookeeper.log'] ?? '', /; the oldest rotated file is zookeeper\.log\.2$/);
  });

  it('reports two parts that both cover the time', async () => {
    const copied = ROTATED_LOG.replace('2023-10-24 10:29:59,998', '2023-10-24 10:31:30,002');
    const explained = await explanations(copied, '2023-10-24T10:31:00+08:00');
    assert.equal(
      explained['node8/zookeeper.log'],
      'silent: nothing logged from 1 min before to 9 min after; zookeeper.log.1 also covers this time (the files overlap by 1 min 30 s)',
    );
    assert.match(
      explained['node8/zookeeper.log.1'] ?? '',
      /; zookeeper\.log also covers this time \(the files overlap by 1 min 30 s\)$/,
    );
  });

  it('includes the part from which the correlation starts when it numbers the parts', async () => {
    const { answer } = await correlateAround(
      ROTATED_LOG.replace('following the leader', 'following<|> the leader'),
      CHINA,
    );
    assert.deepEqual(
      answer.logs.map(({ set }) => [set?.part, set?.of]),
      [
        [1, 3],
        [3, 3],
      ],
    );
    for (const { explanation } of answer.logs) assert.match(explanation, /zookeeper\.log\.1$/);
  });

  it('is separate from a log with the same name on another server', async () => {
    const both = ROTATED_LOG + ROTATED_LOG.replaceAll('node8/', 'node9/').trimStart();
    const { answer } = await correlateAround(both, { time: '2023-10-24T10:25:00+08:00', ...CHINA });
    assert.equal(new Set(answer.logs.map(({ set }) => set?.newest)).size, 2);
    assert.ok(answer.logs.every(({ set }) => set?.of === 3));
  });
});

describe('the rest of a record that a rotation split', () => {
  const SPLIT_RECORD = `
// zookeeper: node9/zookeeper.log.1
2023-10-24 10:32:21,662 - INFO  [NIOWorkerThread-22:NIOServerCnxn@518] - Processing mntr command from /127.0.0.1:33342
2023-10-24 10:32:31,666 - WARN  [QuorumPeer[myid=9]:Follower@129] - Exception when following the leader
java.net.SocketTimeoutException: Read timed out
// zookeeper: node9/zookeeper.log
	at java.net.SocketInputStream.socketRead0(Native Method)
	at java.net.SocketInputStream.read(SocketInputStream.java:171)
2023-10-24 10:32:31,671 - INFO  [QuorumPeer[myid=9]:Follower@145] - Disconnected from leader
// zookeeper: node8/zookeeper.log
2023-10-24 10:32:31,687 - WARN  [LearnerHandler-/10.255.0.143:41168:LearnerHandler@644] - ******* GOODBYE ********
`;
  const withCursorInTrace = (text: string): string =>
    text.replace('SocketInputStream.java:171)', 'SocketInputStream.java:171)<|>');

  it('belongs to the last record of the previous part', () =>
    checkAround(
      withCursorInTrace(SPLIT_RECORD),
      `
at node9/zookeeper.log.1:2 10:32:31.666 +08:00: Exception when following the leader · java.net.SocketTimeoutException: Read timed out (the first lines of zookeeper.log belong to this entry, because zookeeper.log.1 was rotated in the middle of it)
node9/zookeeper.log after: 5 ms after, the first entry in this file; this time is in zookeeper.log.1
  · +0.005 s :3 INFO Disconnected from leader
node8/zookeeper.log after: 21 ms after, the first entry in this log
  · +0.021 s :1 WARN ******* GOODBYE ********
`,
      CHINA,
    ));

  const reasonIn = async (text: string): Promise<[string | undefined, string | undefined]> => {
    const { answer } = await correlateAround(text, CHINA);
    return [answer.pivot.uri?.split('/').at(-1), answer.pivot.reason];
  };

  it('is not guessed if the previous part is missing', async () => {
    const [name, reason] = await reasonIn(
      withCursorInTrace(SPLIT_RECORD.replace('zookeeper.log.1', 'zookeeper.log.3')),
    );
    assert.equal(name, 'zookeeper.log');
    assert.match(reason ?? '', /^line 2 is above the first entry with a date/);
  });

  it('is not guessed if the previous part ended long before', async () => {
    const [name] = await reasonIn(
      withCursorInTrace(
        SPLIT_RECORD.replaceAll('10:32:21,662', '10:01:21,662').replace('10:32:31,666', '10:02:31,666'),
      ),
    );
    assert.equal(name, 'zookeeper.log');
  });

  it('is not confused with the banner of a new file', async () => {
    const banner = SPLIT_RECORD.replace(/\tat .*\n\tat .*\n/, 'OpenJDK 64-Bit Server VM<|>\n');
    const [name] = await reasonIn(banner);
    assert.equal(name, 'zookeeper.log');
  });
});
