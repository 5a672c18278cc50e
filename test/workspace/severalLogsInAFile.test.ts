import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const line = (time: string, myid: number, level: string, source: string, message: string): string =>
  `2023-10-24 ${time} [myid:${myid}] - ${level} [${source}] - ${message}`;

/** The output of `docker compose logs` for two servers, in which the follower loses its leader. */
const COMPOSE = [
  'Attaching to zoo1, zoo2',
  `zoo1  | ${line('10:32:29,100', 1, 'INFO ', 'QuorumPeer[myid=1](plain=0.0.0.0:2181):QuorumPeer@1384', 'LEADING')}`,
  `zoo2  | ${line('10:32:29,300', 2, 'INFO ', 'QuorumPeer[myid=2](plain=0.0.0.0:2181):QuorumPeer@1373', 'FOLLOWING')}`,
  `zoo2  | ${line('10:32:31,666', 2, 'WARN ', 'QuorumPeer[myid=2](plain=0.0.0.0:2181):Follower@129', 'Exception when following the leader')}`,
  `zoo1  | ${line('10:32:31,670', 1, 'ERROR', 'LearnerHandler-/10.255.0.2:41168:LearnerHandler@714', 'Unexpected exception causing shutdown while sock still open')}`,
  'zoo2  | java.net.SocketTimeoutException: Read timed out',
  'zoo1  | java.io.EOFException',
  'zoo2  | \tat java.net.SocketInputStream.read(SocketInputStream.java:171)',
].join('\n');

const OUTPUT = [
  line('18:32:29,100', 8, 'INFO ', 'QuorumPeer[myid=8](plain=0.0.0.0:2181):QuorumPeer@1384', 'LEADING'),
  '2023-10-24T18:32:34.980+0800: 86400.228: [Full GC (Ergonomics) [PSYoungGen: 11200K->0K(305664K)] [ParOldGen: 690011K->688120K(699392K)] 701211K->688120K(1005056K), 3.8810200 secs] [Times: user=14.10 sys=0.30, real=3.88 secs]',
  line(
    '18:32:38,870',
    8,
    'WARN ',
    'SyncThread:8:FileTxnLog@398',
    'fsync-ing the write ahead log in SyncThread:8 took 3932ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide',
  ),
].join('\n');

describe('the output of several servers in one file', () => {
  it('gives one log for each server', async () => {
    const folder = new LogFolder({ 'compose.log': COMPOSE });
    const { snapshot } = await openPaths([folder.path], DEFAULT_SETTINGS);
    const { nodes: servers } = await nodes(snapshot);
    assert.deepEqual(
      servers.map(({ myid, name, roles }) => [myid, name, roles.map(({ role }) => role)]),
      [
        [1, 'zoo1', ['leading']],
        [2, 'zoo2', ['following', 'looking']],
      ],
    );
  });

  it('correlates a line of one server with the others, using the line numbers of the file', async () => {
    const folder = new LogFolder({ 'compose.log': COMPOSE });
    const workspace = new Workspace({ unsaved: () => undefined });
    workspace.update({ folders: [folder.uri('')] });
    const uri = folder.uri('compose.log');
    // A stack trace belongs to its own server's record, whatever lines are in between.
    const { pivot, logs } = await correlate(await workspace.snapshot(uri), {
      uri,
      line: 7,
      provisional: false,
    });
    assert.equal(pivot.line, 3);
    assert.equal(
      pivot.text,
      'Exception when following the leader · java.net.SocketTimeoutException: Read timed out',
    );
    assert.deepEqual(
      logs.map(({ uri: logUri, nearest }) => [logUri, nearest?.line, nearest?.deltaMs]),
      [[`${uri}#zoo1`, 4, 4]],
    );
  });
});

describe("GC lines in a server's console output", () => {
  it('become a separate GC log, and provide the time zone of the other lines', async () => {
    const folder = new LogFolder({ 'zk-8/zookeeper.out': OUTPUT });
    const { snapshot } = await openPaths([folder.path], DEFAULT_SETTINGS);
    const uri = folder.uri('zk-8/zookeeper.out');
    const { pivot, gc, logs } = await correlate(snapshot, { uri, line: 2, provisional: false });
    assert.equal(new Date(pivot.instant).toISOString(), '2023-10-24T10:32:38.870Z');
    assert.deepEqual(
      gc?.map(({ verdict, node }) => [verdict, node]),
      [['paused', 'zk-8']],
    );
    assert.deepEqual(
      logs.map((log) => [log.format, log.nearest?.line]),
      [['gc', 1]],
    );
    assert.equal((await nodes(snapshot)).nodes.length, 1);
  });
});

