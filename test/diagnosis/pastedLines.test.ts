import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  follows,
  serverLog,
} from '../support/diagnosis.ts';

const paste = (...lines: readonly string[]): Record<string, string> => ({
  'paste.log': serverLog(1, ...lines),
});

const FSYNC =
  '10:01:00 WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 8200ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide';
const refused = (address: string): string =>
  `10:01:00 WARN QuorumCnxManager: Cannot open channel to 2 at election address ${address}\njava.net.ConnectException: Connection refused`;
const timeoutIn = (method: string): string => `10:01:00 WARN Follower: Exception when following the leader
java.net.SocketTimeoutException: Read timed out
\tat org.apache.zookeeper.server.quorum.Learner.${method}(Learner.java:1)`;
const NOT_RUNNING =
  '10:01:00 WARN NIOServerCnxn: Exception causing close of session 0x0: ZooKeeperServer not running';

describe('one line of a short excerpt', () => {
  it('shows a slow disk, although the same line in a complete log does not', async () => {
    const expected = { certainty: 'possible', words: /8\.2 s in fsync/, evidence: /8200ms/ } as const;
    await checkDiagnosis('disk/slow-fsync', paste(FSYNC), expected);
    await checkNoDiagnosis('disk/slow-fsync', ensemble({ 1: [FSYNC] }));
  });

  it('shows a peer that refuses connections, unless the server then joins', async () => {
    const expected = { certainty: 'possible', words: /server 2/, evidence: /refused/ } as const;
    await checkDiagnosis('unreachable-port/refused', paste(refused('/10.0.0.2:3888')), expected);
    await checkNoDiagnosis('unreachable-port/refused', paste(refused('/10.0.0.2:3888'), follows('10:01:02')));
  });

  it('shows an election port on loopback, unless the peers are on that host', async () => {
    const bound = '10:00:59 INFO QuorumCnxManager$Listener: My election bind port: zk-1/127.0.1.1:3888';
    const expected = { certainty: 'likely', words: /loopback/, evidence: /bind port/ } as const;
    await checkDiagnosis('bind-address/loopback', paste(bound), expected);
    await checkNoDiagnosis('bind-address/loopback', paste(bound, refused('/127.0.0.1:3889')));
  });

  it('shows a new leader whose own name does not resolve', async () => {
    const failure = (exception: string): Record<string, string> => ({
      'paste.log': `Couldn't bind to zk-0.zk/<unresolved>:2888 (org.apache.zookeeper.server.quorum.Leader) [QuorumPeer[myid=1]]\n${exception}\n`,
    });
    const expected = { certainty: 'proven', words: /own host name/, evidence: /bind to zk-0/ } as const;
    await checkDiagnosis(
      'dns/own-name-unresolved',
      failure('java.net.SocketException: Unresolved address'),
      expected,
    );
    await checkNoDiagnosis(
      'dns/own-name-unresolved',
      failure('java.net.BindException: Address already in use'),
    );
  });

  it('names initLimit only for a wait that initLimit applies to', async () => {
    const expected = { certainty: 'possible', words: /initLimit/, evidence: /timed out/ } as const;
    await checkDiagnosis('sync-timeout/init-limit', paste(timeoutIn('registerWithLeader')), expected);
    await checkNoDiagnosis('sync-timeout/init-limit', paste(timeoutIn('readPacket')));
  });

  it('shows a pause, and whether it was a GC', async () => {
    const pause =
      '10:01:00 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 12000ms';
    const expected = { words: /12(?:\.0)? s/, evidence: /Detected pause/ };
    await checkDiagnosis('frozen/process', paste(pause, 'No GCs detected'), {
      ...expected,
      certainty: 'likely',
    });
    const gc = paste(pause, "GC pool 'G1 Old Generation' had collection(s): count=1 time=11900ms");
    await checkDiagnosis('jvm-pause/without-outage', gc, { ...expected, certainty: 'proven' });
  });

  it('shows a client that is an epoch ahead, but not a follower that only lags', async () => {
    const refusal = (clientZxid: string): Record<string, string> =>
      paste(
        `10:01:00 INFO ZooKeeperServer: Refusing session request for client /10.0.0.7:4000 as it has seen zxid ${clientZxid} our last zxid is 0x100000004 client must try another server`,
      );
    const expected = { certainty: 'proven', words: /newer zxid/, evidence: /Refusing/ } as const;
    await checkDiagnosis('newer-zxid/client-ahead', refusal('0x700000001'), expected);
    await checkNoDiagnosis('newer-zxid/client-ahead', refusal('0x100000005'));
  });

  it('shows a server that does not serve, unless another line gives the reason', async () => {
    const expected = { certainty: 'proven', words: /not serving/, evidence: /not running/ } as const;
    await checkDiagnosis('unknown/not-joined', paste(NOT_RUNNING), expected);
    await checkNoDiagnosis('unknown/not-joined', paste(refused('/10.0.0.2:3888'), NOT_RUNNING));
  });
});

