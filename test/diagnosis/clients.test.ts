import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  type AnyFiles,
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
import { transactionLog } from '../support/transactionLog.ts';

/** The same message every five seconds from 10:01:00. */
const repeated = (count: number, line: string): string[] =>
  Array.from({ length: count }, (_, index) => `10:01:${String(5 * index).padStart(2, '0')} ${line}`);

const PER_HOST =
  'WARN RateLogger: Error accepting new connection: Too many connections from /10.4.1.7 - max is 60';
const PER_SERVER = 'ERROR ServerCnxnFactory: Too many connections 500 - max is 500';

describe('connection limits', () => {
  it('are one problem for all refusals of a host', async () => {
    const files = ensemble({ 1: repeated(6, PER_HOST), 2: repeated(2, PER_HOST) });
    await checkDiagnosis('connection-limit/per-host', files, {
      certainty: 'proven',
      servers: [1, 2],
      words:
        /^Servers 1 and 2 refused connections from 10\.4\.1\.7, which had reached maxClientCnxns \(60\)\.$/,
      evidence: /Too many connections from/,
      fix: /application on 10\.4\.1\.7/,
    });
    const { problems, incidents } = await diagnose(files);
    assert.deepEqual(
      problems.map(({ title, count }) => [title, count]),
      [['Too many connections · 10.4.1.7', 8]],
    );
    assert.deepEqual(incidents, []);
    await checkNoDiagnosis('connection-limit/per-server', files);
  });

  it('of a server are not blamed on a host', async () => {
    const files = ensemble({ 1: repeated(2, PER_SERVER) });
    await checkDiagnosis('connection-limit/per-server', files, {
      certainty: 'proven',
      servers: [1],
      words: /limit of 500 connections/,
      evidence: /max is 500/,
    });
    await checkNoDiagnosis('connection-limit/per-host', files);
  });

  it('are found in the middle of a log that is too long to be parsed in full', async () => {
    const routine = (time: string): string[] => Array.from({ length: 25_000 }, () => runs(time));
    const { problems } = await diagnose(
      ensemble({ 1: [...routine('10:00:30'), ...repeated(3, PER_HOST), ...routine('10:03:00')] }),
    );
    assert.deepEqual(
      problems.map(({ count, atLeast }) => [count, atLeast]),
      [[3, undefined]],
    );
  });
});

describe('the limit of open files', () => {
  it('is a problem while the server keeps its role', () =>
    checkDiagnosis(
      'file-limit/open-files',
      ensemble({ 2: repeated(3, 'WARN RateLogger: Error accepting new connection: Too many open files') }),
      {
        certainty: 'proven',
        servers: [2],
        words: /could not accept new connections/,
        evidence: /Too many open files/,
        fix: /LimitNOFILE/,
      },
    ));

  it('is the cause of a crash, and not a separate problem', async () => {
    const files = ensemble({
      1: [
        '10:02:00 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1',
        'java.io.FileNotFoundException: /data/version-2/log.100000001 (Too many open files)',
        '10:02:00.100 ERROR ServiceUtils: Exiting JVM with code 1',
        starts('10:04:58'),
      ],
    });
    await checkDiagnosis('file-limit/open-files', files, {
      certainty: 'proven',
      servers: [1],
      words: /limit of open files/,
      evidence: /FileNotFound/,
    });
    assert.deepEqual((await diagnose(files)).problems, []);
  });

  it('is not found in the name of a znode', () =>
    checkNoDiagnosis(
      'file-limit/open-files',
      ensemble({
        1: ['10:01:00 INFO PrepRequestProcessor: Got user-level KeeperException for /Too many open files'],
      }),
    ));
});

