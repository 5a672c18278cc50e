import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkCausesWhenPadded,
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

const pasted = (...lines: readonly string[]): Files => ({ 'ticket/zookeeper.log': serverLog(1, ...lines) });
const withoutMyid = (log: string): string => log.replaceAll(/\[myid:\d+\]/g, '[myid:]');
const descriptionsOf = async (files: Files): Promise<string[]> =>
  (await diagnose(files)).incidents.map(({ words }) => words);

const cannotDial = (time: string, exception: string, address = 'zk2.test:3888'): string =>
  `${time} WARN QuorumCnxManager: Cannot open channel to 2 at election address ${address}\n${exception}`;
const UNKNOWN_HOST = 'java.net.UnknownHostException: zk2.test';
const NO_SNAPSHOT = 'java.io.IOException: No snapshot found, but there are log entries. Something is broken!';
const READ_TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const HANDSHAKE = 'io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException:';

describe('a few pasted lines', () => {
  it('are enough to find a host name that does not resolve', async () => {
    const expected = {
      certainty: 'possible',
      words: /could not resolve zk2\.test\..*Possible causes: a DNS fault/,
      evidence: /UnknownHost/,
    } as const;
    await checkDiagnosis('dns/peer-unresolved', pasted(cannotDial('10:00:00', UNKNOWN_HOST)), expected);
    const lookup = `10:00:00 WARN QuorumPeer: Failed to resolve address: zk2.test\n${UNKNOWN_HOST}`;
    await checkDiagnosis('dns/peer-unresolved', pasted(lookup), expected);
    await checkNoDiagnosis('dns/peer-unresolved', pasted(lookup, runs('10:05:00')));
    await checkNoDiagnosis('dns/peer-unresolved', pasted(follows('09:59:00'), lookup));
  });

  it('prove no DNS fault by a failed lookup that the server outlives, just as a large log does not', async () => {
    const lookup = `10:00:00 WARN QuorumPeer: Failed to resolve address: zk2.test\n${UNKNOWN_HOST}`;
    for (const files of [lookup, cannotDial('10:00:00', UNKNOWN_HOST)].flatMap((line) => [
      pasted(line, runs('10:05:00')),
      pasted(follows('09:59:00'), line),
    ])) {
      const { incidents, problems, notes } = await diagnose(files);
      assert.deepEqual([...incidents, ...problems], []);
      assert.match(notes.join('\n'), /zk2\.test.*The host name could not be resolved/);
      await checkCausesWhenPadded(files, []);
    }
  });

  it('are enough to find an unreachable peer, but a refused connection does not count', async () => {
    const failing = (exception: string): Files => pasted(cannotDial('10:00:00', exception, '/10.0.0.2:3888'));
    await checkDiagnosis('unreachable-port/election', failing('java.net.NoRouteToHostException: No route'), {
      certainty: 'possible',
      words: /could not reach a peer at 10\.0\.0\.2:3888/,
      evidence: /NoRouteToHost/,
    });
    await checkNoDiagnosis('unreachable-port/election', failing('java.net.ConnectException: refused'));
  });

  it('are enough to find one rejected certificate, but an old TLS version does not count', async () => {
    const failing = (reason: string): Files =>
      pasted(`10:00:00 WARN NettyServerCnxnFactory: Exception caught\n${HANDSHAKE} ${reason}`);
    await checkDiagnosis('tls/client-handshake', failing('Received fatal alert: unknown_ca'), {
      certainty: 'proven',
      words: /unknown_ca/,
      evidence: /SSLHandshakeException/,
      fix: /client rejected the server's certificate/,
    });
    await checkNoDiagnosis('tls/client-handshake', failing('Client requested protocol TLSv1 is not enabled'));
  });

  it('do not name a standalone server after its folder, or advise it to sync from a leader', async () => {
    const log = serverLog(
      1,
      '10:00:00 INFO ZKDatabase: zookeeper.commitLogCount=500',
      `10:00:00.100 ERROR ZooKeeperServerMain: Unexpected exception, exiting abnormally\n${NO_SNAPSHOT}`,
    );
    await checkDiagnosis(
      'data-damaged/no-snapshot',
      { 'ticket/zookeeper.log': withoutMyid(log) },
      { certainty: 'proven', words: /^The server found/, evidence: /No snapshot/, fix: /No other server/ },
    );
  });
});

