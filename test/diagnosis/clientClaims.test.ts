import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  FIRST_SESSION,
  gcLogUntil,
  hbaseLog,
  javaConnects,
  kafkaLog,
  logWriter,
  serversWithSessions,
} from '../support/clientLogs.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { explainSession } from '../support/sessionDiagnosis.ts';

const app = (...lines: readonly string[]): Files => ({
  'app/app.log': hbaseLog('10:00:00 Starting', ...lines),
});
const closes = (time: string): string =>
  `${time} Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket`;
const expires = (time: string): string =>
  `${time} Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`;
const fails = (
  time: string,
  port = 2181,
  reason = 'ConnectException: Connection refused',
  id = '0x0',
): string =>
  `${time} Opening socket connection to server zk1/10.0.0.1:${port}.
${time} Session ${id} for server null, unexpected error, closing socket connection and attempting reconnect
java.net.${reason}`;
const fenced = (text: string): string => `Seen here:\n\`\`\`\n${text.trim()}\n\`\`\`\n`;

/** Returns all sentences and advice of an answer. */
async function said(files: Files, options?: readonly string[]): Promise<string> {
  const { incidents, problems, notes } = await diagnose(files, options);
  return [...[...incidents, ...problems].flatMap(({ words, cause }) => [words, cause.fix]), ...notes]
    .join('\n')
    .replaceAll('\u00a0', ' ');
}

const STANDALONE = [
  '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
  '10:00:00.100 INFO ZooKeeperServerMain: Starting server',
  '10:00:00.200 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
];
const serves = (time: string): string =>
  `${time} INFO ZooKeeperServer: Established session 0x7a1b2c0007 with negotiated timeout 6000 for client /10.0.5.9:4000`;
const standaloneLog = (...lines: readonly string[]): string =>
  serverLog(0, ...lines).replaceAll('myid:0', 'myid:');

describe('a GC pause that a client notices late', () => {
  const files = (connectedAt: string): Files => ({
    ...app(javaConnects(connectedAt), closes('10:02:20'), expires('10:02:26')),
    'app/gc.log': gcLogUntil('10:02:00'),
  });

  it('explains the expiry', async () => assert.match(await said(files('10:01:00')), /paused 20 s for GC/));
  it('does not explain that of a later session', async () =>
    assert.doesNotMatch(await said(files('10:02:05')), /for GC/));
});

describe('a gap in a steady log', () => {
  const beats = Array.from({ length: 25 }, (_, index) => `10:00:${10 + 2 * index} Sent heartbeat ${index}`);
  const log = (...lines: readonly string[]): Files => ({
    'app/app.log': hbaseLog(javaConnects('10:00:08'), ...beats, ...lines),
  });

  for (const loss of [
    '11:00:58 State change: SUSPENDED\n11:00:59 State change: LOST',
    `${closes('11:00:58')}\n${expires('11:00:59')}`,
  ])
    it(`explains ${loss.slice(9, 32)}`, () =>
      checkDiagnosis('client-frozen/silent-log', log(loss, '11:01:00 Sent heartbeat 25'), {
        certainty: 'possible',
        words: /logged nothing for 1\sh.*every 2\ss/,
        evidence: /SUSPENDED|Unable to read/,
      }));

  it('is found between rotated files', async () =>
    assert.match(
      await said({
        'app/app.log.1': hbaseLog(...beats),
        'app/app.log': hbaseLog('11:00:58 State change: SUSPENDED', '11:01:00 Sent heartbeat 25'),
      }),
      /logged nothing for 1 h/,
    ));

  it('proves nothing if the application stays idle', async () => {
    await checkNoDiagnosis('client-frozen/silent-log', {
      ...ensemble(),
      ...log('11:00:58 State change: SUSPENDED'),
    });
    assert.doesNotMatch(await said(log('11:00:58 State change: SUSPENDED')), /logged nothing/);
  });
});

