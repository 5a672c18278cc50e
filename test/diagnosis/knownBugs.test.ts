import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { knownBugs } from '../../server/src/diagnosis/bugs/index.ts';
import { rules } from '../../server/src/diagnosis/rules/index.ts';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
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
import { explainSession } from '../support/sessionDiagnosis.ts';

/** Creates the logs of a process with the given version, or without a version line. */
type Scenario = (version: string | undefined) => Files;

const versionLine = (time: string, version: string | undefined): string[] =>
  version
    ? [
        `${time} INFO Environment: Server environment:zookeeper.version=${version}-0a1b2c, built on 01/02/2020`,
      ]
    : [];

const readsConfig = (time: string): string =>
  `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`;

const singleLog = (...lines: readonly string[]): Files => ({ 'zk-1/zookeeper.log': serverLog(1, ...lines) });

/** Server 1 starts at 10:00:00, and logs some lines without ever joining. */
const starting =
  (...lines: readonly string[]): Scenario =>
  (version) =>
    singleLog(readsConfig('10:00:00'), ...versionLine('10:00:00.050', version), ...lines);

const failsToLoad = (time: string, exception: string): string =>
  `${time} ERROR QuorumPeer: Unable to load database on disk\n${exception}
${time}.100 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally
java.lang.RuntimeException: Unable to run quorum server\nCaused by: ${exception}`;

/** Server 1 follows from 10:00:02, and then logs some lines. */
const following =
  (...lines: readonly string[]): Scenario =>
  (version) =>
    ensemble({ 1: [...versionLine('10:00:02.400', version), ...lines] });

const losesLeader = (time: string, exception: string): string =>
  `${time} WARN Follower: Exception when following the leader\n${exception}\n${time}.100 INFO QuorumPeer: LOOKING`;

const frames = (...methods: readonly string[]): string =>
  methods.map((method) => `\n\tat ${method}(Source.java:100)`).join('');

const QUORUM = 'org.apache.zookeeper.server.quorum';
const SYNC_NPE = `java.lang.NullPointerException${frames(`${QUORUM}.Learner.syncWithLeader`)}`;
const EMPTY_LOG = `java.io.EOFException${frames('java.io.DataInputStream.readInt', 'org.apache.zookeeper.server.persistence.FileHeader.deserialize')}`;
const OLDER_EPOCH = 'java.io.IOException: The current epoch, 4, is older than the last zxid, 21474836481';
const UNRESOLVED = 'java.net.SocketException: Unresolved address';
const LISTENER_GIVES_UP =
  "ERROR QuorumCnxManager: As I'm leaving the listener thread, I won't be able to participate in leader election any longer: zk-1:3888";
const RECEIVER_DIES =
  '10:01:00 ERROR NIOServerCnxnFactory: Thread Thread[WorkerReceiver[myid=1],5,main] died';

const listenerFails = (exception: string, ...times: readonly string[]): string[] =>
  times.map((time) => `${time} ERROR QuorumCnxManager: Exception while listening\n${exception}`);

/** Server 1 tries to sync three times, 20 s each, and then joins. */
const syncFails = (exception: string): Scenario =>
  following(
    losesLeader('10:01:00', 'java.io.EOFException'),
    ...['10:01', '10:02', '10:03'].flatMap((minute) => [
      `${minute}:05 INFO QuorumPeer: FOLLOWING`,
      `${minute}:05.100 INFO Learner: Getting a snapshot from leader 0x100000900`,
      losesLeader(`${minute}:25`, exception),
    ]),
    follows('10:03:30'),
  );

const expiresWhileReadOnly = following(
  losesLeader('10:01:00', 'java.net.SocketTimeoutException: Read timed out'),
  '10:01:03 INFO ReadOnlyZooKeeperServer: Read-only server started',
  '10:01:14 INFO ZooKeeperServer: Expiring session 0x300000a1b2c0001, timeout of 10000ms exceeded',
  follows('10:01:40'),
);