describe('logs at level WARN', () => {
  it('show a restart and the failed start as one incident, whose cause may be a damaged snapshot', async () => {
    const files = {
      'zk-1/zookeeper.log': serverLog(
        1,
        cannotDial('10:00:00', 'java.net.ConnectException: Connection refused'),
        `10:04:03 ERROR QuorumPeer: Unable to load database on disk\n${NO_SNAPSHOT}`,
      ),
      'zk-3/zookeeper.log': serverLog(
        3,
        '10:04:00 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.io.EOFException',
        '10:04:00.010 WARN LearnerHandler: ******* GOODBYE /10.0.0.1:50000 ********',
      ),
    };
    const { incidents } = await diagnose(files);
    assert.deepEqual(
      incidents.map(({ cause }) => [cause.id, cause.certainty]),
      [['data-damaged/no-snapshot', 'likely']],
    );
  });

  it('show refused clients as a problem, not as an outage', async () => {
    const refusals = ['10:00:00', '10:01:00', '10:02:00'].map(
      (time) =>
        `${time} WARN RateLogger: [10 times] Message: Error accepting new connection: Too many open files`,
    );
    const { incidents, problems } = await diagnose(pasted(...refusals));
    assert.deepEqual([incidents, problems.map(({ cause }) => cause.id)], [[], ['file-limit/open-files']]);
  });
});

describe('logs that begin late', () => {
  it('do not mistake a snapshot transfer for a freeze', async () => {
    await checkNoDiagnosis('frozen/process', {
      'zk-1/zookeeper.log': serverLog(
        1,
        '10:04:08 INFO Learner: Learner received NEWLEADER message',
        '10:04:08.200 WARN Follower: Exception when following the leader\njava.io.EOFException',
        '10:04:08.300 INFO QuorumPeer: LOOKING',
        follows('10:04:09'),
      ),
      'zk-3/zookeeper.log': serverLog(
        3,
        leads('10:00:02'),
        '10:03:50 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
        `10:04:00 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${READ_TIMED_OUT}`,
        '10:04:00.010 WARN LearnerHandler: ******* GOODBYE /10.0.0.1:50000 ********',
        runs('10:05:00'),
      ),
    });
  });

  it("show a series of pauses even if the server's role is unknown", async () => {
    const pauses = [10, 12, 14, 16, 18, 20].map(
      (second) =>
        `10:00:${second} INFO JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 1200 ms, total pause: info level: 1, warn level: 0\nNo GCs detected`,
    );
    await checkDiagnosis('cpu-starved/short-pauses', pasted(runs('10:00:00'), ...pauses), {
      certainty: 'possible',
      words: /too little CPU/,
      evidence: /Detected pause/,
    });
  });
});

describe('the log of one server', () => {
  it('does not mistake a reconfiguration for the exit of a peer', async () => {
    const files = pasted(
      starts('10:00:00'),
      ...[2, 3].map(
        (peer) =>
          `10:00:01 INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${peer}, n.state:LOOKING, n.leader:3, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`,
      ),
      follows('10:00:02'),
      '10:02:00 WARN QuorumPeer: Restarting Leader Election',
      '10:02:00.020 WARN QuorumCnxManager: Connection broken for id 2, my id = 1\njava.io.EOFException',
      runs('10:05:00'),
    );
    assert.deepEqual(await descriptionsOf(files), []);
  });
});

describe('standalone servers', () => {
  const standalone = (from: string, to: string): string =>
    withoutMyid(
      serverLog(
        0,
        `${from} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`,
        `${from}.100 WARN QuorumPeerMain: Either no config or no quorum defined in config, running in standalone mode`,
        `${from}.200 INFO ZooKeeperServerMain: Starting server`,
        `${from}.900 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181`,
        `${to} INFO ZooKeeperServer: Established session 0x100000000010000 with negotiated timeout 5000 for client /10.0.0.9:40000`,
        runs(`${to}.500`),
      ),
    );

  it('are a problem if they run side by side', async () => {
    const first = { 'zk-1/zookeeper.log': standalone('10:00:00', '10:01:00') };
    await checkDiagnosis(
      'config-mismatch/standalone',
      { ...first, 'zk-2/zookeeper.log': standalone('10:00:01', '10:01:00') },
      { certainty: 'possible', words: /Each of zk-1 and zk-2 ran standalone/, evidence: /Starting server/ },
    );
    await checkNoDiagnosis('config-mismatch/standalone', first);
    await checkNoDiagnosis('config-mismatch/standalone', {
      ...first,
      'zk-2/zookeeper.log': standalone('10:30:00', '10:31:00'),
    });
  });
});

