import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { incidentRows } from '../support/incidentRows.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const FIXTURES = join(import.meta.dirname, '..', 'fixtures');

const outputOf = async (folder = join(FIXTURES, 'lateJoin')): Promise<string> =>
  (await incidentRows([folder, '--zone', 'UTC'])).out;

/** Writes only the log of server 1, between two times (`hh:mm:ss`), to a new folder. Returns its path. */
function excerpt(fixture: string, from: string, to?: string): string {
  const text = readFileSync(join(FIXTURES, fixture, 'zk1', 'zookeeper.log'), 'utf8');
  const part = text.slice(
    text.indexOf(`2026-12-25 ${from}`),
    to ? text.indexOf(`2026-12-25 ${to}`) : undefined,
  );
  return new LogFolder({ 'zk1/zookeeper.log': part }).path;
}

it('failing to reach the other servers is an incident, but waiting for them to start is not', async () => {
  const incidents = await outputOf();
  assert.match(incidents, /^2 incidents/);
  assert.match(
    incidents,
    /Server 3 probably could not join because of a wrong address.* ZooKeeper kept its quorum/,
  );
  assert.match(incidents, /WARN +Cannot open channel to \d at election address \S+2399/);
});

it('a server that never finds a leader is unavailable', async () => {
  assert.match(
    await outputOf(excerpt('lateJoin', '05:30:07', '05:30:47')),
    /Server 1 could not reach servers 2 and 3.* still outside the quorum when the logs end/,
  );
});

it('a log with only failed starts gives their cause', async () => {
  assert.match(
    await outputOf(excerpt('failedStarts', '05:25:51', '05:26:09')),
    /Server 1 could not start because its acceptedEpoch file .* 3 attempts failed with “IOException: The accepted epoch/,
  );
});

it('a leader that runs out of memory is at fault, although its process keeps running', async () => {
  assert.match(
    await outputOf(),
    /Server 2 \(leader\) ran out of memory\. The error was “OutOfMemoryError: Java heap space/,
  );
});

it('the cause is given for a server that never syncs', async () => {
  assert.match(
    await outputOf(excerpt('reconfig', '05:36:37')),
    /refused to follow because its acceptedEpoch .* attempts failed with “IOException: Leaders epoch, \d is less than accepted epoch, 50/,
  );
});

it('keeps a leader in the same incident if it notices the loss of its followers late', async () => {
  // Replace the messages that would identify this as a reconfiguration, which is not an incident.
  const logs = ['zk1', 'zk2', 'zk3'].map((name) => {
    const text = readFileSync(join(FIXTURES, 'reconfig', name, 'zookeeper.log'), 'utf8');
    const other = text.replaceAll(/changes proposed in reconfig|Restarting Leader Election/g, 'other');
    return [`${name}/zookeeper.log`, other] as const;
  });
  assert.match(
    await outputOf(new LogFolder(new Map(logs)).path),
    /disconnected from the leader \(.?other.?\).*\n.* 3 of 3 servers affected/,
  );
});

it('a server in read-only mode has not joined', async () => {
  const readOnly = (time: string, source: string, message: string): string =>
    `2026-12-25 05:30:${time} [myid:1] - INFO  [main:${source}@7] - ${message}\n`;
  const log = [
    readOnly('00,000', 'QuorumPeerConfig', 'Reading configuration from: zoo.cfg'),
    readOnly('01,000', 'QuorumPeer', 'LOOKING'),
    readOnly('01,001', 'QuorumPeer', 'Attempting to start ReadOnlyZooKeeperServer'),
    readOnly('03,000', 'ReadOnlyZooKeeperServer', 'Read-only server started'),
    readOnly('59,000', 'FastLeaderElection', 'Notification time out: 25600 ms'),
  ];
  const { path } = new LogFolder({ 'zk1/zookeeper.log': log.join('') });
  assert.match(await outputOf(path), /Server 1 did not join: it found no leader\./);
  assert.match((await runCli(['nodes', path])).out, /looking +2 s .*\n.* read-only +56 s/);
});

it('shows the unreachable address for a server that ran with wrong ports until a restart', async () => {
  const incidents = await outputOf(join(FIXTURES, 'wrongPorts'));
  assert.match(
    incidents,
    /Server 1 could not reach servers 2 and 3 \(connection refused\)\. The cause is not proven/,
  );
  assert.match(
    incidents,
    /server 1 could not connect\n.* Cannot open channel to \d at election address \S+2264/,
  );
});
