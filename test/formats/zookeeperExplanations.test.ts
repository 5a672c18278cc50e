import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { zookeeper } from '../../server/src/formats/zookeeper/index.ts';
import type { Explanation, Token } from '../../server/src/log/token.ts';
import { dialectOf } from '../support/section.ts';

const STAMP = '2023-10-24T10:32:31,666';
const dialect = dialectOf(zookeeper, `${STAMP} [myid:] - INFO  [main:QuorumPeer@1] - x`);

const headerLine = (thread: string, className: string, message: string, level = 'WARN '): string =>
  `${STAMP} [myid:] - ${level} [${thread}:${className}@615] - ${message}`;

/** Returns the tokens of one line, and asserts that they are sorted and do not overlap. */
function tokensOn(lines: readonly string[], index = 0): Token[] {
  const tokens = dialect.tokens(lines, index);
  const line = lines[index] ?? '';
  tokens.forEach(({ start, end }, at) => {
    assert.ok(start < end && end <= line.length, `${start} to ${end} of ${line.length}`);
    assert.ok(start >= (tokens[at - 1]?.end ?? 0), `token ${at} begins before the one before it ends`);
  });
  return tokens;
}

/** Returns `kind text` for each token of a line. A `fact` token is text that has an explanation. */
const tokenTexts = (lines: readonly string[], index = 0): string[] =>
  tokensOn(lines, index).map(({ kind, start, end }) => `${kind} ${(lines[index] ?? '').slice(start, end)}`);

/** Returns the explanation of the token that covers `text` on a line. */
function explanationAt(lines: readonly string[], text: string, index = 0): Explanation | undefined {
  const at = (lines[index] ?? '').indexOf(text);
  assert.ok(at >= 0, `${text} is not on the line`);
  const token = tokensOn(lines, index).find(({ start, end }) => start <= at && at < end);
  return token && 'explanation' in token ? token.explanation : undefined;
}

const rowOf = (explanation: Explanation | undefined, label: string): string | undefined =>
  explanation?.rows.find(([name]) => name === label)?.[1];

