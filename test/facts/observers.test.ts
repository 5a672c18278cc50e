import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { incidentRows } from '../support/incidentRows.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LOGS = join(import.meta.dirname, '..', 'fixtures', 'observers');

const outputOf = async (command: string, folder = LOGS): Promise<string> =>
  (
    await (command === 'incidents'
      ? incidentRows([folder, '--zone', 'UTC'])
      : runCli([command, folder, '--zone', 'UTC']))
  ).out;

it('each of the eight faults in the recording is one incident', async () => {
  assert.match(await outputOf('incidents'), /^8 incidents/);
});

it('observers do not count for the quorum', async () => {
  assert.match(
    await outputOf('incidents'),
    /Servers 4 and 5 stopped or crashed\..* ZooKeeper kept its quorum.*\n.* 2 of 5 servers affected/,
  );
});

it('a frozen leader is found in logs that print the logger name instead of the class', async () => {
  assert.match(await outputOf('incidents'), /01:43:09.* Server 3 \(leader\) logged nothing for 8 s/);
});

it('if all servers died without logging it, the time without writes is an upper bound', async () => {
  assert.match(await outputOf('incidents'), /no writes were possible for at most 16.1 s/);
});

it('a server that never comes back is found in the logs of its peers', async () => {
  const incidents = await outputOf('incidents');
  assert.match(
    incidents,
    /01:44:03.* Server 1 probably stopped or crashed\. Server 1 is still down when the logs end\. ZooKeeper kept its quorum at first/,
  );
  assert.match(incidents, /01:44:34.* Server 3 \(leader\) probably stopped or crashed/);
  assert.match(await outputOf('nodes'), /Leader: server 3 +44 s/);
});

it('a log that was collected early does not mean that its server died', async () => {
  const folder = new LogFolder({});
  cpSync(LOGS, folder.path, { recursive: true });
  const log = folder.at('zk1/server.log');
  writeFileSync(log, readFileSync(log, 'utf8').replace(/\[2026-12-25 01:43:.*/s, ''));
  const incidents = await outputOf('incidents', folder.path);
  assert.deepEqual(incidents.match(/\d\d:\d\d:\d\d(?=\S* UTC +Server 1\b)/g), ['01:44:03']);
});

it('a server that stays down counts as affected in later incidents', async () => {
  assert.match(
    await outputOf('incidents'),
    /Server 5 \(observer\) logged nothing for 8.2 s, .* Server 1 was already down\..*\n.* 2 of 5 servers affected/,
  );
});

it('the leader history shows servers that stay down, and the resulting loss of the quorum', async () => {
  const nodes = await outputOf('nodes');
  assert.match(nodes, /epoch 3 · 2 to 3 of 3 available · until its process exited/);
  assert.match(nodes, /01:44:34.* No quorum .* servers 1 and 3 were out/);
  assert.match(nodes, /^1 · zk1 .* down since 2026-12-25 01:44:03/m);
});

it('observers do not count for the quorum even if their logs are missing', async () => {
  const folder = new LogFolder({});
  cpSync(LOGS, folder.path, { recursive: true });
  for (const observer of ['zk4', 'zk5']) rmSync(folder.at(observer), { recursive: true });
  assert.match(await outputOf('nodes', folder.path), /epoch 1 · 3 of 3 available/);
});