describe('harmless lines', () => {
  const notesOn = async (...lines: readonly string[]): Promise<string> =>
    (await diagnose(paste(...lines))).notes.join('\n');
  const lengthError = (length: number): string =>
    `10:01:00 WARN NIOServerCnxn: Exception causing close of session 0x0: Len error ${length}`;

  it('are called harmless, with the reason', async () => {
    const hungUp =
      '10:01:00 WARN NIOServerCnxn: Unable to read additional data from client sessionid 0x0, likely client has closed socket';
    assert.match(await notesOn(hungUp), /is harmless\. Something connected and left/);
    assert.match(
      await notesOn(lengthError(1195725856)),
      /is harmless\. That number is the start of an HTTP request/,
    );
  });

  it('are not confused with similar lines that show a problem', async () => {
    assert.doesNotMatch(await notesOn(lengthError(2000000)), /harmless/);
    assert.doesNotMatch(
      await notesOn('10:01:00 WARN NIOServerCnxn: Unexpected exception\njava.lang.NullPointerException'),
      /harmless/,
    );
  });
});

describe('a failed start', () => {
  const INVALID = '10:01:00 ERROR ZooKeeperServerMain: Invalid arguments, exiting abnormally';
  const adminFailure = (
    time: string,
    reason: string,
  ): string => `${time} ERROR ZooKeeperServerMain: Unable to start AdminServer, exiting abnormally
org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands
Caused by: java.io.IOException: Failed to bind to /0.0.0.0:8080
Caused by: java.net.BindException: ${reason}`;
  const start = (
    time: string,
  ): string => `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
${time}.100 INFO ZooKeeperServerMain: Starting server`;

  it('is explained by an extra argument to zkServer.cmd', () =>
    checkDiagnosis(
      'config-mismatch/invalid',
      paste(INVALID, 'java.lang.NumberFormatException: For input string: "C:\\zk\\conf\\zoo.cfg"'),
      {
        certainty: 'proven',
        words: /extra argument/,
        evidence: /Invalid arguments/,
        fix: /zkServer\.cmd without any argument/,
      },
    ));

  it('is explained by a port in use if the error is localised, but not if permission was denied', async () => {
    const expected = { certainty: 'proven', words: /port 8080/, evidence: /AdminServer/ } as const;
    await checkDiagnosis(
      'bind-address/port-in-use',
      paste(adminFailure('10:01:00', 'Adres jest już w użyciu')),
      expected,
    );
    await checkNoDiagnosis('bind-address/port-in-use', paste(adminFailure('10:01:00', 'Permission denied')));
  });

  it('is not an outage if a running server holds the port', async () => {
    const admin =
      '10:00:00.200 INFO JettyAdminServer: Started AdminServer on address 0.0.0.0, port 8080 and command URL /commands';
    const second = [start('10:02:00'), adminFailure('10:02:01', 'Address already in use')];
    const { incidents, problems } = await diagnose(paste(start('10:00:00'), admin, ...second));
    assert.deepEqual(
      [...incidents, ...problems].map(({ cause }) => cause.id),
      ['bind-address/second-start'],
    );
    await checkDiagnosis('bind-address/second-start', paste(start('10:00:00'), admin, ...second), {
      certainty: 'likely',
      words: /already running/,
      evidence: /AdminServer/,
    });
    // After an upgrade from 3.4, another program may have had that port all along.
    await checkNoDiagnosis('bind-address/second-start', paste(start('10:00:00'), ...second));
  });

  for (const brokerLines of [20, 2_000])
    it(`is found in the server.log that it shares with ${brokerLines} lines of Kafka`, async () => {
      const broker = '[2026-03-02 10:00:00,000] INFO Loading logs. (kafka.log.LogManager)\n'.repeat(
        brokerLines,
      );
      const log = `${broker}[2026-03-02 10:01:00,000] INFO Reading configuration from: zk.properties (org.apache.zookeeper.server.quorum.QuorumPeerConfig)
[2026-03-02 10:01:00,100] ERROR Unexpected exception, exiting abnormally (org.apache.zookeeper.server.ZooKeeperServerMain)
java.io.IOException: No snapshot found, but there are log entries. Something is broken!
[2026-03-02 10:01:00,200] ERROR Fatal error during startup (kafka.server.KafkaServer)
java.lang.IllegalStateException: broker
Caused by: java.io.IOException: No space left on device
`;
      const { incidents } = await diagnose({ 'server.log': log });
      assert.deepEqual(
        incidents.map(({ cause }) => cause.id),
        ['data-damaged/no-snapshot'],
      );
    });
});

