import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { checkHover } from '../../support/hover.ts';

/** A one-line ZooKeeper log with this message, and a GC log that gives its time zone. */
const message = (text: string, thread = 'main:QuorumPeer'): string => `
// zookeeper: node9/zookeeper.log
2023-10-24 10:32:31,666 [myid:9] - WARN  [${thread}@1000] - ${text}
// gc: node9/gc.log
[2023-10-24T10:00:00.000+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms
`;

describe('a hover on a session id', () => {
  const expectedHover = `
Session 0x2001776d0d90000 = 0x02 001776d0d9 0000
myid | 0x02 | 2
timestamp | 0x001776d0d9 | host uptime 4 d 13:21:02.681 when the server took its role (not a date)
counter | 0x0000 | 0
…`;
  const forms: Record<string, string> = {
    'after the word session': 'Expiring session <|>0x2001776d0d90000, timeout of 4000ms exceeded',
    'at its last digit': 'Expiring session 0x2001776d0d9000<|>0, timeout of 4000ms exceeded',
    'as sessionid': 'Established session, sessionid = <|>0x2001776d0d90000, negotiated timeout = 4000',
    'in a request': 'sessionid:<|>0x2001776d0d90000 type:create cxid:0x1 zxid:0x11100000003 txntype:1',
    'in capitals': 'Closed session 0X2001776D0D9<|>0000',
    'with a doubled 0x': 'Unable to closeSession() for session: <|>0x0x2001776d0d90000',
    'in decimal, before 3.4': 'Revalidating client: <|>144140987153317888',
    'in decimal after a literal 0x': 'closeSession sessionid:0x<|>144140987153317888',
    'in decimal, in a packet': 'Unknown packet type: REVALIDATE 0 sessionid = <|>144140987153317888',
    'in decimal, from Netty': 'creating ssl handler for session <|>144140987153317888',
    'in decimal, from a snapshot':
      'loadData --- session in archive: <|>144140987153317888 with timeout: 4000',
    'without 0x': 'Somehow session <|>2001776d0d90000 expired right after being renewed! (impossible)',
    'recognised by its length alone': 'found <|>0x2001776d0d90000 somewhere',
  };
  for (const [form, text] of Object.entries(forms)) {
    it(form, () => checkHover(message(text), expectedHover));
  }

  it('says what became of the session, and where its client is', () =>
    checkHover(
      `
// zookeeper: node2/zookeeper.log
2023-10-24 10:30:00,000 [myid:2] - INFO  [CommitProcessor:2:ZooKeeperServer@617] - Established session <|>0x2001776d0d90000 with negotiated timeout 4000 for client /10.0.0.7:41000
2023-10-24 10:32:31,666 [myid:2] - INFO  [SessionTracker:ZooKeeperServer@347] - Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded
`,
      `Session 0x2001776d0d90000 = 0x02 001776d0d9 0000
myid | 0x02 | 2 · node2
timestamp | 0x001776d0d9 | host uptime 4 d 13:21:02.681 when the server took its role (not a date)
counter | 0x0000 | 0
First seen 10:30:00 · expired 10:32:31
Connected from 10.0.0.7
Full history: log-lens session 0x2001776d0d90000 FOLDER`,
    ));

  it('warns of another session with the same Java hash', () =>
    checkHover(
      message('Expiring session <|>0x2001776d0d90000, and then 0x2001777d0d90001'),
      '…⚠ Same Java hash as 1 other session…',
    ));

  it('decodes a negative number as an id of a server above 127', () =>
    checkHover(
      message('Revalidating client: <|>-71916856514445312'),
      'Session 0xff00800002180000 = 0xff 0080000218 0000\nmyid | 0xff | 255\n…counter | 0x0000 | 0',
    ));

  it('shows the date in an id from an old version', () =>
    checkHover(
      message('Expiring session <|>0x1541f8b6bd00001, timeout of 4000ms exceeded'),
      `Session 0x1541f8b6bd00001 = 0x01 541f8b6bd0 0001…
timestamp | 0x541f8b6bd0 | 2016-04-16 22:48:31.440 +08:00, when the server took its role…`,
    ));

  it('does not name the server if ZooKeeper 3.4.5 or earlier wrote ff over the myid, as since 2022', () =>
    checkHover(
      message('Expiring session <|>0xff8b608bbc040003, timeout of 4000ms exceeded'),
      `Session 0xff8b608bbc040003 = 0xff 8b608bbc04 0003
myid | 0xff | unknown: ZooKeeper 3.4.5 and earlier write ff here…`,
    ));

  it('explains that 0 means no session', () =>
    checkHover(
      message('Closed socket connection for client /10.0.0.1:4711 session <|>0x0'),
      'Session 0x0\nSession id 0 means that the client has no session yet.',
    ));

  it('works in a continuation line', () =>
    checkHover(
      `
// zookeeper: node9/zookeeper.log
2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - Exception
java.io.IOException: session <|>0x2001776d0d90000 is gone
	at a.B.c(B.java:1)
`,
      expectedHover,
    ));

  for (const text of ['Expiring<|> session 0x2001776d0d90000', 'session 0x2001776d0d90000<|>', '']) {
    it(`is absent next to an id: ${text}`, () => checkHover(message(text || '<|> '), undefined));
  }
});

