// Which line Correlate marks in each other log.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { markLabel } from '../../client/src/views/lineUp/markLabel.ts';
import { logsToVisit, pickLayout } from '../../client/src/views/pickLines.ts';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { formatEvidence } from '../../server/src/features/correlate/evidence.ts';
import { finishCorrelation } from '../../server/src/features/correlate/finishCorrelation.ts';
import { locationsInOtherLogs } from '../../server/src/features/correlate/locationsInOtherLogs.ts';
import { type Correlation, logInFile } from '../../server/src/protocol/index.ts';
import type { Settings } from '../../server/src/workspace/settings.ts';
import { ensemble, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { createWorkspace } from '../support/workspace.ts';

/** Gives a short line another thread than `main`, which is written as `<thread> ` before its message. */
const withThreads = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([name, text]) => [
      name,
      text.replaceAll(/\[main(:\S+\] - )<(\S+)> /g, '[$2$1'),
    ]),
  );

const handler = (myid: number, port: number): string => `<LearnerHandler-/10.0.0.${myid}:${port}>`;

const accepts = (time: string, myid: number, port = 4000): string =>
  `${time} INFO LearnerHandler: ${handler(myid, port)} Follower sid: ${myid} : info : 10.0.0.${myid}:2888:3888:participant`;

const timesOut = (time: string, myid: number, port = 4000): string =>
  `${time} ERROR LearnerHandler: ${handler(myid, port)} Unexpected exception causing shutdown while sock still open
java.net.SocketTimeoutException: Read timed out`;

const goodbye = (time: string, myid: number, port = 4000): string =>
  `${time} WARN LearnerHandler: ${handler(myid, port)} ******* GOODBYE /10.0.0.${myid}:${port} ********`;

const losesLeader = (time: string, exception = 'SocketTimeoutException: Read timed out'): string =>
  `${time} WARN Follower: Exception when following the leader
java.net.${exception}
${time} INFO QuorumPeer: LOOKING`;

const JOINS = [accepts('10:00:02.100', 1), accepts('10:00:02.110', 2)];

interface Setup {
  readonly settings?: Partial<Settings>;
  /** The files in the editor's tabs. */
  readonly open?: readonly string[];
}

/** Correlates from the first line with a text, given as `FILE TEXT`. */
async function correlateFrom(shortFiles: Files, start: string, { settings, open = [] }: Setup = {}) {
  const files = withThreads(shortFiles);
  const [name = '', text = ''] = start.split(/ (.*)/);
  const line = files[name]?.split('\n').findIndex((candidate) => candidate.includes(text)) ?? -1;
  assert.ok(line >= 0, start);
  const folder = new LogFolder(files);
  const snapshot = await createWorkspace(folder, settings).snapshot();
  const around = await correlate(snapshot, { uri: folder.uri(name), line, provisional: false });
  const answer = await finishCorrelation(around, snapshot, { openUris: open.map((tab) => folder.uri(tab)) });
  /** Returns the label above a file's marked line, and the time and message of that line. */
  const markIn = (file: string): string => {
    const isInFile = (uri: string): boolean => uri === folder.uri(file);
    const log = logInFile(answer, isInFile);
    if (log?.marked?.line === undefined) return log?.explanation ?? 'nothing';
    const marked = files[file]?.split('\n')[log.marked.line] ?? '';
    return `${markLabel(answer, isInFile, log.marked.line)} | ${marked.slice(11, 23)} ${marked.split('] - ').at(-1)?.slice(0, 30)}`.trim();
  };
  return { answer, markIn };
}

const markOf = async (files: Files, start: string, file: string, setup?: Setup): Promise<string> =>
  (await correlateFrom(files, start, setup)).markIn(file);

const nameOf = (uri: string): string => uri.split('/').slice(-2).join('/');
const otherEndsOf = (answer: Correlation): string[] =>
  pickLayout(answer).otherEnds.map(({ uri }) => nameOf(uri));

const TWO_DROPPED = ensemble({
  1: [losesLeader('10:01:00.000')],
  2: [losesLeader('10:01:00.003')],
  3: [
    ...JOINS,
    timesOut('10:01:00.001', 2),
    timesOut('10:01:00.002', 1),
    goodbye('10:01:00.003', 1),
    goodbye('10:01:00.004', 2),
  ],
});