it('says that a log is from ClickHouse Keeper, and does not read it', async () => {
  const line =
    '2026.03.02 10:01:00.000000 [ 17 ] {} <Warning> RaftInstance: Election timeout, initiate leader election\n';
  const { unread } = await diagnose({ 'keeper.log': line.repeat(3) });
  assert.match(unread[0]?.reason ?? '', /ClickHouse Keeper/);
});

it('treats a connection that closed before its first packet as a probe of the quorum port', async () => {
  const closedAt = (line: number): Record<string, string> => ({
    'paste.log': `2026-03-02 10:01:00,100 [myid:1] - ERROR [LearnerHandler-/10.0.0.9:4000:LearnerHandler@719] - Unexpected exception in LearnerHandler:
java.io.EOFException
\tat org.apache.zookeeper.server.quorum.LearnerHandler.run(LearnerHandler.java:${line})\n`,
  });
  const probe = await diagnose(closedAt(472));
  assert.deepEqual(probe.incidents, []);
  assert.match(probe.notes.join(), /is harmless\. Something connected to the quorum port/);
  assert.equal((await diagnose(closedAt(656))).incidents.length, 1);
});

it('explains a session expiry by a closed connection only if it belonged to that session', async () => {
  const wordsOn = async (id: string): Promise<string> =>
    (
      await diagnose(
        paste(
          `10:01:00 WARN NIOServerCnxn: Unable to read additional data from client sessionid ${id}, likely client has closed socket`,
          '10:01:07 INFO ZooKeeperServer: Expiring session 0x100000a00000001, timeout of 6000ms exceeded',
        ),
      )
    ).problems
      .map(({ words }) => words)
      .join();
  assert.match(await wordsOn('0x100000a00000001'), /without closing its session/);
  assert.doesNotMatch(await wordsOn('0x100000a00000002'), /without closing its session/);
});

it('says that a server found no leader only after a long wait for votes', async () => {
  const causeAfter = async (ms: number): Promise<string | undefined> =>
    (await diagnose(paste(`10:01:00 INFO FastLeaderElection: Notification time out: ${ms}`))).incidents[0]
      ?.cause.words;
  assert.match((await causeAfter(60_000)) ?? '', /found no leader/);
  assert.doesNotMatch((await causeAfter(400)) ?? '', /found no leader/);
});

describe('an error printed by a start script or a four-letter command', () => {
  const output = (line: string): Record<string, string> => ({
    'console.txt': `Using config: /conf/zoo.cfg\n${line}\n`,
  });
  const descriptionsOf = async (files: Record<string, string>): Promise<string[]> =>
    (await diagnose(files)).problems.flatMap(({ cause, words }) =>
      cause.id === 'unknown/script-report' ? words : [],
    );

  it('is explained', async () => {
    for (const [line, words] of [
      ['Starting zookeeper ... FAILED TO START', /no running server right after/],
      ['Error contacting service. It is probably not running.', /without a quorum/],
      ['This ZooKeeper instance is not currently serving requests', /not serving clients/],
      ['mntr is not executed because it is not in the whitelist.', /does not allow/],
      ['log4j:ERROR setFile(null,true) call failed.', /does not stop ZooKeeper/],
    ] as const)
      await checkDiagnosis('unknown/script-report', output(line), {
        certainty: 'proven',
        words,
        evidence: new RegExp(line.slice(0, 19)),
      });
  });

  it("is left out if a server's log or another line gives the reason", async () => {
    await checkNoDiagnosis('unknown/script-report', {
      ...ensemble({}),
      ...output('Starting zookeeper ... FAILED TO START'),
    });
    assert.deepEqual(
      await descriptionsOf(
        output('Unrecognized VM option UseParNewGC\nStarting zookeeper ... FAILED TO START'),
      ),
      [],
    );
  });
});

