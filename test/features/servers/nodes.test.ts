import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { nodes } from '../../../server/src/features/servers/nodes.ts';
import type { Node, NodesAnswer } from '../../../server/src/protocol/nodes.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { incident, ServerLog } from '../../support/ensemble.ts';
import { tcpmonLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';

async function answerOf(folder: Pick<LogFolder, 'uri'>, zone = '+08:00'): Promise<NodesAnswer> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [folder.uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: zone }] },
  });
  return nodes(await workspace.snapshot());
}

/** Formats a location as its path relative to the folder and its 1-based line. */
const locationText = (folder: LogFolder, { uri, line = NaN }: { uri: string; line?: number }): string =>
  `${decodeURIComponent(uri.slice(folder.uri().length + 1))}:${line + 1}`;

const at = (time: string): number => Date.parse(`2023-10-24T${time}+08:00`);
const rolesOf = ({ roles }: Node): string[] =>
  roles.map(
    ({ role, from, to, epoch }) =>
      `${role} ${(from - at('10:30:00.000')) / 1000}–${(to - at('10:30:00.000')) / 1000}${epoch === undefined ? '' : ` epoch ${epoch}`}`,
  );
const conflictTexts = (node: Node | undefined): string[] =>
  node?.conflicts.map((conflict) => conflict.words) ?? [];