const purged = (...snapshots: readonly string[]): Scenario =>
  starting(
    '10:00:01 INFO PurgeTxnLog: Removing file: Mar 1, 2026 9:00:00 AM\t/data/version-2/snapshot.90',
    ...snapshots.map(
      (name) => `10:00:02 INFO Util: Invalid snapshot /data/version-2/snapshot.${name} len = 0 byte = 0`,
    ),
    failsToLoad(
      '10:00:03',
      'java.io.IOException: No snapshot found, but there are log entries. Something is broken!',
    ),
  );

const trustsEmptySnapshot = starting(
  '10:00:00.100 INFO ZooKeeperServerMain: Starting server',
  '10:00:01 WARN FileTxnSnapLog: No snapshot found, but there are log entries. This should only be allowed during upgrading.',
  runs('10:01:00'),
);

const vote = (time: string, from: number): string =>
  `${time} INFO FastLeaderElection: Notification: 2 (message format version), 2 (n.leader), 0x100000009 (n.zxid), 0x2 (n.round), LOOKING (n.state), ${from} (n.sid), 0x1 (n.peerEPoch), LOOKING (my state)0 (n.config version)`;

/** Server 3 is gone, and server 1 takes 40 s to join server 2. */
const slowElection =
  (...votes: readonly string[]): Scenario =>
  (version) =>
    singleLog(
      starts('10:00:00'),
      follows('10:00:02'),
      ...versionLine('10:00:02.400', version),
      losesLeader('10:01:00', 'java.io.EOFException'),
      ...votes,
      ...['05', '15', '25', '35'].map(
        (second) =>
          `10:01:${second} WARN QuorumCnxManager: Cannot open channel to 3 at election address /10.0.0.3:3888\njava.net.SocketTimeoutException: connect timed out`,
      ),
      follows('10:01:40'),
      runs('10:05:00'),
    );

/** Server 1 keeps dialing the old address of its leader, server 3. */
const staleAddress =
  (dial: string): Scenario =>
  (version) => ({
    'zk-1/zookeeper.log': serverLog(
      1,
      starts('10:00:00'),
      follows('10:00:02'),
      ...versionLine('10:00:02.400', version),
      losesLeader('10:01:00', 'java.io.EOFException'),
      vote('10:01:30', 3).replace('LOOKING (n.state)', 'LEADING (n.state)'),
      ...['10:02', '10:03', '10:04', '10:05'].map(
        (minute) => `${minute}:00 ${dial}\njava.net.NoRouteToHostException: No route to host`,
      ),
    ),
    'zk-3/zookeeper.log': serverLog(
      3,
      starts('10:01:05'),
      '10:01:05.500 INFO QuorumCnxManager: My election bind port: zk-3/10.0.0.33:3888',
      leads('10:01:07'),
      runs('10:05:00'),
    ),
  });

const client =
  (lines: readonly string[], servers: Files = serversWithSessions()): Scenario =>
  (version) => ({
    ...servers,
    'app/server.log': kafkaLog(
      ...(version
        ? [`10:00:58 Client environment:zookeeper.version=${version}-0a1b2c, built on 01/02/2020`]
        : []),
      ...lines,
    ),
  });

const CLIENT_STARTS =
  '10:01:00 Initiating client connection, connectString=zk1:2181 sessionTimeout=6000 watcher=a.W@1';

const movedServer = (ip: string): Scenario =>
  client([
    javaConnects('10:01:00'),
    ...['10', '20', '30'].flatMap((second) => [
      `10:01:${second} Opening socket connection to server zk1/10.0.0.1:2181.`,
      `10:01:${second}.500 Session ${FIRST_SESSION} for server zk1/10.0.0.1:2181, unexpected error, closing socket connection and attempting reconnect\njava.net.NoRouteToHostException: No route to host`,
    ]),
    javaConnects('10:03:00', '0x200007a1b3d0001').replaceAll('10.0.0.1', ip),
  ]);