describe('a client that has seen a newer zxid', () => {
  const refusal = (last: string): string =>
    `INFO ZooKeeperServer: Refusing session request for client /10.4.1.7:50000 as it has seen zxid 0x500000010 our last zxid is ${last} client must try another server`;

  it('is stuck if it is refused again and again', () =>
    checkDiagnosis('newer-zxid/client-ahead', ensemble({ 1: repeated(5, refusal('0x100000002')) }), {
      certainty: 'proven',
      words: /refused 10\.4\.1\.7, because the client has seen a newer zxid \(0x500000010\)/,
      evidence: /Refusing session/,
      fix: /first copy version-2.* restart the client/,
    }));

  it('is not a problem if a lagging follower refuses it once', () =>
    checkNoDiagnosis('newer-zxid/client-ahead', ensemble({ 1: repeated(1, refusal('0x50000000e')) })));
});

describe('oversized packets', () => {
  const lenError = (session: string, length: number): string =>
    `WARN NIOServerCnxn: Exception causing close of session ${session} due to java.io.IOException: Len error ${length}`;

  it('from a client session are reported as a problem', () =>
    checkDiagnosis(
      'packet-too-large/request',
      ensemble({ 1: repeated(2, lenError('0x1000a0000010001', 2_000_100)) }),
      {
        certainty: 'proven',
        words: /a request of 2000100 bytes exceeded jute\.maxbuffer/,
        evidence: /Len error/,
        fix: /needs a restart.* Restart the clients on which you changed it/,
      },
    ));

  it('are attributed to a client if the exception has its address', () =>
    checkDiagnosis(
      'packet-too-large/request',
      ensemble({
        1: [
          '10:01:00 WARN NIOServerCnxn: Close of session 0x1000a0000010001',
          'java.io.IOException: Len error. A message from /10.4.1.7:50000 with advertised length of 3000000 is either a malformed message or too large to process (length is greater than jute.maxbuffer=1048575)',
        ],
      }),
      {
        certainty: 'proven',
        words: /disconnected 10\.4\.1\.7, because a request of 3000000 bytes/,
        evidence: /advertised length/,
      },
    ));

  it('are not reported for an HTTP probe or a port scan', async () => {
    const files = ensemble({
      1: [...repeated(11, lenError('0x0', 1_195_725_856)), `10:02:00 ${lenError('0x0', 5_000_000)}`],
    });
    await checkNoDiagnosis('packet-too-large/request', files);
    await checkNoDiagnosis('tls/client-wrong-port', files);
  });

  it('that begin a TLS handshake show a client on the wrong port', () =>
    checkDiagnosis('tls/client-wrong-port', ensemble({ 1: repeated(11, lenError('0x0', 0x16030101)) }), {
      certainty: 'proven',
      words: /used TLS on the plain text port/,
      evidence: /Len error/,
    }));

  const failedStart = (length: number): Record<string, string> => ({
    'zookeeper.log': serverLog(
      1,
      '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
      '10:00:00.200 INFO QuorumPeerMain: Starting quorum peer',
      '10:00:01 ERROR QuorumPeer: Unable to load database on disk',
      `java.io.IOException: Unreasonable length = ${length}`,
      '10:00:01.100 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally',
    ),
  });

  it('on disk keep a server from starting', () =>
    checkDiagnosis('packet-too-large/stored', failedStart(4_200_000), {
      certainty: 'likely',
      words: /could not load its data, probably because a record of 4200000 bytes/,
      evidence: /Unreasonable length/,
      fix: /-Djute\.maxbuffer=6291456 .* all servers\. Do not delete the data\./,
    }));

  it('on disk are damage if the length is absurd', async () => {
    const files = failedStart(1_802_725_700);
    await checkNoDiagnosis('packet-too-large/stored', files);
    await checkDiagnosis('data-damaged/transaction-log', files, {
      certainty: 'likely',
      words: /probably because a transaction log is damaged/,
      evidence: /Unreasonable length = 1802725700/,
    });
  });

  const lostLeader = (exception: string): Files =>
    ensemble({
      1: [
        '10:01:00 WARN Follower: Exception when following the leader',
        exception,
        '10:01:00.100 INFO QuorumPeer: LOOKING',
        '10:01:01 INFO QuorumPeer: FOLLOWING',
        '10:01:01.300 INFO Learner: Learner received UPTODATE message',
      ],
    });

  it('from the leader make a follower drop out', () =>
    checkDiagnosis(
      'packet-too-large/quorum',
      lostLeader('java.io.IOException: Unreasonable length = 3000000'),
      {
        certainty: 'proven',
        servers: [1],
        words: /3000 KB exceeded jute\.maxbuffer/,
        evidence: /Unreasonable length/,
      },
    ));

  it('are not inferred from a connection that only closed', async () => {
    await checkNoDiagnosis('packet-too-large/quorum', lostLeader('java.io.EOFException'));
  });
});

