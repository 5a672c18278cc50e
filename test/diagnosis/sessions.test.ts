import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { SessionAnswer } from '../../server/src/protocol/session.ts';
import {
  FIRST_SESSION,
  gcLogUntil,
  javaConnects,
  kafkaLog,
  serversWithSessions,
} from '../support/clientLogs.ts';
import { diagnose, type Files, follows, leads } from '../support/diagnosis.ts';
import { checkDiagnosisOfSession, checkNoDiagnosisOfSession } from '../support/sessionDiagnosis.ts';
import { runCli } from '../support/terminal.ts';

const addressOf = (myid: number): string => `zk${myid}/10.0.0.${myid}:2181`;
const dials = (time: string, myid: number): string =>
  `${time} Opening socket connection to server ${addressOf(myid)}.`;
const opens = (time: string, myid: number): string => `${dials(time, myid)}
${time} Socket connection established, initiating session, client: /10.0.5.5:4020${myid}, server: ${addressOf(myid)}`;
const resumes = (time: string, myid: number): string => `${opens(time, myid)}
${time} Session establishment complete on server ${addressOf(myid)}, session id = ${FIRST_SESSION}, negotiated timeout = 6000`;
const timesOut = (time: string, ms: number): string =>
  `${time} Client session timed out, have not heard from server in ${ms}ms for session id ${FIRST_SESSION}`;
const fails = (time: string, myid: number, exception: string): string =>
  `${time} Session ${FIRST_SESSION} for server ${addressOf(myid)}, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.\n${exception}`;
const serverCloses = (time: string, myid: number): string =>
  fails(
    time,
    myid,
    `EndOfStreamException: Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket`,
  );
const serverRefuses = (time: string, myid: number): string =>
  `${dials(time, myid)}\n${fails(time, myid, 'java.net.ConnectException: Connection refused')}`;
const learnsOfExpiry = (time: string): string => `${opens(time, 2)}
${time} Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`;
const client = (...lines: string[]): Files => ({
  'app/app.log': kafkaLog(javaConnects('10:01:00'), ...lines),
});

const EXPIRES = `10:02:06 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`;
const REFUSES = `10:02:21 INFO ZooKeeperServer: Invalid session ${FIRST_SESSION} for client /10.0.5.5:40202, probably expired`;
const HANGS_UP = `10:02:00 WARN NIOServerCnxn: Unexpected exception
EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /10.0.5.5:40100, session = ${FIRST_SESSION}`;
const healthy = serversWithSessions();
const expired = serversWithSessions({ 2: [REFUSES], 3: [EXPIRES] });
const wokeLate = { ...expired, ...client(timesOut('10:02:20.010', 20_500), learnsOfExpiry('10:02:21')) };
const cutOff = client(
  timesOut('10:02:04', 4_002),
  dials('10:02:05', 3),
  timesOut('10:02:07', 2_001),
  learnsOfExpiry('10:02:21'),
);
const moved = client(timesOut('10:02:04', 4_002), resumes('10:02:05', 2));
const pause = (end: string, ms: number): string =>
  `[2026-03-02T${end}+0000][90.000s][info][gc] GC(3) Pause Young (Allocation Failure) 900M->800M(1000M) ${ms}.000ms\n`;

describe('a client that paused or froze', () => {
  const paused = { ...wokeLate, 'app/gc.log': gcLogUntil('10:02:20') };
  const idle = { ...wokeLate, 'app/gc.log': gcLogUntil('10:01:30') };

  it('is diagnosed with a GC pause, and with a session timeout that the servers shortened', () =>
    checkDiagnosisOfSession('client-gc/pause', paused, {
      certainty: 'proven',
      outcome: 'expired',
      words: /paused 20 s for GC\. .*granted only 6 s\. The requested timeout would have been long enough/,
      evidence: /Pause Full|Full GC/,
      fix: /maxSessionTimeout=60000 in “\/conf\/zoo\.cfg” on all servers/,
    }));

  it('is diagnosed with consecutive pauses, each shorter than the timeout', () =>
    checkDiagnosisOfSession(
      'client-gc/pause',
      {
        ...expired,
        ...client(timesOut('10:02:03.010', 4_700), learnsOfExpiry('10:02:07')),
        'app/gc.log': pause('10:02:03.000', 3000) + pause('10:02:06.500', 2900),
      },
      {
        certainty: 'proven',
        outcome: 'expired',
        words: /5\.9 s for GC, in 2 consecutive pauses/,
        evidence: /Expiring/,
      },
    ));

  it('is not diagnosed with a GC pause that ended earlier', () =>
    checkNoDiagnosisOfSession('client-gc/pause', idle));

  it('is reported as frozen if its GC log has no pause at that time', () =>
    checkDiagnosisOfSession('client-frozen/late', idle, {
      certainty: 'proven',
      outcome: 'expired',
      words: /the client froze for up to 20\.5 s\. Its GC log has no pause/,
      evidence: /20500ms/,
    }));

  it('is reported as paused or frozen if it has no GC log', () =>
    checkDiagnosisOfSession('client-frozen/late', wokeLate, {
      certainty: 'proven',
      outcome: 'expired',
      words: /paused or froze/,
      evidence: /20500ms/,
      fix: /Add the client's GC log/,
    }));

  it('is not reported as frozen if it logged its timeout on time', () =>
    checkNoDiagnosisOfSession('client-frozen/late', { ...expired, ...cutOff }));

  it('is listed as a problem, grouped by cause and client', async () => {
    const { problems } = await diagnose(paused);
    assert.deepEqual(
      problems.map(({ title, count }) => [title, count]),
      [['Client GC 20 s · app · session expired', 1]],
    );
  });

  it("is not listed as a problem if only the servers' logs are available", async () =>
    assert.deepEqual((await diagnose(expired)).problems, []));
});