const RECONNECTS = ['10', '12', '14'];
const manyWatches = client(
  [
    javaConnects('10:01:00'),
    ...RECONNECTS.flatMap((second) => [
      `10:01:${second} Session establishment complete on server zk1/10.0.0.1:2181, sessionid = ${FIRST_SESSION}, negotiated timeout = 6000`,
      `10:01:${second}.010 Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket`,
    ]),
  ],
  serversWithSessions({
    1: RECONNECTS.map(
      (second) =>
        `10:01:${second}.005 WARN NIOServerCnxn: Exception causing close of session ${FIRST_SESSION}: Len error 1400000`,
    ),
  }),
);

/** By ZOOKEEPER issue number: logs that show the bug, one affected version, and some unaffected ones. */
const CASES: Readonly<Record<number, readonly [Scenario, affected: string, ...unaffected: string[]]>> = {
  3056: [purged(), '3.5.5', '3.5.9'],
  3863: [expiresWhileReadOnly, '3.6.4', '3.7.0'],
  3644: [trustsEmptySnapshot, '3.5.6', '3.5.7'],
  3231: [purged('a1', 'b2', 'c3'), '3.5.10', '3.6.0'],
  2332: [starting(failsToLoad('10:00:01', EMPTY_LOG)), '3.8.4', '3.9.3'],
  4269: [starting(failsToLoad('10:00:01', OLDER_EPOCH)), '3.7.0', '3.4.14', '3.5.10', '3.8.0'],
  1653: [starting(failsToLoad('10:00:01', OLDER_EPOCH)), '3.4.5', '3.4.6'],
  4846: [
    starting(failsToLoad('10:00:01', 'java.lang.RuntimeException: Failed to fetch acls for 3')),
    '3.9.3',
    '3.8.5',
  ],
  2960: [
    following(
      readsConfig('10:01:00'),
      '10:01:01 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally\norg.apache.zookeeper.server.persistence.FileTxnSnapLog$SnapDirContentCheckException: Snapshot directory has log files. Check if dataLogDir and dataDir configuration is correct.',
    ),
    '3.4.11',
    '3.4.10',
    '3.4.12',
  ],
  3496: [
    following(
      losesLeader('10:01:00', 'java.io.IOException: Unreasonable length = 1200000'),
      follows('10:01:02'),
    ),
    '3.4.14',
    '3.5.7',
  ],
  4925: [
    following('10:01:00 ERROR DataTree: First digest mismatch on txn: 1,2,3'),
    '3.9.3',
    '3.9.2',
    '3.9.4',
  ],
  4394: [syncFails(SYNC_NPE), '3.8.4', '3.5.9', '3.6.2', '3.9.3'],
  3758: [
    syncFails(
      `java.lang.IllegalArgumentException${frames('java.util.concurrent.ThreadPoolExecutor.<init>', `${QUORUM}.Learner.connectToLeader`)}`,
    ),
    '3.6.0',
    '3.6.1',
  ],
  2164: [
    (version) => ({
      ...starting(
        '10:00:00.400 INFO QuorumPeer: LOOKING',
        vote('10:00:01', 1),
        ...['10:00:01', '10:00:30', '10:01:00'].map(
          (time) =>
            `${time} INFO QuorumCnxManager: Have smaller server identifier, so dropping the connection: (2, 1)`,
        ),
      )(version),
      'zk-1/zoo.cfg':
        'tickTime=2000\nserver.1=0.0.0.0:2888:3888\nserver.2=zk-2:2888:3888\nserver.3=zk-3:2888:3888\n',
    }),
    '3.5.7',
    '3.5.8',
  ],
  3756: [slowElection(vote('10:01:01', 2)), '3.5.7', '3.6.1'],
  3320: [
    starting(
      '10:00:00.400 INFO QuorumPeer: LOOKING',
      ...listenerFails(UNRESOLVED, '10:00:01', '10:00:02', '10:00:03'),
      `10:00:04 ${LISTENER_GIVES_UP}`,
      runs('10:02:00'),
    ),
    '3.4.14',
    '3.5.6',
  ],
  3991: [
    starting(
      '10:00:00.400 INFO QuorumPeer: LOOKING',
      ...listenerFails(UNRESOLVED, '10:00:01', '10:00:30', '10:01:00', '10:01:30'),
    ),
    '3.6.2',
    '3.6.3',
  ],
  4728: [
    starting(
      '10:00:00.400 INFO QuorumPeer: LOOKING',
      `10:00:30 ERROR Leader: Couldn't bind to zk-1:2888\n${UNRESOLVED}`,
      runs('10:01:00'),
    ),
    '3.9.1',
    '3.8.4',
  ],
  2982: [
    staleAddress('WARN Learner: Unexpected exception, tries=0, connecting to zk-3/10.0.0.3:2888'),
    '3.5.3',
    '3.4.14',
    '3.5.4',
  ],
  1506: [
    staleAddress('WARN QuorumCnxManager: Cannot open channel to 3 at election address zk-3/10.0.0.3:3888'),
    '3.4.6',
    '3.4.7',
  ],
  2836: [
    following(
      ...listenerFails('java.net.SocketTimeoutException: Accept timed out', '10:01:00'),
      `10:01:01 ${LISTENER_GIVES_UP}`,
    ),
    '3.5.5',
    '3.5.6',
  ],
  3769: [following(`${RECEIVER_DIES}\njava.nio.BufferUnderflowException`), '3.6.0', '3.5.8'],
  3779: [
    client([
      CLIENT_STARTS,
      '10:01:01 Session 0x0 for server 10.0.0.1/<unresolved>:2181, unexpected error, closing socket connection\njava.nio.channels.UnresolvedAddressException',
    ]),
    '3.4.14',
    '3.5.9',
  ],
  4921: [
    client([
      CLIENT_STARTS,
      '10:01:08 Client session timed out, have not heard from server in 8001ms for session id 0x0',
    ]),
    '3.9.3',
    '3.9.2',
    '3.9.4',
  ],
  2184: [movedServer('10.0.0.11'), '3.4.10', '3.4.13'],
  706: [manyWatches, '3.4.6', '3.4.7'],
  4889: [
    client([
      '10:00:59 Client will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.',
      javaConnects('10:01:00'),
    ]),
    '3.9.4',
  ],
  5043: [
    following(
      '10:01:00 WARN SecurityUtils: SaslServer will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.',
      `10:01:00.100 WARN ZooKeeperServer: Client /10.0.5.5:40100 failed to SASL authenticate
javax.security.sasl.SaslException: SaslServer is null, cannot evaluate client SASL response.`,
    ),
    '3.9.6',
  ],
};