describe('the diagnosis of TLS on client connections', () => {
  const caught = (...exception: string[]): string =>
    ['WARN NettyServerCnxnFactory: Exception caught', ...exception].join('\n');
  const plainTextError = (bytes: string): string =>
    caught(
      `io.netty.handler.codec.DecoderException: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: ${bytes}`,
    );

  it('quotes the innermost cause of failed handshakes', () =>
    checkDiagnosis(
      'tls/client-handshake',
      ensemble({
        1: repeated(
          3,
          caught(
            'io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: PKIX path validation failed',
            'Caused by: javax.net.ssl.SSLHandshakeException: PKIX path validation failed',
            'Caused by: java.security.cert.CertificateExpiredException: NotAfter: Sun Mar 01 00:00:00 UTC 2026',
          ),
        ),
      }),
      {
        certainty: 'proven',
        words: /“NotAfter: Sun Mar 01/,
        evidence: /Caused by: .*CertificateExpiredException/,
        fix: /Renew the one that is not valid now\..*The servers need no change/s,
      },
    ));

  it('ignores probes that only connect', () =>
    checkNoDiagnosis(
      'tls/client-handshake',
      ensemble({ 1: repeated(8, 'ERROR NettyServerCnxnFactory: Unsuccessful handshake with session 0x0') }),
    ));

  it('finds a client without TLS on the secure port, but not a health check', async () => {
    await checkDiagnosis(
      'tls/client-wrong-port',
      ensemble({ 1: repeated(1, plainTextError('0000002d000000000000')) }),
      {
        certainty: 'proven',
        words: /plain text on the TLS port/,
        evidence: /not an SSL/,
      },
    );
    await checkNoDiagnosis(
      'tls/client-wrong-port',
      ensemble({ 1: repeated(5, plainTextError('72756f6b0a')) }),
    );
  });
});

describe('client authentication', () => {
  it('that fails is a problem', () =>
    checkDiagnosis(
      'auth/client',
      ensemble({
        3: repeated(
          2,
          'WARN ZooKeeperServer: Client /10.4.1.7:50000 failed to SASL authenticate: javax.security.sasl.SaslException: DIGEST-MD5: digest response format violation. Mismatched response.',
        ),
      }),
      {
        certainty: 'proven',
        servers: [3],
        words: /could not authenticate 10\.4\.1\.7/,
        evidence: /Mismatched/,
        fix: /password/,
      },
    ));

  it('that succeeds is not a problem', () =>
    checkNoDiagnosis(
      'auth/client',
      ensemble({ 3: repeated(2, 'INFO ZooKeeperServer: auth success /10.4.1.7:50000') }),
    ));
});

