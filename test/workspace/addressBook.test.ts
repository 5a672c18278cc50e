import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import type { AddressBook } from '../../server/src/workspace/nodes/addressBook.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { incident, ServerLog } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';

async function addressesIn(files: Readonly<Record<string, string>>): Promise<AddressBook> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [new LogFolder(files).uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] },
  });
  return (await (await workspace.snapshot()).ensemble()).addresses;
}

/** The log of a leader whose learners all connected from one address. `learners` maps ports to ids. */
function leaderLog(learners: Readonly<Record<number, number>>): string {
  const log = new ServerLog(9, '127.0.0.1:2183').peer('10:30:05,000', 'QuorumPeer', 'LEADING');
  for (const [port, id] of Object.entries(learners))
    log.line(
      '10:30:06,000',
      `LearnerHandler-/127.0.0.1:${port}:LearnerHandler`,
      `Follower sid: ${id} : info : 127.0.0.1:${2880 + id}:${3880 + id}:participant`,
    );
  return log.text;
}

describe('the address book', () => {
  it('identifies a server by its ports, its connections, or a host that only it uses', async () => {
    const book = await addressesIn(incident);
    assert.equal(
      book.named('GOODBYE /10.255.0.141:41168, /10.255.0.143:2888, /10.255.0.97:50000, /10.255.0.1:2888'),
      'GOODBYE /10.255.0.141:41168 (server 8), /10.255.0.143:2888 (server 9), /10.255.0.97:50000 (host of server 2), /10.255.0.1:2888',
    );
    assert.deepEqual(book.serverAt('10.255.0.141'), { myid: 8, isServerEndpoint: true });
    assert.equal(
      book.named('info : 10.255.0.141:2888:3888:participant'),
      'info : 10.255.0.141:2888:3888:participant',
    );
  });

  it('uses only the connection if all servers share one address', async () => {
    const book = await addressesIn({ 'node9/zookeeper.log': leaderLog({ 41000: 7, 41001: 8 }) });
    assert.equal(
      book.named('/127.0.0.1:41000 /127.0.0.1:41001 /127.0.0.1:41002 /127.0.0.1:2888'),
      '/127.0.0.1:41000 (server 7) /127.0.0.1:41001 (server 8) /127.0.0.1:41002 /127.0.0.1:2888 (server 8)',
    );
  });

  it('names no server for a port that two servers used in turn', async () => {
    const book = await addressesIn({
      'node9/zookeeper.log': leaderLog({ 41000: 7 }) + leaderLog({ 41000: 8 }),
    });
    assert.equal(book.serverAt('/127.0.0.1:41000'), undefined);
  });
});
