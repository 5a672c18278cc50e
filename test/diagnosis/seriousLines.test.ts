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
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';

const onServer2 = (...lines: readonly string[]): Files => ensemble({ 2: lines });

async function checkAllClear(files: Files, ...options: readonly string[]): Promise<void> {
  const { incidents, problems } = await diagnose(files, ['--zone', 'UTC', ...options]);
  assert.deepEqual(
    [...incidents, ...problems].map(({ words }) => words),
    [],
  );
}

describe('an exception in a complete log', () => {
  const FULL = '10:01:00 WARN Plugin: Could not save\njava.io.IOException: No space left on device';
  const FAULTS = [
    ['disk/exception', FULL, /disk is full/],
    [
      'internal-error/exception',
      '10:01:00 WARN Plugin: Could not load\njava.lang.NoClassDefFoundError: org/example/Codec',
      /JAR is missing/,
    ],
    [
      'auth/exception',
      '10:01:00 WARN Login: Could not renew\njavax.security.auth.login.LoginException: Clock skew too great (37)',
      /clocks of the hosts/,
    ],
    [
      'unknown/exception',
      '10:01:00 WARN Learner: Unexpected exception, tries=0, connecting to /10.0.0.3:2888\njava.net.ConnectException: Connection timed out',
      /dropping packets/,
    ],
  ] as const;
  for (const [id, line, words] of FAULTS)
    it(`is reported as ${id}`, async () => {
      const files = onServer2(line);
      await checkDiagnosis(id, files, {
        certainty: 'proven',
        servers: [2],
        words,
        evidence: /Exception|Error/,
      });
      await checkCausesWhenPadded(files, [`${id} proven`]);
    });

  it('is not reported outside the requested time', () =>
    checkAllClear(onServer2(FULL), '--from', '2026-03-02 10:03:00'));

  it('is not reported if a healthy server, a client or a restarting peer causes it', () =>
    checkAllClear(
      onServer2(
        '10:01:00 WARN AdminServerFactory: Unable to load jetty, not starting JettyAdminServer\njava.lang.NoClassDefFoundError: org/eclipse/jetty/server/Handler',
        '10:01:01 ERROR ManagedUtil: Problems while registering log4j jmx beans!\njava.lang.ClassNotFoundException: org.apache.log4j.jmx.HierarchyDynamicMBean',
        '10:01:02 WARN Learner: Unexpected exception, tries=0, connecting to /10.0.0.3:2888\njava.net.ConnectException: Connection refused',
        '10:01:03 WARN QuorumCnxManager: Cannot open channel to 1 at election address /10.0.0.1:3888\njava.net.SocketTimeoutException: connect timed out',
        '10:01:04 WARN Plugin: Handshake failed\njavax.net.ssl.SSLHandshakeException: PKIX path building failed',
      ),
    ));
});

describe('a single stall in a complete log', () => {
  const fsync = (ms: number): string =>
    `10:01:30 WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:2 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;
  const pause = (ms: number): string =>
    `10:01:30 INFO JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately ${ms} ms, total pause: info level: 1, warn level: 0\nNo GCs detected`;

  it('is reported without a cause if it is long', async () => {
    await checkDiagnosis('unknown/stall', onServer2(fsync(7_400)), {
      certainty: 'proven',
      words: /fsync on server 2 took 7\.4 s.*disk stalled, or/,
      evidence: /7400ms/,
    });
    await checkCausesWhenPadded(onServer2(pause(7_400)), ['unknown/stall proven']);
  });

  it('is not reported if it is short', async () => {
    await checkNoDiagnosis('unknown/stall', onServer2(fsync(1_900)));
    await checkAllClear(onServer2(pause(1_900)));
  });
});

describe('a lost leader in one complete log', () => {
  const losesLeader = (...[first, second, third]: readonly string[]): Files => ({
    'zookeeper.log': serverLog(
      1,
      starts('10:00:00'),
      follows('10:00:02'),
      '10:01:00 WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out',
      `${first} INFO Follower: shutdown called`,
      `${second} INFO ZooKeeperServer: shutting down`,
      `${third} INFO CommitProcessor: Shutting down`,
      `${third} INFO QuorumPeer: LOOKING`,
      `${third} INFO FastLeaderElection: New election. My id = 1, proposed zxid=0x100000005`,
      follows('10:02:00'),
      runs('10:03:00'),
    ),
  });
  const promptly = losesLeader('10:01:00.010', '10:01:00.020', '10:01:00.030');

  it('is a stall if the steps of the shutdown are slow, but not if only the election is', async () => {
    await checkDiagnosis('frozen/slow-steps', losesLeader('10:01:00.010', '10:01:25', '10:01:50'), {
      certainty: 'likely',
      words: /stalled.*took 25/,
      evidence: /[Ss]hutting down/,
    });
    await checkNoDiagnosis('frozen/slow-steps', promptly);
  });

  it('has the meaning of its exception', async () => {
    const [incident] = (await diagnose(promptly)).incidents;
    assert.match(incident?.words ?? '', /The leader went silent/);
  });
});
