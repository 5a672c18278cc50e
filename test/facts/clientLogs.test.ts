import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  type ClientEvent,
  type ClientLog,
  clientLogsOf,
} from '../../server/src/facts/sessions/clientLogs.ts';
import { sessions as transactionSessions } from '../../server/src/formats/transactions/sessions.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { SessionAnswer } from '../../server/src/protocol/session.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';
import {
  FIRST_SESSION,
  gcLogUntil,
  goLog,
  hbaseLog,
  javaConnects,
  kafkaLog,
  logWriter,
  SECOND_SESSION,
  serversWithSessions,
} from '../support/clientLogs.ts';
import { checkDiagnosis, checkNoDiagnosis, diagnose, type Files, follows } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const SETTINGS: Settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: 'zk-*', value: 'UTC' }] };

async function open(files: Files, settings = SETTINGS) {
  const hasServers = Object.keys(files).some((name) => name.startsWith('zk-'));
  const { snapshot } = await openPaths(
    [new LogFolder(files).path],
    hasServers ? settings : { ...settings, zones: [] },
  );
  const { members } = await snapshot.ensemble();
  return { snapshot, clients: await clientLogsOf(snapshot), servers: members.map(({ node }) => node.name) };
}

async function clientIn(files: Files, settings?: Settings): Promise<ClientLog> {
  const { clients } = await open(files, settings);
  assert.equal(clients.length, 1);
  return clients[0]!;
}

const describeEvent = ({ kind, ms, bytes, state }: ClientEvent): string =>
  [kind, ms ?? bytes ?? state ?? []].flat().join(' ');

/** Returns each session of a log as its id and events, without connection attempts. */
async function sessionsIn(log: string): Promise<string[]> {
  const { sessions } = await clientIn({ 'app/app.log': log });
  return sessions.map(({ id, events }) => {
    const outcomes = events.filter(({ kind }) => kind !== 'connecting' && kind !== 'socket-established');
    return `${id === undefined ? 'none' : `0x${id.toString(16)}`}: ${outcomes.map(describeEvent).join(', ')}`;
  });
}

const utc = (time: string): number => Date.parse(`2026-03-02T${time}Z`);
const LOST = 'Closing socket connection. Attempting reconnect except it is a SessionExpiredException.';
const RECONNECTING = 'closing socket connection and attempting reconnect';
const timeoutMessage = (ms: number): string =>
  `Client session timed out, have not heard from server in ${ms}ms for session id ${FIRST_SESSION}`;

