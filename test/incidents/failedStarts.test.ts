import assert from 'node:assert/strict';
import { join } from 'node:path';
import { it } from 'node:test';
import { lens } from '../support/terminal.ts';

const LOGS = join(import.meta.dirname, '..', 'fixtures', 'failedStarts');

const told = async (command: string): Promise<string> => (await lens([command, LOGS, '--zone', 'UTC'])).out;

it('a second process that finds its port taken is no outage', async () => {
  assert.match(await told('incidents'), /^5 incidents/);
  assert.match(await told('nodes'), /05:25:16.* following .*a second process was started meanwhile/);
});

it('starts that fail are counted, with their reason and its line', async () => {
  const incidents = await told('incidents');
  assert.match(incidents, /3 starts failed: Unable to load database on disk: The accepted epoch, 0 is less/);
  assert.match(incidents, /zk1.zookeeper.log:\d+ +ERROR Unable to load database on disk/);
});

it('a fault while another server is away costs the quorum', async () => {
  const incidents = await told('incidents');
  assert.match(incidents, /05:24:44.* The quorum held at first/);
  assert.match(
    incidents,
    /Server 2 stood still .*; server 3, the leader, lost its quorum; server 1 was still out/,
  );
});

it('a leader that never wakes led until its followers left it', async () => {
  assert.match(
    await told('nodes'),
    /epoch 2 .* until its followers left it.*\n.* No leader .* server 3 was out/,
  );
});
