import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, ensemble, serverLog, starts } from '../support/diagnosis.ts';

const line = (time: string, source: string, message: string): string =>
  `2026-03-02 ${time},000 [myid:] - INFO  [${source}@100] - ${message}\n`;
const start = (time: string): string =>
  line(time, 'main:QuorumPeerConfig', 'Reading configuration from: /conf/zoo.cfg') +
  line(time, 'main:ZooKeeperServerMain', 'Starting server') +
  line(time, 'main:NIOServerCnxnFactory', 'binding to port 0.0.0.0/0.0.0.0:2181');
const probe = (time: string): string =>
  line(time, 'NIOWorkerThread-1:NIOServerCnxn', 'Processing ruok command from /10.0.0.9:40000');
const agent = (time: string): string => line(time, 'main:MetricsAgent', 'Agent loaded');

describe('a process begins with its first line', () => {
  for (const [size, count] of [
    ['small', 1],
    ['large', 10_000],
  ] as const)
    it(`whatever that says, in a ${size} log`, async () => {
      const log = [
        start('10:00:00'),
        probe('10:01:00').repeat(count),
        agent('10:29:57'),
        agent('10:29:58'),
        start('10:30:00'),
        // Another thread, and the main thread before a longer silence, are the previous process.
        probe('10:39:58'),
        start('10:40:00'),
        agent('10:40:01'),
        start('10:40:12'),
        probe('10:50:00').repeat(count),
      ];
      const { incidents } = await diagnose({ 'zk-1/zookeeper.log': log.join('') });
      assert.deepEqual(
        incidents.flatMap(({ outages }) =>
          outages.map(({ from }) => new Date(from).toISOString().slice(11, 19)),
        ),
        ['10:01:00', '10:39:58', '10:40:01'],
      );
    });

  for (const [what, first] of [
    ['any line', agent('10:00:02')],
    [
      'a first reading of the configuration',
      line('10:00:01', 'main:QuorumPeerConfig', 'Reading configuration from: /conf/zoo.cfg') +
        line(
          '10:00:02',
          'main:QuorumPeerMain',
          'Either no config or no quorum defined in config, running in standalone mode',
        ),
    ],
  ] as const)
    it(`so a slow start after ${what} keeps its GC log`, async () => {
      const { incidents } = await diagnose({
        'zk-1/zookeeper.log': first + start('10:00:05') + probe('10:02:00'),
        'zk-1/gc.log': `[2026-03-02T10:00:00.010+0000][0.010s][info][gc] Using G1
[2026-03-02T10:01:00.000+0000][60.000s][info][gc] GC(0) Pause Full (G1 Compaction Pause) 60M->20M(64M) 15000.000ms\n`,
      });
      assert.match(incidents[0]?.words ?? '', /paused for 15 s/);
    });
});

it('an expiry that a server logged is no effect of its later stop', async () => {
  const id = '0x100000a1b2c0000';
  const client = (time: string, message: string): string =>
    line(time, 'main-SendThread(zk-1:2181):ClientCnxn', message);
  const { incidents, problems } = await diagnose({
    'zk-1/zookeeper.log':
      start('10:00:00') +
      line(
        '10:01:00',
        'SessionTracker:ZooKeeperServer',
        `Expiring session ${id}, timeout of 10000ms exceeded`,
      ) +
      start('10:03:00') +
      probe('10:04:00'),
    'billing/app.log':
      client(
        '10:00:10',
        `Session establishment complete on server zk-1/10.0.0.1:2181, session id = ${id}, negotiated timeout = 10000`,
      ) +
      client(
        '10:01:10',
        `Client session timed out, have not heard from server in 21000ms for session id ${id}`,
      ) +
      client('10:01:11', `Unable to reconnect to ZooKeeper service, session ${id} has expired`),
  });
  assert.deepEqual(
    incidents.map(({ clientImpact }) => clientImpact),
    [undefined],
  );
  assert.match(problems[0]?.words ?? '', /client paused or froze/);
});

it('an observer that logs its phases has rejoined only at broadcast', async () => {
  const phase = (time: string, name: string): string =>
    `${time} INFO QuorumPeer: Peer state changed: ${name}`;
  const syncs = (time: string): string =>
    `${phase(time, 'observing')}\n${time} INFO QuorumPeer: OBSERVING\n${time}.100 INFO Learner: Getting a diff from the leader 0x100000002`;
  const wordsWith = async (...last: string[]): Promise<string> => {
    const log = serverLog(
      4,
      starts('10:00:00'),
      syncs('10:00:03'),
      phase('10:00:04', 'observing - broadcast'),
      starts('10:04:50'),
      syncs('10:04:55'),
      ...last,
    );
    return (await diagnose({ ...ensemble(), 'zk-4/zookeeper.log': log })).incidents[0]?.words ?? '';
  };
  assert.match(await wordsWith(phase('10:04:58', 'observing - broadcast')), /Server \d+ rejoined/);
  assert.doesNotMatch(await wordsWith(), /Server \d+ rejoined/);
});
