// A reason that a client or a server logged for a failed login or handshake is the finding, from either side.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  type Files,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { checkDiagnosisOfSession, checkNoDiagnosisOfSession } from '../support/sessionDiagnosis.ts';

const refusesPasswords = (entity: string): string =>
  `${entity} will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.`;
const NO_TICKET = 'No TGT found: will try again at Mon Mar 02 10:03:00 UTC 2026';
const AUTH_FAILED = 'SASL authentication with Zookeeper Quorum member failed.';

const withClient = (lines: readonly string[], ofServer1: readonly string[] = []): Files => ({
  ...serversWithSessions({ 1: ofServer1 }),
  'app/server.log': kafkaLog(...lines),
});

/** The client logs how it will authenticate just before it opens the connection. */
const connectsWith = (line: string): string =>
  javaConnects('10:01:00').replace('\n', `\n10:01:00.000 ${line}\n`);

/** All sentences and steps of the answer. */
async function answerTo(files: Files): Promise<string> {
  const { incidents, problems } = await diagnose(files);
  return [...incidents, ...problems]
    .flatMap(({ words, cause }) => [words, ...(cause.steps ?? []).map((step) => step.words)])
    .join('\n');
}

describe('a client without a Kerberos ticket', () => {
  const failsAfter = (...before: readonly string[]): Files =>
    withClient([...before, connectsWith(refusesPasswords('Client')), `10:01:00.100 ${AUTH_FAILED}`]);

  it('is not blamed on FIPS mode', async () => {
    for (const line of [NO_TICKET, 'Client will use GSSAPI as SASL mechanism.']) {
      const files = failsAfter(`10:00:30.000 ${line}`);
      await checkDiagnosis('auth/session', files, {
        certainty: 'proven',
        words: /without a Kerberos ticket/,
        evidence: /No TGT found|DIGEST-MD5/,
        fix: /KDC is running.*restart the client/s,
      });
      assert.doesNotMatch(await answerTo(files), /FIPS|fips/);
    }
  });

  it("is not inferred from Kafka's own login, or from an earlier process", async () => {
    const restart = '10:00:50.000 Client environment:zookeeper.version=3.9.4-7246445e, built on 2025-08-19';
    for (const before of [
      [`10:00:30.000 [Principal=kafka/b1@LAB]: ${NO_TICKET}`],
      [`10:00:30.000 ${NO_TICKET}`, restart],
    ])
      assert.match(await answerTo(failsAfter(...before)), /FIPS mode forbids/);
  });

  it('is reported before it has to connect again', () =>
    checkDiagnosis('auth/session', withClient([javaConnects('10:01:00'), `10:02:00.000 ${NO_TICKET}`]), {
      certainty: 'proven',
      words: /had no Kerberos ticket/,
      evidence: /No TGT found/,
    }));

  it('does not explain a failure after it has a ticket again', async () => {
    const lines = [`10:00:10.000 ${NO_TICKET}`, '10:00:40.000 TGT valid starting at: Mon Mar 02'];
    const files = withClient([...lines, javaConnects('10:01:00'), `10:01:00.100 ${AUTH_FAILED}`]);
    await checkDiagnosisOfSession('auth/session', files, {
      certainty: 'proven',
      outcome: 'refused',
      words: /failed to authenticate\.$/,
      evidence: /SASL authentication/,
    });
  });
});

describe('a failed authentication without a reason', () => {
  it('has the line of the failure as its cause', async () => {
    const { problems } = await diagnose(
      withClient([javaConnects('10:01:00'), `10:01:00.100 ${AUTH_FAILED}`]),
    );
    assert.match(problems[0]?.lines.find(({ role }) => role === 'cause')?.text ?? '', /SASL authentication/);
  });
});

describe('a client whose login failed', () => {
  const refusedAfter = (exception: string): Files =>
    withClient(
      [
        connectsWith(
          `SASL configuration failed. Will continue connection to Zookeeper server without SASL authentication, if Zookeeper server allows it.\n${exception}`,
        ),
        '10:01:00.200 Write failed: KeeperErrorCode = Session closed because client failed to authenticate for /a',
      ],
      [
        '10:01:00.190 ERROR AuthenticationHelper: Client authentication scheme(s) [ip] does not match with any of the expected authentication scheme [sasl], closing session.',
      ],
    );

  it('has that reason in the findings of both sides', async () => {
    const { problems } = await diagnose(
      refusedAfter('javax.security.auth.login.LoginException: Receive timed out'),
    );
    assert.deepEqual(problems.map(({ cause }) => cause.id).sort(), ['auth/client', 'client-request/failed']);
    assert.match(
      problems.map(({ words }) => words).join('\n'),
      /^app could not log in for SASL \(KDC not reached\)\./m,
    );
    for (const { words, cause } of problems) {
      assert.match(words, /Receive timed out.*KDC could not be found or reached/);
      assert.doesNotMatch(JSON.stringify(cause.steps), /JAAS/);
    }
  });

  it('gets a check of the KDC, and no empty quotation, if the exception has no message', async () => {
    const answer = await answerTo(refusedAfter('javax.security.auth.login.LoginException'));
    assert.match(answer, /because its login failed\.[^]*Check that the KDC is running/);
    assert.doesNotMatch(answer, /The error was|One side failed/);
  });

  it('is given a JAAS file only if it has none', async () => {
    const answer = await answerTo(
      refusedAfter(
        "javax.security.auth.login.LoginException: No JAAS configuration section named 'Client' was found",
      ),
    );
    assert.match(answer, /If it has no JAAS file/);
    assert.doesNotMatch(answer, /KDC/);
  });
});

