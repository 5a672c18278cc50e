import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { ERROR_CODES } from '../../server/src/zookeeper/exceptions/errorCodes.ts';
import { readException } from '../../server/src/zookeeper/exceptions/readException.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Expected,
  type Files,
  serverLog,
} from '../support/diagnosis.ts';

const frames = (...names: readonly string[]): string =>
  names.map((name) => `\tat org.apache.zookeeper.${name}(Source.java:10)`).join('\n');
const onServer = (line: string): string => serverLog(2, `10:01:00 ${line}`);
const inApplication = (logger: string, message: string): string =>
  `2026-03-02 10:01:00,000 WARN [main] ${logger} - ${message}\n`;
const CLIENT = 'org.apache.zookeeper.ClientCnxn';
const closing = (session: string): string =>
  inApplication(
    CLIENT,
    `Session ${session} for server zk-1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.`,
  );

/** Returns the sentences and the advice for a paste, without what they quote from it. */
async function answerTo(text: string): Promise<string> {
  const { incidents, problems } = await diagnose({ 'paste.log': `${text}\n` });
  return [...incidents, ...problems]
    .map(({ words, cause }) => `${words} ${cause.fix}`)
    .join('\n')
    .replaceAll(/“[^”]*”/g, '“”');
}

/** Faults of the process that logs them, and what the answer must say. */
const OWN_FAULTS: readonly (readonly [exception: string, meaning: RegExp])[] = [
  ['java.net.SocketException: Too many open files', /file descriptors|open files/],
  ['java.lang.OutOfMemoryError: Java heap space', /out of (?:heap|memory)/],
  ['java.lang.OutOfMemoryError: unable to create new native thread', /another thread|a thread|threads/],
  ['java.lang.NoClassDefFoundError: io/netty/channel/Channel', /JAR is missing/],
  ['java.lang.NoSuchMethodError: io.netty.buffer.ByteBuf.touch()', /incompatible JAR/],
  ['java.io.IOException: No space left on device', /disk/i],
  [
    'org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager',
    /key ?store/i,
  ],
  [
    'java.lang.RuntimeException: javax.security.auth.login.LoginException: Clock skew too great (37)',
    /Synchronize the clocks/,
  ],
];

/** Faults of the other end, or on the way to it. */
const REMOTE_FAULTS: typeof OWN_FAULTS = [
  ['java.net.ConnectException: Connection timed out', /firewall/],
  ['java.net.NoRouteToHostException: No route to host', /firewall/],
  ['java.net.UnknownHostException: zk-1.example.org', /resolve/],
  ['javax.net.ssl.SSLHandshakeException: PKIX path building failed', /not trust/],
];

type Context = readonly [name: string, above: string, trace: string];
const FOLLOWING = frames('server.quorum.Learner.connectToLeader', 'server.quorum.Follower.followLeader');
const STARTING = frames('server.ZooKeeperServerMain.runFromConfig');
const SENDING = frames('ClientCnxn$SendThread.run');

const CONTEXTS: Readonly<Record<'server' | 'client', readonly Context[]>> = {
  server: [
    ['a lost leader', onServer('WARN Follower: Exception when following the leader'), FOLLOWING],
    [
      'a lost learner',
      onServer('ERROR LearnerHandler: Unexpected exception in LearnerHandler: '),
      frames('server.quorum.LearnerHandler.run'),
    ],
    [
      'an election',
      onServer('WARN QuorumCnxManager: Cannot open channel to 1 at election address /10.0.0.1:3888'),
      frames('server.quorum.QuorumCnxManager.connectOne'),
    ],
    [
      'a failed start',
      onServer('ERROR ZooKeeperServerMain: Unexpected exception, exiting abnormally'),
      STARTING,
    ],
    [
      'a dead thread',
      onServer('ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:2'),
      frames('server.SyncRequestProcessor.run'),
    ],
    ['an unknown message', onServer('WARN Learner: Something went wrong'), FOLLOWING],
    ['the same line', `${onServer('WARN Learner: Giving up:').trim()} `, ''],
    ["an application's message", inApplication('com.example.Boot', 'No coordinator'), STARTING],
    ['no message', '', FOLLOWING],
  ],
  client: [
    ['an attempt', closing('0x0'), SENDING],
    ['a session', closing('0x100000a1b2c0001'), SENDING],
    [
      "Netty's message",
      inApplication('io.netty.channel.ChannelInitializer', 'Failed to initialize a channel.'),
      frames('ClientCnxnSocketNetty$ZKClientPipelineFactory.initChannel'),
    ],
    [
      "an application's message",
      inApplication('com.example.Boot', 'No registry'),
      frames('ZooKeeper.<init>'),
    ],
    ['the same line', `${inApplication(CLIENT, 'Giving up:').trim()} `, ''],
    ['no message', '', SENDING],
  ],
};

