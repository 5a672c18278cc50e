// The other end of a line's connection or session.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { logsToVisit, pickLayout } from '../../client/src/views/pickLines.ts';
import { formatEvidence } from '../../server/src/features/correlate/evidence.ts';
import { locationsInOtherLogs } from '../../server/src/features/correlate/locationsInOtherLogs.ts';
import { ensemble, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import {
  accepts,
  correlateFrom,
  goodbye,
  JOINS,
  losesLeader,
  markOf,
  nameOf,
  otherEndsOf,
  PEER,
  timesOut,
  TWO_DROPPED,
} from '../support/marks.ts';

describe('the other end of a quorum connection', () => {
  const frozenFollower = ensemble({
    1: [losesLeader('10:03:30.000', 'SocketException: Broken pipe')],
    3: [...JOINS, timesOut('10:01:00.000', 1), goodbye('10:01:00.001', 1), runs('10:03:30.001')],
  });
  const afterWrongId = {
    ...frozenFollower,
    'zk-1/zookeeper.log': [
      serverLog(1, starts('09:58:00'), follows('09:58:02')),
      serverLog(7, starts('09:59:00')),
      frozenFollower['zk-1/zookeeper.log'],
    ].join(''),
  };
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
  const steppedBack = ensemble({
    1: [
      ...['10:00:57', '10:00:58', '10:00:59'].map(runs),
      losesLeader('10:00:00.500'),
      ...Array.from({ length: 12 }, (_, second) => runs(`10:00:${10 + second}`)),
    ],
    3: [...JOINS, timesOut('10:01:00.000', 1), goodbye('10:01:00.001', 1)],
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
    ['the same, if it once ran with a wrong myid', afterWrongId, 'zk-3/zookeeper.log Read timed out', 'zk-1', 'server 1 · about server 3 · +2 min 30 s | 10:03:30,000 Exception when following the l'],
    ['what the leader had logged by then', frozenFollower, 'zk-1/zookeeper.log Broken pipe', 'zk-3', 'server 3 · about server 1 · −2 min 30 s | 10:01:00,000 Unexpected exception causing s'],
    ['what a frozen leader logged a minute later', frozenLeader, 'zk-1/zookeeper.log 10:01:00,000', 'zk-3', 'server 3 · about server 1 · +1 min | 10:02:00,100 ******* GOODBYE /10.0.0.1:4000'],
    ['the loss of that leader, and not of the next', frozenLeader, 'zk-3/zookeeper.log GOODBYE /10.0.0.1', 'zk-1', 'server 1 · about server 3 · −1 min | 10:01:00,000 Exception when following the l'],
    ['the old connection, which the leader closed late', reconnects, 'zk-1/zookeeper.log 10:01:00,000', 'zk-3', 'server 3 · about server 1 · +7.9 s | 10:01:07,900 ******* GOODBYE /10.0.0.1:4000'],
    ['the new connection', reconnects, 'zk-1/zookeeper.log 10:01:08,000', 'zk-3', 'server 3 · about server 1 · +1.0 s | 10:01:09,000 ******* GOODBYE /10.0.0.1:4001'],
    ["a follower's line after its clock was set back", steppedBack, 'zk-3/zookeeper.log Read timed out', 'zk-1', 'server 1 · about server 3 · −59.5 s | 10:00:00,500 Exception when following the l'],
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
        `10:03:30.000 WARN Follower: ${PEER} Exception when following the leader`,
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
      `${time} WARN Follower: ${PEER} Exception when following the leader`;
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

  it('is found there without the time zones, unless another shift fits too', async () => {
    const exception = (time: string): string =>
      `${time} WARN Follower: ${PEER} Exception when following the leader`;
    const markFor = (first: string, second: string): Promise<string> => {
      const files = {
        'zk-1/zookeeper.log': serverLog(1, exception(`18:${first}.020`), exception(`18:${second}.600`)),
        'zk-3/zookeeper.log': serverLog(
          3,
          goodbye(`10:${first}.000`, 1),
          goodbye(`10:${second}.000`, 1, 4001),
        ),
      };
      return markOf(files, 'zk-3/zookeeper.log :4001', 'zk-1/zookeeper.log', { settings: { zones: [] } });
    };
    assert.match(await markFor('01:00', '05:00'), /^server 1 · about server 3 · \+8 h.* \| 18:05:00,600/);
    assert.match(await markFor('01:00', '31:00'), /^starts 7 h 30 min later/);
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
