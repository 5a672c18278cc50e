import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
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

const TIMES = ['10:04:01', '10:04:10', '10:04:25', '10:04:50'];

/** Lines that repeat with each round of an election. */
const repeated = (...lines: readonly string[]): string[] =>
  TIMES.flatMap((time) => lines.map((line) => `${time} ${line}`));

/** Server 1 restarts at 10:04:00 and never joins again. */
const restarted = (ownLines: readonly string[], others: { 2?: string[]; 3?: string[] } = {}): Files =>
  ensemble({ 1: [runs('10:03:58'), starts('10:04:00'), ...ownLines], ...others });

const cannotOpenChannel = (
  peer: number,
  exception: string,
  address = `zk${peer}.test/10.0.0.${peer}:3888`,
): string =>
  `WARN QuorumCnxManager: Cannot open channel to ${peer} at election address ${address}\n${exception}`;

const cannotReachPeers = (exception: string): string[] =>
  repeated(cannotOpenChannel(2, exception), cannotOpenChannel(3, exception));

const listens = (time: string, address: string): string =>
  `${time} INFO QuorumCnxManager: My election bind port: ${address}`;

const vote = (peer: number, state: string): string =>
  `INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${peer}, n.state:${state}, n.leader:3, n.round:0x1, n.peerEpoch:0x1, n.zxid:0x0, message format version:0x2, n.config version:0x0`;

const dropsConnection = (peer: number): string =>
  `INFO QuorumCnxManager: Have smaller server identifier, so dropping the connection: (myId:1 --> sid:${peer})`;

const CONNECTION_REQUEST = 'INFO QuorumCnxManager: Received connection request from /10.0.0.1:50000';
const REFUSED = 'java.net.ConnectException: Connection refused';
const TIMED_OUT = 'java.net.SocketTimeoutException: connect timed out';
const UNKNOWN_HOST = 'java.net.UnknownHostException: zk.test';

const cannotListen = (exception: string, address = 'zk1.test/10.9.9.9:3888'): string[] => [
  listens('10:04:01', address),
  `10:04:01.100 ERROR QuorumCnxManager: Exception while listening\n${exception}`,
];

/** A server whose only start ends with an error. */
const failsToStart = (problem: string, ...exceptions: readonly string[]): Files => ({
  'zk-1/zookeeper.log': serverLog(
    1,
    '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
    '10:00:00.100 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
    `10:00:00.200 ERROR QuorumPeerMain: ${problem}, exiting abnormally`,
    exceptions.join('\nCaused by: '),
  ),
});

const invalidConfig = (reason: string): Files =>
  failsToStart(
    'Invalid config',
    'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /conf/zoo.cfg',
    `java.lang.IllegalArgumentException: ${reason}`,
  );