describe('a hover on a zxid', () => {
  const forms: Record<string, string> = {
    'in hex': 'Getting a diff from the leader <|>0x11100000003',
    'without 0x': 'NEWLEADER proposal has Zxid of <|>11100000003',
    'in decimal': 'Current zxid <|>1172526071811 is <= 1172526071810',
    'in the name of a file': 'Reading snapshot /data/version-2/snapshot.<|>11100000003',
  };
  for (const [form, text] of Object.entries(forms)) {
    it(form, () =>
      checkHover(
        message(text),
        'zxid 0x11100000003 · epoch 273, counter 3\nEpoch | 273 (0x111)\nCounter | 3 (0x3)',
      ),
    );
  }

  it('explains that no transaction has counter 0', () =>
    checkHover(
      message('Getting a diff from the leader <|>0x11100000000'),
      "zxid 0x11100000000…Counter 0 marks the start of a new leader's epoch. No transaction has this zxid.",
    ));

  it('explains that -1 means no transaction', () =>
    checkHover(
      message('Reconnecting with lastZxid: zxid <|>0xffffffffffffffff'),
      'zxid 0xffffffffffffffff\nThe value -1 means no transaction.',
    ));
});

describe('a hover on a timestamp', () => {
  const logs = (first: string): string => `
// zookeeper: node9/zookeeper.log
2023-10-24 10:32:21,662 [myid:9] - INFO  [main:QuorumPeer@1000] - before
${first}
java.net.SocketTimeoutException: Read timed out
2023-10-24 10:32:42,971 [myid:9] - INFO  [main:QuorumPeer@1000] - after
// gc: node9/gc.log
[2023-10-24T10:00:00.000+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms
// zookeeper: node7/zookeeper.log
2023-10-23 22:32:21,662 [myid:9] - INFO  [main:QuorumPeer@1000] - before
// gc: node7/gc.log
[2023-10-23T22:00:00.000-0400][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms
`;
  const expectedHover = `
2023-10-24 10:32:31.666 +08:00 · Tuesday
UTC | 02:32:31.666 UTC
-04:00 | 2023-10-23 22:32:31.666 -04:00
Time zone | +08:00 from the nearby JVM GC log (gc.log)
Gaps | +10.004 s since the previous entry · 11.305 s until the next entry
Correlate around this line`;

  it('shows the time in all time zones, and the gaps to neighbouring records', () =>
    checkHover(
      logs('<|>2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - Exception'),
      expectedHover,
    ));

  it('works on the last digit', () =>
    checkHover(
      logs('2023-10-24 10:32:31,66<|>6 [myid:9] - WARN  [main:QuorumPeer@1000] - Exception'),
      expectedHover,
    ));

  it('says when a clock is corrected', () =>
    checkHover(
      logs('<|>2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - Exception'),
      '2023-10-24 10:32:31.546 +08:00 · Tuesday…Clock | +0.120 s ahead (corrected)…',
      { offsets: [{ pattern: 'node9', value: 120 }] },
    ));

  it('adds the date to UTC if it differs, and omits UTC if that is the time zone', async () => {
    const early = `
// zookeeper: node9/zookeeper.log
<|>2023-10-24 07:00:00,000 [myid:9] - INFO  [main:QuorumPeer@1000] - alone
`;
    await checkHover(
      early,
      `2023-10-24 07:00:00.000 +08:00 · Tuesday
UTC | 2023-10-23 23:00:00.000 UTC
Time zone | Asia/Shanghai set by you for "node9"
Correlate around this line`,
      { zones: [{ pattern: 'node9', value: 'Asia/Shanghai' }] },
    );
    await checkHover(
      early,
      `2023-10-24 07:00:00.000 UTC · Tuesday
Time zone | UTC set by you for "*"
Correlate around this line`,
      { zones: [{ pattern: '*', value: 'UTC' }] },
    );
  });

  it('says when the time zone is assumed', () =>
    checkHover(
      `
// zookeeper: node8/zookeeper.log
<|>2023-10-24 10:32:31,666 [myid:9] - INFO  [main:QuorumPeer@1000] - alone
// gc: node9/gc.log
[2023-10-24T10:00:00.000+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms
`,
      '…Time zone | +08:00 assumed, because this log has no time zone and the only log with a UTC offset uses +08:00…',
    ));

  it('shows no date for a JVM uptime', () =>
    checkHover(
      `
// gc: node8/gc.log
[<|>5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms
`,
      'JVM uptime 00:00:05.000\nDate and time | unknown: no nearby server log shows when this JVM started',
    ));
});

