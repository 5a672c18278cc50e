import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { checkDiagnosisOfSession, checkNoDiagnosisOfSession } from '../support/sessionDiagnosis.ts';

/** Server 1 logs some lines at about 10:01:00, and starts again at 10:01:20. */
const restarted = (...last: readonly string[]): Files =>
  ensemble({ 1: [...last, starts('10:01:20'), follows('10:01:22')] });

/** Server 1 loses its leader with an exception at 10:01:00, and rejoins. */
const droppedOut = (exception: string, ...before: readonly string[]): Files =>
  ensemble({
    1: [
      ...before,
      `10:01:00 WARN Follower: Exception when following the leader\n${exception}`,
      '10:01:00.100 INFO QuorumPeer: LOOKING',
      follows('10:01:02'),
    ],
  });

const singleLog = (...lines: readonly string[]): Files => ({ 'zk-1/zookeeper.log': serverLog(1, ...lines) });

describe('a process that exits by itself', () => {
  const MISMATCH =
    '10:01:00 ERROR FollowerZooKeeperServer: Committing zxid 0x100000009 but next pending txn 0x100000008';
  const THROTTLED = '10:01:00 ERROR Learner: Throttled request sent to leader: sessionid:0x1. Exiting';
  const exit = (code: number): string =>
    `10:01:00.020 ${code ? 'ERROR' : 'INFO'} ServiceUtils: Exiting JVM with code ${code}`;

  it('is reported as a crash, with the error that preceded the exit', () =>
    checkDiagnosis('ended/crashed', restarted(THROTTLED, exit(1)), {
      certainty: 'proven',
      servers: [1],
      words: /crashed: “Throttled request sent.*exited with code 1\./,
      evidence: /Throttled[^]*Exiting JVM/,
    }));

  it('is reported as a crash even if the log ends there', () =>
    checkDiagnosis('ended/crashed', singleLog(starts('10:00:00'), follows('10:00:02'), THROTTLED, exit(1)), {
      certainty: 'proven',
      words: /Throttled request/,
      evidence: /Exiting JVM/,
    }));

  it('is reported as a crash after a commit mismatch, in a version that logs no exit', () =>
    checkDiagnosis('ended/crashed', singleLog(starts('10:00:00'), follows('10:00:02'), MISMATCH), {
      certainty: 'proven',
      words: /crashed: “Committing zxid/,
      evidence: /next pending txn/,
    }));

  it('is reported as a crash if only these lines are pasted', async () => {
    const expected = {
      certainty: 'proven',
      words: /Server 1 crashed: “/,
      evidence: /Throttled|Committing/,
    } as const;
    await checkDiagnosis('ended/crashed', singleLog(THROTTLED, exit(1)), expected);
    await checkDiagnosis('ended/crashed', singleLog(MISMATCH), expected);
  });

  it('is not explained by the error of another thread', async () => {
    const files = restarted('10:01:00 ERROR Plugin: Unrelated trouble', exit(1));
    const log = files['zk-1/zookeeper.log']?.replace('[main:Plugin', '[worker:Plugin') ?? '';
    const { incidents } = await diagnose({ ...files, 'zk-1/zookeeper.log': log });
    assert.match(incidents[0]?.words ?? '', /crashed: “Exiting JVM with code 1”/);
  });

  it('is not reported as a crash if the exit code is 0', () =>
    checkNoDiagnosis('ended/crashed', restarted(exit(0))));

  it('is reported as out of memory if the JVM crash report says so', async () => {
    const report = `#
# A fatal error has been detected by the Java Runtime Environment:
#
#  Internal Error (debug.cpp:339), pid=41, tid=57
#  fatal error: OutOfMemory encountered: Metaspace
---------------  S U M M A R Y ------------
Command Line: org.apache.zookeeper.server.quorum.QuorumPeerMain /conf/zoo.cfg
Time: Mon Mar  2 10:01:03 2026 UTC elapsed time: 63.0 seconds
`;
    const files = { ...restarted(runs('10:01:00')), 'zk-1/hs_err_pid41.log': report };
    await checkDiagnosis('memory/out-of-memory', files, {
      certainty: 'proven',
      words: /ran out of memory/,
      evidence: /OutOfMemory encountered/,
      fix: /MaxMetaspaceSize/,
    });
    await checkNoDiagnosis('ended/jvm-crash', files);
  });
});