describe('explanations on the first line of a record', () => {
  it('cover thread, class and the words of the message between its ids', () => {
    const line = headerLine(
      'SessionTracker',
      'o.a.z.s.ZooKeeperServer',
      'Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded',
    );
    assert.deepEqual(tokenTexts([line]), [
      `timestamp ${STAMP}`,
      'fact [myid:]',
      'fact WARN',
      'fact SessionTracker',
      'fact o.a.z.s.ZooKeeperServer@615',
      'fact Expiring session',
      'session 0x2001776d0d90000',
      'fact timeout of 4000ms exceeded',
    ]);
  });

  it("give a message's meaning, its values and the versions that print it", () => {
    const line = headerLine(
      'LearnerHandler-/10.255.0.141:41168',
      'LearnerHandler',
      'Synchronizing with Learner sid: 2 maxCommittedLog=0x11100200bfb minCommittedLog=0x11100200a01 lastProcessedZxid=0x11100200bfb peerLastZxid=0x11100200c00',
      'INFO ',
    );
    const explanation = explanationAt([line], 'Synchronizing');
    assert.equal(explanation?.title, 'Syncing a learner');
    assert.deepEqual(explanation.rows, [
      [
        'Meaning',
        'The leader starts syncing a learner that is missing the transactions from peerLastZxid to lastProcessedZxid. If peerLastZxid is below minCommittedLog, the leader needs its on-disk log or a snapshot.',
      ],
      ['Other server', '2'],
      ['maxCommittedLog', '0x11100200bfb'],
      ['minCommittedLog', '0x11100200a01'],
      ['lastProcessedZxid', '0x11100200bfb'],
      ['peerLastZxid', '0x11100200c00'],
      ['Versions', '3.3.6 and later; says "Learner" from 3.6, hex without 0x up to 3.4.2'],
      ['Level', 'INFO'],
    ]);
  });

  it('give the start of the period that a message reports', () => {
    const message =
      'fsync-ing the write ahead log in SyncThread:2 took 5003ms which will adversely effect operation latency.File size is 1 bytes. See the ZooKeeper troubleshooting guide';
    const explanation = explanationAt([headerLine('SyncThread:2', 'FileTxnLog', message)], 'fsync-ing');
    const end = Date.UTC(2023, 9, 24, 10, 32, 31, 666);
    assert.equal(explanation?.title, 'Slow fsync: 5003 ms');
    assert.deepEqual({ ...explanation.eventPeriod }, { start: end - 5003, end });
  });

  it('include the exception after a message', () => {
    const lines = [
      headerLine('QuorumPeer[myid=7]', 'Follower', 'Exception when following the leader'),
      'java.io.EOFException',
    ];
    assert.match(String(rowOf(explanationAt(lines, 'Exception when'), 'Exception')), /process exited/);
  });

  it('are absent for a message that is not in the catalogue', () => {
    const line = headerLine('main', 'Unheard', 'something new');
    assert.deepEqual(tokenTexts([line]), [
      `timestamp ${STAMP}`,
      'fact [myid:]',
      'fact WARN',
      'fact Unheard@615',
    ]);
  });

  it('warn that source line numbers differ between versions', () => {
    const explanation = explanationAt(
      [headerLine('main', 'o.a.z.s.q.QuorumCnxManager$RecvWorker', 'x')],
      'o.a.z.s.q',
    );
    assert.equal(explanation?.title, 'Logged by QuorumCnxManager$RecvWorker');
    assert.equal(
      rowOf(explanation, 'Class'),
      'QuorumCnxManager$RecvWorker, an inner class of QuorumCnxManager',
    );
    assert.match(explanation.notes?.[0] ?? '', /^Line numbers differ between versions/);
  });

  it('omit the thread name of a truncated line, because it may be incomplete', () => {
    assert.deepEqual(tokenTexts([`${STAMP} [myid:2] - WARN  [LearnerHandler-/127.0.0.1:48`]), [
      `timestamp ${STAMP}`,
      'fact [myid:2]',
      'fact WARN',
    ]);
  });

  it('include plain numbers that are recognisable as ids only from the known message around them', () => {
    assert.deepEqual(
      tokenTexts([headerLine('main', 'Learner', 'Not able to truncate the log 12')]).slice(4),
      ['fact Not able to truncate the log', 'zxid 12'],
    );
    assert.deepEqual(
      tokenTexts([headerLine('main', 'Learner', 'Revalidating client: 72340172838076673')]).slice(4),
      ['fact Revalidating client:', 'session 72340172838076673'],
    );
  });
});

describe('explanations of thread names', () => {
  const threads: [thread: string, title: string | undefined, row?: [label: string, value: string]][] = [
    ['LearnerHandler-/10.255.0.141:41168', "Leader's handler for one learner", ['Learner', '10.255.0.141']],
    [
      'LearnerHandler-/[2001:db8:0:0:0:0:0:41]:38992',
      "Leader's handler for one learner",
      ['Learner port', '38992 (ephemeral port)'],
    ],
    ['Sender-/10.255.0.141:41168', "Leader's sender for one learner", ['Learner', '10.255.0.141']],
    ['SendWorker:9', 'Votes to server 9'],
    ['RecvWorker:9', 'Votes from server 9'],
    ['ProcessThread(sid:7 cport:-1):', 'PrepRequestProcessor of server 7'],
    ['QuorumPeer[myid=7](plain=10.255.0.109:2181)(secure=disabled)', 'Main thread of server 7'],
    ['QuorumPeer[myid=1]/0:0:0:0:0:0:0:0:2181', 'Main thread of server 1'],
    ['QuorumPeer:/0:0:0:0:0:0:0:0:2181', 'Main thread of the server at /0:0:0:0:0:0:0:0:2181'],
    ['SyncThread:8', 'Transaction log writer of server 8'],
    ['CommitProcessor:8', 'Commit processor of server 8'],
    ['FollowerRequestProcessor:8', 'Request forwarder of server 8'],
    ['WorkerSender[myid=3]', 'Outgoing votes of server 3'],
    ['QuorumConnectionThread-[myid=2]-4', 'Election connector of server 2'],
    ['ListenerHandler-zk-bj-02/127.0.0.11:3888', 'Election port listener'],
    ['NIOWorkerThread-4', 'Client connections'],
    ['SessionTracker', 'Session expiry'],
    ['main', undefined],
    ['Thread-12', undefined],
    ['qtp1604839423-21', undefined],
  ];
  for (const [thread, title, row] of threads) {
    it(thread, () => {
      const explanation = explanationAt([headerLine(thread, 'Unheard', 'x')], `${thread}:Unheard`);
      assert.equal(explanation?.title, title);
      if (row) assert.equal(rowOf(explanation, row[0]), row[1]);
    });
  }
});