describe('a slow first attempt', () => {
  const log = (time: string): Files =>
    app(
      '10:01:00 Initiating client connection, connectString=10.0.0.1:2181 sessionTimeout=6000',
      ...[
        '10:01:05 zookeeper not connected',
        `${time} Opening socket connection to server 10.0.0.1/10.0.0.1:2181. Will not attempt to authenticate using SASL`,
      ].sort(),
    );

  it('may be a lookup', () =>
    checkDiagnosis('dns/client-slow-start', log('10:01:15'), {
      certainty: 'possible',
      words: /waited 15\ss.*Possible causes: a slow reverse DNS lookup/,
      evidence: /Initiating/,
    }));
  it('is not seen in a prompt one', async () => {
    await checkNoDiagnosis('dns/client-slow-start', { ...ensemble(), ...log('10:01:01') });
    assert.doesNotMatch(await said(log('10:01:01')), /DNS/);
  });
});

describe('a refused port', () => {
  const files = (port: number): Files => ({
    'zk/zookeeper.log': standaloneLog(...STANDALONE, serves('10:05:00')),
    ...app(fails('10:02:00', port), fails('10:02:01', port)),
  });

  it("is compared with the server's", () =>
    checkDiagnosis('unreachable-port/client-wrong-port', files(2281), {
      certainty: 'likely',
      words: /2281.*client port is 2181/,
      evidence: /binding to port/,
    }));
  it('is not wrong if the server opened it', async () => {
    await checkNoDiagnosis('unreachable-port/client-wrong-port', files(2181));
    assert.doesNotMatch(await said(files(2181)), /wrong port/);
  });
});