describe('the other end of a quorum connection', () => {
  const frozenFollower = ensemble({
    1: [losesLeader('10:03:30.000', 'SocketException: Broken pipe')],
    3: [...JOINS, timesOut('10:01:00.000', 1), goodbye('10:01:00.001', 1), runs('10:03:30.001')],
  });
  const frozenLeader = ensemble({
    1: [losesLeader('10:01:00.000'), follows('10:01:02'), losesLeader('10:02:00.000')],
    2: [
      losesLeader('10:01:00.100'),
      leads('10:01:02', 2),
      accepts('10:01:02.100', 1, 4001),
      goodbye('10:02:00.500', 1, 4001),
    ],
    3: [...JOINS, goodbye('10:02:00.100', 1), goodbye('10:02:00.101', 2)],
  });
  const reconnects = ensemble({
    1: [losesLeader('10:01:00.000'), follows('10:01:01'), losesLeader('10:01:08.000')],
    3: [
      ...JOINS,
      accepts('10:01:01.100', 1, 4001),
      goodbye('10:01:07.900', 1),
      goodbye('10:01:09.000', 1, 4001),
    ],
  });
  const noAcknowledgement =
    '10:01:00.000 WARN LearnerHandler: Closing connection to peer due to transaction timeout.';
  const unacknowledged = (...lines: string[]): Files =>
    ensemble({
      1: [losesLeader('10:01:00.010', 'SocketException: Connection reset')],
      3: [...JOINS, ...lines],
    });

  // prettier-ignore
  const rows: [name: string, files: Files, start: string, file: string, mark: string][] = [
    ['the error about that follower, and not a nearer one', TWO_DROPPED, 'zk-1/zookeeper.log Exception when', 'zk-3', 'server 3 · about server 1 · +2 ms | 10:01:00,002 Unexpected exception causing s'],
    ['the error about the other follower', TWO_DROPPED, 'zk-2/zookeeper.log Exception when', 'zk-3', 'server 3 · about server 2 · −2 ms | 10:01:00,001 Unexpected exception causing s'],
    ['the exception of the follower in a GOODBYE', TWO_DROPPED, 'zk-3/zookeeper.log GOODBYE /10.0.0.1', 'zk-1', 'server 1 · about server 3 · −3 ms | 10:01:00,000 Exception when following the l'],
    ['only a warning in the log of another follower', TWO_DROPPED, 'zk-3/zookeeper.log GOODBYE /10.0.0.1', 'zk-2', 'server 2 · 0 ms | 10:01:00,003 Exception when following the l'],
    ['what a frozen follower logged minutes later', frozenFollower, 'zk-3/zookeeper.log Read timed out', 'zk-1', 'server 1 · about server 3 · +2 min 30 s | 10:03:30,000 Exception when following the l'],
    ['what the leader had logged by then', frozenFollower, 'zk-1/zookeeper.log Broken pipe', 'zk-3', 'server 3 · about server 1 · −2 min 30 s | 10:01:00,000 Unexpected exception causing s'],
    ['what a frozen leader logged a minute later', frozenLeader, 'zk-1/zookeeper.log 10:01:00,000', 'zk-3', 'server 3 · about server 1 · +1 min | 10:02:00,100 ******* GOODBYE /10.0.0.1:4000'],
    ['the loss of that leader, and not of the next', frozenLeader, 'zk-3/zookeeper.log GOODBYE /10.0.0.1', 'zk-1', 'server 1 · about server 3 · −1 min | 10:01:00,000 Exception when following the l'],
    ['the old connection, which the leader closed late', reconnects, 'zk-1/zookeeper.log 10:01:00,000', 'zk-3', 'server 3 · about server 1 · +7.9 s | 10:01:07,900 ******* GOODBYE /10.0.0.1:4000'],
    ['the new connection', reconnects, 'zk-1/zookeeper.log 10:01:08,000', 'zk-3', 'server 3 · about server 1 · +1.0 s | 10:01:09,000 ******* GOODBYE /10.0.0.1:4001'],
    ['the first line, although it names no follower', unacknowledged(noAcknowledgement, goodbye('10:01:00.001', 1)), 'zk-1/zookeeper.log Exception when', 'zk-3', 'server 3 · about server 1 · −10 ms | 10:01:00,000 Closing connection to peer due'],
    ['no such line if it may be about another', unacknowledged(noAcknowledgement, goodbye('10:01:00.001', 1), goodbye('10:01:00.002', 2)), 'zk-1/zookeeper.log Exception when', 'zk-3', 'server 3 · about server 1 · −9 ms | 10:01:00,001 ******* GOODBYE /10.0.0.1:4000'],
  ];
  for (const [name, files, start, host, mark] of rows)
    it(`is ${name}`, async () => assert.equal(await markOf(files, start, `${host}/zookeeper.log`), mark));

  it('is not the end of a later connection, if the leader logged nothing about this one', async () => {
    const files = ensemble({
      1: [losesLeader('10:01:00.000'), follows('10:01:01')],
      3: [...JOINS, accepts('10:01:01.100', 1, 4001), goodbye('10:01:01.900', 1, 4001)],
    });
    assert.deepEqual(
      otherEndsOf((await correlateFrom(files, 'zk-1/zookeeper.log Exception when')).answer),
      [],
    );
  });

  it('is every follower for a leader that steps down', async () => {
    const files = ensemble({
      1: [losesLeader('10:01:00.010')],
      2: [losesLeader('10:01:00.020')],
      3: [
        ...JOINS,
        '10:01:00.000 INFO Leader: Shutdown called. For the reason Not sufficient followers synced',
        goodbye('10:01:00.003', 1),
        goodbye('10:01:00.004', 2),
      ],
    });
    const { answer } = await correlateFrom(files, 'zk-3/zookeeper.log Shutdown called');
    assert.deepEqual(otherEndsOf(answer), ['zk-1/zookeeper.log', 'zk-2/zookeeper.log']);
  });

  it('is none for the line that opened the connection', async () =>
    assert.deepEqual(
      otherEndsOf((await correlateFrom(TWO_DROPPED, 'zk-3/zookeeper.log Follower sid')).answer),
      [],
    ));

  it('is found in logs that begin while the connection is open', async () => {
    const files = {
      'zk-1/zookeeper.log': serverLog(
        1,
        runs('10:00:00'),
        '10:03:30.000 WARN Follower: <QuorumPeer[myid=1](plain=10.0.0.1:2181)(secure=disabled)> Exception when following the leader',
        'java.net.SocketException: Broken pipe',
        '10:03:30.010 INFO Follower: shutdown called',
        '10:03:30.020 INFO QuorumPeer: LOOKING',
        follows('10:03:31'),
        runs('10:05:00'),
      ),
      'zk-3/zookeeper.log': serverLog(
        3,
        runs('10:00:00'),
        timesOut('10:01:00.000', 1),
        goodbye('10:01:00.001', 1),
        accepts('10:03:31.100', 1, 4001),
        runs('10:05:00'),
      ),
    };
    assert.match(
      await markOf(files, 'zk-1/zookeeper.log Broken pipe', 'zk-3/zookeeper.log'),
      /about server 1 · −2 min 30 s/,
    );
  });

  it('is found in what grep printed on two hosts in different time zones', async () => {
    const exception = (time: string): string =>
      `${time} WARN Follower: <QuorumPeer[myid=1](plain=10.0.0.1:2181)(secure=disabled)> Exception when following the leader`;
    const files = {
      'zk-1/zookeeper.log': serverLog(1, exception('18:01:00.020'), exception('18:05:00.600')),
      'zk-3/zookeeper.log': serverLog(3, goodbye('10:01:00.000', 1), goodbye('10:05:00.000', 1, 4001)),
    };
    const zones = [
      { pattern: 'zk-1/**', value: '+08:00' },
      { pattern: 'zk-3/**', value: 'UTC' },
    ];
    const setup = { settings: { zones } };
    assert.equal(
      await markOf(files, 'zk-3/zookeeper.log 10:05:00', 'zk-1/zookeeper.log', setup),
      'server 1 · about server 3 · +600 ms | 18:05:00,600 Exception when following the l',
    );
    assert.equal(
      await markOf(files, 'zk-1/zookeeper.log 18:01:00', 'zk-3/zookeeper.log', setup),
      'server 3 · about server 1 · −20 ms | 10:01:00,000 ******* GOODBYE /10.0.0.1:4000',
    );
  });

  it('comes first in the pick, for Next, in a terminal and in other editors', async () => {
    const { answer } = await correlateFrom(TWO_DROPPED, 'zk-1/zookeeper.log Exception when');
    const { lines } = pickLayout(answer);
    assert.deepEqual(otherEndsOf(answer), ['zk-3/zookeeper.log']);
    assert.ok(lines.every(({ uri }) => nameOf(uri) !== 'zk-3/zookeeper.log'));
    assert.deepEqual(logsToVisit(answer).map(nameOf), ['zk-3/zookeeper.log', 'zk-2/zookeeper.log']);
    assert.match(
      formatEvidence(answer, 'text', nameOf),
      /^At this moment\n {2}server 3 .*\+0\.002 s +Unexpected .*\(about server 1 · zk-3\/zookeeper\.log:10\)$/m,
    );
    const [first] = locationsInOtherLogs(answer, () => true);
    assert.equal(`${nameOf(first?.uri ?? '')}:${first?.range.start.line}`, 'zk-3/zookeeper.log:9');
  });
});