it("a hover on the payload of a learner's ping lists its sessions", () =>
  checkHover(
    message('len: 48, view: 0ms, data: <|>AwCO4WgXCLEAAAfQCAAAov6oJMQAAAfQBwKV6mzCdeUAAAu4CQK8fRWReIEAAAu4'),
    `Ping payload: 4 sessions, none share a Java hash
These sessions were active since the previous ping.
Session | myid | timestamp | counter | Timeout
0x3008ee1681708b1 | 3 | uptime 27 d 17:52:16.919 | 2225 | 2000 ms
0x80000a2fea824c4 | 8 | uptime 02:58:02.024 | 9412 | 2000 ms
0x70295ea6cc275e5 | 7 | uptime 128 d 12:45:03.042 | 30181 | 3000 ms
0x902bc7d15917881 | 9 | uptime 136 d 00:30:48.721 | 30849 | 3000 ms`,
  ));

describe('a hover in other formats', () => {
  it('shows the start, end and cause of a GC pause', () =>
    checkHover(
      `
// gc: node9/gc.log
[2023-10-24T10:32:31.666+0800][5.000s][info][gc] GC(1) Pause <|>Full (Ergonomics) 100M->20M(300M) 1188.000ms
`,
      `Full GC (Ergonomics)…1.188 s…
Started | 2023-10-24 10:32:30.478 +08:00
Ended | 2023-10-24 10:32:31.666 +08:00
…Heap | 100 MB → 20 MB of 300 MB…`,
    ));

  it('shows the value and meaning of a socket field', () =>
    checkHover(
      `
// tcpmon: node9/metrics.txt
tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:41168,Hostname=node-9,Process=cmd:java;pid:1;fd:5 Retrans<|>Total=1 1698114751
`,
      'RetransTotal: 1 segment…Total TCP retransmissions on this connection…',
    ));

  it("shows a tcpmon export's timestamp in UTC and in the time zones of the other logs", () =>
    checkHover(
      `
// tcpmon: node9/metrics.txt
tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:41168,Hostname=node-9,Process=cmd:java;pid:1;fd:5 RetransTotal=1 <|>1698114751
// gc: node9/gc.log
[2023-10-24T10:32:31.666+0800][5.000s][info][gc] GC(1) Pause Full (Ergonomics) 100M->20M(300M) 1188.000ms
`,
      `2023-10-24 02:32:31.000 UTC · Tuesday
+08:00 | 2023-10-24 10:32:31.000 +08:00
Time zone | UTC because the timestamps are Unix time
Correlate around this line`,
    ));
});

