import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { readSessionId } from '../../server/src/zookeeper/ids.ts';
import { kafkaLog } from '../support/clientLogs.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  runs,
  serverLog,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const alone = (...lines: string[]): Files => ({
  'zk/zookeeper.log': serverLog(0, ...lines).replaceAll('myid:0', 'myid:'),
});
const readsConfig = (time: string): string =>
  `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`;
const noQuorum = (time: string): string =>
  `${time}.010 WARN QuorumPeerMain: Either no config or no quorum defined in config, running in standalone mode`;
const starts = (time: string): string => `${readsConfig(time)}
${noQuorum(time)}
${time}.020 INFO ZooKeeperServerMain: Starting server
${time}.030 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181`;

const portTaken = (time: string): string => `${starts(time)}
${time}.040 ERROR ZooKeeperServerMain: Unexpected exception, exiting abnormally
java.net.BindException: Address already in use`;
const connects = (time: string, address = 'localhost/127.0.0.1:2181'): string =>
  `${time}.000 Session establishment complete on server ${address}, sessionid = 0x100004d2a7c0001, negotiated timeout = 18000`;

const causesIn = async (files: Files): Promise<string[]> => {
  const { incidents, problems } = await diagnose(files);
  return [...incidents, ...problems].map(({ cause }) => cause.id);
};

describe('sessions that expire together', () => {
  const ids = Array.from({ length: 12 }, (_, index) => `0x100004d2a7c00${10 + index}`);
  const expire = (time: string): string[] =>
    ids.map((id) => `${time} INFO ZooKeeperServer: Expiring session ${id}, timeout of 30000ms exceeded`);
  const restored = alone(starts('10:00:00'), ...expire('10:00:31'), runs('10:05:00'));

  it('are no incident one timeout after a start', async () => {
    assert.deepEqual(await causesIn(restored), []);
    assert.deepEqual(await causesIn(ensemble({ 3: expire('10:00:33') })), []);
  });

  const hasReason = async (id: string, files: Files): Promise<boolean> =>
    (await runCli(['session', ids[0]!, new LogFolder(files).path, '--json'])).out.includes(id);
  const checkDiagnosisOfSession = async (id: string, files: Files): Promise<void> =>
    assert.ok(await hasReason(id, files));
  const checkNoDiagnosisOfSession = async (id: string, files: Files): Promise<void> =>
    assert.ok(!(await hasReason(id, files)));

  it('have that start as their reason, unless they expire later', async () => {
    await checkDiagnosisOfSession('client-silent/restored-session', restored);
    await checkNoDiagnosisOfSession(
      'client-silent/restored-session',
      alone(starts('10:00:00'), ...expire('10:01:31')),
    );
  });

  it('are an incident if they expire later, or were opened after the start', async () => {
    const opened = ids.map(
      (id) =>
        `10:00:01 INFO ZooKeeperServer: Established session ${id} with negotiated timeout 30000 for client /10.0.0.9:41000`,
    );
    for (const lines of [expire('10:01:31'), [...opened, ...expire('10:00:32')]])
      assert.deepEqual(await causesIn(alone(starts('10:00:00'), ...lines, runs('10:05:00'))), [
        'client-silent/many-sessions',
      ]);
  });
});

