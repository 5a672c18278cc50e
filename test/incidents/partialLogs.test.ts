import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { it } from 'node:test';
import { incidentRows } from '../support/incidentRows.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_LINKS } from '../support/platform.ts';
import { runCli } from '../support/terminal.ts';

const line = (time: string, level: string, source: string, message: string): string =>
  `2023-10-24 ${time},000 [myid:2] - ${level} [main:${source}@12] - ${message}\n`;

const lostLeader = (time: string): string =>
  `${line(time, 'WARN', 'Follower', 'Exception when following the leader')}java.io.EOFException\n${line(time, 'WARN', 'QuorumPeer', 'PeerState set to LOOKING')}`;

const closed = (time: string): string => line(time, 'WARN', 'NIOServerCnxn', 'Close of session 0x0');

const folderOf = (...lines: readonly string[]): LogFolder =>
  new LogFolder({ 'zk-2/zookeeper.log': lines.join('') });

it('a log at level WARN shows each loss of the leader, but no duration', async () => {
  const { path } = folderOf(
    closed('10:00:00'),
    lostLeader('10:10:00'),
    lostLeader('11:10:00'),
    closed('12:00:00'),
  );
  const { out, err } = await incidentRows([path, '--zone', 'UTC']);
  assert.deepEqual(out.match(/^\d\. .*/gm), [
    '1. 2023-10-24 10:10:00.000 UTC  Server 2 dropped out. It lost the connection to the leader. The leader closed the connection. Cause, duration and quorum state unknown.',
    '2. 2023-10-24 11:10:00.000 UTC  Server 2 dropped out. It lost the connection to the leader. The leader closed the connection. Cause, duration and quorum state unknown.',
  ]);
  assert.match(err, /only warnings and errors/);
  const nodes = await runCli(['nodes', path]);
  assert.match(nodes.out, /unknown +1 h 50 min/);
  assert.doesNotMatch(nodes.out, /at the end of its log|until the stop|no quorum/);
});

it('a crash is found in a rotated log that shows no role before it', async () => {
  const { path } = folderOf(
    closed('10:00:00'),
    closed('10:10:00'),
    line('10:10:08', 'INFO', 'QuorumPeerConfig', 'Reading configuration from: /etc/zoo.cfg'),
    line('10:10:09', 'INFO', 'QuorumPeer', 'FOLLOWING'),
    line('10:10:10', 'INFO', 'Learner', 'Learner received UPTODATE message'),
  );
  assert.match((await incidentRows([path])).out, /Server 2 stopped or crashed.* after at most 10 s/);
});

it('a symbolic link is reported as unread only if it points outside the folder', NEEDS_LINKS, async () => {
  const [folder, outside] = [folderOf(closed('10:00:00')), folderOf(closed('10:00:01'))];
  symlinkSync(outside.at('zk-2/zookeeper.log'), folder.at('pod.log'));
  symlinkSync(folder.at('zk-2/zookeeper.log'), folder.at('current.log'));
  const { err } = await runCli(['nodes', '.'], { cwd: folder.path });
  assert.deepEqual(err.match(/\S+(?=: not read: symbolic link)/g), ['pod.log']);
});