/** Returns the first incident or problem that is attributed to a known bug. */
async function findNamedBug(files: Files): Promise<{ id: string; words: string; fix: string } | undefined> {
  const { incidents, problems } = await diagnose(files);
  const report = [...incidents, ...problems].find(({ cause }) => cause.knownBug);
  return report && { id: report.cause.knownBug?.id ?? '', words: report.words, fix: report.cause.fix ?? '' };
}

const checkNoBug = async (files: Files): Promise<void> =>
  assert.doesNotMatch(JSON.stringify(await diagnose(files)), /ZOOKEEPER-\d/);

describe('a known bug', () => {
  for (const { id, causes, fixedIn, needsVersion, isAmbiguous } of knownBugs)
    it(`${id} is named for an affected version, and for no other`, async () => {
      for (const cause of causes)
        assert.ok(
          rules.some((rule) => rule.id === cause),
          cause,
        );
      const [scenario, affected, ...unaffected] =
        CASES[Number(id.split('-')[1])] ?? assert.fail('Add a case.');
      const report = await findNamedBug(scenario(affected));
      assert.equal(report?.id, id);
      for (const version of unaffected)
        assert.notEqual((await findNamedBug(scenario(version)))?.id, id, version);
      if (fixedIn.length === 0) return;
      assert.match(
        report.words,
        new RegExp(`${isAmbiguous ? 'possibly' : 'probably'} ${id}, fixed in ${fixedIn[0]}`),
      );
      const unknown = await findNamedBug(scenario(undefined));
      if (needsVersion) assert.notEqual(unknown?.id, id);
      else assert.match(unknown?.words ?? '', new RegExp(`possibly ${id}`));
    });

  it('has a fix text that gives the workaround first and the upgrade last', async () =>
    assert.match(
      (await findNamedBug(syncFails(SYNC_NPE)('3.8.4')))?.fix ?? '',
      /^The follower retries.*latest release of 3\.9 or a later branch\.$/,
    ));

  it('is reported as the cause of a client session disruption', async () => {
    const { disruptions = [] } = await explainSession(manyWatches('3.4.6'));
    assert.equal(disruptions[0]?.cause.knownBug?.id, 'ZOOKEEPER-706');
  });

  it('is not reported if the jar in a stack trace shows a fixed version', () =>
    checkNoBug(syncFails(`${SYNC_NPE} ~[zookeeper-3.9.4.jar:3.9.4]`)(undefined)));
});