describe('a failed start', () => {
  const fails = (time: string): string => `${noQuorum(time)}
${time}.020 ERROR ZooKeeperServerMain: Invalid arguments, exiting abnormally
java.lang.NumberFormatException: For input string: "-d"
${time}.030 ERROR ServiceUtils: Exiting JVM with code 2`;
  const afterRun = (...lines: string[]): Files => alone(starts('08:00:00'), runs('09:00:00'), ...lines);

  it('is no crash of the run before it', async () => {
    const { incidents } = await diagnose(afterRun(fails('09:01:00'), starts('09:01:05'), runs('09:05:00')));
    assert.match(incidents.map(({ words }) => words).join(), /^The server could not start/);
    assert.doesNotMatch(JSON.stringify(incidents), /ended\/crashed/);
  });

  it('is dated by its own line after a long stop, and not blamed for that', async () => {
    const { incidents, problems } = await diagnose(
      afterRun(fails('15:00:00'), starts('15:00:30'), runs('15:05:00')),
    );
    assert.deepEqual(
      incidents.map(({ cause }) => cause.kind),
      ['ended'],
    );
    assert.match(problems[0]?.words ?? '', /^The server could not start.*was available from/);
    assert.equal(problems[0]?.from, Date.parse('2026-03-02T15:00:00.010Z'));
  });

  it('has its own time in the list of repeats, also within minutes of the stop', async () => {
    const days = ['09:05', '10:05', '11:05', '12:05'].flatMap((minute) => [
      fails(`${minute}:00`),
      starts(`${minute}:30`),
      runs(`${Number(minute.slice(0, 2)) + 1}:00:00`),
    ]);
    const { out } = await runCli(['incidents', '.', '--zone', 'UTC'], {
      cwd: new LogFolder(afterRun(...days)).path,
    });
    assert.match(out, /When +#1 09:05:00 [^]*#4 12:05:00 /);
    const { incidents } = await diagnose(afterRun(...days));
    assert.match(incidents[0]?.words ?? '', /No start is logged in the first 5 min/);
  });

  it('remains the cause while the server is down', async () => {
    const { incidents } = await diagnose(afterRun(fails('15:00:00')));
    assert.match(
      incidents[0]?.words ?? '',
      /^The server could not start.*No start is logged in the first 6 h/,
    );
  });

  it('is no outage, if a client got a session at that address afterwards', async () => {
    const withClient = (line: string): Files => ({
      ...alone(portTaken('10:00:00')),
      'app/app.log': kafkaLog(line),
    });
    const isOpen = async (line: string): Promise<unknown[]> =>
      (await diagnose(withClient(line))).incidents.map(({ open }) => open);
    const { incidents, problems } = await diagnose(withClient(connects('10:00:20')));
    assert.deepEqual(incidents, []);
    assert.match(problems.map(({ words }) => words).join(), /second process/);
    for (const line of [
      connects('09:59:00'),
      connects('10:00:20', 'localhost/127.0.0.1:2182'),
      connects('10:00:20', 'far/10.9.9.9:2181'),
    ])
      assert.deepEqual(await isOpen(line), [true]);
  });

  it('is not counted as going down, unless the server had run', async () => {
    const summaryOf = async (files: Files): Promise<string> =>
      (await diagnose(files)).summary[0]?.words ?? '';
    const hours = ['10', '13', '17'];
    const rotated = hours.map((hour): [string, string] => [
      `zk/zookeeper.log.${20 - Number(hour)}`,
      alone(portTaken(`${hour}:00:00`))['zk/zookeeper.log']!,
    ]);
    assert.match(await summaryOf(Object.fromEntries(rotated)), /could not start on (at least )?3 occasions/);
    const outages = hours.flatMap((hour) => [
      runs(`${hour}:00:00`),
      fails(`${hour}:01:00`),
      starts(`${hour}:02:00`),
    ]);
    assert.match(
      await summaryOf(afterRun(...outages, runs('18:00:00'))),
      /went down 3 times.*Writes stopped in all of them/,
    );
  });

  it('is listed each time, as an incident or as a problem', async () => {
    const late = ['12', '15'].flatMap((hour) => [
      fails(`${hour}:00:00`),
      starts(`${hour}:00:30`),
      runs(`${hour}:05:00`),
    ]);
    const files = afterRun(fails('09:01:00'), starts('09:01:05'), runs('09:05:00'), ...late);
    const { out } = await runCli(['incidents', new LogFolder(files).path]);
    assert.deepEqual(out.match(/(?<=^#\d {2})\S+(?= {2}The server could not start)/gm)?.sort(), [
      '09:00:00',
      '12:00:00',
      '15:00:00',
    ]);
  });

  it('does not prove that writes stopped, if another process had the port', async () => {
    const { incidents } = await diagnose(alone(portTaken('10:00:00'), starts('10:20:00'), runs('10:25:00')));
    assert.equal(incidents.length, 1);
    assert.doesNotMatch(incidents[0]?.words ?? '', /no writes/i);
  });
});

it('a request on a closed client is no problem while its program stops', async () => {
  const solrLog = (stop: string): Files => ({
    'solr.log': [
      '09:00:00.000 INFO  (main) [   ] o.a.s.c.c.ConnectionManager zkClient has connected',
      ...Array.from(
        { length: 400 },
        (_, index) => `09:01:00.${100 + index} INFO  (main) [   ] o.a.s.c.SolrCore Registered new searcher`,
      ),
      `${stop}.000 INFO  (ShutdownMonitor) [   ] o.a.s.c.CoreContainer Shutting down CoreContainer instance=7`,
      '10:00:01.000 WARN  (zkCallback-4) [   ] o.a.s.c.c.ZkStateReader Watch failed: KeeperErrorCode = Session expired for /aliases.json',
    ]
      .map((line) => `2026-03-02 ${line}\n`)
      .join(''),
  });
  assert.deepEqual(await causesIn(solrLog('10:00:00')), []);
  assert.deepEqual(await causesIn(solrLog('09:30:00')), ['unknown/client-no-connection']);
});

it('a lost connection is no problem while a broker stops', async () => {
  const lost = `10:00:00.400 Unable to read additional data from server sessionid 0x100004d2a7c0001, likely server has closed socket, closing socket connection and attempting reconnect
10:00:01.500 Opening socket connection to server localhost/127.0.0.1:2181.`;
  const countWith = async (stop: string): Promise<number> => {
    const lines = [
      connects('09:10:00'),
      ...lost.split('\n'),
      `${stop}.000 Terminating process due to signal SIGTERM`,
    ];
    return (
      await causesIn({
        ...alone(starts('09:00:00'), runs('09:30:00')),
        'app/app.log': kafkaLog(lines.sort().join('\n')),
      })
    ).length;
  };
  assert.deepEqual(
    [await countWith('10:00:00'), await countWith('10:00:01'), await countWith('09:50:00')],
    [0, 1, 1],
  );
});

it('data that a later start loaded is not lost, unless it may be new data', async () => {
  const loads = (time: string, zxid: string): string => `${starts(time)}
${time}.050 INFO FileTxnSnapLog: Snapshotting: 0x${zxid} to /data/version-2/snapshot.${zxid}`;
  const refusals = ['05', '15', '25'].map(
    (second) =>
      `11:00:${second} INFO ZooKeeperServer: Refusing session request for client /10.0.0.9:410${second} as it has seen zxid 0x70 our last zxid is 0x0 client must try another server`,
  );
  const wordsAfter = async (...lines: string[]): Promise<string> => {
    const files = alone(
      loads('10:00:00', '60'),
      runs('10:59:00'),
      loads('11:00:00', '0'),
      ...refusals,
      ...lines,
      runs('11:30:00'),
    );
    return (await diagnose(files)).problems.map(({ words }) => words).join();
  };
  assert.match(
    await wordsAfter(loads('11:01:00', '72')),
    /^(?!.*lost).*A later start loaded that data again/,
  );
  assert.match(await wordsAfter(loads('11:01:00', '50')), /Committed data was lost/);
  assert.match(await wordsAfter(loads('11:01:00', '65')), /probably lost/);
  const writes = '11:00:30 INFO FileTxnLog: Creating new log file: log.1';
  assert.match(await wordsAfter(writes, loads('11:01:00', '72')), /Committed data was lost/);
});

it('the timestamp of a session id in a log of 2013 is a date', () => {
  const id = (1n << 56n) | (BigInt(Date.UTC(2013, 4, 1) - 2 ** 40) << 16n);
  assert.deepEqual(
    [2013, 2026].map((year) => readSessionId(id, Date.UTC(year, 5, 1)).clock),
    ['epoch', 'monotonic'],
  );
});

it("a refused client is explained by the end of the server's GC log", async () => {
  const gcLog = (start: string, ...uptimes: number[]): string =>
    uptimes
      .map((seconds, id) => {
        const time = new Date(Date.parse(`2026-03-02T${start}Z`) + seconds * 1_000)
          .toISOString()
          .replace('Z', '+0000');
        return `[${time}][${seconds}.000s][info][gc] GC(${id}) Pause Young (Allocation Failure) 90M->8M(100M) 3.000ms\n`;
      })
      .join('');
  const client = [
    '09:10:00,000] INFO Session establishment complete on server localhost/127.0.0.1:2181, sessionid = 0x100004d2a7c0001, negotiated timeout = 18000',
    '09:30:00,300] INFO Unable to read additional data from server sessionid 0x100004d2a7c0001, likely server has closed socket, closing socket connection and attempting reconnect',
    '09:30:02,000] INFO Socket error occurred: localhost/127.0.0.1:2181: Connection refused',
    '09:30:04,000] INFO Socket error occurred: localhost/127.0.0.1:2181: Connection refused',
  ].map((line) => `[2026-03-02 ${line} (org.apache.zookeeper.ClientCnxn)\n`);
  const endingAfter = (lifeS: number): Files => ({
    ...alone(starts('10:00:01'), runs('10:05:00')),
    'zk/zookeeper-gc.log.0': gcLog('09:00:00', 1, 60, lifeS),
    'zk/zookeeper-gc.log': gcLog('10:00:00', 1, 60, 200),
    'app/app.log': client.join(''),
  });
  await checkDiagnosis('quorum-lost/server-ended', endingAfter(1_800), {
    certainty: 'likely',
    words: /GC log ends at that moment/,
    evidence: /Unable to read/,
  });
  await checkNoDiagnosis('quorum-lost/server-ended', endingAfter(2_400));
});

it('two installations are not one server that lost data, but two containers are', async () => {
  const run = (hour: string, directory: string, zxid: string): string => `${starts(`${hour}:00:00`)}
${hour}:00:00.040 INFO Environment: Server environment:zookeeper.version=3.4.14-4c25d48, built on 03/06/2019 16:18 GMT
${hour}:00:03.041 INFO Environment: Server environment:host.name=box${hour}
${hour}:00:03.042 INFO Environment: Server environment:user.dir=${directory}
${hour}:00:05 INFO FileTxnLog: Creating new log file: log.${zxid}
${runs(`${hour}:30:00`)}`;
  const hasLoss = async (directory: string): Promise<boolean> =>
    (await causesIn(alone(run('10', '/opt/zk', '90'), run('11', directory, '20')))).includes(
      'data-damaged/lost-writes',
    );
  assert.deepEqual([await hasLoss('/home/dev/zk'), await hasLoss('/opt/zk')], [false, true]);
});
