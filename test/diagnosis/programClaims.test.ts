import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { clientTokens } from '../../server/src/formats/clients/tokens.ts';
import { readSessionId } from '../../server/src/zookeeper/ids.ts';
import {
  FIRST_SESSION,
  gcLogUntil,
  javaConnects,
  logWriter,
  SECOND_SESSION,
  serversWithSessions,
} from '../support/clientLogs.ts';
import { diagnose, type Files } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const log = logWriter((time, fraction, text) => `2026-03-02 ${time},${fraction} WARN ${text}`);
const appLog = (...lines: readonly string[]): Files => ({
  'app/app.log': log('10:00:00 Starting', ...lines),
});

const answerTo = async (files: Files): Promise<string> =>
  (await diagnose(files)).problems
    .map(({ words, cause }) => `${words} ${cause.fix}`)
    .join(' ')
    .replace(/\s/g, ' ');

const CONNECTS = javaConnects('10:01:00');
const RESUMES = `10:02:00.010 Client session timed out, have not heard from server in 21000ms for sessionid ${FIRST_SESSION}`;
const EXPIRES = `10:02:01 Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`;

describe("advice for a client's pause", () => {
  const afterGc = (cause: string, usedMb: number, userS: number): Promise<string> =>
    answerTo({
      ...appLog(CONNECTS, RESUMES, EXPIRES),
      'app/gc.log': gcLogUntil('10:02:00')
        .replace('Allocation Failure', cause)
        .replace('800M', `${usedMb}M`)
        .replace(
          '\n',
          `\n[2026-03-02T10:02:00.000+0000][90.000s][info][gc,cpu] GC(3) User=${userS}.00s Sys=0.00s Real=20.00s\n`,
        ),
    });

  it('suspects a leak only if the heap stayed full', async () => {
    assert.match(await afterGc('Allocation Failure', 890, 40), /^(?!.*swap).*memory leak/);
    assert.match(await afterGc('Allocation Failure', 90, 40), /^(?!.*leak).*Only 90 of 1000 MB/);
  });

  it('says that a GC was requested', async () =>
    assert.match(await afterGc('Heap Inspection Initiated GC', 890, 40), /^(?!.*leak).*ran jmap or jcmd/));

  it('points to the host if the GC got no CPU', async () =>
    assert.match(await afterGc('Allocation Failure', 90, 1), /^(?!.*Shorten).*only 1 s of CPU time in 20 s/));

  it('asks for the GC log only if a GC is possible, and the log is missing', async () => {
    const slept = '10:02:00 We slept 23000ms instead of 3000ms';
    const noGc =
      '10:02:00.020 Detected pause in JVM or host machine (eg GC): pause of approximately 20000ms\nNo GCs detected';
    assert.match(await answerTo(appLog(CONNECTS, slept, RESUMES, EXPIRES)), /Add the client's GC log/);
    assert.match(
      await answerTo(appLog(CONNECTS, slept, RESUMES, noGc, EXPIRES)),
      /^(?!.*GC log).*client froze.*detected no GC/,
    );
    assert.match(
      await answerTo({ ...appLog(CONNECTS, RESUMES, EXPIRES), 'app/gc.log': gcLogUntil('10:09:00') }),
      /no dated lines from that time(?!.*Add the client's GC log)/,
    );
  });

  it('mentions a capped timeout only if the process still ran', async () => {
    const servers = serversWithSessions({
      3: [`10:01:46 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
    });
    assert.match(await answerTo({ ...servers, ...appLog(CONNECTS, RESUMES, EXPIRES) }), /granted only/);
    assert.match(
      await answerTo({ ...servers, ...appLog(CONNECTS) }),
      /^(?!.*granted only).*lost its session/,
    );
  });
});

describe("an application's own word", () => {
  it('is no lost connection if its client logged none', async () => {
    const complaint = '10:02:00 ZooKeeper client is disconnected. Waiting to reconnect';
    assert.match(await answerTo(appLog(CONNECTS, complaint)), /logged no lost connection(?!.*earlier lines)/);
    assert.match(await answerTo(appLog(complaint)), /reported that it had no connection.*earlier lines/);
  });

  it('is no expiry in Patroni', async () => {
    const trace = (file: string): string[] => [
      '10:02:00 get_cluster',
      `  File "${file}", line 208, in get_children`,
      'kazoo.exceptions.SessionExpiredError',
    ];
    const [patroni, other] = [trace('/opt/patroni/dcs/zookeeper.py'), trace('/opt/shop/main.py')];
    assert.match(
      await answerTo(appLog(...patroni, '10:02:01 Demoting self (offline)')),
      /^(?!.*expired).*demoted.*retry_timeout/,
    );
    assert.match(await answerTo(appLog(...other)), /session had expired/);
    assert.match(JSON.stringify(clientTokens(patroni, 2)), /may still be alive/);
    assert.match(JSON.stringify(clientTokens(other, 2)), /had already expired/);
  });

  it('is no change of state if a standby NameNode stays one', async () => {
    const standby =
      '10:02:02 ZKFailoverController: Successfully transitioned NameNode at nn2:8020 to standby state';
    assert.match(await answerTo(appLog(RESUMES, EXPIRES, standby)), /^(?!.*standby).*ZKFC/);
  });

  it('is not listed as unknown beside whole logs', async () => {
    const output = {
      'app/app.out': `SLF4J: Class path contains multiple bindings.\nWARN Disk cache is off\n${CONNECTS.replace(/^\S+/gm, 'INFO')}\n`,
    };
    assert.match((await diagnose(output)).notes.join(), /may or may not/);
    assert.doesNotMatch(
      (await diagnose({ ...serversWithSessions(), ...output })).notes.join(),
      /may or may not/,
    );
  });
});

describe('a broker that cannot start', () => {
  const fails = [
    javaConnects('10:03:00', SECOND_SESSION),
    `10:03:01 Error while creating ephemeral at /brokers/ids/1, node already exists and owner '${BigInt(FIRST_SESSION)}' does not match`,
  ];

  it('is told which other broker owns its id', async () => {
    assert.match(
      await answerTo({ 'mq-1/server.log': log(CONNECTS), 'mq-2/server.log': log(...fails) }),
      /a session of mq-1 owned(?!.*earlier session).*waiting does not help/,
    );
    assert.match(await answerTo(appLog(CONNECTS, ...fails)), /earlier session(?!.*waiting does not help)/);
  });

  it('is told that the id is used twice, if the other broker went on running', async () =>
    assert.match(
      await answerTo({
        'mq-1/server.log': log(CONNECTS, '10:04:00 Rolled a segment'),
        'mq-2/server.log': log(...fails),
      }),
      /mq-1 and mq-2 both have broker\.id=1(?!.*Otherwise)/,
    ));

  it("is told of ZooKeeper's cluster id only if it uses ZooKeeper", async () => {
    const invalid = '10:01:01 Exiting\njava.lang.RuntimeException: Invalid cluster.id in: /d/meta.properties';
    assert.match(await answerTo(appLog(CONNECTS, invalid)), /cluster id in ZooKeeper/);
    assert.match(
      await answerTo(appLog(invalid.replace('Exiting', 'Fatal error during KafkaServer startup.'))),
      /cluster id/,
    );
    assert.equal(await answerTo({ ...serversWithSessions(), ...appLog(invalid) }), '');
  });
});

describe('a session of ClickHouse Keeper', () => {
  it('is still looked up in the logs', async () => {
    const folder = new LogFolder();
    folder.write(
      'ch/ch.log',
      log('10:00:00 Starting', '10:02:00 Finalizing session 42. finalization_started: false'),
    );
    assert.match((await runCli(['session', '0x2a', folder.path])).out, /^(?!.*uptime).*session expired/s);
  });

  it("gets neither an uptime nor ZooKeeper's limit", async () => {
    const ends = (id: bigint): Promise<string> =>
      answerTo(appLog(`10:02:00 Finalizing session ${id}. finalization_started: false, reason: 'Exception'`));
    assert.match(await ends(42n), /session_timeout_ms(?!.*maxSessionTimeout)/);
    assert.match(await ends(BigInt(FIRST_SESSION)), /maxSessionTimeout/);
    assert.equal(readSessionId(42n).clock, 'unknown');
    assert.equal(readSessionId(20_000n << 16n).clock, 'monotonic');
  });
});
