import { describe, it } from 'node:test';
import { checkDiagnosis, checkNoDiagnosis, type Files, serverLog } from '../support/diagnosis.ts';
import {
  cannotOpenChannel,
  cannotReachPeers,
  configs,
  CONNECTION_REQUEST,
  dropsConnection,
  failsToStart,
  REFUSED,
  repeated,
  restarted,
  zooCfg,
} from './joiningLogs.ts';

describe('TLS and SASL between servers', () => {
  const handshake = (message: string): Files =>
    restarted(cannotReachPeers(`javax.net.ssl.SSLHandshakeException: ${message}`));
  const expired = handshake(
    'PKIX path validation failed\nCaused by: java.security.cert.CertificateExpiredException: NotAfter: Sun Mar 01 00:00:00 UTC 2026',
  );
  const untrusted = handshake(
    'PKIX path building failed: unable to find valid certification path to requested target',
  );
  const terminated = handshake('Remote host terminated the handshake');

  it("finds which server's certificate has expired", async () => {
    const expected = {
      certainty: 'proven',
      words: /certificate had expired/,
      evidence: /NotAfter|certificate_expired/,
    } as const;
    await checkDiagnosis('tls/quorum-certificate-expired', expired, { ...expected, servers: [2, 3] });
    await checkDiagnosis(
      'tls/quorum-certificate-expired',
      handshake('Received fatal alert: certificate_expired'),
      { ...expected, servers: [1] },
    );
    await checkNoDiagnosis('tls/quorum-certificate-expired', untrusted);
  });

  it('finds a certificate that is not trusted', async () => {
    await checkDiagnosis('tls/quorum-certificate-untrusted', untrusted, {
      certainty: 'proven',
      words: /not trusted/,
      evidence: /PKIX/,
      fix: /certificate of server 3 to ssl\.quorum\.trustStore\.location on server 1/,
    });
    await checkNoDiagnosis('tls/quorum-certificate-untrusted', expired);
  });

  it('quotes the alert, not the broken pipes around it', async () => {
    const lines = cannotReachPeers('java.net.SocketException: Broken pipe');
    lines.splice(
      2,
      0,
      `10:04:02 ${cannotOpenChannel(2, 'javax.net.ssl.SSLHandshakeException: Received fatal alert: bad_certificate')}`,
    );
    await checkDiagnosis('tls/quorum-certificate-rejected', restarted(lines), {
      certainty: 'proven',
      servers: [1],
      words: /“Received fatal alert: bad_certificate”/,
      evidence: /bad_certificate/,
    });
    const scanner =
      'INFO UnifiedServerSocket: Accepted TLS connection from /10.7.7.7:50000 - NONE - SSL_NULL_WITH_NULL_NULL';
    await checkNoDiagnosis('tls/quorum-certificate-rejected', restarted(repeated(scanner)));
  });

  it('finds a certificate rejected under TLS 1.3, where the peer logs the protocol NONE', async () => {
    const accepts = (protocol: string): Files => ({
      ...restarted(repeated(dropsConnection(2), dropsConnection(3)), {
        3: repeated(
          `INFO UnifiedServerSocket: Accepted TLS connection from /10.0.0.1:50000 - ${protocol} - TLS_AES_128_GCM_SHA256`,
        ),
      }),
      ...configs(),
    });
    await checkDiagnosis('tls/quorum-certificate-rejected', accepts('NONE'), {
      certainty: 'likely',
      servers: [1],
      words: /certificate rejected by its peers/,
      evidence: /NONE/,
    });
    await checkNoDiagnosis('tls/quorum-certificate-rejected', accepts('TLSv1.3'));
  });

  it('finds a host name that is missing from the certificate', async () => {
    const line =
      "ERROR ZKTrustManager: Failed to verify hostname: pod-7.test\njavax.net.ssl.SSLPeerUnverifiedException: Certificate for <pod-7.test> doesn't match any of the subject alternative names: [zk2.test]";
    await checkDiagnosis('tls/quorum-host-name', restarted(repeated(line)), {
      certainty: 'proven',
      words: /host name verification/,
      evidence: /pod-7/,
      fix: /“pod-7\.test”/,
    });
    await checkNoDiagnosis('tls/quorum-host-name', untrusted);
  });

  it('finds TLS on one side only', async () => {
    await checkDiagnosis(
      'tls/quorum-one-side',
      { ...terminated, ...configs(zooCfg([1, 2, 3], 'sslQuorum=true\n')) },
      {
        certainty: 'proven',
        servers: [1],
        words: /TLS is on at server 1 and off at servers 2 and 3/,
        evidence: /sslQuorum=true/,
      },
    );
    await checkNoDiagnosis('tls/quorum-one-side', terminated);
  });

  it('reports other failed handshakes', async () => {
    await checkDiagnosis('tls/quorum-handshake', terminated, {
      certainty: 'possible',
      words: /“Remote host terminated/,
      evidence: /terminated/,
    });
    await checkNoDiagnosis('tls/quorum-handshake', restarted(cannotReachPeers(REFUSED)));
  });

  it('finds a key store that cannot be loaded', async () => {
    const exception =
      'org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager\nCaused by: java.io.IOException: keystore password was incorrect';
    await checkDiagnosis('tls/keystore', restarted(cannotReachPeers(exception)), {
      certainty: 'proven',
      servers: [1],
      words: /“keystore password was incorrect”/,
      evidence: /password/,
      fix: /ssl\.quorum\.keyStore\.location/,
    });
    await checkNoDiagnosis('tls/keystore', untrusted);
  });

  it("takes the reason for a SASL failure from the peer's log", async () => {
    const rejects = (level: string): string[] =>
      repeated(
        CONNECTION_REQUEST,
        `${level} SaslQuorumAuthServer: Failed to authenticate using SASL\njavax.security.sasl.SaslException: DIGEST-MD5: Mismatched response.`,
      );
    await checkDiagnosis(
      'auth/quorum-sasl',
      { ...restarted([], { 3: rejects('ERROR') }), ...configs() },
      {
        certainty: 'proven',
        servers: [1],
        words: /server 3 says “DIGEST-MD5: Mismatched response”/,
        evidence: /Mismatched/,
        fix: /QuorumLearner/,
      },
    );
    await checkNoDiagnosis('auth/quorum-sasl', { ...restarted([], { 3: rejects('WARN') }), ...configs() });
  });

  it('does not report an outage of the server that rejected the login', async () => {
    const failure = 'javax.security.sasl.SaslException: DIGEST-MD5: Mismatched response.';
    const dials = `ERROR QuorumCnxManager: Exception while connecting, id: 3, addr: /10.0.0.3:3888, closing learner connection\njavax.security.sasl.SaslException: Authentication failed`;
    const errorsOnly = {
      'zk-1/zookeeper.log': serverLog(1, ...repeated(dials)),
      'zk-3/zookeeper.log': serverLog(
        3,
        ...repeated(`ERROR SaslQuorumAuthServer: Failed to authenticate using SASL\n${failure}`),
      ),
    };
    await checkDiagnosis('auth/quorum-sasl', errorsOnly, {
      certainty: 'proven',
      servers: [1],
      words: /^Server 1 failed a handshake/,
      evidence: /Authentication failed/,
    });
  });

  it('finds a failed login at start', async () => {
    const login =
      'java.io.IOException: Could not configure server: javax.security.auth.login.LoginException: Unable to obtain password from user';
    await checkDiagnosis('auth/login', failsToStart('Unexpected exception', login), {
      certainty: 'proven',
      words: /“Unable to obtain password from user”/,
      evidence: /LoginException/,
      fix: /keytab/,
    });
    await checkNoDiagnosis(
      'auth/login',
      failsToStart('Unexpected exception', 'java.io.IOException: Could not configure server'),
    );
  });
});