describe('explanations of exceptions', () => {
  const leader = headerLine('LearnerHandler-/10.255.0.141:41168', 'LearnerHandler', 'x', 'ERROR');
  const follower = headerLine('QuorumPeer[myid=7]', 'o.a.z.s.q.Follower', 'x');
  const exceptions: [header: string, line: string, title: string | undefined, side?: RegExp][] = [
    [leader, 'java.net.SocketTimeoutException: Read timed out', 'Read timeout', /^The learner went silent/],
    [follower, 'java.net.SocketTimeoutException: Read timed out', 'Read timeout', /^The leader went silent/],
    [follower, 'java.io.EOFException: null', 'Connection closed by peer', /GOODBYE/],
    [leader, 'java.io.EOFException', 'Connection closed by peer', /^The learner disconnected/],
    [
      follower,
      'java.net.SocketException: Broken pipe (Write failed)',
      'Write to a closed connection',
      /just resumed/,
    ],
    [follower, 'Caused by: java.net.SocketException: Connection reset', 'Connection reset by peer'],
    [leader, 'java.net.SocketException: Socket closed', 'Connection closed locally'],
    [leader, 'java.net.ConnectException: Connection refused', 'Connection refused'],
    [leader, 'java.net.ConnectException: Connection timed out (Connection timed out)', 'Connection timeout'],
    [leader, 'java.net.NoRouteToHostException: No route to host', 'No route to host'],
    [leader, 'java.net.UnknownHostException: zk-4', 'Unknown host'],
    [leader, 'EndOfStreamException: Unable to read additional data', 'Client closed the connection'],
    [
      leader,
      'org.apache.zookeeper.server.ServerCnxn$EndOfStreamException: Unable to read',
      'Client closed the connection',
    ],
    [follower, 'java.lang.Exception: shutdown Follower', 'Not an error'],
    [leader, 'java.io.IOException: No space left on device', 'Disk full'],
    [leader, 'java.lang.OutOfMemoryError: Java heap space', 'Out of memory'],
    [leader, 'java.lang.IllegalStateException: something', 'IllegalStateException'],
    [leader, 'com.example.StrangeException: something', undefined],
    [leader, '\tat java.lang.Error.x(Error.java:1)', undefined],
    [leader, 'no exception', undefined],
  ];
  for (const [header, line, title, side] of exceptions) {
    it(line, () => {
      const [fact] = tokensOn([header, line], 1);
      const explanation = fact?.kind === 'fact' ? fact.explanation : undefined;
      assert.equal(explanation?.title, title);
      if (fact) assert.match(line.slice(fact.start, fact.end), /^[\w.$]+(?:Exception|Error)$/);
      if (side) assert.match(String(rowOf(explanation, 'On this server')), side);
    });
  }

  it("leave the address and session id in an exception's message as separate tokens", () => {
    const line =
      'org.apache.zookeeper.server.ServerCnxn$EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /127.0.1.23:46901, session = 0x2001776d0d90000';
    assert.deepEqual(tokenTexts([headerLine('main', 'NIOServerCnxn', 'Unexpected exception'), line], 1), [
      'fact org.apache.zookeeper.server.ServerCnxn$EndOfStreamException',
      'fact Unable to read additional data from client, it probably closed the socket: address =',
      'endpoint /127.0.1.23:46901',
      'fact session =',
      'session 0x2001776d0d90000',
    ]);
  });
});