describe('a hover on a tcpmon value', () => {
  const line = (field: string, second: number, port = 41168): string =>
    `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:${port},Hostname=node-9 ${field} ${1698114690 + second}`;
  const log = (...lines: readonly string[]): string => `
// tcpmon: node9/metrics.txt
${lines.join('\n')}
`;

  it("shows a counter's increase since the previous sample of the same socket", () =>
    checkHover(
      log(line('RetransTotal=488', 0), line('RetransTotal=7', 0, 2), line('Retrans<|>Total=491', 1)),
      'RetransTotal…Change | +3 segments in 1 s (from 488)',
    ));

  it('uses the singular for an increase by one', () =>
    checkHover(
      log(line('RetransTotal=488', 0), line('Retrans<|>Total=489', 1)),
      'RetransTotal…Change | +1 segment in 1 s (from 488)',
    ));

  it('shows that a counter was reset', () =>
    checkHover(
      log(line('RetransTotal=488', 0), line('Retrans<|>Total=2', 3)),
      'RetransTotal…Change | counter reset (was 488, 3 s earlier)',
    ));

  it('shows the previous value of a state', () =>
    checkHover(
      log(line('State="TCP_ESTABLISHED"', 0), line('St<|>ate="TCP_CLOSE_WAIT"', 1)),
      'State…Change | was TCP_ESTABLISHED (1 s earlier)',
    ));

  it('shows that nothing changed', () =>
    checkHover(
      log(line('RetransTotal=488', 0), line('Retrans<|>Total=488', 1)),
      'RetransTotal…Change | unchanged in 1 s',
    ));

  it('compares with the latest earlier sample if lines are out of order', () =>
    checkHover(
      log(
        line('RetransTotal=3', 3),
        line('RetransTotal=0', 0),
        line('RetransTotal=9', 9),
        line('RetransTotal=1', 1),
        line('Retrans<|>Total=5', 5),
      ),
      'RetransTotal…Change | +2 segments in 2 s (from 3)',
    ));

  it('shows no change without an earlier sample', async () => {
    const alone = log(line('RetransTotal=7', 0, 2), line('Retrans<|>Total=491', 1));
    await assert.rejects(checkHover(alone, 'RetransTotal…Change'), /Change/);
  });

  it("compares a host's counter with the same host", () =>
    checkHover(
      log(
        'net,Hostname=node-a TcpRetransSegs=10 1698114690',
        'net,Hostname=node-b TcpRetransSegs=90 1698114690',
        'net,Hostname=node-a Tcp<|>RetransSegs=12 1698114691',
      ),
      'TcpRetransSegs…Change | +2 segments in 1 s (from 10)',
    ));
});

describe('a hover on a part of a ZooKeeper message', () => {
  const fromClass = (className: string, text: string, thread = 'main'): string =>
    message(text, `${thread}:${className}`);
  const NOTIFICATION =
    'Notification: my state:LOOKING; n.sid:1, n.state:FOLLOWING, n.leader:200, n.round:0x1a, n.peerEpoch:0x2, n.zxid:0x100000003, message format version:0x2, n.config version:0x0';
  const at = (text: string, word: string): string => text.replace(word, `<|>${word}`);
  const cases: Record<string, [text: string, expected: string]> = {
    'the address of a learner': [
      fromClass('LearnerHandler', '******* GOODBYE <|>/10.255.0.141:41168 ********'),
      'Address 10.255.0.141:41168\nRole | a learner of this leader\nPort | 41168 (ephemeral port)\nThis address and port also identify the connection in packet captures, ss and tcpmon.',
    ],
    'the address of a client': [
      fromClass('NIOServerCnxn', 'Processing ruok command from <|>/10.0.0.7:40111'),
      'Address 10.0.0.7:40111\nRole | a client of this server…',
    ],
    'a quorum port': [
      fromClass('Unheard', 'connecting to <|>zk-4/10.255.0.109:2888'),
      'Address 10.255.0.109:2888\nName | zk-4\nPort | 2888: the usual quorum port, where learners connect to the leader\nYour ensemble may use other ports. Check zoo.cfg.',
    ],
    'an IPv6 address without brackets': [
      fromClass('Unheard', 'bound to <|>/0:0:0:0:0:0:0:0:2181'),
      'Address 0:0:0:0:0:0:0:0:2181\nAddress | all addresses of this host (wildcard)\nPort | 2181: the usual client port…',
    ],
    'the sender of a vote': [
      fromClass('FastLeaderElection', at(NOTIFICATION, 'n.sid')),
      'Sender\nValue | 1: server 1…',
    ],
    'the round of a vote': [
      fromClass('FastLeaderElection', at(NOTIFICATION, '0x1a')),
      'Election round\nValue | 0x1a: 26…',
    ],
    'the state of the sender': [
      fromClass('FastLeaderElection', at(NOTIFICATION, 'FOLLOWING')),
      "Sender's state\nValue | FOLLOWING: is following a leader…",
    ],
    'a whole vote': [
      fromClass('FastLeaderElection', `<|>${NOTIFICATION}`),
      'Vote received · server 1 votes for server 200…',
    ],
    'the zxid of a vote': [
      fromClass('FastLeaderElection', at(NOTIFICATION, '0x100000003')),
      'zxid 0x100000003…',
    ],
    'a vote of 3.5': [
      fromClass(
        'FastLeaderElection',
        'Notification: 2 (message format version), 2<|> (n.leader), 0x10 (n.zxid)'.replace('2<|>', '<|>2'),
      ),
      'Vote\nValue | 2: server 2…',
    ],
    'an error code': [
      fromClass('PrepRequestProcessor', 'Error:KeeperErrorCode = <|>NoNode for /a/b'),
      'Error NoNode\nMeaning | The znode or its parent does not exist…',
    ],
    'the type of a request': [
      fromClass(
        'PrepRequestProcessor',
        'sessionid:0x2001776d0d90000 type:<|>create2 cxid:0x1 zxid:0x11100000003 txntype:15',
      ),
      'Request create2\nMeaning | Creates a znode and returns its Stat',
    ],
    'the type of a transaction': [
      fromClass(
        'PrepRequestProcessor',
        'sessionid:0x2001776d0d90000 type:create2 cxid:0x1 zxid:0x11100000003 txntype:<|>15',
      ),
      'Transaction type 15\nName | create2…',
    ],
    'a ping': [
      fromClass('PrepRequestProcessor', 'type:ping cxid:<|>0xfffffffffffffffe zxid:0xfffffffffffffffe'),
      'cxid\nValue | -2 (ping)…',
    ],
    'the path of a request': [
      fromClass('PrepRequestProcessor', 'reqpath:<|>/locks/x-0000000042 Error Path:/locks'),
      'Znode /locks/x-0000000042\nMeaning | The znode that the request refers to\nSequence number | 42 (assigned by the server)',
    ],
    'an exception within a message': [
      fromClass(
        'NIOServerCnxn',
        'Exception causing close of session 0x0 due to <|>java.io.IOException: ZooKeeperServer not running',
      ),
      'Server not serving clients…',
    ],
    'a level': [message('x').replace('WARN', '<|>WARN'), 'Level WARN…'],
    'the id of the server': [message('x').replace('[myid:9]', '<|>[myid:9]'), 'Server 9…'],
    'an empty myid': [message('x').replace('[myid:9]', '<|>[myid:]'), 'Empty myid…'],
    'a long duration in an unknown message': [
      fromClass('Unheard', 'it took <|>85165 ms'),
      '85165 ms\nEquals | 1 min 25.165 s',
    ],
    'many bytes': [fromClass('Unheard', 'a packet of <|>1048576 bytes'), '1048576 bytes\nEquals | 1 MiB'],
  };
  for (const [name, [text, expected]] of Object.entries(cases)) it(name, () => checkHover(text, expected));

  for (const text of [
    'version <|>3.5.9.1 of x',
    'in <|>42 steps',
    'Expected: <|>7',
    'took <|>468 ms',
    'of <|>com.example.StrangeException',
    'unknown type <|>5',
  ])
    it(`is absent if the meaning is unknown: ${text}`, () =>
      checkHover(fromClass('Unheard', text), undefined));
});