describe('a paste claims what its lines show', () => {
  const client = (time: string, message: string): string =>
    `2026-03-02 ${time} INFO [main-SendThread(zk-1:2181)] org.apache.zookeeper.ClientCnxn - ${message}\n`;
  const TIMEOUT =
    'Client session timed out, have not heard from server in 20003ms for sessionid 0x100021d7c6d0004';
  const CLOSING = `${TIMEOUT}, closing socket connection and attempting reconnect`;
  const OPENED = client(
    '10:01:00,000',
    'Socket connection established to zk-1/10.0.0.1:2181, initiating session',
  );
  const expiry = (time: string, id: number): string =>
    `${time} INFO ZooKeeperServer: Expiring session 0x100021d7c6d000${id}, timeout of 30000ms exceeded`;

  async function wordsOf(text: string): Promise<string> {
    const { incidents, problems } = await diagnose({ 'paste.txt': text });
    return [...incidents, ...problems].map(({ words }) => words).join('\n');
  }

  it("makes no server of a vote that may be the writer's own", async () => {
    const words = await wordsOf(
      `[2026-03-02 10:01:00,000] INFO Notification: my state:LOOKING; n.sid:3, n.state:LOOKING, n.leader:3, n.round:0x1, n.peerEpoch:0x2, n.zxid:0x200000001, message format version:0x2, n.config version:0x0 (org.apache.zookeeper.server.quorum.FastLeaderElection)
[2026-03-02 10:01:00,010] WARN Cannot open channel to 1 at election address zk-1/10.0.0.1:3888 (org.apache.zookeeper.server.quorum.QuorumCnxManager)
java.net.ConnectException: Connection refused
`,
    );
    assert.match(words, /could not reach the election port of server 1/);
    assert.doesNotMatch(words, /server 3/i);
  });

  it('does not blame the address for an open socket, whatever other threads log', async () => {
    const other = client(
      '10:01:05,000',
      'Initiating client connection, connectString=zk-1:2181 sessionTimeout=30000 watcher=null',
    );
    assert.match(await wordsOf(OPENED + other + client('10:01:20,003', CLOSING)), /accepted the connection/);
  });

  it('states a stall between the two lines of a timeout', async () => {
    const closedAt = (time: string): string => client('10:01:00,000', TIMEOUT) + client(time, CLOSING);
    assert.match(await wordsOf(closedAt('10:01:12,000')), /client paused or froze for at least 12 s/);
    assert.doesNotMatch(await wordsOf(closedAt('10:01:00,900')), /paused or froze/);
    const twoTimeouts = client('10:01:00,000', CLOSING) + client('10:01:12,000', CLOSING);
    assert.doesNotMatch(await wordsOf(twoTimeouts), /paused or froze/);
  });

  it('reports a few expiries, which are routine in whole logs', async () => {
    const lines = [expiry('10:01:00', 1), expiry('10:01:00.001', 2)];
    assert.match(await wordsOf(serverLog(3, ...lines)), /no ping was recorded for 30 s\. 2 sessions expired/);
    await checkNoDiagnosis('client-silent/session', ensemble({ 3: lines }));
  });

  it('counts an exception above the first record', async () => {
    const above = `java.net.NoRouteToHostException: No route to host
\tat org.apache.zookeeper.ClientCnxnSocketNIO.doTransport(ClientCnxnSocketNIO.java:361)
`;
    const closed = client(
      '10:01:00,002',
      'Unable to read additional data from server sessionid 0x0, likely server has closed socket',
    );
    assert.match(await wordsOf(above + OPENED + closed), /could not reach[^]*during the handshake/);
  });
});