describe('a server that refuses passwords', () => {
  const rejects = (...before: readonly string[]): Files =>
    withClient(
      [
        javaConnects('10:01:00'),
        `10:01:00.100 ${AUTH_FAILED}`,
        '10:01:01.000 KeeperErrorCode = AuthFailed for /a',
      ],
      [
        ...before,
        `10:01:00.010 WARN SecurityUtils: ${refusesPasswords('SaslServer')}`,
        `10:01:00.090 WARN ZooKeeperServer: Client /10.0.5.5:40100 failed to SASL authenticate
javax.security.sasl.SaslException: SaslServer is null, cannot evaluate client SASL response.`,
      ],
    );

  it('gets the option itself, also from the line of the client', async () => {
    await checkDiagnosis('auth/fips-mode', rejects(), {
      certainty: 'proven',
      words: /^Server 1 could not authenticate clients, because FIPS mode/,
      evidence: /SaslServer will not use/,
      fix: /fips-mode=false to the JVM options of (?:all servers|servers 1, 2 and 3)/,
    });
    assert.doesNotMatch(await answerTo(rejects()), /credentials|Restart the client/);
  });

  it('keeps FIPS mode if it has only lost its Kerberos ticket', async () => {
    const answer = await answerTo(rejects(`10:01:00.005 WARN Login: ${NO_TICKET}`));
    assert.match(answer, /Server 1 had no Kerberos ticket/);
    assert.doesNotMatch(answer, /fips/i);
  });

  it('cannot join without its ticket', async () => {
    const files = {
      'zk-1/zookeeper.log': serverLog(
        1,
        starts('10:00:00'),
        `10:00:01 WARN Login: ${NO_TICKET}`,
        `10:00:02 WARN SecurityUtils: ${refusesPasswords('QuorumLearner')}`,
        runs('10:02:00'),
      ),
    };
    await checkNoDiagnosis('auth/fips-mode', files);
    await checkDiagnosis('auth/login', files, {
      certainty: 'proven',
      words: /could not get a new Kerberos ticket/,
      evidence: /No TGT found/,
    });
  });
});

describe("a client's expired certificate", () => {
  const TIMES = ['10:02:00', '10:02:02', '10:02:04', '10:02:06'];
  const attempt = (time: string, error = ''): string =>
    `${time}.000 Opening socket connection to server zk1/10.0.0.1:2281.
${error && `${time}.100 Unexpected throwable\n${error}\n`}${time}.110 Session ${FIRST_SESSION} for server zk1/10.0.0.1:2281, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
EndOfStreamException: channel for sessionid ${FIRST_SESSION} is lost`;
  const refusal = (time: string): string =>
    `${time}.090 WARN NettyServerCnxnFactory$CnxnChannelHandler: Exception caught
io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: PKIX path validation failed: validity check failed
Caused by: java.security.cert.CertificateExpiredException: NotAfter: Mon Mar 02 10:01:30 UTC 2026`;
  const ALERT = 'javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown';
  const logs = (refusedAt: readonly string[], error?: string): Files =>
    withClient(
      [javaConnects('10:01:00'), ...TIMES.map((time) => attempt(time, error))],
      refusedAt.map(refusal),
    );

  it('restarts no server', async () => {
    const answer = await answerTo(logs(TIMES, ALERT));
    assert.match(answer, /refused a client's certificate that had expired/);
    assert.doesNotMatch(answer, /Restart (?:the )?server|no quorum/);
  });

  it('explains the lost session, also if only the server logged it', async () => {
    for (const [error, certainty] of [
      [ALERT, 'proven'],
      ['', 'likely'],
    ] as const)
      await checkDiagnosisOfSession('tls/client-attempt', logs(TIMES, error), {
        certainty,
        outcome: 'refused',
        words: /refused its certificate, which had expired/,
        evidence: /NotAfter/,
      });
  });

  it('is not blamed on a client that fails at other moments', () =>
    checkNoDiagnosisOfSession('tls/client-attempt', logs(['10:02:02', '10:02:03', '10:02:05'])));
});