describe('a hover on an exception', () => {
  /** A record with a stack trace of these frames. */
  const trace = (exception: string, ...frames: string[]): string => `
// zookeeper: node9/zookeeper.log
2023-10-24 10:32:31,666 [myid:9] - ERROR [main:QuorumPeer@950] - Unable to load database on disk
<|>${exception}
\tat java.io.DataInputStream.readInt(DataInputStream.java:392)
${frames.map((frame) => `\tat ${frame}\n`).join('')}`;
  const FROM_FILE =
    'org.apache.zookeeper.server.persistence.FileTxnLog.getLastLoggedZxid(FileTxnLog.java:350)';
  const FROM_LEADER = 'org.apache.zookeeper.server.quorum.Learner.readPacket(Learner.java:163)';

  it('distinguishes a truncated file from a closed connection', async () => {
    await checkHover(trace('java.io.EOFException', FROM_FILE, FROM_LEADER), 'Truncated file…');
    await checkHover(trace('java.io.EOFException', FROM_LEADER, FROM_FILE), 'Connection closed by peer…');
    await checkHover(trace('java.io.EOFException'), 'Connection closed by peer…');
  });

  it('distinguishes damaged data from a foreign protocol on the port', async () => {
    const exception = 'java.io.IOException: Unreasonable length = 1701079414';
    await checkHover(trace(exception, FROM_FILE), 'Invalid length in a data file…');
    await checkHover(trace(exception, FROM_LEADER), 'Invalid packet length…');
  });

  it('is also part of the hover on the log message above the exception', () =>
    checkHover(
      trace('java.io.EOFException', FROM_FILE).replace('<|>', '').replace('Unable to', 'Unable <|>to'),
      'Cannot load the database from disk…Exception | A transaction log or snapshot is empty or truncated…',
    ));

  it('says when a missing snapshot is expected', () =>
    checkHover(
      trace(
        'java.io.IOException: No snapshot found, but there are log entries. Something is broken!',
        FROM_FILE,
      ),
      'Transaction logs without a snapshot…expected after an upgrade from 3.4…',
    ));
});
