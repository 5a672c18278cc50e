import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { relativePath } from '../support/platform.ts';
import { runCli } from '../support/terminal.ts';

const ROOT = join(import.meta.dirname, '../..');

/** Returns the evidence lines of each incident in a folder, with their positions and titles. */
async function evidenceIn(folder: string, files = ['.']): Promise<string[][]> {
  const path = join(ROOT, folder);
  const paths = files.map((file) => join(path, file));
  const { incidents } = JSON.parse((await runCli(['incidents', ...paths, '--json'])).out) as IncidentsAnswer;
  return incidents.map(({ lines }) =>
    lines.map(({ uri, line, title }) => `${relativePath(path, fileURLToPath(uri))}:${line}  ${title}`),
  );
}

it('a session that expires between a link cut and the read timeout counts for that incident', async () => {
  const { out } = await runCli(['incidents', join(ROOT, 'samples/recorded/incident'), '--json']);
  assert.deepEqual(
    (JSON.parse(out) as IncidentsAnswer).incidents.map(({ sessionsExpired }) => sessionsExpired),
    [1, 1],
  );
});

describe('each line of an incident says what it proves', () => {
  it('for a GC pause, and for packet loss', async () => {
    assert.deepEqual(await evidenceIn('samples/recorded/incident'), [
      [
        'zk-4/gc.log:201  server 4 paused for 15.7 s (Full GC), logged at its end',
        'zk-5/zookeeper.log:286  server 5 (leader) timed out waiting for server 4',
        'zk-4/zookeeper.log:298  server 4 rejoined',
      ],
      [
        'zk-5/capture/quorum.pcap:1477  server 5 → server 4: lost, 0 of 9 packets arrived',
        'zk-5/zookeeper.log:311  server 5 (leader) timed out waiting for server 4',
        'zk-4/zookeeper.log:344  server 4 timed out waiting for the leader (server 5)',
        'zk-4/zookeeper.log:442  server 4 rejoined',
      ],
    ]);
  });

  it('for a frozen process, beginning with its last line', async () => {
    const logs = [1, 2, 3].flatMap((id) => [`zk-${id}/zookeeper.log`, `zk-${id}/zoo.cfg`]);
    assert.deepEqual((await evidenceIn('test/fixtures/cutAndFrozen', logs))[1], [
      'zk-2/zookeeper.log:171  last log line of server 2 before its silence',
      'zk-3/zookeeper.log:208  server 3 (leader) timed out waiting for server 2',
      'zk-2/zookeeper.log:172  server 2 resumed and started a leader election',
      'zk-2/zookeeper.log:228  server 2 rejoined',
    ]);
  });

  it('with one line for all followers that lost their leader, and one for all followers that a leader lost', async () => {
    const [frozenLeader] = await evidenceIn('test/fixtures/incidents/clocks-off');
    assert.deepEqual(
      frozenLeader?.filter((line) => line.includes('timed out waiting')),
      ['zk-2/zookeeper.log:17  servers 1, 2, 4 and 5 timed out waiting for the leader (server 3)'],
    );
    const [frozenFollowers] = await evidenceIn('test/fixtures/incidents/quorum-lost');
    assert.equal(
      frozenFollowers?.[0],
      'zk-3/zookeeper.log:29  server 3 (leader) timed out waiting for servers 1, 2 and 4',
    );
  });

  it('for a killed process', async () => {
    assert.deepEqual((await evidenceIn('test/fixtures/incidents/clocks-off'))[1], [
      'zk-3/zookeeper.log:82  server 3 (leader) lost its connection to server 2',
      'zk-2/zookeeper.log:43  server 2 restarted without a clean JVM shutdown',
      'zk-2/zookeeper.log:52  server 2 found the leader, and joined 1.2 s later',
    ]);
  });

  it('for a rolling restart: each shutdown, new leader and rejoin', async () => {
    assert.deepEqual((await evidenceIn('test/fixtures/incidents/rolling-restart'))[0], [
      'zk-1/gc.log.1:7  the JVM of server 1 shut down cleanly',
      'zk-2/gc.log.1:4  the JVM of server 2 shut down cleanly',
      'zk-2/zookeeper.log:28  server 2 rejoined',
      'zk-3/gc.log.1:7  the JVM of server 3 shut down cleanly',
      'zk-5/zookeeper.log:30  server 5 became the leader',
      'zk-3/zookeeper.log:52  server 3 rejoined',
      'zk-4/gc.log.1:4  the JVM of server 4 shut down cleanly',
      'zk-4/zookeeper.log:50  server 4 rejoined',
      'zk-5/gc.log.1:6  the JVM of server 5 shut down cleanly',
      'zk-4/zookeeper.log:64  server 4 became the leader',
      'zk-5/zookeeper.log:62  server 5 rejoined',
      'zk-1/zookeeper.log:36  server 1 rejoined',
    ]);
  });
});
