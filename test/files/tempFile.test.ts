import assert from 'node:assert/strict';
import { existsSync, readdirSync, readlinkSync } from 'node:fs';
import { it } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { STORE_LIMITS, UnpackedStore } from '../../server/src/files/archives/unpackedStore.ts';
import { ArchiveFolder } from '../support/archiveFolder.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

const DESCRIPTORS = '/proc/self/fd';
const skip = existsSync(DESCRIPTORS) ? false : 'this system does not show which files a process has open';

/** Lists the open files under a folder, including deleted ones. */
const openUnder = (folder: string): string[] =>
  readdirSync(DESCRIPTORS).flatMap((descriptor) => {
    try {
      const path = readlinkSync(`${DESCRIPTORS}/${descriptor}`);
      return path.startsWith(folder) ? [path] : [];
    } catch {
      // The descriptor that readdirSync used for the listing is already closed.
      return [];
    }
  });

it('an UnpackedStore closes its temporary files when it is garbage-collected', { skip }, async () => {
  const folder = new ArchiveFolder();
  const warnings: Error[] = [];
  const warn = (warning: Error): void => void warnings.push(warning);
  process.on('warning', warn);
  await (async () => {
    const store = new UnpackedStore({ ...STORE_LIMITS, small: 0 });
    store.useFolder(folder.path);
    await store.withSource(
      'a',
      (add) => add(Buffer.from('a')),
      () => Promise.resolve(),
    );
    assert.equal(openUnder(folder.path).length, 1);
  })();
  for (let tries = 0; tries < 100 && openUnder(folder.path).length > 0; tries++) {
    collectGarbage();
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  process.off('warning', warn);
  assert.deepEqual(openUnder(folder.path), []);
  assert.deepEqual(warnings, []);
});