describe('across an upgrade, the diagnosis uses the version of the run that failed', () => {
  const upgraded = (before: string, after: string | undefined, ...rest: readonly string[]): Files =>
    following(
      readsConfig('10:01:00'),
      ...versionLine('10:01:00.050', after),
      failsToLoad('10:01:01', EMPTY_LOG),
      ...rest,
    )(before);

  it('names no bug if that version has the fix', () => checkNoBug(upgraded('3.8.4', '3.9.4')));

  it('names the bug if the fixed version was installed later', async () => {
    const files = upgraded(
      '3.8.4',
      '3.8.4',
      starts('10:02:00'),
      ...versionLine('10:02:00.500', '3.9.4'),
      follows('10:02:02'),
    );
    assert.match((await findNamedBug(files))?.words ?? '', /probably ZOOKEEPER-2332/);
  });

  it('is uncertain if that run logs no version', async () =>
    assert.match((await findNamedBug(upgraded('3.5.9', undefined)))?.words ?? '', /possibly ZOOKEEPER-2332/));
});

describe('ordinary trouble on an affected version is not reported as a bug', () => {
  it('a transaction log that is truncated', () =>
    checkNoBug(
      starting(
        failsToLoad(
          '10:00:01',
          `java.io.EOFException${frames('org.apache.zookeeper.txn.TxnHeader.deserialize')}`,
        ),
      )('3.8.4'),
    ));

  it('one damaged snapshot after a purge', () => checkNoBug(purged('a1')('3.5.10')));

  it('a NullPointerException elsewhere', () =>
    checkNoBug(
      syncFails(
        `java.lang.NullPointerException${frames('com.example.Plugin.apply', `${QUORUM}.Learner.syncWithLeader`)}`,
      )('3.8.4'),
    ));

  it('a server that is down, and returns at the same address', () =>
    checkNoBug(movedServer('10.0.0.1')('3.4.10')));

  it('a name that does not resolve, in a client of unknown version', () =>
    checkNoBug(
      client([
        CLIENT_STARTS,
        '10:01:01 Session 0x0 for server zk1/<unresolved>:2181, unexpected error, closing socket connection',
      ])(undefined),
    ));

  it('epoch files that are old on two servers', () => {
    const log = (myid: number): string =>
      serverLog(
        myid,
        readsConfig('10:00:00'),
        ...versionLine('10:00:00.050', '3.7.0'),
        failsToLoad('10:00:01', OLDER_EPOCH),
      );
    return checkNoBug({ 'zk-1/zookeeper.log': log(1), 'zk-2/zookeeper.log': log(2) });
  });

  it('an epoch file that is older than an epoch which the server has used', () =>
    checkNoBug(
      singleLog(
        starts('10:00:00'),
        ...versionLine('10:00:00.500', '3.7.0'),
        leads('10:00:02', 5),
        readsConfig('10:01:00'),
        failsToLoad('10:01:01', OLDER_EPOCH),
      ),
    ));

  it('a healthy 3.9.3', () => checkNoBug(following()('3.9.3')));
});