describe('the other end of an election connection', () => {
  const broken = (time: string, peer: number, myid: number): string =>
    `${time} WARN QuorumCnxManager$RecvWorker: Connection broken for id ${peer}, my id = ${myid}`;
  const files = ensemble({
    1: [broken('10:01:00.000', 2, 1)],
    2: [
      broken('10:01:00.001', 3, 2),
      broken('10:01:09.000', 1, 2),
      '10:01:09.001 WARN QuorumCnxManager$SendWorker: Send worker leaving thread id 1 my id = 2',
    ],
  });

  it("is the peer's line about this server", async () =>
    assert.equal(
      await markOf(files, 'zk-1/zookeeper.log Connection broken', 'zk-2/zookeeper.log'),
      'server 2 · about server 1 · +9.0 s | 10:01:09,000 Connection broken for id 1, my',
    ));
});

describe('the other end of a session', () => {
  const [own, other] = ['0x1000000aaaa0000', '0x1000000aaaa0001'];
  const expires = (time: string, id: string): string =>
    `${time} INFO ZooKeeperServer: Expiring session ${id}, timeout of 6000ms exceeded`;
  const client = (time: string, level: string, message: string): string =>
    `2026-03-02 ${time} ${level} [main-SendThread(10.0.0.1:2181)] org.apache.zookeeper.ClientCnxn: ${message}\n`;
  const files = {
    ...ensemble({ 3: [expires('10:01:00.000', own), expires('10:01:29.990', other)] }),
    'shop/app.log': [
      client(
        '10:00:10,000',
        'INFO',
        `Session establishment complete on server 10.0.0.1/10.0.0.1:2181, sessionid = ${own}, negotiated timeout = 6000`,
      ),
      client(
        '10:00:58,000',
        'WARN',
        `Client session timed out, have not heard from server in 4002ms for sessionid ${own}`,
      ),
      client('10:01:00,100', 'INFO', 'Opening socket connection to server 10.0.0.2/10.0.0.2:2181'),
      client('10:01:30,000', 'WARN', `Unable to reconnect to ZooKeeper service, session ${own} has expired`),
    ].join(''),
  };

  it("is its expiry for the client's line, and not that of another session", async () => {
    const { answer, markIn } = await correlateFrom(files, 'shop/app.log has expired');
    assert.match(
      markIn('zk-3/zookeeper.log'),
      /^server 3 · same session · −30\.0 s \| 10:01:00,000 Expiring/,
    );
    assert.deepEqual(otherEndsOf(answer), ['zk-3/zookeeper.log']);
  });

  it("is the client's line about its end for the expiry", async () => {
    const { answer, markIn } = await correlateFrom(files, `zk-3/zookeeper.log ${own}`);
    assert.match(markIn('shop/app.log'), /· same session · \+30\.0 s \| 10:01:30,000/);
    assert.deepEqual(otherEndsOf(answer), ['shop/app.log']);
  });
});