describe('a client that was cut off', () => {
  it('is recognised because it times out on other servers too', () =>
    checkDiagnosisOfSession(
      'client-link/cut',
      { ...expired, ...cutOff },
      { certainty: 'likely', outcome: 'expired', words: /cut off/, evidence: /2001ms/ },
    ));

  it('is rated as possible if only its own log is available', () =>
    checkDiagnosisOfSession('client-link/cut', cutOff, {
      certainty: 'possible',
      outcome: 'expired',
      words: /the servers did not answer.*a network fault/,
      evidence: /2001ms/,
      fix: /Add the servers' logs/,
    }));

  it('was not cut off from a server on its own host', async () => {
    const local = Object.fromEntries(
      Object.entries(cutOff).map(([name, text]) => [
        name,
        text.replace(/\S+:2181/g, 'localhost/127.0.0.1:2181'),
      ]),
    );
    await checkDiagnosisOfSession(
      'server-paused/same-host',
      { ...expired, ...local },
      { certainty: 'possible', outcome: 'expired', words: /or of the whole host/, evidence: /2001ms/ },
    );
    await checkNoDiagnosisOfSession('server-paused/same-host', { ...expired, ...cutOff });
  });

  it('was not cut off if the next server answers', () =>
    checkNoDiagnosisOfSession('client-link/cut', { ...healthy, ...moved }));
});

describe("in the servers' logs alone", () => {
  const killed = serversWithSessions({ 1: [HANGS_UP], 3: [EXPIRES] });

  it('a client that closes its socket and never returns has exited', () =>
    checkDiagnosisOfSession('client-ended/not-closed', killed, {
      certainty: 'likely',
      outcome: 'expired',
      words: /ended without closing/,
      evidence: /closed the socket/,
    }));

  it('a client that comes back has not exited', () =>
    checkNoDiagnosisOfSession(
      'client-ended/not-closed',
      serversWithSessions({ 1: [HANGS_UP], 2: [REFUSES], 3: [EXPIRES] }),
    ));

  it('a paused client cannot be distinguished from one that was cut off', () =>
    checkDiagnosisOfSession('client-silent/session', expired, {
      certainty: 'possible',
      outcome: 'expired',
      words: /no ping was recorded.*a pause of the client, a network fault, or a server/,
      evidence: /Invalid session/,
      fix: /client's log/,
    }));

  it('a client that exited is not reported as merely silent', () =>
    checkNoDiagnosisOfSession('client-silent/session', killed));

  const submits = (time: string): string =>
    `${time} INFO QuorumZooKeeperServer: Submitting global closeSession request for session ${FIRST_SESSION}`;

  it('a closeSession without an expiry is a clean close', () =>
    checkDiagnosisOfSession('closed-in-order/by-client', serversWithSessions({ 1: [submits('10:02:00')] }), {
      certainty: 'proven',
      outcome: 'closed',
      words: /closed its session/,
      evidence: /closeSession/,
      fix: /^$/,
    }));

  it('a closeSession after an expiry is not a clean close', () =>
    checkNoDiagnosisOfSession('closed-in-order/by-client', {
      ...serversWithSessions({ 3: [EXPIRES, submits('10:02:06.001')] }),
      ...client(timesOut('10:02:20', 20_500), `10:02:21 Session: ${FIRST_SESSION} closed`),
    }));
});

