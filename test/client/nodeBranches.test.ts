import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { correlationTitleWithWindow, memberText, roleChangeText } from '../../client/src/views/labels.ts';
import { children, type NodeBranch } from '../../client/src/views/nodes/branches.ts';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';

async function answerOf(folder: LogFolder): Promise<NodesAnswer> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [folder.uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }] },
  });
  return nodes(await workspace.snapshot());
}

/** Returns all rows under a row, indented. */
function rowsOf(answer: NodesAnswer, branch?: NodeBranch, indent = ''): string[] {
  return children(branch, answer).flatMap((row) => [
    `${indent}${labelOf(row)}`,
    ...rowsOf(answer, row, `${indent}  `),
  ]);
}

function labelOf(row: NodeBranch): string {
  switch (row.kind) {
    case 'period':
      return row.period.title;
    case 'node':
      return `node ${row.node.name}`;
    case 'log':
      return `log ${row.uri.split('/').at(-1) ?? ''} ${row.format ?? ''}`;
    case 'unassigned':
      return `unassigned ${row.uri}`;
    case 'role':
      return `role ${row.role.role}${row.isOneDay ? '' : ' on its day'}`;
    case 'fact':
      return `${row.fact.what} ${row.fact.value}`;
    case 'location':
      return `location ${row.at.uri.split('/').at(-1) ?? ''}:${(row.at.line ?? NaN) + 1}`;
    default:
      return row.kind;
  }
}

describe('the rows of the Nodes view', () => {
  it('list logs, roles and facts, each with its source lines', async () => {
    const folder = new LogFolder(incident);
    const rows = rowsOf(await answerOf(folder));
    const from = rows.indexOf('node node8');
    assert.deepEqual(rows.slice(0, from), [
      'cluster',
      '  No leader yet',
      '  Leader: server 9',
      'node server 2',
      '  facts',
      '    quorum 10.255.0.97:2888',
      '    election 10.255.0.97:3888',
    ]);
    assert.deepEqual(rows.slice(from, rows.indexOf('node node9')), [
      'node node8',
      '  logs',
      '    log zookeeper.log zookeeper',
      '  roles',
      '    role starting',
      '    role looking',
      '    role following',
      '    role looking',
      '  facts',
      '    myid 8',
      '      location zookeeper.log:2',
      '      location myid:1',
      '    host zk-8',
      '    client 10.255.0.141:2181',
      '    quorum 10.255.0.141:2888',
      '      location zoo.cfg:7',
      '      location zookeeper.log:9',
      '    election 10.255.0.141:3888',
      '      location zoo.cfg:7',
      '      location zookeeper.log:9',
      '    seen 10.255.0.141',
      '    ZooKeeper 3.8.0-5a02a05',
      '    JDK 17.0.15',
      '    tickTime 2000',
      '      location zookeeper.log:3',
      '      location zoo.cfg:1',
      '    initLimit 10',
      '    syncLimit 5',
    ]);
  });

  it('are empty without logs, and otherwise list unassigned logs, pending logs and notes', () => {
    const cluster = { voters: 0, zone: 'UTC', stretches: [] };
    const emptyAnswer = { cluster, nodes: [], others: [], notes: [], pending: [], unread: [] };
    assert.deepEqual(rowsOf(emptyAnswer), []);
    const rows = rowsOf({
      ...emptyAnswer,
      others: ['file:///x.log'],
      pending: ['file:///y.log'],
      notes: ['a', 'how to assign x.log', 'b'],
      assignmentNotes: ['how to assign x.log'],
      unread: [{ uri: 'file:///z.log', reason: 'its lines have no dates' }],
    });
    assert.deepEqual(rows, ['others', '  unassigned file:///x.log', 'reading', 'note', 'note', 'unread']);
  });
});

describe('the description of a server', () => {
  const member = {
    myid: 8,
    name: 'node\u202e8',
    address: '10.255.0.141',
    role: 'following',
    epoch: 273,
    turns: [
      { deltaMs: 21, role: 'looking' },
      { deltaMs: 3_000, role: 'following', epoch: 274 },
    ],
  };

  it('has its role at the time of the selected log line, and its next roles', () => {
    assert.equal(roleChangeText(member), 'looking +0.021 s, follower +3.000 s');
    assert.equal(
      memberText(member),
      'node 8 · myid 8 · 10.255.0.141 · follower at this time · epoch 273 · then looking +0.021 s, follower +3.000 s',
    );
    assert.match(memberText({ name: 'zk-8' }), /^zk-8 · role at this time unknown$/);
  });

  it('appears in the title of a correlation, on one line', () => {
    const pivot = {
      instant: 0,
      zoneOffsetMinutes: 480,
      node: 'node8',
      member: { ...member, address: 'a\nb' },
    };
    const answer = { pivot, window: { from: 0, to: 0, reason: '±5 s' } } as unknown as Correlation;
    assert.equal(
      correlationTitleWithWindow(answer),
      'Around 08:00:00.000 +08:00 · server 8 (follower) · ±5 s',
    );
    const withoutMyid = { ...answer, pivot: { ...answer.pivot, node: 'a\nb', member: { name: 'a\nb' } } };
    assert.equal(correlationTitleWithWindow(withoutMyid), 'Around 08:00:00.000 +08:00 · a b · ±5 s');
  });
});