describe('a log without the other end', () => {
  const start = 'zk-1/zookeeper.log odd';
  const beside = (...lines: string[]): Files => ensemble({ 1: ['10:01:00.000 WARN Plugin: odd'], 2: lines });

  it('has its nearest warning in the window marked', async () => {
    const files = beside(
      '10:00:56 WARN Plugin: far',
      '10:01:00.001 INFO Plugin: near',
      '10:01:03 WARN Plugin: late',
    );
    assert.equal(await markOf(files, start, 'zk-2/zookeeper.log'), 'server 2 · +3.0 s | 10:01:03,000 late');
  });

  it('has its nearest record marked otherwise, but no probe', async () => {
    const files = beside(runs('10:01:00.001'), '10:01:02 INFO Plugin: near', '10:01:30 WARN Plugin: outside');
    assert.equal(await markOf(files, start, 'zk-2/zookeeper.log'), 'server 2 · +2.0 s | 10:01:02,000 near');
  });

  it('has the cause marked, and not a nearer record', async () => {
    const pause = (end: string, id: number, ms: number): string =>
      `[2026-03-02T${end}+0800][5.000s][info][gc] GC(${id}) Pause Full (Allocation Failure) 100M->20M(300M) ${ms}.000ms\n`;
    const files = {
      ...ensemble({
        1: [losesLeader('10:01:05.010', 'SocketException: Broken pipe')],
        3: [...JOINS, timesOut('10:01:00.000', 1), goodbye('10:01:00.001', 1)],
      }),
      'zk-1/gc.log': pause('10:01:05.000', 1, 15_000) + pause('10:01:05.011', 2, 1),
    };
    assert.match(
      await markOf(files, 'zk-1/zookeeper.log Broken pipe', 'zk-1/gc.log'),
      /began 15\.0 s before/,
    );
  });

  it('says why it has no mark if it misses the moment', async () => {
    const files = {
      ...beside(),
      'zk-2/zookeeper.log': serverLog(2, starts('10:00:00'), follows('10:00:02')),
    };
    assert.match(await markOf(files, start, 'zk-2/zookeeper.log'), /^ends 57\.7 s earlier/);
  });
});

