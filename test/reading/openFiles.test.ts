import assert from 'node:assert/strict';
import { renameSync, rmSync } from 'node:fs';
import { it } from 'node:test';
import type { ByteSource } from '../../server/src/reading/source/byteSource.ts';
import { cachedFile } from '../../server/src/reading/source/openFiles.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_UNLINK } from '../support/platform.ts';

const text = async (source: ByteSource): Promise<string> => {
  const bytes = new Uint8Array(source.size);
  return Buffer.from(bytes.subarray(0, await source.read(bytes, 0))).toString();
};

it('a cached file handle keeps reading its file, and a replacement is opened separately', async () => {
  const folder = new LogFolder({ log: 'first' });
  const path = folder.at('log');
  // The second argument is the file's version: '1' is the original, and '2' its replacement.
  assert.equal(await cachedFile(path, '1').read(text), 'first');
  renameSync(path, folder.at('log.1'));
  folder.write('log', 'second');
  assert.equal(await cachedFile(path, '1').read(text), 'first');
  assert.equal(await cachedFile(path, '2').read(text), 'second');
  const both = [cachedFile(path, '2').read(text), cachedFile(path, '2').read(text)];
  assert.deepEqual(await Promise.all(both), ['second', 'second']);
});

it('a file that cannot be opened is retried', async () => {
  const folder = new LogFolder();
  await assert.rejects(cachedFile(folder.at('late'), '1').read(text), { code: 'ENOENT' });
  folder.write('late', 'here');
  assert.equal(await cachedFile(folder.at('late'), '1').read(text), 'here');
});

it('a deleted file is no longer read', NEEDS_UNLINK, async () => {
  const folder = new LogFolder({ log: 'first' });
  assert.equal(await cachedFile(folder.at('log'), '1').read(text), 'first');
  rmSync(folder.at('log'));
  await assert.rejects(cachedFile(folder.at('log'), '1').read(text), { code: 'ENOENT' });
});

it('many files can be opened in sequence', async () => {
  const names = Array.from({ length: 200 }, (_, index) => `${index}.log`);
  const folder = new LogFolder(Object.fromEntries(names.map((name) => [name, name])));
  for (const name of names) assert.equal(await cachedFile(folder.at(name), '1').read(text), name);
  for (const name of names) assert.equal(await cachedFile(folder.at(name), '1').read(text), name);
});

it('an error in the read callback is propagated, and the file stays readable', async () => {
  const folder = new LogFolder({ log: 'text' });
  await assert.rejects(
    cachedFile(folder.at('log'), '1').read(() => Promise.reject(new Error('mine'))),
    /mine/,
  );
  assert.equal(await cachedFile(folder.at('log'), '1').read(text), 'text');
});