describe('a general sentence', () => {
  it('does not call a failed request normal', async () => {
    for (const code of ['NoNode', 'NodeExists', 'BadVersion']) {
      const text = await said(app(`10:01:00 Update failed: KeeperErrorCode = ${code} for /jobs/7`));
      assert.ok(text.includes(code) && !text.includes('normal'), text);
    }
  });

  it('does not doubt an address that worked', async () =>
    assert.match(
      await said(
        app(
          javaConnects('10:01:00'),
          closes('10:02:00'),
          fails('10:02:01', 2181, 'NoRouteToHostException: No route to host', FIRST_SESSION),
        ),
      ),
      /had a session there/,
    ));

  it('asks for more servers only if the connect string has one', async () => {
    const servers = serversWithSessions({
      1: [
        '10:02:00 INFO NIOServerCnxn: Processing ruok command from /10.0.0.9:40000',
        starts('10:02:20'),
        follows('10:02:22'),
      ],
    });
    const fixFor = async (connects: string): Promise<string> =>
      (
        await explainSession({
          ...servers,
          ...app(connects, closes('10:02:01'), fails('10:02:02', 2181, undefined, FIRST_SESSION)),
        })
      ).disruptions?.[0]?.cause.fix ?? '';
    assert.match(await fixFor(javaConnects('10:01:00').replace(',zk2:2181', '')), /list them all/);
    assert.match(await fixFor(javaConnects('10:01:00')), /^If this was not planned(?!.*list them all)/);
  });

  it('does not call a client frozen that notices its end at once', async () => {
    const servers = serversWithSessions({
      3: [`10:02:00 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
    });
    const after = (time: string): Promise<string> =>
      said({ ...servers, ...app(javaConnects('10:01:00'), closes(time), expires('10:02:09')) });
    assert.match(await after('10:02:00.004'), /so it was running/);
    assert.match(await after('10:02:08'), /paused or froze/);
  });

  it('does not blame the client alone if the server expired its session only on waking', async () => {
    const expiredAt = (time: string): Promise<string> =>
      said({
        ...serversWithSessions({
          3: [`${time} INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
        }),
        ...app(
          javaConnects('10:01:00'),
          `10:02:50 Client session timed out, have not heard from server in 100000ms for sessionid ${FIRST_SESSION}`,
          expires('10:02:52'),
        ),
      });
    assert.match(await expiredAt('10:02:50'), /both the client and the server froze/);
    assert.match(await expiredAt('10:01:17'), /^app paused or froze/);
  });

  it('does not let a session survive that did not exist yet', async () => {
    const [request = '', ...rest] = javaConnects('10:01:05').split('\n');
    const refusal = '10:01:01 Socket error occurred: zk1/10.0.0.1:2181: Connection refused';
    assert.match(
      await said(app(request.replace(':05', ':00'), refusal, ...rest)),
      /connected only after failed/,
    );
  });

  it('does not take a process for frozen whose other session logged meanwhile', async () => {
    const client = (...meanwhile: string[]): Files => ({
      ...ensemble({
        3: ['10:02:06 INFO ZooKeeperServer: Expiring session 0x100000a4c1e0001, timeout of 6000ms exceeded'],
      }),
      ...app(
        '10:01:00 Session establishment complete on server 10.0.0.1/10.0.0.1:2181, session id = 0x100000a4c1e0001, negotiated timeout = 6000',
        '10:01:00 Session establishment complete on server 10.0.0.2/10.0.0.2:2181, session id = 0x200000a4c1e0002, negotiated timeout = 6000',
        ...meanwhile,
        '10:02:10 Unable to read additional data from server sessionid 0x100000a4c1e0001, likely server has closed socket',
        '10:02:11 Unable to reconnect to ZooKeeper service, session 0x100000a4c1e0001 has expired',
      ),
    });
    assert.match(await said(client()), /froze/);
    await checkNoDiagnosis(
      'client-frozen/late',
      client(
        '10:02:05 Client session timed out, have not heard from server in 4002ms for session id 0x200000a4c1e0002',
      ),
    );
  });

  it('does not take a stalled write for a failed attempt', async () => {
    const python = logWriter((time, ms, text) => `2026-03-02 ${time},${ms} WARNING kazoo.client ${text}`);
    const connects = (time: string): string =>
      `${time} Connecting to zk1(10.0.0.1):2181, use_ssl: False\n${time} Zookeeper connection established, state: CONNECTED`;
    const files = {
      'app.log': python(
        connects('10:01:00'),
        '10:02:00 Connection dropped: socket connection broken',
        connects('10:02:01'),
        '10:02:08 Connection time-out: socket time-out during write',
        connects('10:02:09'),
      ),
    };
    assert.equal((await diagnose(files)).problems.length, 1);
    assert.doesNotMatch(await said(files), /firewall/);
  });

  it('does not blame the network if a TCP connection opened, but the handshake timed out', async () => {
    const python = logWriter((time, ms, text) => `2026-03-02 ${time},${ms} WARNING kazoo.client ${text}`);
    const log = python(
      '10:01:00 Connecting to zk1(10.0.0.1):2181, use_ssl: False',
      '10:01:00 Zookeeper connection established, state: CONNECTED',
      '10:02:00 Connection dropped: outstanding heartbeat ping not received',
      '10:02:00 Connecting to zk2(10.0.0.2):2181, use_ssl: False',
      '10:02:03 Connection time-out: socket time-out during read',
      '10:02:03 Connecting to zk3(10.0.0.3):2181, use_ssl: False',
      '10:02:03 Zookeeper connection established, state: CONNECTED',
    );
    const { problems } = await diagnose({ ...ensemble(), 'app/app.log': log });
    assert.deepEqual(
      problems.map(({ cause }) => cause.certainty),
      ['possible'],
    );
    assert.match(problems[0]?.words ?? '', /A new TCP connection opened/);
  });

  it('does not take the missed heartbeat of a second kazoo client for a failed attempt', async () => {
    const python = logWriter((time, ms, text) => `2026-03-02 ${time},${ms} WARNING kazoo.client ${text}`);
    const log = python(
      '10:01:00 Connecting to zk3(10.0.0.3):2181, use_ssl: False',
      '10:01:00 Connecting to zk3(10.0.0.3):2181, use_ssl: False',
      '10:01:00 Zookeeper connection established, state: CONNECTED',
      '10:01:00 Zookeeper connection established, state: CONNECTED',
      '10:02:00 Connection dropped: outstanding heartbeat ping not received',
      '10:02:00 Connecting to zk1(10.0.0.1):2181, use_ssl: False',
      '10:02:01 Connection dropped: outstanding heartbeat ping not received',
      '10:02:01 Connecting to zk2(10.0.0.2):2181, use_ssl: False',
      '10:02:02 Zookeeper connection established, state: CONNECTED',
      '10:02:02 Zookeeper connection established, state: CONNECTED',
    );
    assert.doesNotMatch(await said({ ...ensemble(), 'app/app.log': log }), /cut off|next attempt/);
  });

  it('does not take an HTTP request for a server', async () => {
    const log = serverLog(
      1,
      '10:01:00 INFO QuorumCnxManager$Listener: Received connection request from /10.0.7.7:5000',
      `10:01:00.002 WARN QuorumCnxManager$RecvWorker: Connection broken for id ${Buffer.from('HEAD / H').readBigInt64BE()}, my id = 1`,
    );
    assert.match(
      await said({ 'zookeeper.log': log }),
      /“HEAD \/ H”, the start of an HTTP request.*came from “\/?10\.0\.7\.7:5000/,
    );
  });
});

