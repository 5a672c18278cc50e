import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { slowFsync } from '../../server/src/diagnosis/rules/disk/slowFsync.ts';
import type { Cluster } from '../../server/src/facts/cluster.ts';
import { compactNotes } from '../../server/src/features/document/compactNotes.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { uriOfText } from '../../server/src/protocol/documentUris.ts';
import { snapshotOfText } from '../../server/src/workspace/pastedText.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const line = (time: string, level: string, source: string, message: string): string =>
  `2026-03-02T10:00:${time} [myid:] - ${level.padEnd(5)} [${source}@100] - ${message}\n`;
const peer = (myid: number, name: string): string =>
  `QuorumPeer[myid=${myid}](plain=10.0.0.${myid}:2181):${name}`;
const HANDLER = 'LearnerHandler-/10.0.0.1:40100:LearnerHandler';

const LEADER =
  line('20,100', 'ERROR', HANDLER, 'Unexpected exception causing shutdown while sock still open') +
  'java.net.SocketTimeoutException: Read timed out\n' +
  line('20,105', 'WARN', HANDLER, '******* GOODBYE /10.0.0.1:40100 ********');
const FOLLOWER = `${line('20,130', 'WARN', peer(1, 'Follower'), 'Exception when following the leader')}java.io.EOFException\n`;
const probe = (time: string): string =>
  line(time, 'INFO', 'NIOWorkerThread-1:NIOServerCnxn', 'Processing ruok command from /10.0.0.9:40000');

/** Returns the myid of each record's server, or `?`. */
async function serversOf(text: string): Promise<string> {
  const snapshot = await snapshotOfText('paste', text, DEFAULT_SETTINGS);
  const ensemble = await snapshot.ensemble();
  const starts = text.split('\n').flatMap((own, at) => (own.startsWith('2026') ? at : []));
  const logs = starts.map((at) => snapshot.logs.find(({ quoted }) => quoted?.has(at) ?? true));
  return logs.map((log) => ensemble.memberOf(log?.uri ?? '')?.node.myid ?? '?').join(' ');
}

async function run(args: readonly string[], input: string): Promise<string> {
  const { out } = await runCli([...args, '--zone', 'UTC'], { input });
  return out;
}

describe('the writers of a paste', () => {
  for (const [name, text, servers] of [
    ['a leader above a follower', LEADER + FOLLOWER, '? ? 1'],
    ['a follower above a leader', FOLLOWER + LEADER, '1 ? ?'],
    [
      'a restart above the lines of another server',
      line('01,000', 'INFO', peer(2, 'QuorumPeer'), 'LOOKING') +
        line('10,000', 'INFO', 'main:QuorumPeerConfig', 'Reading configuration from: zoo.cfg') +
        FOLLOWER,
      '2 ? 1',
    ],
    ['a fence', `\`\`\`\n${LEADER}${FOLLOWER}\`\`\`\n`, '? ? 1'],
    ['one prompt', `[root@zk-3 ~]$ grep -v INFO zookeeper.log\n${LEADER}${FOLLOWER}`, '? ? 1'],
    [
      'a leader with its id',
      LEADER + line('20,110', 'INFO', peer(3, 'Leader'), 'Shutting down') + FOLLOWER,
      '3 3 3 1',
    ],
    ['a line between two servers', LEADER + probe('20,120') + FOLLOWER + probe('21,000'), '? ? ? 1 1'],
    [
      'a change of role',
      line('01,000', 'INFO', peer(1, 'QuorumPeer'), 'LEADING') +
        LEADER +
        line('20,110', 'INFO', peer(1, 'QuorumPeer'), 'LOOKING') +
        FOLLOWER,
      '1 1 1 1 1',
    ],
  ] as const)
    it(`are found with ${name}`, async () => assert.equal(await serversOf(text), servers));

  it('are the two ends of a connection', async () => {
    const text = await run(['correlate', '-', '--at', 'stdin:1'], LEADER + FOLLOWER);
    assert.match(text, /Server 1 dropped out/);
    assert.match(text, /server 1 +\+0\.030 s +Exception when following the leader.*same connection/);
    assert.match(await run(['merge', '-'], LEADER + FOLLOWER), /server 1 · stdin:4/);
  });

  it('begin their records in the compact view', async () => {
    const lines = (LEADER + FOLLOWER).split('\n');
    const notes = (await snapshotOfText('paste', lines.join('\n'), DEFAULT_SETTINGS)).find(
      uriOfText('paste'),
    );
    assert.ok(notes && isLog(notes));
    for (const range of compactNotes(notes, lines.length, { fromLine: 0, toLine: 100 }).reverse()) {
      const text = lines[range.line] ?? '';
      lines[range.line] = text.slice(0, range.start) + (range.text ?? '') + text.slice(range.end);
    }
    assert.match(lines[2] ?? '', /^server at line 1 {2}10:00:20,105 … WARN {2}… \*+ GOODBYE/);
    assert.match(lines[3] ?? '', /^server 1 {10}10:00:20,130 … WARN {2}… Exception when/);
  });
});

