import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { LogFolder } from '../support/logFolder.ts';
import { lens } from '../support/terminal.ts';

const LOGS = join(import.meta.dirname, '..', 'fixtures', 'observers');

const told = async (command: string, folder = LOGS): Promise<string> =>
  (await lens([command, folder, '--zone', 'UTC'])).out;

it('each of eight faults is one incident', async () => {
  assert.match(await told('incidents'), /^8 incidents/);
});

it('observers do not count for the quorum', async () => {
  assert.match(
    await told('incidents'),
    /Servers 5 and 4 stopped or crashed. The quorum held.*\n +2 of 5 out/,
  );
});

it('a frozen leader is found where lines name their logger instead of their class', async () => {
  assert.match(await told('incidents'), /01:43:09.* Server 3, the leader, stood still for 8 s/);
});

it('where all died unseen, the time without writes is known at most', async () => {
  assert.match(await told('incidents'), /Nobody could write for at most 16.1 s/);
});

it('a server that dies for good is told by the others', async () => {
  const incidents = await told('incidents');
  assert.match(incidents, /01:44:03.* Server 1 stopped or crashed. The quorum held, and it was not over/);
  assert.match(incidents, /01:44:34.* Server 3, the leader, stopped or crashed/);
  assert.match(await told('nodes'), /Server 3 led +44 s/);
});

it('a log that was only collected early is no death', async () => {
  const folder = new LogFolder({});
  cpSync(LOGS, folder.path, { recursive: true });
  const log = folder.at('zk1/server.log');
  writeFileSync(log, readFileSync(log, 'utf8').replace(/\[2026-12-25 01:43:.*/s, ''));
  const incidents = await told('incidents', folder.path);
  assert.deepEqual(incidents.match(/\d\d:\d\d:\d\d(?=\S* UTC +Server 1\b)/g), ['01:44:03']);
});