describe('client log lines', () => {
  it("are read from Java 3.6 and later, in Kafka's layout", async () => {
    const log = kafkaLog(
      javaConnects('10:01:00'),
      `10:01:20 ${timeoutMessage(4001)}`,
      `10:01:20.001 Session ${FIRST_SESSION} for sever zk1/10.0.0.1:2181, ${LOST}`,
      `org.apache.zookeeper.ClientCnxn$SessionTimeoutException: ${timeoutMessage(4001)}`,
      '10:01:21 Opening socket connection to server zk2/10.0.0.2:2181.',
      `10:01:24 ${timeoutMessage(3000)}`,
      '10:01:25 Opening socket connection to server zk1/10.0.0.1:2181.',
      `10:01:25.002 Session ${FIRST_SESSION} for server zk1/10.0.0.1:2181, ${LOST}\njava.net.ConnectException: Connection refused`,
      `10:01:30 Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`,
      '10:01:30.001 [ZooKeeperClient Kafka server] Session expired.',
      javaConnects('10:01:31', SECOND_SESSION),
      `10:01:40 Session ${SECOND_SESSION} for server zk1/10.0.0.1:2181, ${LOST}\njava.io.IOException: Packet len 2000000 is out of range!`,
      `10:01:50 Session: ${SECOND_SESSION} closed`,
    );
    assert.deepEqual(await sessionsIn(log), [
      `${FIRST_SESSION}: requested, established, read-timeout 4001, connect-timeout 3000, connection-refused, expired`,
      `${SECOND_SESSION}: requested, established, packet-too-large 2000000, closed`,
    ]);
    const { name, library, address, sessions, events } = await clientIn({ 'broker/server.log': log });
    assert.deepEqual([name, library, address], ['broker', 'Java', '10.0.5.5']);
    assert.deepEqual([sessions[0]?.requestedMs, sessions[0]?.negotiatedMs], [60_000, 6000]);
    assert.equal(events[0]?.connectString, 'zk1:2181,zk2:2181/app');
    const { line, server, client, text } = events[4]!;
    assert.deepEqual(
      [line, server, client, text],
      [4, '10.0.0.1:2181', '10.0.5.5:40100', timeoutMessage(4001)],
    );
  });

  it('are read from Java 3.4, with the pauses that HBase reports', async () => {
    const log = hbaseLog(
      '10:01:00 Socket connection established to zk1/10.0.0.1:2181, initiating session',
      `10:01:00 Session establishment complete on server zk1/10.0.0.1:2181, sessionid = ${FIRST_SESSION}, negotiated timeout = 9000`,
      '10:01:40 We slept 33000ms instead of 3000ms, this is likely due to a long garbage collecting pause',
      '10:01:40 Detected pause in JVM or host machine (eg GC): pause of approximately 29500ms\nNo GCs detected',
      `10:01:40 Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket, ${RECONNECTING}`,
      `10:01:41 Session ${FIRST_SESSION} for server null, unexpected error, ${RECONNECTING}\njava.net.NoRouteToHostException: No route to host`,
      `10:01:42 ABORTING: regionserver:16020-${FIRST_SESSION} received expired from ZooKeeper, aborting`,
    );
    assert.deepEqual(await sessionsIn(log), [
      `${FIRST_SESSION}: established, paused 30000, paused 29500, connection-closed, connection-refused, expired`,
    ]);
  });

  it('are read from Curator over a shaded client, as in Flink', async () => {
    const flinkLog = logWriter(
      (time, fraction, text) =>
        `2026-03-02 ${time},${fraction} INFO  org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.ClientCnxn [] - ${text}`,
    );
    const log = flinkLog(
      javaConnects('10:01:00'),
      `10:01:20 ${timeoutMessage(4001)}`,
      '10:01:20.100 State change: SUSPENDED',
      '10:01:20.200 JobManager for job 7 was revoked leadership.',
      '10:01:26 Session timeout has elapsed while SUSPENDED. Injecting a session expiration. Elapsed ms: 6001.',
      '10:01:26.010 Initiating client connection, connectString=zk1:2181 sessionTimeout=6000 watcher=a.W@1',
      '10:01:26.020 State change: LOST',
      `10:01:27 Session 0x0 for server zk1/10.0.0.1:2181, ${LOST}\njava.io.IOException: Broken pipe`,
    );
    assert.deepEqual(await sessionsIn(log), [
      `${FIRST_SESSION}: requested, established, read-timeout 4001, state-change SUSPENDED, leadership-lost, expiry-injected, state-change LOST`,
      'none: requested, connection-closed',
    ]);
  });

  it('are read from Java at level WARN, in JSON', async () => {
    const jsonLog = logWriter((time, fraction, message) =>
      JSON.stringify({ ts: `2026-03-02T${time}.${fraction}Z`, level: 'WARN', message }),
    );
    const log = jsonLog(
      `10:01:20 ${timeoutMessage(4001)}`,
      `10:01:24 ${timeoutMessage(3000)}`,
      `10:04:00 ${timeoutMessage(4002)}`,
    );
    assert.deepEqual(await sessionsIn(log), [
      `${FIRST_SESSION}: read-timeout 4001, connect-timeout 3000, read-timeout 4002`,
    ]);
  });

  it('are read from the C client', async () => {
    const cLog = logWriter(
      (time, fraction, text) => `2026-03-02 ${time},${fraction}:77(0x7f00aa11bb00):ZOO_INFO@run@12: ${text}`,
    );
    const log = cLog(
      '10:01:00 Initiating client connection, host=zk1:2181 sessionTimeout=9000 watcher=0x55aa sessionId=0 sessionPasswd=<null>',
      '10:01:00 initiated connection to server [10.0.0.1:2181]',
      `10:01:00 session establishment complete on server [10.0.0.1:2181], sessionId=${FIRST_SESSION}, negotiated timeout=9000`,
      '10:01:30 Exceeded deadline by 14000ms',
      '10:01:30 Socket [10.0.0.1:2181] zk retcode=-7, errno=110(Connection timed out): connection to 10.0.0.1:2181 timed out (exceeded timeout by 11000ms)',
      '10:01:31 Socket 10.0.0.2:2181 zk retcode=-4, errno=111(Connection refused): server refused to accept the client',
      `10:01:32 Socket 10.0.0.1:2181 zk retcode=-112, errno=116(Stale file handle): sessionId=${FIRST_SESSION} has expired.`,
    );
    assert.deepEqual(await sessionsIn(log), [
      `${FIRST_SESSION}: requested, established, deadline-exceeded 14000, read-timeout 11000, connection-refused, expired`,
    ]);
    const { events } = await clientIn({ 'app/app.log': log });
    assert.deepEqual(
      new Set(events.slice(1).map(({ server }) => server)),
      new Set(['10.0.0.1:2181', '10.0.0.2:2181']),
    );
  });

  it('are read from go-zookeeper, without the connections of other libraries', async () => {
    const log = goLog(
      '10:01:00 connected to 10.0.0.1:2181',
      `10:01:00 authenticated: id=${BigInt(FIRST_SESSION)}, timeout=8000`,
      '10:01:05 Failed to connect to db:5432: dial tcp 10.0.9.9:5432: connect: connection refused',
      '10:01:10 recv loop terminated: read tcp 10.0.5.6:50200->10.0.0.1:2181: i/o timeout',
      '10:01:11 failed to connect to 10.0.0.2:2181: dial tcp 10.0.0.2:2181: i/o timeout',
      '10:01:20 connected to 10.0.0.1:2181',
      '10:01:20 authentication failed: zk: session has been expired by the server',
      '10:01:21 connected to 10.0.0.2:2181',
      `10:01:21 authenticated: id=${BigInt(SECOND_SESSION)}, timeout=8000`,
    );
    assert.deepEqual(await sessionsIn(log), [
      `${FIRST_SESSION}: established, read-timeout, connect-timeout, expired`,
      `${SECOND_SESSION}: established`,
    ]);
  });

  it('are read from ClickHouse', async () => {
    const log = logWriter(
      (time, _, text) => `2026.03.02 ${time}.000123 [ 51 ] {} <Information> ZooKeeperClient: ${text}`,
    )(
      `10:01:00 Connected to ZooKeeper at 10.0.0.1:2181 with session_id ${BigInt(FIRST_SESSION)}`,
      '10:01:30 Code: 999. Coordination::Exception: Operation timeout (no response in 10000 ms) for request Get for path: /t',
      `10:01:30 Finalizing session ${BigInt(FIRST_SESSION)}. finalization_started: false, queue_finished: false, reason: 'Exception in receiveThread'`,
    );
    assert.deepEqual(await sessionsIn(log), [
      `${FIRST_SESSION}: established, read-timeout 10000, expiry-injected`,
    ]);
  });

  it('are read from kazoo, whose sessions are matched by time and server', async () => {
    const log = logWriter(
      (time, fraction, text) => `2026-03-02 ${time},${fraction} INFO kazoo.client: ${text}`,
    )(
      '10:00:59.990 Connecting to zk1(10.0.0.1):2181, use_ssl: False',
      '10:01:00.020 Zookeeper connection established, state: CONNECTED',
      '10:02:00 Connection dropped: outstanding heartbeat ping not received',
      '10:02:59 Session has expired',
      '10:02:59 Zookeeper session closed, state: EXPIRED_SESSION',
      '10:02:59.990 Connecting to 10.0.0.3:2181',
      '10:03:00.020 Zookeeper connection established, state: CONNECTED',
    );
    assert.deepEqual(await sessionsIn(log), [
      'none: established, read-timeout, expired',
      'none: established',
    ]);
    const { sessions } = await clientIn({ ...serversWithSessions(), 'worker/app.log': log });
    // The second session is not matched: server 2 created it, but this client connected to server 3.
    assert.deepEqual(
      sessions.map(({ id }) => id),
      [BigInt(FIRST_SESSION), undefined],
    );
  });

  it('continue across a rotation', async () => {
    const { events } = await clientIn({
      'broker/server.log.2026-03-02-09': kafkaLog(javaConnects('09:59:00')),
      'broker/server.log': kafkaLog('10:00:01 Rolled a segment', `10:01:20 ${timeoutMessage(4001)}`),
    });
    assert.deepEqual([events.at(-1)?.kind, events.at(-1)?.server], ['read-timeout', '10.0.0.1:2181']);
  });

  it('are not found in a program that only uses similar words', async () => {
    const log = goLog(
      '10:01:00 Connected to 10.0.0.1:2181',
      '10:01:01 Session has expired',
      '10:01:02 State change: CONNECTED',
      '10:01:03 Authentication failed: EOF',
    );
    assert.deepEqual((await open({ 'web/app.log': log })).clients, []);
  });
});