it("reads an application's lines that a mail has wrapped", async () => {
  const start = (time: string): string =>
    `2026-03-02 ${time},100 INFO org.apache.hadoop.ha.ActiveStandbyElector:`;
  const text = [
    `${start('10:00:01')} Session disconnected.`,
    'Entering neutral mode...',
    `${start('10:00:03')} Session expired. Entering`,
    'neutral mode and rejoining...',
  ];
  assert.match(await run(['incidents', '-'], text.join('\n')), /^1 problem/);
});

describe('the rules', () => {
  const undated = (text: string): string => text.replaceAll(/^\S+ (?=\[myid)/gm, '');
  const other = FOLLOWER.replaceAll('myid=1', 'myid=2');

  for (const [name, text, ensembles] of [
    ['dated lines', LEADER + FOLLOWER + other, 1],
    ['lines without dates', undated(LEADER + FOLLOWER + other), 1],
    ['both', `${LEADER}${FOLLOWER}\nLast week we saw this:\n\n${undated(other)}`, 2],
  ] as const)
    it(`read ${name} once`, async ({ mock }) => {
      const asked = mock.method(slowFsync as { problems: (cluster: Cluster) => unknown }, 'problems');
      await incidents(await snapshotOfText('paste', text, DEFAULT_SETTINGS));
      const read = asked.mock.calls.map(({ arguments: [cluster] }) => cluster.logs.map(({ log }) => log.uri));
      assert.equal(read.filter(({ length }) => length > 0).length, ensembles);
      assert.equal(new Set(read.flat()).size, read.flat().length);
    });
});

describe('our own output', () => {
  const FILES = { 'node-a/var/log/zookeeper.log': LEADER, 'node-b/var/log/zookeeper.log': FOLLOWER };

  it('of merge gives its servers, under any name', async () => {
    const folder = new LogFolder(FILES);
    const { out } = await runCli(['merge', '.'], { cwd: folder.path });
    const { path: cwd } = new LogFolder({ 'merged.log': out });
    for (const name of ['merged.log', '-']) {
      const { out: again } = await runCli(['merge', name], { cwd, input: out });
      assert.match(again, /node-a · \S+:3 +WARN +\*+ GOODBYE[^]*node-b · \S+:4 +WARN +Exception when/);
    }
  });

  it('of merge in a terminal gives its servers and its day', async () => {
    const screen = [
      '── 2026-03-02 +08:00 ──',
      '10:00:20.105  3     WARN   ******* GOODBYE /10.0.0.1:40100 ********  (node-a/zookeeper.log:3)',
      '10:00:20.130  1     WARN   Exception when following the leader  (node-b/zookeeper.log:1)',
      '    java.io.EOFException',
    ].join('\n');
    assert.match(
      await run(['merge', '-'], screen),
      /02:00:20.105 UTC +node-a · stdin:2 +WARN +\*+ GOODBYE \S+ \*+\n.* node-b · stdin:3 .*leader\n +java.io.EOF/,
    );
  });

  it('of merge does not count a log without a myid as one more server', async () => {
    const sample = join(import.meta.dirname, '../../samples/recorded/incident');
    const { out } = await runCli([
      'merge',
      sample,
      '--from',
      '17:49:46',
      '--to',
      '17:49:54',
      '--hide-routine',
    ]);
    const answer = await run(['incidents', '-'], out);
    assert.match(answer, /Server 4 stopped responding/);
    assert.doesNotMatch(answer, /also dropped out/);
  });

  it('of Copy gives its servers and its day', async () => {
    const copied = [
      '### 2026-03-02 23:59:59.900 +08:00 · Dropout',
      '',
      '|  | Time | Event | Line | Log text |',
      '| --- | --- | --- | --- | --- |',
      '| effect | 23:59:59.900 | the leader closed it | `node-a/zookeeper.log:3` | `******* GOODBYE /10.0.0.1:40100 ********` |',
      '|  | 00:00:00.100 |  | `node-b/zookeeper.log:1` | `Exception when following the leader` `java.io.EOFException` |',
    ].join('\n');
    assert.match(
      await run(['merge', '-'], copied),
      /2026-03-02 15:59:59.900 UTC +node-a · stdin:5[^]*2026-03-02 16:00:00.100 UTC +node-b · stdin:6/,
    );
  });
});
