import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { children } from '../../client/src/views/nodes/branches.ts';
import type { NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { ensemble, type Files } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const srvr = (latency: string, connections = 3): string => `Zookeeper version: 3.8.0-1, built on 2022-02-25
Latency min/avg/max: ${latency}
Received: 185
Connections: ${connections}
Outstanding: 1
Mode: follower
Node count: 21
`;

const MNTR = `zk_version\t3.8.0-1, built on 2022-02-25
zk_avg_latency\t4.25
zk_max_latency\t66
zk_min_latency\t0
zk_num_alive_connections\t4
zk_outstanding_requests\t0
zk_server_state\tfollower
zk_znode_count\t21
zk_watch_count\t7
`;

const COLLECTED = {
  'zk-1/srvr-2181.txt': `2026-03-02T18:05:01+0800\n${srvr('0/4.2/66')}`,
  'zk-1/mntr-2181.txt': `2026-03-02T18:05:01+0800\n${MNTR}`,
  'zk-2/srvr.txt': srvr('0/5.0E-4/9'),
  'zk-3/srvr-2181.txt':
    '2026-03-02T10:05:02+0000\nThis ZooKeeper instance is not currently serving requests\n',
};

const cli = (files: Files, ...args: string[]): ReturnType<typeof runCli> =>
  runCli([...args, '.', '--zone', 'UTC'], { cwd: new LogFolder({ ...ensemble(), ...files }).path });

const rowsIn = async (files: Files): Promise<string[]> =>
  ((await cli(files, 'nodes')).out.match(/^(?:Load,|server \d|Latency counts).*/gm) ?? []).map((row) =>
    row.replaceAll(/ {2,}/g, ' | '),
  );

describe('the load of the servers', () => {
  it('is side by side in nodes, with its time', async () => {
    assert.deepEqual(await rowsIn(COLLECTED), [
      'Load, from srvr and mntr | Latency min/avg/max, ms | Outstanding | Connections | Znodes | Watches | Measured',
      'server 1 | 0/4.25/66 | 0 | 4 | 21 | 7 | 2026-03-02 10:05:01 UTC',
      'server 2 | 0/0.0005/9 | 1 | 3 | 21 | – | unknown',
      'server 3 | not serving | – | – | – | – | 2026-03-02 10:05:02 UTC',
      "Latency counts since each server's start or last srst.",
    ]);
  });

  it('is the last answer of a loop, and takes nothing from an older file', async () => {
    const loop = `2026-03-02 10:03:00\n${srvr('0/9/99', 50)}2026-03-02 10:04:00\n${srvr('0/8/99', 2)}`;
    const rows = await rowsIn({ 'zk-1/srvr.txt': loop, 'zk-1/mntr.txt': `2026-03-01 10:00:00\n${MNTR}` });
    assert.equal(rows[1], 'server 1 | 0/8/99 | 1 | 2 | 21 | – | 2026-03-02 10:04:00 UTC');
  });

  it('is found below the name of each server in one file', async () => {
    const rows = await rowsIn({ 'all.txt': `== zk-1 ==\n${srvr('0/1/11')}== zk-2 ==\n${srvr('0/2/22')}` });
    assert.deepEqual(
      rows.slice(1, 3).map((row) => row.split(' | ', 2).join(' ')),
      ['server 1 0/1/11', 'server 2 0/2/22'],
    );
  });

  it('takes no room if nothing was collected', async () => {
    assert.deepEqual(await rowsIn({}), []);
  });

  it('has one group in the Nodes view', async () => {
    const answer = JSON.parse((await cli(COLLECTED, 'nodes', '--json')).out) as NodesAnswer;
    const group = children(undefined, answer).find(({ kind }) => kind === 'loads');
    assert.deepEqual(
      children(group, answer).map((row) => row.kind === 'load' && row.load.maxLatencyMs),
      [66, 9, undefined],
    );
  });

  it('is in the report', async () => {
    const { path } = new LogFolder({ ...ensemble(), ...COLLECTED });
    await runCli(['report', '.', '--zone', 'UTC', '--output', 'out.md'], { cwd: path });
    const report = readFileSync(join(path, 'out.md'), 'utf8');
    assert.match(report, /^\| server 1 \| 0\/4\.25\/66 \| 0 \| 4 \| 21 \| 7 \| 2026-03-02 10:05:01 \|$/m);
    assert.match(report, /Latency counts since each server/);
  });
});
