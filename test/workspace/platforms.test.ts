import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { ProgramLog } from '../../scripts/cases/collectors.ts';
import { allLogs } from '../../server/src/features/allLogs/allLogs.ts';
import { convertJson, convertLines } from '../../server/src/files/exports/exportedLog.ts';
import type { Correlation, IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { gcLogUntil, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import { ensemble, follows } from '../support/diagnosis.ts';
import { convertedText, isExport } from '../support/exports.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Event, eventsOf, PLATFORMS, searchResult } from '../support/platforms.ts';
import { filesOfRun, isServerLog } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';
import { openEditor } from '../support/testEditor.ts';
import { createWorkspace } from '../support/workspace.ts';

const logOf = (host: string, program: string, text: string): ProgramLog => ({
  host,
  program,
  lines: text.trimEnd().split('\n'),
});

const serversOf = (files: Readonly<Record<string, string>>): ProgramLog[] =>
  Object.entries(files).flatMap(([path, text]) =>
    isServerLog(path) ? logOf(path.split('/')[0] ?? '', 'zookeeper', text) : [],
  );

const RESTARTS = eventsOf(serversOf(filesOfRun('incidents/rolling-restart')));

async function run(files: ConstructorParameters<typeof LogFolder>[0], ...args: string[]): Promise<string> {
  const { out, err } = await runCli([...args, '.', '--zone', '*=UTC'], { cwd: new LogFolder(files).path });
  return `${out} ${err}`.replace(/\s+/g, ' ');
}

const jsonLines = (records: readonly object[]): string =>
  records.map((record) => `${JSON.stringify(record)}\n`).join('');
const timeOf = ({ at }: Event): string => new Date(at).toISOString();

describe('the order of JSON lines', () => {
  const record = (host: string, second: number, message = 'ready'): object => ({
    time: `2026-03-02T10:00:${second}Z`,
    host,
    message,
  });
  const seconds = (host: string, ...all: number[]): object[] => all.map((second) => record(host, second));

  it("is kept if one host's clock was set back", async () =>
    assert.equal(
      await isExport(jsonLines([...seconds('a', 30, 31, 20, 21), ...seconds('b', 20, 21, 30, 31)])),
      false,
    ));

  it('is restored if all hosts begin again, as in the next shard', async () => {
    const text = jsonLines([
      ...seconds('a', 20, 30),
      ...seconds('b', 21, 31),
      ...seconds('a', 25),
      ...seconds('b', 26),
    ]);
    assert.ok(await isExport(text));
    assert.equal(
      (await convertedText(convertLines, text)).match(/\d\d(?=Z)/g)?.join(' '),
      '20 21 25 26 30 31',
    );
  });

  it("follows the logger's time within a shuffled second, and gives no warning another's exception", async () => {
    const logged = (ms: number, level: string): string => `2026-03-02 10:00:20,${ms} ${level} step ${ms}`;
    const shuffled = [
      logged(900, 'INFO'),
      'java.io.EOFException',
      logged(700, 'WARN'),
      logged(800, 'INFO'),
      logged(300, 'WARN'),
      '\tat A.b(A.java:1)',
      logged(500, 'INFO'),
      logged(100, 'INFO'),
      logged(600, 'INFO'),
      ...[200, 850, 150, 650, 250, 750, 350].map((ms) => logged(ms, 'INFO')),
    ];
    const text = await convertedText(
      convertLines,
      jsonLines(shuffled.map((message) => record('a', 20, message))),
    );
    assert.equal(text.match(/(?<=step )\d/g)?.join(''), '11223356677889');
    assert.match(text, /INFO step \d+"\}\n.*EOFException"\}\n.*at A\.b/);
    assert.match(text, /could not be matched/);
  });
});

it('the name of a nested exception on the line of its record begins a stack trace', async () => {
  const messages = [
    '2026-03-02 10:00:20,000 WARN lost: org.apache.ClientCnxn$SessionTimeoutException: late',
    '\tat A.b(A.java:1)',
  ];
  const json = JSON.stringify(
    messages.map((message, at) => ({ time: `2026-03-02T10:00:20.00${at}Z`, message })),
  );
  assert.doesNotMatch(await convertedText(convertJson, json), /could not be matched/);
});

describe('a cut export', () => {
  // Server 1 starts 15 s earlier than it did, so that it waits for more than two timeouts.
  const withEarlyStart = (line: string): string =>
    line.replace(/(?<=^2026-12-19 18:23:)(?:[12]\d|3[01])/, (second) =>
      String(Number(second) - 15).padStart(2, '0'),
    );
  const starts = eventsOf(
    serversOf(filesOfRun('incidents/rolling-restart')).map((log) =>
      log.host === 'zk-1' ? { ...log, lines: log.lines.map(withEarlyStart) } : log,
    ),
  );
  const starting = starts.slice(
    0,
    starts.findIndex(({ text }) => /LEADING|FOLLOWING/.test(text)),
  );

  it('says first how many lines it has', async () =>
    assert.match(
      await run({ 'search.json': searchResult(RESTARTS.slice(0, 200), 2_614) }, 'incidents'),
      /^(?:(?!Incomplete).)*Incomplete: \S+ only partly read: the export has 200 of 2,614 lines/,
    ));

  it('may be cut if it has a round number of lines, unless it states that as its total', async () => {
    const events = [
      ...RESTARTS,
      ...eventsOf([logOf('shop', 'web', kafkaLog(...Array<string>(500).fill('10:00:00 ready')))]),
    ].slice(0, 500);
    assert.match(
      await run({ 'export.csv': PLATFORMS['export.csv'](events) }, 'incidents'),
      /exactly 500 lines, so it may be cut/,
    );
    assert.doesNotMatch(await run({ 'search.json': searchResult(events) }, 'incidents'), /only partly read/);
  });

  it('does not take a start at its end for a failure to join', async () => {
    const causesIn = async (total: number): Promise<string[]> => {
      const { path } = new LogFolder({ 'search.json': searchResult(starting, total) });
      const { incidents } = JSON.parse((await runCli(['incidents', path, '--json'])).out) as IncidentsAnswer;
      return incidents.map(({ cause }) => cause.id);
    };
    assert.deepEqual([await causesIn(starting.length), await causesIn(9_999)], [['unknown/not-joined'], []]);
  });
});

describe('an export says which fields it has', () => {
  const exportsOf = (recordOf: (event: Event) => object): Record<string, string>[] => [
    { 'x.jsonl': jsonLines(RESTARTS.map(recordOf)) },
    { 'x.json': JSON.stringify(RESTARTS.map(recordOf)) },
  ];

  it('if none is the message', async () => {
    for (const files of exportsOf((event) => ({
      time: timeOf(event),
      host: event.host,
      payload: event.text,
    })))
      assert.match(await run(files, 'incidents'), /hold the message\. Its fields are: time, host, payload\./);
  });

  it("if none is the host, and takes several servers' lines for no server", async () => {
    for (const files of exportsOf((event) => ({
      time: timeOf(event),
      box: event.host,
      message: event.text,
    }))) {
      const answer = await run(files, 'incidents');
      assert.match(answer, /name the host\. Its fields are: time, box, message/);
      assert.match(answer, /^0 incidents · 0 servers/);
    }
  });
});

describe("a host's other lines", () => {
  const loss = RESTARTS.find(({ text }) => text.includes('Unexpected exception in LearnerHandler'))!;
  const killed = 'zookeeper.service: Main process exited, code=killed, status=9/KILL';
  const systemd = ['Started cron.service.', killed].map((text, micros) => ({
    ...loss,
    host: 'zk-1',
    program: 'systemd',
    text,
    micros,
  }));
  const events = [...RESTARTS, ...systemd].sort((a, b) => a.at - b.at);

  for (const name of [
    'export.csv',
    'rsyslog-dump.json',
    'rsyslog.json',
    'rsyslog-jsonmesg.json',
    'victorialogs.jsonl',
    'otlp.json',
    'filebeat-syslog.json',
    'journal.json',
  ] as const)
    it(`show a kill in ${name}`, async () =>
      assert.match(
        await run({ [name]: PLATFORMS[name](events) }, 'incidents', '--all'),
        /was killed with SIGKILL.* systemd(?:\[7\])?: zookeeper\.service: Main process/,
      ));

  for (const name of ['syslog', 'export.csv', 'filebeat-syslog.json'] as const)
    it(`give a client the GC log under its own tag in ${name}`, async () => {
      const logs = [
        ...serversOf(serversWithSessions()),
        logOf('mq-1', 'kafka', kafkaLog(javaConnects('10:01:00'))),
        logOf('mq-1', 'kafka-gc', gcLogUntil('10:02:00')),
        logOf('mq-2', 'kafka-gc', gcLogUntil('10:02:30')),
      ];
      const snapshot = await createWorkspace(
        new LogFolder({ [name]: PLATFORMS[name](eventsOf(logs)) }),
      ).snapshot();
      const { clients = [] } = await snapshot.ensemble();
      assert.deepEqual(
        clients.map(({ gcLogs }) => gcLogs.map(({ log }) => log.stated?.host)),
        [['mq-1']],
      );
    });
});

it('an expiry counts once if two fields have its line', async () => {
  const files = ensemble({
    1: ['10:01:00 INFO QuorumPeer: LOOKING', follows('10:01:05')],
    3: ['10:01:03 INFO ZooKeeperServer: Expiring session 0x100007a1b2c0001, timeout of 6000ms exceeded'],
  });
  const text = PLATFORMS['rsyslog-jsonmesg.json'](eventsOf(serversOf(files)));
  assert.match(await run({ 'all.json': text }, 'incidents'), /Meanwhile, 1 client session expired/);
});

it('a filter that names a log of an unsorted dump selects its lines in the sorted copy', async () => {
  const folder = new LogFolder({
    'dump.json': PLATFORMS['filebeat-dump.json']([...RESTARTS.slice(99), ...RESTARTS.slice(0, 99)]),
  });
  const snapshot = await createWorkspace(folder).snapshot();
  const { rows, sources } = await allLogs(snapshot, {
    filter: { logs: [`${folder.uri('dump.json')}#zk-2`] },
  });
  assert.deepEqual([...new Set(rows.map(({ source }) => sources[source]?.server))], ['2']);
});

it("a filter that names a log by all of logcli's labels selects its lines", async () => {
  const logs = [
    ...serversOf(serversWithSessions()),
    logOf('zk-2', 'kafka', kafkaLog(javaConnects('10:01:00'))),
  ];
  const folder = new LogFolder({ 'logcli.txt': PLATFORMS['logcli.txt'](eventsOf(logs)) });
  const stored = `${folder.uri('logcli.txt')}#${encodeURIComponent('filename /var/log/kafka/kafka.log host zk-2')}`;
  const { rows } = await allLogs(await createWorkspace(folder).snapshot(), { filter: { logs: [stored] } });
  assert.equal(rows.length, 4);
});

it("a setting that names a log by all of logcli's labels applies to that log alone", async () => {
  const logs = [
    ...serversOf(serversWithSessions()),
    logOf('zk-2', 'kafka', kafkaLog(javaConnects('10:01:00'))),
  ];
  const files = { 'logcli.txt': PLATFORMS['logcli.txt'](eventsOf(logs)) };
  const answer = await run(files, 'clocks', '--offset', 'zookeeper.log zk-2=5s', '--no-clock-correction');
  assert.match(answer, /2 · zk-2 [^·]*\+5\.000 s is subtracted/);
  assert.equal(answer.match(/clock corrected by/g)?.length, 1);
});

it('--at takes a line of a compressed file that several logs share', async () => {
  const line = RESTARTS.findIndex(({ text }) => text.includes('LEADING'));
  const answer = await run(
    { 'syslog.gz': gzipSync(PLATFORMS.syslog(RESTARTS)) },
    'correlate',
    '--at',
    `syslog.gz:${line + 1}`,
  );
  assert.match(answer, new RegExp(String.raw`^Around .*syslog\.gz!/syslog:${line + 1}\b`));
});

it('JSON on one line has hovers, and correlates from the message at the cursor', async () => {
  const id = '0x80000af480856bb';
  const expiry = { ...RESTARTS.at(-1)!, micros: 999 };
  const text = searchResult([
    ...RESTARTS,
    { ...expiry, text: expiry.text.replace(/\] - (?!INFO).*/, `] - Expiring session ${id}`) },
  ]);
  const { client, folder, hover } = await openEditor({ 'search.json': text });
  assert.match(await hover('search.json', 0, id), /^myid \| 0x08 \| 8$/m);
  const params = { uri: folder.uri('search.json'), line: 0, provisional: false };
  const { pivot } = (await client.execute('logLens.correlate', {
    ...params,
    character: text.indexOf(id),
  })) as Correlation;
  assert.equal(pivot.line, RESTARTS.length);
  client.dispose();
});
