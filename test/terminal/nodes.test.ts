import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const folder = new LogFolder(incident);

describe('log-lens nodes', { concurrency: 2 }, () => {
  it('prints a section for each server', async () => {
    const { code, out, err } = await runCli(['nodes', '.', '--zone', '+08:00'], { cwd: folder.path });
    assert.deepEqual([code, err], [0, '']);
    assert.deepEqual(out.split('\n').slice(0, 23), [
      'Leaders',
      '  2023-10-24 10:30:00.000 +08:00  No leader yet           5.3 s  the servers were starting  node8/log/zookeeper.log:7',
      '  2023-10-24 10:30:05.300 +08:00  Leader: server 9   2 min 55 s  epoch 273 · servers: 1 to 2 available, 1 without logs · until the logs end  node9/zookeeper.log:8',
      '',
      '2 · server 2 · 10.255.0.97',
      '  myid       2',
      '  quorum     10.255.0.97:2888  (node8/conf/zoo.cfg:6)',
      '  logs       no line of ZooKeeper found',
      '',
      '8 · node8 · 10.255.0.141 · looking at the end of its log, previously follower',
      '  myid       8  (node8/log/zookeeper.log:2)',
      '  client     10.255.0.141:2181  (node8/log/zookeeper.log:7)',
      '  quorum     10.255.0.141:2888  (node8/conf/zoo.cfg:7)',
      '  versions   ZooKeeper 3.8.0-5a02a05, JDK 17.0.15  (node8/log/zookeeper.log:4)',
      '  timeouts   tickTime 2000 ms, initLimit 10, syncLimit 5  (node8/log/zookeeper.log:3)',
      '  time zone  +08:00 set by you for "*"',
      '  logs       node8/log/zookeeper.log  (it states the myid)',
      '  roles      2023-10-24 10:30:00.000 +08:00  starting          0 ms    node8/log/zookeeper.log:1',
      '             2023-10-24 10:30:00.000 +08:00  looking          5.1 s    node8/log/zookeeper.log:7',
      '             2023-10-24 10:30:05.100 +08:00  following   2 min 27 s  epoch 273, available after 0.4 s  node8/log/zookeeper.log:8',
      '             2023-10-24 10:32:31.687 +08:00  looking          13 ms    node8/log/zookeeper.log:10',
      '',
      '9 · node9 · 10.255.0.143 · leader at the end of its log',
    ]);
  });

  it('prints 1-based line numbers with --json', async () => {
    const { code, out } = await runCli(['nodes', folder.path, '--zone', '+08:00', '--json']);
    assert.equal(code, 0);
    const { cluster, nodes } = JSON.parse(out) as NodesAnswer;
    assert.deepEqual(cluster.stretches[1]?.at?.line, 8);
    const following = nodes[1]?.roles.find(({ role }) => role === 'following');
    assert.deepEqual(following?.at?.line, 8);
    assert.equal(following.from, Date.parse('2023-10-24T10:30:05.100+08:00'));
    assert.deepEqual(nodes[1]?.evidence.find(({ what }) => what === 'quorum')?.at.line, 7);
  });

  it('also supplies the server and role of each log to the correlate command', async () => {
    const args = [
      'correlate',
      folder.path,
      '--at',
      '2023-10-24T10:32:31.680+08:00',
      '--zone',
      '+08:00',
      '--all',
    ];
    const { code, out } = await runCli(args, { cwd: folder.path });
    assert.equal(code, 0);
    assert.deepEqual(
      out.split('\n').filter((line) => /^\S+ · |becomes/.test(line)),
      [
        '8 · 10.255.0.141 · follower · node8/log/zookeeper.log:10  7 ms after',
        '  server 8 becomes looking +0.007 s',
        '9 · 10.255.0.143 · leader · node9/zookeeper.log:11  14 ms before',
      ],
    );
    const { logs } = JSON.parse((await runCli([...args, '--json'])).out) as Correlation;
    assert.deepEqual(
      logs.map(({ node, member }) => [node, member?.myid, member?.role, member?.epoch]),
      [
        ['node8', 8, 'following', 273],
        ['node9', 9, 'leading', 273],
      ],
    );
  });

  it('exits with 1 if no server is found, and with 2 for a usage error', async () => {
    const empty = new LogFolder({ 'notes.txt': 'nothing\n' });
    const err = 'log-lens: no logs found in the given paths\n';
    assert.deepEqual(await runCli(['nodes', empty.path]), { code: 1, out: '', err });
    const none = await runCli(['nodes']);
    assert.equal(none.code, 2);
    assert.match(none.err, /^log-lens: nodes: specify log files[^\n]*\n$/);
  });
});