describe("a GC log that has only uptimes and is interleaved with its server's lines", () => {
  const server = (time: string, message: string): string =>
    line(time, 5, 'INFO ', 'QuorumPeer[myid=5](plain=0.0.0.0:2181):QuorumPeer@1384', message);
  const MIXED = [
    '[0.020s][info][gc] Using Serial',
    server('07:00:01,000', 'LOOKING'),
    '[1.100s][info][gc] GC(0) Pause Young (Allocation Failure) 20M->3M(90M) 5.000ms',
    server('07:00:01,300', 'FOLLOWING'),
    '[95.000s][info][gc] GC(1) Pause Full (Allocation Failure) 80M->30M(90M) 2500.000ms',
    server('07:01:35,100', 'LOOKING'),
  ];
  const startsOf = async (text: string): Promise<(number | undefined)[]> => {
    const folder = new LogFolder({ 'zk-5/console.txt': text });
    const opened = await openPaths([folder.path], {
      ...DEFAULT_SETTINGS,
      zones: [{ pattern: '*', value: 'UTC' }],
    });
    const gcLogs = (await opened.snapshot.datedLogs()).filter(({ log }) => log.dialect.hasPauses);
    assert.equal(gcLogs.length, 1);
    return gcLogs.map(({ log }) => log.dialect.restamp?.(0 as never, 0));
  };

  it("is dated by the server's lines", async () => {
    const [start = NaN] = await startsOf(MIXED.join('\n'));
    assert.ok(Math.abs(start - Date.UTC(2023, 9, 24, 7, 0, 0, 100)) <= 200, new Date(start).toISOString());
  });

  it('is dated by the timestamps that a container runtime put in front of every line', async () => {
    const collectedAt = ['00.020', '01.001', '01.100', '01.301', '35.000', '35.101'];
    const collected = MIXED.map(
      (text, index) =>
        `2023-10-24T07:0${index > 3 ? 1 : 0}:${collectedAt[index] ?? ''}000000Z stdout F ${text}`,
    );
    const [start] = await startsOf(collected.join('\n'));
    assert.equal(start, Date.UTC(2023, 9, 24, 7, 0, 0));
  });
});

it('gives each of several containers its GC log', async () => {
  const server = (id: number, time: string, message: string): string =>
    `zoo${id}  | ${line(time, id, 'INFO ', `QuorumPeer[myid=${id}](plain=0.0.0.0:2181):QuorumPeer@1384`, message)}`;
  const text = [
    server(1, '07:00:01,000', 'LEADING'),
    server(2, '07:00:01,100', 'FOLLOWING'),
    'zoo1  | [2023-10-24T07:00:01.500+0000][info][gc] GC(0) Pause Young (Allocation Failure) 20M->3M(90M) 5.000ms',
    'zoo2  | [2023-10-24T07:00:09.500+0000][info][gc] GC(0) Pause Full (Allocation Failure) 80M->30M(90M) 2500.000ms',
    server(1, '07:00:08,000', 'LOOKING'),
    server(2, '07:00:09,600', 'LOOKING'),
    'zoo1  | [2023-10-24T07:00:20.000+0000][info][gc] GC(1) Pause Young (Allocation Failure) 20M->3M(90M) 5.000ms',
    'zoo2  | [2023-10-24T07:00:20.000+0000][info][gc] GC(1) Pause Young (Allocation Failure) 20M->3M(90M) 5.000ms',
  ].join('\n');
  const folder = new LogFolder({ 'compose.log': text });
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri('')] });
  const uri = folder.uri('compose.log');
  const { gc } = await correlate(await workspace.snapshot(uri), { uri, line: 4, provisional: false });
  assert.deepEqual(
    gc?.map(({ node, verdict, pauses }) => [node, verdict, pauses.map(({ line: at }) => at)]),
    [
      ['zoo1', 'none', []],
      ['zoo2', 'paused', [3]],
    ],
  );
});

it("does not treat a server's line as the continuation of a GC line without a timestamp", async () => {
  const [first = '', , last = ''] = OUTPUT.split('\n');
  const collection = 'GC(0) Pause Full (System.gc()) 17M->4M(61M) 10.881ms';
  const folder = new LogFolder({ 'zookeeper.out': [first, `[info][gc] ${collection}`, last].join('\n') });
  const { out } = await runCli(['records', folder.path]);
  assert.deepEqual(out.match(/(?<="format":")\w+/g), ['zookeeper', 'gc', 'zookeeper']);
});