describe('harmless lines', () => {
  it('do not hide a pause', async () =>
    assert.match(
      await said(
        {
          'notes.md':
            fenced(hbaseLog('10:01:00 We slept 43000ms instead of 3000ms')) +
            fenced(serverLog(1, '10:01:05 INFO QuorumPeer: tickTime set to 2000')),
        },
        ['notes.md'],
      ),
      /paused for 40 s/,
    ));

  it('do not hide a client in the same text', async () =>
    assert.match(
      await said({
        'pasted.log':
          hbaseLog(expires('10:01:00')) +
          serverLog(
            1,
            '10:01:05 INFO QuorumPeer: tickTime set to 2000',
            '10:01:05 INFO QuorumPeer: initLimit set to 10',
          ),
      }),
      /pasted lost session 0x100007a1b2c0001/,
    ));

  it('do not deny an expiry', async () => {
    const text = await said(
      { 'notes.md': fenced(expires('')) + fenced('Opening socket connection to server zk1/10.0.0.1:2181.') },
      ['notes.md'],
    );
    assert.match(text, /expired/);
    assert.doesNotMatch(text, /No failed or lost/);
  });
});

describe('the writer of a line', () => {
  it("is not ZooKeeper for another program's launch error", async () =>
    assert.doesNotMatch(
      await said({
        ...app(javaConnects('10:01:00')),
        'hdfs-zkfd-nn1.out': 'Error: Could not find or load main class zkfd\n',
      }),
      /could not start/,
    ));

  it('is only the server for its stack trace in a shared file', async () => {
    const server = logWriter(
      (time, ms, text) =>
        `[2026-03-02 ${time},${ms}] ${text} (org.apache.zookeeper.server.ZooKeeperServerMain)`,
    );
    const text = await said({
      'server.log':
        kafkaLog(javaConnects('10:00:00')) +
        server(
          '10:01:00 INFO Starting server',
          '10:01:01 ERROR Unable to access datadir, exiting abnormally',
          'org.apache.zookeeper.server.persistence.FileTxnSnapLog$DatadirException: Unable to create data directory /data/version-2',
        ),
    });
    assert.doesNotMatch(text, /The client (?:logged|failed)/);
  });
});

describe("the time zone of an application's GC log", () => {
  const lossAt = async (gcEnd: string): Promise<string> => {
    const files = {
      'app/app.log': hbaseLog(javaConnects('10:08:33'), closes('10:20:00')),
      'app/gc.log': gcLogUntil(gcEnd, '+0300'),
    };
    return new Date((await diagnose(files, [])).problems[0]?.to ?? 0).toISOString().slice(11, 16);
  };

  it('yields to UTC if the log then begins with the JVM', async () =>
    assert.equal(await lossAt('13:10:00'), '10:20'));
  it('holds otherwise', async () => assert.equal(await lossAt('10:10:00'), '07:20'));
});
