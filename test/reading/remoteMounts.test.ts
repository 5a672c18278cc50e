// Own process: the table of mounts is cached, so an earlier test would hide the mocked one.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { it, mock } from 'node:test';
import { QuickFileCalls } from '../../server/src/reading/source/quickFileCalls.ts';

const MOUNTS = String.raw`/dev/vda1 / ext4 rw 0 0
filer:/logs /mnt/logs nfs4 rw,hard 0 0
zk-1:/var/log /mnt/on\040call fuse.sshfs rw 0 0
`;

it('even the first call for a file on a network mount is made off the main thread', async () => {
  mock.method(fs, 'readFileSync', () => MOUNTS);
  syncBuiltinESMExports();
  const threads: string[] = [];
  for (const path of [
    '/mnt/logs',
    '/mnt/logs/zookeeper.log',
    '/mnt/on call/gc.log',
    String.raw`\\filer\gc.log`,
    '/mnt/logs2/gc.log',
  ]) {
    await new Promise(setImmediate);
    threads.push(
      await new QuickFileCalls().run(
        path,
        () => 'here',
        () => Promise.resolve('elsewhere'),
      ),
    );
  }
  mock.restoreAll();
  syncBuiltinESMExports();
  assert.deepEqual(threads, ['elsewhere', 'elsewhere', 'elsewhere', 'elsewhere', 'here']);
});