describe('the list of servers', () => {
  it('identifies each server from its logs and nearby files, with the evidence', async () => {
    const folder = new LogFolder(incident);
    const { nodes: all, others, notes, pending } = await answerOf(folder);
    assert.deepEqual([others, notes, pending], [[], [], []]);
    assert.deepEqual(
      all.map(({ myid, name, addresses, logs }) => [myid, name, addresses, logs.length]),
      [
        [2, 'server 2', ['10.255.0.97'], 0],
        [8, 'node8', ['10.255.0.141'], 1],
        [9, 'node9', ['10.255.0.143'], 1],
      ],
    );
    const [, server8, server9] = all;
    assert.ok(server8 && server9);
    assert.deepEqual(server8.versions, { zookeeper: ['3.8.0-5a02a05'], jdk: ['17.0.15'] });
    assert.deepEqual([server8.tickTime, server8.initLimit, server8.syncLimit], [2000, 10, 5]);
    assert.deepEqual(
      [server8.client, server8.quorum, server8.election],
      ['10.255.0.141:2181', '10.255.0.141:2888', '10.255.0.141:3888'],
    );
    assert.equal(server8.zone?.name, '+08:00');
    assert.deepEqual(rolesOf(server8), [
      'starting 0–0',
      'looking 0–5.1',
      'following 5.1–151.687 epoch 273',
      'looking 151.687–151.7',
    ]);
    assert.deepEqual(rolesOf(server9), ['starting 0.05–0.05', 'looking 0.05–5', 'leading 5–180 epoch 273']);
    const evidence = server8.evidence.map(
      ({ what, value, at: location }) => `${what} ${value} ${locationText(folder, location)}`,
    );
    for (const fact of [
      'myid 8 node8/log/zookeeper.log:2',
      'myid 8 node8/data/myid:1',
      'host zk-8 node8/log/zookeeper.log:5',
      'quorum 10.255.0.141:2888 node8/conf/zoo.cfg:7',
      'seen 10.255.0.141 node9/zookeeper.log:9',
    ])
      assert.ok(evidence.includes(fact), `${fact} in ${evidence.join('\n')}`);
    assert.deepEqual([conflictTexts(server8), conflictTexts(server9)], [[], []]);
  });

  it('identifies the servers of logs in one folder, and assigns a tcpmon export by its address', async () => {
    const folder = new LogFolder({
      'a.log': incident['node9/zookeeper.log'],
      'b.log': incident['node8/log/zookeeper.log'],
      'zoo.cfg': incident['node8/conf/zoo.cfg'],
      'export.txt': tcpmonLine(1698114751),
      'scrap.txt': tcpmonLine(1698114751)
        .replace('10.255.0.143:2888', '172.16.0.1:22')
        .replace('node-9', 'jump'),
    });
    const { nodes: all, others } = await answerOf(folder);
    assert.deepEqual(
      all.map(({ myid, name, logs }) => [
        myid,
        name,
        logs.map((uri) => locationText(folder, { uri }).split(':')[0]),
      ]),
      [
        [2, 'server 2', []],
        [8, 'zk-8', ['b.log']],
        [9, 'zk-9', ['a.log', 'export.txt']],
      ],
    );
    assert.deepEqual(
      others.map((uri) => locationText(folder, { uri }).split(':')[0]),
      ['scrap.txt'],
    );
    assert.equal(all[2]?.syncLimit, 5, 'the only configuration applies to all servers');
  });

  it('reports two servers with one id, and one log with two ids', async () => {
    const folder = new LogFolder({
      'zk-a/zookeeper.log': incident['node8/log/zookeeper.log'],
      'zk-b/zookeeper.log':
        new ServerLog(8, '10.9.9.9:2181').start('10:30:00,000', 'stray').text +
        new ServerLog(5, '10.9.9.9:2181').line(
          '10:31:00,000',
          'main:QuorumPeerMain',
          'Starting quorum peer, myid=5',
        ).text,
      'zk-b/myid': '7\n',
    });
    const { nodes: all } = await answerOf(folder);
    assert.deepEqual(
      all.map(({ myid, name }) => [myid, name]),
      [
        [8, 'zk-a'],
        [8, 'zk-b'],
      ],
    );
    assert.deepEqual(conflictTexts(all[0]), ['zk-b also has myid 8, but different addresses']);
    assert.deepEqual(conflictTexts(all[1]), [
      'myid 5 appears here once, but this is server 8',
      'myid 7 appears here once, but this is server 8',
      'zk-a also has myid 8, but different addresses',
    ]);
    assert.deepEqual(
      all[1]?.conflicts.map(({ at: locations }) =>
        locations.map((location) => locationText(folder, location)),
      ),
      [
        ['zk-b/zookeeper.log:8', 'zk-b/zookeeper.log:2'],
        ['zk-b/myid:1', 'zk-b/zookeeper.log:2'],
        ['zk-b/zookeeper.log:2', 'zk-a/zookeeper.log:2'],
      ],
    );
  });

  it('notes once that several different logs of a server cover the same time', async () => {
    const text = incident['node8/log/zookeeper.log'];
    const names = ['zookeeper.log', 'zookeeper.out', 'journal.txt'].map((name) => `zk-8/${name}`);
    const entries = names.map((name, at) => [name, text.replaceAll(/@\d+/g, `@${at}`)] as const);
    const folder = new LogFolder(Object.fromEntries(entries));
    const { notes } = await answerOf(folder);
    assert.deepEqual(notes, [
      'zk-8 has 3 logs that cover the same time. Its roles are read only from zk-8/journal.txt.',
    ]);
  });

  it('reports conflicting configurations', async () => {
    const cfg = incident['node8/conf/zoo.cfg'];
    const folder = new LogFolder({
      ...incident,
      'node9/zoo.cfg': cfg
        .replace('server.8=10.255.0.141', 'server.8=10.255.0.14')
        .replace('tickTime=2000', 'tickTime=400'),
    });
    const { nodes: all } = await answerOf(folder);
    assert.deepEqual(conflictTexts(all.find(({ myid }) => myid === 8)), [
      'server 8 is configured with different addresses: 10.255.0.141:2888 and 10.255.0.14:2888',
    ]);
    assert.deepEqual(conflictTexts(all.find(({ myid }) => myid === 9)), [
      'tickTime has conflicting values: 2000 and 400',
    ]);
  });

  it("infers a role from role-specific lines, and a crash from the peers' logs", async () => {
    const leading = new ServerLog(9, '10.255.0.143:2181')
      .line('10:30:00,000', 'NIOWorkerThread-3:NIOServerCnxn', 'Processing ruok command from /127.0.0.1:5000')
      .line(
        '10:31:00,000',
        'ProcessThread(sid:9 cport:-1)::PrepRequestProcessor',
        'Got user-level KeeperException when processing sessionid:0x902bc7d15911842 type:create cxid:0xb2fd zxid:0x111001e1e33 txntype:-1 reqpath:n/a Error Path:/a Error:KeeperErrorCode = NodeExists for /a',
      )
      .line(
        '10:31:20,000',
        'RecvWorker:8:QuorumCnxManager$RecvWorker',
        'Connection broken for id 8, my id = 9',
        'WARN',
      )
      .line(
        '10:32:00,000',
        'NIOWorkerThread-3:NIOServerCnxn',
        'Processing ruok command from /127.0.0.1:5000',
      );
    const following = new ServerLog(8, '10.255.0.141:2181')
      .line('10:30:00,000', 'NIOWorkerThread-3:Learner', 'Revalidating client: 0x80000af480856bb')
      .peer('10:31:00,000', 'Follower', 'Follower ping() takes 468', 'WARN')
      .start('10:31:40,000', 'zk-8');
    // Neither line proves a role: Learner also logs on observers, and PrepRequestProcessor on a standalone
    // server.
    const learning = new ServerLog(3, '10.255.0.97:2181')
      .line('10:30:00,000', 'NIOWorkerThread-3:Learner', 'Revalidating client: 0x80000af480856bb')
      .line(
        '10:31:00,000',
        'ProcessThread(sid:0 cport:2181)::PrepRequestProcessor',
        'Got user-level KeeperException when processing sessionid:0x902bc7d15911842 type:create cxid:0xb2fd zxid:0x111001e1e33 txntype:-1 reqpath:n/a Error Path:/a Error:KeeperErrorCode = NodeExists for /a',
      )
      .line(
        '10:31:30,000',
        'CommitProcessor:3:CommitProcessor',
        'Configuring CommitProcessor with 4 worker threads.',
      );
    const folder = new LogFolder({
      'zk-3/zookeeper.log': learning.text,
      'zk-8/zookeeper.log': following.text,
      'zk-9/zookeeper.log': leading.text,
    });
    const { nodes: all } = await answerOf(folder);
    assert.deepEqual(
      all.map((node) => rolesOf(node)),
      [
        ['unknown 0–90'],
        ['following 0–80', 'down 80–100', 'starting 100–100', 'looking 100–100'],
        ['leading 0–120'],
      ],
    );
    assert.match(
      all[2]?.roles[0]?.note ?? '',
      /only a server in this role logs; the start of the role is not in this log/,
    );
    assert.equal(all[2]?.roles[0]?.at?.line, 1);
    assert.match(all[1]?.roles[1]?.note ?? '', /other servers lost their connections to it at this time/);
  });

  it('is empty for a folder without logs', async () => {
    const folder = new LogFolder({ 'notes.txt': 'nothing\n' });
    assert.deepEqual(await answerOf(folder), {
      cluster: { voters: 0, zone: 'UTC', stretches: [] },
      nodes: [],
      others: [],
      notes: [],
      pending: [],
      unread: [],
    });
  });
});