describe("a client's clock", () => {
  const filesWithClientAhead = {
    ...serversWithSessions(),
    'app/app.log': kafkaLog(javaConnects('15:31:07')),
  };

  it('gets its time zone and offset from a session that the servers logged too, and so does its GC log', async () => {
    const { snapshot, clients } = await open({
      ...filesWithClientAhead,
      'app/gc.log': gcLogUntil('15:32:07', '+0530'),
    });
    const [{ clock, events, isAligned, gcLogs }] = clients as [ClientLog];
    assert.deepEqual([clock.zone.name, isAligned], ['+05:30', true]);
    assert.ok(Math.abs(events.at(-1)!.at - utc('10:01:00.040')) < 100);
    const allLogs = [...gcLogs, ...(await snapshot.datedLogs()), ...(await snapshot.dateOtherLogs())];
    const appLogs = allLogs.filter(({ log }) => log.uri.includes('/app/'));
    assert.deepEqual(
      appLogs.map((datedLog) => Math.round(datedLog.clock.offsetMs / 100)),
      [70, 70, 70],
    );
    assert.match(clock.error?.notes[0] ?? '', /^The clock of app is 7.* ahead of the servers \(corrected\)/);
  });

  it('gets a time zone but no offset if clock corrections are turned off', async () => {
    const { clock, isAligned } = await clientIn(filesWithClientAhead, { ...SETTINGS, correctsClocks: false });
    assert.deepEqual([clock.zone.name, clock.offsetMs, isAligned], ['+05:30', 0, false]);
    assert.match(clock.zone.reason, new RegExp(`creation of session ${FIRST_SESSION}`));
  });

  it('is not shifted by a slow reply, a reconnect or timestamps in whole seconds', async () => {
    const slow = kafkaLog(javaConnects('10:01:00').replace('10:01:00.040', '10:01:04'));
    const reconnect = kafkaLog(javaConnects('10:02:30').split('\n').slice(1).join('\n'));
    const coarse = goLog(
      '10:01:00 Connected to 10.0.0.1:2181',
      `10:01:00 Authenticated: id=${BigInt(FIRST_SESSION)}, timeout=8000`,
    );
    for (const log of [slow, reconnect, coarse])
      assert.equal((await clientIn({ ...serversWithSessions(), 'app/app.log': log })).clock.offsetMs, 0);
  });

  it('with whole-second timestamps still matches a line to an incident that began later in that second', async () => {
    const losesLeader = (time: string): string =>
      `${time} WARN Follower: Exception when following the leader\njava.io.EOFException\n${time} INFO QuorumPeer: LOOKING`;
    const folder = new LogFolder({
      ...serversWithSessions({ 1: [losesLeader('10:02:00.800'), follows('10:02:04')] }),
      'app/app.log': goLog('10:01:00 started', '10:02:00 Recv loop terminated: err=EOF'),
    });
    const { out } = await runCli(['correlate', '--at', 'app/app.log:2', '.', '--json', '--zone', 'UTC'], {
      cwd: folder.path,
    });
    assert.equal((JSON.parse(out) as Correlation).incident?.first.myid, 1);
  });
});