describe('an outage that lasts until the logs end', () => {
  const lostLeader = [
    '10:04:00 WARN Follower: Exception when following the leader\njava.io.EOFException',
    '10:04:00.100 INFO QuorumPeer: LOOKING',
  ];

  it('gives its time without writes as "at least"', async () => {
    const [words = ''] = await descriptionsOf(
      ensemble({ 1: lostLeader, 2: lostLeader, 3: [runs('10:03:59'), starts('10:04:00')] }),
    );
    assert.match(words, /No writes were possible for at least 1 min\./);
  });

  it('says that a former leader runs standalone', async () => {
    const [words = ''] = await descriptionsOf(
      ensemble({
        1: [...lostLeader, follows('10:04:02')],
        2: [...lostLeader, leads('10:04:02', 2)],
        3: [
          runs('10:03:59'),
          '10:04:01 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
          '10:04:01.100 WARN QuorumPeerMain: Either no config or no quorum defined in config, running in standalone mode',
          '10:04:01.200 INFO ZooKeeperServerMain: Starting server',
        ],
      }),
    );
    assert.match(words, /Server 3 still runs standalone/);
  });
});

describe('a firewall that rejects connections', () => {
  it('is suspected if the server listens on the address at which its peers are refused', async () => {
    const times = ['10:04:05', '10:04:10', '10:04:25', '10:04:50'];
    const listeningOn = (address: string): Files =>
      ensemble({
        1: [
          runs('10:03:58'),
          starts('10:04:00'),
          `10:04:01 INFO QuorumCnxManager: My election bind port: ${address}`,
          ...times.map(
            (time) =>
              `${time} INFO QuorumCnxManager: Have smaller server identifier, so dropping the connection: (myId:1 --> sid:3)`,
          ),
        ],
        3: times.map(
          (time) =>
            `${time}.100 WARN QuorumCnxManager: Cannot open channel to 1 at election address /10.0.0.1:3888\njava.net.ConnectException: Connection refused`,
        ),
      });
    await checkDiagnosis('unreachable-port/no-callback', listeningOn('/10.0.0.1:3888'), {
      certainty: 'likely',
      servers: [1],
      words: /listened on 10\.0\.0\.1:3888, but its peers were refused there/,
      evidence: /Connection refused/,
    });
    assert.doesNotMatch((await descriptionsOf(listeningOn('/10.0.0.1:3999'))).join(), /firewall/);
  });
});

describe('a ZooKeeper 3.4 log that rotates during a sync', () => {
  it('gives the same incidents as one file', async () => {
    const before = serverLog(
      2,
      starts('10:00:00'),
      '10:00:02 INFO QuorumPeer: FOLLOWING',
      '10:00:02.100 INFO Follower: FOLLOWING - LEADER ELECTION TOOK - 300',
    );
    const after = serverLog(
      2,
      '10:00:02.200 INFO Learner: Getting a diff from the leader 0x0',
      runs('10:00:15'),
      starts('10:00:17'),
      follows('10:00:19'),
      runs('10:05:00'),
    );
    const whole = await diagnose({ ...ensemble(), 'zk-2/zookeeper.log': before + after });
    const rotated = await diagnose({
      ...ensemble(),
      'zk-2/zookeeper.log.1': before,
      'zk-2/zookeeper.log': after,
    });
    assert.match(whole.incidents[0]?.words ?? '', /^Server 2 stopped or crashed/);
    assert.deepEqual(
      rotated.incidents.map(({ words }) => words),
      whole.incidents.map(({ words }) => words),
    );
  });
});