describe('expired sessions', () => {
  const expiryLines = (count: number): string[] =>
    Array.from(
      { length: count },
      (_, index) =>
        `10:01:00 INFO ZooKeeperServer: Expiring session 0x1000a00000100${10 + index}, timeout of 6000ms exceeded`,
    );

  it('are blamed on neither side if there are many', () =>
    checkDiagnosis('client-silent/many-sessions', ensemble({ 3: expiryLines(12) }), {
      certainty: 'possible',
      servers: [],
      words: /recorded no ping.*Possible causes: a client .* or a server or host/,
      evidence: /Expiring session/,
    }));

  it('are not reported if there are few', () =>
    checkNoDiagnosis('client-silent/many-sessions', ensemble({ 3: expiryLines(3) })));

  /** One session expires each second from 10:01:00 on, and `burst` more at 10:08:00. */
  const steadyExpiries = (minutes: number, burst = 0): Files => {
    const lines = Array.from({ length: minutes * 60 }, (_, second) => {
      const time = new Date((10 * 3_600 + 60 + second) * 1_000).toISOString().slice(11, 19);
      return expiryLines(time === '10:08:00' ? 1 + burst : 1).map((line) => line.replace('10:01:00', time));
    });
    return { 'zookeeper.log': serverLog(3, starts('10:00:00'), leads('10:00:02'), ...lines.flat()) };
  };

  it('are one problem if they happen all the time', async () => {
    await checkDiagnosis('session-churn/steady-expiries', steadyExpiries(15), {
      certainty: 'proven',
      words: /typically 60 per minute/,
      evidence: /Expiring session/,
    });
    await checkNoDiagnosis('client-silent/many-sessions', steadyExpiries(15));
  });

  it('are not reported as steady expiries if they stop after a few minutes', () =>
    checkNoDiagnosis('session-churn/steady-expiries', steadyExpiries(3)));

  it('are an incident when they rise far above their usual rate', async () => {
    const { incidents, problems } = await diagnose(steadyExpiries(15, 60));
    assert.deepEqual(
      incidents.map(({ from, sessionsExpired }) => [new Date(from).toISOString(), sessionsExpired]),
      [['2026-03-02T10:07:58.000Z', 65]],
    );
    assert.equal(problems.length, 1);
  });
});

describe('a burst of writes before a dropout', () => {
  const writes = (count: number, time: string): string[] =>
    Array.from({ length: count }, (_, index) => {
      const at = new Date(Date.parse(`2026-03-02T${time}Z`) - 5 * (count - index));
      return `${at.toISOString()} 0x1000a0000010001 0x1 0x${(0x100000001 + index).toString(16)} setData /app`;
    });
  const withEarlierWrites = (count: number): AnyFiles => ({
    ...ensemble({
      1: [
        '10:01:00 WARN Follower: Exception when following the leader',
        '10:01:00.100 INFO QuorumPeer: LOOKING',
        follows('10:01:01'),
      ],
    }),
    'zk-3/version-2/log.100000001': transactionLog(
      [...writes(count, '10:00:25'), ...writes(150, '10:01:00')].join('\n'),
      1000,
    ),
  });

  it('is a possible cause', () =>
    checkDiagnosis('overload/write-burst', withEarlierWrites(20), {
      certainty: 'possible',
      words: /just after a burst of writes/,
      evidence: /setData/,
    }));

  it('is not a cause if that load is usual', () =>
    checkNoDiagnosis('overload/write-burst', withEarlierWrites(400)));
});

describe('the output of four-letter words', () => {
  const srvr = (latency: number, outstanding: number): string =>
    `Zookeeper version: 3.9.2\nLatency min/avg/max: 0/${latency}/3000\nOutstanding: ${outstanding}\nMode: follower\n`;
  const mntr = (open: number): string =>
    `zk_version\t3.9.2\nzk_open_file_descriptor_count\t${open}\nzk_max_file_descriptor_count\t1024\n`;

  it('shows overload, and whose requests are queued', () =>
    checkDiagnosis(
      'overload/outstanding-requests',
      {
        ...ensemble(),
        'zk-2/srvr.txt': srvr(400, 120),
        'zk-2/cons.txt':
          ' /10.4.1.7:5000[1](queued=90,recved=9,sent=1)\n /10.4.1.8:5000[1](queued=10,recved=9,sent=1)\n',
      },
      {
        certainty: 'likely',
        servers: [2],
        words: /120 requests were outstanding.* 90% of the queued requests came from 10\.4\.1\.7/,
        evidence: /Outstanding: 120/,
      },
    ));

  it('shows no overload if a fast server has a brief queue', () =>
    checkNoDiagnosis('overload/outstanding-requests', { ...ensemble(), 'zk-2/srvr.txt': srvr(2, 120) }));

  it('shows that few file descriptors are left', async () => {
    await checkDiagnosis(
      'file-limit/nearly-reached',
      { ...ensemble(), 'zk-1/mntr.txt': mntr(1000) },
      {
        certainty: 'proven',
        servers: [1],
        words: /used 1000 of 1024 file descriptors/,
        evidence: /zk_open_file_descriptor_count/,
      },
    );
    await checkNoDiagnosis('file-limit/nearly-reached', { ...ensemble(), 'zk-1/mntr.txt': mntr(500) });
  });
});