describe('an open log that the list leaves out', () => {
  const inFolder = (folder: string, files: Files): Files =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
  const twice = { ...inFolder('first', TWO_DROPPED), ...inFolder('second', TWO_DROPPED) };
  const OTHER_END = 'server 3 · about server 1 · +2 ms | 10:01:00,002 Unexpected exception causing s';

  for (const from of ['first', 'second'])
    for (const to of ['first', 'second'])
      it(`has the other end marked, from the ${from} of two copies to the ${to}`, async () => {
        const leader = `${to}/zk-3/zookeeper.log`;
        assert.equal(
          await markOf(twice, `${from}/zk-1/zookeeper.log Exception when`, leader, { open: [leader] }),
          OTHER_END,
        );
      });

  it('has it marked in a copy whose lines have other numbers', async () => {
    const tail = TWO_DROPPED['zk-3/zookeeper.log']?.split('\n').slice(3).join('\n') ?? '';
    const files = { ...TWO_DROPPED, 'zk-3/tail.log': tail };
    const setup = { open: ['zk-3/tail.log'] };
    assert.equal(await markOf(files, 'zk-1/zookeeper.log Exception when', 'zk-3/tail.log', setup), OTHER_END);
  });

  it('says that a shorter copy ends earlier', async () => {
    const head = `${TWO_DROPPED['zk-3/zookeeper.log']?.split('\n').slice(0, 7).join('\n')}\n`;
    const files = { ...TWO_DROPPED, 'earlier/zk-3/zookeeper.log': head };
    const copy = 'earlier/zk-3/zookeeper.log';
    assert.match(
      await markOf(files, 'zk-1/zookeeper.log Exception when', copy, { open: [copy] }),
      /^ends 57\.8 s earlier/,
    );
  });

  it('says that it belongs to another ensemble', async () => {
    const config = (net: number): string =>
      [1, 2, 3].map((myid) => `server.${myid}=10.0.${net}.${myid}:2888:3888\n`).join('');
    const test = Object.entries(ensemble()).map(([name, text]) => [name, text.replaceAll(',200', ',250')]);
    const files = {
      ...inFolder('prod', { ...TWO_DROPPED, 'zk-1/zoo.cfg': config(0) }),
      ...inFolder('test', { ...Object.fromEntries(test), 'zk-1/zoo.cfg': config(1) }),
    };
    const other = 'test/zk-3/zookeeper.log';
    assert.equal(
      await markOf(files, 'prod/zk-1/zookeeper.log Exception when', other, { open: [other] }),
      'belongs to another ensemble (test)',
    );
  });
});