describe('the diagnosis of faults that known bugs cause', () => {
  it('reports an internal error during a sync in any version', async () => {
    const files = syncFails(SYNC_NPE)('3.9.4');
    await checkDiagnosis('internal-error/following', files, {
      certainty: 'proven',
      servers: [1],
      words: /internal error.*NullPointerException/,
      evidence: /NullPointer/,
    });
    await checkNoDiagnosis('sync-timeout/init-limit', files);
    await checkNoDiagnosis('internal-error/following', syncFails('java.io.EOFException')('3.8.4'));
  });

  it('reports a single failed sync, unless the outage was long for another reason', async () => {
    const retried = (since: string): Files =>
      following(
        losesLeader(since, 'java.io.EOFException'),
        '10:01:00 INFO QuorumPeer: FOLLOWING',
        losesLeader('10:01:01', SYNC_NPE),
        follows('10:01:02'),
      )('3.8.4');
    assert.equal((await findNamedBug(retried('10:00:59')))?.id, 'ZOOKEEPER-4394');
    await checkNoBug(retried('10:00:20'));
  });

  it('finds a dead vote receiver, which takes effect in the next election', async () => {
    const scenario = (error: string, ...between: readonly string[]): Files =>
      following(
        `${RECEIVER_DIES}\n${error}`,
        ...between,
        losesLeader('10:03:00', 'java.io.EOFException'),
      )('3.5.7');
    const UNDERFLOW = 'java.nio.BufferUnderflowException';
    await checkDiagnosis('internal-error/vote-receiver', scenario(UNDERFLOW), {
      certainty: 'likely',
      words: /found no leader because.*ZOOKEEPER-3769/,
      evidence: /WorkerReceiver/,
      fix: /Restart/,
    });
    await checkNoDiagnosis(
      'internal-error/vote-receiver',
      scenario('java.lang.OutOfMemoryError: Java heap space'),
    );
    const { incidents } = await diagnose(scenario(UNDERFLOW, starts('10:02:00'), follows('10:02:02')));
    assert.notEqual(incidents.at(-1)?.cause.id, 'internal-error/vote-receiver');
  });

  it('finds an election listener that stopped after timeouts', async () => {
    const scenario = (exception: string): Files =>
      following(...listenerFails(exception, '10:01:00'), `10:01:01 ${LISTENER_GIVES_UP}`)('3.4.14');
    await checkDiagnosis(
      'internal-error/election-listener',
      scenario('java.net.SocketTimeoutException: Accept timed out'),
      { certainty: 'proven', words: /stopped listening/, evidence: /leaving the listener/ },
    );
    await checkNoDiagnosis(
      'internal-error/election-listener',
      scenario('java.net.BindException: Address already in use'),
    );
  });

  it('finds a client that cannot connect', async () => {
    await checkDiagnosis('internal-error/client', movedServer('10.0.0.11')('3.4.10'), {
      certainty: 'proven',
      words: /could not connect/,
      evidence: /Opening socket/,
      fix: /client's jar/,
    });
    await checkNoDiagnosis('internal-error/client', movedServer('10.0.0.11')(undefined));
  });

  it('finds a start that ignored the transaction logs', async () => {
    await checkDiagnosis('data-damaged/logs-ignored', trustsEmptySnapshot('3.5.6'), {
      certainty: 'likely',
      words: /without the data/,
      evidence: /during upgrading/,
    });
    await checkNoDiagnosis('data-damaged/logs-ignored', trustsEmptySnapshot('3.5.7'));
  });

  it('finds a slow election, if a quorum was voting', async () => {
    await checkDiagnosis('unreachable-port/slow-election', slowElection(vote('10:01:01', 2))('3.5.7'), {
      certainty: 'likely',
      words: /connections to server 3 timed out/,
      evidence: /Cannot open channel/,
    });
    await checkNoDiagnosis('unreachable-port/slow-election', slowElection()('3.5.7'));
  });
});
