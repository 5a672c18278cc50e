import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { splitOffServer } from '../../server/src/formats/embeddedServer.ts';
import { serverFacts } from '../../server/src/passes/serverFacts.ts';
import type { NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { LogFolder } from '../support/logFolder.ts';
import { MemorySource } from '../support/memorySource.ts';
import { runCli } from '../support/terminal.ts';

type Texts = Record<string, string>;

const line = (time: string, logger: string, message: string, level = 'INFO'): string =>
  `[2024-03-05 ${time},000] ${level} ${message} (org.apache.zookeeper.${logger})\n`;

const readConfig = (minute: string): string =>
  line(`${minute}:01`, 'server.quorum.QuorumPeerConfig', 'Reading configuration from: zoo.cfg');

const embeddedStart = (minute: string): string =>
  line(`${minute}:02`, 'server.ZooKeeperServerMain', 'Starting server') +
  line(`${minute}:03`, 'server.NIOServerCnxnFactory', 'binding to port 0.0.0.0/0.0.0.0:2181') +
  line(
    `${minute}:04`,
    'server.persistence.FileTxnSnapLog',
    'Snapshotting: 0x0 to /data/version-2/snapshot.0',
  );

const start = (minute: string): string => readConfig(minute) + embeddedStart(minute);
const TWO_RUNS = start('08:00') + start('20:00');

const gcLog = (from: string, to: string, hasExited: boolean): string =>
  `[2024-03-05T${from}:00.000+0000][gc] Using G1\n` +
  `[2024-03-05T${to}:00.000+0000][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 25M->6M(512M) 4.000ms\n` +
  (hasExited ? `[2024-03-05T${to}:00.000+0000][gc,heap,exit] Heap\n` : '');

function clientLines(port: number, ...failures: [time: string, exception: string][]): string {
  const server = `localhost/127.0.0.1:${port}`;
  return [
    line('08:01:00', 'ClientCnxn', `Opening socket connection to server ${server}.`),
    line(
      '08:01:00',
      'ClientCnxn',
      `Session establishment complete on server ${server}, session id = 0x100000a00010000, negotiated timeout = 18000`,
    ),
    ...failures.map(
      ([time, exception]) =>
        `${line(time, 'ClientCnxn', `Session 0x100000a00010000 for server ${server}, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.`, 'WARN')}java.net.${exception}\n`,
    ),
  ].join('');
}

const RESET = 'SocketException: Connection reset';
const REFUSED = 'ConnectException: Connection refused';

const ask = async (files: Texts, ...command: string[]): Promise<string> =>
  (await runCli([...command, new LogFolder(files).path, '--zone', 'UTC'])).out.replace(/\s+/g, ' ');

async function rolesOf(files: Texts): Promise<string> {
  const { nodes } = JSON.parse(await ask(files, 'nodes', '--json')) as NodesAnswer;
  return nodes
    .flatMap(({ roles }) => roles.filter(({ role }) => role !== 'starting'))
    .map(({ role, from }) => `${new Date(from).toISOString().slice(11, 16)} ${role}`)
    .join(', ');
}

describe('a run whose log is missing', () => {
  const stopped = {
    'server.log.2024-03-05-02': start('02:00'),
    'server.log': start('20:00'),
    'zookeeper-gc.log.0': gcLog('02:00', '03:00', true),
  };
  const run = { 'zookeeper-gc.log.1': gcLog('08:00', '15:00', true) };
  const session = { 'app.log': clientLines(2181) };
  for (const [name, files, roles] of [
    ['is shown by its GC log', run, '03:00 unknown'],
    ['is shown by a session', session, '03:00 unknown'],
    ['served if both show it', { ...run, ...session }, '03:00 unknown, 08:01 standalone, 15:00 unknown'],
  ] as const)
    it(`${name}, and the stop before it has no length`, async () => {
      assert.equal(
        await rolesOf({ ...stopped, ...files }),
        `02:00 standalone, 03:00 down, ${roles}, 20:00 standalone`,
      );
      assert.match(
        await ask({ ...stopped, ...files }, 'incidents'),
        /^1 incident .*was stopped\. Impact The duration is unknown/,
      );
    });

  it('is not shown by a JVM that exits at once, or by the client of another server', async () => {
    const files = { 'zookeeper-gc.log.1': gcLog('08:00', '08:00', true), 'app.log': clientLines(2182) };
    assert.match(await ask({ ...stopped, ...files }, 'incidents'), /over after 17 h/);
  });
});

describe('a server that logs no start', () => {
  const run = (minute: string, thread: string): string =>
    [
      '00,000 INFO  [main] server.NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
      `30,000 INFO  [${thread}] server.ZooKeeperServer: Established session 0x100000a00010000 with negotiated timeout 9000 for client /127.0.0.1:40000`,
    ]
      .map((text) => `2024-03-05 ${minute}:${text}\n`)
      .join('');
  for (const [name, log, roles] of [
    ['is standalone if its sync thread creates a session', run('08:00', 'SyncThread:0'), '08:00 standalone'],
    ['may be in an ensemble otherwise', run('08:00', 'CommitProcessor:0'), '08:00 unknown'],
    [
      'does not serve through a restart',
      run('08:00', 'SyncThread:0') + run('20:00', 'SyncThread:0'),
      '08:00 unknown, 20:00 standalone',
    ],
  ] as const)
    it(name, async () => assert.equal(await rolesOf({ 'master.log': log }), roles));
});

describe('the end of a quiet process', () => {
  const unseen = '08:00 unknown, 20:00 down';
  const lost = (port: number): string => clientLines(port, ['15:00:00', RESET], ['15:00:02', REFUSED]);
  for (const [name, files, expected] of [
    ['is unknown until the next start', {}, unseen],
    ['is the exit of its JVM', { 'zookeeper-gc.log': gcLog('08:00', '15:00', true) }, '15:00 down'],
    [
      'is after its last GC',
      { 'zookeeper-gc.log': gcLog('08:00', '15:00', false) },
      '15:00 unknown, 20:00 down',
    ],
    ['is not the exit of a later JVM', { 'zookeeper-gc.log': gcLog('12:00', '15:00', true) }, unseen],
    ['is when a client lost it and was refused', { 'app.log': lost(2181) }, '15:00 down'],
    [
      'is not shown by a lost connection alone',
      { 'app.log': clientLines(2181, ['15:00:00', RESET]) },
      '15:00 unknown, 20:00 down',
    ],
    ['is shown by a client in another folder', { 'app-1/app.log': lost(2181) }, '15:00 down'],
    [
      'is not shown by one that got back before the next start',
      { 'app-1/app.log': lost(2181) + clientLines(2181).replaceAll('08:01', '16:00') },
      unseen,
    ],
    ['is not shown by the client of another server', { 'app.log': lost(2182) }, unseen],
    [
      'is not after the lines of a client in its file',
      {
        'server.log':
          start('08:00') +
          lost(2181) +
          line('19:00:00', 'ClientCnxn', 'EventThread shut down') +
          start('20:00'),
      },
      '15:00 down',
    ],
    [
      'is found if it reads no configuration',
      { 'server.log': embeddedStart('08:00') + embeddedStart('20:00') },
      unseen,
    ],
  ] as [string, Texts, string][])
    it(name, async () =>
      assert.equal(
        await rolesOf({ 'server.log': TWO_RUNS, ...files }),
        `08:00 standalone, ${expected}, 20:00 standalone`,
      ),
    );

  it('gives a session no length of the outage, and no quorum', async () =>
    assert.match(
      await ask({ 'server.log': TWO_RUNS, 'app.log': lost(2181) }, 'session', '0x100000a00010000'),
      /was down or unavailable/,
    ));

  it('is not read from the GC log of a second process', async () => {
    const second =
      readConfig('12:00') +
      line('12:00:02', 'server.ZooKeeperServerMain', 'Unexpected exception, exiting abnormally', 'ERROR');
    const log = `${start('08:00')}${second}java.net.BindException: Address already in use\n${start('20:00')}`;
    const gc = gcLog('12:00', '12:00', true).replaceAll(':00.000', ':02.000');
    assert.match(
      await ask({ 'server.log': log, 'zookeeper-gc.log': gc }, 'incidents'),
      /stopped or crashed\. Why The incident is dated by the last sign of life/,
    );
  });

  it('does not hide lost data', async () => {
    const write = line('08:00:30', 'server.persistence.FileTxnLog', 'Creating new log file: log.1');
    assert.match(
      await ask({ 'server.log': start('08:00') + write + start('20:00') }, 'incidents'),
      /empty database/,
    );
  });

  it('does not join restarts that are hours apart into one outage', async () => {
    const log = ['02:00', '08:00', '14:00', '20:00'].map(start).join('');
    assert.doesNotMatch(await ask({ 'server.log': log }, 'incidents', '--json'), /"flapping"/);
  });
});

it('a GC log bridges the hours in which a standalone server wrote no file', async () => {
  const files = {
    'server.log.2024-03-05-08': start('08:00'),
    'server.log.2024-03-05-14': ['14:00:00', '14:05:00']
      .map((time) => line(time, 'server.NIOServerCnxn', 'Processing srvr command from /127.0.0.1:4711'))
      .join(''),
  };
  assert.equal(await rolesOf(files), '08:00 standalone, 08:00 unknown, 14:00 standalone');
  assert.equal(
    await rolesOf({ ...files, 'zookeeper-gc.log': gcLog('08:00', '15:00', false) }),
    '08:00 standalone',
  );
});

it('a file does not pass for read if a broker wrote its end', async () => {
  const broker = '[2024-03-05 08:30:00,000] INFO Rolled a segment (kafka.log.Log)\n'.repeat(300);
  const text = start('08:00') + broker + start('08:30') + broker;
  const { dialect } = splitOffServer({ name: 'server.log', lines: text.split('\n') }) ?? assert.fail();
  const { changes, unread } = await serverFacts.read(
    new MemorySource(Buffer.from(text)),
    dialect,
    {},
    undefined,
    {
      share: 0.001,
    },
  );
  assert.ok(unread ?? changes.filter(({ change }) => change.kind === 'start').length === 2);
});

describe('a failed start is found beside a healthy log', () => {
  const failed =
    readConfig('12:00') +
    line('12:00:02', 'server.quorum.QuorumPeerMain', 'Invalid config, exiting abnormally', 'ERROR');
  for (const [name, files] of Object.entries({
    'from earlier': { 'server.log.2': start('02:00'), 'server.log': failed },
    'from later': { 'server.log.2': failed, 'server.log': start('22:00') },
  }))
    it(name, async () => assert.match(await ask(files, 'incidents'), /could not start/));
});

it('a client that connects a moment after a failed attempt did connect', async () => {
  const failed = `${line('08:00:01', 'ClientCnxn', 'Session 0x0 for server localhost/127.0.0.1:9983, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.', 'WARN')}java.net.${REFUSED}\n`;
  const connected = '[2024-03-05 08:00:03,000] INFO zkClient has connected (o.a.s.c.c.ConnectionManager)\n';
  assert.match(await ask({ 'solr.log': failed }, 'incidents'), /could not connect/);
  assert.doesNotMatch(await ask({ 'solr.log': failed + connected }, 'incidents'), /could not connect/);
});