describe('data and startup errors', () => {
  it('reports diverged data after a digest mismatch', () =>
    checkDiagnosis(
      'data-damaged/diverged',
      ensemble({
        2: ['10:01:00 WARN RateLogger: Message:Digests are not matching. Value is Zxid. Value:4294967310'],
      }),
      { certainty: 'proven', servers: [2], words: /server 2 has diverged/, evidence: /not matching/ },
    ));

  it('does not report diverged data for a line that only prints a digest', () =>
    checkNoDiagnosis(
      'data-damaged/diverged',
      ensemble({
        2: ['10:01:00 INFO ZKDatabase: Snapshot loaded in 9 ms, highest zxid is 0x5, digest is 1371985504'],
      }),
    ));

  const failsWith = (exception: string): Files =>
    singleLog(
      '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
      `10:00:01 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally\n${exception}`,
    );

  it('finds a missing ACL at startup', () =>
    checkDiagnosis(
      'data-damaged/missing-acl',
      failsWith('java.lang.RuntimeException: Failed to fetch acls for 12'),
      { certainty: 'proven', words: /ACL that its database lacks/, evidence: /fetch acls/ },
    ));

  it('finds a missing ACL while the server runs', () =>
    checkDiagnosis(
      'data-damaged/missing-acl',
      ensemble({ 1: ['10:01:00 ERROR ReferenceCountedACLCache: ERROR: ACL not available for long 12'] }),
      { certainty: 'proven', servers: [1], words: /Requests for that znode fail/, evidence: /long 12/ },
    ));

  it('does not report a missing ACL for another error', () =>
    checkNoDiagnosis('data-damaged/missing-acl', failsWith('java.lang.RuntimeException: Failed to fetch')));

  it('finds inconsistent epoch files in the wording of 3.4.6', () =>
    checkDiagnosis(
      'epoch/files-disagree',
      failsWith('java.io.IOException: The current epoch, 9 is less than the accepted epoch, 8'),
      { certainty: 'proven', words: /acceptedEpoch file is behind/, evidence: /is less than/ },
    ));

  const NIO = "java.lang.UnsupportedOperationException: SSL isn't supported in NIOServerCnxn";

  it('finds a secureClientPort without Netty', async () => {
    await checkDiagnosis('tls/needs-netty', failsWith(NIO), {
      certainty: 'proven',
      words: /secureClientPort needs Netty/,
      evidence: /NIOServerCnxn/,
      fix: /NettyServerCnxnFactory/,
    });
    await checkNoDiagnosis('tls/needs-netty', failsWith('java.lang.UnsupportedOperationException'));
  });
});

describe('an unreasonable packet length between servers', () => {
  const refused = (bytes: number): Files => droppedOut(`java.io.IOException: Unreasonable length = ${bytes}`);

  for (const [bytes, certainty] of [
    [1_347_375_956, 'likely'],
    [-83_886_080, 'proven'],
  ] as const)
    it(`of ${bytes} is a corrupt stream`, async () => {
      await checkDiagnosis('network/corrupt-stream', refused(bytes), {
        certainty,
        words: /was corrupt/,
        evidence: /Unreasonable length/,
        fix: /Leave jute\.maxbuffer/,
      });
      await checkNoDiagnosis('packet-too-large/quorum', refused(bytes));
    });

  it('of 3 MB is not a corrupt stream', () => checkNoDiagnosis('network/corrupt-stream', refused(3_000_000)));
});