describe('a thread dump', () => {
  const dump = (time: string, innermost: string, ending = ''): string => `2026-03-02 ${time}
Full thread dump OpenJDK 64-Bit Server VM (17.0.15+6 mixed mode):

"SyncThread:1" #30 prio=5 os_prio=0 tid=0x1 nid=0x2 runnable
   java.lang.Thread.State: RUNNABLE
\tat ${innermost}(Native Method)
\tat org.apache.zookeeper.server.SyncRequestProcessor.run(SyncRequestProcessor.java:169)
${ending}`;
  const FSYNC = 'sun.nio.ch.FileDispatcherImpl.force0';
  const IDLE = 'jdk.internal.misc.Unsafe.park';
  const droppedOut = ensemble({
    1: [
      '10:01:00 WARN Follower: Exception when following the leader',
      '10:01:00.100 INFO QuorumPeer: LOOKING',
      follows('10:01:08'),
    ],
  });

  it('from the outage shows a disk that hangs', () =>
    checkDiagnosis(
      'disk/hung',
      { ...droppedOut, 'zk-1/jstack.txt': dump('10:01:05', FSYNC) },
      {
        certainty: 'likely',
        servers: [1],
        words: /was probably blocked by a disk/,
        evidence: /force0/,
      },
    ));

  it('of a newer JDK gives the same diagnosis', () =>
    checkDiagnosis(
      'disk/hung',
      { ...droppedOut, 'zk-1/jstack.txt': dump('10:01:05', 'sun.nio.ch.UnixFileDispatcherImpl.force0') },
      { certainty: 'likely', words: /blocked by a disk/, evidence: /force0/ },
    ));

  it('from another time is ignored', () =>
    checkNoDiagnosis('disk/hung', { ...droppedOut, 'zk-1/jstack.txt': dump('10:03:00', FSYNC) }));

  it('shows what the key threads were doing if the cause is unknown', async () => {
    const { incidents } = await diagnose({ ...droppedOut, 'zk-1/jstack.txt': dump('10:01:05', IDLE) });
    assert.match(
      incidents[0]?.lines.map(({ title, text }) => `${title}: ${text}`).join('\n') ?? '',
      /SyncThread thread was doing: at .*SyncRequestProcessor\.run/,
    );
  });

  it('shows a deadlock of the server, but not of a client', async () => {
    const deadlocked = dump(
      '10:03:00',
      IDLE,
      '\nFound one Java-level deadlock:\n"SyncThread:1":\n  waiting to lock\n"CommitProcessor:1":\n  waiting to lock\n',
    );
    await checkDiagnosis(
      'frozen/deadlock',
      { ...ensemble(), 'zk-1/jstack.txt': deadlocked },
      {
        certainty: 'proven',
        servers: [1],
        words: /“SyncThread, CommitProcessor”/,
        evidence: /Java-level deadlock/,
      },
    );
    await checkNoDiagnosis('frozen/deadlock', {
      ...ensemble(),
      'zk-1/jstack.txt': deadlocked.replace('zookeeper.server', 'kafka'),
    });
  });
});
