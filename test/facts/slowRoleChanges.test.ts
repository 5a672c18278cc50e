import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { ensemble, type Files, follows } from '../support/diagnosis.ts';
import { looks } from '../support/faults.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LOSS = '10:01:00 WARN Follower: Exception when following the leader\njava.io.EOFException';

const timeOf = (ms: number): string => new Date(ms).toISOString().slice(14, 21);

/** Lists the roles of server 1 from 10:01 on, as `following 01:20.0 serves 01:20.3`. */
async function rolesOf(files: Files): Promise<string[]> {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  const { out } = await runCli(['nodes', '.', '--json', '--zone', 'UTC'], { cwd: folder.path });
  return ((JSON.parse(out) as NodesAnswer).nodes[0]?.roles ?? [])
    .filter(({ from }) => from >= Date.UTC(2026, 2, 2, 10, 1))
    .map(({ role, from, serves }) => `${role} ${timeOf(from)}${serves ? ` serves ${timeOf(serves)}` : ''}`);
}

describe('a server that changes its role slowly', () => {
  it('is not looking for a leader while it still shuts down', async () => {
    assert.deepEqual(await rolesOf(ensemble({ 1: [LOSS, looks('10:01:12'), follows('10:01:20')] })), [
      'unknown 01:00.0',
      'looking 01:12.0',
      'following 01:20.0 serves 01:20.3',
    ]);
    assert.deepEqual(await rolesOf(ensemble({ 1: [LOSS, looks('10:01:01'), follows('10:01:20')] })), [
      'looking 01:00.0',
      'following 01:20.0 serves 01:20.3',
    ]);
  });

  it('serves only once it takes part in writes', async () => {
    const lastRoleWith = async (time: string): Promise<string | undefined> => {
      const broadcast = `${time} INFO QuorumPeer: Peer state changed: following - broadcast`;
      return (await rolesOf(ensemble({ 1: [LOSS, looks('10:01:00'), follows('10:01:20'), broadcast] }))).at(
        -1,
      );
    };
    assert.equal(await lastRoleWith('10:01:24'), 'following 01:20.0 serves 01:24.0');
    assert.equal(await lastRoleWith('10:01:20.400'), 'following 01:20.0 serves 01:20.3');
  });
});
