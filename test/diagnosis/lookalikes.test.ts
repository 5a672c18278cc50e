import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { rules } from '../../server/src/diagnosis/rules/index.ts';
import { FIRST_SESSION, hbaseLog, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { checkDiagnosisOfSession, checkNoDiagnosisOfSession } from '../support/sessionDiagnosis.ts';

const TIMES = ['10:04:01', '10:04:10', '10:04:25', '10:04:50'];
const REFUSED = 'java.net.ConnectException: Connection refused';
const NO_ANSWER = 'java.net.SocketTimeoutException: connect timed out';
const READ_TIMEOUT = 'java.net.SocketTimeoutException: Read timed out';

const repeated = (...lines: readonly string[]): string[] =>
  TIMES.flatMap((time) => lines.map((line) => `${time} ${line}`));

/** Server 1 restarts at 10:04:00 and never joins again. */
const restarted = (...ownLines: readonly string[]): Files =>
  ensemble({ 1: [runs('10:03:58'), starts('10:04:00'), ...ownLines] });

const onlyServers = (files: Files, ...myids: readonly number[]): Files =>
  Object.fromEntries(
    Object.entries(files).filter(([name]) => myids.some((myid) => name.startsWith(`zk-${myid}/`))),
  );

const vote = (sender: number, state: string, leader = 3): string =>
  `INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${sender}, n.state:${state}, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x1, n.zxid:0x0, message format version:0x2, n.config version:0x0`;

const cannotOpenChannel = (peer: number, address: string, exception: string): string =>
  `WARN QuorumCnxManager: Cannot open channel to ${peer} at election address ${address}\n${exception}`;

/** The log of server 2 or 3, with the address on which it listens. */
const listening = (myid: 2 | 3, address: string): Files => ({
  [`zk-${myid}/zookeeper.log`]: serverLog(
    myid,
    starts('10:00:00'),
    `10:00:01 INFO QuorumCnxManager: My election bind port: ${address}`,
    myid === 3 ? leads('10:00:02') : follows('10:00:02'),
    runs('10:05:00'),
  ),
});

/** Election rounds in which server 1 logs the `before` lines, and then cannot connect to the leader. */
const cannotFollow = (address: string, exception: string, ...before: readonly string[]): string[] =>
  TIMES.flatMap((time) => [
    ...before.map((line) => `${time} ${line}`),
    `${time}.100 INFO QuorumPeer: FOLLOWING`,
    `${time}.800 WARN Learner: Unexpected exception, tries=0, connecting to ${address}\n${exception}`,
    `${time}.850 WARN Follower: Exception when following the leader\n${exception}`,
    `${time}.900 INFO QuorumPeer: LOOKING`,
  ]);

const losesLeader = (time: string, exception = 'java.io.EOFException'): string =>
  `${time} WARN Follower: Exception when following the leader\n${exception}\n${time}.010 INFO QuorumPeer: LOOKING`;

const dropsLearner = (time: string, myid: number): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${READ_TIMEOUT}
${time}.001 INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`;

/** The leader drops server 1 at 10:01:10, which notices at 10:01:15. */
const dropped = ensemble({
  1: [losesLeader('10:01:15'), follows('10:01:16')],
  3: [dropsLearner('10:01:10', 1)],
});

it('every rule that can say "probably" names the cause that it may be confused with', () => {
  const folder = join(import.meta.dirname, '../../server/src/diagnosis/rules');
  // A rule returns `likely` itself, or takes its certainty from console output, an exit report or a known bug.
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .filter((source) =>
      /'likely'|isAlsoInConsoleOutput|consoleProblems\(|fromEndReports\(|match\.certainty/.test(source),
    );
  const likely = rules.filter(({ id }) =>
    sources.some((source) => source.includes(`id: '${id}'`) || source.includes(`ID = '${id}'`)),
  );
  assert.ok(likely.length >= sources.length, 'A file that can answer `likely` has no rule.');
  assert.deepEqual(
    likely.filter(({ doc }) => !doc.lookalike).map(({ id }) => id),
    [],
  );
});

describe('an old address in DNS', () => {
  const CONNECTION_REQUEST = 'INFO QuorumCnxManager: Received connection request from /10.0.0.2:50000';
  const SERVER_3_QUORUM_ADDRESS = 'zk3.test/10.0.0.3:2888';

  it('is not inferred from the address of an earlier leader', async () => {
    const files = restarted(
      `10:04:00.500 ${CONNECTION_REQUEST}`,
      `10:04:00.510 ${vote(2, 'LEADING', 2)}`,
      ...cannotFollow(SERVER_3_QUORUM_ADDRESS, REFUSED, vote(3, 'LOOKING')),
    );
    await checkNoDiagnosis('dns/stale-address', { ...files, ...listening(2, 'zk2.test/10.0.0.2:3888') });
    await checkNoDiagnosis('dns/stale-address', onlyServers(files, 1));
  });

  it("is not inferred from another server's connection just before the leader's vote", () =>
    checkNoDiagnosis('dns/stale-address', {
      ...restarted(...cannotFollow(SERVER_3_QUORUM_ADDRESS, REFUSED, CONNECTION_REQUEST, vote(3, 'LEADING'))),
      ...listening(2, 'zk2.test/10.0.0.2:3888'),
    }));

  it('is rated as only possible if NAT could explain the address', () =>
    checkDiagnosis(
      'dns/stale-address',
      {
        ...restarted(...cannotFollow(SERVER_3_QUORUM_ADDRESS, NO_ANSWER, vote(3, 'LEADING'))),
        ...listening(3, 'zk3.test/172.17.0.2:3888'),
      },
      {
        certainty: 'possible',
        words: /behind NAT/,
        evidence: /bind port/,
        fix: /^Check whether 10\.0\.0\.3:2888 is meant to be forwarded/,
      },
    ));

  it('is mentioned together with a firewall if no log shows the real address of the leader', () =>
    checkDiagnosis(
      'unreachable-port/quorum',
      restarted(...cannotFollow(SERVER_3_QUORUM_ADDRESS, NO_ANSWER, vote(3, 'LEADING'))),
      {
        certainty: 'possible',
        words: /Possible causes: .*old address.*firewall/,
        evidence: /connecting to/,
        fix: /^Check in the log of the server at 10\.0\.0\.3:2888/,
      },
    ));
});

describe('a wrong address in a server.N line', () => {
  it('is found from votes if two addresses are swapped', () =>
    checkDiagnosis(
      'config-mismatch/peer-address',
      restarted(...repeated(vote(2, 'LEADING'), vote(3, 'FOLLOWING'))),
      {
        certainty: 'likely',
        servers: [1],
        words: /Server 3 answered at the address in its server\.2 line/,
        evidence: /n\.sid:2, n\.state:LEADING/,
        fix: /server\.2 and server\.3 lines on server 1/,
      },
    ));

  it('is found from connection attempts if two addresses are swapped', () =>
    checkDiagnosis(
      'config-mismatch/peer-address',
      {
        ...restarted(...cannotFollow('/10.0.0.2:2888', REFUSED, vote(3, 'LEADING'))),
        ...listening(2, '/10.0.0.2:3888'),
        ...listening(3, '/10.0.0.3:3888'),
      },
      {
        certainty: 'likely',
        servers: [1],
        words: /Server 3 is expected at 10\.0\.0\.2:2888/,
        evidence: /bind port/,
      },
    ));

  it('is not inferred from one outdated vote of a new leader', () =>
    checkNoDiagnosis(
      'config-mismatch/peer-address',
      restarted(`10:04:01 ${vote(2, 'LEADING')}`, ...repeated(vote(2, 'LEADING', 2))),
    ));

  it('is only possible if NAT could explain it, but likely if a third server uses the bind address', async () => {
    const files = {
      ...restarted(...repeated(cannotOpenChannel(3, '/10.0.0.3:3888', NO_ANSWER))),
      ...listening(3, '/172.17.0.2:3888'),
    };
    const { incidents } = await diagnose(files);
    // A timeout could also come from a firewall, so neither cause is likely.
    assert.deepEqual(
      incidents.map(({ cause }) => cause.certainty),
      ['possible'],
    );
    await checkDiagnosis(
      'config-mismatch/peer-address',
      {
        ...restarted(...repeated(cannotOpenChannel(3, '/10.0.0.3:3888', REFUSED))),
        ...listening(3, '/172.17.0.2:3888'),
      },
      {
        certainty: 'possible',
        words: /listens on 172\.17\.0\.2:3888.*behind NAT/,
        evidence: /bind port/,
      },
    );
    await checkDiagnosis(
      'config-mismatch/peer-address',
      {
        ...files,
        'zk-2/zoo.cfg':
          'tickTime=2000\nserver.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888\nserver.3=172.17.0.2:2888:3888\n',
      },
      { certainty: 'likely', words: /listens on 172\.17\.0\.2:3888/, evidence: /bind port/ },
    );
  });

  it('is mentioned together with a duplicate myid if a server gets a connection with its own id', () =>
    checkDiagnosis(
      'duplicate-id/myid',
      restarted(
        '10:04:01 WARN QuorumCnxManager: We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.',
      ),
      {
        certainty: 'possible',
        words: /leads back to this server/,
        evidence: /our own ID/,
        fix: /^Compare the myid files/,
      },
    ));
});

describe('a server that cannot join', () => {
  const handshakes = (error: string): Files =>
    restarted(
      ...repeated(
        ...[2, 3].map((peer) =>
          cannotOpenChannel(peer, `/10.0.0.${peer}:3888`, `javax.net.ssl.SSLHandshakeException: ${error}`),
        ),
      ),
    );

  it('is attributed to different TLS settings only if the error says so', async () => {
    await checkDiagnosis('tls/quorum-handshake', handshakes('Received fatal alert: protocol_version'), {
      certainty: 'likely',
      words: /TLS settings differ\./,
      evidence: /protocol_version/,
    });
    await checkDiagnosis('tls/quorum-handshake', handshakes('Remote host terminated the handshake'), {
      certainty: 'possible',
      words: /different TLS settings, or a proxy/,
      evidence: /terminated/,
      fix: /^Look for these connections/,
    });
  });

  it('is only possibly due to a rejected certificate if no peer logs the handshake', () =>
    checkDiagnosis('tls/quorum-certificate-rejected', handshakes('Broken pipe'), {
      certainty: 'possible',
      words: /proxy/,
      evidence: /Broken pipe/,
      fix: /^Look for these connections/,
    }));

  it('is not diagnosed with a blocked port if its peers are down', () =>
    checkNoDiagnosis('unreachable-port/election', {
      'zk-1/zookeeper.log': serverLog(
        1,
        starts('10:04:00'),
        ...repeated(
          cannotOpenChannel(2, '/10.0.0.2:3888', NO_ANSWER),
          cannotOpenChannel(3, '/10.0.0.3:3888', NO_ANSWER),
        ),
        follows('10:04:58'),
      ),
      'zk-2/zookeeper.log': serverLog(2, starts('10:04:56'), follows('10:04:58')),
      'zk-3/zookeeper.log': serverLog(3, starts('10:04:56'), leads('10:04:58')),
    }));

  it('is not attributed to different server lists if a port scanner sends invalid ids', () =>
    checkNoDiagnosis(
      'config-mismatch/server-lists',
      restarted(...repeated('WARN QuorumCnxManager: Invalid server id: 5135603447292250196')),
    ));

  it('is not blamed on initLimit if a NullPointerException ends each sync, even after that long', async () => {
    const attempt = (from: string, to: string): string => `${from} INFO QuorumPeer: FOLLOWING
${from}.100 INFO Learner: Getting a snapshot from leader 0x100000005
${to} WARN Follower: Exception when following the leader
java.lang.NullPointerException
\tat org.apache.zookeeper.server.quorum.Learner.syncWithLeader(Learner.java:700)
${to}.100 INFO QuorumPeer: LOOKING`;
    const files = restarted(attempt('10:04:01', '10:04:21'), attempt('10:04:22', '10:04:42'));
    await checkNoDiagnosis('sync-timeout/init-limit', files);
    await checkDiagnosis('internal-error/following', files, {
      certainty: 'proven',
      words: /NullPointerException/,
      evidence: /NullPointerException/,
    });
  });

  it('is not blamed on a dead thread while the other servers are down', async () => {
    const dies =
      '10:01:00 ERROR NIOServerCnxnFactory: Thread Thread[WorkerReceiver[myid=1],5,main] died\njava.nio.BufferUnderflowException';
    const exits = '10:03:00 ERROR ServiceUtils: Exiting JVM with code 1';
    const { incidents } = await diagnose({
      ...ensemble({ 1: [dies, losesLeader('10:03:00')] }),
      'zk-2/zookeeper.log': serverLog(2, starts('10:00:00'), follows('10:00:02'), exits),
      'zk-3/zookeeper.log': serverLog(3, starts('10:00:00'), leads('10:00:02'), exits),
    });
    assert.ok(incidents.length > 0);
    assert.doesNotMatch(JSON.stringify(incidents), /found no leader because/);
  });

  it('is blamed on a failure to create threads on the leader, but not on a follower', async () => {
    const error =
      '10:04:05 ERROR NIOServerCnxnFactory: Thread Thread[main,5,main] died\njava.lang.OutOfMemoryError: unable to create new native thread';
    const outputWith = async (myid: 2 | 3): Promise<string> =>
      JSON.stringify(
        (await diagnose(ensemble({ 1: [runs('10:03:58'), starts('10:04:00')], [myid]: [error] }))).incidents,
      );
    assert.match(await outputWith(3), /\(leader\) could not create a thread/);
    assert.doesNotMatch(await outputWith(2), /could not join, probably because/);
  });
});

describe('a long GC in a small heap', () => {
  const withYoungGc = (...more: readonly string[]): Files => ({
    ...dropped,
    'zk-1/gc.log': [
      '[2026-03-02T10:00:00.000+0000][info][gc] Using Serial',
      '[2026-03-02T10:01:15.000+0000][info][gc] GC(7) Pause Young (Allocation Failure) 22M->6M(30M) 15000.000ms',
      ...more,
      '[2026-03-02T10:04:59.000+0000][info][gc] GC(8) Pause Young (Allocation Failure) 22M->6M(30M) 4.000ms\n',
    ].join('\n'),
  });

  it('is blamed on the host if the JVM got no CPU', () =>
    checkDiagnosis(
      'jvm-pause/gc',
      withYoungGc('[2026-03-02T10:01:15.000+0000][info][gc,cpu] GC(7) User=0.02s Sys=0.00s Real=15.00s'),
      {
        certainty: 'possible',
        words: /got almost no CPU time/,
        evidence: /Young/,
        fix: /another collector would not help/,
      },
    ));

  it('is not blamed on the collector if the log has no CPU times', () =>
    checkDiagnosis('jvm-pause/gc', withYoungGc(), {
      certainty: 'proven',
      words: /paused for 15 s/,
      evidence: /Young/,
      fix: /^The heap is too small to explain/,
    }));
});

describe('a slow server', () => {
  const fsync = (time: string): string =>
    `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 3000ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;

  it('is only possibly overloaded if a disk is slow', () =>
    checkDiagnosis(
      'overload/outstanding-requests',
      {
        ...ensemble({ 3: [fsync('10:04:50')] }),
        'zk-2/srvr.txt':
          'Zookeeper version: 3.9.2\nLatency min/avg/max: 0/400/3000\nOutstanding: 120\nMode: follower\n',
      },
      {
        certainty: 'possible',
        words: /an overload, or a slow disk/,
        evidence: /Outstanding/,
        fix: /slow disk/,
      },
    ));

  it('probably has a slow disk if a pasted excerpt shows five slow fsyncs', () =>
    checkDiagnosis(
      'disk/slow-fsync',
      {
        'paste.log': serverLog(1, ...['10:01:00', '10:01:10', '10:01:20', '10:01:30', '10:01:40'].map(fsync)),
      },
      { certainty: 'likely', words: /probably/, evidence: /3000ms/ },
    ));

  it('has no hung disk if one thread dump shows an idle SyncThread', async () => {
    const dump = (time: string, frame: string): string =>
      `2026-03-02 ${time}\nFull thread dump OpenJDK 64-Bit Server VM (17.0.9+9 mixed mode):\n\n"SyncThread:1" #30 prio=5 os_prio=0 tid=0x1 nid=0x2 runnable\n   java.lang.Thread.State: RUNNABLE\n\tat ${frame}(Native Method)\n\tat org.apache.zookeeper.server.SyncRequestProcessor.run(SyncRequestProcessor.java:170)\n\n`;
    const droppedOut = ensemble({ 1: [losesLeader('10:01:00'), follows('10:01:40')] });
    const writing = {
      ...droppedOut,
      'zk-1/jstack-1.txt': dump('10:01:05', 'sun.nio.ch.FileDispatcherImpl.force0'),
    };
    await checkDiagnosis('disk/hung', writing, { certainty: 'likely', words: /disk/, evidence: /force0/ });
    await checkNoDiagnosis('disk/hung', {
      ...writing,
      'zk-1/jstack-2.txt': dump('10:01:15', 'jdk.internal.misc.Unsafe.park'),
    });
  });

  it('is not diagnosed with a clock step if its virtual machine was suspended', () =>
    checkNoDiagnosis('clock/step', {
      ...dropped,
      'zk-1/gc.log': (
        [
          ['10:00:30', 30],
          ['10:00:55', 55],
          ['10:01:16', 61],
          ['10:01:40', 85],
        ] as const
      )
        .map(
          ([time, uptime], id) =>
            `[2026-03-02T${time}.000+0000][${uptime}.000s][info][gc] GC(${id}) Pause Young (Allocation Failure) 22M->6M(30M) 4.000ms\n`,
        )
        .join(''),
    }));

  it('is not reported as ended if the leader only timed out waiting for it', () =>
    checkNoDiagnosis('ended/unclear', onlyServers(dropped, 3)));

  it('is not blamed if an application logs "We slept", which suggests a pause of the application', async () => {
    const { problems } = await diagnose({
      'hbase.log': hbaseLog(
        '10:01:00 We slept 43000ms instead of 3000ms',
        `10:01:00 Client session timed out, have not heard from server in 51000ms for session id ${FIRST_SESSION}`,
      ),
    });
    assert.deepEqual(
      problems.map(({ cause }) => [cause.id, cause.certainty]),
      [['jvm-pause/application', 'possible']],
    );
    assert.match(problems[0]?.words ?? '', /a GC pause, or a host that froze/);
  });
});