describe('a message in the wording of an older ZooKeeper version', () => {
  const closes = (second: number, session: string, bytes: number): string =>
    `10:01:${second} WARN NIOServerCnxn: Exception causing close of session ${session}: Len error ${bytes}`;

  it('shows an oversized request', () =>
    checkDiagnosis('packet-too-large/request', ensemble({ 1: [closes(10, FIRST_SESSION, 1_500_000)] }), {
      certainty: 'proven',
      words: /1500000 bytes/,
      evidence: /Len error/,
    }));

  it('shows TLS on the plain port', () =>
    checkDiagnosis(
      'tls/client-wrong-port',
      ensemble({ 1: Array.from({ length: 12 }, (_, index) => closes(10 + index, '0x0', 0x16030101)) }),
      { certainty: 'proven', words: /TLS on the plain text port/, evidence: /Len error/ },
    ));

  it('shows a client without SASL', () =>
    checkDiagnosis(
      'auth/client',
      ensemble({
        1: [
          '10:01:00 WARN ZooKeeperServer: Closing client connection due to server requires client SASL authenticaiton,but client SASL authentication has failed, or client is not configured with SASL authentication.',
        ],
      }),
      { certainty: 'proven', words: /could not authenticate/, evidence: /authenticaiton/, fix: /require/ },
    ));

  it('shows the open-file limit as only a possible cause of a dropout if it hit client connections', () =>
    checkDiagnosis(
      'file-limit/open-files',
      droppedOut(
        'java.io.EOFException',
        '10:00:58 WARN NIOServerCnxnFactory: Ignoring exception\njava.io.IOException: Too many open files',
      ),
      { certainty: 'possible', words: /limit of open files/, evidence: /Too many open files/ },
    ));
});

describe('a failed TLS handshake with a client', () => {
  const adviceFor = async (reason: string): Promise<string> => {
    const failure = (second: number): string =>
      `10:01:${second} WARN NettyServerCnxnFactory: Exception caught\nio.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: ${reason}`;
    const { problems } = await diagnose(ensemble({ 1: [10, 11, 12].map(failure) }));
    return problems[0]?.cause.fix ?? '';
  };

  for (const reason of ['No available authentication scheme', 'no cipher suites in common'])
    it(`with "${reason}" points to the server's key`, async () =>
      assert.match(await adviceFor(reason), /PrivateKeyEntry/));

  it('with an unknown reason advises checking both sides', async () =>
    assert.match(await adviceFor('Received fatal alert: internal_error'), /both sides/));
});

describe('FIPS mode', () => {
  const warning = (entity: string): string =>
    `${entity} will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.`;
  const client = (...before: readonly string[]): Files => ({
    ...serversWithSessions(),
    'app/server.log': kafkaLog(
      ...before,
      javaConnects('10:01:00'),
      '10:01:00.100 SASL authentication with Zookeeper Quorum member failed.',
    ),
  });
  const fipsClient = client(`10:00:59.900 ${warning('Client')}`);
  const expected = { certainty: 'proven', words: /FIPS mode forbids/, evidence: /DIGEST-MD5/ } as const;
  const waiting = (entity: string): Files =>
    singleLog(starts('10:00:00'), `10:00:01 WARN SecurityUtils: ${warning(entity)}`, runs('10:02:00'));

  it("explains why a client's session was refused", () =>
    checkDiagnosisOfSession('auth/fips-mode', fipsClient, { ...expected, outcome: 'refused' }));

  it('is reported as a problem of the refused client', () =>
    checkDiagnosis('auth/fips-mode', fipsClient, { ...expected, fix: /fips-mode=false/ }));

  it('is not blamed for a SASL failure without the FIPS warning', () =>
    checkNoDiagnosisOfSession('auth/fips-mode', client()));

  it('is switched off only after a check of the certificates, unless the quorum is known to have no TLS', async () => {
    const adviceWith = async (...setting: string[]): Promise<string> => {
      const lines = setting.map((mode) => `10:00:00.500 INFO QuorumPeer: Using ${mode} quorum communication`);
      const refusal = `10:00:01 WARN SecurityUtils: ${warning('QuorumLearner')}`;
      const { incidents } = await diagnose(
        singleLog(starts('10:00:00'), ...lines, refusal, runs('10:02:00')),
      );
      return incidents[0]?.cause.fix ?? '';
    };
    assert.match(
      await adviceWith('TLS encrypted'),
      /^Go on only if each server's quorum certificate .*fips-mode=false/,
    );
    assert.match(await adviceWith(), /^Skip this step unless .* quorum certificate .*fips-mode=false/);
    assert.match(await adviceWith('insecure (non-TLS)'), /^(?!.*certificate).*fips-mode=false/);
  });

  it('prevents a server from joining', () =>
    checkDiagnosis('auth/fips-mode', waiting('QuorumLearner'), { ...expected, servers: [1] }));

  it('does not affect a server if only a client in its process is refused', () =>
    checkNoDiagnosis('auth/fips-mode', waiting('Client')));
});