describe('a client application', () => {
  const application = {
    'app/app.log': kafkaLog(javaConnects('10:01:00')),
    'app/gc.log': gcLogUntil('10:02:00'),
  };

  it('is not a server, and its GC pause is not an incident', async () => {
    assert.deepEqual((await open({ ...serversWithSessions(), ...application })).servers, [
      'zk-1',
      'zk-2',
      'zk-3',
    ]);
    assert.deepEqual((await diagnose(application)).incidents, []);
  });

  it("is not a server even if it logs in the servers' layout", async () => {
    const log = logWriter(
      (time, fraction, text) =>
        `2026-03-02 ${time},${fraction} [myid:] - INFO  [main:ClientCnxn$SendThread@959] - ${text}`,
    );
    const { servers, clients } = await open({ 'cli/cli.log': log(javaConnects('10:01:00')) });
    assert.deepEqual([servers, clients.map(({ name }) => name)], [[], ['cli']]);
  });

  it("on a server's host has only the GC log that is named after it", async () => {
    const { gcLogs } = await clientIn({
      ...serversWithSessions(),
      'zk-1/server.log': application['app/app.log'],
      'zk-1/kafkaServer-gc.log': gcLogUntil('10:02:00'),
      'zk-1/gc.log': gcLogUntil('10:04:00'),
    });
    assert.deepEqual(
      gcLogs.map(({ log }) => log.uri.split('/').at(-1)),
      ['kafkaServer-gc.log'],
    );
  });

  it('is left out of the GC verdicts and clock notes for a time at which it logged nothing', async () => {
    const folder = new LogFolder({
      ...serversWithSessions(),
      'app/app.log': kafkaLog(javaConnects('10:01:07')),
      'app/gc.log': gcLogUntil('10:02:00'),
    });
    const correlateAt = async (time: string): Promise<Correlation> => {
      const args = ['correlate', '--at', `2026-03-02T${time}Z`, '.', '--json', '--zone', 'UTC'];
      return JSON.parse((await runCli(args, { cwd: folder.path })).out) as Correlation;
    };
    const [paused, silent] = [await correlateAt('10:01:53'), await correlateAt('10:04:00')];
    assert.deepEqual(
      paused.gc?.map(({ node }) => node),
      ['app', 'zk-1', 'zk-2', 'zk-3'],
    );
    assert.match(paused.window.notes?.join() ?? '', /clock of app/);
    assert.deepEqual(
      silent.gc?.map(({ node }) => node),
      ['zk-1', 'zk-2', 'zk-3'],
    );
    assert.doesNotMatch(silent.window.notes?.join() ?? '', /clock of app/);
  });

  it('counts among the logs that mention a session', async () => {
    const { out, err } = await runCli(['session', FIRST_SESSION, '.', '--json'], {
      cwd: new LogFolder(application).path,
    });
    assert.equal((JSON.parse(out) as SessionAnswer).logs?.seen?.logs, 1);
    assert.doesNotMatch(err, /no logs found/);
  });

  it('that logs its own pause is listed as a problem only if there are no server logs', async () => {
    const files = {
      'hbase/hbase.log': hbaseLog(
        `10:01:20 ${timeoutMessage(12_000)}`,
        '10:01:20.100 We slept 15000ms instead of 3000ms',
      ),
    };
    await checkDiagnosis('jvm-pause/application', files, {
      certainty: 'possible',
      words: /^The JVM of hbase paused for 12 s/,
      evidence: /We slept/,
    });
    await checkNoDiagnosis('jvm-pause/application', { ...serversWithSessions(), ...files });
  });

  it("has no name if it is pasted together with a server's lines", async () => {
    const input = [
      '2026-03-02 01:00:40,000 WARN  [JvmPauseMonitor] util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 31000ms',
      '2026-03-02 01:00:40,200 FATAL [regionserver16020] regionserver.HRegionServer: ABORTING region server db7,16020,1: org.apache.hadoop.hbase.YouAreDeadException',
      '2026-03-02 08:00:00,000 [myid:2] - INFO  [main:QuorumPeer@1158] - tickTime set to 3000',
      '2026-03-02 08:00:00,001 [myid:2] - INFO  [main:QuorumPeer@1204] - minSessionTimeout set to -1',
      '2026-03-02 08:00:00,001 [myid:2] - INFO  [main:QuorumPeer@1215] - maxSessionTimeout set to -1',
    ].join('\n');
    const { out } = await runCli(['incidents', '-'], { input });
    assert.match(out, /The JVM of the client paused for 31 s/);
    assert.doesNotMatch(out, /#application/);
  });
});

it('the transaction log parser ignores session 0x0, under which servers remove container znodes', () => {
  const line = (id: string): string =>
    `2026-03-02T10:01:00.000Z session ${id} cxid 0x0 zxid 0x100000009 delete /a`;
  assert.deepEqual(transactionSessions.parseLine(line(FIRST_SESSION)), { ids: [BigInt(FIRST_SESSION)] });
  assert.equal(transactionSessions.parseLine(line('0x0')), undefined);
});