describe("another program's output", () => {
  for (const [id, line] of [
    ['disk/full', 'mkdir: cannot create directory /var/lib/app: No space left on device'],
    ['disk/no-permission', 'mkdir: cannot create directory /var/lib/app: Permission denied'],
    ['disk/read-only', 'mkdir: cannot create directory /var/lib/app: Read-only file system'],
    ['disk/io-error', 'mkdir: cannot create directory /var/lib/app: Input/output error'],
    [
      'memory/native',
      '# Native memory allocation (mmap) failed to map 1073741824 bytes for committing reserved memory.',
    ],
    [
      'ended/jvm-crash',
      '# A fatal error has been detected by the Java Runtime Environment:\n#  SIGSEGV (0xb) at pc=0x00007f0000000000, pid=77, tid=78',
    ],
  ] as const)
    it(`is not diagnosed as ${id} next to a server that keeps running`, () =>
      checkNoDiagnosis(id, { ...ensemble(), 'zk-1/app.out': `${line}\n` }));
});

describe('a session', () => {
  const EXPIRES = `10:02:06 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`;
  const HANGS_UP = `10:02:00 WARN NIOServerCnxn: Unexpected exception
EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /10.0.5.5:40100, session = ${FIRST_SESSION}`;

  it("is only possibly attributed to a client exit if a server's log is missing", () =>
    checkDiagnosisOfSession(
      'client-ended/not-closed',
      onlyServers(serversWithSessions({ 1: [HANGS_UP], 3: [EXPIRES] }), 1, 3),
      {
        certainty: 'possible',
        outcome: 'expired',
        words: /proxy or firewall/,
        evidence: /closed the socket/,
        fix: /^Check whether the client's process kept running/,
      },
    ));

  /** A connection attempt that the server closes. The client's log does not show its own address. */
  const closed = (time: string): string => `${time} Opening socket connection to server zk2/10.0.0.2:2181.
${time} Socket connection established to zk2/10.0.0.2:2181, initiating session
${time}.010 Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket, closing socket connection and attempting reconnect`;
  const client = {
    'app/app.log': kafkaLog(
      `10:01:00.040 Session establishment complete on server zk1/10.0.0.1:2181, sessionid = ${FIRST_SESSION}, negotiated timeout = 6000`,
      `10:02:00 Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket, closing socket connection and attempting reconnect`,
      closed('10:02:01'),
      closed('10:02:02'),
    ),
  };

  for (const [id, line] of [
    [
      'connection-limit/session',
      'WARN NIOServerCnxnFactory: Too many connections from /10.0.5.6 - max is 60',
    ],
    [
      'newer-zxid/session',
      'INFO ZooKeeperServer: Refusing session request for client /10.0.5.6:40202 as it has seen zxid 0x500000007 our last zxid is 0x0 client must try another server',
    ],
  ] as const)
    it(`rates ${id} as possible if only the time matches`, () =>
      checkDiagnosisOfSession(
        id,
        { ...serversWithSessions({ 2: [`10:02:01.005 ${line}`, `10:02:02.005 ${line}`] }), ...client },
        {
          certainty: 'possible',
          outcome: 'refused',
          words: /may be that of another client/,
          evidence: /10\.0\.5\.6/,
          fix: /^Check that the refused address/,
        },
      ));

  it('is not reported as cut off if the servers had no quorum', () => {
    const startsElection = '10:02:00 INFO QuorumPeer: LOOKING';
    return checkNoDiagnosisOfSession('client-link/cut', {
      ...serversWithSessions({
        1: [startsElection, follows('10:02:20')],
        2: [startsElection, follows('10:02:20')],
        3: [startsElection, leads('10:02:20', 2)],
      }),
      'app/app.log': kafkaLog(
        `10:01:00.040 Session establishment complete on server zk1/10.0.0.1:2181, session id = ${FIRST_SESSION}, negotiated timeout = 6000`,
        `10:02:04 Client session timed out, have not heard from server in 4002ms for session id ${FIRST_SESSION}`,
        '10:02:05 Opening socket connection to server zk3/10.0.0.3:2181.',
        `10:02:07 Client session timed out, have not heard from server in 2001ms for session id ${FIRST_SESSION}`,
      ),
    });
  });
});