const zooCfg = (ids: readonly number[], extra = ''): string =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${ids.map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}${extra}`;

/** The three zoo.cfg files, where that of server 1 may differ. */
const configs = (first = zooCfg([1, 2, 3])): Files => ({
  'zk-1/zoo.cfg': first,
  'zk-2/zoo.cfg': zooCfg([1, 2, 3]),
  'zk-3/zoo.cfg': zooCfg([1, 2, 3]),
});

const onlyServer1 = (files: Files): Files => ({ 'zk-1/zookeeper.log': files['zk-1/zookeeper.log'] ?? '' });

/** Replaces the log of server 3 with one that shows where it listens. */
const leaderAt = (address: string): Files => ({
  'zk-3/zookeeper.log': serverLog(
    3,
    starts('10:00:00'),
    listens('10:00:01', address),
    leads('10:00:02'),
    runs('10:05:00'),
  ),
});

/** Server 1 elects server 3 again and again, and cannot connect to it. */
const cannotFollow = (address: string, exception: string): Files =>
  restarted(
    TIMES.flatMap((time) => [
      `${time} ${vote(3, 'LEADING')}`,
      `${time}.100 INFO QuorumPeer: FOLLOWING`,
      `${time}.800 WARN Learner: Unexpected exception, tries=0, connecting to ${address}\n${exception}`,
      `${time}.850 WARN Follower: Exception when following the leader\n${exception}`,
      `${time}.900 INFO QuorumPeer: LOOKING`,
    ]),
  );

describe('host names', () => {
  it('finds peers whose names do not resolve', async () => {
    const expected = { servers: [1], words: /could not resolve/, evidence: /UnknownHost/, fix: /zk3\.test/ };
    const files = restarted(cannotReachPeers(UNKNOWN_HOST));
    await checkDiagnosis('dns/peer-unresolved', files, { ...expected, certainty: 'proven' });
    await checkDiagnosis('dns/peer-unresolved', onlyServer1(files), { ...expected, certainty: 'possible' });
    await checkNoDiagnosis('dns/peer-unresolved', restarted(cannotReachPeers(REFUSED)));
  });

  it('does not blame the names of peers that start later', async () => {
    const first = serverLog(1, starts('10:03:00'), ...cannotReachPeers(UNKNOWN_HOST), follows('10:04:58'));
    await checkNoDiagnosis('dns/peer-unresolved', { 'zk-1/zookeeper.log': first });
    await checkNoDiagnosis('dns/peer-unresolved', {
      'zk-1/zookeeper.log': first,
      'zk-2/zookeeper.log': serverLog(2, starts('10:04:56'), follows('10:04:58')),
      'zk-3/zookeeper.log': serverLog(3, starts('10:04:56'), leads('10:04:58')),
    });
  });

  it('finds a server whose own name does not resolve', async () => {
    const unresolved = 'java.net.SocketException: Unresolved address';
    await checkDiagnosis('dns/own-name-unresolved', restarted(cannotListen(unresolved, 'zk1.test:3888')), {
      certainty: 'proven',
      servers: [1],
      words: /could not resolve its own host name/,
      evidence: /Unresolved address/,
      fix: /Make zk1\.test resolve/,
    });
    const callbacks = repeated(CONNECTION_REQUEST, cannotOpenChannel(1, UNKNOWN_HOST, 'zk1.test:3888'));
    await checkDiagnosis('dns/own-name-unresolved', restarted([], { 3: callbacks }), {
      certainty: 'proven',
      words: /server 3 could not resolve its host name/,
      evidence: /UnknownHost/,
    });
    // A restarted pod, whose name is published after some seconds.
    await checkNoDiagnosis(
      'dns/own-name-unresolved',
      restarted([...cannotListen(unresolved), follows('10:04:27')], { 3: callbacks.slice(0, 6) }),
    );
  });

  it('finds a name that resolves to an old address', async () => {
    const files = cannotFollow('zk3.test/10.0.0.3:2888', TIMED_OUT);
    await checkDiagnosis(
      'dns/stale-address',
      { ...files, ...leaderAt('zk3.test/10.0.0.77:3888') },
      {
        certainty: 'likely',
        servers: [1],
        words: /zk3\.test resolves to 10\.0\.0\.3, but server 3 is at 10\.0\.0\.77/,
        evidence: /bind port: zk3\.test\/10\.0\.0\.77/,
      },
    );
    await checkNoDiagnosis('dns/stale-address', { ...files, ...leaderAt('zk3.test/10.0.0.3:3888') });
  });
});

describe('addresses and ports', () => {
  it('finds a server that listens on loopback', async () => {
    const bound = (address: string): Files =>
      restarted([listens('10:04:00.500', address), ...repeated(dropsConnection(2), dropsConnection(3))], {
        3: repeated(CONNECTION_REQUEST, cannotOpenChannel(1, REFUSED, '/127.0.1.1:3888')),
      });
    await checkDiagnosis('bind-address/loopback', bound('zk1.test/127.0.1.1:3888'), {
      certainty: 'proven',
      servers: [1],
      words: /loopback only \(127\.0\.1\.1:3888\)/,
      evidence: /bind port/,
      fix: /remove zk1\.test from the line for 127\.0\.1\.1/,
    });
    // Loopback works if all servers are on one host.
    await checkNoDiagnosis(
      'bind-address/loopback',
      restarted([
        listens('10:04:00.500', '/127.0.0.1:3881'),
        ...repeated(cannotOpenChannel(3, REFUSED, '/127.0.0.1:3883')),
      ]),
    );
  });

  it('distinguishes an address that is not local from a port in use', async () => {
    const notLocal = restarted(cannotListen('java.net.BindException: Cannot assign requested address'));
    const inUse = restarted(cannotListen('java.net.BindException: Address already in use'));
    await checkDiagnosis('bind-address/not-local', notLocal, {
      certainty: 'proven',
      words: /10\.9\.9\.9:3888, which is not an address of its host/,
      evidence: /Cannot assign/,
      fix: /quorumListenOnAllIPs/,
    });
    await checkNoDiagnosis('bind-address/not-local', inUse);
    await checkDiagnosis('bind-address/port-in-use', inUse, {
      certainty: 'proven',
      words: /port 3888, which was in use/,
      evidence: /already in use/,
    });
    await checkNoDiagnosis('bind-address/port-in-use', notLocal);
  });

  it('names the client port and the port of the AdminServer', async () => {
    const inUse = 'java.net.BindException: Address already in use';
    await checkDiagnosis('bind-address/port-in-use', failsToStart('Unexpected exception', inUse), {
      certainty: 'proven',
      words: /port 2181/,
      evidence: /already in use/,
    });
    const admin =
      'org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands';
    await checkDiagnosis(
      'bind-address/port-in-use',
      failsToStart('Unable to start AdminServer', admin, inUse),
      {
        certainty: 'proven',
        words: /AdminServer, because port 8080/,
        evidence: /already in use/,
        fix: /admin\.serverPort/,
      },
    );
  });

  it('blames 0.0.0.0 only in the versions with that bug', async () => {
    const wildcard = (line: string): Files => ({
      ...restarted([`10:04:00.600 ${vote(1, 'LOOKING')}`, ...repeated(line)]),
      ...configs(zooCfg([2, 3], 'server.1=0.0.0.0:2888:3888\n')),
    });
    await checkDiagnosis(
      'bind-address/wildcard',
      wildcard(dropsConnection(3).replace('myId:1 --> sid:3', '3, 1')),
      {
        certainty: 'likely',
        words: /ZOOKEEPER-2164/,
        evidence: /server\.1=0\.0\.0\.0/,
      },
    );
    await checkNoDiagnosis('bind-address/wildcard', wildcard(dropsConnection(3)));
  });

  it('finds a blocked election port', async () => {
    const expected = {
      words: /election port 3888 .*firewall/,
      evidence: /timed out/,
      command: /^nc -vz 10\.0\.0\.3 3888$/,
    };
    const files = restarted(cannotReachPeers(TIMED_OUT));
    await checkDiagnosis('unreachable-port/election', files, {
      ...expected,
      certainty: 'likely',
      servers: [1],
    });
    await checkDiagnosis('unreachable-port/election', onlyServer1(files), {
      ...expected,
      certainty: 'possible',
    });
    // An outage that begins with a read timeout is a cut of the whole link, not of one port.
    const silence =
      '10:04:00 WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out';
    await checkNoDiagnosis(
      'unreachable-port/election',
      ensemble({ 1: [silence, '10:04:00.100 INFO QuorumPeer: LOOKING', ...cannotReachPeers(TIMED_OUT)] }),
    );
  });

  it('finds a blocked quorum port', async () => {
    await checkDiagnosis('unreachable-port/quorum', cannotFollow('/10.0.0.3:2888', TIMED_OUT), {
      certainty: 'proven',
      servers: [1],
      words: /quorum port 2888 of server 3\. Votes still passed/,
      evidence: /connecting to/,
    });
    const noVotes = restarted(
      repeated(`WARN Learner: Unexpected exception, tries=0, connecting to /10.0.0.3:2888\n${TIMED_OUT}`),
    );
    await checkNoDiagnosis('unreachable-port/quorum', noVotes);
  });

  it('finds peers that do not connect back', async () => {
    await checkDiagnosis(
      'unreachable-port/no-callback',
      restarted(repeated(dropsConnection(2), dropsConnection(3))),
      {
        certainty: 'possible',
        words: /reached servers 2 and 3 but got no connection back/,
        evidence: /smaller server identifier/,
      },
    );
    await checkNoDiagnosis(
      'unreachable-port/no-callback',
      restarted(repeated(dropsConnection(2), vote(2, 'LOOKING'))),
    );
  });

  it('names the peers that refuse, unless they start later', async () => {
    await checkDiagnosis('unreachable-port/refused', onlyServer1(restarted(cannotReachPeers(REFUSED))), {
      certainty: 'possible',
      servers: [2, 3],
      words: /not running there/,
      evidence: /refused/,
    });
    await checkNoDiagnosis(
      'unreachable-port/refused',
      onlyServer1(restarted([...cannotReachPeers(REFUSED), follows('10:04:55')])),
    );
  });
});

describe('configuration', () => {
  it('finds a duplicate myid', async () => {
    const warning =
      '10:04:01 WARN QuorumCnxManager: We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.';
    await checkDiagnosis('duplicate-id/myid', restarted([warning]), {
      certainty: 'possible',
      servers: [1],
      words: /same myid \(1\)/,
      evidence: /our own ID/,
    });
    await checkNoDiagnosis('duplicate-id/myid', restarted(repeated(dropsConnection(3))));
  });

  it("blames the myid when a server tries to listen on another's address", async () => {
    const files = restarted([
      '10:04:00.500 INFO FastLeaderElection: New election. My id = 2, proposed zxid=0x0',
      ...cannotListen('java.net.BindException: Cannot assign requested address', '/0.0.0.0:3888'),
    ]);
    const log = files['zk-1/zookeeper.log']?.replaceAll(/(10:04:\d\d,\d+ \[myid:)1/g, '$12') ?? '';
    await checkDiagnosis(
      'duplicate-id/myid',
      { ...files, 'zk-1/zookeeper.log': log },
      { certainty: 'proven', servers: [1], words: /same myid \(2\)/, evidence: /My id = 2/ },
    );
  });

  it('diagnoses an invalid configuration from its last "Caused by"', async () => {
    const [missing, noLimit] = [invalidConfig('myid file is missing'), invalidConfig('initLimit is not set')];
    await checkDiagnosis('config-mismatch/myid-missing', missing, {
      certainty: 'likely',
      words: /without a myid file/,
      evidence: /myid file is missing/,
    });
    await checkNoDiagnosis('config-mismatch/myid-missing', noLimit);
    await checkDiagnosis('config-mismatch/invalid', noLimit, {
      certainty: 'proven',
      words: /“initLimit is not set”/,
      evidence: /initLimit/,
    });
    await checkNoDiagnosis('config-mismatch/invalid', missing);
  });

  it('finds a myid that is not listed', async () => {
    const fails = (message: string): Files =>
      failsToStart('Unexpected exception', `java.lang.RuntimeException: ${message}`);
    await checkDiagnosis('config-mismatch/myid-not-listed', fails('My id 1 not in the peer list'), {
      certainty: 'proven',
      words: /no server\.1 line/,
      evidence: /peer list/,
    });
    await checkNoDiagnosis('config-mismatch/myid-not-listed', fails('Unable to run quorum server'));
  });

  it('finds the client port in a server line', async () => {
    const taken = (port: number): Files => ({
      ...restarted(cannotListen('java.net.BindException: Address already in use', `/10.0.0.1:${port}`)),
      ...configs(zooCfg([2, 3], `server.1=10.0.0.1:2888:${port}\n`)),
    });
    await checkDiagnosis('config-mismatch/client-port', taken(2181), {
      certainty: 'proven',
      words: /one port for two purposes/,
      evidence: /2888:2181/,
    });
    await checkNoDiagnosis('config-mismatch/client-port', taken(3888));
  });

  it('finds a peer that listens on another address than the one dialed', async () => {
    const files = restarted(repeated(cannotOpenChannel(3, REFUSED, '/10.0.0.3:3889')));
    await checkDiagnosis(
      'config-mismatch/peer-address',
      { ...files, ...leaderAt('/10.0.0.3:3888') },
      {
        certainty: 'likely',
        servers: [1],
        words: /10\.0\.0\.3:3889.*10\.0\.0\.3:3888/,
        evidence: /bind port/,
      },
    );
    await checkNoDiagnosis('config-mismatch/peer-address', { ...files, ...leaderAt('/0.0.0.0:3889') });
  });

  it('finds server lists that differ, with and without an outage', async () => {
    const five = configs(zooCfg([1, 2, 3, 4, 5]));
    const waits = restarted(
      repeated(
        vote(2, 'FOLLOWING'),
        vote(3, 'LEADING'),
        cannotOpenChannel(4, TIMED_OUT),
        cannotOpenChannel(5, TIMED_OUT),
      ),
    );
    const expected = {
      servers: [1],
      words: /1, 2, 3, 4, 5, but that of server 2 lists 1, 2, 3\./,
      evidence: /server\.4=/,
    };
    await checkDiagnosis(
      'config-mismatch/server-lists',
      { ...waits, ...five },
      { ...expected, certainty: 'proven' },
    );
    await checkDiagnosis(
      'config-mismatch/server-lists',
      { ...ensemble(), ...five },
      { ...expected, certainty: 'proven' },
    );
    const observer = zooCfg([1, 2, 3], 'server.4=10.0.0.4:2888:3888:observer\n');
    await checkNoDiagnosis('config-mismatch/server-lists', { ...ensemble(), ...configs(observer) });
  });

  it('finds timings that differ', async () => {
    await checkDiagnosis(
      'config-mismatch/timings',
      { ...ensemble(), ...configs(zooCfg([1, 2, 3], 'syncLimit=2\n')) },
      {
        certainty: 'proven',
        servers: [1],
        words: /syncLimit=2.*syncLimit=5/,
        evidence: /syncLimit=2/,
      },
    );
    await checkNoDiagnosis('config-mismatch/timings', { ...ensemble(), ...configs() });
  });
});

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

  it('finds a certificate that is rejected under TLS 1.3, where the peer logs no protocol', async () => {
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

  it('finds a host name that the certificate lacks', async () => {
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

  it('finds a store that cannot be loaded', async () => {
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

describe('syncing', () => {
  const syncs = (...then: readonly string[]): string[] => [
    '10:04:01 INFO QuorumPeer: FOLLOWING',
    '10:04:02 INFO Learner: Getting a snapshot from leader 0x100000005',
    ...then,
  ];

  it('finds a snapshot that outlasts initLimit', async () => {
    const timesOutAt = (time: string): Files => ({
      ...restarted(
        syncs(
          `${time}.500 WARN Follower: Exception when following the leader\njava.io.EOFException`,
          `${time}.600 INFO QuorumPeer: LOOKING`,
        ),
        {
          3: [
            '10:04:02 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
            '10:04:02.100 INFO LearnerHandler: Sending snapshot last zxid of peer is 0x0 zxid of leader is 0x100000005',
            `${time}.200 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out`,
          ],
        },
      ),
      ...configs(),
    });
    await checkDiagnosis('sync-timeout/init-limit', timesOutAt('10:04:22'), {
      certainty: 'proven',
      servers: [1],
      words: /That limit is 20 s \(10 × 2000 ms\)/,
      evidence: /initLimit=10/,
    });
    await checkNoDiagnosis('sync-timeout/init-limit', timesOutAt('10:04:12'));
  });

  it('uses the initLimit that the leader started with, although zoo.cfg has a larger one now', async () => {
    const startedWith = (
      ticks: number,
      then: readonly string[] = [],
      leaderThen: readonly string[] = [],
    ): Files => ({
      ...restarted(syncs('10:04:06.600 INFO QuorumPeer: LOOKING', ...then), {
        3: [
          `10:00:00.300 INFO QuorumPeer: initLimit set to ${ticks}`,
          '10:04:02 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
          '10:04:02.100 INFO LearnerHandler: Sending snapshot last zxid of peer is 0x0 zxid of leader is 0x100000005',
          '10:04:06.200 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out',
          ...leaderThen,
        ],
      }),
      ...configs(),
    });
    await checkDiagnosis('sync-timeout/init-limit', startedWith(2), {
      certainty: 'proven',
      words: /That limit is 4 s \(2 × 2000 ms\)/,
      evidence: /Sending snapshot/,
    });
    await checkNoDiagnosis('sync-timeout/init-limit', startedWith(10));
    const { incidents } = await diagnose(startedWith(2, [follows('10:04:20')]));
    assert.equal(incidents[0]?.cause.fix, 'initLimit has been raised to 10 since, and server 1 has joined.');
    const leaderRestarts = [
      starts('10:04:10'),
      '10:04:10.500 INFO QuorumPeer: initLimit set to 10',
      leads('10:04:12', 2),
    ];
    const raised = await diagnose(startedWith(2, [follows('10:04:20')], leaderRestarts));
    assert.match(
      raised.incidents[0]?.words ?? '',
      /initLimit was raised to 10 \(20 s\) at 2026-03-02 10:04:10/,
    );
    assert.equal(raised.incidents[0]?.cause.fix, 'This fault needs no further repair.');
  });

  it('finds a snapshot transfer that takes up most of an outage', async () => {
    const endsAt = (time: string): Files =>
      restarted(
        syncs(
          `${time} INFO Learner: Learner received NEWLEADER message`,
          `${time}.300 INFO Learner: Learner received UPTODATE message`,
        ),
      );
    await checkDiagnosis('sync-timeout/slow-sync', endsAt('10:04:42'), {
      certainty: 'proven',
      words: /needed 40 s to get a snapshot/,
      evidence: /Getting a snapshot/,
    });
    await checkNoDiagnosis('sync-timeout/slow-sync', endsAt('10:04:05'));
  });
});