describe('trouble on the servers', () => {
  it("a pause of the client's server makes the client give up leadership, but the session survives", () =>
    checkDiagnosisOfSession(
      'server-paused/session',
      {
        ...healthy,
        ...client(
          timesOut('10:02:04', 4_002),
          '10:02:04.100 JobManager akka://jm was revoked leadership.',
          resumes('10:02:05', 2),
        ),
        'zk-1/gc.log': pause('10:02:08.000', 8000),
      },
      {
        certainty: 'proven',
        outcome: 'survived',
        words: /server 1 paused for 8 s.*gave up leadership, although its session lived/,
        evidence: /4002ms/,
      },
    ));

  it('a pause of another follower is not the cause', () =>
    checkNoDiagnosisOfSession('server-paused/session', {
      ...expired,
      'zk-2/gc.log': pause('10:02:08.000', 8000),
    }));

  const startsElection = '10:02:00 INFO QuorumPeer: LOOKING';
  const noQuorum = serversWithSessions({
    1: [startsElection, follows('10:02:20')],
    2: [startsElection, follows('10:02:20')],
    3: [startsElection, leads('10:02:20', 2)],
  });
  const waitingClient = client(
    serverCloses('10:02:00.100', 1),
    serverRefuses('10:02:01', 2),
    serverRefuses('10:02:02', 3),
    resumes('10:02:21', 2),
  );

  it('a lost quorum explains why the server closed the connection', () =>
    checkDiagnosisOfSession(
      'quorum-lost/session',
      { ...noQuorum, ...waitingClient },
      { certainty: 'proven', outcome: 'survived', words: /had no quorum\./, evidence: /closed socket/ },
    ));

  it('a lost quorum is certain, but that it made a client time out is inferred', () =>
    checkDiagnosisOfSession(
      'quorum-lost/session',
      { ...noQuorum, ...client(timesOut('10:02:02', 4_000), resumes('10:02:21', 2)) },
      {
        certainty: 'likely',
        outcome: 'survived',
        words: /had no quorum, which probably caused this\./,
        evidence: /timed out/,
      },
    ));

  it("a lost quorum is a possible cause if only the client's log is available", () =>
    checkDiagnosisOfSession('quorum-lost/session', waitingClient, {
      certainty: 'possible',
      outcome: 'survived',
      words: /down or had no quorum/,
      evidence: /refused/,
    }));

  it('healthy servers are not diagnosed with a lost quorum', () =>
    checkNoDiagnosisOfSession('quorum-lost/session', { ...healthy, ...waitingClient }));

  it('a disruption that no rule explains has an unknown cause', () =>
    checkDiagnosisOfSession(
      'unknown/session',
      { ...healthy, ...client(serverCloses('10:02:00', 1), resumes('10:02:01', 2)) },
      { certainty: 'possible', outcome: 'survived', words: /cause is unknown/, evidence: /closed socket/ },
    ));

  it('a known cause is not reported as unknown', () =>
    checkNoDiagnosisOfSession('unknown/session', wokeLate));
});

