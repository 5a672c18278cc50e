import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Problem } from '../../server/src/protocol/incidents.ts';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import { diagnose, ensemble, type Files, follows, leads, runs, starts } from '../support/diagnosis.ts';
import { pausedClient, sudo, syslog, timesOut, unit } from '../support/hostLogs.ts';

const EXPIRES = `10:02:06 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`;

const clientProblem = async (files: Files): Promise<Problem> =>
  (await diagnose(files)).problems.find(({ cause }) => cause.id.startsWith('client-')) ??
  assert.fail('no problem');

describe("ZooKeeper's state during a client's pause", () => {
  const stateWith = async (servers: Files): Promise<string | undefined> =>
    (await clientProblem({ ...pausedClient, ...servers })).verdict?.state?.words;

  it('has a single time without writes', async () => {
    const looks = '10:02:20.800 INFO QuorumPeer: LOOKING';
    const rejoins = [looks, follows('10:02:40')];
    const servers = serversWithSessions({
      1: rejoins,
      2: rejoins,
      3: [EXPIRES, looks, leads('10:02:40', 2)],
    });
    assert.match(
      (await stateWith(servers)) ?? '',
      /^ZooKeeper accepted no writes for part of that time \([\d.]+ s of /,
    );
  });

  it('is not stated beside lost data', async () => {
    const diverges =
      '10:01:30 WARN RateLogger: Message:Digests are not matching. Value is Zxid. Value:4294967310';
    assert.equal(await stateWith({}), 'ZooKeeper kept its quorum.');
    assert.equal(await stateWith(serversWithSessions({ 2: [diverges], 3: [EXPIRES] })), undefined);
  });

  it('is not stated if it is unknown for a part of the time', async () => {
    const {
      'zk-2/zookeeper.log': _second,
      'zk-3/zookeeper.log': _third,
      ...files
    } = {
      ...pausedClient,
      ...serversWithSessions({ 1: [runs('10:02:09'), starts('10:02:12'), follows('10:02:16')] }),
    };
    assert.equal((await clientProblem(files)).verdict?.state, undefined);
  });
});

it('names a command on the servers before a client was cut off only if it ran on all of them', async () => {
  const namedWith = async (hosts: readonly string[]): Promise<string[] | undefined> => {
    const rule = sudo('10:01:58.100', 'iptables -A INPUT -s 10.0.5.5 -j DROP');
    const { precededBy } = await clientProblem({
      ...serversWithSessions({ 3: [EXPIRES] }),
      'shop1/orders/orders.log': kafkaLog(
        javaConnects('10:01:00'),
        timesOut('10:02:04', 4_002),
        '10:02:05 Opening socket connection to server zk3/10.0.0.3:2181.',
        timesOut('10:02:07', 2_001),
      ),
      ...Object.fromEntries(hosts.flatMap((host) => Object.entries(syslog(host, [rule])))),
    });
    return precededBy?.[0]?.hosts;
  };
  assert.deepEqual(await namedWith(['zk-1', 'zk-2', 'zk-3']), ['zk-1', 'zk-2', 'zk-3']);
  assert.equal(await namedWith(['zk-1']), undefined);
});

it('names the server that was already down when the quorum was lost, and quotes its stop', async () => {
  const back = [starts('10:03:00'), follows('10:03:02')];
  const stops = (host: string, time: string): Files =>
    syslog(host, [unit(`${time}.100`, 'Stopping', 'zookeeper'), unit(`${time}.400`, 'Stopped', 'zookeeper')]);
  const { incidents } = await diagnose({
    ...ensemble({
      1: [runs('10:01:00'), starts('10:04:00'), follows('10:04:02')],
      2: [runs('10:02:00'), ...back],
      3: [
        '10:01:00.300 WARN QuorumCnxManager$RecvWorker: Connection broken for id 1, my id = 3\njava.io.EOFException',
        '10:01:00.300 WARN LearnerHandler: ******* GOODBYE /10.0.0.1:40100 ********',
        '10:02:01 INFO QuorumPeer: LOOKING',
        leads('10:03:02', 2),
      ],
    }),
    'zk-1/zoo.cfg': [1, 2, 3].map((myid) => `server.${myid}=10.0.0.${myid}:2888:3888\n`).join(''),
    ...stops('zk-1', '10:01:00'),
    ...stops('zk-2', '10:02:00'),
  });
  const { verdict, lines } = incidents.at(-1) ?? assert.fail('no incident');
  assert.match(verdict?.headline ?? '', /^Server 2 was stopped while server 1 was down\b/);
  assert.ok(lines.some(({ text }) => text.startsWith('zk-1 systemd[1]: Stopping')));
});
