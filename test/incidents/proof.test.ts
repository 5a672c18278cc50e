import assert from 'node:assert/strict';
import { join, relative } from 'node:path';
import { describe, it } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { lens } from '../support/terminal.ts';

const ROOT = join(import.meta.dirname, '../..');

/** The lines that prove each incident in a folder: where they stand, and what they prove. */
async function proofsIn(folder: string): Promise<string[][]> {
  const path = join(ROOT, folder);
  const { incidents } = JSON.parse((await lens(['incidents', path, '--json'])).out) as IncidentsAnswer;
  return incidents.map(({ lines }) =>
    lines.map(({ uri, line, title }) => `${relative(path, fileURLToPath(uri))}:${line}  ${title}`),
  );
}

describe('each line of an incident says what it proves', () => {
  it('of a collection, and of lost packets', async () => {
    assert.deepEqual(await proofsIn('samples/recorded/incident'), [
      [
        'zk-5/zookeeper.log:286  server 5, the leader, heard nothing of server 4',
        'zk-4/gc.log:201  a collection stopped server 4 for 15.7 s',
        'zk-4/zookeeper.log:298  server 4 joined again',
      ],
      [
        'zk-4/capture/quorum.pcap:1474  the last data from server 5',
        'zk-4/capture/quorum.pcap:1477  sent again, since no answer came: 6 times',
        'zk-5/zookeeper.log:311  server 5, the leader, heard nothing of server 4',
        'zk-4/zookeeper.log:344  server 4 heard nothing of server 5, its leader',
        'zk-4/zookeeper.log:442  server 4 joined again',
      ],
    ]);
  });

  it('of a process that was frozen, beginning with its last line', async () => {
    assert.deepEqual((await proofsIn('test/fixtures/cutAndFrozen'))[1], [
      'zk-2/zookeeper.log:171  the last line of server 2 before it stood still',
      'zk-3/zookeeper.log:208  server 3, the leader, heard nothing of server 2',
      'zk-2/zookeeper.log:172  server 2 woke up, and looked for a leader',
      'zk-2/zookeeper.log:228  server 2 joined again',
    ]);
  });

  it('with one line for all that lost their leader, and for all that it lost', async () => {
    const [frozenLeader] = await proofsIn('test/fixtures/incidents/clocks-off');
    assert.deepEqual(
      frozenLeader?.filter((line) => line.includes('heard nothing')),
      ['zk-2/zookeeper.log:17  servers 1, 2, 4 and 5 heard nothing of server 3, their leader'],
    );
    const [frozenFollowers] = await proofsIn('test/fixtures/incidents/quorum-lost');
    assert.equal(
      frozenFollowers?.[0],
      'zk-3/zookeeper.log:29  server 3, the leader, heard nothing of servers 1, 2 and 4',
    );
  });

  it('of a process that was killed', async () => {
    assert.deepEqual((await proofsIn('test/fixtures/incidents/clocks-off'))[1], [
      'zk-3/zookeeper.log:82  server 3, the leader, lost server 2',
      'zk-2/zookeeper.log:43  server 2 started again; its JVM had written no end',
      'zk-2/zookeeper.log:52  server 2 joined again',
    ]);
  });

  it('of one that was stopped, without the elections of later incidents', async () => {
    assert.deepEqual((await proofsIn('test/fixtures/incidents/rolling-restart'))[0], [
      'zk-1/gc.log.1:7  the JVM of server 1 came to an orderly end',
      'zk-3/zookeeper.log:28  server 3, the leader, lost server 1',
      'zk-1/zookeeper.log:19  server 1 started again',
      'zk-1/zookeeper.log:36  server 1 joined again',
    ]);
  });
});