describe('a rejected client', () => {
  const dropped = client(serverCloses('10:02:00.010', 1), resumes('10:02:01', 2));
  const lenError = (id: string): Files =>
    serversWithSessions({
      1: [`10:02:00 WARN NIOServerCnxn: Close of session ${id}\njava.io.IOException: Len error 2000000`],
    });

  it('sent an oversized request', () =>
    checkDiagnosisOfSession(
      'packet-too-large/session-request',
      { ...lenError(FIRST_SESSION), ...dropped },
      { certainty: 'proven', outcome: 'survived', words: /2000000 bytes/, evidence: /Len error/ },
    ));

  it("sent an oversized request, according to the servers' logs alone", () =>
    checkDiagnosisOfSession(
      'packet-too-large/session-request',
      {
        ...lenError(FIRST_SESSION),
        'zk-2/zookeeper.log':
          serversWithSessions({ 2: [`10:02:01 INFO Learner: Revalidating client: ${FIRST_SESSION}`] })[
            'zk-2/zookeeper.log'
          ] ?? '',
      },
      { certainty: 'proven', outcome: 'survived', words: /2000000 bytes/, evidence: /Len error/ },
    ));

  it('is not blamed for the request of another session', () =>
    checkNoDiagnosisOfSession('packet-too-large/session-request', {
      ...lenError('0x100007a1b2c0007'),
      ...dropped,
    }));

  const receives = (bytes: number): Files =>
    client(
      fails('10:02:00', 1, `java.io.IOException: Packet len ${bytes} is out of range!`),
      resumes('10:02:01', 2),
    );

  it('received an oversized response', () =>
    checkDiagnosisOfSession('packet-too-large/session-response', receives(5_000_000), {
      certainty: 'proven',
      outcome: 'survived',
      words: /5000000 bytes/,
      evidence: /Packet len/,
    }));

  it('did not receive an oversized response if the length is the text "HTTP" read as a number', () =>
    checkNoDiagnosisOfSession('packet-too-large/session-response', receives(1_213_486_160)));

  const retries = client(
    serverCloses('10:02:00', 1),
    opens('10:02:01', 2),
    serverCloses('10:02:01.010', 2),
    opens('10:02:02', 3),
    serverCloses('10:02:02.010', 3),
  );
  const refusing = (line: (port: number) => string): Files => ({
    ...serversWithSessions({ 2: [`10:02:01.005 ${line(40202)}`], 3: [`10:02:02.005 ${line(40203)}`] }),
    ...retries,
  });
  const ahead = (ip: string): Files =>
    refusing(
      (port) =>
        `INFO ZooKeeperServer: Refusing session request for client /${ip}:${port} as it has seen zxid 0x500000007 our last zxid is 0x0 client must try another server`,
    );
  const tooMany = (ip: string): Files =>
    refusing(() => `WARN NIOServerCnxnFactory: Too many connections from /${ip} - max is 60`);

  it('has seen a newer zxid than the servers', () =>
    checkDiagnosisOfSession('newer-zxid/session', ahead('10.0.5.5'), {
      certainty: 'proven',
      outcome: 'refused',
      words: /newer zxid/,
      evidence: /Refusing/,
    }));

  it('is not ahead of the servers if the refusal is for another client', () =>
    checkNoDiagnosisOfSession('newer-zxid/session', ahead('10.0.5.6')));

  it('has too many connections', () =>
    checkDiagnosisOfSession('connection-limit/session', tooMany('10.0.5.5'), {
      certainty: 'proven',
      outcome: 'refused',
      words: /maxClientCnxns \(60\)/,
      evidence: /Too many/,
    }));

  it('is not over the connection limit if the refusal is for another host', () =>
    checkNoDiagnosisOfSession('connection-limit/session', tooMany('10.0.5.6')));

  it('failed to authenticate', () =>
    checkDiagnosisOfSession(
      'auth/session',
      { ...expired, ...client("10:01:59 SASL authentication failed using login context 'Client'.") },
      { certainty: 'proven', outcome: 'expired', words: /failed to authenticate/, evidence: /SASL/ },
    ));

  it("possibly failed to authenticate, according to the servers' logs alone", () =>
    checkDiagnosisOfSession(
      'auth/session',
      serversWithSessions({
        1: ['10:01:59 WARN ZooKeeperServer: Client /10.0.5.5:40100 failed to SASL authenticate: {}'],
        3: [EXPIRES],
      }),
      { certainty: 'possible', outcome: 'expired', words: /failed to authenticate/, evidence: /SASL/ },
    ));

  it('did not fail to authenticate if it merely has no SASL configured', () =>
    checkNoDiagnosisOfSession(
      'auth/session',
      client(
        serverCloses('10:02:00', 1),
        '10:02:01 SASL config status: Will not attempt to authenticate using SASL (unknown error)',
        resumes('10:02:01', 2),
      ),
    ));
});

describe('the recorded samples', () => {
  const ask = async (sample: string, ...args: string[]): Promise<unknown> =>
    JSON.parse(
      (
        await runCli([...args, '.', '--json'], {
          cwd: join(import.meta.dirname, '../../samples/recorded', sample),
        })
      ).out,
    );

  it('show that two backup jobs held the same lock', async () => {
    const { disruptions = [], logs } = (await ask(
      'incident',
      'session',
      '0x400021d7c6d0000',
    )) as SessionAnswer;
    assert.equal(logs?.expiryCause?.words, 'server 4 paused for 15.7 s (Full GC)');
    assert.deepEqual(disruptions[0]?.ephemerals, ['/locks/backup']);
    assert.match(
      disruptions[0].words,
      /0x300021d7c700000 created “\/locks\/backup” again 1 s later\. For 7 s, .*two clients/,
    );
  });

  it('do not show two owners of a znode if the same client recreates it', async () => {
    const { disruptions = [] } = (await ask('client-pause', 'session', '0x200004141900000')) as SessionAnswer;
    assert.deepEqual(
      disruptions.map(({ outcome, cause }) => [outcome, cause.id]),
      [
        ['survived', 'client-gc/pause'],
        ['survived', 'client-gc/pause'],
        ['expired', 'client-gc/pause'],
      ],
    );
    assert.deepEqual(disruptions[2]?.ephemerals, ['/brokers/ids/1']);
    assert.doesNotMatch(disruptions[2].words, /two clients/);
  });

  it('include the cause when correlating from the client\'s "expired" line', async () => {
    const {
      incident,
      window,
      keyLines = [],
    } = (await ask('client-pause', 'correlate', '--at', 'broker-1/server.log:44')) as Correlation;
    assert.match(incident?.cause.at?.uri ?? '', /broker-1\/gc\.log$/);
    assert.ok(incident && window.from <= incident.from);
    assert.ok(keyLines.some(({ text }) => text.startsWith('Expiring session')));
  });
});
