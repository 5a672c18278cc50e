import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { diagnose, ensemble, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { snapshotOf } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

it('"No incident found" covers only the time until the shortest log ends', async () => {
  const short = serverLog(1, starts('10:00:00'), follows('10:00:02'), runs('10:01:00'));
  const { notes } = await diagnose({ ...ensemble(), 'zk-1/zookeeper.log': short });
  assert.deepEqual(notes, [
    'The logs show server 1 as available only from 2026-03-02 10:00:02.300 UTC to 2026-03-02 10:01:00.000 UTC.',
    'No incident found between 2026-03-02 10:00:02.300 UTC and 2026-03-02 10:01:00.000 UTC. Counted in the server logs: starts 3, elections 1, expired sessions 0, errors 0.',
  ]);
});

it("a follower's log gives no all-clear for the ensemble, even if it names no other server", async () => {
  const log = serverLog(1, starts('10:00:00'), follows('10:00:02'), runs('10:03:00'));
  assert.match((await diagnose({ 'zookeeper.log': log })).notes.join(' '), /^No outage of server 1 found/);
});

it('a server that keeps looking for a leader is unavailable, even if its log is the only one', async () => {
  const log = serverLog(
    1,
    starts('10:00:00'),
    follows('10:00:02'),
    '10:01:00 INFO QuorumPeer: LOOKING',
    runs('10:03:00'),
  );
  const { incidents: found } = await diagnose({ 'zookeeper.log': log });
  assert.deepEqual(
    found.map(({ open, quorumUnknown }) => [open, quorumUnknown]),
    [[true, true]],
  );
});

it('the end of a process is dated by the end of its connection to the leader', async () => {
  const handler = (line: string): string =>
    line.replaceAll('[main:LearnerHandler', '[LearnerHandler-/10.0.0.1:40100:LearnerHandler');
  const files = ensemble({
    1: [starts('10:01:10'), follows('10:01:11')],
    3: [
      '10:00:03 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
      '10:01:00 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.io.EOFException',
    ],
  });
  const { incidents: found } = await diagnose({
    ...files,
    'zk-3/zookeeper.log': handler(files['zk-3/zookeeper.log'] ?? ''),
  });
  assert.deepEqual(
    found.map(({ from }) => from),
    [Date.UTC(2026, 2, 2, 10, 1)],
  );
});

it('the `incidents` and `nodes` commands name a damaged archive', async () => {
  const lines = Array.from({ length: 3_000 }, (_, index) =>
    runs(`10:01:00.${String(index % 1_000).padStart(3, '0')}`),
  );
  const compressed = gzipSync(serverLog(1, starts('10:00:00'), follows('10:00:02'), ...lines.sort()));
  const folder = new LogFolder();
  folder.write('zookeeper.log.gz', compressed.subarray(0, -200));
  for (const command of ['incidents', 'nodes']) {
    const { out } = await runCli([command, folder.path, '--json']);
    assert.match((JSON.parse(out) as { notes: string[] }).notes.join('\n'), /log\.gz.*: only partly read: /);
  }
});

it('with too many outages the newest are listed, and the others when their time is requested', async () => {
  const timeOf = (seconds: number): string =>
    new Date((36_060 + seconds) * 1_000).toISOString().slice(11, 19);
  const flaps = Array.from({ length: 2_010 }, (_, index) =>
    [`${timeOf(index * 20)} INFO QuorumPeer: LOOKING`, follows(timeOf(index * 20 + 1))].join('\n'),
  );
  const snapshot = await snapshotOf({
    'zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), ...flaps),
  });
  const all = await incidents(snapshot);
  const start = (all.span?.from ?? NaN) + 60_000;
  assert.deepEqual(
    [all.totalOutages, all.incidents.length, all.incidents[0]?.from],
    [2_010, 2_000, start + 200_000],
  );
  assert.match(all.omissions?.[0] ?? '', /^The logs show 2010 outages/);
  const early = await incidents(snapshot, { to: start + 50_000 });
  assert.deepEqual([early.totalOutages, early.omissions, early.incidents.length], [undefined, undefined, 3]);
});

it('a server that connects again after the leader timed out on it twice has not rejoined yet', async () => {
  const attempt = (joins: string, dropped: string): string =>
    `${joins} INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant
${dropped} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out`;
  const [lastJoin = ''] = attempt('10:04:55', '').split('\n');
  const lines = [attempt('10:00:03', '10:04:10'), attempt('10:04:20', '10:04:30'), lastJoin];
  const { incidents: found } = await diagnose({
    'zookeeper.log': ensemble({ 3: lines })['zk-3/zookeeper.log'] ?? '',
  });
  assert.deepEqual(
    found.map(({ endUnknown }) => endUnknown),
    [true],
  );
});

it('an archive with a symbolic link is read, and the link is reported as skipped', async () => {
  const tar = pack();
  for (const [name, text] of Object.entries(ensemble())) tar.entry({ name }, text);
  tar.entry({ name: 'latest.log', type: 'symlink', linkname: 'zk-1/zookeeper.log' });
  tar.finalize();
  const folder = new LogFolder();
  folder.write('logs.tar', await buffer(tar));
  const { err } = await runCli(['incidents', folder.at('logs.tar')]);
  assert.match(err, /logs\.tar: skipped 1 link/);
});