const BLAMES_PEER = /closed the connection|went silent|refused the connection|firewall/;
const BLAMES_SELF = /-Xmx|ulimit|JAR/;

for (const [side, contexts] of Object.entries(CONTEXTS))
  describe(`an exception of a ${side}`, () => {
    const otherSide =
      side === 'server'
        ? /^The (?:client|application)/m
        : /^(?:Server|The server|A follower)|dataDir|Restart/m;
    for (const [name, above, trace] of contexts)
      it(`is explained under ${name}, and blamed on the right side`, async () => {
        const wrong: string[] = [];
        for (const fault of [...OWN_FAULTS, ...REMOTE_FAULTS]) {
          const [exception, meaning] = fault;
          const answer = await answerTo(`${above}${exception}\n${trace}`.trimEnd());
          const blame = OWN_FAULTS.includes(fault) ? BLAMES_PEER : BLAMES_SELF;
          if (!meaning.test(answer) || blame.test(answer) || otherSide.test(answer))
            wrong.push(`${exception} → ${answer}`);
        }
        assert.deepEqual(wrong, []);
      });
  });

describe('the reader of exceptions', () => {
  const titleOf = (...lines: readonly string[]): string | undefined => readException(lines)?.failure?.title;

  it('takes the innermost cause, but not a suppressed one', () =>
    assert.equal(
      titleOf(
        'java.io.IOException: Broken pipe',
        'Caused by: java.lang.OutOfMemoryError',
        '\tSuppressed: java.io.EOFException',
        '\tCaused by: java.net.BindException',
      ),
      'Out of memory',
    ));

  it('prefers the key store to the file error that caused its failure', () =>
    assert.equal(
      titleOf(
        'a.X509Exception$KeyManagerException: java.io.FileNotFoundException: /k.jks (Permission denied)',
      ),
      'Unusable key store',
    ));

  it('ignores a class that a sentence or a frame mentions', () =>
    assert.equal(readException([closing('0x0'), frames('KeeperException.create')]), undefined));

  it('goes by the first frame if the text is too general', async () => {
    const thrownIn = (exception: string, frame: string): Promise<string> =>
      answerTo(`${closing('0x0')}java.${exception}\n\tat ${frame}(A.java:1)`);
    assert.match(
      await thrownIn('lang.NullPointerException', 'java.base/jdk.internal.platform.CgroupMetrics.get'),
      /bug in the JDK/,
    );
    assert.match(await thrownIn('lang.NullPointerException', 'com.example.Hosts.next'), /It was thrown in/);
    assert.match(
      await thrownIn('io.IOException: Verbindung zurückgesetzt', 'sun.nio.ch.SocketDispatcher.read0'),
      /closed the connection/,
    );
  });

  it('raises no alarm for a closing client or a missing AdminServer', async () => {
    const closed = inApplication(
      CLIENT,
      'An exception was thrown while closing send thread for session 0x100000a1b2c0001.',
    );
    assert.equal(await answerTo(`${closed}java.io.IOException: Connection reset by peer\n${SENDING}`), '');
    assert.equal(
      await answerTo(
        `${onServer('WARN AdminServerFactory: Unable to load jetty, not starting JettyAdminServer')}java.lang.NoClassDefFoundError: a/B`,
      ),
      '',
    );
  });

  it('knows every error code', async () => {
    for (const { name, text = name } of ERROR_CODES) {
      const exception = `org.apache.zookeeper.KeeperException$${name}Exception: KeeperErrorCode = ${text} for /a`;
      assert.ok(readException([exception])?.failure?.check, name);
      assert.match(
        await answerTo(inApplication('com.example.Job', 'Failed') + exception),
        new RegExp(`${name}|had expired|no connection|no answer`),
      );
    }
  });

  for (const [reason, advice] of [
    ['Clock skew too great (37) - PROCESS_TGS', /NTP/],
    ['Server not found in Kerberos database (7) - UNKNOWN_SERVER', /reverse DNS/],
    ['Failed to find any Kerberos tgt', /kinit/],
    ['Connection refused', /port 88/],
    ['Checksum failed', /key version/],
  ] as const)
    it(`advises on the Kerberos reason "${reason}"`, async () => {
      const answer = await answerTo(
        `${inApplication(CLIENT, 'SASL authentication with Zookeeper Quorum member failed.')}javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: No valid credentials provided (Mechanism level: ${reason})]`,
      );
      assert.match(answer, advice);
      assert.doesNotMatch(answer, /server's log has the reason|\n/);
    });
});

describe('an exception under an unknown message', () => {
  const paste = (exception: string): Files => ({
    'paste.log': `${onServer('WARN QuorumPeer: Oh dear')}java.${exception}\n`,
  });
  const stated: Expected = {
    certainty: 'proven',
    servers: [2],
    words: /^Server 2 logged “/,
    evidence: /Oh dear/,
  };

  it('gets the category that it states', async () => {
    await checkDiagnosis('memory/exception', paste('io.IOException: Cannot allocate memory'), stated);
    await checkDiagnosis(
      'file-limit/exception',
      paste('io.IOException: Accept failed\n\tCaused by: java.io.IOException: 打开的文件过多'),
      stated,
    );
    await checkDiagnosis('disk/exception', paste('io.FileNotFoundException: /a (Permission denied)'), stated);
    await checkDiagnosis('data-damaged/exception', paste('io.IOException: CRC corruption'), stated);
    await checkDiagnosis('internal-error/exception', paste('lang.NoClassDefFoundError: a/B'), stated);
    await checkDiagnosis(
      'tls/exception',
      paste('security.cert.CertificateExpiredException: NotAfter'),
      stated,
    );
    await checkDiagnosis('auth/exception', paste('io.IOException: Ticket expired (32)'), stated);
    await checkDiagnosis('dns/exception', paste('net.UnknownHostException: zk-1'), stated);
    await checkDiagnosis(
      'bind-address/exception',
      paste('net.BindException: Address already in use'),
      stated,
    );
    await checkDiagnosis('network/exception', paste('net.SocketException: Permission denied'), stated);
    await checkDiagnosis(
      'unknown/exception',
      paste('lang.InterruptedException: Timeout while waiting for epoch from quorum'),
      { ...stated, words: /no majority joined/ },
    );
  });

  it('does not get that of a similar one', async () => {
    await checkNoDiagnosis('memory/exception', paste('lang.StackOverflowError'));
    await checkNoDiagnosis('file-limit/exception', paste('io.IOException: Too many links'));
    await checkNoDiagnosis('disk/exception', paste('net.SocketException: Permission denied'));
    await checkNoDiagnosis('data-damaged/exception', paste('io.EOFException'));
    await checkNoDiagnosis(
      'internal-error/exception',
      paste('lang.NoClassDefFoundError: Could not initialize class a.B'),
    );
    await checkNoDiagnosis('tls/exception', paste('net.ssl.SSLException: Connection reset'));
    await checkNoDiagnosis('auth/exception', paste('io.IOException: Checksum failed'));
    await checkNoDiagnosis('dns/exception', paste('net.NoRouteToHostException'));
    await checkNoDiagnosis(
      'bind-address/exception',
      paste('net.ConnectException: Cannot assign requested address'),
    );
    await checkNoDiagnosis('network/exception', paste('net.ConnectException: Connection refused'));
    await checkNoDiagnosis('unknown/exception', paste('lang.InterruptedException'));
  });

  it('rules out an all-clear in whole logs, unless a client caused it', async () => {
    const logs = (exception: string): Files =>
      ensemble({ 2: ['10:01:00 WARN QuorumPeer: Oh dear', `java.${exception}`] });
    const { problems, notes } = await diagnose(logs('io.IOException: Input/output error'));
    assert.match(problems[0]?.words ?? '', /Input\/output error.*disk or its file system/);
    assert.match(notes.join(' '), /but there are problems/);
    const reset = await diagnose(logs('net.SocketException: Connection reset'));
    assert.doesNotMatch(reset.notes.join(' '), /not explained|there are problems/);
    for (const unexplained of ['lang.NullPointerException', 'util.OddException: no idea'])
      assert.match(
        (await diagnose(logs(unexplained))).notes.join(' '),
        /some warnings or errors are not explained/,
      );
  });

  it('is not needed to rule out an all-clear: an unknown warning does, unlike a harmless one', async () => {
    const answerTo = (message: string): ReturnType<typeof diagnose> =>
      diagnose(ensemble({ 2: [`10:01:00 WARN QuorumPeer: ${message}`] }));
    const { notes, patterns } = await answerTo('Oh dear');
    assert.match(notes.join(' '), /some warnings or errors are not explained/);
    assert.deepEqual(
      patterns.map(({ template, unknown }) => [template, unknown]),
      [['Oh dear', true]],
    );
    for (const harmless of ['Empty contextPath', 'Clobbering already-set QuorumCnxManager'])
      assert.doesNotMatch((await answerTo(harmless)).notes.join(' '), /not explained/);
  });

  it('of another library is no cause, but is quoted', async () => {
    const text = `${inApplication(CLIENT, 'Opening socket connection to server zk-1/10.0.0.1:2181.')}${inApplication('com.example.Mail', 'Not sent')}java.net.UnknownHostException: mail\n`;
    const { problems, notes } = await diagnose({ 'paste.log': text });
    assert.deepEqual(problems, []);
    assert.match(notes.join(' '), /UnknownHostException: mail.*not known/);
  });
});

it("a broker's id that another session owns is a problem, unlike a lost race for the controller", async () => {
  const taken = (path: string): Files => ({
    ...ensemble(),
    'broker/server.log': inApplication(
      'kafka.zk.KafkaZkClient',
      `Error while creating ephemeral at ${path}, node already exists and owner '1' does not match current session '2'`,
    ),
  });
  await checkDiagnosis('client-request/znode-owned', taken('/brokers/ids/3'), {
    certainty: 'proven',
    words: /earlier session/,
    evidence: /ids\/3/,
  });
  await checkNoDiagnosis('client-request/znode-owned', taken('/controller'));
});

describe('the times in a paste', () => {
  const paste = (...lines: readonly string[]): Files => ({ 'paste.log': serverLog(1, ...lines) });
  const steps = [
    'Follower: shutdown called',
    'ZooKeeperServer: shutting down',
    'CommitProcessor: Shutting down',
  ];
  const every25Seconds = (lines: readonly string[]): Files =>
    paste(...lines.map((line, index) => `10:01:${['00', '25', '50'][index]} INFO ${line}`));

  it('show a stalled thread, unless its steps are from different shutdowns', async () => {
    await checkDiagnosis('frozen/slow-steps', every25Seconds(steps), {
      certainty: 'likely',
      words: /stalled.*took 25/,
      evidence: /shutting down/,
    });
    await checkNoDiagnosis('frozen/slow-steps', every25Seconds(steps.toReversed()));
    await checkNoDiagnosis(
      'frozen/slow-steps',
      every25Seconds(['QuorumPeer: LOOKING', 'QuorumPeer: FOLLOWING']),
    );
  });

  it('show a frozen client, unless its sessions noticed on time', async () => {
    const silences = (...all: readonly number[]): Promise<string> =>
      answerTo(
        all
          .map((ms, index) =>
            inApplication(
              CLIENT,
              `Client session timed out, have not heard from server in ${ms}ms for session id 0x100000a1b2c000${index}`,
            ),
          )
          .join(''),
      );
    assert.match(await silences(95_210, 97_940), /client paused or froze/);
    assert.match(await silences(734_500), /12 min 15 s without an answer.*Possible causes: a pause/);
    assert.doesNotMatch(await silences(800_002), /client paused or froze|a pause of the client/);
    assert.doesNotMatch(await silences(26_668, 26_671), /client paused or froze/);
    assert.doesNotMatch(await silences(20_004, 26_671), /client paused or froze/);
  });

  it('show a session that expired just before a dropout', async () => {
    const expiredAt = (time: string): Promise<string> =>
      answerTo(
        serverLog(
          3,
          `${time} INFO ZooKeeperServer: Expiring session 0x100000a1b2c0001, timeout of 6000ms exceeded`,
          '10:01:00 WARN LearnerHandler: ******* GOODBYE /10.0.0.1:40000 ********',
        ),
      );
    assert.match(await expiredAt('10:00:58'), /0x100000a1b2c0001 expired 2 s before/);
    assert.doesNotMatch(await expiredAt('10:00:00'), /expired/);
  });

  it('show a follower that took over from a silent leader, although a line is repeated', async () => {
    const lost = '10:01:00 WARN Follower: Exception when following the leader';
    const leading = (time: string): string =>
      `${time} INFO QuorumPeer: Peer state changed: leading - broadcast`;
    const text =
      serverLog(1, lost) +
      serverLog(3, leading('09:50:00')) +
      serverLog(1, lost, 'java.net.SocketTimeoutException: Read timed out', leading('10:01:02'));
    assert.match(
      await answerTo(text),
      /leader went silent.*Server 1 then became the leader.*2 s.*host of the leader/,
    );
  });
});

it('an error right after the banner of the start script is a failed start', async () => {
  const banner = 'ZooKeeper JMX enabled by default\nUsing config: /conf/zoo.cfg\n';
  assert.match(
    await answerTo(`${banner}library initialization failed - unable to allocate file descriptor table`),
    /Lower the nofile limit/,
  );
  assert.match(
    await answerTo(`${banner}java: error while loading shared libraries: libjli.so`),
    /probably did not start/,
  );
  assert.equal(await answerTo(`${banner}Starting zookeeper ... STARTED`), '');
});

it("a client bug is the only cause of its line, and Dubbo's date begins with the day", async () => {
  const { problems } = await diagnose({
    'paste.log':
      '[17/05/23 10:01:00:120 UTC] main WARN zookeeper.ClientCnxn: Session 0x0 for server localhost/<unresolved>:2181, unexpected error, closing socket connection and attempting reconnect\njava.nio.channels.UnresolvedAddressException\n',
  });
  assert.deepEqual(
    problems.map(({ cause, from }) => [cause.knownBug?.id, new Date(from).getUTCFullYear()]),
    [['ZOOKEEPER-3779', 2023]],
  );
});

it('a paste without a cause names a known bug that its lines fit', async () => {
  const waiting = onServer('INFO FastLeaderElection: Notification time out: 60000');
  const yielded = onServer(
    'INFO QuorumCnxManager: Have smaller server identifier, so dropping the connection: (3, 2)',
  );
  assert.match(await answerTo(yielded + waiting), /also occur with ZOOKEEPER-2164/);
  assert.doesNotMatch(await answerTo(waiting), /ZOOKEEPER-/);
});

it("a broker's error is found in a file that has mostly its server's lines", async () => {
  const line = (text: string): string => `[2026-03-02 10:01:00,000] ${text}\n`;
  const server = line(
    'INFO Creating new log file: log.1 (org.apache.zookeeper.server.persistence.FileTxnLog)',
  );
  const broker = line(
    'ERROR Error while creating ephemeral at /brokers/ids/1, node already exists (kafka.zk.KafkaZkClient)',
  );
  assert.match(
    await answerTo(server.repeat(20) + broker.replace(':00,', ':05,')),
    /broker could not register/,
  );
});
